package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLClientInfoException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Properties;
import java.util.stream.LongStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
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
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void nodeKnowsTheApplicationNameInEachSession() throws Exception {
		ClusterAdministration administration = new ClusterAdministration(
				DqliteUrl.parse(this.metadata.getURL()).nodes(), Duration.ofSeconds(60));
		this.connection.setClientInfo("ApplicationName", "billing");
		long first = idsOf("billing", administration).max().orElseThrow();
		this.connection.unwrap(DqliteConnection.class).cancel();
		Sql.number(this.connection, "select 1");
		assertThat(idsOf("billing", administration).max().orElseThrow()).isGreaterThan(first);
	}

	private static LongStream idsOf(String name, ClusterAdministration administration) throws Exception {
		return administration.connections()
			.stream()
			.filter((open) -> open.client().startsWith(name))
			.mapToLong((open) -> open.id());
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
	 * A new session gets the settings of a lost one. The loss of temporary tables is
	 * reported.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			pragma foreign_keys=off                                                  | foreign_keys   | 0
			pragma foreign_keys = OFF; PRAGMA foreign_keys = ON                      | foreign_keys   | 1
			pragma foreign_keys=0; pragma main.foreign_keys(true)                    | foreign_keys   | 1
			pragma foreign_keys=no; pragma "foreign_keys"='yes'                      | foreign_keys   | 1
			pragma foreign_keys=off; pragma foreign_keys=1 -- on again               | foreign_keys   | 1
			pragma foreign_keys=off; begin immediate; pragma foreign_keys=on; commit | foreign_keys   | 0
			begin immediate; pragma foreign_keys=off; commit                         | foreign_keys   | 1
			pragma foreign_keys=off; pragma case_sensitive_like=on                   | foreign_keys   | 0
			pragma query_only=on; pragma analysis_limit=3; pragma analysis_limit=4   | analysis_limit | 4
			pragma cache_size=11; pragma temp.cache_size=12                          | cache_size     | 11
			begin; create /* scratch */ temporary table if not exists x (a); commit  | foreign_keys   | 1
			create /* scratch */ temporary table if not exists x (a)                 | foreign_keys   |
			pragma foreign_keys=on; create temp table x (a)                          | foreign_keys   |
			pragma foreign_keys=off; create temp table x (a); pragma foreign_keys=on | foreign_keys   |
			""")
	void replacesALostSessionUnlessItHadTemporaryTables(String script, String pragma, Long value) throws SQLException {
		Sql.execute(this.connection, script);
		this.connection.unwrap(DqliteConnection.class).cancel();
		if (value != null) {
			assertThat(Sql.number(this.connection, "pragma " + pragma)).isEqualTo(value);
		}
		else {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.number(this.connection, "select 1"))
				.withMessageContaining("temporary tables");
			assertThat(Sql.number(this.connection, "select 1")).isOne();
		}
	}

	@Test
	void isNoLongerValidWithoutTheTemporaryTablesOfItsPool() throws SQLException {
		Sql.execute(this.connection, "create temp table x (a)");
		this.connection.beginRequest();
		this.connection.unwrap(DqliteConnection.class).cancel();
		for (int i = 0; i < 2; i++) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.number(this.connection, "select 1"))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("08006"));
		}
		assertThat(this.connection.isValid(5)).isFalse();
	}

}
