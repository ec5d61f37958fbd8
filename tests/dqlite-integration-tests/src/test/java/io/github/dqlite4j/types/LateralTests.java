package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Compares LATERAL with its definition, which is to run the query once for each row, and
 * checks its plan. {@code answers/lateral.txt} has the answers of PostgreSQL.
 */
@Tag("slow")
class LateralTests {

	private static final int PARENTS = 6;

	private static final List<String> TEXTS = List.of("", "null", "[\"00\"]", "1.50", "a\\\"\n\u0001", "ß😀");

	private static final List<String> COLUMNS = List.of("id", "n", "f", "s", "b", "p", "p / 3", "at", "n > 0",
			"s || t_id");

	private static final List<String> AGGREGATES = List.of("count(*)", "max(n)", "min(f)", "max(s)", "sum(p)", "avg(p)",
			"max(at)");

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void rowsAreThoseOfOneQueryForEachRow(long seed) throws SQLException {
		Random random = new Random(seed);
		try (Connection connection = connect()) {
			fill(connection, random);
			for (int i = 0; i < 40; i++) {
				String query = query(random);
				String join = pick(random,
						List.of("left join lateral (%s) x on true", "cross join lateral (%s) x", ", lateral (%s) x"));
				List<String> expected = new ArrayList<>();
				for (int id = 1; id <= PARENTS; id++) {
					List<String> own = rows(connection,
							"select " + id + ", " + query.replace("t.id", Integer.toString(id)));
					expected.addAll((own.isEmpty() && join.startsWith("left")) ? List.of(id + "|null|null") : own);
				}
				String lateral = "select t.id, x.* from t " + join.formatted("select " + query);
				assertThat(rows(connection, lateral)).as(lateral).containsExactlyInAnyOrderElementsOf(expected);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "* from u where t_id = t.id order by at desc limit 1",
			"n, s from u where t_id = t.id order by at limit 3", "count(*), sum(p) from u where t_id = t.id" })
	void indexIsSearchedOnceForAllColumns(String query) throws SQLException {
		try (Connection connection = connect()) {
			String plan = AnswerTests.run(connection, "explain query plan select * from t left join lateral (select "
					+ query + ") x on true order by t.id limit 20");
			assertThat(plan).containsOnlyOnce("SEARCH u USING INDEX newest (t_id=?)")
				.doesNotContain("SCAN u", "TEMP B-TREE");
		}
	}

	@Test
	void digestOfJsonIsThatOfPostgreSqlsTextOrRefused() throws SQLException {
		try (Connection connection = connect()) {
			Sql.execute(connection, "create table d (id int, doc jsonb)", "insert into d values (1, '{\"k\":\"a\"}')");
			assertThat(AnswerTests.run(connection, """
					select md5(doc ->> 'k') = md5('a'), md5(row_to_json(t)::text) = md5('{"id":1}')
					from d join t using (id)""")).isEqualTo("true,true");
			assertThat(AnswerTests.run(connection, """
					select md5(to_jsonb(t)::text) = md5('{"id": 1}'), md5(concat(id, doc)) = md5('1{"k": "a"}'),
					md5(x.s) = md5('{"k": "a"}') from d join t using (id), lateral (select doc::text s) x"""))
				.isEqualTo("true,true,true");
			assertThatThrownBy(() -> AnswerTests.run(connection, "select md5(row_to_json(d)::text) from d"))
				.hasMessageContaining("spells differently");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "(array_agg(code))[1] from c group by code",
			"x from (select array_agg(code) a from c) s, unnest(a) x" })
	void arrayKeepsTheCollationOfItsElements(String query) throws SQLException {
		try (Connection connection = DriverManager.getConnection(SharedNode.createDatabase() + "?unicodeOrder=true")) {
			Sql.execute(connection, "create table c (code text collate \"C\")", "insert into c values ('a'), ('B')");
			assertThat(AnswerTests.run(connection, "select " + query + " order by 1")).isEqualTo("B; a");
		}
	}

	private static Connection connect() throws SQLException {
		Connection connection = DriverManager.getConnection(SharedNode.createDatabase());
		connection.setAutoCommit(false);
		Sql.execute(connection, "create table t (id bigint primary key)",
				"create table u (id serial primary key, t_id bigint, n bigint, f float8, s text, b bytea, p numeric(9,2), at timestamp)",
				"create index newest on u (t_id, at)", "insert into t select generate_series(1, " + PARENTS + ")");
		return connection;
	}

	private static void fill(Connection connection, Random random) throws SQLException {
		try (PreparedStatement insert = connection
			.prepareStatement("insert into u (t_id, n, f, s, b, p, at) values (?, ?, ?, ?, ?, ?, ?)")) {
			for (int row = 0; row < 30; row++) {
				byte[] bytes = new byte[random.nextInt(3)];
				random.nextBytes(bytes);
				List<Object> values = List.of(random.nextInt(PARENTS), random.nextLong(),
						Math.scalb(random.nextGaussian(), random.nextInt(-900, 900)), pick(random, TEXTS), bytes,
						random.nextInt(9999) / 100.0, "2024-03-0" + random.nextInt(1, 9) + " 10:00");
				for (int i = 0; i < values.size(); i++) {
					insert.setObject(i + 1, (random.nextInt(6) > 0) ? values.get(i) : null);
				}
				insert.execute();
			}
		}
	}

	private static String query(Random random) {
		boolean aggregates = random.nextInt(3) == 0;
		List<String> items = aggregates ? AGGREGATES : COLUMNS;
		String rest = aggregates ? pick(random, List.of("", " group by s", " having count(*) > 3"))
				: " order by " + pick(random, COLUMNS) + pick(random, List.of("", " desc")) + ", id limit "
						+ random.nextInt(5) + " offset " + random.nextInt(2);
		return pick(random, items) + " as one, " + pick(random, items) + " as two from u where t_id "
				+ pick(random, List.of("=", "=", ">")) + " t.id" + rest;
	}

	private static String pick(Random random, List<String> choices) {
		return choices.get(random.nextInt(choices.size()));
	}

	private static List<String> rows(Connection connection, String query) throws SQLException {
		try (Statement statement = connection.createStatement(); ResultSet result = statement.executeQuery(query)) {
			List<String> rows = new ArrayList<>();
			while (result.next()) {
				rows.add(result.getInt(1) + "|" + cell(result, 2) + "|" + cell(result, 3));
			}
			return rows;
		}
	}

	private static String cell(ResultSet result, int column) throws SQLException {
		Object value = result.getObject(column);
		return (value == null) ? "null" : value.getClass().getSimpleName() + " "
				+ ((value instanceof byte[] bytes) ? HexFormat.of().formatHex(bytes) : value);
	}

}
