package io.github.dqlite4j.tool.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.DqliteTool;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs three nodes with a secret and an archive on the JDK of {@code build/with-libc.sh}.
 */
@Tag("slow")
class OtherLibcCheck {

	private final String secret = ClusterSecret.generate().text();

	private final ClusterProcesses nodes = new ClusterProcesses();

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@Test
	void clusterSurvivesItsLeaderAndIsRestoredFromItsArchive(@TempDir Path directory) throws Exception {
		String archive = "file:" + Files.createDirectory(directory.resolve("archive"));
		for (int i = 0; i < 3; i++) {
			assertHasTheOtherLibc(start(directory.resolve("node" + i), archive));
		}
		Awaiting.until("all nodes vote",
				() -> tool("app", "cluster", "--json").ok()
					.json()
					.valueStream()
					.filter((member) -> member.get("role").asString().equals("voter"))
					.count() == 3);
		try (Connection connection = connect("app")) {
			Sql.execute(connection, "CREATE TABLE t (n INTEGER)", "INSERT INTO t VALUES (1)");
			NodeProcess first = killLeader();
			Sql.execute(connection, "INSERT INTO t VALUES (power(2, 4))");
			first.restart();
			// The next commit needs the node that was killed.
			killLeader();
			Sql.execute(connection, "INSERT INTO t VALUES (300)");
			assertThat(Sql.rows(connection, "SELECT n FROM t ORDER BY n")).containsExactly("1", "16", "300");
		}
		Awaiting.until("the archive has all rows", () -> {
			if (tool("copy", "restore", "--archive", archive, "--from", "app", "--force").status() != 0) {
				return false;
			}
			try (Connection copy = connect("copy")) {
				return Sql.number(copy, "SELECT sum(n) FROM t") == 317;
			}
		});
	}

	private NodeProcess start(Path directory, String archive) throws IOException {
		NodeProcess.Program server = NodeProcess.Program.of(DqliteTool.class.getName(), "server")
			.wrappedBy(List.of("env", "DQLITE_SECRET=" + this.secret));
		return this.nodes.launch(server, directory, "--archive", archive, "--archive-interval", "1s").awaitReady();
	}

	private static void assertHasTheOtherLibc(NodeProcess node) throws Exception {
		String libc = System.getenv("DQLITE_TEST_LIBC");
		assertThat(libc).as("the C library that build/with-libc.sh has chosen").isNotNull();
		assertThat(Files.readAllLines(Path.of("/proc/" + node.pid() + "/maps")))
			.filteredOn((line) -> line.matches(".*/libc[-.][^/]*"))
			.isNotEmpty()
			.allMatch((line) -> line.endsWith(libc.equals("musl") ? "musl/libc.so" : "/libc-2.28.so"));
	}

	private NodeProcess killLeader() {
		NodeProcess leader = this.nodes.at(tool("app", "leader").ok().out().strip());
		leader.kill();
		return leader;
	}

	private Tool tool(String database, String... command) {
		return Tool
			.run(Stream.concat(Stream.of(command), Stream.of("--url=" + url(database), "-opassword=" + this.secret))
				.toArray(String[]::new));
	}

	private Connection connect(String database) throws SQLException {
		return DriverManager.getConnection(url(database), "", this.secret);
	}

	private String url(String database) {
		return "jdbc:dqlite://" + this.nodes.addressList() + "/" + database;
	}

}
