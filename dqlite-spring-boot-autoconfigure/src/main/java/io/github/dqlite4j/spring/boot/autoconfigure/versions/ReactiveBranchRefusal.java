package io.github.dqlite4j.spring.boot.autoconfigure.versions;

import java.util.Map;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteVersionsProperties;
import io.github.dqlite4j.versions.Versions;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import org.springframework.boot.json.JsonWriter;
import org.springframework.http.HttpHeaders;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.http.server.reactive.ServerHttpRequest;
import org.springframework.http.server.reactive.ServerHttpResponse;
import org.springframework.web.server.ServerWebExchange;
import org.springframework.web.server.WebFilter;
import org.springframework.web.server.WebFilterChain;

/**
 * Refuses requests to WebFlux that select a branch. A branch is selected for a thread,
 * and such a request has none, so it would read and change the main branch.
 */
final class ReactiveBranchRefusal implements WebFilter {

	private final @Nullable String header;

	private final @Nullable String parameter;

	ReactiveBranchRefusal(DqliteVersionsProperties properties) {
		this.header = properties.getBranchHeader();
		this.parameter = properties.getBranchParameter();
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpResponse response = exchange.getResponse();
		if (this.header != null) {
			response.getHeaders().add(HttpHeaders.VARY, this.header);
		}
		String branch = selected(exchange.getRequest());
		if (branch == null || branch.isEmpty() || branch.equals(Versions.MAIN)) {
			return chain.filter(exchange);
		}
		String detail = "The request selects the branch '" + branch + "', which works with Spring MVC but not with"
				+ " WebFlux. Nothing was executed. Select the branch in the handler, with VersionsTemplate.on";
		response.setStatusCode(HttpStatus.NOT_IMPLEMENTED);
		response.getHeaders().setContentType(MediaType.APPLICATION_PROBLEM_JSON);
		byte[] body = JsonWriter.standard()
			.write(Map.of("status", 501, "title", "Not Implemented", "detail", detail))
			.toByteArray();
		return response.writeWith(Mono.just(response.bufferFactory().wrap(body)));
	}

	private @Nullable String selected(ServerHttpRequest request) {
		String value = (this.header != null) ? request.getHeaders().getFirst(this.header) : null;
		return (value != null || this.parameter == null) ? value : request.getQueryParams().getFirst(this.parameter);
	}

}
