package io.github.dqlite4j.sample;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import javax.sql.DataSource;

import com.jayway.jsonpath.JsonPath;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

import org.springframework.boot.SpringApplication;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.test.web.servlet.client.RestTestClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that the sample starts on the data directories of all its releases.
 */
@Tag("slow")
class ReleasedDirectoryTests {

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#releases")
	void startsWithAllRows(String release, @TempDir Path directory) throws Exception {
		Fixtures.unpack(release, "sample", directory);
		try (ConfigurableApplicationContext context = SpringApplication.run(SampleApplication.class,
				"--server.address=127.0.0.1", "--server.port=0",
				"--spring.datasource.dqlite.node.data-dir=" + directory)) {
			ApiClient api = api(context);
			boolean first = release.equals(Fixtures.FIRST_RELEASE);
			assertEmployees(api, first);
			assertTeams(api);
			if (!first) {
				assertThat(read(api, "/api/teams?branch=plans", "$[*].name")).contains("Planned", "Upgraders");
				assertThat(read(api, "/api/versions/commits", "$[*].message")).contains("Hire and retire");
				assertThat(read(api, "/api/versions/changes", "$")).isEmpty();
			}
			if (Fixtures.since(Fixtures.FIFTH_RELEASE).contains(release)) {
				assertEvents(api, context.getBean(DataSource.class));
			}
			if (!first) {
				assertOldBranchAndCommitWork(api);
			}
			assertBranchesHaveTheirOwnIds(api);
			assertForeignKeys(api, context.getBean(DataSource.class));
		}
	}

	@Test
	void migratesDuringARollingUpgrade(@TempDir Path directory) throws Exception {
		try (DqliteNode node = DqliteNode.builder(Fixtures.unpack(Fixtures.SEVENTH_RELEASE, "sample", directory))
			.address(FreePort.address())
			.diskReserve(0)
			.start(); EarlierEngineProxy leader = EarlierEngineProxy.withoutForms(node.address())) {
			String url = "jdbc:dqlite://" + leader.address() + "/app?allowedNodes=";
			assertThatException()
				.isThrownBy(() -> Sql.execute(url + "&verbatim=true", "CREATE TABLE t (n COLLATE dqlite_unicode)"))
				.withMessageContaining("Finish the rolling upgrade first");
			try (ConfigurableApplicationContext context = SpringApplication.run(SampleApplication.class,
					"--server.address=127.0.0.1", "--server.port=0", "--spring.datasource.url=" + url)) {
				ApiClient api = api(context);
				assertOldBranchAndCommitWork(api);
				// as an instance of the earlier release does
				Sql.execute(url, "INSERT INTO team (id, name) VALUES (-1, 'Earlier')");
				api.putBody("/api/teams/-1",
						Map.of("name", "Later", "version", api.<String>read("/api/teams/-1", "version")))
					.expectStatus()
					.isOk();
			}
		}
	}

	static List<String> sinceTheFourthRelease() {
		return Fixtures.since(Fixtures.FOURTH_RELEASE);
	}

	@ParameterizedTest
	@MethodSource("sinceTheFourthRelease")
	void instanceOfTheClusterStartsWithItsHeartbeats(String release, @TempDir Path directory) throws Exception {
		Fixtures.unpack(release, "sample-cluster", directory);
		String node = FreePort.address();
		try (ConfigurableApplicationContext context = SpringApplication.run(SampleApplication.class,
				"--spring.profiles.active=cluster", "--server.address=127.0.0.1", "--server.port=0",
				"--sample.instances=http://127.0.0.1:8081", "--DQLITE_SECRET=" + Fixtures.SECRET,
				"--spring.datasource.dqlite.node.address=" + node, "--spring.datasource.dqlite.node.join=" + node,
				"--spring.datasource.dqlite.node.data-dir=" + directory);
				Connection connection = context.getBean(DataSource.class).getConnection()) {
			assertThat(Sql.rows(connection, "SELECT number FROM heartbeat ORDER BY number")).containsExactly("1", "2",
					"3");
			assertThat(Sql.number(connection, "SELECT count(*) FROM employee")).isEqualTo(12);
			assertThat(Sql.rows(connection, "SELECT * FROM dolt_status")).isEmpty();
			ApiClient api = api(context);
			String writer = "/api/heartbeats/123e4567-e89b-12d3-a456-426614174000";
			api.putBody(writer + "/3", Map.of()).expectBody().jsonPath("$.alreadyStored").isEqualTo(true);
			assertThat(read(api, writer + "?upTo=2", "$..stored")).containsExactly(2);
			assertThat(read(api, "/actuator/info", "$.instances"))
				.containsExactly(Map.of("url", "http://127.0.0.1:8081", "node", node));
		}
	}

	private static ApiClient api(ConfigurableApplicationContext context) {
		return new ApiClient(RestTestClient.bindToServer()
			.baseUrl("http://127.0.0.1:" + context.getEnvironment().getProperty("local.server.port"))
			.build());
	}

