package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.function.IntFunction;

import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Chains of queries and nested calls whose rules repeat an operand do not double with
 * each step.
 */
@Tag("slow")
class LongChainTests {

	private static final int STEPS = 50;

	private static final String STEP = "select id, made + interval '1 day' as made from ";

	private static final String DAYS = "select to_char(made, 'YYYY-MM-DD HH24') from ";

	private static final List<String> LATER = List.of("2024-02-20 10", "2024-04-20 11");

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void createTable() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/chains";
		Sql.execute(url,
				"create table v0 (id integer primary key, made timestamp, name varchar(20), n integer, doc jsonb)",
				"insert into v0 values (1, '2024-01-01 10:00', 'ab', 1, '{}'), (2, '2024-03-01 11:00', 'cde', 2, '{}')");
	}

	@Test
	void commonTables() throws SQLException {
		StringBuilder sql = new StringBuilder("with s0 as (select * from v0)");
		for (int i = 1; i <= STEPS; i++) {
			sql.append(", s" + i + " (id, made) as (" + STEP + "s" + (i - 1) + ")");
		}
		assertThat(Sql.rows(url, sql + " " + DAYS + "s" + STEPS + " order by id")).isEqualTo(LATER);
	}

	@Test
	void subqueries() throws SQLException {
		assertThat(Sql.rows(url, DAYS + nested("(" + STEP + "#) s", "v0") + " order by id")).isEqualTo(LATER);
	}

	@Test
	void views() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			for (int i = 1; i <= STEPS; i++) {
				Sql.execute(connection, "create view v" + i + " as " + STEP + "v" + (i - 1));
			}
			assertThat(Sql.rows(connection, DAYS + "v" + STEPS + " order by id")).isEqualTo(LATER);
			assertThat(Sql.rows(connection, "explain query plan select made from v3 where id = 1")).singleElement()
				.asString()
				.contains("SEARCH");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
			to_char(#, 'YYYY-MM-DD HH24'); # + interval '1 day'; made; 2024-02-20 10; 2024-04-20 11
			to_char(#, 'YYYY-MM-DD HH24'); (# + interval '1 month'); made; 2028-03-01 10; 2028-05-01 11
			to_char(#, 'YYYY-MM-DD HH24'); (# + n * interval '1 hour'); made; 2024-01-03 12; 2024-03-05 15
			to_char(#, 'YYYY-MM-DD HH24'); date_trunc('quarter', #); made; 2024-01-01 00; 2024-01-01 00
			(#); lpad(#, 4, '*'); name; **ab; *cde
			(#); left(#, n); name; a; cd
			(#); split_part(#, 'd', 1); name; ab; c
			(#); greatest(#, n, 0); id + 1; 2; 3
			(#); # / n; 1125899906842624; 1125899906842624; 1
			(#); nullif(#, 1.5); n * 1.5; null; 3.0
			json_array(#); jsonb_set(#, '{a}', '1'); doc; [{"a":1}]; [{"a":1}]
			json_array(#); coalesce(json_array(#) -> 0, doc); to_jsonb(doc); [{}]; [{}]
			""")
	void calls(String around, String step, String start, String first, String second) throws SQLException {
		assertThat(Sql.rows(url, "select " + around.replace("#", nested(step, start)) + " from v0 order by id"))
			.containsExactly(first, second);
	}

	@Test
	void longOperandsInOtherClauses() throws SQLException {
		String name = nested("left(#, n)", "name");
		assertThat(Sql.rows(url,
				"select max(" + name + ") from v0 where " + name + " <> 'a' group by " + name + " order by " + name))
			.containsExactly("cd");
		assertThat(Sql.rows(url, "update v0 set n = length(" + name + ") where id = 2 returning " + name))
			.containsExactly("cd");
	}

	@Test
	void aggregatesAndWindowsKeepTheirRows() throws SQLException {
		String name = nested("lpad(#, 4, '*')", "name");
		assertThat(Sql.rows(url, "select lpad(max(" + name + "), count(*) + 3, '-') from v0")).containsExactly("-*cde");
		assertThat(Sql.rows(url, "select lpad(" + name + ", row_number() over (order by id) + 4, '-') from v0"))
			.containsExactly("-**ab", "--*cde");
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			(select; ); 40; 190
			(select max(; ) from v0); 30; 100
			(select 1 where 1 in (select; )); 20; 50
			abs(; ); 390; 410
			''; union select 1; 499; 500
			""")
	void nestingIsAnsweredOrTooComplex(String before, String behind, int answered, int refused) throws SQLException {
		IntFunction<String> query = (levels) -> "select " + (before + " ").repeat(levels) + 1
				+ (" " + behind).repeat(levels);
		assertThat(Sql.rows(url, query.apply(answered))).containsExactly("1");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.rows(url, query.apply(refused)))
			.withMessageContaining("too complex")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("54001"));
	}

	private static String nested(String step, String start) {
		String sql = start;
		for (int i = 0; i < STEPS; i++) {
			sql = step.replace("#", sql);
		}
		return sql;
	}

}
