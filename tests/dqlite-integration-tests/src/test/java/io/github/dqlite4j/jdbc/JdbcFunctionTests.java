package io.github.dqlite4j.jdbc;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;

/**
 * The scalar functions of JDBC that the metadata lists.
 */
class JdbcFunctionTests extends AbstractMetadataTests {

	private static final double PRECISION = 1e-12;

	static Stream<Call> calls() {
		return Stream.concat(numeric(), others());
	}

	private static Stream<Call> numeric() {
		return Stream.of(call("abs(-5)", 5L), call("acos(1)", 0.0), call("asin(1)", Math.PI / 2),
				call("atan(1)", Math.PI / 4), call("atan2(1, -1)", 3 * Math.PI / 4), call("ceiling(1.2)", 2.0),
				call("ceiling(-1.2)", -1.0), call("cos(0)", 1.0), call("degrees({fn pi()})", 180.0),
				call("exp(1)", Math.E), call("floor(-1.2)", -2.0), call("log(exp(2))", 2.0), call("log10(1000)", 3.0),
				call("pi()", Math.PI), call("power(2, 10)", 1024.0), call("radians(180)", Math.PI),
				call("round(2.345, 2)", 2.35), call("round(1.5)", 2.0), call("round(null, 1)", null),
				call("sign(-3)", -1L), call("sin(0)", 0.0), call("sqrt(2)", Math.sqrt(2)), call("tan(0)", 0.0));
	}

	private static Stream<Call> others() {
		return Stream.of(call("ascii('Abc')", 65L), call("char(65)", "A"), call("char_length('añ ')", 3L),
				call("ifnull(null, 'b')", "b"), call("lcase('AbC')", "abc"), call("ltrim('  a ')", "a "),
				call("octet_length('añ')", 3L), call("replace('aba', 'a', 'x')", "xbx"), call("rtrim(' a  ')", " a"),
				call("soundex('Robert')", "R163"), call("substring('abcd', 2, 2)", "bc"),
				call("substring('abcd', 3)", "cd"), call("ucase('aBc')", "ABC"));
	}

	private static Call call(String text, Object expected) {
		return new Call(text, expected);
	}

	@ParameterizedTest
	@MethodSource("calls")
	void returnsTheValueThatJdbcSpecifies(Call call) throws SQLException {
		assertThat(this.connection.nativeSQL(call.escape())).doesNotContain("{");
		Object value = query("select " + call.escape());
		if (call.expected() instanceof Double expected) {
			assertThat((Double) value).isCloseTo(expected, within(PRECISION));
		}
		else {
			assertThat(value).isEqualTo(call.expected());
		}
	}

	@ParameterizedTest
	@CsvSource({ "curdate(),date", "current_date,date", "curtime(),time", "now(),datetime" })
	void returnsTheCurrentTime(String call, String function) throws SQLException {
		String text = "{fn " + call + "}";
		assertThat(query("select " + text + " between " + function + "('now', '-1 seconds') and " + function
				+ "('now') or " + function + "('now') < " + function + "('now', '-1 seconds')"))
			.isEqualTo(1L);
	}

	@Test
	void testsAllListedFunctions() throws SQLException {
		Set<String> tested = calls().map((call) -> call.text().replaceAll("\\W.*", "").toUpperCase(Locale.ROOT))
			.collect(Collectors.toCollection(TreeSet::new));
		tested.addAll(Set.of("CURDATE", "CURTIME", "NOW"));
		String listed = String.join(",", this.metadata.getNumericFunctions(), this.metadata.getStringFunctions(),
				this.metadata.getTimeDateFunctions(), this.metadata.getSystemFunctions());
		assertThat(listed.split(",")).containsExactlyInAnyOrderElementsOf(tested);
	}

	@Test
	void acceptsOtherFunctionsOfSqlite() throws SQLException {
		assertThat(query("select {fn coalesce(null, {fn ucase('a')})}")).isEqualTo("A");
		execute("create table t (a)", "insert into t values ('a'), ('b')");
		assertThat(query("select {fn count(*)} from t")).isEqualTo(2L);
	}

	@Test
	void acceptsAnyExpressionAsArgument() throws SQLException {
		assertThat(prepared("select ?, {fn ucase(substring(?, ?))}, :name, ?1", "first", "abcd", 3, "named"))
			.isEqualTo("first|CD|named|first");
		assertThat(query("select {fn ucase('a, }' /* , } */ -- )}\n || '{fn x}' )}")).isEqualTo("A, }{FN X}");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{fn ucase('a')", "{d '2026-11-21'", "{fn ucase('a'" })
	void rejectsMalformedEscapes(String escape) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> query("select " + escape))
			.withMessageStartingWith("The JDBC escape ")
			.withMessageContaining("at index 7 ")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("42000"));
	}

	private Object query(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
			assertThat(rows.next()).isTrue();
			return rows.getObject(1);
		}
	}

	private String prepared(String sql, Object... values) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			assertThat(statement.getParameterMetaData().getParameterCount()).isEqualTo(values.length);
			for (int i = 0; i < values.length; i++) {
				statement.setObject(i + 1, values[i]);
			}
			try (ResultSet rows = statement.executeQuery()) {
				int columns = rows.getMetaData().getColumnCount();
				String[] names = new String[columns];
				assertThat(rows.next()).isTrue();
				for (int i = 0; i < columns; i++) {
					names[i] = rows.getString(i + 1);
				}
				return String.join("|", names);
			}
		}
	}

	/**
	 * A call and its result.
	 *
	 * @param text the call without the escape
	 * @param expected the value
	 */
	record Call(String text, Object expected) {

		String escape() {
			return "{fn " + this.text + "}";
		}

	}

}
