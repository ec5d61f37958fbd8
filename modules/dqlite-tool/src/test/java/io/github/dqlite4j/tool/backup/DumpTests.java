package io.github.dqlite4j.tool.backup;

import java.io.IOException;
import java.nio.charset.Charset;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.OffsetDateTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests with the unchanged output of {@code pg_dump} 15.
 */
class DumpTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final Path DUMP = Path.of("src/test/resources/dumps/shop.sql");

	@Test
	void restoreKeepsRowsAndRules() throws SQLException {
		Tool.run("restore", "--url", node.url("restored"), DUMP.toString()).ok();
		assertShop("restored");
	}

	/**
	 * The options were {@code --clean}, and
	 * {@code --quote-all-identifiers --clean --if-exists --inserts}.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "clean", "quoted" })
	void optionsOfPgDumpGiveTheSameDatabase(String options) throws SQLException {
		String dump = DUMP.resolveSibling("shop-" + options + ".sql").toString();
		Tool.run("restore", "--url", node.url(options), dump).ok();
		assertShop(options);
		Tool.run("restore", "--url", node.url(options), dump).failed(ExitStatus.FAILED, "is not empty");
		assertThat(Sql.rows(node.url(options), "select name from customer where id = 4")).containsExactly("Bo");
	}

	@Test
	void dropMayOnlyFailBeforeTheFirstTableOfARestore(@TempDir Path directory) throws IOException {
		String file = Files.writeString(directory.resolve("drop.sql"), """
				DROP TABLE sales.t;
				CREATE TABLE t (a text);
				DROP TABLE tt;
				""").toString();
		Tool.run("restore", "--url", node.url("drop"), file).failed(ExitStatus.FAILED, "line 3: no such table");
		Tool.run("sql", "--url", node.url("drop"), "-f", file).failed(ExitStatus.FAILED, "line 1");
	}

	@ParameterizedTest
	@CsvSource({ "LATIN1, latin1, Köln", "LATIN2, latin2, Łódź", "WIN1251, windows-1251, Київ", "KOI8R, KOI8-R, Омск",
			"ISO_8859_7, ISO-8859-7, Αθήνα", "SQL_ASCII, latin1, Köln", "UTF8, UTF-16, Köln" })
	void dumpIsReadInTheEncodingOfItsDatabase(String declared, Charset encoding, String city, @TempDir Path directory)
			throws IOException, SQLException {
		String url = node.url("in" + declared.replace("_", ""));
		String file = Files.writeString(directory.resolve("dump"), """
				SET client_encoding = '%s';
				CREATE TABLE public.city (name text);
				COPY public.city (name) FROM stdin;
				%s
				\\.
				""".formatted(declared, city), encoding).toString();
		Tool.run("restore", "--url", url, file).failed(ExitStatus.FAILED, "--encoding");
		Tool.run("restore", "--url", url, "--encoding", encoding.name(), file).ok();
		assertThat(Sql.rows(url, "select name from city")).containsExactly(city);
	}

	@Test
	void encodingThatContradictsTheDumpIsRefused() {
		Tool.run("restore", "--url", node.url("garbled"), "--encoding", "latin1", DUMP.toString())
			.failed(ExitStatus.FAILED, "Use --encoding UTF-8");
	}

	@Test
	@Tag("slow")
	void shellAndCheckRunIt() throws SQLException {
		Tool.run("sql", "--url", node.url("run"), "-f", DUMP.toString()).ok();
		assertShop("run");
		Tool.run("sql", "--url", node.url("single"), "-1", "-f", DUMP.toString()).ok();
		assertShop("single");
		Tool.run("check", DUMP.toString()).ok();
	}

	@ParameterizedTest
	@ValueSource(strings = { "-- PostgreSQL database dump\n%s-- PostgreSQL database dump complete\n",
			"\uFEFF--\r\n-- PostgreSQL database dump\r\n%s-- PostgreSQL database dump complete\r\n",
			"SET statement_timeout = 0;\nSET standard_conforming_strings = on;\n%s" })
	void decimalsHoldWhatTheyHeldInPostgreSql(String frame, @TempDir Path directory) throws IOException, SQLException {
		String url = node.url("pay" + UUID.randomUUID().toString().substring(0, 8));
		Path file = Files.writeString(directory.resolve("pay.sql"), frame.formatted("""
				CREATE TABLE public.pay (amount numeric(19,4), rate numeric);
				COPY public.pay (amount, rate) FROM stdin;
				123456789012345.6789\t1.50
				\\.
				"""));
		assertThat(Tool.run("restore", "--url", url, file.toString()).ok().err()).doesNotContain("Warning");
		Sql.execute(url, "insert into pay values (1, 2 / 3.0)");
		assertThat(Sql.rows(url, "select * from pay order by amount")).containsExactly("1.0000|0.66666666666666666667",
				"123456789012345.6789|1.50");
	}

	@Test
	void dumpWithAnInvalidValueIsRefusedWithItsStatement(@TempDir Path directory) throws IOException, SQLException {
		String file = Files.writeString(directory.resolve("lax.sql"), """
				SET standard_conforming_strings = on;
				CREATE TABLE t (n numeric, i integer);
				INSERT INTO t VALUES (1.50, CAST('10 kg' AS double precision));
				""").toString();
		for (String keys : List.of("", "?verbatim=true")) {
			Tool run = Tool.run("restore", "--url", node.url("lax") + keys, file).failed(ExitStatus.FAILED, "line 3");
			assertThat(run.err()).contains("Nothing was restored", "22P02", "Statement: INSERT INTO t VALUES (1.50",
					"make the dump again");
		}
		assertThat(Sql.rows(node.url("lax"), "select name from sqlite_schema")).isEmpty();
	}

	@Test
	void scriptForSqliteKeepsItsValuesAndRules(@TempDir Path directory) throws IOException, SQLException {
		String script = """
				BEGIN TRANSACTION;
				CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, code VARCHAR(2) CHECK (code LIKE 'a%'), day DATE);
				INSERT INTO t VALUES(1,'ABC','soon');
				DELETE FROM sqlite_sequence;
				INSERT INTO sqlite_sequence VALUES('t',7);
				COMMIT;
				""";
		String dump = Files.writeString(directory.resolve("a.sql"), "\uFEFFPRAGMA foreign_keys=OFF;\r\n" + script)
			.toString();
		String other = Files.writeString(directory.resolve("b.sql"), script).toString();
		Tool.run("restore", "--url", node.url("dumped"), dump).ok();
		Tool.run("restore", "--url", node.url("written"), other).failed(ExitStatus.FAILED, "-o verbatim=true");
		Tool.run("restore", "--url", node.url("written"), "-o", "verbatim=true", other).ok();
		for (String database : List.of("dumped", "written")) {
			Sql.execute(node.url(database), "insert into t (code) values ('Az')");
			assertThat(Sql.rows(node.url(database), "select * from t")).containsExactly("1|ABC|soon", "8|Az|null");
		}
	}

	@Test
	void dumpOfMySqlKeepsItsTypes(@TempDir Path directory) throws IOException, SQLException {
		String dump = """
				-- MySQL dump 10.13  Distrib 8.0.36, for Linux (x86_64)
				/*!40101 SET @OLD_CHARACTER_SET_CLIENT=@@CHARACTER_SET_CLIENT */;
				/*!40103 SET TIME_ZONE='+00:00' */;
				DROP TABLE IF EXISTS `item`;
				CREATE TABLE `item` (
				  `id` bigint unsigned NOT NULL AUTO_INCREMENT,
				  `price` decimal(30,4) NOT NULL DEFAULT '0.0000',
				  `active` tinyint(1) NOT NULL DEFAULT '1',
				  `size` enum('s','l') DEFAULT NULL,
				  `doc` json DEFAULT NULL,
				  `made` datetime(3) DEFAULT NULL,
				  `changed` timestamp NULL DEFAULT CURRENT_TIMESTAMP ON UPDATE CURRENT_TIMESTAMP,
				  PRIMARY KEY (`id`),
				  KEY `by_size` (`size`)
				) ENGINE=InnoDB AUTO_INCREMENT=9 DEFAULT CHARSET=utf8mb4 COLLATE=utf8mb4_0900_ai_ci;
				LOCK TABLES `item` WRITE;
				/*!40000 ALTER TABLE `item` DISABLE KEYS */;
				INSERT INTO `item` VALUES (1,12345678901234567890.1234,1,'l','{\\"a\\": 1}','2026-01-02 03:04:05.678',NULL);
				UNLOCK TABLES;
				-- Dump completed on 2026-01-02  3:04:05
				""";
		Path file = Files.writeString(directory.resolve("my.sql"), dump);
		Tool.run("restore", "--mysql", "--url", node.url("types"), file.toString()).ok();
		assertThat(Sql.rows(node.url("types"),
				"select price, size, doc ->> 'a' from item where active = 1 and made = '2026-01-02 03:04:05.678'"))
			.containsExactly("12345678901234567890.1234|l|1");
		Files.writeString(file, dump.replace("2026-01-02 03:04:05.678", "0000-00-00 00:00:00"));
		Tool.run("restore", "--mysql", "--url", node.url("zero"), file.toString())
			.failed(ExitStatus.FAILED, "0000-00-00")
			.failed(ExitStatus.FAILED, "Statement: INSERT INTO `item`");
	}

	@Test
	void arraysOfADumpStayArrays(@TempDir Path directory) throws IOException, SQLException {
		String file = Files
			.writeString(directory.resolve("arrays.sql"),
					"""
							CREATE TABLE public.p (tags text[] DEFAULT '{}'::text[] NOT NULL, u uuid[], z timestamp with time zone[]);
							COPY public.p (tags, u, z) FROM stdin;
							{"a \\\\"b",NULL}\t\\N\t{"2026-01-02 02:00:00+00"}
							\\.
							""")
			.toString();
		Tool.run("check", file).ok();
		Tool.run("restore", "--url", node.url("arrays"), file).ok();
		assertThat(Sql.rows(node.url("arrays"),
				"select cardinality(tags) from p where 'a \"b' = any (tags) and z = '{2026-01-02 03:00+01}'"))
			.containsExactly("2");
	}

	@Test
	void aDumpOfMySqlFillsChildrenFirst(@TempDir Path directory) throws IOException, SQLException {
		Path file = Files.writeString(directory.resolve("my.sql"), """
				create table a (b int, foreign key (b) references b (id)); insert into a values (1);
				create table b (id int primary key); insert into b values (1);""");
		Tool.run("restore", "--mysql", "--url", node.url("children"), file.toString()).ok();
		assertThat(Sql.rows(node.url("children"), "select b from a")).containsExactly("1");
		Tool.run("sql", "--mysql", "--url", node.url("children"), "-c", "select 0x00ff")
			.failed(ExitStatus.FAILED, "bytes or a number");
	}

	@Test
	void refusedDumpChangesNothing(@TempDir Path directory) throws IOException, SQLException {
		Sql.execute(node.url("kept"), "create table old (a)");
		String dump = Files.readString(DUMP);
		Map<String, String> reasons = Map.of(dump.substring(0, dump.indexOf("ADD CONSTRAINT")), "it is cut off",
				"create table a (b);\ncreate table c (d text[][]);", "bad.sql, line 2", "PGDMP\1\16\0", "pg_restore -f",
				"-- nothing", "creates no table", "", "no tables");
		for (Map.Entry<String, String> reason : reasons.entrySet()) {
			Path file = Files.writeString(directory.resolve("bad.sql"), reason.getKey());
			Tool.run("restore", "--force", "--url", node.url("kept"), file.toString())
				.failed(ExitStatus.FAILED, reason.getValue());
		}
		assertThat(Sql.rows(node.url("kept"), "select name from sqlite_schema")).containsExactly("old");
	}

	private static void assertShop(String database) throws SQLException {
		try (Connection connection = node.connectTo(database)) {
			assertThat(Sql.rows(connection,
					"select name, hex(photo), prefs from customer where active = true order by id"))
				.containsExactly("Zoë O'Neil|00FF|{\"a\": [1, \"x\\ny\"]}", "tab\tline\r\nslash\\ ${x};||{}");
			try (PreparedStatement query = connection
				.prepareStatement("select zip, credit from customer where ref = ? and created = ?")) {
				query.setObject(1, UUID.fromString("123e4567-e89b-12d3-a456-426614174000"));
				query.setObject(2, OffsetDateTime.parse("2026-01-02T03:04:05.678+02:00"));
				ResultSet row = query.executeQuery();
				assertThat(row.next()).isTrue();
				assertThat(row.getString(1)).isEqualTo("01234");
				assertThat(row.getBigDecimal(2)).isEqualTo("12.50");
			}
			assertThat(Sql.rows(connection, "select state, note from \"order\" order by state")).containsExactly("new|",
					"it's sent|\\.");
			assertThat(Sql.rows(connection, "select id from open_order")).containsExactly("2");
			assertThat(Sql.rows(connection, "select count(*) from line where total = 3.3")).containsExactly("1");
			assertThat(
					Sql.rows(connection, "insert into customer (name) values ('Bo') returning id, length(ref::text)"))
				.as("the ID of a deleted row is not used again")
				.containsExactly("4|36");
			assertThat(Sql.rows(connection, "insert into \"order\" (customer_id) values (4) returning id, ticket"))
				.containsExactly("4|250");
			Sql.execute(connection, "update customer set credit = 1 where id = 4");
			assertThat(Sql.rows(connection, "select id from customer where changed is not null")).containsExactly("4");
			for (String change : new String[] { "\"order\" set state = 'lost'", "\"order\" set customer_id = 9",
					"customer set zip = '1x'", "customer set name = ' '", "customer set kind = 'dog'",
					"customer set email = 'ZOE@example.org'" }) {
				assertThatExceptionOfType(SQLException.class).as(change)
					.isThrownBy(() -> Sql.execute(connection, "update " + change + " where id = 2"))
					.satisfies((ex) -> assertThat(ex.getSQLState()).startsWith("23"));
			}
		}
	}

	@Test
	void scriptsOfMySqlKeepTheirMeaning(@TempDir Path directory) throws IOException, SQLException {
		String file = Files
			.writeString(directory.resolve("my.sql"),
					"""
							-- MySQL dump 10.13
							create table `t'` (email varchar(50) not null unique comment 'it\\'s', code char(2) collate utf8mb4_bin # don't
							) engine=InnoDB; /* don't **/
							alter table `t'` add note text default "a\\n" after code, modify email varchar(60) not null;
							insert into `t'` values ('Ada@x.org', "A'", 'it\\'s;\\n\\\\\\q\\%');
							-- Dump completed
							""")
			.toString();
		Tool.run("restore", "--url", node.url("my"), file).failed(ExitStatus.FAILED, "--mysql");
		Tool.run("restore", "--mysql", "--url", node.url("my"), file).ok();
		Tool.run("sql", "--mysql", "--url", node.url("mine"), "-f", file).ok();
		Tool.run("check", "--mysql", file).ok();
		for (String database : List.of("my", "mine")) {
			assertThat(Sql.rows(node.url(database),
					"select code, note from `t'` where email = 'ada@x.org' and code <> 'a''' and note = upper(note)"))
				.containsExactly("A'|it's;\n\\q\\%");
		}
	}

}
