package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the edits {@code transaction-size}, {@code undone-pages} and
 * {@code freed-pages}.
 */
@Tag("slow")
class TransactionSizeTests {

	private static final String MEGABYTE = "INSERT INTO t VALUES (zeroblob(1000000))";

	private static final String ROWS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT %d) ";

	private static final AtomicInteger databases = new AtomicInteger();

	private static DqliteNode node;

	private String url;

	@BeforeAll
	static void startNode(@TempDir Path directory) throws Exception {
		node = DqliteNode.builder(directory).setting(NodeKey.TRANSACTION_SIZE, "8MB").start();
	}

	@AfterAll
	static void stopNode() {
		node.close();
	}

	@BeforeEach
	void createTable() throws SQLException {
		this.url = "jdbc:dqlite://" + node.address() + "/db" + databases.incrementAndGet();
		Sql.execute(this.url, "CREATE TABLE t (v NOT NULL)");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " RETURNING rowid" })
	void refusesAStatementThatWritesTooMuch(String returning) throws Exception {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			assertRefused(() -> Sql.execute(connection,
					ROWS.formatted(100_000) + "INSERT INTO t SELECT zeroblob(1000) FROM n" + returning));
			assertOnlyNextWriteRemains(connection);
		}
	}

	@Test
	void refusesATransactionWhileItGrows() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			connection.setAutoCommit(false);
			assertRefused(() -> write(connection, 12));
			connection.rollback();
			connection.setAutoCommit(true);
			assertOnlyNextWriteRemains(connection);
		}
	}

	@Test
	void refusesACommitWhoseLastPagesPassTheLimit() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			connection.setAutoCommit(false);
			write(connection, 9);
			assertRefused(connection::commit);
			connection.rollback();
			connection.setAutoCommit(true);
			assertOnlyNextWriteRemains(connection);
		}
	}

	@Test
	void countsOnlyTheCurrentTransactionAndEachPageOnce() throws Exception {
		try (Connection reader = DriverManager.getConnection(this.url);
				Connection connection = DriverManager.getConnection(this.url)) {
			reader.setReadOnly(true);
			reader.setAutoCommit(false);
			assertThat(Sql.number(reader, "SELECT count(*) FROM t")).isZero();
			write(connection, 3);
			connection.setAutoCommit(false);
			Sql.execute(connection, ROWS.formatted(6000) + "INSERT INTO t SELECT printf('%1000d', i) FROM n");
			for (int i = 0; i < 3; i++) {
				Sql.execute(connection, "UPDATE t SET v = printf('%1000d', v::int + 1) WHERE rowid > 3");
			}
			connection.commit();
		}
		assertThat(Sql.number(this.url, "SELECT v::int FROM t WHERE rowid = 4")).isEqualTo(4);
	}

	@Test
	void refusesToVacuumALargerDatabase() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			write(connection, 10);
			assertRefused(() -> Sql.execute(connection, "VACUUM"));
			Sql.execute(connection, "DELETE FROM t", "VACUUM");
			assertOnlyNextWriteRemains(connection);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void commitsWhatRemainsAfterALargePartWasUndone(boolean bySavepoint) throws Exception {
		String rows = ROWS.formatted(5001) + "INSERT INTO t SELECT iif(i <= %d, zeroblob(1000), NULL) FROM n";
		try (Connection connection = DriverManager
			.getConnection(this.url + (bySavepoint ? "" : "?abortOnError=false"))) {
			connection.setAutoCommit(false);
			Sql.execute(connection, "INSERT INTO t VALUES ('kept')");
			if (bySavepoint) {
				Sql.execute(connection, "SAVEPOINT part", rows.formatted(5001), "ROLLBACK TO part");
			}
			else {
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> Sql.execute(connection, rows.formatted(5000)))
					.withMessageContaining("NOT NULL");
			}
			connection.commit();
		}
		assertThat(Sql.rows(this.url, "SELECT v FROM t")).containsExactly("kept");
		assertThat(Sql.rows(this.url, "PRAGMA integrity_check")).containsExactly("ok");
	}

	/**
	 * The small write in between keeps the C library from returning the memory by itself.
	 * The first 256 MB of the transaction are in memory.
	 */
	@Test
	@Tag("cost")
	void returnsTheMemoryOfARefusedTransaction(@TempDir Path directory) throws Exception {
		try (NodeProcess process = NodeProcess.launch(directory.resolve("node"), "--transaction-size", "300MB")
			.awaitReady();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + process.address() + "/app")) {
			Sql.execute(connection, "CREATE TABLE t (v)");
			long before = ResidentMemory.of(process).now();
			connection.setAutoCommit(false);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> {
				for (int i = 0; i < 1000; i++) {
					Sql.execute(connection, MEGABYTE);
					Sql.execute("jdbc:dqlite://" + process.address() + "/other", "CREATE TABLE t" + i + " (a)");
				}
			}).withMessageContaining("more than 300 MB");
			ResidentMemory after = ResidentMemory.of(process);
			assertThat(after.peak() - before).isBetween(256L << 20, 450_000_000L);
			assertThat(after.now() - before).isLessThan(100_000_000);
		}
	}

	private static void write(Connection connection, int megabytes) throws SQLException {
		for (int i = 0; i < megabytes; i++) {
			Sql.execute(connection, MEGABYTE);
		}
	}

	private static void assertRefused(ThrowingCallable write) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(write)
			.withMessageContainingAll("more than 8 MB", "transaction-size", "several transactions")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("53100"));
	}

	private void assertOnlyNextWriteRemains(Connection connection) throws SQLException {
		write(connection, 1);
		assertThat(Sql.number(this.url, "SELECT count(*) FROM t")).isOne();
		assertThat(Sql.rows(this.url, "PRAGMA integrity_check")).containsExactly("ok");
	}

}
