package io.github.dqlite4j.jdbc;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Reply;
import io.github.dqlite4j.client.ScriptedServer;
import io.github.dqlite4j.client.ServerKeys;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests each timeout with each {@link Delay} of a node, with and without TLS. After a
 * timeout the socket is not used again, and no thread, socket or write permit remains.
 */
@Tag("slow")
class DeadlineMatrixTests extends ScriptedTests {

	@TempDir
	static Path directory;

	private static final int MAX_TIMEOUT_MILLIS = 60_000;

	private static ServerKeys keys;

	private static DriverResources before;

	/**
	 * The timeout under test. All others are longer than a test may take.
	 */
	private int timeoutMillis = 150;

	@BeforeAll
	static void createKeys() throws Exception {
		keys = ServerKeys.make(directory);
		before = DriverResources.none();
	}

	/**
	 * Idle threads end after a few seconds, so this is only checked at the end. A blocked
	 * thread still exists then.
	 */
	@AfterAll
	static void awaitThreads() {
		before.awaitNoMore();
	}

	static Stream<Arguments> combinations() {
		return Arrays.stream(Delay.values())
			.flatMap((delay) -> Stream.of(Transport.values()).map((transport) -> Arguments.of(delay, transport)));
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void connectTimeout(Delay delay, Transport transport) throws Exception {
		check(transport, (server) -> {
			server.on("LEADER", delay.answer());
			try (Connection connection = connect(server, transport, "connectTimeout=400ms&leaderTimeout=1h")) {
				assertThat(read(connection, "SELECT a")).containsExactly(1L);
				assertThat(server.accepted()).as("connections").isGreaterThan(1);
				awaitClosed(server, 1);
			}
		});
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void leaderTimeout(Delay delay, Transport transport) throws Exception {
		check(transport, (server) -> {
			server.always("LEADER", delay.answer());
			assertOutcome("08001 SQLTransientConnectionException",
					() -> connect(server, transport, "connectTimeout=1h&leaderTimeout=200ms"));
		});
	}

	@ParameterizedTest
	@EnumSource
	void connectTimeoutInTheHandshake(Delay delay) throws Exception {
		check(Transport.TLS, (server) -> {
			server.on("HANDSHAKE", delay.handshake());
			try (Connection connection = connect(server, Transport.TLS, "connectTimeout=1s&leaderTimeout=1h")) {
				assertThat(read(connection, "SELECT a")).containsExactly(1L);
				assertThat(server.count("HANDSHAKE")).as("handshakes").isGreaterThan(1);
				awaitClosed(server, 1);
			}
		});
	}

	@ParameterizedTest
	@EnumSource
	void leaderTimeoutInTheHandshake(Delay delay) throws Exception {
		check(Transport.TLS, (server) -> {
			server.always("HANDSHAKE", delay.handshake());
			assertOutcome("08001 SQLTransientConnectionException",
					() -> connect(server, Transport.TLS, "connectTimeout=1h&leaderTimeout=200ms"));
			assertThat(server.count("LEADER")).as("questions").isZero();
		});
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void readTimeoutOfAQuery(Delay delay, Transport transport) throws Exception {
		checkConnected(transport, (server, connection) -> {
			connection.setNetworkTimeout(null, this.timeoutMillis);
			server.on("SELECT a", delay.answer());
			assertTimesOut(server, connection, "SELECT a", "57014 SQLTimeoutException",
					() -> read(connection, "SELECT a"));
		});
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void readTimeoutBetweenRows(Delay delay, Transport transport) throws Exception {
		checkConnected(transport, (server, connection) -> {
			connection.setNetworkTimeout(null, this.timeoutMillis);
			server.on("SELECT a", (call) -> {
				call.send(Reply.rows(false, "a", 1));
				delay.answer().run(call);
			});
			assertTimesOut(server, connection, "SELECT a", "57014 SQLTimeoutException",
					() -> read(connection, "SELECT a"));
		});
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void readTimeoutOfAWrite(Delay delay, Transport transport) throws Exception {
		checkConnected(transport, (server, connection) -> {
			connection.setNetworkTimeout(null, this.timeoutMillis);
			server.on("INSERT", delay.answer());
			assertTimesOut(server, connection, "INSERT", "08007 SQLNonTransientConnectionException",
					() -> execute(connection, "INSERT INTO t VALUES (1)"));
		});
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void readTimeoutOfACommit(Delay delay, Transport transport) throws Exception {
		checkConnected(transport, (server, connection) -> {
			connection.setAutoCommit(false);
			execute(connection, "INSERT INTO t VALUES (1)");
			connection.setNetworkTimeout(null, this.timeoutMillis);
			server.on("COMMIT", delay.answer());
			assertTimesOut(server, connection, "COMMIT", "08007 SQLNonTransientConnectionException",
					connection::commit);
		});
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void queryTimeout(Delay delay, Transport transport) throws Exception {
		checkConnected(transport, (server, connection) -> {
			server.on("SELECT a", delay.answer());
			try (Statement statement = connection.createStatement()) {
				statement.setQueryTimeout(Math.max(1, this.timeoutMillis / 1000));
				assertTimesOut(server, connection, "SELECT a", "57014 SQLTimeoutException",
						() -> statement.executeQuery("SELECT a"));
			}
		});
	}

	/**
	 * The session is closed, which also rolls back.
	 */
	@ParameterizedTest
	@MethodSource("combinations")
	void readTimeoutOfARollback(Delay delay, Transport transport) throws Exception {
		checkConnected(transport, (server, connection) -> {
			connection.setAutoCommit(false);
			execute(connection, "INSERT INTO t VALUES (1)");
			connection.setNetworkTimeout(null, this.timeoutMillis);
			server.on("ROLLBACK", delay.answer());
			assertTimesOut(server, connection, "ROLLBACK", "OK", connection::rollback);
		});
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void readTimeoutWhenClosingAResult(Delay delay, Transport transport) throws Exception {
		checkConnected(transport, (server, connection) -> {
			server.on("SELECT a", (call) -> {
				call.send(Reply.rows(false, "a", 1));
				delay.answer().run(call);
			});
			try (Statement statement = connection.createStatement()) {
				ResultSet rows = statement.executeQuery("SELECT a");
				assertThat(rows.next()).isTrue();
				connection.setNetworkTimeout(null, this.timeoutMillis);
				assertTimesOut(server, connection, "SELECT a", "57014 SQLTimeoutException", rows::close);
			}
		});
	}

	@ParameterizedTest
	@MethodSource("combinations")
	void closeDoesNotWaitForAResponse(Delay delay, Transport transport) throws Exception {
		checkConnected(transport, (server, connection) -> {
			connection.setAutoCommit(false);
			execute(connection, "INSERT INTO t VALUES (1)");
			server.on("SELECT a", (call) -> {
				call.send(Reply.rows(false, "a", 1));
				delay.answer().run(call);
			});
			try (Statement statement = connection.createStatement()) {
				assertThat(statement.executeQuery("SELECT a").next()).isTrue();
				connection.close();
			}
		});
	}

	private Connection connect(ScriptedServer server, Transport transport, String options) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + server.address() + "/app?" + options
				+ ((transport == Transport.TLS) ? "&" + keys.clientOption() : ""));
	}

	/**
	 * Assert that a request times out, and that the next one uses another connection.
	 */
	private static void assertTimesOut(ScriptedServer server, DqliteConnection connection, String subject,
			String outcome, ThrowingCallable action) throws Exception {
		Throwable thrown = catchThrowable(action);
		if (server.count(subject) == 0) {
			throw new NotReceivedException();
		}
		assertOutcome(outcome, () -> {
			if (thrown != null) {
				throw thrown;
			}
		});
		assertThat(server.count(subject)).as("requests").isEqualTo(1);
		assertWriteQueueIsFree(connection);
		awaitClosed(server, 0);
		int accepted = server.accepted();
		connection.setNetworkTimeout(null, 0);
		assertThat(read(connection, "SELECT 2")).containsExactly(1L);
		// a node that is slow to confirm its leadership gets a second connection
		assertThat(server.accepted()).as("connections").isGreaterThan(accepted);
	}

	/**
	 * Run a check with short timeouts, and with longer ones if a busy machine did not
	 * send the request in time.
	 */
	private void checkConnected(Transport transport, ConnectedCheck check) throws Exception {
		while (true) {
			try {
				checkConnectedOnce(transport, check);
				return;
			}
			catch (NotReceivedException ex) {
				this.timeoutMillis *= 4;
				assertThat(this.timeoutMillis).as("timeout that passed before the request was received")
					.isLessThan(MAX_TIMEOUT_MILLIS);
			}
		}
	}

	private void checkConnectedOnce(Transport transport, ConnectedCheck check) throws Exception {
		check(transport, (server) -> {
			DqliteConnection connection = connect(server, transport,
					"connectTimeout=1h&leaderTimeout=1h&readTimeout=1h&busyTimeout=1h")
				.unwrap(DqliteConnection.class);
			try (connection) {
				check.run(server, connection);
			}
			assertThat(DriverResources.permits(Cluster.shared(connection.options()))).as("free write permits")
				.isEqualTo(1);
		});
	}

	private void check(Transport transport, ServerCheck check) throws Exception {
		DriverResources beforeCheck = DriverResources.count();
		try (ScriptedServer server = ScriptedServer.start((transport == Transport.TLS) ? keys : null)) {
			check.run(server);
			awaitClosed(server, 0);
		}
		beforeCheck.awaitNoMoreSockets();
	}

	/**
	 * The encryption of a connection.
	 */
	enum Transport {

		PLAIN, TLS

	}

	/**
	 * A check that uses a server.
	 */
	@FunctionalInterface
	private interface ServerCheck {

		void run(ScriptedServer server) throws Exception;

	}

	/**
	 * A check that uses a server and a connection to it.
	 */
	@FunctionalInterface
	private interface ConnectedCheck {

		void run(ScriptedServer server, DqliteConnection connection) throws Exception;

	}

	/**
	 * The timeout passed before the server received the request, so the check is
	 * inconclusive.
	 */
	private static final class NotReceivedException extends Exception {

		private static final long serialVersionUID = 1L;

	}

}
