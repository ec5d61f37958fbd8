package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.LocalDateTime;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the usual queries search their index, and find what they find without it.
 * The rows have other spellings than the driver writes.
 */
@RestoresTimeZone
@Tag("slow")
class IndexUseTests {

	private static final String TABLES = """
			create type mood as enum ('sad', 'ok', 'glad');
			create table t (id bigint primary key, shop int, name varchar(40), email text, total decimal_text(60,2),
			  made timestamp, seen timestamptz, mood mood, doc jsonb);
			create view v as select id, lower(email) as mail, (doc ->> 'n')::int as n, total from t;
			create view w (number, address) as select id, mail from v""";

	private static final List<String> DECIMALS = List.of("12.50", "12.5", "+012.500", " 1.25E+1 ", "125e-1", "0.125e2",
			"125", "9.99", "-12.5", "-12.51", "-12", "-100", "0", "-0.00", ".05", "1.0e-05", "1.0e+20",
			"1000000000000000000000000000000.01", "1000000000000000000000000000000.02");

	private static final List<String> TIMES = List.of("2024-03-01 10:00:00.000000000", "2024-03-01 10:00:00",
			"2024-03-01T10:00", "2024-03-01 10:00:00Z", "2024-03-01T09:00:00", "2024-03-01", "2024-03-01 23:30:00+00",
			"2024-03-01 23:59:59.999999", "2024-03-02T01:00", "2024-03-02 10:00:00.5", "2024-03-02 11:00");

	private static final List<String> TEXTS = List.of("abc", "Abd", "ABE", "aBf", "ab", "a", "ac", "a_c", "a*c", "a[c",
			"ab😀", "Émile", "émile", "İlse", "ilse", "MIKE", "");

	private static final List<String> INDEXES = List.of("name", "lower(email)", "upper(name)", "total", "made", "seen",
			"mood", "shop, total desc", "(made::date)", "(((seen at time zone 'UTC')::date))", "((doc ->> 'n')::int)",
			"((doc ->> 'n')::numeric)", "(doc ->> 's')", "lower(doc ->> 's')", "coalesce(made, '9999-12-31')");

	/**
	 * What bc6fa852 has stored for those.
	 */
	private static final List<String> RELEASED = List.of("name", "lower(email)", "upper(name)", "total", "made", "seen",
			"mood", "shop, total desc", "(date(made))", "(cast(seen as date))",
			"(CAST(CASE WHEN typeof(doc ->> 'n') IN ('integer', 'real') THEN doc -> 'n' ELSE doc ->> 'n' END AS INTEGER))",
			"(CAST(CASE WHEN typeof(doc ->> 'n') IN ('integer', 'real') THEN doc -> 'n' ELSE doc ->> 'n' END AS numeric))",
			"(doc ->> 's')", "lower(doc ->> 's')", "coalesce(made, '9999-12-31')");

