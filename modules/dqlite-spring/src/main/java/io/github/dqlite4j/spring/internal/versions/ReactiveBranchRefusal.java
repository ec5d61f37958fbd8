package io.github.dqlite4j.spring.internal.versions;

import reactor.core.publisher.Mono;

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
public final class ReactiveBranchRefusal implements WebFilter {

	private final BranchSelector selector;

	/**
	 * Create the filter.
	 */
	public ReactiveBranchRefusal(BranchSelector selector) {
		this.selector = selector;
	}

	@Override
	public Mono<Void> filter(ServerWebExchange exchange, WebFilterChain chain) {
		ServerHttpResponse response = exchange.getResponse();
		String header = this.selector.header();
		if (header != null) {
			response.getHeaders().add(HttpHeaders.VARY, header);
		}
		ServerHttpRequest request = exchange.getRequest();
		String branch;
		try {
			branch = this.selector.branch(request.getHeaders()::getFirst,
					(name) -> request.getQueryParams().getFirst(name));
		}
		catch (IllegalArgumentException ex) {
			return refuse(response, HttpStatus.BAD_REQUEST, this.selector.malformed());
		}
		if (branch == null) {
			return chain.filter(exchange);
		}
		String detail = "The request selects the branch '" + branch + "', which works with Spring MVC but not with"
				+ " WebFlux. Nothing was executed. Select the branch in the handler, with VersionsTemplate.on";
		return refuse(response, HttpStatus.NOT_IMPLEMENTED, detail);
	}

	private static Mono<Void> refuse(ServerHttpResponse response, HttpStatus status, String detail) {
		response.setStatusCode(status);
		response.getHeaders().setContentType(MediaType.APPLICATION_PROBLEM_JSON);
		byte[] body = BranchSelector.problem(status, detail);
		return response.writeWith(Mono.just(response.bufferFactory().wrap(body)));
	}

}
