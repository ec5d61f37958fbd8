package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.oracle.ThreeDatabases.column;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that both nodes print, refuse and compare random documents as PostgreSQL does,
 * from a column with the stored form and from an older one.
 */
@Tag("slow")
class JsonbTests {

	private static final int ROUNDS = Integer.getInteger("oracle.cases", 3000) / 10;

	private static final int ROWS = 60;

	@RegisterExtension
	static final ThreeDatabases databases = new ThreeDatabases("");

	private static final Random random = new Random(Long.getLong("oracle.seed", 1));

	@BeforeAll
	static void fill() throws SQLException {
		List<String> documents = Stream.generate(() -> json(3, false)).limit(ROWS).toList();
		for (Connection connection : databases.all()) {
			Sql.execute(connection,
					"create table subject (id int, doc jsonb, old /* no stored form */ jsonb, source text)");
			for (int i = 0; i < ROWS; i++) {
				column(connection, "insert into subject values (?, ?::jsonb, ?::jsonb, ?) returning id", i,
						documents.get(i), documents.get(i), documents.get(i));
			}
		}
	}

	@Test
	void driverAndNodeGiveAnyTextTheSameFormOrError() {
		Set<String> outcomes = new HashSet<>();
		for (int i = 0; i < ROUNDS; i++) {
			String text = (random.nextInt(4) == 0) ? damaged(json(2, true)) : json(4, true);
			agree("select ?::jsonb::text", text);
			List<String> answer = agree("select (? || '')::jsonb::text", text);
			outcomes.add(answer.getFirst().startsWith("!") ? answer.getFirst() : "printed");
		}
		assertThat(outcomes).contains("printed", "!22P02");
	}

