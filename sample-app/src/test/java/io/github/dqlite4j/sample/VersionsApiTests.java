package io.github.dqlite4j.sample;

import java.io.IOException;
import java.io.OutputStream;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.concurrent.Callable;

import com.jayway.jsonpath.JsonPath;
import io.github.dqlite4j.sample.employee.EmployeeService;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.web.server.LocalServerPort;
import org.springframework.http.HttpStatus;
import org.springframework.http.MediaType;
import org.springframework.test.web.servlet.client.RestTestClient;
import org.springframework.test.web.servlet.client.RestTestClient.BodyContentSpec;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;
import org.springframework.web.bind.annotation.GetMapping;
import org.springframework.web.bind.annotation.PathVariable;
import org.springframework.web.bind.annotation.RestController;
import org.springframework.web.servlet.mvc.method.annotation.StreamingResponseBody;

import static org.assertj.core.api.Assertions.assertThat;

@ApiTest
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2", disabledReason = "H2 has no versions")
@Tag("slow")
class VersionsApiTests {

	private static final String MAIN = "main";

	@Autowired
	private ApiClient api;

	private final String branch = ApiClient.uniqueName("spring");

	private long id;

	@BeforeEach
	void branchWithAnEmployee() {
		this.id = this.api.createEmployee("Timothy");
		commit(MAIN, "Timothy is here");
		post(MAIN, "branches", Map.of("name", this.branch)).expectStatus().isCreated();
	}

	private ResponseSpec post(String branch, String what, Map<String, ?> body) {
		return this.api.post("/api/versions/" + what + "?branch=" + branch, body);
	}

	private String commit(String branch, String message) {
		return read(post(branch, "commits", Map.of("message", message)), HttpStatus.CREATED, "$.hash");
	}

	private void change(String branch, String firstName, String lastName, String title) {
		this.api
			.putBody("/api/employees/{id}?branch={branch}",
					Map.of("firstName", firstName, "lastName", lastName, "title", title, "startDate", "2026-11-21"),
					this.id, branch)
			.expectStatus()
			.isOk();
	}

	private void expectEmployee(String branch, String firstName, String lastName, String title) {
		this.api.get("/api/employees/{id}?branch={branch}", this.id, branch)
			.expectStatus()
			.isOk()
			.expectBody()
			.jsonPath("$.firstName")
			.isEqualTo(firstName)
			.jsonPath("$.lastName")
			.isEqualTo(lastName)
			.jsonPath("$.title")
			.isEqualTo(title);
	}

	private <T> T read(ResponseSpec response, HttpStatus status, String path) {
		return JsonPath.read(
				response.expectStatus().isEqualTo(status).expectBody(String.class).returnResult().getResponseBody(),
				path);
	}

	private <T> T read(String uri, String path) {
		return read(this.api.get(uri, this.branch), HttpStatus.OK, path);
	}

	@Test
	void showsUncommittedChangesOfABranch() {
		change(this.branch, "Tim", "Sample", "Tester");
		expectEmployee(this.branch, "Tim", "Sample", "Tester");
		expectEmployee(MAIN, "Timothy", "Sample", "Tester");
		String changes = "/api/versions/changes?branch={branch}";
		assertThat(this.<List<Object>>read(changes, "$[*].from.first_name")).isEqualTo(List.of("Timothy"));
		assertThat(this.<List<Object>>read(changes, "$[*].to.first_name")).isEqualTo(List.of("Tim"));
		String hash = commit(this.branch, "Call him Tim");
		assertThat(this.<List<Object>>read(changes, "$")).isEmpty();
		assertThat(this.<List<Object>>read(changes + "&from=" + hash + "~1&to=" + hash, "$[*].to.first_name"))
			.isEqualTo(List.of("Tim"));
		assertThat(this.<List<Object>>read("/api/versions/commits?branch={branch}", "$[*].message"))
			.startsWith("Call him Tim", "Timothy is here")
			.endsWith("Migrations up to V4 protect saves");
		assertThat(this.<List<Object>>read("/api/versions/commits", "$[*].message")).startsWith("Timothy is here");
	}

	@Test
	void mergesChangesOfDifferentColumns() {
		change(this.branch, "Tim", "Sample", "Tester");
		commit(this.branch, "Call him Tim");
		change(MAIN, "Timothy", "Married", "Tester");
		commit(MAIN, "He has married");
		post(MAIN, "merge", Map.of("from", this.branch)).expectStatus()
			.isOk()
			.expectBody()
			.jsonPath("$.kind")
			.isEqualTo("MERGED");
		expectEmployee(MAIN, "Tim", "Married", "Tester");
	}

	@Test
	void mergesNewRowsOfBothBranches() {
		this.api.createEmployee("Ada");
		commit(MAIN, "Ada is here");
		this.api.post("/api/employees?branch=" + this.branch, ApiClient.employee("Grace")).expectStatus().isCreated();
		commit(this.branch, "Grace is here");
		post(MAIN, "merge", Map.of("from", this.branch)).expectStatus().isOk();
		assertThat(this.<List<Object>>read("/api/employees", "$[*].firstName")).contains("Ada", "Grace");
	}

