package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTimeoutException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Properties;
import java.util.Random;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.WriteQueue;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests that statements end on the node with their timeout, a cancel or their connection,
 * and that the caller learns the true outcome.
 */
@Timeout(60)
abstract class AbstractStatementEndTests {

	static final String NUMBERS = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) ";

	static final String ENDLESS = NUMBERS + "SELECT count(*) FROM n";

	static final String ENDLESS_WRITE = "INSERT INTO t VALUES (7), ((" + ENDLESS + "))";

	/**
	 * Inserts its first parameter, and never ends if the second is 1.
	 */
	static final String ENDLESS_ON_REQUEST = "INSERT INTO t SELECT ? WHERE CASE WHEN ? THEN (" + ENDLESS
			+ ") ELSE 1 END > 0";

	private final List<Connection> connections = new ArrayList<>();

	Connection connection;

	/**
	 * Return the URL of the test's database, up to where a key can follow.
	 */
	abstract String url();

	Properties credentials() {
		return new Properties();
	}

	@BeforeEach
	void createTable() throws SQLException {
		this.connection = connect("");
		execute(this.connection, "CREATE TABLE t (a)");
	}

	@AfterEach
	void closeConnections() throws SQLException {
		for (Connection each : this.connections) {
			each.close();
		}
	}

	@Test
	void cancelledWriteIsNotApplied() throws Exception {
		Statement statement = this.connection.createStatement();
		Future<?> running = start("running", () -> statement.execute(ENDLESS_WRITE));
		statement.cancel();
		assertCancelled(running);
		assertEndedWithoutRows();
	}

	@Test
	void cancelEndsABatch() throws Exception {
		PreparedStatement statement = batch("x");
		Future<?> running = start("running", statement::executeBatch);
		statement.cancel();
		assertCancelled(running);
		assertEndedWithoutRows();
	}

	@Test
	void cancelEndsAResultThatIsBeingRead() throws Exception {
		Statement statement = this.connection.createStatement();
		ResultSet rows = statement.executeQuery(NUMBERS + "SELECT i FROM n");
		assertThat(rows.next()).isTrue();
		statement.cancel();
		assertCancelled(start(() -> {
			while (rows.next()) {
				rows.getLong(1);
			}
			return true;
		}));
		assertEndedWithoutRows();
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 2 })
	void cancelOfOneOfSeveralWritesLeavesTheOthers(int slow) throws Exception {
		List<PreparedStatement> statements = new ArrayList<>();
		List<Future<Integer>> writes = new ArrayList<>();
		try (WriteQueue.Permit permit = Cluster.shared(DqliteUrl.parse(url(), credentials()))
			.writeQueue()
			.acquire(Deadline.NEVER)) {
			for (int i = 0; i < 4; i++) {
				PreparedStatement statement = connect("").prepareStatement(ENDLESS_ON_REQUEST);
				statement.setInt(1, i);
				statement.setBoolean(2, i == slow);
				statements.add(statement);
				FutureTask<Integer> write = new FutureTask<>(statement::executeUpdate);
				Thread thread = new Thread(write);
				thread.start();
				Awaiting.until("the write waits",
						() -> thread.getState() == Thread.State.TIMED_WAITING || write.isDone() || isRunningLong());
				writes.add(write);
			}
		}
		Awaiting.until("the slow write runs", this::isRunningLong);
		statements.get(slow).cancel();
		assertCancelled(writes.remove(slow));
		for (Future<Integer> write : writes) {
			assertThat(write.get()).isEqualTo(1);
		}
		assertThat(rows(this.connection, "SELECT a FROM t")).hasSize(3)
			.doesNotHaveDuplicates()
			.doesNotContain(Integer.toString(slow));
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { ENDLESS, ENDLESS_WRITE, ENDLESS_WRITE + " RETURNING a", ENDLESS_WRITE + " RETURNING *",
			"CREATE TABLE u AS " + ENDLESS, "BEGIN; INSERT INTO t VALUES (1); " + ENDLESS })
	void timeoutEndsTheStatement(String sql) throws Exception {
		Statement statement = this.connection.createStatement();
		statement.setQueryTimeout(1);
		assertThat((Throwable) assertCancelled(start(() -> statement.execute(sql))))
			.isInstanceOf(SQLTimeoutException.class);
		execute(this.connection, "ROLLBACK");
		assertEndedWithoutRows();
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void cancelEndsATransaction(boolean writes) throws Exception {
		this.connection.setAutoCommit(false);
		execute(this.connection, "INSERT INTO t VALUES (1)");
		Statement statement = this.connection.createStatement();
		Future<?> running = start("running", () -> statement.execute(writes ? ENDLESS_WRITE : ENDLESS));
		statement.cancel();
		assertCancelled(running);
		assertThatExceptionOfType(SQLException.class).isThrownBy(this.connection::commit);
		this.connection.setAutoCommit(true);
		assertEndedWithoutRows();
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "abort", "close", "statement" })
	void closingEndsAWrite(String how) throws Exception {
		Connection other = connect("");
		Statement statement = other.createStatement();
		Future<?> running = start("running", () -> statement.execute(ENDLESS_WRITE));
		switch (how) {
			case "abort" -> other.abort(Runnable::run);
			case "close" -> other.close();
			default -> statement.close();
		}
		assertCancelled(running);
		assertEndedWithoutRows();
	}

	@Tag("slow")
	@Test
	void closedConnectionEndsAnUnreadResult() throws Exception {
		Connection other = connect("");
		assertThat(other.createStatement().executeQuery(NUMBERS + "SELECT i FROM n").next()).isTrue();
		other.close();
		assertEndedWithoutRows();
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(ints = { 20_000, 60_000, 5_000_000 })
	void cancelOvertakesTheUnreadPartOfABatch(int length) throws Exception {
		PreparedStatement statement = batch("€".repeat(length));
		Future<?> running = start("running", statement::executeBatch);
		statement.cancel();
		assertCancelled(running);
		assertEndedWithoutRows();
	}

	@Tag("slow")
	@Test
	void cancelEndsTheWaitForAnotherProcess() throws Exception {
		Connection holder = connect("applicationName=holder");
		execute(holder, "BEGIN IMMEDIATE");
		Statement statement = connect("busyTimeout=1h").createStatement();
		Future<?> waiting = start("waiting for lock", () -> statement.execute("INSERT INTO t VALUES (1)"));
		statement.cancel();
		assertCancelled(waiting);
		execute(holder, "COMMIT");
		assertEndedWithoutRows();
	}

	/**
	 * Cancels hit writes at all stages: while they run, send their rows and commit.
	 */
	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "", " RETURNING a, zeroblob(30)", "; INSERT INTO t SELECT 0 WHERE 0" })
	void outcomeOfACancelledWriteIsTrue(String end) throws Exception {
		Random random = new Random(25);
		String sql = "INSERT INTO t " + NUMBERS + "SELECT i FROM n LIMIT 30000" + end;
		long begin = System.nanoTime();
		execute(this.connection, sql);
		long duration = System.nanoTime() - begin;
		for (int i = 0; i < 20; i++) {
			execute(this.connection, "DELETE FROM t");
			Statement statement = this.connection.createStatement();
			Future<?> running = start(() -> statement.execute(sql));
			LockSupport.parkNanos(random.nextLong(duration));
			statement.cancel();
			ExecutionException failure = catchThrowableOfType(ExecutionException.class, running::get);
			long rows = number(this.connection, "SELECT count(*) FROM t");
			if (failure == null) {
				assertThat(rows).isEqualTo(30000);
			}
			else {
				assertCancelled(running);
				assertThat(rows).isZero();
			}
		}
	}

	private PreparedStatement batch(String value) throws SQLException {
		PreparedStatement statement = this.connection.prepareStatement(ENDLESS_ON_REQUEST);
		for (int i = 0; i < 8; i++) {
			statement.setString(1, (i > 2) ? value : "");
			statement.setBoolean(2, i == 2);
			statement.addBatch();
		}
		return statement;
	}

	final Connection connect(String option) throws SQLException {
		Connection opened = DriverManager.getConnection(url() + option, credentials());
		this.connections.add(opened);
		return opened;
	}

	final ClusterAdministration administration() {
		return new ClusterAdministration(Cluster.shared(DqliteUrl.parse(url(), credentials())), Duration.ofSeconds(30));
	}

	final List<OpenConnection> listed() throws Exception {
		String database = DqliteUrl.parse(url()).database().value();
		return administration().connections().stream().filter((each) -> each.database().equals(database)).toList();
	}

	private boolean isRunningLong() throws Exception {
		return has("running");
	}

	private boolean has(String state) throws Exception {
		return listed().stream()
			.anyMatch((each) -> each.state().equals(state) && each.stateAge().toMillis() > 50
					&& (each.statement().contains("RECURSIVE") || !state.equals("running")));
	}

	static <T> Future<T> start(Callable<T> call) {
		FutureTask<T> task = new FutureTask<>(call);
		new Thread(task, "caller").start();
		return task;
	}

	private <T> Future<T> start(String state, Callable<T> call) {
		Future<T> task = start(call);
		Awaiting.until("the statement is " + state, () -> task.isDone() || has(state));
		return task;
	}

	static SQLException failureOf(Future<?> call) {
		ExecutionException failure = catchThrowableOfType(ExecutionException.class,
				() -> call.get(20, TimeUnit.SECONDS));
		assertThat(failure).hasCauseInstanceOf(SQLException.class);
		return (SQLException) failure.getCause();
	}

	static SQLException assertCancelled(Future<?> call) {
		SQLException failure = failureOf(call);
		assertThat(failure.getSQLState()).as(failure::toString).isEqualTo("57014");
		return failure;
	}

	final void assertEndedWithoutRows() throws SQLException {
		Awaiting.until("all connections are idle",
				() -> listed().stream().allMatch((each) -> each.state().equals("idle") && each.lock().equals("none")));
		execute(this.connection, "INSERT INTO t VALUES ('later')");
		assertThat(rows(this.connection, "SELECT a FROM t")).containsExactly("later");
	}

}