	@ParameterizedTest
	@ValueSource(strings = { "#::text", "# || '{\"b\":1e2}'::jsonb", "# -> 'a'", "# ->> 'a'", "# -> 'a' ->> 'b'",
			"# -> 0", "# ->> -1", "# -> 0 -> 0 ->> 0", "# -> 0 ->> 'a'", "# ->> (id % 3 - 1)", "# #> '{0}'",
			"# #>> '{a,0}'", "jsonb_extract_path_text(#, 'b')", "(# -> 'b')::text || ''", "concat(# -> 1, '!')",
			"jsonb_build_object('bb', #, 'a', id, 'bb', # -> 'a')", "jsonb_build_array(#, # ->> 'a')", "to_jsonb(#)",
			"jsonb_strip_nulls(#)", "coalesce(# -> 'a', '{\"b\":1,\"a\":2}')", "md5(#::text)",
			"jsonb_set(#, '{a}', '[1e1]')", "jsonb_set(#, '{a,b}', '1', false)", "jsonb_set(#, '{0,a}', '1')",
			"# #- '{a}'", "# #- '{b,a}'", "(select jsonb_object_agg(key, value) from jsonb_each(#))",
			"(select jsonb_agg(value) from jsonb_array_elements(#))",
			"(select string_agg(value, '|') from jsonb_each_text(#))" })
	void calculatedValuesAgree(String template) {
		for (String name : List.of("doc", "old")) {
			String expression = template.replaceAll("#(?![->])", name);
			for (int id = 0; id < ROWS; id++) {
				agree("select " + expression + " from subject where id = ?", id);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(
			strings = { "select count(distinct #) from subject", "select min(id) from subject group by # order by 1",
					"select count(*) from (select # -> 0 from subject union select # from subject) as u",
					"select count(*) from subject a join subject b on a.# = b.doc",
					"select count(*) from subject a join subject b on a.# -> 'a' = b.#",
					"select count(*) from subject where # in (select source::jsonb -> 0 from subject)",
					"select count(*) from subject where # in ('1.000', '{ }', '[10e-1]')" })
	void equalValuesAgree(String template) {
		for (String name : List.of("doc", "old")) {
			assertThat(agree(template.replace("#", name))).noneMatch((value) -> value.startsWith("!"));
		}
	}

	@Test
	void uniqueKeyRefusesTheSameDocuments() throws SQLException {
		for (Connection connection : databases.all()) {
			Sql.execute(connection, "create table keyed (doc jsonb unique)");
		}
		Set<String> outcomes = new HashSet<>();
		for (int i = 0; i < ROUNDS; i++) {
			outcomes.addAll(agree("insert into keyed values (?::jsonb) returning 1", json(1, true)));
		}
		assertThat(outcomes).containsExactlyInAnyOrder("1", "!23505");
	}

	@Test
	void collationHasOneOrderOnBothNodes() throws SQLException {
		List<String> texts = Stream
			.generate(() -> Stream.generate(() -> oneOf("1", "0", "0", ".", ".", "\"", "\\", ",", "\uFFFD", "😀"))
				.limit(random.nextInt(7))
				.collect(Collectors.joining()))
			.limit(ROUNDS)
			.toList();
		Set<List<String>> orders = new HashSet<>();
		for (Connection connection : databases.ours()) {
			Sql.execute(connection, "create table sorted (id int, doc text)");
			for (int i = 0; i < texts.size(); i++) {
				column(connection, "insert into sorted values (?, ?) returning id", i, texts.get(i));
			}
			orders
				.add(column(connection, "/* verbatim */ select id from sorted order by doc collate dqlite_jsonb, id"));
		}
		assertThat(orders).singleElement().matches((order) -> order.size() == texts.size());
	}

	private static List<String> agree(String query, Object... parameters) {
		List<List<String>> answers = databases.all().stream().map((connection) -> {
			try {
				return column(connection, query, parameters);
			}
			catch (SQLException ex) {
				return List.of("!" + ex.getSQLState());
			}
		}).toList();
		assertThat(answers).as("%s with %s", query, List.of(parameters)).containsOnly(answers.getLast());
		return answers.getLast();
	}

	/**
	 * Return a document.
	 * @param repeats whether an object may have a key twice, which an older column
	 * refuses
	 */
	private static String json(int depth, boolean repeats) {
		int count = random.nextInt(5);
		return switch (random.nextInt((depth > 0) ? 7 : 3)) {
			case 0 -> oneOf("true", "false", "null", string(), string());
			case 1 -> oneOf("1", "1.0", "1.00", "10", "1e1", "10.0", "0", "-0", "0.0", "1.0E7", "100e-2");
			case 2 -> oneOf("", "-") + oneOf("0", "7", "120", "9007199254740993") + oneOf("", ".0", ".050", ".25")
					+ oneOf("", "", "e0", "E+2", "e-1", "e-07", "e25");
			case 3, 4 -> Stream.generate(() -> json(depth - 1, repeats))
				.limit(count)
				.collect(Collectors.joining(oneOf(",", " ,\t"), oneOf("[", "[ "), oneOf("]", "\r\n]")));
			default -> (repeats ? Stream.generate(JsonbTests::string)
					: Stream.generate(() -> '"' + oneOf("a", "b", "bb", "é", "", "\\n") + '"').distinct())
				.limit(count)
				.toList()
				.stream()
				.map((key) -> key + oneOf(":", ": ", " :\n") + json(depth - 1, repeats))
				.collect(Collectors.joining(oneOf(",", ", "), oneOf("{", " {"), "}"));
		};
	}

	private static String string() {
		return Stream
			.generate(() -> oneOf("a", "b", "\\u0061", "Z", "1.0", "é", "\\u00E9", "€", "\uFFFD", "😀",
					"\\ud83d\\uDE00", "\\\"", "\\\\", "\\/", "\\n", "\\u000a", "\\u001F", "\\b", "\\u007f", " ", "#"))
			.limit(random.nextInt(4))
			.collect(Collectors.joining("", "\"", "\""));
	}

	/**
	 * Return a text with one fault, which may leave it valid.
	 */
	private static String damaged(String text) {
		int[] characters = text.codePoints().toArray();
		int place = random.nextInt(characters.length);
		return new String(characters, 0, place)
				+ oneOf("", ",", ":", "]", "}", "\"", "\\", "0", ".", "-", "\n", "x", "\\u0000", "\\ud83d", "\\ude00")
				+ new String(characters, place + 1, characters.length - place - 1);
	}

	private static String oneOf(String... choices) {
		return choices[random.nextInt(choices.length)];
	}

}
