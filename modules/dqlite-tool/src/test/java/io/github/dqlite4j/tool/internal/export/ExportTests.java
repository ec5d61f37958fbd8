package io.github.dqlite4j.tool.internal.export;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.UUID;
import java.util.regex.Pattern;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.Fixtures;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.DqliteTool;
import io.github.dqlite4j.tool.testing.Content;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the command {@code export} that need no PostgreSQL.
 */
class ExportTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final String url = node.url("db" + UUID.randomUUID());

	private Path file;

	@BeforeEach
	void nameFile(@TempDir Path directory) {
		this.file = directory.resolve("app.sql");
	}

	@Test
	void escapesWhatPsqlWouldObey() throws Exception {
		Sql.execute(this.url, "create table t (s text, b bytea, g int generated always as (1) stored, tags text[])",
				"insert into t (s, b, tags) values ('a\n\\.\r\n\\q\t', '\\x00ff', array['NULL', null]), ('\\N', null, '{}'), ('\\x', '', null)");
		export().ok();
		assertThat(rows(this.file)).containsExactly("a\\n\\\\.\\r\\n\\\\q\\t|\\\\x00ff|{\"NULL\",NULL}", "\\\\N|\\N|{}",
				"\\\\x5c78|\\\\x|\\N");
		assertThat(PosixFilePermissions.toString(Files.getPosixFilePermissions(this.file))).isEqualTo("rw-------");
	}

	@Test
	void respellsTheValuesOfEarlierReleases() throws Exception {
		Sql.execute(this.url, "create table t (at timestamptz, day date, n numeric(9, 2), b bytea)",
				SqlParser
					.verbatim("insert into t values ('2026-07-01 12:00:00.000000001', '0000-1-2', 0.1 + 0.2, '\\x00'),"
							+ " ('2026-07-01T12:00', '+999999999-12-31', 1, 'a')"));
		export().failed(1, "--time-zone");
		assertThat(export("--time-zone=Europe/Berlin").ok().err()).contains("Not exported: nanoseconds of t.at");
		assertThat(rows(this.file)).containsExactly("2026-07-01 10:00:00.000000001 Z|0001-01-02 BC|0.3|\\\\x00",
				"2026-07-01 12:00:00|infinity|1|\\\\x61");
	}

	@Test
	void listsAllRefusedColumnsAndKeepsTheOldFile() throws Exception {
		Sql.execute(this.url, "create table sound (n int)",
				"create table t (id int primary key, a text, b text, c date, d text[])", SqlParser.verbatim(
						"insert into t values (7, char(97, 0), char(65533), 'today', null), (8, char(0), cast(x'ff' as text), 20260101, '[\"\\u0000\"]')"));
		Files.writeString(this.file, "old");
		export().failed(1, "use --replace");
		assertThat(export("--replace").failed(1, "Nothing was exported").err()).contains(
				"t.a (rows: 2), first at id = 7: the text has the character U+0000",
				"t.b (rows: 1), first at id = 8: the text is not UTF-8", "t.c (rows: 2)", "t.d (rows: 1)");
		assertThat(this.file).hasContent("old");
		assertThat(this.file.getParent().toFile().list()).containsExactly("app.sql");
		export("--replace", "--exclude=t,typo").failed(2, "[typo]");
		assertThat(export("--replace", "--exclude=public.T", "--json").ok().json().get("not_exported").toString())
			.contains("table t:");
	}

	@ParameterizedTest
	@MethodSource("io.github.dqlite4j.testing.Fixtures#releases")
	void readsTheBackupOfARelease(String release, @TempDir Path directory) throws Exception {
		assertThat(exportBackup(Fixtures.unpack(release, "backup", directory).resolve("app.db")).ok().err())
			.contains("virtual table titles");
		assertThat(rows(this.file)).contains("2|second").anyMatch((row) -> row.contains("12345678.91|Zoë 🐘"));
		assertThat(this.file).content(StandardCharsets.UTF_8)
			.contains("('author', 'id', '3')", "'pooled', '', '', '50', '100', 'true'")
			.doesNotContain("titles_data");
	}

	@Test
	void exportsThePresentRowsOfMain() throws Exception {
		Sql.execute(this.url, "create table vc_fund (id int primary key)", "insert into vc_fund values (9)",
				"create table dolt_orders (id int primary key)", "insert into dolt_orders values (8)");
		Sql.execute(this.url + "?versions=true", "create table t (id int primary key)", "insert into t values (1)",
				"call dolt_commit('-Am', 'First')", "insert into t values (2)", "call dolt_branch('draft')");
		Sql.execute(this.url + "/draft", "insert into t values (3)");
		export("-obranch=draft").failed(2, "main branch");
		assertThat(export().ok().err()).contains("Not exported: commits, tags, other branches");
		assertThat(rows(this.file)).containsExactly("9", "8", "1", "2");
	}

	@ParameterizedTest
	@ValueSource(strings = { Fixtures.THIRD_RELEASE, Fixtures.FOURTH_RELEASE, Fixtures.FIFTH_RELEASE,
			Fixtures.SIXTH_RELEASE, Fixtures.SEVENTH_RELEASE })
	void leavesOutTheHistoryAndAnOpenMerge(String release, @TempDir Path directory) throws Exception {
		exportBackup(Fixtures.unpack(release, "backup", directory).resolve("shop.db")).ok();
		assertThat(Files.readAllLines(this.file)).contains("1\ttea\t11")
			.filteredOn((line) -> line.matches(".*'(vc|dolt)_.*"))
			.isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "vc_q_2024", "dolt_history_notes", "vc_contested", "vc_h_7", "vc_merge",
			"dolt_conflicts_old", "vc_alteration" })
	void exportsATableWhateverItsName(String name) throws Exception {
		Sql.execute(this.url + "?versions=true", "create table t (id int primary key)",
				"call dolt_commit('-Am', 'First')", "create table " + name + " (id int)",
				"insert into " + name + " values (7)");
		export().ok();
		assertThat(rows(this.file)).containsExactly("7");
	}

	@ParameterizedTest
	@ValueSource(strings = { "dolt_log", "vc_head", "vc_format", "vc_commit", "vc_live", "vc_schema", "dolt_ignore" })
	void exportsATableWithANameThatVersionsWouldNeed(String name) throws Exception {
		Sql.execute(this.url, "create table " + name + " (id int)", "insert into " + name + " values (7)");
		export().ok();
		assertThat(rows(this.file)).containsExactly("7");
	}

	@Test
	void refusesWhatIsNoWholeBackup() throws Exception {
		export().failed(1, "has no database");
		Sql.execute(this.url, "create table t as select 'marker' s", "create sequence s");
		Path backup = this.file.resolveSibling("app.db");
		Tool.run("backup", "-u", this.url, backup.toString()).ok();
		export("--backup=" + backup).failed(2, "name one source");
		Tool.run("export", "-u", this.url, "--replace", backup.toString()).failed(1, "is a database");
		Files.delete(DatabaseBackup.sequencesOf(backup));
		exportBackup(backup).failed(1, "Keep the files of a backup together");
		Files.writeString(backup, Files.readString(backup, StandardCharsets.ISO_8859_1).replace("marker", "market"),
				StandardCharsets.ISO_8859_1);
		exportBackup(backup).failed(1, "checksum");
		Files.writeString(backup, "text");
		exportBackup(backup).failed(1, "Nothing was exported: " + backup + " is not a database");
		assertThat(this.file).doesNotExist();
	}

	@Test
	void refusesStandardOutput() {
		Tool.run("export", "-u", this.url, "-").failed(2, "standard output");
	}

	@Test
	void saysThatAScriptIsNoBackup() throws Exception {
		exportBackup(Files.writeString(this.file.resolveSibling("old.sql"), "select 1;")).failed(1,
				"is not a database, so it can't be a backup. Name the main file of a backup");
	}

	@Test
	void textsAreEscapedAcrossBuffersAndBatches() throws Exception {
		Path backup = this.file.resolveSibling("long.db");
		Content.create(backup, "create table t (s text)", """
				with recursive n (i) as (values (0) union all select i + 1 from n where i < 11)
				insert into t select printf('%.*c', 65530 + i, 'x') || char(9, 233, 92) || i from n""");
		exportBackup(backup).ok();
		assertThat(rows(this.file))
			.isEqualTo(IntStream.range(0, 12).mapToObj((i) -> "x".repeat(65530 + i) + "\\té\\\\" + i).toList());
	}

	@Test
	void timesHaveSecondsAndNoZerosAtTheEnd() throws Exception {
		Path backup = this.file.resolveSibling("times.db");
		Content.create(backup, "create table t (at timestamp)",
				"""
						insert into t values ('2026-01-02 10:00'), ('2026-01-02 10:00:10.000000000'), ('0001-01-02 00:00:00.100'),
							('2026-01-02 10:20:30.000120+02:00'), ('0000-01-02 10:00'), ('-Infinity'), ('0044-03-15 bc')""");
		exportBackup(backup).ok();
		assertThat(rows(this.file)).containsExactly("2026-01-02 10:00:00", "2026-01-02 10:00:10",
				"0001-01-02 00:00:00.1", "2026-01-02 10:20:30.00012 +02:00", "0001-01-02 10:00:00 BC", "-Infinity",
				"0044-03-15 bc");
	}

	@Test
	@Tag("slow")
	void streamsMoreThanItsHeap() throws Exception {
		Path backup = this.file.resolveSibling("large.db");
		Content.create(backup, "create table t (s text, b blob)", "insert into t values ('', zeroblob(8000000))",
				"with recursive n (i) as (values (1) union all select i + 1 from n where i < 100000) insert into t select hex(zeroblob(250)), null from n");
		try (JavaProcess tool = JavaProcess.start(this.file.resolveSibling("log"), List.of(),
				List.of("-Xmx32m", "-cp", System.getProperty("java.class.path"), DqliteTool.class.getName(), "export",
						"--backup=" + backup, this.file.toString()))) {
			assertThat(tool.awaitEnd()).contains("100001");
			assertThat(tool.exitStatus()).isZero();
		}
		assertThat(Files.size(this.file)).isGreaterThan(66_000_000);
	}

	private Tool export(String... options) {
		return Tool.run(Stream.concat(Stream.of("export", "-u", this.url, this.file.toString()), Stream.of(options))
			.toArray(String[]::new));
	}

	private Tool exportBackup(Path backup) {
		return Tool.run("export", "--backup=" + backup, this.file.toString());
	}

	/**
	 * Return the data of a script, with bars between the fields.
	 */
	static List<String> rows(Path script) throws IOException {
		return Pattern.compile("(?sm)FROM STDIN;\n(.*?)^\\\\\\.$")
			.matcher(Files.readString(script))
			.results()
			.flatMap((copy) -> copy.group(1).replace('\t', '|').lines())
			.toList();
	}

}