	private static void assertEmployees(ApiClient api, boolean first) {
		assertThat(read(api, "/api/employees", "$[?(@.id < 14)].name")).containsExactly("Amara Okafor", "Chiara Rossi",
				"Daniel Novak", "Elif Demir", "Farid Haddad", "Greta Lindqvist", "Hiroshi Tanaka", "Inés Moreno",
				"Jonas Weber", "Kavya Iyer", "Liam Byrne", "Zoë van Dam");
		assertThat(read(api, "/api/employees", "$[?(@.id == 13)]"))
			.containsExactly(Map.of("id", 13, "name", "Zoë van Dam", "firstName", "Zoë", "lastName", "van Dam", "title",
					"Tester", "startDate", "2024-02-29", "version", "2000-01-01T00:00:00Z"));
		assertThat(read(api, "/api/employees", "$[?(@.id > 13)].name"))
			.isEqualTo(first ? List.of("Mononym") : List.of());
	}

	private static void assertTeams(ApiClient api) {
		assertThat(read(api, "/api/teams", "$[*].name")).containsExactly("Customer Success", "On call", "Platform",
				"Product", "Upgraders");
		assertThat(read(api, "/api/teams/summary", "$[*].members[*].id")).containsExactly(9, 10, 5, 8, 1, 4, 5, 3, 6, 7,
				8, 11, 13);
	}

	/**
	 * Each of the seven requests that wrote the fixture has left an event. A new one
	 * follows them in the same form, so that instances of that release can read it.
	 */
	private static void assertEvents(ApiClient api, DataSource dataSource) throws SQLException {
		String events = "SELECT count(*), type, payload FROM vc_dqlite_event WHERE type GLOB 'event:*' GROUP BY 2, 3";
		String event = "|event:io.github.dqlite4j.sample.live.DataChanged|{}";
		try (Connection connection = dataSource.getConnection()) {
			assertThat(Sql.rows(connection, events)).containsExactly(7 + event);
			api.createTeam("Listeners");
			assertThat(Sql.rows(connection, events)).containsExactly(8 + event);
		}
	}

	/**
	 * The branch and the commit are older than the columns for {@code @Version}.
	 */
	private static void assertOldBranchAndCommitWork(ApiClient api) {
		String hash = (String) read(api, "/api/versions/commits", "$[?(@.message == 'Hire and retire')].hash").get(0);
		assertThat(read(api, "/api/versions/changes?from=" + hash + "~1&to=" + hash, "$[*].to.name"))
			.contains("Upgraders");
		api.post("/api/versions/reset", Map.of("commit", hash)).expectStatus().isEqualTo(409);

		api.post("/api/employees?branch=plans", ApiClient.employee("Once"), UUID.randomUUID())
			.expectStatus()
			.isCreated();
		api.putBody("/api/employees/1?branch=plans", ApiClient.employee("Renamed")).expectStatus().isOk();
		assertThat(read(api, "/api/versions/changes?branch=plans", "$[*].table")).containsExactly("employee",
				"employee");
		api.post("/api/versions/commits?branch=plans", Map.of("message", "Plans")).expectStatus().isCreated();
		api.post("/api/versions/branches", Map.of("name", "trial")).expectStatus().isCreated();
		api.post("/api/versions/merge?branch=trial", Map.of("from", "plans")).expectStatus().isOk();
		assertThat(read(api, "/api/teams?branch=trial", "$[*].name")).contains("Planned");
		api.post("/api/versions/revert?branch=trial", Map.of("commit", hash)).expectStatus().isOk();
		assertThat(read(api, "/api/employees?branch=trial", "$[*].firstName")).contains("Bruno", "Once", "Renamed")
			.doesNotContain("Zoë");
	}

	private static void assertBranchesHaveTheirOwnIds(ApiClient api) {
		api.post("/api/versions/branches", Map.of("name", "hiring")).expectStatus().isCreated();
		api.post("/api/employees?branch=hiring", ApiClient.employee("Grace")).expectStatus().isCreated();
		api.post("/api/versions/commits?branch=hiring", Map.of("message", "Grace")).expectStatus().isCreated();
		api.createEmployee("Ada");
		api.post("/api/versions/merge", Map.of("from", "hiring")).expectStatus().isOk();
		assertThat(read(api, "/api/employees", "$[*].firstName")).contains("Ada", "Grace");
	}

	private static void assertForeignKeys(ApiClient api, DataSource dataSource) throws SQLException {
		api.delete("/api/employees/13").expectStatus().isNoContent();
		try (Connection connection = dataSource.getConnection()) {
			assertThat(Sql.number(connection, "SELECT count(*) FROM team_member WHERE team_id = 5")).isZero();
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
		}
	}

	private static List<Object> read(ApiClient api, String uri, String path) {
		return JsonPath
			.read(api.get(uri).expectStatus().isOk().expectBody(String.class).returnResult().getResponseBody(), path);
	}

}
