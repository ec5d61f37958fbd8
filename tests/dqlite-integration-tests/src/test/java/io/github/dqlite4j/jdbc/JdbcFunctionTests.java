package io.github.dqlite4j.jdbc;

import java.math.BigDecimal;
import java.sql.Date;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Statement;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.util.Locale;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;

/**
 * Tests for the JDBC escapes of functions, dates and times.
 */
@Tag("slow")
class JdbcFunctionTests extends AbstractMetadataTests {

	private static final double PRECISION = 1e-12;

	static Stream<Call> calls() {
		return Stream.concat(Stream.concat(numeric(), strings()), times());
	}

	private static Stream<Call> numeric() {
		return Stream.of(call("abs(-5)", 5), call("acos(1)", 0.0), call("asin(1)", Math.PI / 2),
				call("atan(1)", Math.PI / 4), call("atan2(1, -1)", 3 * Math.PI / 4),
				call("ceiling(1.2)", new BigDecimal("2")), call("ceiling(-1.2)", new BigDecimal("-1")),
				call("cos(0)", 1.0), call("cot(1)", 1 / Math.tan(1)), call("degrees({fn pi()})", 180.0),
				call("exp(1)", Math.E), call("floor(-1.2)", new BigDecimal("-2")), call("log(exp(2))", 2.0),
				call("log10(1000)", 3.0), call("mod(7, 2)", 1), call("mod(-7, 2)", -1), call("mod(5 + 2, 1 + 1)", 1),
				call("mod(7.5, 2)", new BigDecimal("1.5")), call("mod(9007199254740993, 2)", 1L),
				call("mod(null, 2)", null), call("pi()", Math.PI), call("power(2, 10)", 1024.0),
				call("radians(180)", Math.PI), call("round(2.345, 2)", 2.35), call("round(1250, -2)", 1300.0),
				call("round(1249.0, 1 - 3)", 1200.0), call("round(1.5)", new BigDecimal("2")),
				call("round(null, 1)", null), call("sign(-3)", -1L), call("sin(0)", 0.0), call("sqrt(2)", Math.sqrt(2)),
				call("tan(0)", 0.0), call("ifnull(null, 'b')", "b"), call("user()", ""));
	}

	private static Stream<Call> strings() {
		return Stream.of(call("ascii('Abc')", 65), call("char(65)", "A"), call("char_length('añ ')", 3),
				call("character_length('añ', characters)", 2), call("char_length('añ', octets)", 3),
				call("concat('a', 'b')", "ab"), call("concat(1 + 1, 'b')", "2b"), call("concat('a', null)", null),
				call("insert('abcdef', 2, 3, 'X')", "aXef"), call("insert('abc', 1, 0, 'X')", "Xabc"),
				call("insert('abc', 4, 5, 'X')", "abcX"), call("lcase('AbC')", "abc"), call("left('abc', 2)", "ab"),
				call("left('abc', 0)", ""), call("left('abc', 9)", "abc"), call("left('abc', -1)", ""),
				call("left(null, 1)", null), call("length('ab  ')", 2), call("length(x'c3b10020')", 4),
				call("length('añ ', characters)", 2), call("length('añ ', octets)", 3), call("locate('b', 'abcb')", 2),
				call("locate('x', 'abc')", 0), call("locate('b', 'abcb', 3)", 4), call("locate('a', 'abcb', 2)", 0),
				call("locate('b', 'abcb', 0)", 2), call("locate(null, 'abcb', 2)", null), call("ltrim('  a ')", "a "),
				call("octet_length('añ')", 3), call("position('c' in 'abc')", 3),
				call("position('ñ' in 'añ', characters)", 2), call("position('b' in 'ñb', octets)", 3),
				call("position(('b') in {fn lcase('AB')})", 2), call("repeat('ab', 3)", "ababab"),
				call("repeat('ab', 0)", ""), call("repeat('ab', null)", null), call("repeat(null, 2)", null),
				call("replace('aba', 'a', 'x')", "xbx"), call("right('abc', 2)", "bc"), call("right('abc', 0)", ""),
				call("right('abc', 9)", "abc"), call("right('añb', 2)", "ñb"), call("right('abc', -1)", ""),
				call("right('abc', null)", null), call("rtrim(' a  ')", " a"), call("soundex('Robert')", "R163"),
				call("space(3)", "   "), call("space(0)", ""), call("space(null)", null),
				call("substring('abcd', 2, 2)", "bc"), call("substring('abcd', 3)", "cd"),
				call("substring('abcd', 2, 2, characters)", "bc"), call("ucase('aBc')", "ABC"));
	}

