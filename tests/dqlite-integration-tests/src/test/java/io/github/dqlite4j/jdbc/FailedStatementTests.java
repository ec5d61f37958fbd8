package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for what a failed statement reports, and what it leaves.
 */
class FailedStatementTests extends AbstractMetadataTests {

	@Test
	void textRollsBackATransactionThatItHasBegun() throws SQLException {
		Sql.execute(this.connection, "create table l (a)");
		assertFails("begin; insert into l values (4); commit; begin; insert into l values (5); bad; commit");
		Sql.execute(this.connection, "insert into l values (6)");
		assertThat(Sql.rows(this.metadata.getURL(), "select a from l")).containsExactly("4", "6");
	}

	@Test
	void applicationMayStillRollBack() throws SQLException {
		assertFails("begin; bad; commit");
		this.connection.rollback();
		assertThatExceptionOfType(SQLException.class).isThrownBy(this.connection::rollback);
	}

	@Test
	void textLeavesAnEarlierTransactionOpen() throws SQLException {
		this.connection = node.connect("?abortOnError=false");
		Sql.execute(this.connection, "create table l (a)", "begin");
		assertFails("insert into l values (5); bad");
		Sql.execute(this.connection, "commit");
		assertThat(Sql.rows(this.metadata.getURL(), "select a from l")).containsExactly("5");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			insert into l values (1); insert into l values (1)                        | 0
			insert into l values (1) returning a; select 1; select nothing from l     | 0
			insert into l values (1); create table m (a); selec 1                     | 0
			insert into l values (1); alter table l add b text not null               | 0
			insert into l values (1); pragma foreign_keys = on; insert into l values (1) | 1
			insert into l values (1); set foreign_key_checks = 0; selec 1              | 0
			insert into l values (1); vacuum; insert into l values (1)                | 1
			""")
	void textIsAppliedAsAWhole(String text, long rows) throws SQLException {
		Sql.execute(this.connection, "create table l (a integer unique)");
		try (Connection other = node.connect()) {
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(other, text));
			assertThat(Sql.number(this.connection, "select count(*) from l")).isEqualTo(rows);
			Sql.execute(other, "create table m (a); insert into m values (1); insert into l values (2)");
			assertThat(Sql.number(this.connection, "select count(*) from m, l")).isEqualTo(rows + 1);
		}
	}

	@Test
	void textReturnsAllItsResults() throws SQLException {
		try (Connection other = node.connect(); Statement statement = other.createStatement()) {
			statement.execute("create table l (a); insert into l values (1), (2); select sum(a) from l");
			assertThat(statement.getMoreResults()).isFalse();
			assertThat(statement.getUpdateCount()).isEqualTo(2);
			assertThat(statement.getMoreResults()).isTrue();
			assertThat(statement.getResultSet().next()).isTrue();
			assertThat(statement.getResultSet().getInt(1)).isEqualTo(3);
		}
	}

	private void assertFails(String text) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(this.connection, text))
			.withMessageContaining("bad");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			select json_extract('{bad', '$.a')                                   | 22P02
			select value from json_each('[1,')                                   | 22P02
			select json_extract('{}', 'a b')                                     | 22023
			select json_array(x'ff00ff')                                         | 22023
			select json_object(1, 2)                                             | 22023
			select sum(column1) from (values (9223372036854775807), (1))         | 22003
			select abs(-9223372036854775808)                                     | 22003
			select 'a' like 'a' escape 'ab'                                      | 22025
			select ntile(0) over ()                                              | 22014
			select nth_value(1, 0) over ()                                       | 22016
			select count(*) over (rows -1 preceding)                             | 22013
			create virtual table f using fts5(b); select * from f('a AND')       | 22023
			create virtual table f using fts5(b); select * from f('"a')          | 22023
			select "malformed JSON".x                                            | 42703
			select json_extrakt('{}', '$.a')                                     | 42000
			""")
	void tellsErrorsInDataFromErrorsInTheStatement(String sql, String state) {
		assertThatExceptionOfType(state.startsWith("22") ? SQLDataException.class : SQLException.class)
			.isThrownBy(() -> Sql.execute(this.connection, sql))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo(state));
	}

}
