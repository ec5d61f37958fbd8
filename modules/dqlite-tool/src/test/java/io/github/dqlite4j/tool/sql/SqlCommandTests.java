package io.github.dqlite4j.tool.sql;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.util.ArrayList;
import java.util.List;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for SQL from the command line, files and standard input.
 */
@Tag("slow")
class SqlCommandTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@TempDir
	private Path directory;

	@BeforeAll
	static void createTable() {
		run("-c", "create table item (id integer primary key, name text, price real, data blob);"
				+ "/* verbatim */ insert into item values (1, 'pen', 1.5, x'00ff'), (2, 'a \"b\", c', null, null), (10, '', 3, 'two\nlines');"
				+ "create index item_name on item (name);")
			.ok();
	}

	private static Tool run(String... args) {
		List<String> all = new ArrayList<>(List.of("sql", "--url", node.url("shop")));
		all.addAll(List.of(args));
		return Tool.run(all.toArray(String[]::new));
	}

	private static List<String> lines(String... args) {
		return run(args).ok().out().lines().toList();
	}

	@Test
	void missingTableOfAnEmptyDatabaseNamesTheOtherDatabases() {
		Tool.run("sql", "--url", node.url("unused"), "-c", "select 1").ok();
		Tool run = Tool.run("sql", "--url", node.url("shpo"), "-c", "select * from item");
		run.failed(ExitStatus.FAILED, "no such table: item");
		assertThat(run.err()).containsPattern("The database 'shpo' is empty.*--database: .*shop")
			.doesNotContain("unused");
		assertThat(run("-c", "select * from nowhere").err()).contains("no such table").doesNotContain("is empty");
	}

	@ParameterizedTest
	@ValueSource(strings = { "table", "line", "csv" })
	void decimalsKeepTheirScale(String mode) {
		String out = Tool.run("sql", "--url", node.url("prices_" + mode), "--mode", mode, "-c",
				"create table p (a numeric(8,2), b numeric(12,10)); insert into p values (12.50, 0.00000001), (3, null); select * from p")
			.ok()
			.out();
		assertThat(out).contains("12.50", "3.00", "0.0000000100");
	}

	@Test
	void explainShowsThePlanAndAnIndexThatWorks() {
		String url = node.url("explained");
		Tool.run("sql", "--url", url, "-c", "create table ticket (id bigint primary key, state text, opened date)")
			.ok();
		String explain = "-- a page\nexplain select * from ticket where state = 'new' order by opened desc limit 20";
		String index = "CREATE INDEX ON \"ticket\" (\"state\", \"opened\");";
		assertThat(Tool.run("sql", "--url", url, "-c", explain).ok().out()).contains("SCAN ticket",
				"Proposed index: " + index);
		assertThat(Tool.run("sql", "--url", url, "-m", "csv", "-c", explain).ok().out()).doesNotContain("Proposed");
		assertThat(Tool.run("sql", "--url", url, "-c", index, "-c", explain).ok().out())
			.contains("SEARCH ticket USING COVERING INDEX ticket_state_opened_idx (state=?)")
			.doesNotContain("Proposed");
	}

	@Test
	void tablesOfVersionsAreListedOnlyForAPattern() {
		String url = node.url("versioned") + "?versions=true";
		Tool.run("sql", "--url", url, "-c", "create table t (id int primary key)", "-c",
				"call dolt_commit('-Am', 'first')")
			.ok();
		assertThat(Tool.run("sql", "--url", url, "-m", "csv", "--no-headers", "-c", ".tables", "-c", ".tables dolt_log")
			.ok()
			.out()
			.lines()).containsExactly("t,table", "dolt_log,view");
	}

	@Test
	void databaseWithVersionsNeedsNoOptionToKeepItsHistory() {
		String url = node.url("tagged");
		Tool.run("sql", "--url", url, "-o", "versions=true", "-c", """
				create table pen (id int primary key); insert into pen values (7);
				call dolt_commit('-Am', 'first'); call dolt_tag('v1')""").ok();
		Tool.run("sql", "--url", url, "-c", "drop table pen cascade").ok();
		assertThat(Tool
			.run("sql", "--url", url, "--read-only", "-m", "csv", "--no-headers", "-c", "select id from pen as of 'v1'")
			.ok()
			.out()
			.lines()).containsExactly("7");
	}

	@Test
	void alignsTables() {
		assertThat(lines("-c", "select * from item")).containsExactly("id | name     | price | data",
				"---+----------+-------+-----------", " 1 | pen      |   1.5 | x'00ff'",
				" 2 | a \"b\", c | NULL  | NULL", "10 |          |   3.0 | two\\nlines", "(3 rows)");
		assertThat(lines("-c", "select 1 as one", "--no-headers")).containsExactly("1", "(1 row)");
		assertThat(lines("-c", "select '漢字' as w, 'x' as n union all select 'ab', 'y'")).contains("漢字 | x", "ab   | y");
		assertThat(run("-c", "select char(27) || '[31m'").ok().out()).contains("\\u001b[31m");
	}

	@Test
	void csvQuotesWhatPsqlTakesForTheEnd() {
		assertThat(lines("-m", "csv", "-c", "select '\\.' as \"\\.\" union all select '\\..'"))
			.containsExactly("\"\\.\"", "\"\\.\"", "\\..");
	}

	@Test
	void csvWarnsOfATextThatPsqlCannotLoad() {
		Logger logger = (Logger) LoggerFactory.getLogger(CsvPrinter.class);
		ListAppender<ILoggingEvent> log = new ListAppender<>();
		log.start();
		logger.addAppender(log);
		try {
			run("-m", "csv", "-c", "select 'a\n\\.' as a, 'a\n\\.\nb' as b").ok();
		}
		finally {
			logger.detachAppender(log);
		}
		assertThat(log.list).singleElement().asString().contains("only \\. and", "dqlite export");
	}

	@Test
	void csvQuotesAndDistinguishesNullFromEmptyText() {
		assertThat(run("-m", "csv", "-c", "select id, name, price, data from item").ok().out())
			.isEqualToNormalizingNewlines(
					"id,name,price,data\n1,pen,1.5,x'00ff'\n2,\"a \"\"b\"\", c\",,\n10,\"\",3.0,\"two\nlines\"\n");
	}

	@Test
	void jsonKeepsTheTypesOfValues() {
		Tool run = run("--json", "-c", "select id, id as id, price, data, 9e999 as inf from item order by 1").ok();
		assertThat(run.json()).hasSize(3);
		assertThat(run.json().get(0).toString())
			.isEqualTo("{\"id\":1,\"id_2\":1,\"price\":1.5,\"data\":\"x'00ff'\",\"inf\":\"Infinity\"}");
		assertThat(run.json().get(1).get("price").isNull()).isTrue();
		assertThat(run("--json", "-c", "select 1 where false").ok().json()).isEmpty();
	}

	@Test
	void printsWideRowsAsLines() {
		assertThat(lines("-m", "line", "-c", "select 1 as a, 'x' as long")).containsExactly("   a = 1", "long = x");
	}

	@Test
	void scriptStopsAtTheFirstErrorAndReportsItsLine() throws Exception {
		Path script = Files.writeString(this.directory.resolve("script.sql"), """
				-- a script
				create table s (x);
				insert into s
				values (1);
				insert into nowhere values (2);
				insert into s values (3);
				""");
		run("-f", script.toString()).failed(ExitStatus.FAILED, "script.sql, line 5").failed(1, "nowhere");
		assertThat(lines("-m", "csv", "--no-headers", "-c", "select x from s")).containsExactly("1");
		run("-c", "drop table s").ok();
		run("-k", "-f", script.toString()).failed(ExitStatus.FAILED, "line 5");
		assertThat(lines("-m", "csv", "--no-headers", "-c", "select x from s")).containsExactly("1", "3");
	}

	@Test
	void transactionSpansStatements() {
		run("-c",
				"create table tx (x); begin; insert into tx values (1); rollback; begin; insert into tx values (2); commit")
			.ok();
		assertThat(lines("-m", "csv", "--no-headers", "-c", "select x from tx")).containsExactly("2");
	}

	@Test
	void supportsVersions() {
		Tool run = Tool.run("sql", "--url", node.url("prices"), "-o", "versions=true", "-m", "csv", "--no-headers",
				"-c",
				"create table price (id integer primary key, euro int); insert into price values (1, 10);"
						+ "call dolt_commit('-Am', 'first'); call dolt_checkout('-b', 'sale'); update price set euro = 8;"
						+ "call dolt_commit('-am', 'cheaper'); call dolt_checkout('main'); select euro from price;"
						+ "call dolt_merge('sale'); select euro from price;"
						+ "call dolt_reset('--hard', 'HEAD~1'); select euro from price");
		assertThat(run.ok().out().lines().filter((line) -> line.length() == 1 || line.length() == 2))
			.containsExactly("10", "8", "0", "10");
	}

	@Test
	void translateShowsAStatementWithoutRunningIt() throws Exception {
		run("-c", "create table fee (amount numeric(8, 2)); insert into fee values (10)").ok();
		assertThat(lines("-c", ".translate delete from fee where amount / 4 > ?; drop table fee")).satisfiesExactly(
				(note) -> assertThat(note).startsWith("-- These steps ran on an empty copy"),
				(note) -> assertThat(note).startsWith("-- those of a table that is created again"),
				(delete) -> assertThat(delete).startsWith("delete from fee where dqlite_divide(amount, 2, 4, 0)"),
				(drop) -> assertThat(drop).matches("DROP TABLE .*fee.*;"));
		run("-c", ".translate delete from fee where 2 @@ 3 = 8").failed(ExitStatus.FAILED, "search words with MATCH");
		assertThat(lines("-c", ".translate delete from fee")).containsExactly("delete from fee;");
		assertThat(lines("-m", "csv", "--no-headers", "-c", "select count(*) from fee; drop table fee"))
			.containsExactly("1");
		run("-c", ".translate").failed(ExitStatus.FAILED, "use .translate SQL");
	}

	@Test
	void translateShowsStepsWhileAnotherConnectionWrites() throws Exception {
		try (Connection other = node.connectTo("steps")) {
			Sql.execute(other, "create type mood as enum ('sad', 'glad')", "create sequence tickets",
					"create table guest (id serial primary key, name text, ticket int default nextval('tickets'))",
					"create index guest_name on guest (name)", "create view names as select name from guest",
					"create virtual table notes using fts5(body)", "insert into guest (name) values (null)");
			List<String> schema = Sql.rows(other, "select sql from sqlite_schema");
			Sql.execute(other, "begin", "insert into guest (name) values ('Ada')");
			assertThat(translate("alter table guest add unique (name), alter name type varchar(9)"))
				.containsSubsequence("Rows can add steps, or fail a check", "DROP TABLE", "name varchar(9)",
						"guest_name");
			assertThat(translate("create table visit (guest int references guest, mood mood, paid boolean)"))
				.contains("'sad', 'glad'", "paid BOOL)");
			assertThat(translate("create table a (n int); alter table a add m numeric(5, 2); select m / 2 from a"))
				.containsSubsequence("create table a", "ADD", "dqlite_divide");
			assertThat(translate("drop sequence tickets cascade")).contains("ticket int)", "DROP SEQUENCE");
			Tool.run("sql", "--url", node.url("steps"), "-c", ".translate alter table guest drop column age")
				.failed(ExitStatus.FAILED, "age");
			Sql.execute(other, "commit");
			assertThat(Sql.rows(other, "select sql from sqlite_schema")).isEqualTo(schema);
			assertThat(Sql.rows(other, "select ticket from guest order by id")).containsExactly("1", "2");
		}
	}

	private static String translate(String sql) {
		return Tool.run("sql", "--url", node.url("steps"), "-c", ".translate " + sql).ok().out();
	}

	@Test
	void translateKnowsTemporaryTablesAndVersions() {
		String out = Tool.run("sql", "--url", node.url("kept") + "?versions=true", "-c", """
				create table price (id int primary key, euro int);
				call dolt_commit('-Am', 'first');
				create temp table draft (n int);
				.translate alter table price alter euro type text; alter table draft add check (n > 0)
				""").ok().out();
		assertThat(out).containsSubsequence("versions of a table are not shown", "euro text", "(n > 0)")
			.doesNotContain("vc_");
	}

	@Test
	void commandsShowTheSchema() throws Exception {
		assertThat(lines("-m", "csv", "--no-headers", "-c", ".tables it%")).containsExactly("item,table");
		assertThat(lines("-m", "csv", "--no-headers", "-c", ".tables ITEM", "-c", ".indexes ITEM"))
			.containsExactly("item,table", "item_name,item");
		assertThat(lines("-c", "\\d item")).containsExactly(
				"CREATE TABLE item (id /* declared key: integer */ INTEGER primary key, name text COLLATE dqlite_unicode, price /* stored form */ real, data blob);",
				"CREATE INDEX item_name on item (name);");
		assertThat(lines("-m", "csv", "--no-headers", "-c", ".indexes item")).containsExactly("item_name,item");
		run("-c", ".schema nothing").failed(ExitStatus.FAILED, ".tables");
		run("-c", ".nonsense").failed(ExitStatus.FAILED, ".help");
		run("-c", ".mode purple").failed(ExitStatus.FAILED, "table, csv, json, line");
		assertThat(run("-c", ".help").ok().out()).contains(".read FILE");
		Path script = Files.writeString(this.directory.resolve("more.sql"),
				".mode csv\n.headers off\nselect 7;\n.quit\nx");
		assertThat(lines("-c", ".read " + script)).containsExactly("7");
		assertThat(run("-c", ".timer on\n.nullvalue none\nselect null").ok().out()).contains("none").contains(" ms");
	}

	@Test
	void readOnlyRejectsWrites() {
		run("--read-only", "-c", "delete from item").failed(ExitStatus.FAILED, "25006");
	}

	@Test
	void streamsALargeResult() {
		Tool run = run("-m", "csv", "-c",
				"with recursive n(i) as (values (1) union all select i + 1 from n where i < 50000) select i from n")
			.ok();
		assertThat(run.out().lines()).hasSize(50_001);
	}

}
