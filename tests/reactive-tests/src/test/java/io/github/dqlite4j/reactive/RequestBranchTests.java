package io.github.dqlite4j.reactive;

import java.util.List;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.Test;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.jdbc.autoconfigure.DataSourceAutoConfiguration;
import org.springframework.boot.jdbc.autoconfigure.DataSourceTransactionManagerAutoConfiguration;
import org.springframework.boot.test.context.runner.ReactiveWebApplicationContextRunner;
import org.springframework.http.HttpStatus;
import org.springframework.test.web.reactive.server.WebTestClient;
import org.springframework.web.server.WebFilter;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the branch of a request in an application with WebFlux and JDBC.
 */
class RequestBranchTests {

	private static final String PREFIX = "spring.datasource.dqlite.versions.";

	private final ReactiveWebApplicationContextRunner runner = new ReactiveWebApplicationContextRunner()
		.withConfiguration(
				AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DqliteVersionsAutoConfiguration.class,
						DataSourceAutoConfiguration.class, DataSourceTransactionManagerAutoConfiguration.class))
		.withPropertyValues("spring.datasource.url=" + SharedNode.createDatabase(), PREFIX + "enabled=true");

	@Test
	void requestForAnotherBranchIsRefused() {
		this.runner.withPropertyValues(PREFIX + "branch-header=X-Branch", PREFIX + "branch-parameter=branch")
			.run((context) -> {
				WebTestClient client = WebTestClient
					.bindToWebHandler((exchange) -> exchange.getResponse().setComplete())
					.webFilter(context.getBeansOfType(WebFilter.class).values().toArray(WebFilter[]::new))
					.build();
				for (WebTestClient.RequestHeadersSpec<?> request : List
					.of(client.post().uri("/").header("X-Branch", "prices"), client.get().uri("/?branch=prices"))) {
					WebTestClient.ResponseSpec response = request.exchange();
					response.expectStatus().isEqualTo(HttpStatus.NOT_IMPLEMENTED);
					assertThat(response.returnResult(String.class).getResponseBody().blockFirst()).contains("'prices'",
							"WebFlux", "VersionsTemplate");
				}
				client.get().uri("/").exchange().expectStatus().isOk().expectHeader().valueEquals("Vary", "X-Branch");
				client.get().uri("/").header("X-Branch", "100%").exchange().expectStatus().isBadRequest();
				client.get().uri("/?branch=").exchange().expectStatus().isOk();
				client.get().uri("/?branch=prices").header("X-Branch", "main").exchange().expectStatus().isOk();
			});
	}

}
