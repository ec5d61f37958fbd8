package io.github.dqlite4j.tool.internal.convert;

import java.io.PrintWriter;
import java.io.Writer;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import tools.jackson.databind.JsonNode;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.cli.Progress;
import io.github.dqlite4j.tool.testing.Tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@code convert}. The old tables are written through a node that seems to be
 * of the last release.
 */
@Tag("slow")
class ConvertCommandTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final String SCHEMA = "SELECT sql FROM sqlite_schema ORDER BY name";

	private static final String[] IN_UTC = { "--time-zone", "UTC", "--hibernate-time-zone", "none" };

	private static void writeOld(String... statements) throws Exception {
		try (EarlierEngineProxy earlier = EarlierEngineProxy.withoutForms(node.address())) {
			Sql.execute("jdbc:dqlite://" + earlier.address() + "/" + node.database(), statements);
		}
	}

	private static void writeVerbatim(String script) throws SQLException {
		Sql.execute(node.url(), SqlParser.verbatim(script));
	}

	private static List<String> stored(String query) throws SQLException {
		return Sql.rows(node.url(), SqlParser.verbatim(query));
	}

	private static Tool convert(String... options) {
		return Tool.run(Stream.concat(Stream.of("convert", node.url()), Stream.of(options)).toArray(String[]::new));
	}

	/**
	 * Convert, and see that nothing is left.
	 */
	private static String apply(String... options) throws SQLException {
		String report = convert(Stream.concat(Stream.of("--apply"), Stream.of(options)).toArray(String[]::new)).ok()
			.out();
		assertThat(report).contains("Converted the");
		assertThat(convert().ok().out()).contains("There is nothing to convert.");
		assertThat(stored("PRAGMA integrity_check")).containsExactly("ok");
		return report;
	}

	/**
	 * Try to convert, and see that the schema stays.
	 */
	private static String stopped(String... options) throws SQLException {
		List<String> before = stored(SCHEMA);
		String report = convert(Stream.concat(Stream.of("--apply"), Stream.of(options)).toArray(String[]::new))
			.failed(ExitStatus.FAILED, "Nothing was changed")
			.out();
		assertThat(stored(SCHEMA)).isEqualTo(before);
		return report;
	}

	private static void assertRefused(String sql, String state) {
		assertThatExceptionOfType(SQLException.class).as(sql)
			.isThrownBy(() -> Sql.execute(node.url(), sql))
			.extracting(SQLException::getSQLState)
			.isEqualTo(state);
	}

	@Test
	void showsWhatWouldChangeAndChangesNothing() throws Exception {
		writeOld("create table item (id int primary key, doc jsonb)",
				"insert into item values (1, '{\"b\":1,\"a\":2}'), (2, '[1, 2]'), (3, '[1,2]'), (4, null)");
		List<String> before = stored(SCHEMA);
		assertThat(convert("--rows", "1").ok().out()).isEqualTo("""
				item.doc: gets the text that PostgreSQL prints, which changes 2 rows
				    id=1: '{"b":1,"a":2}' becomes '{"a": 2, "b": 1}'
				    and 1 more
				Nothing was changed. Take a backup, and add --apply to convert the database.
				""");
		JsonNode finding = convert("--json").ok().json().get(0);
		assertThat(Stream.of("/kind", "/table", "/column", "/count", "/examples/1/key/id", "/examples/1/value"))
			.map((path) -> finding.at(path).asString())
			.containsExactly("column", "item", "doc", "2", "3", "'[1,2]'");
		assertThat(stored(SCHEMA)).isEqualTo(before);
		assertThat(stored("select doc from item where id = 3")).containsExactly("[1,2]");
	}

	@Test
	void convertedTableIsLikeANewOne() throws Exception {
		String table = """
				create table item (id int primary key, name text, doc jsonb, weight real, code char(5), host inet, \
				mail citext, made timestamp, seen timestamptz)""";
		String row = """
				insert into item values (1, 'émile', '{"a":1.0E2}', 4.2, 'AB ', '2001:DB8:0::1', 'É@x', '2024-06-01 10:00',
				'2024-06-01 10:00Z')""";
		writeOld(table, row);
		assertThat(Tool.run("check", node.url()).ok().out())
			.contains("'dqlite convert' shows the columns and definitions of item");
		assertThat(apply(IN_UTC)).contains("item.name", "item.doc", "item.weight", "item.code", "item.host",
				"item.mail", "item.made", "item.seen");
		String fresh = node.url(node.database() + "_new");
		Sql.execute(fresh, table, row);
		assertThat(stored(SCHEMA)).isEqualTo(Sql.rows(fresh, SCHEMA));
		String values = SqlParser
			.verbatim("select name, doc, quote(weight), quote(code), host, mail, +made, +seen from item");
		assertThat(Sql.rows(node.url(), values)).isEqualTo(Sql.rows(fresh, values));
		assertThat(Tool.run("check", node.url()).ok().out()).doesNotContain("convert");
	}

	@Test
	void textsGetTheAlphabeticalOrderUnlessTheUrlKeepsCodePoints() throws Exception {
		writeOld("create table word (w text primary key, code text collate \"C\")",
				"insert into word values ('Zoe', 'Zoe'), ('émile', 'émile'), ('adam', 'adam')");
		assertThat(convert("-o", "unicodeOrder=false").ok().out()).isEqualTo("There is nothing to convert.\n");
		assertThat(Sql.rows(node.url(), "select w from word order by w")).containsExactly("Zoe", "adam", "émile");
		apply();
		assertThat(Sql.rows(node.url(), "select w from word order by w")).containsExactly("adam", "émile", "Zoe");
		assertThat(Sql.rows(node.url(), "select w from word order by code")).containsExactly("Zoe", "adam", "émile");
	}

	@Test
	void namesTheRowsWhoseKeysWouldCollide() throws Exception {
		writeOld(
				"create table item (id int primary key, code char(5) unique, mail citext unique, name text, gone boolean)");
		writeVerbatim("create unique index by_name on item (lower(name)) where not gone");
		writeVerbatim(
				"""
						insert into item values (1, 'AB', 'é@x', 'émile', 0), (2, 'AB ', 'a@x', 'ÉMILE', 1), (3, null, 'É@x', 'Émile', 0),
						(4, null, null, null, 0), (5, 'AB  ', null, null, 0)""");
		assertThat(stopped()).contains("item: 2 rows would repeat the unique key (code) of another",
				"id=2: ('AB') is also the key of the row with id=1",
				"id=5: ('AB') is also the key of the row with id=1",
				"item: 1 row would repeat the unique key (mail) of another",
				"id=3: ('É@x') is also the key of the row with id=1",
				"item: 1 row would repeat the unique index by_name of another",
				"id=3: ('émile') is also the key of the row with id=1");
		writeVerbatim("delete from item where id in (2, 3, 5)");
		apply();
		assertRefused("insert into item (id, name, gone) values (6, 'Émile', false)", "23505");
		assertRefused("insert into item (id, mail) values (6, 'É@x')", "23505");
	}

	@Test
	void namesTheValuesThatHaveNoForm() throws Exception {
		writeOld("create table visit (host inet)");
		writeVerbatim(
				"""
						insert into visit select iif(value in (7, 700, 999), 'nobody', '10.0.0.1') from (with recursive n (value) as
						(values (1) union all select value + 1 from n where value < 1000) select value from n)""");
		assertThat(stopped()).contains("visit.host: its new value can't be calculated for 3 rows (SQLState 22P02)",
				"rowid=7: ", "rowid=700: ", "rowid=999: ");
		assertThat(stopped("--rows", "1")).contains("for at least 2 rows", "rowid=7: ").doesNotContain("rowid=700");
	}

	@Test
	void realLosesNoDigitsUnasked() throws Exception {
		writeOld("create table place (id int primary key, north real)",
				"insert into place values (1, 4.2), (2, 52.52000659)");
		assertThat(stopped()).contains("place.north: 1 row would lose digits",
				"id=2: 52.52000659 would read as 52.520008");
		Sql.execute(node.url(), "alter table place alter north type double precision");
		assertThat(convert().ok().out()).contains("There is nothing to convert");
		assertThat(Sql.rows(node.url(), "select north from place")).containsExactly("4.2", "52.52000659");
	}

	@Test
	void namesTheRowsThatADefinitionWouldRefuse() throws Exception {
		writeVerbatim("""
				create table part (id integer primary key, code text check (code like 'X%'), a int, b int,
					ratio int generated always as (a / b), constraint cheap check (100 / a < 50));
				insert into part values (1, 'Xa', 5, 1), (2, 'xb', 5, 1), (3, 'Xc', 5, 0), (4, 'Xd', 0, 1)""");
		assertThat(stopped()).contains("part.ratio: its new value can't be calculated for 1 row (SQLState 22012)",
				"id=3: ");
		writeVerbatim("delete from part where id = 3");
		assertThat(stopped()).contains("part: the constraint part_code_check would refuse 1 row",
				"id=2: (code) = ('xb')", "part: the constraint cheap can't be calculated for 1 row (SQLState 22012)",
				"id=4: ");
		writeVerbatim("delete from part where id > 1");
		assertThat(apply()).contains("part: the constraint part_code_check gets the rules of PostgreSQL");
		assertRefused("insert into part values (2, 'xb', 5, 1)", "23514");
	}

	@ParameterizedTest
	@CsvSource({ "timestamp, current_timestamp, JSON_Text", "date, current_date, JSON_Text",
			"date, current_date, int" })
	void oldRowsPassACheckOnTheClock(String type, String clock, String other) throws Exception {
		writeVerbatim("create table task (id integer primary key, due %s check (1), doc %s);".formatted(type, other)
				+ "insert into task values (1, '2020-01-01', 1)");
		try (Connection connection = DriverManager.getConnection(node.url())) {
			Statements statements = new Statements(connection);
			statements.runUnchanged("PRAGMA writable_schema = ON");
			statements.run("update sqlite_schema set sql = replace(sql, 'check (1)', 'check (due > " + clock + ")')");
			statements.runUnchanged("PRAGMA writable_schema = RESET");
			statements.run("create table other (n int)");
		}
		assertThat(apply(IN_UTC)).contains("the constraint task_due_check gets the rules of PostgreSQL");
		assertThat(stored("select id from task")).containsExactly("1");
		assertRefused("insert into task values (2, '2020-01-01', null)", "23514");
	}

	@Test
	void definitionThatCannotBeTranslatedStays() throws Exception {
		writeVerbatim("create table odd (code text, check (code > 50))");
		Tool run = convert("--apply").ok();
		assertThat(run.out()).contains("odd: the constraint odd_code_check keeps the rules of an earlier release",
				"Converted");
		assertThat(stored(SCHEMA).getFirst()).contains("code > 50");
	}

	@Test
	void parentsAndChildrenConvertTogetherWithoutTriggers() throws Exception {
		writeVerbatim("create table border (country char(3) references country)");
		writeOld("create table country (code char(3) primary key, changed timestamptz, ref uuid unique)", """
				create table city (id bigserial primary key, country char(3) references country on delete cascade,
				ref uuid references country (ref) on update set null)""", "create table audit (what text)", """
				create function touch() returns trigger as $$ begin new.changed = now(); return new; end $$
				language plpgsql""",
				"create trigger touch before update on country for each row execute function touch()");
		writeVerbatim(
				"""
								insert into country values ('D ', '2020-01-01 00:00:00.000000000Z', 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11');
								insert into border select code from country;
						insert into city select 7, code, ref from country;
								create trigger second after update on country begin insert into audit values ('second'); end;
								create trigger first after update on country begin insert into audit values ('first'); end;
								create trigger gone after delete on city begin insert into audit values ('deleted'); end;
								create trigger came after insert on city begin insert into audit values ('inserted'); end""");
		apply(IN_UTC);
		assertThat(stored("select id, quote(country), city.ref, +changed from city join country on code = country"))
			.containsExactly("7|'D'|a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11|2020-01-01 00:00:00.000000000Z");
		assertThat(stored("select * from audit")).isEmpty();
		assertThat(stored("PRAGMA foreign_key_check")).isEmpty();
		Sql.execute(node.url(), "update country set code = code", "delete from border where country = 'D'",
				"delete from country");
		assertThat(stored("select what from audit order by rowid")).containsExactly("first", "second", "deleted");
	}

	@Test
	void noTriggerGoesOnWritingOldForms() throws Exception {
		writeVerbatim(
				"""
						create table sale (price numeric(6,2));
						create table log (doc JSON_Text, total numeric(6,2));
						create view docs as select doc from log;
						create trigger through instead of insert on docs begin insert into log (doc) values ('[' || new.doc || ',2]'); end;
						create trigger logged after insert on sale begin insert into log values ('[1,2]', round((new.price) * (2), 2)); end""");
		convert("--apply").failed(ExitStatus.FAILED, "log.doc can't be changed beside the trigger logged");
		Sql.execute(node.url(), "drop trigger logged",
				"create trigger logged after insert on sale begin insert into log values ('[1,2]', new.price * 2); end");
		apply();
		Sql.execute(node.url(), "insert into sale values (1)", "insert into docs values ('3')");
		assertThat(stored("select doc from log")).containsExactly("[1, 2]", "[3, 2]");
	}

	@Test
	void tableWithOddNamesAndNoRowId() throws Exception {
		writeVerbatim("""
				create table "o""dd `t" ("a'b" char(3), rowid text, loud text as (upper("a'b") || '!') stored,
				size int as (length(loud)), primary key ("a'b", rowid) on conflict replace) without rowid;
				insert into "o""dd `t" values ('é ', 'r'), ('é', 'r')""");
		assertThat(stopped()).contains("would repeat the unique key (a'b, rowid)", "a'b='é ', rowid='r': 3 becomes 2");
		writeVerbatim("delete from \"o\"\"dd `t\" where size = 2");
		apply();
		assertThat(stored("select * from \"o\"\"dd `t\"")).containsExactly("é|r|É!|2");
	}

	@Test
	void namesTheRowsThatWouldLoseTheirParent() throws Exception {
		writeVerbatim("""
				create table country (code char(3) primary key);
				create table city (id integer primary key, country varchar(3) references country);
				insert into country values ('D '), ('F');
				insert into city values (1, 'F'), (2, 'D '), (3, null)""");
		assertThat(stopped()).contains("city: 1 row would no longer refer to a row of country",
				"id=2: (country) = ('D ')");
	}

	@Test
	void spellingsChangeWhereNothingIsLost() throws Exception {
		writeVerbatim("""
				create table loose (id integer primary key, active boolean, due date, data bytea, price numeric(6,2));
				insert into loose values (1, 'true', '2024-03-01 00:00:00', '\\x00ff', 1.234),
				(2, 'maybe', '2024-03-01 10:00:00', x'01', 2)""");
		assertThat(apply()).contains("loose.active: an old or invalid value stays in 1 row\n    id=2: 'maybe'",
				"loose.due: an old or invalid value stays in 1 row",
				"loose.price: an old or invalid value stays in 1 row");
		assertThat(stored("select +active, +due, hex(data), +price from loose"))
			.containsExactly("1|2024-03-01|00FF|1.234", "maybe|2024-03-01 10:00:00|01|2");
	}

	@Test
	void definitionsThatCompareOrCastTextsFindTodaysValues() throws Exception {
		writeVerbatim(
				"""
						create table seat (n int, active boolean check (active in ('Y', 'N')), size text check (cast(size as integer) < 99));
						create unique index taken on seat (n) where active = 'Y';
						insert into seat values (1, 'Y', '1'), (1, 'N', '2')""");
		apply();
		assertThat(stored("select +active from seat")).containsExactly("1", "0");
		assertRefused("insert into seat values (1, true, '3')", "23505");
		assertRefused("insert into seat values (2, true, '3x')", "22P02");
	}

	@Test
	void numericJsonColumnsKeepTheirTextsAfterwards() throws Exception {
		writeVerbatim("create table setting (a json, b jsonb); insert into setting values ('1.5', '2.5')");
		apply();
		Sql.execute(node.url(), "insert into setting values ('1.10', '2.10')");
		assertThat(Sql.rows(node.url(), "select * from setting")).containsExactly("1.5|2.5", "1.10|2.10");
	}

	@Test
	void timesAreNotGuessed() throws Exception {
		writeOld("create table visit (id int primary key, made timestamp)",
				"insert into visit values (1, '2024-06-01 12:00')");
		String[] zones = { "--time-zone", "Europe/Berlin", "--hibernate-time-zone", "UTC" };
		assertThat(stopped()).contains("--time-zone", "--hibernate-time-zone");
		assertThat(stopped(zones)).contains("Add --attribute visit.made=KIND");
		convert("--attribute", "visit.mode=date").failed(ExitStatus.USAGE, "no such column");
		apply(Stream.concat(Stream.of(zones), Stream.of("--attribute", "*=date", "--attribute", "Visit.made=local"))
			.toArray(String[]::new));
		assertThat(Sql.rows(node.url(), "select made from visit")).containsExactly("2024-06-01 10:00:00");
	}

	@Test
	void previewHasTheTimesOfTheZone() throws Exception {
		writeVerbatim("""
				create table visit (id integer primary key, made timestamp unique);
				insert into visit values (1, '2024-10-27 00:30:00.5Z'), (2, '2024-10-27 01:30:00.5Z')""");
		String[] options = { "--time-zone", "Europe/Berlin", "--hibernate-time-zone", "none", "--attribute",
				"*=local" };
		assertThat(stopped(options)).contains("id=1: '2024-10-27 00:30:00.5Z' becomes '2024-10-27 02:30:00.500000000'",
				"id=2: ('2024-10-27 02:30:00.500000000') is also the key of the row with id=1");
		writeVerbatim("delete from visit where id = 2");
		apply(options);
		assertThat(stored("select +made from visit")).containsExactly("2024-10-27 02:30:00.500000000");
	}

	@Test
	void columnsKeepTheirOwnOrder() throws Exception {
		writeVerbatim(
				"""
						create table part (name text, code char(3) collate binary, loud text collate binary as (upper(name)) stored);
						insert into part values ('a', 'a '), ('B', 'B '), ('é', 'é ')""");
		apply();
		assertThat(Sql.rows(node.url(), "select name from part order by code")).containsExactly("B", "a", "é");
		Sql.execute(node.url(), "insert into part values ('z', 'z')");
		assertThat(Sql.rows(node.url(), "select loud from part order by loud")).containsExactly("A", "B", "Z", "É");
	}

	@Test
	void citextWithoutACollationIsOld() throws Exception {
		writeVerbatim("create table account (mail citext unique); insert into account values ('a@x')");
		apply();
		assertRefused("insert into account values ('A@x')", "23505");
	}

	@Test
	void fullTextIndexFollowsItsTable() throws Exception {
		writeVerbatim("""
				create table note (id integer primary key, doc JSON_Text);
				create virtual table words using fts5(doc, content = note, content_rowid = id);
				insert into note values (1, '"M\\u00fcller"');
				insert into words (words) values ('rebuild')""");
		apply();
		assertThat(stored("select rowid from words('Müller')")).containsExactly("1");
	}

	@Test
	void rowWrittenAfterTheSurveyStopsTheConversion() throws Exception {
		writeVerbatim("""
				create table country (code char(3) primary key check (code like 'X%'));
				create table city (country varchar(3) references country)""");
		Target target = new Target(DqliteUrl.parse(node.url()), null);
		Progress progress = new Progress(new PrintWriter(Writer.nullWriter()), true);
		List<String> before = stored(SCHEMA);
		Survey survey;
		try (Rehearsal rehearsal = Rehearsal.start(); Connection connection = target.connectToRead()) {
			Statements database = new Statements(connection);
			survey = Survey.of(database, rehearsal.plan(database, new OldColumns(false, new TimeOptions(), database)),
					1, progress);
		}
		Map<String, String> failures = Map.of("insert into country values ('x')", "23514",
				"insert into country values ('X'), ('X ')", "23505",
				"insert into country values ('X '); insert into city values ('X ')", "23503");
		for (Map.Entry<String, String> each : failures.entrySet()) {
			writeVerbatim("delete from city; delete from country; " + each.getKey());
			try (Connection connection = target.connectToWrite()) {
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(new Conversion(connection, survey, progress)::run)
					.extracting(SQLException::getSQLState)
					.isEqualTo(each.getValue());
			}
			assertThat(stored(SCHEMA)).isEqualTo(before);
		}
	}

	@Test
	void isRefusedWhileAMemberIsOld() throws Exception {
		writeOld("create table item (name text)");
		try (EarlierEngineProxy earlier = EarlierEngineProxy.withoutForms(node.address())) {
			Tool.run("convert", "--apply", "jdbc:dqlite://" + earlier.address() + "/" + node.database())
				.failed(ExitStatus.FAILED, "Finish the rolling upgrade first");
		}
		assertThat(stored(SCHEMA)).containsExactly("CREATE TABLE item (name text)");
	}

	@Test
	void wrongNameOfADatabaseIsNoSuccess() {
		convert().failed(ExitStatus.FAILED, "Is its name right?");
	}

	@Test
	void rowsOfAnEarlierBackupDoNotGetIntoAConvertedTable(@TempDir Path directory) throws Exception {
		writeOld("create table item (id int primary key, doc jsonb)", "insert into item values (1, '[1,2]')");
		String file = directory.resolve("old.db").toString();
		Tool.run("backup", "--url", node.url(), file).ok();
		apply();
		Sql.execute(node.url(), "delete from item");
		Tool.run("restore", "--url", node.url(), "--missing-rows", "item", file)
			.failed(ExitStatus.FAILED, "stores [doc] in another form");
		Tool.run("restore", "--url", node.url(), "--force", file).ok();
		assertThat(convert().ok().out()).contains("'[1,2]' becomes '[1, 2]'");
	}

}
