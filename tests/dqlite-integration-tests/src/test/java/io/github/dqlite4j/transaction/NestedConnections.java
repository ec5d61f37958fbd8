package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.time.Duration;

import io.github.dqlite4j.testing.Nodes;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.testing.Sql.execute;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Gives each test a database, with an outer and an inner connection of one thread. They
 * have no row locks, so the outer one must step aside.
 */
abstract class NestedConnections {

	/** Longer than a test may take, so that it fails if a write waits. */
	static final Duration BUSY_TIMEOUT = Duration.ofHours(1);

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String address;

	private static int databases;

	String url;

	Connection outer;

	Connection inner;

	/** Shares nothing with the others, like a connection of another process. */
	Connection stranger;

	@BeforeAll
	static void startNode() {
		address = nodes.single().address();
	}

	@BeforeEach
	void connect() throws SQLException {
		this.url = "jdbc:dqlite://" + address + "/db" + databases++ + "?busyTimeout=" + BUSY_TIMEOUT.toMillis()
				+ "ms&rowLocks=false";
		this.outer = DriverManager.getConnection(this.url);
		this.inner = DriverManager.getConnection(this.url);
		this.stranger = DriverManager.getConnection(this.url + "&applicationName=stranger");
		execute(this.inner,
				"/* verbatim */ BEGIN; CREATE TABLE audit (id INTEGER PRIMARY KEY AUTOINCREMENT, text TEXT UNIQUE); "
						+ "CREATE TABLE t (id INTEGER PRIMARY KEY, a); INSERT INTO t VALUES (1, 10), (2, 20); COMMIT");
		this.outer.setAutoCommit(false);
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.stranger.close();
		this.inner.close();
		this.outer.close();
	}

	/**
	 * Replace the outer and the inner connection by ones with further options.
	 */
	void reconnect(String options) throws SQLException {
		this.outer.close();
		this.inner.close();
		this.outer = DriverManager.getConnection(this.url + options);
		this.inner = DriverManager.getConnection(this.url + options);
		this.outer.setAutoCommit(false);
	}

	void audit() throws SQLException {
		execute(this.inner, "INSERT INTO audit (text) VALUES (random())");
	}

	static long key(Connection connection, String insert) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			statement.executeUpdate(insert, Statement.RETURN_GENERATED_KEYS);
			ResultSet keys = statement.getGeneratedKeys();
			keys.next();
			return keys.getLong(1);
		}
	}

	static void assertRestart(ThrowingCallable call) {
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(call)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
	}

}