	@Test
	void resolvesAConflictInAColumn() {
		change(this.branch, "Tim", "Sample", "Lead");
		commit(this.branch, "Call him Tim");
		change(MAIN, "Timo", "Married", "Tester");
		commit(MAIN, "Call him Timo");
		String conflict = read(post(MAIN, "merge", Map.of("from", this.branch)), HttpStatus.CONFLICT,
				"$.conflicts[0].id");
		expectEmployee(MAIN, "Timo", "Married", "Tester");
		expectProblem(post(MAIN, "merge", Map.of("from", this.branch, "decisions", Map.of())),
				"Nothing was changed: some conflicts are not resolved. Merge again to list them");
		post(MAIN, "merge", Map.of("from", this.branch, "decisions", Map.of(conflict, Map.of("first_name", "THEIRS"))))
			.expectStatus()
			.isOk();
		expectEmployee(MAIN, "Tim", "Married", "Lead");
	}

	@Test
	void resolvesAConflictWithADeletedRow() {
		change(this.branch, "Tim", "Sample", "Tester");
		commit(this.branch, "Call him Tim");
		this.api.delete("/api/employees/{id}", this.id).expectStatus().isNoContent();
		commit(MAIN, "He has left");
		ResponseSpec refusal = post(MAIN, "merge", Map.of("from", this.branch));
		String conflict = read(refusal, HttpStatus.CONFLICT, "$.conflicts[0].id");
		post(MAIN, "merge", Map.of("from", this.branch, "decisions", Map.of(conflict, Map.of("*", "OURS"))))
			.expectStatus()
			.isOk();
		this.api.get("/api/employees/{id}", this.id).expectStatus().isNotFound();
	}

	@Test
	void resetsAndRevertsChanges() {
		change(this.branch, "Tim", "Sample", "Tester");
		String hash = commit(this.branch, "Call him Tim");
		change(this.branch, "Tim", "Sample", "Lead");
		post(this.branch, "reset", Map.of("commit", hash)).expectStatus().isNoContent();
		expectEmployee(this.branch, "Tim", "Sample", "Tester");
		post(this.branch, "revert", Map.of("commit", hash)).expectStatus()
			.isOk()
			.expectBody()
			.jsonPath("$.message")
			.isEqualTo("Revert \"Call him Tim\"");
		expectEmployee(this.branch, "Timothy", "Sample", "Tester");
	}

	@Test
	void revertAsksAboutCellsThatHaveChangedSince() {
		change(this.branch, "Tim", "Sample", "Lead");
		String hash = commit(this.branch, "Call him Tim");
		change(this.branch, "Timo", "Sample", "Lead");
		commit(this.branch, "Call him Timo");
		expectProblem(post(this.branch, "revert", Map.of("commit", hash)),
				"Nothing was changed: the data of this commit has changed again since. Choose which values to keep")
			.jsonPath("$.conflicts[0].cells")
			.isEqualTo(List.of("first_name"));
		String conflict = read(post(this.branch, "revert", Map.of("commit", hash)), HttpStatus.CONFLICT,
				"$.conflicts[0].id");
		expectProblem(post(this.branch, "revert", Map.of("commit", hash, "decisions", Map.of())),
				"Nothing was changed: some conflicts are not resolved. Revert again to list them");
		post(this.branch, "revert", Map.of("commit", hash, "decisions", Map.of(conflict, Map.of("first_name", "OURS"))))
			.expectStatus()
			.isOk();
		expectEmployee(this.branch, "Timo", "Sample", "Tester");
	}

	@Test
	void revertExplainsThatALaterChangeDependsOnTheCommit() {
		long ada = this.api.createEmployee("Ada");
		String hash = commit(MAIN, "Ada is here");
		this.api.put("/api/teams/{team}/members/{id}", this.api.createTeam(this.branch), ada)
			.expectStatus()
			.is2xxSuccessful();
		commit(MAIN, "Ada has a team");
		expectProblem(post(MAIN, "revert", Map.of("commit", hash)), "Nothing was changed: a later change depends on "
				+ "this commit, or has taken a name that it would bring back. Revert that change first");
	}

	@Test
	void previewShowsOnlyWhatTheMergeChanges() {
		change(this.branch, "Tim", "Sample", "Tester");
		commit(this.branch, "Call him Tim");
		this.api.createEmployee("Ada");
		commit(MAIN, "Ada is here");
		assertThat(this.<List<Object>>read("/api/versions/merge?from={branch}", "$.changes[*].to.first_name"))
			.isEqualTo(List.of("Tim"));
		expectEmployee(MAIN, "Timothy", "Sample", "Tester");
		this.api.get("/api/versions/merge?from={branch}", "a\0b").expectStatus().isNotFound();
	}

	@Test
	void deletesABranch() {
		this.api.delete("/api/versions/branches?name={name}", this.branch).expectStatus().isNoContent();
		assertThat(this.<List<Object>>read("/api/versions/branches", "$")).doesNotContain(this.branch);
		this.api.delete("/api/versions/branches?name={name}", this.branch).expectStatus().isNotFound();
		this.api.delete("/api/versions/branches?name=main").expectStatus().isEqualTo(HttpStatus.CONFLICT);
	}

