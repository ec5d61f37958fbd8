package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A statement that doubles with each step while SQLite compiles it, which never looks for
 * an interrupt meanwhile.
 */
@Tag("slow")
@Tag("cost")
class ExplodingStatementTests {

	private static final int MOST_MEGABYTES = 2048;

	@TempDir
	Path directory;

	@Test
	void isEndedByTheLimitOfMemory() throws Exception {
		try (NodeProcess node = launch("32MB");
				Connection connection = DriverManager.getConnection(new WatchedNode(node).url())) {
			Sql.execute(connection, "UPDATE t SET v = 7");
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.rows(connection, SqlParser.VERBATIM + chain()))
				.withMessageContaining("statement-memory");
			assertThat(Sql.number(connection, "SELECT v FROM t")).isEqualTo(7);
			assertLittleMemoryWasUsed(node);
		}
	}

	@Test
	void isEndedWhenItIsCompiledAgain() throws Exception {
		try (NodeProcess node = launch("32MB");
				Connection connection = DriverManager.getConnection(new WatchedNode(node).url())) {
			Sql.execute(connection, "CREATE VIEW w AS SELECT v FROM t");
			try (PreparedStatement query = connection.prepareStatement(SqlParser.VERBATIM + "SELECT v FROM w")) {
				query.executeQuery().close();
				query.executeQuery().close();
				Sql.execute(connection, "DROP VIEW w", SqlParser.VERBATIM + "CREATE VIEW w AS " + chain());
				assertThatExceptionOfType(SQLException.class).isThrownBy(query::executeQuery)
					.withMessageContaining("statement-memory");
			}
			assertLittleMemoryWasUsed(node);
		}
	}

	@Test
	void isEndedByTheQueryTimeout() throws Exception {
		try (NodeProcess node = launch("0")) {
			WatchedNode watched = new WatchedNode(node);
			try (Connection connection = DriverManager.getConnection(watched.url());
					Statement statement = connection.createStatement()) {
				statement.setQueryTimeout(1);
				assertThatExceptionOfType(SQLTimeoutException.class)
					.isThrownBy(() -> statement.executeQuery(SqlParser.VERBATIM + chain()));
			}
			Awaiting.until("the node rests", () -> {
				long busy = node.cpuTicks() + 5;
				return !Awaiting.holdsWithin(Duration.ofSeconds(1), () -> node.cpuTicks() > busy);
			});
			assertThat(watched.number("SELECT count(*) FROM t")).isEqualTo(1);
			assertLittleMemoryWasUsed(node);
		}
	}

	private NodeProcess launch(String statementMemory) {
		List<String> capped = List.of("sh", "-c", "ulimit -d " + MOST_MEGABYTES * 1024 + " && exec \"$@\"", "sh");
		return NodeProcess
			.launch(Program.NODE.wrappedBy(capped), this.directory.resolve("node"),
					List.of("--statement-memory", statementMemory))
			.awaitReady();
	}

	private static String chain() {
		StringBuilder sql = new StringBuilder("WITH s0 AS (SELECT v FROM t)");
		for (int i = 1; i <= 50; i++) {
			sql.append(", s%d AS (SELECT v + v AS v FROM s%d)".formatted(i, i - 1));
		}
		return sql + " SELECT v FROM s50";
	}

	private static void assertLittleMemoryWasUsed(NodeProcess node) throws IOException {
		String peak = Files.readString(Path.of("/proc/" + node.pid() + "/status"))
			.replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1");
		assertThat(Long.parseLong(peak) / 1024).as("megabytes").isLessThan(MOST_MEGABYTES / 2);
	}

}
