package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Properties;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the state of a connection.
 */
class ConnectionStateTests extends AbstractMetadataTests {

	@Test
	void keepsClientInfoAndTimeouts() throws SQLException {
		this.connection.setClientInfo("ApplicationName", "tests");
		assertThat(this.connection.getClientInfo("ApplicationName")).isEqualTo("tests");
		Properties properties = new Properties();
		properties.setProperty("ClientUser", "me");
		this.connection.setClientInfo(properties);
		assertThat(this.connection.getClientInfo()).isEqualTo(properties);
		this.connection.setNetworkTimeout(null, 1234);
		assertThat(this.connection.getNetworkTimeout()).isEqualTo(1234);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> this.connection.setNetworkTimeout(null, -1));
	}

	@Test
	void abortedConnectionIsClosed() throws SQLException {
		Connection aborted = DriverManager.getConnection(this.metadata.getURL());
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> aborted.abort(null))
			.withMessageContaining("Runnable::run");
		assertThat(aborted.isValid(5)).isTrue();
		aborted.abort(Runnable::run);
		assertThat(aborted.isClosed()).isTrue();
		assertThat(aborted.isValid(5)).isFalse();
		aborted.abort(Runnable::run);
		aborted.close();
		assertThatExceptionOfType(SQLException.class).isThrownBy(aborted::createStatement);
		assertThatExceptionOfType(SQLException.class).isThrownBy(aborted::createBlob);
		assertThatExceptionOfType(SQLClientInfoException.class).isThrownBy(() -> aborted.setClientInfo("a", "b"));
	}

	/**
	 * A lost session is only replaced if a new one has the same state. Otherwise the loss
	 * is reported.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			pragma foreign_keys=off                                           | lost
			pragma foreign_keys = OFF; PRAGMA foreign_keys = ON               | replaced
			pragma foreign_keys=0; pragma main.foreign_keys(true)             | replaced
			pragma foreign_keys=no; pragma "foreign_keys"='yes'               | replaced
			pragma foreign_keys=off; pragma foreign_keys=1 -- on again        | replaced
			pragma foreign_keys=off; begin immediate; pragma foreign_keys=on; commit | lost
			pragma foreign_keys=on; create temp table x (a)                   | lost
			pragma foreign_keys=off; create temp table x (a); pragma foreign_keys=on | lost
			pragma foreign_keys=off; pragma case_sensitive_like=on            | lost
			pragma foreign_keys=on                                            | replaced
			""")
	void replacesALostSessionOnlyWithoutState(String script, String outcome) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(script);
			this.connection.unwrap(DqliteConnection.class).cancel();
			if (outcome.equals("replaced")) {
				try (ResultSet rows = statement.executeQuery("pragma foreign_keys")) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getInt(1)).isOne();
				}
			}
			else {
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> statement.executeQuery("select 1"))
					.withMessageContaining("temporary tables or PRAGMA settings");
			}
		}
	}

}
