package io.github.dqlite4j.jdbc;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ScriptedServer;
import io.github.dqlite4j.client.ServerKeys;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.testing.Awaiting;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Base class for tests with a {@link ScriptedServer}.
 */
@Timeout(120)
abstract class ScriptedTests {

	/**
	 * The read timeout for responses that do not arrive. All others must arrive in that
	 * time.
	 */
	static final int SHORT_MILLIS = 500;

	private final List<AutoCloseable> resources = new ArrayList<>();

	@AfterEach
	void closeAll() throws Exception {
		for (int i = this.resources.size() - 1; i >= 0; i--) {
			this.resources.get(i).close();
		}
	}

	final ScriptedServer server() throws IOException {
		return server(null);
	}

	/**
	 * Start a server.
	 * @param keys the certificate of the server, or {@code null} for plain text
	 */
	final ScriptedServer server(@Nullable ServerKeys keys) throws IOException {
		ScriptedServer server = ScriptedServer.start(keys);
		this.resources.add(server);
		return server;
	}

	/**
	 * Connect with long timeouts.
	 * @param options further options
	 */
	final DqliteConnection connect(ScriptedServer server, String options) throws SQLException {
		Connection connection = DriverManager
			.getConnection("jdbc:dqlite://" + server.address() + "/app?connectTimeout=20s&leaderTimeout=20s" + options);
		this.resources.add(connection);
		return connection.unwrap(DqliteConnection.class);
	}

	final DqliteConnection connect(ScriptedServer server) throws SQLException {
		return connect(server, "&busyTimeout=20s");
	}

	/**
	 * Connect, and use a read timeout of {@link #SHORT_MILLIS} afterwards if the fault
	 * needs one.
	 */
	final DqliteConnection connect(ScriptedServer server, Fault fault) throws SQLException {
		DqliteConnection connection = connect(server);
		if (fault.needsTimeout()) {
			connection.setNetworkTimeout(null, SHORT_MILLIS);
		}
		return connection;
	}

	static void execute(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.execute(sql);
		}
	}

	static List<Long> read(Connection connection, String sql) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			List<Long> values = new ArrayList<>();
			while (rows.next()) {
				values.add(rows.getLong(1));
			}
			return values;
		}
	}

	/**
	 * Assert the outcome of an action.
	 * @param expected an SQLState and the class of an exception, or OK
	 */
	static void assertOutcome(String expected, ThrowingCallable action) {
		Throwable thrown = catchThrowable(action);
		if (thrown == null) {
			assertThat("OK").isEqualTo(expected);
			return;
		}
		assertThat(thrown).isInstanceOf(SQLException.class);
		SQLException ex = (SQLException) thrown;
		assertThat(ex.getSQLState() + " " + ex.getClass().getSimpleName()).as(ex::getMessage).isEqualTo(expected);
	}

	/**
	 * Assert that no connection holds the write permit.
	 */
	static void assertWriteQueueIsFree(DqliteConnection connection) throws Exception {
		Cluster.shared(connection.options()).writeQueue().acquire(Deadline.after(Duration.ofMillis(1))).close();
	}

	static void awaitClosed(ScriptedServer server, int connections) {
		Awaiting.until("only " + connections + " connections are open", Awaiting.SOON,
				() -> server.openConnections() == connections);
	}

}