	@Test
	void migrationsCannotBeReverted() {
		String migration = read("/api/versions/commits", "$[-1].hash");
		post(MAIN, "revert", Map.of("commit", migration)).expectStatus()
			.isNotFound()
			.expectBody()
			.jsonPath("$.detail")
			.isEqualTo("There is no commit '" + migration + "' that can be undone");
	}

	@Test
	void errorsSuggestASolution() {
		expectProblem(post(MAIN, "commits", Map.of("message", "Nothing")), "There are no changes to commit");
		expectProblem(post(MAIN, "branches", Map.of("name", this.branch)),
				"The branch '" + this.branch + "' already exists: delete it or choose another name");
	}

	private static BodyContentSpec expectProblem(ResponseSpec response, String detail) {
		return response.expectStatus()
			.isEqualTo(HttpStatus.CONFLICT)
			.expectHeader()
			.contentType(MediaType.APPLICATION_PROBLEM_JSON)
			.expectBody()
			.jsonPath("$.detail")
			.isEqualTo(detail);
	}

	@Test
	void headerSelectsTheBranch(@Autowired RestTestClient client) {
		change(this.branch, "Tim", "Sample", "Tester");
		client.get()
			.uri("/api/employees/{id}", this.id)
			.header("X-Branch", this.branch)
			.exchange()
			.expectBody()
			.jsonPath("$.firstName")
			.isEqualTo("Tim");
	}

	@Test
	void headerIsPercentEncoded(@LocalServerPort int port) throws IOException {
		String name = "grün+" + this.id;
		String percent = "a%20b" + this.id;
		for (String each : List.of(name, percent)) {
			post(MAIN, "branches", Map.of("name", each)).expectStatus().isCreated();
			change(each, "Tim", "Sample", "Tester");
		}
		for (byte[] header : List.of(name.replace("ü", "%C3%BC").getBytes(StandardCharsets.US_ASCII),
				percent.replace("%", "%25").getBytes(StandardCharsets.US_ASCII))) {
			assertThat(send(port, header)).startsWith("HTTP/1.1 200")
				.containsOnlyOnce("Vary: X-Branch")
				.endsWith("Tim");
		}
		for (String unknown : List.of("a%00b", percent, "%FF")) {
			assertThat(send(port, unknown.getBytes(StandardCharsets.US_ASCII))).startsWith("HTTP/1.1 404")
				.contains("Vary: X-Branch");
		}
		for (String malformed : List.of("100%", "a%zzb")) {
			assertThat(send(port, malformed.getBytes(StandardCharsets.US_ASCII))).startsWith("HTTP/1.1 400")
				.contains("Vary: X-Branch", "percent-encode");
		}
		this.api.get("/api/employees/{id}", this.id).expectHeader().valueEquals("Vary", "X-Branch");
	}

	/**
	 * Uses a socket, because clients would encode the header themselves.
	 */
	private String send(int port, byte[] header) throws IOException {
		try (Socket socket = new Socket("127.0.0.1", port)) {
			OutputStream out = socket.getOutputStream();
			out.write(
					("GET /test/callable/" + this.id + " HTTP/1.0\r\nX-Branch: ").getBytes(StandardCharsets.US_ASCII));
			out.write(header);
			out.write("\r\n\r\n".getBytes(StandardCharsets.US_ASCII));
			return new String(socket.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
		}
	}

	@Test
	void unknownBranchIsNotFound() {
		this.api.get("/api/employees?branch={branch}", "a\0b").expectStatus().isNotFound();
		this.api.get("/api/employees?branch={branch}", "autumn")
			.expectStatus()
			.isNotFound()
			.expectHeader()
			.contentType(MediaType.APPLICATION_PROBLEM_JSON)
			.expectBody()
			.jsonPath("$.detail")
			.isEqualTo("There is no branch 'autumn'");
	}

	@Test
	void asynchronousRequestsUseTheBranch() {
		change(this.branch, "Tim", "Sample", "Tester");
		for (String kind : List.of("callable", "stream")) {
			expectText("/test/{kind}/{id}?branch={branch}", "Tim", kind, this.id, this.branch);
			expectText("/test/{kind}/{id}", "Timothy", kind, this.id);
		}
	}

	private void expectText(String uri, String text, Object... variables) {
		this.api.get(uri, variables).expectStatus().isOk().expectBody(String.class).isEqualTo(text);
	}

	@RestController
	static class SlowController {

		private final EmployeeService employees;

		SlowController(EmployeeService employees) {
			this.employees = employees;
		}

		@GetMapping("/test/callable/{id}")
		Callable<String> call(@PathVariable long id) {
			return () -> this.employees.find(id).getFirstName();
		}

		@GetMapping("/test/stream/{id}")
		StreamingResponseBody stream(@PathVariable long id) {
			return (out) -> out.write(this.employees.find(id).getFirstName().getBytes(StandardCharsets.UTF_8));
		}

	}

}
