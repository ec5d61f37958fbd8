package io.github.dqlite4j.sample;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.boot.autoconfigure.versions.VersionsTemplate;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.test.web.servlet.client.RestTestClient.ResponseSpec;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the version of a row, and for the fingerprint of a branch.
 */
@ApiTest
@Tag("slow")
@DisabledIfSystemProperty(named = "spring.profiles.active", matches = "h2", disabledReason = "H2 has no versions")
class StaleRequestTests {

	private final String ours = ApiClient.uniqueName("ours");

	private final String theirs = ApiClient.uniqueName("theirs");

	@Autowired
	private ApiClient api;

	@BeforeEach
	void createBranches() {
		for (String name : List.of(this.ours, this.theirs)) {
			this.api.post("/api/versions/branches", Map.of("name", name)).expectStatus().isCreated();
		}
	}

	@ParameterizedTest
	@CsvSource({ "employees/2, title", "teams/2, name" })
	void staleVersionNeitherOverwritesNorDeletes(String row, String field) {
		Map<String, Object> stale = read(this.ours, row, "$");
		change(this.ours, row, field, "Newer");
		expectRefused(put(this.ours, row, stale));
		String delete = "/api/" + row + "?version={version}&branch=" + this.ours;
		expectRefused(this.api.delete(delete, stale.get("version")));
		assertThat(this.<String>read(this.ours, row, field)).isEqualTo("Newer");
		this.api.delete(delete, this.<String>read(this.ours, row, "version")).expectStatus().isNoContent();
	}

	@ParameterizedTest
	@CsvSource({ "employees, teams", "teams, members" })
	void deletionStopsAtAMembershipThatWasNotSeen(String kind, String parameter) {
		long employee = this.api.createEmployee(ApiClient.uniqueName("Late"));
		long team = this.api.createTeam(ApiClient.uniqueName("Empty"));
		this.api.put("/api/teams/{team}/members/{employee}", team, employee).expectStatus().isNoContent();
		boolean ofTeam = kind.equals("teams");
		String delete = "/api/" + kind + "/" + (ofTeam ? team : employee) + "?" + parameter + "=";
		expectRefused(this.api.delete(delete));
		expectRefused(this.api.delete(delete + "0"));
		assertThat(this.api.summaryOf(team).members()).hasSize(1);
		this.api.delete(delete + "0," + (ofTeam ? employee : team)).expectStatus().isNoContent();
	}

	@ParameterizedTest
	@CsvSource({ "employees/2", "teams/2" })
	void emptyVersionDoesNotSwitchTheCheckOff(String row) {
		Map<String, Object> form = new HashMap<>(this.<Map<String, Object>>read(this.ours, row, "$"));
		form.put("version", "");
		put(this.ours, row, form).expectStatus().isBadRequest();
		this.api.delete("/api/" + row + "?version=&branch=" + this.ours)
			.expectStatus()
			.isBadRequest()
			.expectBody()
			.jsonPath("$.detail")
			.value(String.class, (detail) -> assertThat(detail).contains("version is ''", "such as 2026-"));
	}

	@Test
	void versionDoesNotComeBackAfterADiscard() {
		change(this.ours, "employees/2", "title", "Discarded");
		Map<String, Object> stale = read(this.ours, "employees/2", "$");
		post(this.ours, "reset", Map.of("commit", head(), "fingerprint", fingerprint())).expectStatus().isNoContent();
		change(this.ours, "employees/2", "lastName", "Newer");
		expectRefused(put(this.ours, "employees/2", stale));
	}

	@Test
	void mergeOfOtherColumnsHasNoConflictAndMakesTheFormsOfBothSidesStale() {
		change(this.ours, "employees/2", "title", "Ours");
		change(this.theirs, "employees/2", "lastName", "Theirs");
		commitBoth();
		List<Map<String, Object>> stale = List.of(read(this.ours, "employees/2", "$"),
				read(this.theirs, "employees/2", "$"));
		String preview = "/api/versions/merge?from=" + this.theirs + "&branch=" + this.ours;
		assertThat(this.api.<List<Object>>read(preview, "$.conflicts")).isEmpty();
		assertThat(this.api.<Map<String, Object>>read(preview, "$.changes[0].to")).containsEntry("last_name", "Theirs")
			.doesNotContainKey("version");
		merge().expectStatus().isOk();
		assertThat(this.<Map<String, Object>>read(this.ours, "employees/2", "$"))
			.containsAllEntriesOf(Map.of("title", "Ours", "lastName", "Theirs"));
		stale.forEach((form) -> expectRefused(put(this.ours, "employees/2", form)));
		change(this.ours, "employees/2", "title", "Fresh");
	}

