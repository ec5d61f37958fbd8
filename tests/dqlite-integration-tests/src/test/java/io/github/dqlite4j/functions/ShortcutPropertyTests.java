package io.github.dqlite4j.functions;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.zone.ZoneOffsetTransition;
import java.util.Arrays;
import java.util.List;
import java.util.TimeZone;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.type.TemporalText;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the engine's shortcuts change no answer and no error. Those of the
 * development node are always NULL, so it runs the general SQL behind them. The rows are
 * written verbatim, and so have any spelling.
 */
@Tag("slow")
@RestoresTimeZone
class ShortcutPropertyTests {

	private static final int ROUNDS = Integer.getInteger("rounds", 150);

	private static final AtomicInteger databases = new AtomicInteger();

	@RegisterExtension
	static final BothNodes nodes = new BothNodes();

	private final RandomValues random = new RandomValues(Long.getLong("seed", 1));

	private Connection engine;

	private Connection development;

	@BeforeEach
	void createTable() throws SQLException {
		String database = "shortcuts" + databases.incrementAndGet();
		this.engine = DriverManager.getConnection(nodes.url(true, database));
		this.development = DriverManager.getConnection(nodes.url(false, database));
		for (Connection each : List.of(this.engine, this.development)) {
			Sql.execute(each, "CREATE TABLE t (made timestamp, at timestamptz, day date, doc jsonb, plain json)",
					"/* verbatim */ ALTER TABLE t ADD older jsonb", "INSERT INTO t DEFAULT VALUES");
		}
	}

