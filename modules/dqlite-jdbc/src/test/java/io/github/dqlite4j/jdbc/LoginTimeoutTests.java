package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.client.ScriptedServer;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the login timeout of JDBC.
 */
class LoginTimeoutTests extends ScriptedTests {

	private final DqliteDataSource source = new DqliteDataSource();

	@Test
	void limitsTheSearchForALeader() throws Exception {
		ScriptedServer server = server().follow("");
		this.source.setUrl("jdbc:dqlite://" + server.address() + "/app?leaderTimeout=1h");
		this.source.setLoginTimeout(1);
		assertOutcome("08001 SQLTransientConnectionException", this.source::getConnection);
		server.reset();
		this.source.setLoginTimeout(60);
		try (Connection connection = this.source.getConnection()) {
			assertThat(connection.unwrap(DqliteConnection.class).options().leaderTimeout()).hasHours(1);
		}
		awaitClosed(server, 0);
	}

	@Test
	void ofTheDriverManagerLimitsTheSearchToo() throws Exception {
		String url = "jdbc:dqlite://" + server().follow("").address() + "/app?leaderTimeout=1h";
		DriverManager.setLoginTimeout(1);
		try {
			assertOutcome("08001 SQLTransientConnectionException", () -> DriverManager.getConnection(url));
		}
		finally {
			DriverManager.setLoginTimeout(0);
		}
	}

	@Test
	void isNotNegative() throws SQLException {
		this.source.setLoginTimeout(0);
		this.source.setLoginTimeout(7);
		assertOutcome("HY024 SQLNonTransientException", () -> this.source.setLoginTimeout(-1));
		assertThat(this.source.getLoginTimeout()).isEqualTo(7);
	}

}