	private static final String QUERIES = """
			name like ?[text ab] || '%'
			name like concat(?[text a], 'b%')
			name like 'ab%'
			name like 'a%_' || 'c' escape '%'
			name like ?[text a!_%] escape '!'
			name like ?[text a*] || '%' or name like 'Ém%'
			name glob replace(?[text ab%], '%', '*')
			starts_with(name, ?[text a_])
			lower(email) like 'ab%'
			lower(email) like lower(?[text ÉM]) || '%'
			lower(email) like 'il_e'
			upper(name) like upper(?[text mi%])
			doc ->> 's' like 'ab%'
			total = ?[decimal 12.5]
			total = 0 or total = -12.50
			total in (0.00001, 100000000000000000000, ?[decimal 1000000000000000000000000000000.01])
			total is not distinct from ?[null]
			made = ?[local 2024-03-01T10:00] or made = ?[timestamp 2024-03-02T10:00:00Z]
			made = '2024-03-01 09:00' and id + 0 > 1 or lower(email) = 'émile' or id = 1
			made in (select o.made from t o where o.id in (3, 6, 7))
			seen in (select o.seen from t o where o.id in (1, 9))
			(made, id + 0) in (select o.made, o.id from t o where o.id = 3)
			made = any (?[texts 2024-03-01 10:00,2024-03-02 01:00])
			lower(email) in (select lower(o.name) from t o where o.id in (12, 14))
			lower(email) = any (?[texts émile,mike])
			lower(doc ->> 's') = 'émile'
			doc ->> 's' in (select o.name from t o where o.id = 2)
			mood > 'sad'
			(mood, id) > ('ok', 3)
			lower(email) >= 'é'
			lower(email) between 'ab' and ?[text j]
			select id from t where lower(email) between 'a' and 'éz' order by lower(email), id
			made::date = ?[date 2024-03-01]
			cast(made as date) between '2024-03-02' and ?[date 2024-03-03]
			(doc ->> 'n')::int = ?[long 3]
			(doc ->> 'n')::int in (select o.id from t o where o.id = 2)
			(doc ->> 'n')::numeric > 17.5
			select id from t order by (doc ->> 'n')::int desc limit 3
			select id from t order by (doc ->> 'n')::numeric desc, id limit 3
			coalesce(made, '9999-12-31') > ?[local 2024-03-02T10:00]
			total = cast(?[decimal 12.5] as numeric)
			select name from t where name like 'ab%' order by name limit 5
			select distinct made from t order by made limit 3
			select distinct made from t where id + 0 > 1 order by 1 desc limit 2 offset ?[long 1]
			select distinct seen as at, id from t order by at, id limit 3
			select * from v where mail = ?[text émile] order by +id
			select * from v join t o on o.id = v.id where n = 3
			select w.* from w where address like 'ab%' order by +number
			select * from (select lower(email) as mail from t) d where mail = 'mike'
			""";

	/**
	 * Today no index can have the zone of the session.
	 */
	private static final String OF_RELEASED = "date(seen) = ?[date 2024-03-02]";

	private static final String OF_TRANSLATED = """
			(seen at time zone 'UTC')::date = ?[date 2024-03-02]
			select id from t order by lower(email) desc, id limit 3
			select id from t where lower(email) > 'b' order by lower(email), id limit 3
			select id from t order by doc ->> 's', id limit 3
			select id from t order by made::date, id limit 3
			name ~ '^ab' or name similar to 'É%'
			lower(email) like 'ém%' or upper(name) like ?[text MI%] or lower(email) in ('a', 'ac')
			(doc ->> 'n')::numeric = 3 or (doc ->> 'n')::numeric > 17.5
			lower(email) ~ '^ém\\w+$'
			select t.id from t o join t on lower(t.email) = lower(o.name) where o.id = 12 order by +t.id
			select t.id from t o join t on lower(t.email) = o.name where o.id = 13 order by +t.id
			select t.id from t o join t on t.doc ->> 's' = o.doc ->> 's' where o.id = 2 order by +t.id
			""";

	private static final String BY_SORT_KEY = """
			total < ?[decimal -12.5]
			total > ?[decimal 1000000000000000000000000000000.01]
			total between 0 and 12.5
			(total, id) > (12.5, 3)
			total in (select o.total from t o where o.id in (1, 13))
			total in (select o.shop from t o where o.id = 3)
			select t.id from t o join t on t.total = o.total where o.id = 2 order by +t.id
			select max(total) from t
			select coalesce(min(total), 0) from t where shop = 0
			select id from t order by total, id
			select id from v order by total desc, id limit 4
			select id from t where shop = 1 order by total desc, id
			select distinct total from t order by total limit 3
			select mood from t order by mood limit 9
			select max(mood) from t
			""";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String url;

