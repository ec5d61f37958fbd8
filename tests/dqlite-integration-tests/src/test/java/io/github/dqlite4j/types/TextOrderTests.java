package io.github.dqlite4j.types;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.jdbc.internal.schema.DatabaseOrder;
import io.github.dqlite4j.jdbc.internal.syntax.TableDefinition;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests which order a database has, and that its indexes serve that order.
 * {@code answers/collations.txt} has the answers of a new one.
 */
@Tag("slow")
class TextOrderTests {

	private static final String OLD_TABLE = "/* verbatim */ create table old (name text primary key, n int)";

	private static final String ALPHABETICAL = "a B, a B, a B";

	private static final String CODE_POINTS = "B a, B a, B a";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			''                  | false | a B, a B, a B
			?unicodeOrder=false | false | B a, B a, B a
			?unicodeOrder=true  | false | a B, a B, a B
			''                  | true  | B a, B a, B a
			?unicodeOrder=true  | true  | a B, a B, a B
			""")
	void onlyANewDatabaseHasTheAlphabeticalOrderByDefault(String options, boolean old, String expected)
			throws SQLException {
		String url = SharedNode.createDatabase();
		Sql.execute(url, old ? OLD_TABLE : "create table numbers (n int, ref uuid, doc jsonb)");
		assertThat(ordersOfANewTable(url + options)).isEqualTo(expected);
		// the option of one connection does not change an existing database
		assertThat(orders(url)).isEqualTo(old ? CODE_POINTS : expected);
	}

	private static String ordersOfANewTable(String url) throws SQLException {
		Sql.execute(url, "create table t (name text, doc jsonb)",
				"insert into t values ('a', '{\"n\": \"a\"}'), ('B', '{\"n\": \"B\"}')");
		return orders(url);
	}

	/**
	 * Return the order of a column, of a calculation with it, and of another text.
	 */
	private static String orders(String url) throws SQLException {
		return Sql.rows(url, """
				select string_agg(name, ' ' order by name) || ', ' || string_agg(name, ' ' order by trim(name))
				|| ', ' || string_agg(name, ' ' order by doc ->> 'n') from t""").getFirst();
	}

	@ParameterizedTest
	@ValueSource(strings = {
			"/* verbatim */ create table history (installed_rank int, version varchar(50), installed_by varchar(100))",
			"/* verbatim */ create table log (ID varchar(255), DATEEXECUTED timestamp, ORDEREXECUTED int)",
			"create table log_lock (ID int, LOCKED boolean, LOCKGRANTED timestamp, LOCKEDBY varchar(255))",
			"create type mood as enum ('sad'); create sequence s; create table m (m mood, ip inet, c citext)",
			"/* verbatim */ create virtual table words using fts5(body)",
			"create table codes (code text collate \"C\")",
			"create table numbers (n int primary key); call dolt_commit('-Am', 'first')" })
	void otherTablesLeaveTheOrderOpen(String definition) throws SQLException {
		for (String options : List.of("", "&unicodeOrder=false")) {
			String url = SharedNode.createDatabase() + "?versions=" + definition.contains("dolt_");
			Sql.execute(url, definition);
			assertThat(ordersOfANewTable(url + options)).isEqualTo(options.isEmpty() ? ALPHABETICAL : CODE_POINTS);
		}
	}

	@Test
	void aColumnThatAsksForTheOrderLeavesItsDatabaseAsItIs() throws SQLException {
		String url = SharedNode.createDatabase();
		Sql.execute(url, OLD_TABLE, "create table asked (name text collate \"en-x-icu\" check (lower(name) < 'Z'))",
				"insert into asked values ('a'), ('B')", "create table copied as select name || '' as name from asked",
				"alter table old alter name type varchar(30)");
		assertThat(Sql.rows(url, "select a.name, c.name from asked a, copied c order by trim(a.name), c.name limit 1"))
			.containsExactly("a|a");
		assertThat(ordersOfANewTable(url)).isEqualTo(CODE_POINTS);
	}

	@Test
	void conversionReachesOpenConnectionsAndChecksTheRows() throws SQLException {
		String url = SharedNode.createDatabase();
		Sql.execute(url,
				"/* verbatim */ create table old (name text primary key check (name < 'b'), n int) without rowid",
				"insert into old values ('a', 1), ('Z', 2)");
		String action = DatabaseOrder.conversion(DatabaseOrder
			.unmarkedColumns(
					TableDefinition.parse(Sql.rows(url, "select sql from sqlite_schema where name = 'old'").getFirst()))
			.getFirst());
		try (Connection open = DriverManager.getConnection(url)) {
			assertThat(Sql.rows(open, "select least('a', 'B')")).containsExactly("B");
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(url, "alter table old " + action))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23514"));
			Sql.execute(url, "update old set name = 'Ab' where n = 2", "alter table old " + action);
			assertThat(Sql.rows(open, "select least('a', 'B')")).containsExactly("a");
			assertThat(Sql.rows(open, "select name from old order by name")).containsExactly("a", "Ab");
			assertThat(Sql.rows(open, "pragma integrity_check")).containsExactly("ok");
			assertThat(Sql.rows(open, "select wr from pragma_table_list where name = 'old'")).containsExactly("0");
		}
	}

	@Test
	void anIndexHasOneOrderForAnyBytes() throws SQLException {
		List<String> parts = List.of("61", "41", "6c", "4c", "20", "01", "00", "c2", "b7", "cc", "86", "d0", "b8", "b9",
				"c2b7", "d0b8", "cc86", "c3a9", "e2808b", "eda080", "f0a08080", "fe");
		Random random = new Random(Long.getLong("dqlite.test.seed", 1));
		Set<String> texts = new LinkedHashSet<>();
		while (texts.size() < 3000) {
			texts.add(random.ints(1 + random.nextInt(5), 0, parts.size())
				.mapToObj(parts::get)
				.collect(Collectors.joining()));
		}
		try (Connection connection = DriverManager.getConnection(SharedNode.createDatabase())) {
			Sql.execute(connection, "create table t (name text primary key)",
					texts.stream()
						.map((hex) -> "(cast(x'" + hex + "' as text))")
						.collect(Collectors.joining(", ", "/* verbatim */ insert into t values ", "")));
			assertThat(Sql.rows(connection, "pragma integrity_check")).containsExactly("ok");
			// each text is below all that follow it, and above all others
			assertThat(Sql.number(connection, """
					/* verbatim */ with r as materialized (select name, row_number() over (order by name) as n from t)
					select count(*) from r a, r b where a.n % 20 = 0 and ((a.name < b.name) <> (a.n < b.n)
					or (a.name > b.name) <> (a.n > b.n))""")).isZero();
			for (String prefix : List.of("a", "l", "L·", "и", "lи", " ", "é")) {
				assertThat(Sql.number(connection, "select count(*) from t where name like '" + prefix + "%'"))
					.as(prefix)
					.isPositive()
					.isEqualTo(
							Sql.number(connection, "select count(*) from t where name || '' like '" + prefix + "%'"));
			}
		}
	}

	@Test
	void aPlainSqliteReadsEveryRow(@TempDir Path directory) throws Exception {
		String url = SharedNode.createDatabase();
		Sql.execute(url + "?versions=true", "create table tag (name text primary key, n int) without rowid",
				"create table post (tag text references tag, title text unique, is_a boolean as (title = 'a'))",
				"create index on post (tag, title)", "insert into tag values ('a', 1), ('B', 2)",
				"insert into post values ('a', 'B'), ('B', 'a')", "call dolt_commit('-Am', 'first')",
				"update tag set n = 3", "call dolt_commit('-am', 'second')", "update tag set n = 4");
		Path file = directory.resolve("backup.db");
		new DatabaseBackup(new Cluster(DqliteUrl.parse(url)), BackupListener.NONE).run(file);
		try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + file)) {
			for (String table : Sql.rows(plain, "select name from sqlite_schema where type = 'table'")) {
				assertThat(Sql.rows(plain, "select * from " + table)).as(table)
					.hasSize((int) Sql.number(url, "/* verbatim */ select count(*) from " + table));
			}
			assertThat(Sql.rows(plain, "select tag, title from post")).containsExactlyInAnyOrder("a|B", "B|a");
			assertThat(Sql.rows(plain, "select n from tag where name collate binary = 'B'")).containsExactly("4");
			assertThat(Sql.number(plain, "select count(*) from tag not indexed")).isEqualTo(2);
		}
	}

	@Test
	void historyAndMergesSurviveAConversion() throws SQLException {
		String url = SharedNode.createDatabase() + "?versions=true";
		Sql.execute(url + "&unicodeOrder=false", "create table t (name text primary key, n int)",
				"insert into t values ('a', 1), ('B', 2)", "call dolt_commit('-Am', 'first')", "call dolt_tag('v1')",
				"call dolt_branch('side')");
		Sql.execute(url + "&branch=side", "update t set n = 5 where name = 'B'", "insert into t values ('A', 3)",
				"call dolt_commit('-am', 'side')");
		Sql.execute(url, "alter table t alter name type text " + DatabaseOrder.MARK, "insert into t values ('b', 4)",
				"call dolt_commit('-am', 'converted')", "call dolt_merge('side')");
		assertThat(Sql.rows(url, "select * from t order by name")).containsExactly("a|1", "A|3", "b|4", "B|5");
		assertThat(Sql.rows(url, "select name from t as of 'HEAD' order by name")).containsExactly("a", "A", "b", "B");
		assertThat(Sql.rows(url, "select * from t as of 'v1'")).containsExactlyInAnyOrder("a|1", "B|2");
		assertThat(Sql.rows(url, "select to_name, diff_type from dolt_diff('v1', 'HEAD', 't')"))
			.containsExactlyInAnyOrder("A|added", "b|added", "B|modified");
	}

	@Test
	void indexesServeTheOrderAndEquality() throws SQLException {
		try (Connection connection = DriverManager.getConnection(SharedNode.createDatabase())) {
			Sql.execute(connection,
					"create table p (id int primary key, name text not null, mail varchar(99) unique, n int)",
					"create index on p (name, id)", OLD_TABLE, "create view v as select * from p");
			for (String query : List.of("select * from p where name > ? order by name limit 20",
					"select * from v where name between ? and 'b' order by name desc",
					"select * from p where (name, id) > (?, 1) order by name, id limit 20",
					"select * from p where name = ? or mail > 'z' and mail < 'zz'",
					"select * from p where name in (?, 'b') order by name", "select * from p where name like ?",
					"select * from p where mail like ? escape '!'", "select * from v where name like 'ab%' or mail = ?",
					"select * from p where starts_with(name, ?)", "select max(name) from p where name < ?",
					"select name, count(*) from p where name > ? group by name order by name",
					"select distinct name from p where name > ? order by 1",
					"select * from p where mail in (select name from old where name = ?)",
					"select * from old o cross join p where o.name = p.mail and o.rowid = length(?)",
					"select * from p cross join old o where p.mail = o.name and p.id = length(?)",
					"select * from (select mail from p union select name from old) u where mail = ?",
					"delete from p where mail = ?")) {
				assertThat(plan(connection, query)).as(query)
					.containsPattern("SEARCH p")
					.doesNotContainPattern("SCAN (p|o|old)\\b|FOR (ORDER|GROUP) BY|FOR DISTINCT|AUTOMATIC");
			}
		}
	}

	private static String plan(Connection connection, String query) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement("explain query plan " + query)) {
			statement.setString(1, "ab%");
			StringBuilder plan = new StringBuilder();
			try (ResultSet rows = statement.executeQuery()) {
				while (rows.next()) {
					plan.append(rows.getString("detail")).append('\n');
				}
			}
			return plan.toString();
		}
	}

}
