package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.testing.ClusterProcesses;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.CleanupMode;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClientTls;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests a cluster of two nodes on x86-64 and an emulated one on ARM64, with a secret.
 * {@code build/arm64-check.sh} runs it.
 */
class Arm64Check {

	private static final Logger logger = LoggerFactory.getLogger(Arm64Check.class);

	/** A commit of so many megabytes needs several regions of the WAL's index. */
	private static final int LARGE = 52;

	private static final String CONTENT = "printf('%.*c', 1000000, char(65 + id))";

	private final ClusterSecret secret = ClusterSecret.generate();

	private final ClusterProcesses nodes = new ClusterProcesses();

	@AfterEach
	void endNodes() {
		this.nodes.close();
	}

	@Test
	void leadersOfBothKindsHaveTheSameDataAndAnswers(@TempDir(cleanup = CleanupMode.ON_SUCCESS) Path directory)
			throws Exception {
		String java = Objects.requireNonNull(System.getProperty("dqlite.test.arm64-java"), "Run build/arm64-check.sh");
		NodeProcess x86 = start(directory.resolve("x86-1"));
		start(directory.resolve("x86-2"));
		NodeProcess arm = start(directory.resolve("arm"), "sh", "-c", "shift && exec \"$0\" \"$@\"", java);
		assertThat(Files.readString(Path.of("/proc/" + arm.pid() + "/maps"))).contains("ld-linux-aarch64");
		this.nodes.awaitVoters();

		Map<String, String> expected;
		try (Connection connection = lead(x86)) {
			Sql.execute(connection, "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, content TEXT)");
			insert(connection, 1, 1);
			expected = FunctionAnswers.of(connection);
			assertLeads(x86);
		}
		try (Connection connection = lead(arm)) {
			assertRows(connection, 1);
			// a session gets the functions for IDs with its first write
			insert(connection, 2, 1 + LARGE);
			Map<String, String> answers = FunctionAnswers.of(connection);
			expected.forEach((query, answer) -> assertThat(answers.get(query)).as(query).isEqualTo(answer));
			logger.info("{} queries have the same answers", expected.size());
			assertRows(connection, 1 + LARGE);
			assertLeads(arm);
		}
		arm.kill();
		try (Connection connection = lead(x86)) {
			assertRows(connection, 1 + LARGE);
			insert(connection, 2 + LARGE, 2 + LARGE);
		}
		arm.restart();
		try (Connection connection = lead(arm)) {
			assertRows(connection, 2 + LARGE);
			assertLeads(arm);
		}
	}

	private NodeProcess start(Path directory, String... emulator) throws IOException {
		List<String> wrapper = new ArrayList<>(List.of("env", "DQLITE_SECRET=" + this.secret.text()));
		wrapper.addAll(List.of(emulator));
		this.nodes.useSecret(this.secret.text());
		return this.nodes.launch(Program.NODE.wrappedBy(wrapper), directory, "--latency", "500").awaitReady();
	}

	/**
	 * Make a node the leader, and connect to it.
	 */
	private Connection lead(NodeProcess node) throws SQLException {
		this.nodes.transferLeadershipTo(node);
		logger.info("{} leads", node.directory());
		return DriverManager.getConnection(
				"jdbc:dqlite://" + node.address() + "/test?connectTimeout=60s&leaderTimeout=240s&readTimeout=240s", "",
				this.secret.text());
	}

	private void assertLeads(NodeProcess node) throws IOException {
		assertThat(administration().leader()).as("the node that has answered").hasToString(node.address());
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(NodeAddress.parseList(this.nodes.addressList()), Duration.ofMinutes(1),
				new ClientTls(Objects.requireNonNull(this.secret.forClient(null))));
	}

	private static void insert(Connection connection, int first, int last) throws SQLException {
		Sql.execute(connection,
				"WITH RECURSIVE n (id) AS (SELECT " + first + " UNION ALL SELECT id + 1 FROM n WHERE id < " + last
						+ ") INSERT INTO t SELECT id, " + CONTENT + " FROM n");
	}

	private static void assertRows(Connection connection, int count) throws SQLException {
		assertThat(Sql.number(connection, "SELECT count(*) FROM t WHERE content = " + CONTENT)).isEqualTo(count);
		assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
	}

}
