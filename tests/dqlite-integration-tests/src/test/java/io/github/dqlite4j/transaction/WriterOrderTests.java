package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Relay;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Writers get the lock in the order of their arrival, and a long wait ends as a short one
 * does. Connections with different names share nothing in the driver, like those of
 * different instances.
 */
@Tag("slow")
class WriterOrderTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection holder;

	@BeforeEach
	void holdLock() throws SQLException {
		this.holder = connect("billing", "");
		execute(this.holder, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, who)", "BEGIN IMMEDIATE",
				"DELETE FROM t WHERE who = 'secret'");
	}

	/**
	 * A node that ended each wait after two seconds would have put the first two writers
	 * behind the others.
	 */
	@Test
	void writersKeepTheirPlacesInALongWait() throws Exception {
		List<Writer> writers = new ArrayList<>();
		writers.add(waiting(connect("a", ""), "INSERT INTO t (who) VALUES (0)"));
		writers.add(waiting(connect("b", ""), "BEGIN", "INSERT INTO t (who) VALUES (1)", "COMMIT"));
		awaitWaitOf("b", Duration.ofMillis(1000));
		writers.add(waiting(connect("c", ""), "INSERT INTO t (who) VALUES (2) RETURNING id"));
		// last, because on a slow machine a later writer would pass it while b is open
		writers.add(waiting(connect("d", ""), "BEGIN IMMEDIATE", "INSERT INTO t (who) VALUES (3)", "COMMIT"));
		awaitWaitOf("d", Duration.ofMillis(1200));
		assertOrder(writers);
	}

	/**
	 * Other drivers and our first ones rely on that for their own timeout.
	 */
	@Test
	void clientThatNamesNoTimeIsRefusedAfterThatOfTheNode() throws Exception {
		try (RawClient client = new RawClient(node.address()).open(node.database())) {
			assertThat(client.exec("DELETE FROM t")).startsWith("failure 5 ");
		}
	}

	@Test
	void manyWritersOfOneInstanceStayAheadOfALaterOne() throws Exception {
		assumeFalse("development".equals(System.getProperty("dqlite.test.node")),
				"without shared commits, instances take turns");
		List<Writer> writers = new ArrayList<>();
		for (int i = 0; i < 40; i++) {
			writers.add(waiting(connect((i < 39) ? "a" : "b", ""), "INSERT INTO t (who) VALUES (" + i + ")"));
		}
		assertOrder(writers);
	}

	@Test
	void waitForTheLockIsNoPartOfTheReadTimeout() throws Exception {
		Writer writer = waiting(connect("a", "&readTimeout=3s"), "INSERT INTO t (who) VALUES (0)");
		Awaiting.until("the read timeout has passed",
				() -> writer.task.isDone() || hasWaited("a", Duration.ofMillis(3300)));
		assertOrder(List.of(writer));
	}

	/**
	 * With a secret, each connection would cost the busy leader a handshake.
	 */
	@Test
	void longWaitIsWatchedOnOneConnection() throws Exception {
		AtomicInteger opened = new AtomicInteger();
		try (Relay<Plain> relay = Relay.to(node.address(), () -> new Plain(opened.incrementAndGet()));
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + relay.address() + "/"
						+ node.database() + "?busyTimeout=4m&applicationName=a&allowedNodes=")) {
			Writer writer = waiting(connection, "INSERT INTO t (who) VALUES (0)");
			int before = opened.get();
			awaitWaitOf("a", Duration.ofMillis(3300));
			// a pause of this process can end a connection
			assertThat(opened.get() - before).isLessThan(4);
			assertOrder(List.of(writer));
			Awaiting.until("only the writer is connected", () -> relay.links().size() == 1);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void interruptEndsTheWait(boolean autoCommit) throws Exception {
		Connection connection = connect("a", "&readTimeout=0");
		connection.setAutoCommit(autoCommit);
		Writer writer = waiting(connection, "INSERT INTO t (who) VALUES ('interrupted')");
		writer.thread.interrupt();
		SQLException failure = writer.failure();
		assertThat(failure.getSQLState()).as(failure::toString).isEqualTo("57014");
		assertThat(failure.getMessage()).contains("interrupted while it waited for the write lock");
		Awaiting.until("the writer has left the queue", () -> waiters().isEmpty());
		execute(this.holder, "COMMIT");
		if (!autoCommit) {
			connection.rollback();
		}
		execute(connection, "INSERT INTO t (who) VALUES ('later')");
		assertThat(rows(connection, "SELECT who FROM t")).containsExactly("later");
	}

	@Test
	void busyTimeoutNamesTheHolderAndARemedy() throws Exception {
		Connection connection = node.connect("?busyTimeout=50ms");
		SQLException failure = Writer.start(() -> run(connection, "DELETE FROM t")).failure();
		assertThat(failure.getSQLState()).isEqualTo("40001");
		assertNamesHolder(failure);
		assertThat(failure.getMessage()).contains("raise busyTimeout");
	}

	@Test
	void busyTimeoutBehindAnotherWaiterNamesTheHolder() throws Exception {
		waiting(connect("a", ""), "INSERT INTO t (who) VALUES (0)");
		Connection connection = connect("a", "");
		SQLException failure = Writer.start(() -> run(connection, "PRAGMA busy_timeout = 50", "DELETE FROM t"))
			.failure();
		assertThat(failure.getSQLState()).isEqualTo("40001");
		assertNamesHolder(failure);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void queryTimeoutNamesTheHolder(boolean autoCommit) throws Exception {
		Connection connection = connect("a", "");
		connection.setAutoCommit(autoCommit);
		Statement statement = connection.createStatement();
		statement.setQueryTimeout(3);
		SQLException failure = Writer.start(() -> statement.execute("DELETE FROM t")).failure();
		assertThat(failure.getSQLState()).isEqualTo("57014");
		assertNamesHolder(failure);
	}

	private static void assertNamesHolder(SQLException failure) {
		assertThat(failure.getMessage()).contains("(billing, process " + ProcessHandle.current().pid())
			.containsPattern("for \\d+ ms")
			.contains("DELETE FROM t WHERE who = ?", "the thread '" + Thread.currentThread().getName() + "'")
			.doesNotContain("secret");
	}

	private void assertOrder(List<Writer> writers) throws Exception {
		execute(this.holder, "COMMIT");
		for (Writer writer : writers) {
			writer.task.get();
		}
		assertThat(rows(this.holder, "SELECT who FROM t ORDER BY id"))
			.isEqualTo(IntStream.range(0, writers.size()).mapToObj(Integer::toString).toList());
	}

	private static Connection connect(String name, String options) throws SQLException {
		return node.connect("?busyTimeout=4m&applicationName=" + name + options);
	}

	private static Writer waiting(Connection connection, String... statements) throws Exception {
		int before = waiters().size();
		Writer writer = Writer.start(() -> run(connection, statements));
		Awaiting.until("the writer waits on the node", () -> waiters().size() > before);
		return writer;
	}

	private static boolean run(Connection connection, String... statements) throws SQLException {
		execute(connection, statements);
		return true;
	}

	private static void awaitWaitOf(String name, Duration time) {
		Awaiting.until(name + " has waited for " + time, () -> hasWaited(name, time));
	}

	private static boolean hasWaited(String name, Duration time) throws Exception {
		return waiters().stream()
			.anyMatch((open) -> open.client().startsWith(name + ",") && open.stateAge().compareTo(time) >= 0);
	}

	private static List<OpenConnection> waiters() throws Exception {
		NodeAddress address = NodeAddress.parse(node.address());
		return new ClusterAdministration(List.of(address), Awaiting.DEADLINE).connections(address)
			.stream()
			.filter((open) -> open.database().equals(node.database()) && open.waitsForLock())
			.toList();
	}

	private record Plain(int number) implements Relay.Link {
	}

	private record Writer(Thread thread, FutureTask<Boolean> task) {

		static Writer start(Callable<Boolean> work) {
			FutureTask<Boolean> task = new FutureTask<>(work);
			Thread thread = new Thread(task);
			thread.start();
			return new Writer(thread, task);
		}

		SQLException failure() {
			return (SQLException) catchThrowableOfType(ExecutionException.class, this.task::get).getCause();
		}

	}

}
