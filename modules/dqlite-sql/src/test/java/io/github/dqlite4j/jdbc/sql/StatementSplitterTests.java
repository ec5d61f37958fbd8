package io.github.dqlite4j.jdbc.sql;

import java.io.IOException;
import java.io.Reader;
import java.io.StringReader;
import java.io.UncheckedIOException;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.script.StatementSplitter;
import io.github.dqlite4j.jdbc.internal.script.StatementSplitter.Part;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@link StatementSplitter}, and that the driver agrees with it.
 */
class StatementSplitterTests {

	/**
	 * Split a text that arrives in pieces of a size.
	 */
	static List<Part> split(String text, int size) {
		Reader pieces = new StringReader(text) {

			@Override
			public int read(char[] buffer, int offset, int length) throws IOException {
				return super.read(buffer, offset, Math.min(length, size));
			}

		};
		StatementSplitter splitter = new StatementSplitter(pieces);
		List<Part> parts = new ArrayList<>();
		try {
			for (Part part = splitter.next(); part != null; part = splitter.next()) {
				parts.add(part);
			}
		}
		catch (IOException ex) {
			throw new UncheckedIOException(ex);
		}
		return parts;
	}

	private static List<String> describe(String text) {
		return split(text, 1).stream().map((part) -> part.line() + " " + part.kind() + " " + part.text()).toList();
	}

	private static Stream<String> sent(String text) {
		return SqlParser.parse(text).stream().map((statement) -> statement.sql().replaceAll(" +", " "));
	}

	private static Arguments script(String text, String... statements) {
		return Arguments.of(text, List.of(statements));
	}

	static Stream<Arguments> scripts() {
		String trigger = "create temp trigger t after insert on a begin select case when 1 then 2 end; "
				+ "update b set end = 1; insert into b values (';'); end";
		String call = "create trigger t before update of begin on a for each row execute function f()";
		return Stream.of(script("a 1; a 2;\na\n3;", "a 1", "a 2", "a\n3"), script(";;  ;\n-- nothing\n;"),
				script("a ';', \";\", [;], `;`, 'it''s;';", "a ';', \";\", [;], `;`, 'it''s;'"),
				script("a -- b; c\n, /* d; \n e; */ f;", "a -- b; c\n, /* d; \n e; */ f"),
				script("a 1 - -1, 4 / 2;b;", "a 1 - -1, 4 / 2", "b"), script(trigger + "; b;", trigger, "b"),
				script("explain " + trigger + ";", "explain " + trigger), script(call + "; b;", call, "b"),
				script("create table trigger_log (a); b", "create table trigger_log (a)", "b"),
				script("begin; a; end;", "begin", "a", "end"), script("-- x\ra; -- y\rb;", "a", "b"),
				script("/* see db/*.sql */ a; /* other */ b;", "a", "b"),
				script("/* see db/*.sql */ a '0 */5 *'; b;", "a '0 */5 *'", "b"),
				script("/* see db/*.sql */ a; -- and */x\nb;", "a", "b"),
				script("/* old: /* why */ drop; don't */ a 'x'; b /* c /* d */ e */ f;", "a 'x'", "b f"),
				script("# it's; here\na (b, # c'\nd); // e'\nf 5 # 3;", "a (b, \nd)", "f 5 # 3"),
				script("/*!40101 SET NAMES utf8 */;/*!40000 ALTER TABLE `t` DISABLE KEYS */; /*! Notes */ a;", "a"),
				script("/*!50001 CREATE*/ /*!50001 VIEW v AS a ';' */; b;", "CREATE VIEW v AS a ';'", "b"),
				script("a $$b;'c$$, $x$ $$; $x$; d$$;", "a 'b;''c', ' $$; '", "d$$"),
				script("a E'b\\';\\n\\\\', e'\\303\\xa9\\u20ac''', N'c', b'1'; 'd\\'; e",
						"a 'b'';\n\\', 'é€''', 'c', 1", "'d\\'", "e"));
	}

	@ParameterizedTest
	@MethodSource("scripts")
	void driverAndScriptsSendTheSameStatements(String script, List<String> statements) {
		assertThat(sent(script)).isEqualTo(statements);
		assertThat(split(script, 1).stream().flatMap((part) -> sent(part.text()))).isEqualTo(statements);
		assertThat(split(script, 1)).hasSameSizeAs(statements).isEqualTo(split(script, 1000));
	}

	@ParameterizedTest
	@ValueSource(strings = { "\n", "\r\n", "\r" })
	void lineBreaksMakeNoDifference(String lineBreak) {
		assertThat(describe("-- a\nb 'c\nd';\n.tables\n\ne".replace("\n", lineBreak)))
			.containsExactly("2 STATEMENT -- a\nb 'c\nd'", "4 COMMAND .tables", "6 UNTERMINATED e");
	}

	@Test
	void noMixOfCommentsAndStringsHidesAStatement() {
		List<String> comments = List.of("", "/* db/*.sql */", "/* a /* b; */ c; */", "/* it's */", "-- it's; */\n",
				"-- /*\r", "\n# a */\n", "/*!40101 SET a = 1 */;", "/**/", "/* a\n/* b */ don't;\n*/");
		List<String> values = List.of("1", "'0 */5 *'", "'/*'", "'--'", "$$ */; $$", "E'\\';'", "\"*/\"", "end");
		SplittableRandom random = new SplittableRandom(28);
		for (int round = 0; round < Integer.getInteger("scripts", 2_000); round++) {
			StringBuilder script = new StringBuilder();
			List<String> names = List.of("s1", "s2", "s3", "s4");
			for (String name : names) {
				script.append(comments.get(random.nextInt(comments.size())))
					.append(name + " " + values.get(random.nextInt(values.size())) + ";\n");
			}
			String text = script.toString();
			assertThat(sent(text)).as(text).map((sql) -> sql.substring(0, 2)).isEqualTo(names);
			assertThat(split(text, 7).stream().flatMap((part) -> sent(part.text()))).as(text)
				.isEqualTo(sent(text).toList());
		}
	}

	@Test
	void carriageReturnIsDataAmongLineFeeds() {
		assertThat(describe("a;\nb 'c\r\nd';")).containsExactly("1 STATEMENT a", "2 STATEMENT b 'c\r\nd'");
	}

	@Test
	void delimiterCanBeChanged() {
		assertThat(describe("DELIMITER $$\na; b$$\nc $$\ndelimiter ;\nd;")).containsExactly("2 STATEMENT a; b",
				"3 STATEMENT c", "5 STATEMENT d");
	}

	@ParameterizedTest
	@ValueSource(strings = { "/* b;", "'b;", "$x$ b;", "E'b\\';", "\"b;" })
	void whatIsNeverClosedIsReported(String rest) {
		assertThat(describe("a;\nc\n" + rest)).containsExactly("1 STATEMENT a", "3 UNCLOSED " + rest);
	}

	@ParameterizedTest
	@ValueSource(strings = { "/* note \n create table t (a);", "delete from t /* where a = 1", "select E'\\0'",
			"select E'\\u12'", "select E'\\xff'" })
	void driverRefusesWhatItWouldLose(String sql) {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> StatementGuard.check(SqlParser.parse(sql).get(0)))
			.withMessageContaining(sql.contains("/*") ? "close it" : "escape");
	}

}
