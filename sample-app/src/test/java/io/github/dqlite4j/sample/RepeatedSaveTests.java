package io.github.dqlite4j.sample;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;
import java.util.concurrent.Callable;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.github.dqlite4j.sample.employee.EmployeeResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.core.io.ClassPathResource;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.test.web.servlet.client.RestTestClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the header {@code Idempotency-Key}.
 */
@ApiTest
@Tag("slow")
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2", disabledReason = "H2 has no ON CONFLICT")
class RepeatedSaveTests {

	private static final int ATTEMPTS = 6;

	private final String name = ApiClient.uniqueName("Once");

	private final UUID key = UUID.randomUUID();

	@Autowired
	private ApiClient api;

	@Autowired
	private JdbcClient jdbc;

	@ParameterizedTest
	@ValueSource(strings = { "/api/employees", "/api/teams/3/members", "/api/teams" })
	void attemptsAtOnceAndLaterSaveOneRowAndGetOneResponse(String uri) throws Exception {
		boolean team = uri.equals("/api/teams");
		Object body = team ? Map.of("name", this.name) : ApiClient.employee(this.name);
		CyclicBarrier start = new CyclicBarrier(ATTEMPTS);
		Callable<String> attempt = () -> {
			start.await();
			return create(uri, body);
		};
		try (ExecutorService clients = Executors.newFixedThreadPool(ATTEMPTS)) {
			List<Future<String>> responses = clients.invokeAll(Stream.generate(() -> attempt).limit(ATTEMPTS).toList());
			assertThat(responses).extracting(Future::get).containsOnly(create(uri, body));
		}
		assertThat(count(team ? "team where name" : "employee where first_name")).isEqualTo(1);
		assertThat(this.api.<List<String>>read("/api/versions/changes", "$[*].table")).doesNotContain("saved_request");
	}

	@Test
	void keyWithOtherValuesSavesNothing() {
		create("/api/employees", ApiClient.employee("First"));
		this.api.post("/api/employees", ApiClient.employee(this.name), this.key)
			.expectStatus()
			.isEqualTo(422)
			.expectBody()
			.jsonPath("$.detail")
			.value(String.class, (detail) -> assertThat(detail).startsWith("An earlier attempt was saved"));
		assertThat(count("employee where first_name")).isZero();
	}

	@Test
	void refusedAttemptSavesNothingAndLeavesTheKeyFree() {
		this.api.post("/api/teams/" + ApiClient.UNKNOWN_ID + "/members", ApiClient.employee(this.name), this.key)
			.expectStatus()
			.isNotFound();
		assertThat(count("employee where first_name")).isZero();
		long team = this.api.createTeam(this.name);
		create("/api/teams/" + team + "/members", ApiClient.employee(this.name));
		assertThat(this.api.summaryOf(team).members()).extracting(EmployeeResponse::firstName)
			.containsExactly(this.name);
	}

	@Test
	void lateAttemptDoesNotUndoWhatCameAfterIt(@Autowired RestTestClient client) {
		long team = this.api.createTeam(this.name);
		String uri = "/api/teams/" + team + "/members/1";
		Runnable attempt = () -> client.put()
			.uri(uri)
			.header("Idempotency-Key", this.key.toString())
			.exchange()
			.expectStatus()
			.isNoContent();
		attempt.run();
		this.api.delete(uri).expectStatus().isNoContent();
		attempt.run();
		assertThat(this.api.summaryOf(team).members()).isEmpty();
	}

	@Test
	void keysAreDeletedAfterAWeek() {
		for (int days : List.of(6, 8)) {
			this.jdbc.sql("insert into saved_request values (?, ?, 'true', ?)")
				.params(UUID.randomUUID(), this.name, OffsetDateTime.now().minusDays(days))
				.update();
		}
		create("/api/employees", ApiClient.employee("Later"));
		assertThat(count("saved_request where request")).isEqualTo(1);
	}

	@Test
	void requestAndVersionOfFormat4AreRead() throws IOException {
		for (String sql : new ClassPathResource("format-4.sql").getContentAsString(StandardCharsets.UTF_8)
			.split(";\n")) {
			this.jdbc.sql(sql).update();
		}
		String response = this.api
			.post("/api/teams", Map.of("name", "Format 4"), UUID.fromString("123e4567-e89b-12d3-a456-426614174000"))
			.expectStatus()
			.isCreated()
			.expectBody(String.class)
			.returnResult()
			.getResponseBody();
		assertThat(response).contains("\"version\":\"2027-01-09T19:30:00.123456Z\"");
		this.api.putBody("/api/teams/-4", response.replace("Format 4", this.name)).expectStatus().isOk();
	}

	private String create(String uri, Object body) {
		return this.api.post(uri, body, this.key)
			.expectStatus()
			.isCreated()
			.expectBody(String.class)
			.returnResult()
			.getResponseBody();
	}

	private long count(String tableWhereColumn) {
		return this.jdbc.sql("select count(*) from " + tableWhereColumn + " = ?")
			.param(this.name)
			.query(Long.class)
			.single();
	}

}
