package io.github.dqlite4j.definitions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.TimeZone;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RestoresTimeZone;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.parallel.Isolated;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the variables of DO blocks under other settings than those of
 * {@code definitions/variables.txt}.
 */
@Isolated("changes the time zone")
@RestoresTimeZone
class BlockVariableTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	@Test
	void timesKeepTheirValuesWhenTheClocksChange() throws SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		try (Connection connection = node.connect()) {
			execute(connection, "create table a (i timestamptz, l timestamp)",
					"create table b (i timestamptz, l timestamp)",
					"insert into a values ('2024-10-27 00:30:00.123456+00', '2024-03-31 02:30'), ('2024-10-27 01:30+00', null)",
					"""
							do $$ declare r record; v timestamptz; begin
								for r in select * from a loop v := r.i; insert into b values (v, r.l); end loop;
							end $$""");
			assertThat(rows(connection, "select count(*) from a join b on a.i = b.i and a.l is not distinct from b.l"))
				.containsExactly("2");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(connection,
					"do $$ declare r record; begin select * into r from b order by i; raise '% / %', r.i, r.l; end $$"))
				.withMessage("2024-10-27 02:30:00.123456+02 / 2024-03-31 02:30:00");
		}
	}

	@Test
	void wideDecimalsKeepAllDigits() throws SQLException {
		try (Connection connection = node.connect()) {
			execute(connection, "create table t (w numeric)", "insert into t values (12345678901234567890.01234567890)",
					"do $$ declare v numeric; begin select w into v from t; v := v + 1; insert into t values (v); end $$");
			assertThat(rows(connection, "select max(w) from t")).containsExactly("12345678901234567891.01234567890");
		}
	}

	@Test
	void loopBeyondTheLimitChangesNothingAndCanBeRepeatedWithFewerColumns() throws SQLException {
		String block = """
				do $$ declare r record; begin
					insert into log values (0);
					for r in select %s from t loop insert into log values (r.id); end loop;
				end $$""";
		try (Connection connection = node.connect("?maxBufferedResult=100000")) {
			execute(connection, "create table log (id int)",
					"create table t as select i as id, repeat('x', 10000) as s from generate_series(1, 20) i");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(connection, block.formatted("*")))
				.withMessageContaining("maxBufferedResult=100000")
				.extracting(SQLException::getSQLState)
				.isEqualTo("54000");
			assertThat(rows(connection, "select count(*) from log")).containsExactly("0");
			execute(connection, block.formatted("id"));
			assertThat(rows(connection, "select count(*) from log")).containsExactly("21");
		}
	}

}
