package io.github.dqlite4j.sample;

import java.util.HashMap;
import java.util.List;
import java.util.Map;

import com.jayway.jsonpath.JsonPath;
import org.assertj.core.api.InstanceOfAssertFactories;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.beans.factory.annotation.Qualifier;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import org.springframework.web.servlet.mvc.method.annotation.RequestMappingHandlerMapping;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the routes, fields and parameters of all releases work. Each release adds
 * its own here, and none is ever removed. {@link ReleasedDirectoryTests} has those of the
 * profile {@code cluster}.
 */
@ApiTest
@Tag("slow")
class ReleasedRoutesTests {

	private static final List<String> ROUTES = List.of("GET /api/employees", "POST /api/employees",
			"GET /api/employees/{id}", "PUT /api/employees/{id}", "DELETE /api/employees/{id}", "GET /api/teams",
			"POST /api/teams", "GET /api/teams/summary", "GET /api/teams/{id}", "PUT /api/teams/{id}",
			"DELETE /api/teams/{id}", "PUT /api/teams/{id}/members/{employeeId}",
			"DELETE /api/teams/{id}/members/{employeeId}", "GET /api/versions/branches", "POST /api/versions/branches",
			"GET /api/versions/changes", "GET /api/versions/commits", "POST /api/versions/commits",
			"POST /api/versions/reset", "POST /api/versions/revert", "POST /api/versions/merge",
			"GET /api/versions/merge", "DELETE /api/versions/branches", "GET /api/changes");

	@Autowired
	private ApiClient api;

	@Test
	void allRoutesExist(@Autowired @Qualifier("requestMappingHandlerMapping") RequestMappingHandlerMapping mapping) {
		assertThat(mapping.getHandlerMethods().keySet())
			.flatMap((route) -> route.getMethodsCondition()
				.getMethods()
				.stream()
				.flatMap((method) -> route.getPatternValues().stream().map((path) -> method + " " + path))
				.toList())
			.containsAll(ROUTES);
	}

	@ParameterizedTest
	@ValueSource(strings = { "/", "/actuator/info", "/actuator/dqlite", "/actuator/health",
			"/actuator/health/readiness", "/actuator/health/liveness" })
	void pageAndEndpointsAnswer(String path) {
		this.api.get(path).expectStatus().isOk();
	}

	@ParameterizedTest
	@CsvSource({ "/api/employees, $[0], id name firstName lastName title startDate",
			"/api/employees/1, $, id name firstName lastName title startDate", "/api/teams, $[0], id name",
			"/api/teams/1, $, id name", "/api/teams/summary, $[0], id name members",
			"/api/teams/summary, $..members[0], id name firstName lastName title startDate",
			"/api/versions/commits, $[0], hash parents author date message",
			"/api/versions/commits, $[0].author, name email" })
	void responsesHaveTheirFields(String uri, String path, String fields) {
		Object found = read(this.api.get(uri), path);
		assertFields((found instanceof List<?> list) ? list.get(0) : found, fields.split(" "));
	}

	@Test
	void versionsHaveTheirFieldsAndParameters() {
		String ours = branch();
		String theirs = branch();
		String first = retitle(ours, "Ours");
		retitle(theirs, "Theirs");
		assertFields(read(this.api.get("/api/versions/changes?from=HEAD~1&to=HEAD&branch=" + ours), "$[0]"), "table",
				"from", "to");
		assertFields(read(this.api.get("/api/versions/merge?from=" + theirs + "&branch=" + ours), "$"), "kind",
				"changes", "conflicts", "violations", "conflictingDefinitions");
		Map<String, Object> conflict = read(this.api.post("/api/versions/merge?branch=" + ours, Map.of("from", theirs)),
				"$.conflicts[0]");
		assertFields(conflict, "id", "table", "base", "ours", "theirs", "cells");
		assertFields(read(
				this.api.post("/api/versions/merge?branch=" + ours,
						Map.of("from", theirs, "decisions", Map.of(conflict.get("id"), Map.of("title", "THEIRS")))),
				"$"), "head", "kind");
		this.api.post("/api/versions/reset?branch=" + ours, Map.of("commit", first)).expectStatus().isNoContent();
		assertFields(read(this.api.post("/api/versions/revert?branch=" + ours, Map.of("commit", first)), "$"), "hash");
		this.api.delete("/api/versions/branches?name=" + theirs).expectStatus().isNoContent();
	}

