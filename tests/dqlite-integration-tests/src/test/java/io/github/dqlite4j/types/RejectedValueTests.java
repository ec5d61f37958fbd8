package io.github.dqlite4j.types;

import java.io.PrintWriter;
import java.io.StringWriter;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

/**
 * Tests that an error quotes a bound or stored value only where PostgreSQL does.
 */
class RejectedValueTests {

	private static final String DIGITS = "98765432101";

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			insert into t (name) values (?)                         | #          | 22001 | t.name is longer than 3
			insert into t (name) values (?)                         | x' of y #  | 22001 | t.name is longer than 3
			insert into t (name) values (trim(?))                   | #          | 22001 | t.name is longer than 3
			insert into t (name) values (trim(?))                   | x' of y #  | 22001 | t.name is longer than 3
			update t set name = note                                |            | 22001 | t.name is longer than 3
			insert into t (tags) values (?)                         | {#}        | 22001 | t.tags is longer than 3
			alter table t alter note type varchar(3)                |            | 22001 | t.note is longer than 3
			do $$ declare v varchar(3); begin select note into v from t; end $$ | | 22001 | 3 characters
			insert into t (price) values (?)                        | #          | 22003 | t.price has more than 2
			update t set price = big                                |            | 22003 | t.price has more than 2
			update t set qty = -big                                 |            | 22003 | t.qty is out of range
			alter table t alter note type varchr using concat(0, note) |         | 42704 | t.note is unknown
			insert into t (plain) values (?)                        | {"#":1,"#":2} | 22030 | t.plain
			insert into t (doc) values (?)                          | {"#":1e9999} | 22003 | t.doc
			insert into t (doc) values (trim(?)::jsonb)             | "#\\u0000" | 22P05 | the cast
			select 1 from t where note ~ ?                          | #(         | 0A500 | regular expression
			select 1 from t where note like ? escape '!'            | #!         | 22025 | escape
			insert into t (note) values (?)                         | #          | 23505 | note
			insert into t (note, qty) values (?, -1)                | x#         | 23514 | qty
			insert into t (note, big) values (?, null)              | x#         | 23502 | big
			""")
	void valueIsNotQuoted(String sql, String parameter, String state, String told) throws SQLException {
		SQLException failure = failureOf(sql, parameter);
		assertThat(failure.getMessage()).contains(told);
		assertThat(failure.getSQLState()).isEqualTo(state);
		StringWriter logged = new StringWriter();
		failure.printStackTrace(new PrintWriter(logged));
		assertThat(logged.toString()).doesNotContain(DIGITS);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			insert into t (qty) values (?) | #x | 22P02
			select cast(trim(?) as uuid)   | #  | 22P02
			select cast(trim(?) as date)   | #x | 22007
			""")
	void textOfAFailedCastIsQuoted(String sql, String parameter, String state) throws SQLException {
		SQLException failure = failureOf(sql, parameter);
		assertThat(failure.getMessage()).contains(DIGITS);
		assertThat(failure.getSQLState()).isEqualTo(state);
	}

	private static SQLException failureOf(String sql, String parameter) throws SQLException {
		try (Connection connection = DriverManager.getConnection(SharedNode.createDatabase())) {
			Sql.execute(connection, """
					create table t (name varchar(3), note text unique, tags varchar(3)[], price numeric(4, 2),
					qty int check (qty > 0), big bigint not null default 0, doc jsonb, plain json)""",
					"insert into t (note, big) values ('#', #)".replace("#", DIGITS));
			return catchThrowableOfType(SQLException.class, () -> {
				try (PreparedStatement statement = connection.prepareStatement(sql)) {
					if (parameter != null) {
						statement.setString(1, parameter.replace("#", DIGITS));
					}
					statement.execute();
				}
			});
		}
	}

}
