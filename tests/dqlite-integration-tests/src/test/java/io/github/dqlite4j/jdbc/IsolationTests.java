package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the isolation levels with the anomalies of the Hermitage test suite.
 */
class IsolationTests {

	private static final int READ_COMMITTED = Connection.TRANSACTION_READ_COMMITTED;

	private static final int REPEATABLE_READ = Connection.TRANSACTION_REPEATABLE_READ;

	private static final int SERIALIZABLE = Connection.TRANSACTION_SERIALIZABLE;

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection first;

	private Connection second;

	private EarlierEngineProxy proxy;

	@BeforeEach
	void connect() throws SQLException {
		this.first = node.connect("?busyTimeout=30s");
		this.second = node.connect("?busyTimeout=30s");
		execute(this.first,
				"CREATE TABLE test (id INTEGER PRIMARY KEY, value INT); INSERT INTO test VALUES (1, 10), (2, 20)");
	}

	@AfterEach
	void disconnect() throws Exception {
		if (this.proxy != null) {
			this.second.close();
			this.proxy.close();
		}
	}

	private void begin(int isolation) throws SQLException {
		for (Connection connection : new Connection[] { this.first, this.second }) {
			connection.setTransactionIsolation(isolation);
			connection.setAutoCommit(false);
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { READ_COMMITTED, REPEATABLE_READ, SERIALIZABLE })
	void preventsDirtyWrites(int isolation) throws SQLException {
		begin(isolation);
		update(this.first, 1, 11);
		CompletableFuture<Void> waiting = later(() -> update(this.second, 1, 12));
		update(this.first, 2, 21);
		assertThat(waiting).isNotDone();
		this.first.commit();
		waiting.join();
		update(this.second, 2, 22);
		this.second.commit();
		assertThat(values(this.first)).containsExactly(12, 22);
	}

	@ParameterizedTest
	@ValueSource(ints = { READ_COMMITTED, REPEATABLE_READ })
	void preventsDirtyReads(int isolation) throws SQLException {
		begin(isolation);
		update(this.first, 1, 101);
		assertThat(values(this.first)).containsExactly(101, 20);
		assertThat(values(this.second)).containsExactly(10, 20);
		this.first.rollback();
		assertThat(values(this.second)).containsExactly(10, 20);
	}

	/**
	 * A node of an earlier release limits the wait of one request. After that, the write
	 * is sent again.
	 */
	@ParameterizedTest
	@CsvSource({ "'', false", "'', true", "RETURNING id, false", "RETURNING id, true", "RETURNING *, false" })
	void firstWriteWaitsBehindASchemaChangeAndOtherWriters(String returning, boolean repeated) throws Exception {
		if (repeated) {
			this.proxy = EarlierEngineProxy.withLimitedLockWaits(node.address());
			this.second = DriverManager
				.getConnection(node.url().replace(node.address(), this.proxy.address()) + "?busyTimeout=30s");
		}
		begin(READ_COMMITTED);
		Connection third = node.connect("?busyTimeout=30s");
		third.setAutoCommit(false);
		execute(this.first, "SELECT 1 FOR UPDATE");
		execute(this.first, "CREATE TABLE other (a INT)");
		CompletableFuture<Void> waiting = later(() -> {
			execute(this.second, "UPDATE test SET value = value + 1 WHERE id = 1 " + returning);
			this.second.commit();
		});
		if (repeated) {
			awaitRepeatedWait();
		}
		awaitWaiters(1);
		CompletableFuture<Void> behind = later(() -> {
			execute(third, "SELECT value FROM test WHERE id = 2 FOR UPDATE");
			update(third, 2, 22);
			third.commit();
		});
		awaitWaiters(2);
		this.first.commit();
		waiting.join();
		behind.join();
		assertThat(values(this.first)).containsExactly(11, 22);
	}

	@ParameterizedTest
	@CsvSource({ "false, ''", "false, RETURNING id", "true, ''", "true, RETURNING id", "true, RETURNING *" })
	void firstWriteToANewColumnWaitsForAnotherWriter(boolean verbatim, String returning) throws Exception {
		Connection third = node.connect("?busyTimeout=30s&verbatim=" + verbatim);
		assertThat(values(third)).containsExactly(10, 20);
		execute(this.first, "ALTER TABLE test ADD COLUMN added INT");
		begin(READ_COMMITTED);
		third.setAutoCommit(false);
		execute(this.first, "LOCK TABLE test");
		update(this.first, 1, 11);
		CompletableFuture<Void> waiting = later(() -> {
			execute(third, "INSERT INTO test VALUES (3, 30, 0) " + returning);
			third.commit();
		});
		awaitWaiters(1);
		this.first.commit();
		waiting.join();
		assertThat(values(this.first)).containsExactly(11, 20, 30);
	}

	private static void awaitWaiters(int count) {
		Awaiting.until(count + " writers wait for the lock", () -> waiters().size() == count);
	}

	private static void awaitRepeatedWait() {
		AtomicLong previous = new AtomicLong();
		Awaiting.until("the wait has begun anew",
				() -> waiters().stream()
					.mapToLong((waiter) -> waiter.stateAge().toMillis())
					.anyMatch((age) -> age < previous.getAndSet(age)));
	}

	private static List<OpenConnection> waiters() throws Exception {
		ClusterAdministration administration = new ClusterAdministration(List.of(NodeAddress.parse(node.address())),
				Awaiting.DEADLINE);
		return administration.connections().stream().filter(OpenConnection::waitsForLock).toList();
	}

	@Test
	void readCommittedAllowsNonRepeatableReads() throws SQLException {
		begin(READ_COMMITTED);
		assertThat(values(this.first)).containsExactly(10, 20);
		execute(this.second, "UPDATE test SET value = 12 WHERE id = 1; INSERT INTO test VALUES (3, 30)");
		this.second.commit();
		assertThat(values(this.first)).as("non-repeatable read and phantom").containsExactly(12, 20, 30);
	}

	@Test
	void repeatableReadUsesOneSnapshot() throws SQLException {
		begin(REPEATABLE_READ);
		assertThat(values(this.first)).containsExactly(10, 20);
		execute(this.second, "UPDATE test SET value = 12 WHERE id = 1; INSERT INTO test VALUES (3, 30)");
		this.second.commit();
		assertThat(values(this.first)).containsExactly(10, 20);
		this.first.commit();
		assertThat(values(this.first)).containsExactly(12, 20, 30);
	}

	@Test
	void readCommittedAllowsLostUpdatesAndWriteSkew() throws SQLException {
		begin(READ_COMMITTED);
		assertThat(values(this.first)).isEqualTo(values(this.second));
		update(this.first, 1, 11);
		this.first.commit();
		update(this.second, 1, 12);
		this.second.commit();
		assertThat(values(this.first)).containsExactly(12, 20);
	}

	/**
	 * Any concurrent write is a conflict, even to another row.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1, 2 })
	void repeatableReadPreventsLostUpdatesAndWriteSkew(int id) throws SQLException {
		begin(REPEATABLE_READ);
		assertThat(values(this.first)).isEqualTo(values(this.second));
		update(this.first, 1, 11);
		this.first.commit();
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(() -> update(this.second, id, 12))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
		this.second.rollback();
		update(this.second, id, 12);
		this.second.commit();
	}

	@Test
	void serializableTransactionsRunSequentially() throws SQLException {
		begin(SERIALIZABLE);
		assertThat(values(this.first)).containsExactly(10, 20);
		List<Integer> seen = new ArrayList<>();
		CompletableFuture<Void> waiting = later(() -> seen.addAll(values(this.second)));
		update(this.first, 1, 11);
		assertThat(waiting).isNotDone();
		this.first.commit();
		waiting.join();
		assertThat(seen).containsExactly(11, 20);
	}

	@ParameterizedTest
	@ValueSource(strings = { "FOR UPDATE", "for no key update of test nowait", "FOR SHARE SKIP LOCKED" })
	void selectForUpdateLocksTheDatabaseWithoutRowLocks(String clause) throws SQLException {
		this.first = node.connect("?busyTimeout=30s&rowLocks=false");
		this.second = node.connect("?busyTimeout=30s&rowLocks=false");
		begin(READ_COMMITTED);
		String query = "SELECT value FROM test WHERE id = 1 " + clause;
		assertThat(values(this.first, query)).containsExactly(10);
		List<Integer> seen = new ArrayList<>();
		CompletableFuture<Void> waiting = later(() -> seen.addAll(values(this.second, query)));
		update(this.first, 1, 11);
		assertThat(waiting).isNotDone();
		this.first.commit();
		waiting.join();
		assertThat(seen).containsExactly(11);
	}

	@Test
	void readingTransactionDoesNotBlockWriters() throws SQLException {
		begin(READ_COMMITTED);
		assertThat(values(this.first)).hasSize(2);
		// like REQUIRES_NEW in the same thread
		update(this.second, 1, 11);
		this.second.commit();
		update(this.first, 2, 21);
		this.first.commit();
		assertThat(values(this.first)).containsExactly(11, 21);
	}

	@Test
	void savepointCanPrecedeTheFirstWrite() throws SQLException {
		begin(READ_COMMITTED);
		assertThat(values(this.first)).hasSize(2);
		Savepoint outer = this.first.setSavepoint();
		Savepoint inner = this.first.setSavepoint("inner");
		this.first.rollback(inner);
		update(this.second, 2, 21);
		this.second.commit();
		update(this.first, 1, 11);
		this.first.rollback(inner);
		update(this.first, 1, 12);
		this.first.releaseSavepoint(inner);
		assertThat(values(this.first)).containsExactly(12, 21);
		this.first.rollback(outer);
		assertThat(values(this.first)).containsExactly(10, 21);
		this.first.releaseSavepoint(outer);
		this.first.commit();
		Savepoint released = this.first.setSavepoint();
		this.first.releaseSavepoint(released);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.first.rollback(released))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("3B001"));
	}

	@Test
	void resultStaysOpenAfterAWrite() throws SQLException {
		execute(this.first,
				"INSERT INTO test WITH RECURSIVE n(i) AS (SELECT 3 UNION ALL SELECT i + 1 FROM n LIMIT 5000) "
						+ "SELECT i, i FROM n");
		begin(READ_COMMITTED);
		try (Statement statement = this.first.createStatement();
				ResultSet rows = statement.executeQuery("SELECT id FROM test ORDER BY id");
				PreparedStatement update = this.first.prepareStatement("UPDATE test SET value = 0 WHERE id = ?")) {
			int expected = 0;
			while (rows.next()) {
				assertThat(rows.getInt(1)).isEqualTo(++expected);
				if (expected % 1000 == 0) {
					update.setInt(1, expected);
					update.executeUpdate();
				}
			}
			assertThat(expected).isEqualTo(5002);
		}
		this.first.commit();
		assertThat(values(this.second, "SELECT count(*) FROM test WHERE value = 0")).containsExactly(5);
	}

	@Test
	void keepsTemporaryTablesAndTheLastRowIdAcrossTransactions() throws SQLException {
		begin(READ_COMMITTED);
		execute(this.first, "CREATE TEMP TABLE mine (a); INSERT INTO mine VALUES (7)");
		this.first.commit();
		assertThat(values(this.first, "SELECT a FROM mine")).containsExactly(7);
		execute(this.first, "INSERT INTO test VALUES (3, 30)");
		assertThat(values(this.first, "SELECT last_insert_rowid() + a FROM mine")).containsExactly(10);
		this.first.commit();
		assertThat(values(this.first, "SELECT last_insert_rowid()")).containsExactly(3);
	}

	@Test
	void levelCannotChangeInATransaction() throws SQLException {
		begin(READ_COMMITTED);
		assertThat(values(this.first)).hasSize(2);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.first.setTransactionIsolation(SERIALIZABLE))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25001"));
		this.first.commit();
		this.first.setTransactionIsolation(SERIALIZABLE);
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> this.first.setTransactionIsolation(Connection.TRANSACTION_NONE));
	}

	private static CompletableFuture<Void> later(Action action) {
		return CompletableFuture.runAsync(() -> {
			try {
				action.run();
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		});
	}

	private static void update(Connection connection, int id, int value) throws SQLException {
		execute(connection, "UPDATE test SET value = " + value + " WHERE id = " + id);
	}

	private static List<Integer> values(Connection connection) throws SQLException {
		return values(connection, "SELECT value FROM test ORDER BY id");
	}

	private static List<Integer> values(Connection connection, String query) throws SQLException {
		List<Integer> values = new ArrayList<>();
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(query)) {
			while (rows.next()) {
				values.add(rows.getInt(1));
			}
		}
		return values;
	}

	@FunctionalInterface
	private interface Action {

		void run() throws SQLException;

	}

}