	private String branch() {
		String name = ApiClient.uniqueName("released");
		this.api.post("/api/versions/branches", Map.of("name", name)).expectStatus().isCreated();
		return name;
	}

	private String retitle(String branch, String title) {
		Map<String, Object> employee = read(this.api.get("/api/employees/1?branch=" + branch), "$");
		employee.put("title", title);
		this.api.putBody("/api/employees/1?branch=" + branch, employee).expectStatus().isOk();
		return read(this.api.post("/api/versions/commits?branch=" + branch, Map.of("message", title)), "$.hash");
	}

	@ParameterizedTest
	@CsvSource({ "Ada Lovelace, Ada, Lovelace", "Zoë van Dam, Zoë, van Dam", "Mononym, Mononym, ''",
			"'Trailing ', 'Trailing ', ''", "'Two  spaces', Two, ' spaces'" })
	void postAndPutAcceptAWholeName(String name, String firstName, String lastName) {
		Map<String, Object> created = read(this.api.post("/api/employees", body(Map.of("name", name))), "$");
		assertName(created, name, firstName, lastName);
		assertName(read(this.api.post("/api/employees", created), "$"), name, firstName, lastName);
		assertName(put(this.api.createEmployee("Before"), body(Map.of("name", name))), name, firstName, lastName);
	}

	@ParameterizedTest
	@CsvSource({ "name, Ann Lee, Ann Lee, Ann, Lee", "firstName, Jo, Jo Sample, Jo, Sample",
			"lastName, Lee, Mary Ann Lee, Mary Ann, Lee", "title, Lead, Mary Ann Sample, Mary Ann, Sample" })
	void putOfAResponseAppliesTheChangedField(String field, String value, String name, String firstName,
			String lastName) {
		long id = this.api.createEmployee("Mary Ann");
		Map<String, Object> employee = read(this.api.get("/api/employees/" + id), "$");
		employee.put(field, value);
		assertName(put(id, employee), name, firstName, lastName);
	}

	@Test
	void unchangedWholeNameKeepsItsParts() {
		String firstName = "Mary " + "n".repeat(95);
		String name = firstName + " Sample";
		assertName(put(this.api.createEmployee(firstName), body(Map.of("name", name))), name, firstName, "Sample");
	}

	@Test
	void partsCountIfBothFormsAreNew() {
		assertName(
				read(this.api.post("/api/employees",
						body(Map.of("name", "Someone Else", "firstName", "Ada", "lastName", "King"))), "$"),
				"Ada King", "Ada", "King");
	}

	@ParameterizedTest
	@CsvSource({ "' ', 1, must not be blank", "n, 101, must not be longer than 100 characters",
			"'a\tb', 1, 'must be one line of text, without control characters'" })
	void invalidWholeNameIsReported(String text, int times, String message) {
		ResponseSpec response = this.api.post("/api/employees", body(Map.of("name", text.repeat(times))));
		assertThat(ReleasedRoutesTests.<List<Object>>read(response.expectStatus().isBadRequest(), "$.errors"))
			.containsExactly(Map.of("field", "name", "message", message));
	}

	private Map<String, Object> put(long id, Map<String, Object> body) {
		this.api.putBody("/api/employees/" + id, body).expectStatus().isOk();
		return read(this.api.get("/api/employees/" + id), "$");
	}

	private static Map<String, Object> body(Map<String, String> name) {
		Map<String, Object> body = new HashMap<>(name);
		body.putAll(Map.of("title", "Tester", "startDate", "2026-11-21"));
		return body;
	}

	private static void assertName(Map<String, Object> employee, String name, String firstName, String lastName) {
		assertThat(employee).containsAllEntriesOf(Map.of("name", name, "firstName", firstName, "lastName", lastName));
	}

	private static void assertFields(Object json, String... fields) {
		assertThat(json).asInstanceOf(InstanceOfAssertFactories.MAP).containsKeys((Object[]) fields);
	}

	private static <T> T read(ResponseSpec response, String path) {
		return JsonPath.read(response.expectBody(String.class).returnResult().getResponseBody(), path);
	}

}
