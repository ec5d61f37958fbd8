package io.github.dqlite4j.tool.migration;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the check of the data in a database. It is written verbatim.
 */
@Tag("slow")
class DataCheckTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final AtomicInteger databases = new AtomicInteger();

	private static final String UUID = "a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11";

	private static final String ITEM = """
			create table item (id bigint primary key, name varchar(5), price numeric(6,2), total decimal_text(38,2),
				qty integer, active boolean, due date, opens time, created timestamp, seen timestamp with time zone,
				ref uuid, doc jsonb, data bytea);
			""";

	private static final String REFUSED = """
			insert into item (id, name, price, qty) values (1, 'Alexander', 12345.5, 2147483648), (2, 'Émile', '12,50', 1);
			insert into item (id, active, due, created, ref, doc) values (3, 2, '2024-02-30', 'soon', 'x', '{oops');
			insert into item (name) values ('none');
			""";

	private static final String MISSPELT = """
			insert into item (id, price, total, active, due, opens, created, seen, ref, data) values
			(11, 23.7881, '23.7881', 't', '2024-03-01 10:00:00', '9:00', '2024-03-01T08:00:00',
				'2024-03-01 12:00:00+02:00', upper('%1$s'), '\\x00ff'),
			(12, 0.1 + 0.2, '9', 'false', '2024-03-01', '09:00', '2024-03-01 08:00:00Z',
				'2024-03-01T10:00:00.000000000', '%1$s', 'ab'),
			(13, 23.79, '1.500', 1, null, '09:00:00', '2024-03-01 08:00:00', '2024-03-01 10:00:00', null, x'00');
			""".formatted(UUID);

	private final String url = node.url("check" + databases.incrementAndGet());

	private void write(String script) throws SQLException {
		Sql.execute(this.url, SqlParser.verbatim(script));
	}

	private List<String> stored(String query) throws SQLException {
		return Sql.rows(this.url, SqlParser.verbatim(query));
	}

	private JsonNode findings() {
		return Tool.run("check", "--json", this.url).json();
	}

	private List<String> summary() {
		return findings().valueStream()
			.map((finding) -> finding.get("column").asString("") + " "
					+ finding.get("sql_state").asString(finding.get("kind").asString()) + " " + finding.get("count"))
			.toList();
	}

	private List<String> repairs() {
		return findings().valueStream()
			.filter((finding) -> finding.hasNonNull("repair"))
			.map((finding) -> finding.get("repair").asString())
			.toList();
	}

	@Test
	void listsInvalidValuesWithTheDriversReason() throws SQLException {
		write(ITEM + REFUSED);
		assertThat(summary()).containsExactly("id 23502 1", "name 22001 1", "price 22003 1", "price 22P02 1",
				"qty 22003 1", "active 22P02 1", "due 22008 1", "created 22007 1", "ref 22P02 1", "doc 22P02 1");
		JsonNode example = findings().at("/1/examples/0");
		assertThat(example.get("key")).hasToString("{\"id\":\"1\"}");
		assertThat(example.get("value").asString()).isEqualTo("'Alexander'");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.url, "update item set name = 'Alexander'"))
			.withMessage(example.get("reason").asString());
		assertThat(
				Tool.run("check", this.url).failed(ExitStatus.FAILED, "Problems found: 10. Tables: 1, rows: 4").out())
			.contains("item.name: invalid value in 1 row (SQLState 22001)\n    id=1: The value of item.name is longer",
					"    id=NULL, rowid=4: The column item.id is a part of the primary key");
	}

	@Test
	void leavesOutTheTablesOfTheDriver() throws SQLException {
		Sql.execute(this.url, "create sequence numbers; create type mood as enum ('ok'); create table t (m mood)");
		assertThat(Tool.run("check", this.url).out()).contains("No problems", "Tables: 1,");
	}

	@Test
	void findsAndRepairsDocumentsWithoutTheFormOfTheirColumn() throws SQLException {
		Sql.execute(this.url, "create table t (id int primary key, doc jsonb, old /* no stored form */ jsonb)");
		write("""
				insert into t values (1, '{"b":1,"a":2}', '[1,2]'), (2, '[1, 2]', null), (3, '"\\u0000"', null)""");
		assertThat(summary()).containsExactlyInAnyOrder("doc spelling 1", "doc 22P05 1");
		Tool.run("sql", "--url", this.url, "-c", String.join("\n", repairs())).ok();
		assertThat(stored("select doc || old from t where id = 1")).containsExactly("{\"a\": 2, \"b\": 1}[1,2]");
	}

	@Test
	void repairsOtherSpellings() throws SQLException {
		write(ITEM + MISSPELT);
		assertThat(summary()).containsExactly("price spelling 2", "total spelling 1", "active spelling 2",
				"due spelling 1", "opens spelling 1", "created spelling 2", "seen spelling 2", "ref spelling 1",
				"data spelling 2");
		assertThat(Tool.run("check", this.url).out())
			.contains("item.active: queries may miss 2 rows\n    id=11: 't' is stored as 1 today\n");
		Tool.run("sql", "--url", this.url, "-c", String.join("\n", repairs())).ok();
		assertThat(stored("select price, total, +active, +due, opens, +created, seen, ref, hex(data) from item"))
			.containsExactly(
					"23.79|23.79|1|2024-03-01|09:00:00.000000000|2024-03-01 08:00:00.000000000|"
							+ "2024-03-01 10:00:00.000000000Z|" + UUID + "|00FF",
					"0.3|9|0|2024-03-01|09:00|2024-03-01 08:00:00.000000000Z|2024-03-01 10:00:00.000000000|" + UUID
							+ "|6162",
					"23.79|1.500|1|null|09:00:00|2024-03-01 08:00:00|2024-03-01 10:00:00|null|00");
		assertThat(Tool.run("check", "--url", this.url).ok().out()).contains("No problems found. Tables: 1, rows: 3");
	}

	@Test
	void repairsValuesThatLackTheFormOfTheirColumn() throws SQLException {
		Sql.execute(this.url, "create table host (code char(3), load real, ip inet)");
		write("insert into host values ('a ', 0.1, '0::01'), ('b', 0.5, 'none')");
		assertThat(summary()).containsExactly("code spelling 1", "load spelling 1", "ip 22P02 1", "ip spelling 1");
		Sql.execute(this.url, repairs().toArray(String[]::new));
		assertThat(summary()).containsExactly("ip 22P02 1");
		assertThat(Sql.rows(this.url, "select count(*) from host where code = 'a' and load = '0.1' and ip = '::1'"))
			.containsExactly("1");
	}

	@Test
	void repairsShortTimesThatAKeyOrACheckTellsApart() throws SQLException {
		write("""
				create table t (id uuid, at timestamp, starts timestamp, ends timestamp check (ends > starts), noted timestamp);
				create unique index t_at on t (at) where id is not null;
				insert into t values (upper('%2$s'), '%1$s', '%1$s', null, '%1$s');
				insert into t (id) values ('%2$s');
				"""
			.formatted("2024-03-01 08:00:00", UUID));
		assertThat(summary()).containsExactly("id spelling 1", "at spelling 1", "starts spelling 1");
		Tool.run("sql", "--url", this.url, "-c", String.join("\n", repairs())).ok();
		assertThat(summary()).isEmpty();
		assertThat(Sql.rows(this.url, "select count(distinct id) from t")).containsExactly("1");
		String time = "'2024-03-01 08:00:00.000000000'";
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.url, "update t set at = " + time))
			.withMessageContaining("UNIQUE");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.url, "update t set ends = " + time))
			.withMessageContaining("CHECK");
	}

	@Test
	void roundsNanosecondsOnlyInANewColumnOfTimes() throws SQLException {
		write("""
				create table t (made /* stored form */ timestamp(9), older timestamp(9));
				insert into t values ('2024-03-01 08:00:00.123456789', '2024-03-01 08:00:00.123456789');
				""");
		assertThat(summary()).containsExactly("made spelling 1");
		Tool.run("sql", "--url", this.url, "-c", String.join("\n", repairs())).ok();
		assertThat(stored("select * from t"))
			.containsExactly("2024-03-01 08:00:00.123457000|2024-03-01 08:00:00.123456789");
	}

	@Test
	void listsStringsInDoubleQuotesOfViews() throws SQLException {
		write("""
				create table t ("a" text, b text);
				create view fine ("x") as select "t"."a" as "y" from "t" order by "y";
				create view wrong as select "a", (select "a" from (select 1)), "nmae" from t union select "a", 1, 2;
				""");
		assertThat(tables(findings(), "view")).containsExactly("wrong");
		assertThat(findings().findValuesAsString("value")).containsSequence("'nmae'", "'a'");
	}

	@Test
	void namesTheViewsAndValuesOfAnOldDatabase(@TempDir Path directory) throws Exception {
		Path data = Fixtures.unpack(Fixtures.SEVENTH_RELEASE, "defaults", directory).resolve("node");
		try (DqliteNode old = DqliteNode.builder(data).diskReserve(0).start()) {
			String store = "jdbc:dqlite://" + old.address() + "/store";
			JsonNode findings = Tool.run("check", "--json", store).failed(ExitStatus.FAILED, "Problems found").json();
			assertThat(tables(findings, "dialect")).containsExactly("a_name_count", "a_names", "by_details",
					"first_note", "first_purchase", "mixed_sets", "piece_price");
			assertThat(tables(findings, "refused")).containsOnly("loose");
			assertThat(tables(findings, "narrow")).containsOnly("setting");
			assertThat(Tool.run("check", store).out()).containsPattern("view a_names .*LIKE.*CREATE OR REPLACE VIEW")
				.containsPattern("view mixed_sets runs as it is stored.*CREATE OR REPLACE VIEW")
				.doesNotContain("strict");
			String file = directory.resolve("store.db").toString();
			Tool.run("backup", "--url", store, file).ok();
			assertThat(Tool.run("check", "--json", file).json()).isEqualTo(findings);
			Sql.execute(store, "CREATE OR REPLACE VIEW a_names AS SELECT name FROM customer WHERE name ILIKE 'a%'",
					"CREATE OR REPLACE VIEW first_note AS SELECT id FROM purchase ORDER BY note LIMIT 1");
			assertThat(tables(Tool.run("check", "--json", store).json(), "dialect")).contains("piece_price")
				.doesNotContain("a_names", "first_note");
		}
	}

	@Test
	void namesStoredSqlThatMissesTheStoredFormOfAValue() throws SQLException {
		write("""
				create table a (closed boolean, why text, check (closed = 'N' or why is not null));
				create table b (active boolean);
				create trigger greet after insert on b when new.active = 'Y' begin select 1; end;
				create table fine (active boolean check (active in (0, 1)));
				""");
		assertThat(tables(findings(), "dialect")).containsExactly("a", "b");
		assertThat(Tool.run("check", this.url).out()).contains("The trigger greet compares b.active with 'Y'",
				"active IN (1, 'Y')");
	}

	@Test
	void viewThatGuardsItsDivisorIsNotNamed() throws SQLException {
		write("""
				create table t (a int, b int);
				create view bare as select a / b as c from t;
				create view guarded as select a / nullif(b, 0) as c from t;
				""");
		assertThat(tables(findings(), "dialect")).containsExactly("bare");
	}

	@Test
	void knowsTheEnumsOfAView() throws SQLException {
		Sql.execute(this.url, "create type mood as enum ('ok', 'glad'); create table t (a text)");
		write("create view v as select cast(a as mood) as m from t");
		Tool.run("check", this.url).ok();
	}

	private static List<String> tables(JsonNode findings, String kind) {
		return findings.valueStream()
			.filter((finding) -> finding.get("kind").asString().equals(kind))
			.map((finding) -> finding.get("table").asString())
			.toList();
	}

	@Test
	void boundsItsOutputAndPrintsNamesAsText() throws SQLException {
		String table = "\"t\"\"; drop table `x` \u001b[2J\"";
		write("create table " + table + " (\"a\nb\" varchar(1), rowid text, \"c'\"\"?\" boolean); insert into " + table
				+ " with recursive n(i) as (select 1 union all select i + 1 from n limit 1000)"
				+ " select char(27) || hex(zeroblob(500)), 'x', 'yes' from n");
		String out = Tool.run("check", "--rows", "2", this.url).failed(ExitStatus.FAILED, "found: 2000").out();
		assertThat(out).contains("\\u001b[2J.a\\nb: invalid value in 1000 rows", "_rowid_=2: ", "and 998 more")
			.doesNotContain("\u001b", "_rowid_=3")
			.hasLineCount(11)
			.hasSizeLessThan(1500);
		write(repairs().get(0));
		assertThat(summary()).containsExactly("a\nb 22001 1000");
	}

	@Test
	void checksABackupWithoutChangingIt(@TempDir Path directory) throws Exception {
		write(ITEM + REFUSED + MISSPELT + "create view v as select \"nmae\" from item");
		Path file = directory.resolve("a?b c.db");
		Tool.run("backup", "--url", this.url, directory.resolve("app.db").toString()).ok();
		byte[] before = Files.readAllBytes(Files.move(directory.resolve("app.db"), file));
		assertThat(Tool.run("check", "--json", file.toString()).failed(ExitStatus.FAILED, "Problems found").json())
			.isEqualTo(findings());
		assertThat(file).hasBinaryContent(before);
		assertThat(directory.toFile().list()).containsExactly("a?b c.db");
	}

	@Test
	void refusesWhatItCannotCheck() {
		Tool.run("check", this.url).failed(ExitStatus.FAILED, "has no tables");
		Tool.run("check", this.url, "V1.sql").failed(ExitStatus.USAGE, "one at a time");
		Tool.run("check", "--url", this.url, "V1.sql").failed(ExitStatus.USAGE, "one at a time");
		Tool.run("check", "--rows", "-1", this.url).failed(ExitStatus.USAGE, "--rows is -1");
		Tool.run("check", "jdbc:h2:mem:test").failed(ExitStatus.USAGE, "jdbc:dqlite:");
	}

	@Test
	void leavesOutVersionsAndWhatTheEngineCalculates() throws SQLException {
		Sql.execute(this.url + "?versions=true", "create table t (id integer primary key, name varchar(2))",
				SqlParser.verbatim("insert into t values (1, 'long')"), "call dolt_commit('-A', '-m', 'first')",
				"update t set name = 'ok'", "call dolt_commit('-A', '-m', 'second')");
		write("create table g (a text, b varchar(1) as (a)); insert into g values ('long');"
				+ " create virtual table f using fts5(a); insert into f values ('text')");
		Tool.run("check", this.url).ok();
		Tool.run("check", this.url + "?versions=true").ok();
	}

	@Test
	void repairsKeysTogetherAndNeverMergesThem() throws SQLException {
		write("""
				create table parent (id uuid primary key); create table child (parent uuid references parent);
				insert into parent values (upper('%1$s')); insert into child select id from parent;
				""".formatted(UUID));
		Tool.run("sql", "--url", this.url, "-c",
				"BEGIN; PRAGMA defer_foreign_keys = ON;\n" + String.join("\n", repairs()) + "\nCOMMIT;")
			.ok();
		assertThat(stored("select id from parent join child on parent = id")).containsExactly(UUID);
		write("insert into parent select upper(id) from parent");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> write(repairs().get(0)))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23505"));
	}

	@Test
	void repairChangesExactlyTheRowsThatWereCounted() throws SQLException {
		write(ITEM);
		Random random = new Random(1);
		List<Object> odd = List.of("", " ", "t", "ON", "2024-02-30", "2024-3-1", "2024-03-01T10:00", "10:00+01:00",
				"2024-03-01 10:00:00.123+02:00", "2024-03-01 10:00:00.5Z", "{" + UUID + "}", "\\x0", "\\xAb", "a\\b",
				"1e-5", "1e999", "12,50", new byte[] { 1 }, 1e300, Double.POSITIVE_INFINITY, 12345678901234.56, 7L);
		try (Connection connection = DriverManager.getConnection(this.url);
				PreparedStatement insert = connection
					.prepareStatement(SqlParser.verbatim("insert into item values (?1" + ", ?2".repeat(12) + ")"))) {
			List<Object> values = new ArrayList<>(odd);
			random.ints(2000, -99_999, 99_999)
				.forEach((cents) -> values.add(cents / 100.0 + random.nextInt(3) * 0.005));
			for (int i = 0; i < values.size(); i++) {
				insert.setInt(1, i);
				insert.setObject(2, values.get(i));
				insert.addBatch();
			}
			insert.executeBatch();
			assertThat(repairs()).hasSize(9);
			for (JsonNode finding : findings()) {
				if (finding.hasNonNull("repair")) {
					try (PreparedStatement repair = connection.prepareStatement(finding.get("repair").asString())) {
						assertThat(repair.executeUpdate()).as("%s", finding).isEqualTo(finding.get("count").asInt());
					}
				}
			}
		}
		assertThat(repairs()).isEmpty();
	}

	@Test
	void namesNarrowDecimalsWithTheStatementThatWidensThem() throws SQLException {
		write("create table review (stars decimal, total numeric(38,2), cents numeric(18)); insert into review values (4.5, 1, 1)");
		assertThat(Tool.run("check", this.url).ok().out()).contains("review.stars: keeps only 15 digits");
		assertThat(summary()).containsExactly("stars narrow 0", "total narrow 0");
		Sql.execute(this.url, repairs().toArray(String[]::new));
		Sql.execute(this.url, "update review set stars = stars / 7");
		assertThat(stored("select stars || ' ' || total from review")).containsExactly("0.64285714285714285714 1.00");
		assertThat(summary()).isEmpty();
	}

}
