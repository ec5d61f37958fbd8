package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.oracle.ThreeDatabases.column;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that the regular expressions and digests of both nodes give PostgreSQL's answers.
 */
@Tag("slow")
class RegexAndDigestTests {

	@RegisterExtension
	static final ThreeDatabases databases = new ThreeDatabases("?readTimeout=10m");

	private final Random random = new Random(Long.getLong("seed", 1));

	@ParameterizedTest
	@CsvSource(delimiterString = " => ", quoteCharacter = '`',
			textBlock = """
					regexp_split_to_array(s, ',') => {a,b}
					regexp_split_to_array(s, '') => {a,",",b}
					regexp_split_to_array(s || chr(10) || chr(1) || '"', ',') = array['a', 'b' || chr(10) || chr(1) || '"'] => true
					(regexp_match(s, '^(\\w)'))[1] => a
					regexp_match('Émile Zola', '^(\\w+)( de)? (z)', 'i') => {Émile,NULL,Z}
					regexp_match('abcd', '(a|ab)(c|bcd)(d*)') => {ab,c,d}
					regexp_match(s, 'x') => null
					regexp_match(s, null) => null
					regexp_replace(s, '^(.*),(.*)$', '\\2') => b
					regexp_replace(s, '[ab]', '<\\&>') => <a>,b
					regexp_replace(s, 'A|B', s, 'gi') => a,b,a,b
					regexp_replace(repeat('a', 5000), '(a+)+b|a*', 'x') => x
					md5(replace(s, ',', '') || 'c') => 900150983cd24fb0d6963f7d28e17f72
					regexp_replace('$1$', '\\$', '') => 1$
					regexp_replace('aa', 'a{1,}?', 'b', 'g') => bb
					regexp_replace('shop 123456 x', '\\m\\d{4,}\\M', '', 'g') => `shop  x`
					regexp_replace('a b é_1', '\\y.\\y', '<\\&>', 'g') => <a>< ><b>< >é_1
					regexp_match('cat scat', '[[:<:]](\\w+)[[:>:]]\\s*\\m(s)\\Y') => {cat,s}
					regexp_split_to_array('rock and sand and sea', '\\s*\\yand\\y\\s*') => {rock,sand,sea}
					s ~ '\\Aa\\M.*\\mb\\Z' and s !~ 'a\\Y' and s similar to '%\\yb' and regexp_like(s, '\\mB', 'i') => true
					md5(nullif(s, s)) => null
					left(encode(sha256((replace(s, ',', '') || 'c')::bytea), 'hex'), 16) => ba7816bf8f01cfea
					sha256(convert_to(s, 'UTF8')) = sha256('\\x612c62') => true
					md5('\\x616263'::bytea) => 900150983cd24fb0d6963f7d28e17f72
					""")
	void examples(String expression, String expected) throws SQLException {
		String item = expected.equals("true") ? "(" + expression + ")::text" : expression;
		for (Connection connection : databases.all()) {
			assertThat(column(connection, "select " + item + " from (values ('a,b')) t(s)")).containsExactly(expected);
		}
	}

