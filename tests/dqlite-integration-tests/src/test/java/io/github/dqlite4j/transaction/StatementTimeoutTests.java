package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@code SET statement_timeout}. The statement that it limits never ends.
 */
@Tag("slow")
class StatementTimeoutTests {

	private static final String ENDLESS = "(with recursive r(n) as (select 1 union all select n + 1 from r) select max(n) from r)";

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	@ParameterizedTest
	@ValueSource(strings = { "set statement_timeout = 300", "set session statement_timeout to '0.3s'",
			"select set_config('statement_timeout', '300ms', false)", "begin | set local statement_timeout = 300",
			"begin | set statement_timeout = 300 | set local statement_timeout = 0 | commit",
			"set statement_timeout = 300 | begin | reset statement_timeout | rollback",
			"set statement_timeout = 300 | begin | savepoint s | set statement_timeout = 0 | rollback to s",
			"begin | savepoint s | set statement_timeout = 300 | release s | commit" })
	void cancelsAStatement(String statements) throws SQLException {
		try (Connection connection = node.connect()) {
			Sql.execute(connection, statements.split(" \\| "));
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.rows(connection, "select " + ENDLESS))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("57014"));
		}
	}

	@Test
	void limitsTheRestOfItsTextAndABatch() throws SQLException {
		try (Connection connection = node.connect()) {
			Sql.execute(connection, "create table t (n bigint)");
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(connection,
						"insert into t values (1); set local statement_timeout = 300; insert into t select " + ENDLESS))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("57014"));
			Sql.execute(connection, "set statement_timeout = 300");
			try (PreparedStatement insert = connection.prepareStatement("insert into t select " + ENDLESS)) {
				insert.addBatch();
				insert.addBatch();
				assertThatExceptionOfType(SQLException.class).isThrownBy(insert::executeBatch)
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("57014"));
			}
		}
		assertThat(Sql.rows(node.url(), "select n from t")).isEmpty();
	}

	/**
	 * The rows take far longer than the millisecond that was set.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "begin | set local statement_timeout = 1 | commit", "set local statement_timeout = 1",
			"begin | set statement_timeout = 1 | rollback", "set statement_timeout = 1 | reset statement_timeout",
			"set statement_timeout = 1 | reset all", "set statement_timeout = 1 | set statement_timeout = default",
			"begin | savepoint s | set statement_timeout = 1 | rollback to s" })
	void endsAsInPostgreSql(String statements) throws SQLException {
		try (Connection connection = node.connect()) {
			Sql.execute(connection, statements.split(" \\| "));
			assertThat(Sql.rows(connection, "select count(*) from generate_series(1, 200000)"))
				.containsExactly("200000");
		}
	}

	@Test
	void sparesTheTimeInWhichTheApplicationHandlesRows() throws SQLException {
		try (Connection connection = node.connect();
				Connection other = node.connect();
				Statement statement = connection.createStatement()) {
			Sql.execute(connection, "set statement_timeout = '3s'");
			Sql.execute(other, "set statement_timeout = '3s'");
			ResultSet rows = statement.executeQuery("select repeat('x', 1000) || n from generate_series(1, 50000) n");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.rows(other, "select " + ENDLESS));
			int count = 0;
			while (rows.next()) {
				count++;
			}
			assertThat(count).isEqualTo(50000);
		}
	}

}
