package io.github.dqlite4j.spring.internal.versions;

import java.nio.charset.StandardCharsets;
import java.util.Map;
import java.util.function.Function;

import io.github.dqlite4j.versions.Versions;
import org.jspecify.annotations.Nullable;

import org.springframework.boot.json.JsonWriter;
import org.springframework.http.HttpStatus;
import org.springframework.web.util.UriUtils;

/**
 * How a request selects a branch, with Spring MVC and WebFlux alike.
 *
 * @param header the name of the header, which takes precedence
 * @param parameter the name of the parameter
 */
public record BranchSelector(@Nullable String header, @Nullable String parameter) {

	/**
	 * Return the branch of a request, or {@code null} for the main one.
	 * @throws IllegalArgumentException if the header is not percent-encoded
	 */
	@Nullable String branch(Function<String, @Nullable String> headers, Function<String, @Nullable String> parameters) {
		String value = (this.header != null) ? headers.apply(this.header) : null;
		String name = (value != null) ? UriUtils.decode(value, StandardCharsets.UTF_8)
				: (this.parameter != null) ? parameters.apply(this.parameter) : null;
		return (name == null || name.isEmpty() || name.equals(Versions.MAIN)) ? null : name;
	}

	/**
	 * Return the detail of the response to a header that can't be decoded.
	 */
	String malformed() {
		return "The header " + this.header
				+ " is malformed: percent-encode the branch's name in UTF-8, as encodeURIComponent does, with %25 for %";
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