	@ParameterizedTest
	@CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
			select regexp_match('a', '(a)\\1') => back references
			select regexp_match('a', 'a(?=b)') => lookarounds
			select regexp_replace('a', '\\y', '|', 'g') => at least one character
			select regexp_match('a', '(\\ma|b)') => outside of alternatives
			select 'a' ~ '\\y^a' => Write ^ before
			select 'a' ~ '\\y\\m\\ya' => repeat another
			select ('a' || chr(64976)) ~ '\\ma' => noncharacters
			select regexp_replace('a', '\\ma', chr(64977)) => noncharacters
			select regexp_match('a', '(a)*') => write (?:…)*
			select regexp_match('a', '(a') => syntax
			select regexp_match('a', '[z-a]') => syntax
			select regexp_split_to_array('a', '((((){255}){255}){255}){255}') => size
			select regexp_match('a', 'a', 'g') => flags 'g'
			select regexp_match('a', lower('A')) => a literal or a parameter
			select dqlite_regexp_match('a', x'00') => not a compiled
			create view refused as select regexp_match('a', 'a') => in a definition
			""")
	void refusalsNameTheCause(String sql, String message) {
		for (Connection connection : databases.ours()) {
			assertThatThrownBy(() -> Sql.execute(connection, sql)).isInstanceOf(SQLException.class)
				.hasMessageContaining(message);
		}
	}

	/**
	 * The pattern tries thousands of empty alternatives at each character. These are the
	 * quickest steps, but on a busy machine they outlast the default read timeout.
	 */
	@Test
	void runawayPatternIsEnded() {
		for (Connection connection : databases.ours()) {
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(
						() -> Sql.execute(connection, "select regexp_match(repeat('a', 30000), '(?:(?:|){255}){9}b')"))
				.withMessageContaining("100 million steps")
				.extracting(SQLException::getSQLState)
				.isEqualTo("2201B");
		}
	}

	@Test
	void digestsOfAllLengthsAroundTheBlocksAgree() throws SQLException {
		for (int length = 0; length < 140; length++) {
			byte[] bytes = new byte[length];
			this.random.nextBytes(bytes);
			assertThat(differences(
					"select md5(b) || md5(s) || encode(sha256(b), 'hex') || encode(sha256(convert_to(s, 'UTF8')), 'hex') "
							+ "from (select ?::bytea b, ?::text s) t",
					bytes, text(length)))
				.isEmpty();
		}
	}

	@Test
	void randomPatternsAgree() throws SQLException {
		for (Connection connection : databases.all()) {
			Sql.execute(connection, "create table subject (id int, s text)");
		}
		for (int i = 0; i < 24; i++) {
			assertThat(differences("insert into subject values (?, ?) returning s", i, text(i / 2))).isEmpty();
		}
		List<String> differences = new ArrayList<>();
		for (int i = Integer.getInteger("rounds", 500); i > 0 && differences.size() < 10; i--) {
			String call = oneOf("(s ~ ?)::text", "(s !~* ?)::text", "substring(s from ?)", "regexp_match(s, ?)",
					"regexp_match(s, ?, 'i')", "regexp_split_to_array(s, ?)",
					"regexp_replace(s, ?, '<\\1|\\2|\\&>', 'g')", "regexp_replace(s, ?, '\\\\-\\x\\')");
			differences.addAll(differences("select " + call + " from subject order by id", pattern(2, true)));
			String literal = oneOf("", "^a", "^") + pattern(1, false);
			differences.addAll(differences("select id from subject where s ~ '" + literal + "' order by id"));
		}
		assertThat(differences).isEmpty();
	}

	@Test
	void randomPatternsWithWordBoundariesAgreeOrAreRefused() throws SQLException {
		for (Connection connection : databases.all()) {
			Sql.execute(connection, "create table phrase (id int, s text)");
		}
		for (int i = 0; i < 24; i++) {
			String phrase = text(i / 6) + oneOf("", " ", ", ") + text(i / 4) + oneOf("", " ") + text(i / 8);
			assertThat(differences("insert into phrase values (?, ?) returning s", i, phrase)).isEmpty();
		}
		List<String> differences = new ArrayList<>();
		int rounds = Integer.getInteger("rounds", 500);
		int refused = 0;
		for (int i = 0; i < rounds && differences.size() < 10; i++) {
			String call = oneOf("(s ~ #)::text", "(s !~* #)::text", "substring(s from #)", "regexp_match(s, #)",
					"regexp_split_to_array(s, #)", "regexp_replace(s, #, '<\\1|\\2|\\&>', 'g')",
					"regexp_replace(s, #, '<\\&>', 'g')");
			String pattern = "'" + oneOf("", boundary()) + "' || ? || '" + boundary() + oneOf("", pattern(1, true))
					+ oneOf("", boundary()) + "'";
			try {
				differences
					.addAll(differences("select " + call.replace("#", "(" + pattern + ")") + " from phrase order by id",
							oneOf("", ".", "\\w") + pattern(1, true)));
			}
			catch (SQLFeatureNotSupportedException ex) {
				assertThat(ex.getMessage()).contains("This use of word boundaries");
				refused++;
			}
		}
		assertThat(differences).isEmpty();
		assertThat(refused).isLessThan(rounds * 2 / 3);
	}

	@Test
	void wordBoundaryInAParameterIsRefused() {
		for (Connection connection : databases.ours()) {
			assertThatThrownBy(() -> column(connection, "select 'a' ~ ?", "\\ma"))
				.hasMessageContaining("Write it into the statement");
		}
	}

	@Test
	void eachRowOfABatchHasItsOwnPattern() throws SQLException {
		for (Connection connection : databases.all()) {
			Sql.execute(connection, "create table batched (id int, found text)");
			try (PreparedStatement insert = connection
				.prepareStatement("insert into batched values (?, ('ab' ~ ('^' || ?))::text)")) {
				String[] patterns = { null, "a", "b", null, ".b" };
				for (int i = 0; i < patterns.length; i++) {
					insert.setInt(1, i);
					insert.setString(2, patterns[i]);
					insert.addBatch();
				}
				insert.executeBatch();
			}
			assertThat(column(connection, "select found from batched order by id")).containsExactly("null", "true",
					"false", "null", "true");
		}
	}

	@ParameterizedTest
	@CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
			(s) => s ~ '^ab\\w+$'
			(s) => s ~ '^(ab|cd)'
			(s) => s ~* '^12a'
			(s) => s similar to 'ab%'
			(btrim(s)) => btrim(s) ~ '^ab'
			(n) where s ~ '^[a-z]+$' => n = 1 and s ~ '^[a-z]+$'
			((s ~ 'a|b')) => (s ~ 'a|b') = true
			(regexp_replace(s, '^\\s+', '')) => regexp_replace(s, '^\\s+', '') = 'a'
			""")
	void patternUsesItsIndex(String index, String condition) throws SQLException {
		Connection connection = databases.ours().get(0);
		Sql.execute(connection, "drop table if exists coded", "create table coded (n int, s text, other text)",
				"create index wanted on coded " + index);
		assertThat(String.join("\n", column(connection, "explain select * from coded where " + condition)))
			.contains("SEARCH coded USING INDEX wanted");
	}

	/**
	 * SQL that goes through a text character by character would copy a terabyte here.
	 */
	@ParameterizedTest
	@CsvSource(delimiterString = " => ", quoteCharacter = '`', textBlock = """
			regexp_replace(s, '\\s+', '_', 'g') => é1_
			regexp_replace(s, '[^0-9]', '', 'g') => 1
			reverse(s) => `  1é`
			initcap(s) => `É1  `
			""")
	void longTextIsChanged(String call, String part) throws SQLException {
		for (Connection connection : databases.all()) {
			assertThat(column(connection,
					"select (" + call + " = repeat(?, 250000))::text from (select repeat('é1  ', 250000) s) t", part))
				.containsExactly("true");
		}
	}

	private static List<String> differences(String query, Object... parameters) throws SQLException {
		List<List<String>> answers = new ArrayList<>();
		for (Connection connection : databases.all()) {
			answers.add(column(connection, query, parameters));
		}
		return (answers.stream().distinct().count() == 1) ? List.of() : List.of(query + List.of(parameters) + answers);
	}

	private String pattern(int depth, boolean captures) {
		StringBuilder pattern = new StringBuilder(oneOf("", "", "", "", "", "^"));
		for (int i = this.random.nextInt(3); i >= 0; i--) {
			String times = oneOf("", "", "", "", "*", "+", "?", "*?", "+?", "??", "{2}", "{1,2}", "{1,1}?", "{2,}?",
					"{0}");
			boolean inner = captures && !times.startsWith("*");
			pattern.append((depth > 0 && this.random.nextBoolean())
					? (inner ? oneOf("(", "(", "(?:") : "(?:") + pattern(depth - 1, inner) + ")"
					: oneOf("a", "a", "b", "b", ".", "[ab]", "[^a]", "é", "\\w", "\\W", "\\d", "\\s", "[[:upper:],]"));
			pattern.append(times).append(oneOf("", "", "", "", "", "", "|"));
		}
		return pattern + oneOf("", "", "", "", "", "$");
	}

	private String boundary() {
		return oneOf("\\m", "\\M", "\\y", "\\y", "\\Y");
	}

	private String text(int length) {
		StringBuilder text = new StringBuilder();
		for (int i = 0; i < length; i++) {
			text.append(oneOf("a", "a", "b", "b", oneOf("A", "é", "É", "1", " ", ",", "\n", "\"", "\\", "😀")));
		}
		return text.toString();
	}

	private String oneOf(String... choices) {
		return choices[this.random.nextInt(choices.length)];
	}

}
