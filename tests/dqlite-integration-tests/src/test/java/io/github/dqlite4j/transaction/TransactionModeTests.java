package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the URL key {@code transactionMode}, which makes all transactions
 * serializable.
 */
class TransactionModeTests {

	private static final String READ = "SELECT n FROM counter";

	private static final String ADD_TEN = "UPDATE counter SET n = n + 10";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection other;

	@BeforeEach
	void createCounter() throws SQLException {
		this.other = node.connect("?busyTimeout=0");
		execute(this.other, "CREATE TABLE counter (n INT)", "INSERT INTO counter VALUES (0)");
	}

	private static Connection inTransaction(String options) throws SQLException {
		Connection connection = node.connect("?busyTimeout=30s&" + options);
		connection.setAutoCommit(false);
		return connection;
	}

	private void assertLocked() {
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(() -> execute(this.other, ADD_TEN));
	}

	@Test
	void exclusiveLocksWithTheFirstRead() throws SQLException {
		assertThat(number(inTransaction("transactionMode=exclusive"), READ)).isZero();
		assertLocked();
	}

	@Test
	void concurrentIncrementsAreAllKept() throws Exception {
		List<Connection> connections = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			connections.add(inTransaction("transactionMode=immediate"));
		}
		assertThat(incrementConcurrently(connections)).isEqualTo(100);
	}

	@Test
	void concurrentIncrementsAreAllKeptAtTheLevelSerializable() throws Exception {
		List<Connection> connections = new ArrayList<>();
		for (int i = 0; i < 4; i++) {
			Connection connection = inTransaction("transactionMode=isolation");
			connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
			connections.add(connection);
		}
		assertThat(incrementConcurrently(connections)).isEqualTo(100);
	}

	private long incrementConcurrently(List<Connection> connections) throws Exception {
		ExecutorService threads = Executors.newFixedThreadPool(connections.size());
		try {
			for (Future<Void> result : threads.invokeAll(connections.stream().map(this::increments).toList())) {
				result.get();
			}
		}
		finally {
			threads.shutdownNow();
		}
		return number(this.other, READ);
	}

	private Callable<Void> increments(Connection connection) {
		return () -> {
			for (int i = 0; i < 25; i++) {
				execute(connection, "UPDATE counter SET n = " + (number(connection, READ) + 1));
				connection.commit();
			}
			return null;
		};
	}

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ })
	void immediateLocksWithTheFirstReadAtEveryLevel(int level) throws SQLException {
		Connection connection = inTransaction("transactionMode=immediate");
		connection.setTransactionIsolation(level);
		assertThat(connection.getTransactionIsolation()).isEqualTo(Connection.TRANSACTION_SERIALIZABLE);
		assertThat(number(connection, READ)).isZero();
		connection.setTransactionIsolation(Connection.TRANSACTION_READ_UNCOMMITTED);
		assertLocked();
		connection.commit();
		execute(this.other, ADD_TEN);
		assertThat(number(connection, READ)).isEqualTo(10);
	}

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_SERIALIZABLE })
	void deferredReadsASnapshotAndFailsToWriteIfItIsStaleAtEveryLevel(int level) throws SQLException {
		Connection connection = inTransaction("transactionMode=deferred");
		connection.setTransactionIsolation(level);
		assertThat(number(connection, READ)).isZero();
		execute(this.other, ADD_TEN);
		assertThat(number(connection, READ)).isZero();
		assertThatExceptionOfType(SQLTransactionRollbackException.class)
			.isThrownBy(() -> execute(connection, "UPDATE counter SET n = 1"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
		connection.rollback();
		execute(connection, "UPDATE counter SET n = " + (number(connection, READ) + 1));
		connection.commit();
		assertThat(number(this.other, READ)).isEqualTo(11);
	}

	@Test
	void readOnlyTransactionTakesNoLock() throws SQLException {
		Connection connection = inTransaction("transactionMode=immediate");
		connection.setReadOnly(true);
		assertThat(number(connection, READ)).isZero();
		execute(this.other, ADD_TEN);
		assertThat(number(connection, READ)).isZero();
	}

	@Test
	void beginFollowsTheModeUnlessItNamesOne() throws SQLException {
		Connection immediate = node.connect("?transactionMode=immediate");
		execute(immediate, "BEGIN");
		assertLocked();
		execute(immediate, "ROLLBACK", "BEGIN DEFERRED");
		assertThat(number(immediate, READ)).isZero();
		execute(this.other, ADD_TEN);
		execute(node.connect("?transactionMode=deferred"), "BEGIN IMMEDIATE");
		assertLocked();
	}

}