	@Test
	void rowThatWasChangedBackIsNoChangeAndNoConflict() {
		changeAndChangeBack("employees/2");
		assertThat(this.<List<Object>>read(this.ours, "versions/status", "$.changes")).isEmpty();
		post(this.ours, "commits", Map.of("message", "Nothing")).expectStatus().isEqualTo(409);
		changeAndChangeBack("employees/2");
		change(this.ours, "employees/3", "title", "Ours");
		this.api.delete("/api/employees/2?branch=" + this.theirs).expectStatus().isNoContent();
		commitBoth();
		changeAndChangeBack("employees/4");
		merge().expectStatus().isOk();
		this.api.get("/api/employees/2?branch=" + this.ours).expectStatus().isNotFound();
		assertThat(this.<List<String>>read(this.ours, "versions/commits", "$[:4].message"))
			.noneMatch((message) -> message.startsWith("Changes before"));
	}

	@Test
	void staleFingerprintStopsEveryOperationOnVersions() {
		change(this.ours, "employees/2", "title", "Committed");
		change(this.theirs, "employees/3", "title", "Committed");
		commitBoth();
		change(this.ours, "employees/2", "lastName", "Seen");
		Map<String, String> body = Map.of("fingerprint", fingerprint(), "commit", head(), "message", "Mine", "from",
				this.theirs);
		change(this.ours, "employees/4", "title", "Unseen");
		String before = fingerprint();
		List.of("reset", "commits", "revert", "merge").forEach((what) -> expectRefused(post(this.ours, what, body)));
		expectRefused(this.api.delete("/api/versions/branches?name={name}&fingerprint={seen}", this.ours,
				body.get("fingerprint")));
		assertThat(fingerprint()).isEqualTo(before);
		this.api.delete("/api/versions/branches?name={name}&fingerprint={seen}", this.ours, before)
			.expectStatus()
			.isNoContent();
	}

	@ParameterizedTest
	@ValueSource(strings = { "commits", "revert", "merge" })
	void rowThatArrivesDuringAnOperationIsNotCommitted(String what, @Autowired VersionsTemplate versions)
			throws SQLException {
		change(this.ours, "employees/2", "title", "Committed");
		change(this.theirs, "employees/3", "title", "Committed");
		commitBoth();
		String head = head();
		Map<String, String> body = Map.of("fingerprint", fingerprint(), "commit", head, "message", "Mine", "from",
				this.theirs);
		CompletableFuture<ResponseSpec> response;
		try (Connection other = versions.execute((main) -> main.connect(this.ours, null))) {
			other.setAutoCommit(false);
			Sql.execute(other, "update employee set title = 'Unseen' where id = 4");
			response = CompletableFuture.supplyAsync(() -> post(this.ours, what, body));
			Awaiting.until("it waits for the lock",
					() -> response.isDone() || Thread.getAllStackTraces()
						.values()
						.stream()
						.flatMap(Stream::of)
						.anyMatch((frame) -> frame.getMethodName().equals("atomically")));
			other.commit();
		}
		expectRefused(response.join());
		assertThat(head()).isEqualTo(head);
	}

	@Test
	void mergeExplainsWhatDoesNotFitTogether() {
		this.api.delete("/api/employees/12?branch=" + this.ours).expectStatus().isNoContent();
		this.api.put("/api/teams/2/members/12?branch=" + this.theirs).expectStatus().isNoContent();
		commitBoth();
		expectRefused(merge(), "one branch has put a person into a team, and the other has deleted one of the two");
		this.api.delete("/api/teams/2/members/12?branch=" + this.theirs).expectStatus().isNoContent();
		change(this.ours, "teams/1", "name", "Same");
		change(this.theirs, "teams/2", "name", "Same");
		commitBoth();
		expectRefused(merge(), "both branches have a team named 'Same'");
	}

	private void changeAndChangeBack(String row) {
		String title = read(this.ours, row, "title");
		change(this.ours, row, "title", "For a moment");
		change(this.ours, row, "title", title);
	}

	private void change(String branch, String row, String field, String value) {
		Map<String, Object> body = read(branch, row, "$");
		body.put(field, value);
		put(branch, row, body).expectStatus().isOk();
	}

	private void commitBoth() {
		for (String branch : List.of(this.ours, this.theirs)) {
			post(branch, "commits", Map.of("message", "Work")).expectStatus().isCreated();
		}
	}

	private ResponseSpec merge() {
		return post(this.ours, "merge", Map.of("from", this.theirs, "fingerprint", fingerprint()));
	}

	private String head() {
		return read(this.ours, "versions/status", "$.commits[0].hash");
	}

	private String fingerprint() {
		return read(this.ours, "versions/status", "$.fingerprint");
	}

	private <T> T read(String branch, String path, String jsonPath) {
		return this.api.read("/api/" + path + "?branch=" + branch, jsonPath);
	}

	private ResponseSpec put(String branch, String row, Map<String, Object> body) {
		return this.api.putBody("/api/" + row + "?branch=" + branch, body);
	}

	private ResponseSpec post(String branch, String what, Map<String, ?> body) {
		return this.api.post("/api/versions/" + what + "?branch=" + branch, body);
	}

	private static void expectRefused(ResponseSpec response) {
		expectRefused(response, "try again");
	}

	private static void expectRefused(ResponseSpec response, String reason) {
		response.expectStatus()
			.isEqualTo(409)
			.expectBody()
			.jsonPath("$.detail")
			.value(String.class, (detail) -> assertThat(detail).startsWith("Nothing was changed: ").contains(reason));
	}

}
