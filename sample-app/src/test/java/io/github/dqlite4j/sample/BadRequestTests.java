package io.github.dqlite4j.sample;

import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.http.HttpMethod;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.params.provider.Arguments.arguments;

@ApiTest
@Tag("slow")
class BadRequestTests {

	private static final String WELL_FORMED = """
			{"firstName": "Uma", "lastName": "Schmidt", "title": "Tester", "startDate": "2026-11-21"}""";

	@Autowired
	private ApiClient api;

	@Autowired
	private RestTestClient client;

	static Stream<Object> invalidFields() {
		String notBlank = "must not be blank";
		String oneLine = "must be one line of text, without control characters";
		String date = "must be a date such as \"2026-11-21\"";
		String year = "must be in a year from 1900 to 2999";
		return Stream.of(arguments("\"Uma\"", "\"\"", "firstName", notBlank),
				arguments("\"Uma\"", "\"  \"", "firstName", notBlank),
				arguments("\"Uma\"", "null", "firstName", notBlank),
				arguments("firstName", "forename", "firstName", notBlank),
				arguments("Uma", "U".repeat(101), "firstName", "must not be longer than 100 characters"),
				arguments("Uma", "U\\u0000ma", "firstName", oneLine),
				arguments("Uma", "Uma\\nSchmidt", "firstName", oneLine),
				arguments("Uma", "Uma \\ud83d", "firstName", oneLine),
				arguments("\"Uma\"", "{}", "firstName", "must be a text"),
				arguments("\"Uma\"", "[\"Uma\"]", "firstName", "must be a text"),
				arguments("Tester", " ", "title", notBlank),
				arguments("\"2026-11-21\"", "null", "startDate", "must not be empty"),
				arguments("\"2026-11-21\"", "\"\"", "startDate", date),
				arguments("2026-11-21", "21.11.2026", "startDate", date),
				arguments("2026-11-21", "2026-02-29", "startDate", date),
				arguments("2026-11-21", "2026-11-21T10:00:00", "startDate", date),
				arguments("\"2026-11-21\"", "20000", "startDate", date),
				arguments("\"2026-11-21\"", "true", "startDate", date),
				arguments("2026-11-21", "1899-12-31", "startDate", year),
				arguments("2026-11-21", "+12026-11-21", "startDate", year));
	}

	@ParameterizedTest
	@MethodSource("invalidFields")
	void reportsAnInvalidField(String part, String replacement, String field, String message) {
		String body = WELL_FORMED.replace(part, replacement);
		expectInvalidField(this.api.post("/api/employees", body), field, message);
		expectInvalidField(this.api.putBody("/api/employees/1", body), field, message);
	}

	@Test
	void reportsAllInvalidFields() {
		this.api.post("/api/employees", "{}")
			.expectStatus()
			.isBadRequest()
			.expectHeader()
			.contentType(MediaType.APPLICATION_PROBLEM_JSON)
			.expectBody()
			.jsonPath("$.errors.length()")
			.isEqualTo(4)
			.jsonPath("$.errors[?(@.field == 'firstName')].message")
			.isEqualTo("must not be blank")
			.jsonPath("$.errors[?(@.field == 'lastName')].message")
			.isEqualTo("must not be blank")
			.jsonPath("$.errors[?(@.field == 'title')].message")
			.isEqualTo("must not be blank")
			.jsonPath("$.errors[?(@.field == 'startDate')].message")
			.isEqualTo("must not be empty");
	}

	@Test
	void teamRequiresAName() {
		expectInvalidField(this.api.post("/api/teams", "{\"name\": \"\"}"), "name", "must not be blank");
		expectInvalidField(this.api.putBody("/api/teams/1", "{\"name\": \"\"}"), "name", "must not be blank");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{\"name\": \"Uma\"", "{\"name\": 'Uma'}", "name=Uma", "{,}" })
	void malformedJsonIsABadRequest(String body) {
		expectProblem(this.api.post("/api/employees", body), HttpStatus.BAD_REQUEST).jsonPath("$.detail")
			.value(String.class,
					(detail) -> assertThat(detail).startsWith("The body is not well-formed JSON, see line 1, column "));
	}

	@ParameterizedTest
	@ValueSource(strings = { "[]", "\"Uma\"", "42", " " })
	void jsonThatIsNotAnObjectIsABadRequest(String body) {
		expectProblem(this.api.post("/api/employees", body), HttpStatus.BAD_REQUEST).jsonPath("$.detail")
			.isEqualTo("The body must be a JSON object");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "null" })
	void missingBodyIsABadRequest(String body) {
		expectProblem(this.api.post("/api/employees", body), HttpStatus.BAD_REQUEST).jsonPath("$.detail")
			.isEqualTo("The body is missing or cannot be read");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/api/employees/abc", "/api/teams/abc", "/api/employees/1.5",
			"/api/employees/99999999999999999999" })
	void invalidIdIsABadRequest(String uri) {
		String id = uri.substring(uri.lastIndexOf('/') + 1);
		expectProblem(this.api.get(uri), HttpStatus.BAD_REQUEST).jsonPath("$.detail")
			.isEqualTo("Nothing was changed: id is '" + id + "', but must be an ID, such as 7");
		expectProblem(this.api.delete(uri), HttpStatus.BAD_REQUEST);
	}

	@Test
	void invalidEmployeeIdIsReported() {
		expectProblem(this.api.put("/api/teams/1/members/abc"), HttpStatus.BAD_REQUEST).jsonPath("$.detail")
			.isEqualTo("Nothing was changed: employeeId is 'abc', but must be an ID, such as 7");
	}

	@Test
	void otherMediaTypesAreUnsupported() {
		ResponseSpec response = this.client.post()
			.uri("/api/employees")
			.contentType(MediaType.TEXT_PLAIN)
			.body(WELL_FORMED)
			.exchange();
		expectProblem(response, HttpStatus.UNSUPPORTED_MEDIA_TYPE);
	}

	@Test
	void unsupportedMethodIsNotAllowed() {
		expectProblem(this.client.method(HttpMethod.PATCH).uri("/api/employees/1").exchange(),
				HttpStatus.METHOD_NOT_ALLOWED);
	}

	@Test
	void unknownPathIsNotFound() {
		expectProblem(this.api.get("/api/nothing"), HttpStatus.NOT_FOUND);
	}

	private static RestTestClient.BodyContentSpec expectProblem(ResponseSpec response, HttpStatus status) {
		return response.expectStatus()
			.isEqualTo(status)
			.expectHeader()
			.contentType(MediaType.APPLICATION_PROBLEM_JSON)
			.expectBody()
			.jsonPath("$.status")
			.isEqualTo(status.value())
			.jsonPath("$.title")
			.isEqualTo(status.getReasonPhrase());
	}

	private static void expectInvalidField(ResponseSpec response, String field, String message) {
		expectProblem(response, HttpStatus.BAD_REQUEST).jsonPath("$.detail")
			.isEqualTo(
					"Nothing was saved: the " + field.replace("Name", " name").replace("Date", " date") + " " + message)
			.jsonPath("$.errors.length()")
			.isEqualTo(1)
			.jsonPath("$.errors[0].field")
			.isEqualTo(field)
			.jsonPath("$.errors[0].message")
			.isEqualTo(message);
	}

}