	@AfterEach
	void close() throws SQLException {
		this.engine.close();
		this.development.close();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			doc ->> 'a'               | 'x'
			lower(doc -> 'a' ->> 'b') | 'x'
			(doc ->> 'a')::int        | 1
			extract(year FROM made)   | 2026
			day - date '2026-03-01'   | 3
			date_trunc('day', made)   | '2026-03-01'
			""")
	void queryFindsTheIndexOfItsExpression(String expression, String value) throws SQLException {
		Sql.execute(this.engine, "CREATE INDEX i ON t ((" + expression + "))");
		assertThat(Sql.rows(this.engine, "EXPLAIN QUERY PLAN SELECT * FROM t WHERE " + expression + " = " + value))
			.anyMatch((step) -> step.contains("SEARCH t USING INDEX i"));
		assertThat(Sql.rows(this.engine, "SELECT sql FROM sqlite_schema")).noneMatch((sql) -> sql.contains("quick"));
	}

	@Test
	void queryFindsAPartialIndexWhoseConditionItImplies() throws SQLException {
		Sql.execute(this.engine, "CREATE INDEX i ON t (day) WHERE doc ->> 'a' IS NOT NULL");
		assertThat(Sql.rows(this.engine, "EXPLAIN QUERY PLAN SELECT * FROM t WHERE doc ->> 'a' = 'x' ORDER BY day"))
			.anyMatch((step) -> step.contains("USING INDEX i"));
	}

	@Test
	void usualValuesGetAnAnswer() throws IOException {
		assertThat(nodes.engine()
			.values("""
					SELECT dqlite_quick_format(?1, NULL, 'DD Mon YYYY"T"hh24:mi:ss IYYY-IW Q'),
					dqlite_quick_field(?1, NULL, 'dow'), dqlite_quick_truncate(?1, NULL, 'week', 'instant'),
					dqlite_quick_has_zone(?1), dqlite_quick_json_text(?2, 'a', 'b'), dqlite_quick_json_text(?2, 'c'),
					dqlite_quick_json_part(?2, 'a'), dqlite_quick_json_has(?2, 'a')""",
					"2027-01-03 14:30:05.000001000Z", "{\"a\": {\"b\": 1.50}}"))
			.containsExactly("03 Jan 2027T14:30:05 2026-53 1", 0L, "2026-12-28 00:00:00.000000000Z", 1L, "1.50", 0L,
					"{\"b\": 1.50}", 1L);
	}

	@Test
	void usualDatesGetAnAnswer() throws IOException {
		assertThat(nodes.engine()
			.values("SELECT dqlite_quick_date(?, x'80000000000702e0'), dqlite_quick_days('2024-03-01', '2023-03-01')",
					"2027-01-03 14:30:05.000001000Z"))
			.containsExactly("2027-01-02", 366L);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTC", "Europe/Berlin", "America/Sao_Paulo", "Australia/Lord_Howe", "Pacific/Apia" })
	void timesAgree(String zone) throws SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		RandomValues r = this.random;
		for (int i = 0; i < ROUNDS; i++) {
			Object time = r.mostly(r.oneOf(r.time(), r.damaged(stored(ZoneId.of(zone)), "0139 TZ+é"),
					stored(ZoneId.of(zone)), stored(ZoneId.of(zone)).substring(0, 10)));
			write("made = ?1, at = ?1, day = ?1", time);
			for (String column : List.of("made", "at", "day")) {
				compare(time, "date_trunc('%s', %s)".formatted(
						r.oneOf("year", "quarter", "month", "week", "day", "hour", "minute", "second", "millisecond"),
						column));
				compare(time, "extract(%s FROM %s)".formatted(r.oneOf("year", "quarter", "month", "week", "day", "hour",
						"minute", "dow", "isodow", "doy", "isoyear"), column));
				compare(time, "to_char(%s, '%s')".formatted(column, pattern()));
			}
			compare(time, "to_char(date_trunc('week', at), 'YYYY-MM-DD HH24')");
			compare(time, "at::date || ''");
			compare(time, (String) r.oneOf("day - date '2026-03-01'", "date '0001-01-01' - day", "at::date - day"));
			compare(time, r.oneOf("made", "at", "day") + " >= timestamp '2000-01-01 00:00'");
			compare(time, "max(at) || ''");
			compare(time, r.oneOf("made", "at") + " < ?", Timestamp.valueOf(near(time)));
		}
	}

	/**
	 * Return a stored time, often close to a change of the clocks or of the year.
	 */
	private String stored(ZoneId zone) {
		RandomValues r = this.random;
		Instant any = Instant.parse("1880-01-01T00:00:00Z").plusSeconds(9L * r.below(1 << 30));
		ZoneOffsetTransition change = zone.getRules().nextTransition(any);
		LocalDateTime middle = switch (r.below(4)) {
			case 0 -> LocalDateTime.of((int) r.oneOf(1, 9999, 2000 + r.below(28), 1 + r.below(9999)), 1, 1, 0, 0);
			case 1 -> LocalDateTime.ofInstant(any, ZoneOffset.UTC);
			default -> LocalDateTime.ofInstant((change != null) ? change.getInstant() : any, ZoneOffset.UTC);
		};
		int span = (int) r.oneOf(2, 8_000, 400_000);
		return TemporalText.of(middle.plusSeconds(r.below(2 * span) - span).withNano(r.below(1_000_000_000)))
				+ r.oneOf("", "Z");
	}

	private LocalDateTime near(Object time) {
		String hour = String.valueOf(time)
			.replaceFirst("^(20\\d\\d-(?:0[1-9]|1[0-2])-(?:0[1-9]|1\\d)) (1\\d).*", "$1T$2:00");
		return hour.matches("20..-..-..T1.:00") && !hour.equals(time)
				? LocalDateTime.parse(hour).plusMinutes(this.random.below(300) - 150)
				: LocalDateTime.of(2000, 1, 1, 0, 0);
	}

	private String pattern() {
		RandomValues r = this.random;
		return Stream
			.generate(() -> (r.below(6) > 0)
					? r.oneOf("YYYY", "MM", "DD", "HH24", "MI", "SS", "IYYY", "IW", "Q", "Mon", "yyyy", "mm", "dd",
							"iw", "-", " ", "\"Q é\"")
					: r.oneOf("D", "d", "SS", "Y", "I", "W", "FM", "Month", "MON", "mM", "é", "HH", "MS", "OF"))
			.limit(r.below(5))
			.map(String::valueOf)
			.collect(Collectors.joining());
	}

	@Test
	void documentsAgree() throws SQLException {
		RandomValues r = this.random;
		for (int i = 0; i < 3 * ROUNDS; i++) {
			Object document = r.mostly(r.damaged((r.below(4) > 0) ? object(2) : json(2), "[]{},:\"'\\0-.e\t/"));
			write("doc = ?1, plain = ?1, older = ?1", document);
			for (String column : List.of("doc", "plain", "older")) {
				compare(document, "%s ->> '%s'".formatted(column, key()));
				compare(document, "%s -> '%s' ->> ?".formatted(column, key()), key());
			}
			Object column = r.oneOf("doc", "older");
			compare(document, "jsonb_extract_path_text(%s, '%s', ?)".formatted(column, key()), key());
			compare(document, "json_extract_path_text(plain, ?)", key());
			compare(document, "jsonb_exists(%s, ?)".formatted(column), key());
			compare(document, "jsonb_exists(%s -> '%s', '%s')".formatted(column, key(), key()));
			compare(document, "%s -> '%s' @> '%s'".formatted(column, key(), r.oneOf("{}", "[]", "\"a\"", "0", "null")));
		}
	}

	private String key() {
		RandomValues r = this.random;
		return (String) ((r.below(4) > 0) ? r.oneOf("a", "b")
				: r.oneOf("ab", "", "0", "-1", "é", "a.b", "a b", "a\"", "a\\", "$.a", "$", "[0]", "a\n"));
	}

	private String object(int depth) {
		return Stream.generate(() -> string() + this.random.oneOf(":", ": ", " :\n") + json(depth - 1))
			.limit(this.random.below(5))
			.collect(Collectors.joining(", ", "{", "}"));
	}

	private String string() {
		String text = key().replace("\\", "\\\\").replace("\"", "\\\"").replace("\n", "\\n");
		return '"' + ((this.random.below(10) > 0) ? text : text.replace("a", "\\u0061")) + '"';
	}

	private String json(int depth) {
		RandomValues r = this.random;
		return switch (r.below((depth > 0) ? 6 : 3)) {
			case 0 -> string();
			case 1 -> '"' + r.text("ab é😀!#[]", 30) + '"';
			case 2 -> (String) r.oneOf("true", "false", "null", "0", "-0", "-0.0", "-0.5", "1.50", "-12", "1e2",
					"2.5E-1", "12345678901234567890123", "0.1000000000000000000001");
			case 3 ->
				Stream.generate(() -> json(depth - 1)).limit(r.below(4)).collect(Collectors.joining(", ", "[", " ]"));
			default -> object(depth);
		};
	}

	private void write(String assignments, Object value) throws SQLException {
		for (Connection each : List.of(this.engine, this.development)) {
			try (PreparedStatement update = each.prepareStatement("/* verbatim */ UPDATE t SET " + assignments)) {
				update.setObject(1, value);
				update.executeUpdate();
			}
		}
	}

	private void compare(Object stored, String expression, Object... parameters) {
		assertThat(answer(this.engine, expression, parameters))
			.as(() -> expression + " of " + stored + " with " + Arrays.toString(parameters))
			.isEqualTo(answer(this.development, expression, parameters));
	}

	private static String answer(Connection connection, String expression, Object[] parameters) {
		try (PreparedStatement query = connection.prepareStatement("SELECT " + expression + " FROM t")) {
			for (int i = 0; i < parameters.length; i++) {
				query.setObject(i + 1, parameters[i]);
			}
			try (ResultSet row = query.executeQuery()) {
				row.next();
				return (row.getString(1) != null) ? "'" + row.getString(1) : "NULL";
			}
		}
		catch (SQLException ex) {
			return "failure " + ex.getSQLState();
		}
	}

}