	private static Stream<Call> times() {
		String time = "{ts '2026-11-21 14:30:07.999999999'}";
		return Stream.of(call("dayname({d '2026-11-21'})", "Saturday"), call("dayname(null)", null),
				call("dayname({ts '2026-11-21 23:59:59.999999999'})", "Saturday"), call("dayofmonth(" + time + ")", 21),
				call("dayofweek({d '2026-11-22'})", 1), call("dayofweek({ts '2026-11-21 23:59:59.999999999'})", 7),
				call("dayofyear(" + time + ")", 325), call("extract(year from " + time + ")", 2026),
				call("extract(month from " + time + ")", 11), call("extract(day from " + time + ")", 21),
				call("extract(hour from " + time + ")", 14), call("extract(minute from " + time + ")", 30),
				call("extract(second from " + time + ")", 7), call("hour({t '14:30:07'})", 14),
				call("minute(" + time + ")", 30), call("month(" + time + ")", 11),
				call("monthname({d '2026-01-31'})", "January"), call("monthname({d '2026-12-01'})", "December"),
				call("quarter({d '2026-09-30'})", 3L), call("quarter({d '2026-10-01'})", 4L),
				call("second(" + time + ")", 7), call("year(" + time + ")", 2026), call("year(null)", null));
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
	@CsvSource({ "curdate(),date", "current_date,date", "current_date(),date", "curtime(),time", "current_time(),time",
			"now(),timestamptz", "current_timestamp,timestamptz", "current_timestamp(),timestamptz" })
	void returnsTheCurrentTime(String call, String type) throws SQLException {
		assertThat(query("select {fn " + call + "} = cast(now() as " + type + ")")).isEqualTo(true);
	}

	@Test
	void testsAllListedFunctions() throws SQLException {
		Set<String> tested = calls().map((call) -> call.text().replaceAll("\\W.*", "").toUpperCase(Locale.ROOT))
			.collect(Collectors.toCollection(TreeSet::new));
		tested.addAll(
				Set.of("CURDATE", "CURRENT_DATE", "CURTIME", "CURRENT_TIME", "NOW", "CURRENT_TIMESTAMP", "DATABASE"));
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

	@Test
	void namesTheDatabase() throws SQLException {
		String url = this.metadata.getURL();
		assertThat(query("select {fn database()}")).isEqualTo(url.replaceAll(".*/([^?]*).*", "$1"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "rand(1)", "truncate(1.5, 1)", "difference('a', 'b')", "week({d '2026-11-21'})",
			"timestampadd(SQL_TSI_DAY, 1, {d '2026-11-21'})", "timestampdiff(SQL_TSI_DAY, 1, 2)",
			"convert('1', SQL_INTEGER)", "extract(week from {d '2026-11-21'})", "left('abc')",
			"substring('abc', 1, 2, octets)" })
	void rejectsFunctionsThatTheEngineLacks(String call) {
		assertThatExceptionOfType(SQLFeatureNotSupportedException.class)
			.isThrownBy(() -> query("select {fn " + call + "}"))
			.withMessageStartingWith("The JDBC function " + call.replaceAll("\\W.*", "").toUpperCase(Locale.ROOT));
	}

	@Test
	void parametersKeepTheirPlaces() throws SQLException {
		String sql = "select ?, {fn locate(?, ?, ?)}, {fn repeat(?, ?)}, :name, {fn right({fn insert(?, ?, ?, ?)}, ?)}, ?1";
		assertThat(prepared(sql, "first", "b", "abcb", 3, "xy", 2, "named", "abcdef", 2, 3, "X", 2))
			.isEqualTo("first|4|xyxy|named|ef|first");
		assertThat(prepared("select {fn concat(?, {fn left(?, ?)})}, ?", "a", "bcd", 2, "last")).isEqualTo("abc|last");
	}

	@Test
	void acceptsTemporalParameters() throws SQLException {
		Timestamp midnight = Timestamp.valueOf(LocalDateTime.of(2026, 12, 31, 23, 59, 59, 999_999_999));
		assertThat(prepared("select {fn year(?)}, {fn dayname(?)}, {fn second(?)}", midnight, midnight, midnight))
			.isEqualTo("2026|Thursday|59");
	}

	@Test
	void acceptsAggregatesAndSubqueries() throws SQLException {
		execute("create table t (a text, b int)", "insert into t values ('x,y', 1), ('(}', 2), ('''{fn', 3)");
		assertThat(query("select {fn concat('a, }' /* , } */, -- )}\n '{fn x}' )}")).isEqualTo("a, }{fn x}");
		assertThat(query("select {fn right({fn max(a)}, 1)} from t")).as("an aggregate").isEqualTo("y");
		assertThat(query(
				"select group_concat(r, '') from (select {fn right(row_number() over (order by b), 1)} r from t)"))
			.as("a window function")
			.isEqualTo("123");
		assertThat(query("select count(*) from t where {fn locate(',', \"a\")} in (select 2)")).isEqualTo(1L);
		assertThat(query("select {fn left((select a from t where b in (1, 4)), b)} from t where b = 3"))
			.isEqualTo("x,y");
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '~', textBlock = """
			concat('a', 'b', 'c'); abc
			char(65, 66); AB
			ltrim('xax', 'x'); ax
			rtrim('xax', 'x'); xa
			curdate('2026-11-21', '+1 day'); 2026-11-22
			now('2026-11-21'); 2026-11-21 00:00:00
			ucase('a') || 'b'; Ab""")
	void acceptsTheArgumentsOfSqlite(String call, String expected) throws SQLException {
		assertThat(prepared("select {fn " + call + "}")).isEqualTo(expected);
	}

	@Test
	void currentTimestampCanBeADefault() throws SQLException {
		execute("create table t (a, b text default {fn current_timestamp})", "insert into t (a) values (1)");
		assertThat(query("select b = datetime(b) || '' from t")).isEqualTo(true);
	}

	@Test
	void repeatedArgumentsWorkInABatch() throws SQLException {
		execute("create table t (a, b)");
		try (PreparedStatement insert = this.connection
			.prepareStatement("insert into t values ({fn repeat(?, ?)}, ?)")) {
			for (int i = 1; i <= 3; i++) {
				insert.setString(1, "x");
				insert.setInt(2, i);
				insert.setInt(3, -i);
				insert.addBatch();
			}
			insert.executeBatch();
		}
		assertThat(query("select group_concat(a || b) from t")).isEqualTo("x-1,xx-2,xxx-3");
	}

	static Stream<Call> literals() {
		return Stream.of(call("{ts '2026-11-21 14:30:00'}", Timestamp.valueOf("2026-11-21 14:30:00")),
				call("{ts '2026-11-21 14:30:00.5'}", LocalDateTime.parse("2026-11-21T14:30:00.5")),
				call("{TS '2026-1-5 9:05:00'}", Timestamp.valueOf("2026-1-5 9:05:00")),
				call("{ts '2026-11-21'}", LocalDateTime.parse("2026-11-21T00:00")),
				call("{ts '2026-11-21 14:30:00+01:00'}", OffsetDateTime.parse("2026-11-21T13:30Z")),
				call("{t '14:30:00'}", Time.valueOf("14:30:00")),
				call("{t '14:30:00.25'}", LocalTime.parse("14:30:00.25")),
				call("{t '14:30:00+01:00'}", OffsetTime.parse("14:30+01:00")),
				call("{d '2026-11-21'}", Date.valueOf("2026-11-21")), call("{d '2026-1-5'}", LocalDate.of(2026, 1, 5)));
	}

	@ParameterizedTest
	@MethodSource("literals")
	void literalEqualsTheParameter(Call literal) throws SQLException {
		assertThat(prepared("select " + literal.text() + " = ?", literal.expected())).isEqualTo("t");
	}

	@Test
	void literalEscapeCanHoldAParameter() throws SQLException {
		assertThat(prepared("select {d ?}", LocalDate.of(2026, 1, 5))).isEqualTo("2026-01-05");
	}

	@ParameterizedTest
	@ValueSource(strings = { "{d '2026-02-30'}", "{t '25:00:00'}", "{ts '14:30:00'}", "{t '2026-11-21'}", "{d ''}" })
	void rejectsInvalidLiterals(String escape) {
		assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> query("select " + escape))
			.withMessageContaining(escape)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("22007"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "{fn ucase('a')", "{d '2026-11-21'", "{fn ucase('a'", "{fn concat('a', 'b'}",
			"{fn concat('a', )}", "{fn }" })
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