	@BeforeAll
	static void createTables() throws SQLException {
		url = "jdbc:dqlite://" + nodes.single().address() + "/";
		String rows = IntStream.range(0, DECIMALS.size())
			.mapToObj((
					i) -> "(%1$s, %1$s %% 3, '%2$s', '%2$s', '%3$s', '%4$s', '%4$s', '%5$s', json_object('n', %1$s, 's', '%2$s'))"
						.formatted(i + 1, TEXTS.get(i % TEXTS.size()), DECIMALS.get(i), TIMES.get(i % TIMES.size()),
								List.of("glad", "sad", "ok").get(i % 3)))
			.collect(Collectors.joining(", "));
		for (String database : List.of("bare", "indexed", "releasedbare", "released")) {
			Sql.execute(url + database + (database.startsWith("released") ? "?unicodeOrder=false" : ""), TABLES,
					SqlParser.verbatim("insert into t values " + rows), "insert into t (id) values (99)");
		}
		for (int i = 0; i < INDEXES.size(); i++) {
			Sql.execute(url + "indexed", "create index i" + i + " on t (" + INDEXES.get(i) + ")");
			Sql.execute(url + "released", SqlParser.verbatim("create index i" + i + " on t (" + RELEASED.get(i) + ")"));
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "indexed", "released" })
	void queriesUseTheirIndexAndKeepTheirRows(String database) throws SQLException {
		AnswerTests.enterZone("@Europe/Berlin");
		List<String> times = IntStream.range(0, 150)
			.mapToObj((i) -> "?[local " + LocalDateTime.of(2024, 3, 1, 9, 0).plusHours(i) + "]")
			.toList();
		String many = "made = " + String.join(" or made = ", times.subList(0, 50)) + "\nmade in ("
				+ String.join(", ", times) + ")\n";
		try (Connection bare = DriverManager
			.getConnection(url + (database.equals("released") ? "releasedbare" : "bare"));
				Connection indexed = DriverManager.getConnection(url + database)) {
			List<String> faults = faults(bare, indexed, QUERIES + many);
			indexed.setAutoCommit(false);
			faults.addAll(faults(bare, indexed, database.equals("released") ? OF_RELEASED : OF_TRANSLATED));
			if (database.equals("released")) {
				AnswerTests.run(indexed, "reindex");
			}
			faults.addAll(faults(bare, indexed, BY_SORT_KEY));
			indexed.rollback();
			assertThat(faults).isEmpty();
		}
	}

