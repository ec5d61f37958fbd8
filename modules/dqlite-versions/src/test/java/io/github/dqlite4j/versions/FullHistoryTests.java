package io.github.dqlite4j.versions;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.Tmpfs;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@code dolt_gc} with more history than one transaction can delete.
 */
@Tag("slow")
class FullHistoryTests {

	private static final String GC = "CALL dolt_gc('2999-01-01')";

	private static final String[] REWRITE = { "UPDATE t SET n = n + 1", "CALL dolt_commit('-am', 'rewritten')" };

	/**
	 * This needs no sort. A node adjusts its limits ten times a second, so right after a
	 * large transaction it may still leave a query only 2 of its 32 MB.
	 */
	private static final String BLAME = "SELECT id, \"commit\" FROM dolt_blame_t ORDER BY id";

	@TempDir(factory = Tmpfs.class)
	private Path directory;

	@ParameterizedTest
	@CsvSource({ "64MB, 2000, 500", "32MB, 30000, 10" })
	void historyThatHasFilledTheDatabaseIsDeleted(String memory, int rows, int width) throws Exception {
		try (DqliteNode node = start(NodeKey.MEMORY, memory); Connection connection = connect(node)) {
			create(connection, rows, width);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> {
				for (int i = 0; i < 100; i++) {
					run(connection, REWRITE);
				}
			}).withMessageContaining("dolt_gc");
			List<String> blame = query(connection, BLAME);
			List<String> head = query(connection, "SELECT sum(n) FROM t AS OF 'HEAD'");
			run(connection, GC);
			assertThat(query(connection, BLAME)).isEqualTo(blame);
			assertThat(query(connection, "SELECT sum(n) FROM t AS OF 'HEAD'")).isEqualTo(head);
			assertThat(Sql.number(connection, "SELECT count(*) FROM vc_h_1")).isZero();
			run(connection, REWRITE);
		}
	}

	@Test
	void oneLargeCommitIsDeletedInPortionsUnlessATransactionIsOpen() throws Exception {
		try (DqliteNode node = start(NodeKey.MEMORY, "64MB"); Connection connection = connect(node)) {
			create(connection, 8000, 500);
			run(connection, REWRITE);
		}
		try (DqliteNode node = start(NodeKey.TRANSACTION_SIZE, "1MB"); Connection connection = connect(node)) {
			List<String> blame = query(connection, BLAME);
			connection.setAutoCommit(false);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(connection, GC))
				.withMessageContaining("outside a transaction");
			connection.rollback();
			connection.setAutoCommit(true);
			assertThat(query(connection, "SELECT max(n) FROM t AS OF 'HEAD~1'")).containsExactly("0");
			run(connection, GC);
			assertThat(query(connection, BLAME)).isEqualTo(blame);
			assertThat(Sql.number(connection, "SELECT count(*) FROM vc_h_1")).isZero();
		}
	}

	/**
	 * The origin of a new row is larger than the image that it replaces.
	 */
	@Test
	void failureInTheMiddleLosesNothingAndTheCallCanBeRepeated() throws Exception {
		List<String> blame;
		try (DqliteNode node = start(NodeKey.MEMORY, "64MB"); Connection connection = connect(node)) {
			run(connection, "CREATE TABLE other (filling BLOB)");
			for (int i = 0; i < 13; i++) {
				run(connection, "INSERT INTO other VALUES (zeroblob(1000000))");
			}
			create(connection, 1, 0);
			for (int i = 0; i < 15; i++) {
				run(connection, "INSERT INTO t (n) SELECT n FROM t", "CALL dolt_commit('-am', 'doubled')");
			}
			blame = query(connection, BLAME);
		}
		try (DqliteNode node = start(NodeKey.MEMORY, "32MB"); Connection connection = connect(node)) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(connection, GC))
				.withMessageContainingAll("call it again", "dolt_rm('--cached'")
				.returns("53100", SQLException::getSQLState);
			assertThat(Sql.number(connection, "SELECT count(*) FROM vc_h_2")).isBetween(1L, 30_000L);
			assertThat(query(connection, BLAME)).isEqualTo(blame);
		}
		try (DqliteNode node = start(NodeKey.MEMORY, "64MB"); Connection connection = connect(node)) {
			run(connection, GC);
			assertThat(query(connection, BLAME)).isEqualTo(blame);
			assertThat(Sql.number(connection, "SELECT count(*) FROM vc_h_2")).isZero();
		}
	}

	private DqliteNode start(NodeKey key, String value) throws IOException {
		return DqliteNode.builder(this.directory).setting(key, value).diskReserve(0).start();
	}

	private static Connection connect(DqliteNode node) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app?versions=true");
	}

	private static void create(Connection connection, int rows, int width) throws SQLException {
		run(connection, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER, filling BLOB)", """
				WITH RECURSIVE s (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM s LIMIT %d)
				INSERT INTO t SELECT i, 0, zeroblob(%d) FROM s""".formatted(rows, width),
				"CALL dolt_commit('-Am', 'first')");
	}

}
