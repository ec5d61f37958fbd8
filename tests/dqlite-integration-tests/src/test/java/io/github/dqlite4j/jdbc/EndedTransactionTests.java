package io.github.dqlite4j.jdbc;

import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the write queue and batches when a limit of the node ends a transaction.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development")
class EndedTransactionTests {

	@TempDir
	Path directory;

	@Test
	void forgottenTransactionGivesWayToWritersOfItsProcess() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory)
			.setting(NodeKey.IDLE_TRANSACTION_TIMEOUT, "1s")
			.start(); Connection forgotten = connect(node); Connection other = connect(node)) {
			execute(forgotten, "CREATE TABLE t (a)");
			forgotten.setAutoCommit(false);
			execute(forgotten, "LOCK TABLE t", "INSERT INTO t VALUES (1)");
			FutureTask<?> write = new FutureTask<>(() -> other.createStatement().execute("INSERT INTO t VALUES (2)"));
			new Thread(write).start();
			write.get();
			assertThatExceptionOfType(SQLException.class).isThrownBy(forgotten::commit)
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25P03"));
			assertThat(rows(other, "SELECT a FROM t")).containsExactly("2");
		}
	}

	@Test
	void restOfABatchIsNotCommittedAfterALimitHasEndedItsTransaction() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory).setting(NodeKey.STATEMENT_MEMORY, "16MB").start();
				Connection connection = connect(node)) {
			execute(connection, "CREATE TABLE t (a)");
			PreparedStatement insert = connection.prepareStatement("INSERT INTO t VALUES (randomblob(?))");
			for (int i = 0; i < 200; i++) {
				insert.setInt(1, (i == 3) ? 60_000_000 : 1);
				insert.addBatch();
			}
			assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(insert::executeBatch)
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("53100"));
			assertThat(number(connection, "SELECT count(*) FROM t")).isZero();
		}
	}

	private static Connection connect(DqliteNode node) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app?busyTimeout=20s");
	}

}