	private static List<String> faults(Connection bare, Connection indexed, String queries) throws SQLException {
		List<String> faults = new ArrayList<>();
		for (String line : queries.lines().toList()) {
			String query = line.startsWith("select") ? line : "select id from t where " + line + " order by +id";
			String expected = AnswerTests.run(bare, query);
			String rows = AnswerTests.run(indexed, query);
			String plan = AnswerTests.run(indexed, "explain query plan " + query);
			boolean reads = Pattern.compile("(SCAN|SEARCH) (t|dqlite_row)(;|$)|SCAN dqlite_row|AUTOMATIC")
				.matcher(plan)
				.find()
					|| plan.contains("SCAN t ") && !line.contains("select distinct")
							&& plan.contains("B-TREE FOR ORDER BY")
					|| line.contains("select distinct") && !plan.contains("SEARCH t")
							&& plan.contains("B-TREE FOR ORDER BY")
					|| line.matches(".*(min|max)\\(.*") && !plan.contains("dqlite_sort_");
			// its SQLite uses no index for an OR that names a collation
			boolean excused = InProcessNode.isDevelopment() && line.contains(" or ")
					&& line.matches(".*(lower\\(|->>).*");
			if (expected.isEmpty() || !rows.equals(expected) || reads && !excused) {
				faults.add(line + " gives " + rows + " for " + expected + " by " + plan);
			}
		}
		return faults;
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
			date_trunc('month', made)   | = '2024-03-01'
			extract(day from made)      | = 2
			(doc -> 'n')::int           | < 3
			(doc ->> 'n')::float        | in (1, 2.5)
			(doc ->> 'n')::numeric(9,1) | = 3
			(doc ->> 'ok')::boolean     | = true
			lower(trim(name))           | in ('émile', 'mike')
			id / 4.0                    | > 4.1
			total * shop                | = 25
			total + 1                   | in (13.5, 1)
			made + interval '1 day'     | < '2024-03-02 09:30'
			made::time                  | = '10:00'
			made::time                  | is null
			name ~ '^\\w+$'            | = true
			md5(name)                   | = md5(?[text ab])
			coalesce(total, 0)          | between 9 and 10
			(doc ->> 'ref')::uuid       | = ?[uuid 0a000000-0000-4000-8000-000000000001]
			(doc ->> 'ref')::uuid       | in ('0A000000-0000-4000-8000-000000000001')
			""")
	void indexesOnOtherCastsAreUsed(String key, String test) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "bare")) {
			connection.setAutoCommit(false);
			AnswerTests.run(connection, """
					insert into t (id, doc) values (100, '{"ok": true, "ref": "{0A000000000040008000000000000001}"}'),
					(101, '{"ok": " ON"}'), (102, '{"ok": "off"}')""");
			String query = "select id from t where " + key + " " + test + " order by +id";
			String rows = AnswerTests.run(connection, query);
			AnswerTests.run(connection, "create index probe on t ((" + key + "))");
			assertThat(AnswerTests.run(connection, query)).isNotEmpty().isEqualTo(rows);
			assertThat(AnswerTests.run(connection, "explain query plan " + query))
				.containsPattern("SEARCH t USING (COVERING )?INDEX probe");
			connection.rollback();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "mood > 'sad'", "lower(name) = 'émile' and shop = 1", "name ilike 'é%'", "total > 0",
			"total > 12.5 or shop = 1", "made > '2024-03-01 10:00'", "seen < '2024-03-02'", "name ~ '^\\w+$'",
			"doc ->> 's' = 'ab'", "(doc ->> 'n')::int > 3", "id * shop > 3", "name like 'a%'",
			"mood in ('ok', 'sad')" })
	void aQueryWithTheConditionOfAPartialIndexUsesIt(String condition) throws SQLException {
		AnswerTests.enterZone("@Europe/Berlin");
		try (Connection connection = DriverManager.getConnection(url + "bare")) {
			connection.setAutoCommit(false);
			String query = "select id from t o where (" + condition
					+ ") and o.email in ('émile', 'ab', 'Abd') order by +id";
			String rows = AnswerTests.run(connection, query);
			AnswerTests.run(connection, "create index probe on t (email) where " + condition);
			assertThat(AnswerTests.run(connection, query)).isNotEmpty().isEqualTo(rows);
			assertThat(AnswerTests.run(connection, "explain " + query)).contains("INDEX probe (email=?)");
			connection.rollback();
		}
	}

	@Test
	void aCastOfAColumnOfTextsUsesItsIndex() throws SQLException {
		Sql.execute(url + "codes", "create table u (id int primary key, code text, name text)",
				"create index probe on u ((code::int))", "create index other on u (cast(name as int))");
		try (Connection connection = DriverManager.getConnection(url + "codes")) {
			for (String test : List.of("code::int = 7", "name::integer = 7", "cast(code as integer) between 1 and 7")) {
				assertThat(AnswerTests.run(connection, "explain query plan select * from u where " + test)).as(test)
					.contains("SEARCH u");
			}
		}
	}

	@Test
	void havingMayNameAnAggregateByItsAlias() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "indexed")) {
			assertThat(AnswerTests.run(connection,
					"select count(*) as n from t where total = 12.5 group by total having total > n or total = n"))
				.isEqualTo("6");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
			where name like 'a%' order by name limit 3                 | MULTI-INDEX
			where id = 1 and made in (select made from t)              | dqlite_row
			where total > shop * 2                                     | SUBQUERY
			join t o on o.id = t.shop and o.total = t.total            | SUBQUERY
			""")
	void noWorkIsAddedThatSavesNone(String rest, String step) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "indexed")) {
			assertThat(AnswerTests.run(connection, "explain query plan select t.id from t " + rest))
				.doesNotContain(step);
		}
	}

	@Test
	void instantsThatAreStoredWithAnOffsetAreFoundInASet() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "offsets");
				Statement statement = connection.createStatement()) {
			statement.execute(
					"create table t (at timestamptz); create index by_at on t (at); create table k (at timestamptz)");
			statement.execute("insert into k values ('2024-03-01 23:30:00+00')");
			statement.execute(
					"/* verbatim */ insert into t values ('2024-03-02 01:30:00+02:00'), ('2024-03-01T18:30:00-05:00'), ('2024-03-01 23:30:00+02:00')");
			String query = "select count(*) from t where at in (select at from k)";
			assertThat(AnswerTests.run(connection, query)).isEqualTo("2");
			assertThat(AnswerTests.run(connection, "explain " + query)).contains("SEARCH t").doesNotContain("SCAN t");
		}
	}

	@Test
	void aPatternWithoutAPrefixLeavesTheIndexAlone() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "indexed")) {
			String query = "explain query plan select doc from t where name like ?[text %s] || '%%'";
			assertThat(AnswerTests.run(connection, query.formatted("b"))).contains("SEARCH t");
			assertThat(AnswerTests.run(connection, query.formatted("%b"))).doesNotContain("SEARCH t");
		}
	}

	@Test
	void sortIndexesFollowTheirTable() throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "changed")) {
			for (String step : """
					create type size as enum ('s', 'l') => 0
					create table a (id int primary key, total decimal_text(38,2) unique, size size, n numeric(9,2)) => 1
					insert into a values (1, 10, 'l', 1), (2, 9, 's', 2) => 1
					create index if not exists by_size on a (size) => 2
					create index by_n on a (n) => 2
					alter type size add value 'm' before 'l' => 2
					alter type size rename value 's' to 'xs' => 2
					alter table a rename column total to amount => 2
					alter table a rename to b => 2
					alter table b alter column n type decimal_text(38,2) => 3
					drop index by_n => 2""".lines().toList()) {
				AnswerTests.run(connection, step.split(" => ")[0]);
				assertThat(sortIndexes(connection)).as(step).isEqualTo(step.split(" => ")[1]);
			}
			for (String query : List.of("select id from b order by size", "select id from b order by amount")) {
				assertThat(AnswerTests.run(connection, query)).isEqualTo("2; 1");
				assertThat(AnswerTests.run(connection, "explain query plan " + query)).doesNotContain("B-TREE");
			}
			try (ResultSet listed = connection.getMetaData().getIndexInfo(null, null, "b", false, false)) {
				while (listed.next()) {
					assertThat(listed.getString("INDEX_NAME")).doesNotStartWith("dqlite_sort");
				}
			}
			AnswerTests.run(connection, "alter table b drop column amount, alter column size type text");
			assertThat(sortIndexes(connection)).isEqualTo("0");
		}
	}

	private static String sortIndexes(Connection connection) throws SQLException {
		return AnswerTests.run(connection, "select count(*) from sqlite_schema where name glob 'dqlite_sort_*'");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '§', textBlock = """
			t where code = ?[text AB]
			t where code between 'A' and 'AB'
			t where code in (select code from u)
			t where code = upper('ab') or code = upper('cd')
			t where (land, n) in (('A', 1), ('B', 2))
			t where state = 'NEW' and n = 1
			u left join t on t.code = u.code
			u left join t on t.land = u.code and t.n = 1
			t where x >= ?[float 1.7]
			t where x in (?[float 1.7], 2)
			t where due = '2024/03/09'
			t where due between '20240301' and '20240309'
			t where due < '2024/03/09' order by due
			t where at = ?[text 2026-03-01T09:00:00+02:00]
			t where at > ?[text 2026-03-01T09:00:00+02:00]
			""")
	void valuesWithSeveralStoredFormsKeepTheirIndex(String rest) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url + "forms");
				Statement statement = connection.createStatement()) {
			connection.setAutoCommit(false);
			statement.execute("""
					create table t (code char(5) primary key, land char(3), n int, state char(5), x real unique,
						due date unique, at timestamptz unique, unique (land, n));
					create index on t (n) where state = 'NEW';
					create table u (code varchar(5))""");
			assertThat(AnswerTests.run(connection, "explain select * from " + rest)).contains("SEARCH t USING INDEX")
				.doesNotContain("SCAN t");
			connection.rollback();
		}
	}

}
