package io.github.dqlite4j.tool.backup;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for backups of tables whose definitions name our functions and collations.
 */
@Tag("slow")
class EngineDefinitionsBackupTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final String TABLES = SqlParser.verbatim(
			"""
					CREATE TABLE person (id INTEGER PRIMARY KEY, name TEXT COLLATE dqlite_unicode UNIQUE,
						mail TEXT COLLATE dqlite_citext CHECK (dqlite_lower(mail) = mail),
						shout TEXT GENERATED ALWAYS AS (dqlite_upper(name)) STORED, code /* stored form */ char(3), old char(3));
					CREATE UNIQUE INDEX by_lower ON person (dqlite_lower(name));
					CREATE INDEX by_mail ON person (mail) WHERE dqlite_reverse(mail) GLOB 'x@*';
					INSERT INTO person (name, mail, code, old) VALUES ('Zoë', 'z@x', 'z', 'z '), ('émile', 'é@x', 'e', 'e '),
						('Adam', NULL, NULL, NULL)""");

	private static final String SCHEMA = "SELECT sql FROM sqlite_schema WHERE tbl_name = 'person' ORDER BY name";

	@TempDir
	private Path directory;

	private Path backUp() throws SQLException {
		Sql.execute(node.url(), TABLES);
		Path file = this.directory.resolve("app #1?.db");
		assertThat(Tool.run("backup", "--url", node.url(), file.toString()).ok().err()).isEmpty();
		return file;
	}

	@Test
	void plainSqliteReadsEveryRow() throws Exception {
		try (Connection plain = DriverManager.getConnection("jdbc:sqlite:" + backUp().toUri())) {
			assertThat(Sql.rows(plain, "SELECT * FROM person")).containsExactly("1|Zoë|z@x|ZOË|z|z ",
					"2|émile|é@x|ÉMILE|e|e ", "3|Adam|null|ADAM|null|null");
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.rows(plain, "PRAGMA integrity_check"))
				.withMessageContaining("dqlite_");
		}
	}

	@Test
	void restoreKeepsTheDefinitionsAndMarks() throws Exception {
		Path file = backUp();
		String copy = node.url(node.database() + "_copy");
		Sql.execute(copy, "CREATE TABLE replaced (n int)");
		assertThat(Tool.run("restore", "--force", "--url", copy, file.toString()).ok().err()).isEmpty();
		assertThat(Sql.rows(copy, SCHEMA)).isEqualTo(Sql.rows(node.url(), SCHEMA));
		assertThat(Sql.rows(copy, SqlParser.verbatim("SELECT shout, quote(old) FROM person ORDER BY name")))
			.containsExactly("ADAM|NULL", "ÉMILE|'e '", "ZOË|'z '");
	}

	@Test
	void checkOnTheClockDoesNotJudgeRestoredRows() throws Exception {
		Sql.execute(node.url(), "CREATE TABLE task (id int PRIMARY KEY, due timestamptz CHECK (due > now()))",
				SqlParser.verbatim("INSERT /* recheck */ INTO task VALUES (1, '2020-01-01 00:00:00.000000000Z')"));
		String file = this.directory.resolve("task.db").toString();
		assertThat(Tool.run("backup", "--url", node.url(), file).ok().err()).isEmpty();
		String copy = node.url(node.database() + "_copy");
		assertThat(Tool.run("restore", "--url", copy, file).ok().err()).isEmpty();
		Sql.execute(copy, "DELETE FROM task");
		Tool.run("restore", "--url", copy, "--missing-rows", "task", file).ok();
		assertThat(Sql.rows(copy, "SELECT id FROM task")).containsExactly("1");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(copy, "INSERT INTO task VALUES (2, '2020-01-01')"))
			.withMessageContaining("task_due_check");
	}

	@Test
	void dumpIsTranslatedForAClusterWithoutTheFunctions() throws Exception {
		Path dump = Files.writeString(this.directory.resolve("dump.sql"),
				"CREATE TABLE word (w text UNIQUE); INSERT INTO word VALUES ('a'), ('B');");
		try (EarlierEngineProxy earlier = EarlierEngineProxy.withoutForms(node.address())) {
			Tool restore = Tool.run("restore", "--url", "jdbc:dqlite://" + earlier.address() + "/" + node.database(),
					dump.toString());
			assertThat(restore.ok().out()).containsPattern("checksum_verified: +false");
		}
		assertThat(Sql.rows(node.url(), "SELECT w FROM word ORDER BY w")).containsExactly("B", "a");
	}

	@Test
	void checkAndExportReadTheFile() throws Exception {
		Path file = backUp();
		assertThat(Tool.run("check", file.toString()).ok().out()).contains("Tables: 1, rows: 3");
		Path script = this.directory.resolve("export.sql");
		Tool.run("export", "--backup", file.toString(), script.toString()).ok();
		assertThat(Files.readString(script)).contains("2\témile\té@x\te\te \n").doesNotContain("dqlite_unicode");
	}

	@Test
	void checkFindsDamageInAnIndexWithOurCollation() throws Exception {
		Path file = this.directory.resolve("damaged.db");
		Content.create(file, "CREATE TABLE t (a TEXT UNIQUE)", "INSERT INTO t VALUES ('a'), ('B'), ('c'), ('D')",
				"PRAGMA writable_schema = ON",
				"UPDATE sqlite_schema SET sql = 'CREATE TABLE t (a TEXT COLLATE dqlite_unicode UNIQUE)' WHERE name = 't'");
		Tool.run("restore", "--url", node.url(), file.toString()).failed(ExitStatus.FAILED, "is damaged");
	}

	/**
	 * The engine and Java must sort such texts alike, or the backup would seem damaged.
	 */
	@Test
	void textsThatAreNoUnicodeDoNotFailTheBackup() throws Exception {
		Sql.execute(node.url(), SqlParser.verbatim(
				"""
						CREATE TABLE odd (a TEXT COLLATE dqlite_unicode UNIQUE, b TEXT COLLATE dqlite_citext);
						CREATE INDEX odd_b ON odd (b);
						INSERT INTO odd SELECT CAST(unhex(value) AS TEXT), CAST(unhex(value) AS TEXT) FROM json_each('["ff", "fe",
							"80", "c280", "e9", "c3a9", "61ff", "6100", "610062", "61", "7a", "eda080", "efbfbd", "c0af", "f4908080",
							"c3", "efbfbf", "f09f9098"]')"""));
		Path file = this.directory.resolve("odd.db");
		Tool.run("backup", "--url", node.url(), file.toString()).ok();
		String copy = node.url(node.database() + "_copy");
		Tool.run("restore", "--url", copy, file.toString()).ok();
		String all = SqlParser.verbatim("SELECT hex(a) FROM odd ORDER BY rowid");
		assertThat(Sql.rows(copy, all)).hasSize(18).isEqualTo(Sql.rows(node.url(), all));
	}

	@Test
	void engineWithoutTheFunctionsIsRefusedBeforeAnythingIsWritten() throws Exception {
		Path file = backUp();
		String name = node.database() + "_copy";
		try (EarlierEngineProxy earlier = EarlierEngineProxy.withoutIntroduction(node.address())) {
			Tool.run("restore", "--url", "jdbc:dqlite://" + earlier.address() + "/" + name, file.toString())
				.failed(ExitStatus.FAILED, "Nothing was restored: 'person' in " + file + " needs dqlite_unicode");
		}
		assertThat(Sql.rows(node.url(name), "SELECT name FROM sqlite_schema")).isEmpty();
	}

}
