package io.github.dqlite4j.tool.sql;

import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.Writer;
import java.nio.charset.Charset;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.tool.DqliteTool;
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

/**
 * Tests for the files that the shell reads and writes.
 */
class SavedFilesTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private static final String SCRIPT = """
			.headers off
			/* see db/*.sql */ create table t (a text); -- it's here
			insert into t values ('two
			lines'), ($$ä;'$$);
			COPY public.t (a) FROM stdin;
			.quit\\t;
			\\.
			select a from t""";

	private static final String RESULT = "\"two\nlines\"\nä;'\n.quit\t;\n";

	@TempDir
	private Path directory;

	private static Tool run(String database, String... args) {
		return Tool.run(Stream.concat(Stream.of("sql", "--url", node.url(database), "-m", "csv"), Stream.of(args))
			.toArray(String[]::new));
	}

	private String file(String text, Charset encoding) throws IOException {
		return Files.writeString(this.directory.resolve("saved.sql"), text, encoding).toString();
	}

	@ParameterizedTest
	@CsvSource({ "LF, false", "CR, true", "CRLF, true" })
	void everyFormGivesTheSameResult(String lineBreak, boolean bom) throws IOException {
		String text = (bom ? "\uFEFF" : "") + SCRIPT.replace("\n", lineBreak.replace("CR", "\r").replace("LF", "\n"));
		assertThat(run(lineBreak, "-f", file(text, StandardCharsets.UTF_8)).ok().out()).isEqualTo(RESULT);
	}

	@ParameterizedTest
	@ValueSource(strings = { "windows-1252", "UTF-16", "UTF-16LE", "x-UTF-16LE-BOM" })
	void otherEncodingMustBeNamedBeforeAnythingRuns(Charset encoding) throws IOException {
		String database = encoding.name().replace("-", "");
		String file = file("create table early (a);" + "\n".repeat(100_000) + SCRIPT, encoding);
		run(database, "-f", file).failed(ExitStatus.FAILED, "saved.sql").failed(ExitStatus.FAILED, "--encoding");
		assertThat(run(database, "-f", file, "--encoding", encoding.name()).ok().out()).isEqualTo(RESULT);
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "\uFEFF" })
	void argumentFileIsUtf8(String mark) throws IOException {
		String file = file(mark + "--no-headers # comment\r\n-c \"select 'Köln €\uFFFD'\"\r\n", StandardCharsets.UTF_8);
		assertThat(run("arguments", "@" + file).ok().out()).isEqualTo("Köln €\uFFFD\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { "windows-1252", "UTF-16LE" })
	void argumentFileInAnotherEncodingIsRefused(Charset encoding) throws IOException {
		run("arguments", "@" + file("-c \"select 'Köln'\"", encoding)).failed(ExitStatus.USAGE,
				"save the file as UTF-8");
	}

	@Test
	void csvKeepsNullApartFromTheEmptyTextInEveryColumn() {
		assertThat(run("empty", "--no-headers", "-c", "values (null, '', null), ('', null, '')").ok().out().lines())
			.containsExactly(",\"\",", "\"\",,\"\"");
	}

	@Test
	void nulIsNamed() throws IOException {
		run("nul", "-f", file("select 1;\nselect 'a\0';", StandardCharsets.UTF_8)).failed(ExitStatus.FAILED,
				"saved.sql, line 2: the text has the character NUL (U+0000). Remove it");
	}

	@Test
	void refusedCopyLeavesNoRowsAndRunsNoneAsSql() throws IOException {
		String file = file("""
				create table t (a text unique);
				copy t from stdin;
				1
				1
				;drop table t;
				\\.
				select count(*) n from t;
				/* open
				select 2;""", StandardCharsets.UTF_8);
		Tool run = run("copy", "-k", "-f", file).failed(ExitStatus.FAILED, "line 2: The row in line 4 is refused")
			.failed(ExitStatus.FAILED, "line 8: The comment /* open is never closed");
		assertThat(run.out()).isEqualTo("n\n0\n");
	}

	@Test
	void copyJoinsTheTransactionOfItsScript() throws IOException {
		String file = file("""
				create table t (a text);
				begin;
				copy t from stdin;
				1
				\\.
				select count(*) n from t;
				rollback;
				select count(*) n from t;""", StandardCharsets.UTF_8);
		assertThat(run("joined", "-f", file).ok().out()).isEqualTo("n\n1\nn\n0\n");
	}

	@Test
	void schemaOfAScriptMeansThisDatabase() {
		assertThat(run("schema", "-c", "create schema shop; create table shop.t (a); select a from t").ok().out())
			.isEqualTo("a\n");
	}

	@Test
	void singleTransactionChangesAllOrNothing() {
		run("single", "-1", "-c", "begin; create table t (a); commit;\ndo $$ begin loop\nend $$;")
			.failed(ExitStatus.FAILED, "line 2");
		run("single", "-1", "-c", "create table t (a)").ok();
		assertThat(run("single", "-c", "select a from t").ok().out()).isEqualTo("a\n");
	}

	@Test
	void spreadsheetKeepsTextAsText() {
		Tool run = run("sheet", "-c",
				"""
						create table t ("=a" text, n numeric(10, 2), d date, i bigint);
						/* verbatim */ insert into t values ('=1+1', -1.5, '2026-01-02', -7), ('007', null, '@' || 'x', 1234567890123456789),
							('SEPT2', 2, null, 0), ('ä;"b"', 0, null, 0);
						.mode spreadsheet
						select * from t""")
			.ok();
		assertThat(run.out().lines()).containsExactly("\uFEFF\"'=a\",\"n\",\"d\",\"i\"", "\"'=1+1\",-1.5,2026-01-02,-7",
				"\"'007\",,\"'@x\",\"'1234567890123456789\"", "\"'SEPT2\",2,,0", "\"ä;\"\"b\"\"\",0,,0");
	}

	@Test
	void failedOutputFailsTheCommand() {
		run("full", "-c", "create table t (a); insert into t values (1)").ok();
		for (List<String> command : List.of(List.of("sql", "-c", "select a from t; delete from t"),
				List.of("leader"))) {
			PrintWriter closed = new PrintWriter(Writer.nullWriter());
			closed.close();
			StringWriter err = new StringWriter();
			String[] args = Stream.concat(command.stream(), Stream.of("--url", node.url("full")))
				.toArray(String[]::new);
			assertThat(DqliteTool.commandLine().setOut(closed).setErr(new PrintWriter(err)).execute(args)).isOne();
			assertThat(err.toString()).contains("the output can't be written");
		}
		assertThat(run("full", "-c", "select a from t").out()).isEqualTo("a\n1\n");
	}

	@Test
	void undecodedArgumentIsRefused() {
		run("argument", "-c", "select '\uFFFD'").failed(ExitStatus.USAGE, "LC_ALL=C.UTF-8");
	}

	@Test
	@Tag("slow")
	void outputAndArgumentFilesAreUtf8InAnyLocale() throws Exception {
		ProcessBuilder builder = new ProcessBuilder(JavaProcess.command("-cp", System.getProperty("java.class.path"),
				DqliteTool.class.getName(), "sql", "--url", node.url("locale"), "--json",
				"@" + file("-c \"select char(233, 8364) || 'Köln' a\"", StandardCharsets.UTF_8)));
		builder.environment().put("LC_ALL", "C");
		Process process = builder.redirectErrorStream(true).start();
		assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8)).contains("é€Köln");
		assertThat(process.waitFor()).isZero();
	}

}
