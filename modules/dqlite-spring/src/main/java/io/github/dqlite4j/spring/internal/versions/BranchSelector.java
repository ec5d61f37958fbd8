package io.github.dqlite4j.spring.internal.versions;

import java.util.List;
import java.util.Map;
import java.util.function.Function;

import io.github.dqlite4j.versions.Versions;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.json.JsonWriter;
import org.springframework.http.HttpStatus;

/**
 * How a request selects a branch, with Spring MVC and WebFlux alike.
 *
 * @param header the name of the header, which takes precedence
 * @param parameter the name of the parameter
 */
public record BranchSelector(@Nullable String header, @Nullable String parameter) {

	/**
	 * Return the names that a request can mean, or none for the main branch.
	 */
	List<String> names(Function<String, @Nullable String> headers, Function<String, @Nullable String> parameters) {
		String value = (this.header != null) ? headers.apply(this.header) : null;
		if (value != null) {
			return selectsAnother(value) ? HeaderText.readings(value) : List.of();
		}
		String name = (this.parameter != null) ? parameters.apply(this.parameter) : null;
		return (name != null && selectsAnother(name)) ? List.of(name) : List.of();
	}

	private static boolean selectsAnother(String branch) {
		return !branch.isEmpty() && !branch.equals(Versions.MAIN);
	}

	/**
	 * Return the body of the response to a request whose branch can't be used.
	 */
	static byte[] problem(HttpStatus status, String detail) {
		return JsonWriter.standard()
			.write(Map.of("status", status.value(), "title", status.getReasonPhrase(), "detail", detail))
			.toByteArray();
	}

}
