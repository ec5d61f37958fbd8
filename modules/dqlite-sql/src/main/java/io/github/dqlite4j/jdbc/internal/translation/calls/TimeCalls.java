package io.github.dqlite4j.jdbc.internal.translation.calls;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.CalendarPattern;
import io.github.dqlite4j.jdbc.internal.functions.CalendarSql;
import io.github.dqlite4j.jdbc.internal.functions.Interval;
import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.functions.TimeFormat;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Arithmetic;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.Intervals;
import io.github.dqlite4j.jdbc.internal.translation.arithmetic.TimeFunctions;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.casts.Coercions;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.time.CalendarTimes;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeShortcuts;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import io.github.dqlite4j.jdbc.internal.values.Zones;

/**
 * The functions of dates and times that SQLite lacks.
 * <p>
 * {@code date_trunc('month', due)} becomes
 * {@code substr(…, 1, 7) || '-01 00:00:00.000000000' …}.
 */
public final class TimeCalls {

	private static final Set<String> UTC = Set.of("UTC", "GMT", "Z", "ETC/UTC", "ETC/GMT");

	private static final int MICROSECONDS = 6;

	private static final List<String> TRUNCATED_UNITS = List.of("year", "quarter", "month", "week", "day", "hour",
			"minute", "second", "millisecond", "microsecond");

	private final Context context;

	private final String name;

	private final List<Value> arguments;

	private final SqlType type;

	TimeCalls(Context context, String name, List<Value> arguments, SqlType type) {
		this.context = context;
		this.name = name.toLowerCase(Locale.ROOT);
		this.arguments = arguments;
		this.type = type;
	}

	/**
	 * Translate a function without arguments, or with the digits after the seconds.
	 */
	public @Nullable Value clock(SystemValue clock) throws SQLException {
		Value reading = ClockSql.read(this.context, clock);
		Value time = this.name.matches("(statement|clock)_timestamp|sysdate")
				? reading.withSql(ClockSql.ofStatement(this.context, reading.sql())) : reading;
		if (this.arguments.isEmpty()) {
			return time;
		}
		Value.Known digits = this.arguments.get(0).known();
		if (this.arguments.size() > 1 || digits == null || !(digits.literal() instanceof Long count)) {
			return null;
		}
		SqlType type = new SqlType(time.kind(), (int) Math.min(count, MICROSECONDS), -1, false);
		return this.context.byPostgresRules(() -> time.derived(Coercions.stored(this.context, time, type, this.name)));
	}

	private String literal(int index, String what) throws SQLException {
		String text = this.arguments.get(index).text();
		if (text == null) {
			throw Unsupported.of(this.name + " with a " + what + " that is not a literal",
					"Write the " + what + " into the statement");
		}
		return text;
	}

	private Value result(String sql) {
		return Value.of(sql, this.type, Form.STORED);
	}

	private String unit() throws SQLException {
		return literal(0, "unit").toLowerCase(Locale.ROOT).replaceFirst("s$", "");
	}

	private String required(@Nullable String sql, String unit) throws SQLException {
		if (sql == null) {
			throw Unsupported.of(this.name + " of '" + unit + "' for this value",
					"Use year, month, day, hour, minute or second");
		}
		return sql;
	}

	/**
	 * Translate {@code extract}, which is exact, or {@code date_part}, which is a double.
	 */
	Value extract() throws SQLException {
		String field = unit();
		Value time = ClockSql.precise(this.context, this.arguments.get(1));
		boolean epoch = field.equals("epoch");
		String general = required((time.interval() != null) ? time.interval().field(field)
				: (time.is(Kind.TIME) && !Set.of("hour", "minute", "second").contains(field)) ? null
						: epoch ? TimeFunctions.epoch(this.context, time)
								: CalendarSql.field(CalendarTimes.wall(this.context, time), field),
				field);
		String sql = TimeShortcuts.field(this.context, time, field, general);
		if (this.name.equals("date_part")) {
			return result("CAST(" + sql + " AS REAL)");
		}
		if (!epoch && !field.equals("second") || time.is(Kind.DATE)) {
			return Value.of("CAST(" + sql + " AS INTEGER)", SqlType.decimal(0), Form.STORED);
		}
		// an epoch has more digits than a double is read with
		return this.context.backend().hasExactDecimals() ? DecimalSql
			.calculate(this.context, Value.of("CAST(round(" + sql + " * 1e6) AS INTEGER)", Kind.INTEGER), "*",
					SqlLiterals.number("0.000001", "0.000001"))
			.softIf(false) : Value.of(sql, SqlType.decimal(MICROSECONDS), Form.STORED);
	}

	Value truncate() throws SQLException {
		return (this.arguments.get(0).text() != null) ? truncate(unit()) : truncateToAnyUnit();
	}

	/**
	 * {@code date_trunc(?, at)} becomes {@code CASE ? WHEN 'year' THEN … END}, so one
	 * translation serves all executions.
	 */
	private Value truncateToAnyUnit() throws SQLException {
		StringBuilder sql = new StringBuilder(
				"CASE ifnull(rtrim(lower(" + this.arguments.get(0).sql() + "), 's'), 0) WHEN 0 THEN NULL");
		for (String unit : TRUNCATED_UNITS) {
			sql.append(" WHEN '").append(unit).append("' THEN ").append(truncate(unit).sql());
		}
		String failure = this.context.backend()
			.failure(SqlState.INVALID_PARAMETER_VALUE,
					"date_trunc got an unknown unit. Use one of " + String.join(", ", TRUNCATED_UNITS));
		return truncate("day").derived(sql + " ELSE " + failure + " END");
	}

	private Value truncate(String unit) throws SQLException {
		Value time = ClockSql.precise(this.context, this.arguments.get(1));
		Value start = truncated(time, unit);
		return start.withSql(TimeShortcuts.truncated(this.context, time, unit, start.sql()));
	}

	private Value truncated(Value time, String unit) throws SQLException {
		String wall = CalendarTimes.wall(this.context, time);
		String sql = required(time.is(Kind.TIME) ? null : CalendarSql.truncated(wall, unit), unit);
		if (time.is(Kind.INSTANT) && Set.of("hour", "minute", "second", "millisecond", "microsecond").contains(unit)) {
			// an hour that the clocks repeat keeps its offset
			String utc = CalendarTimes.utc(this.context, time);
			String minutes = unit.equals("hour") ? "(substr(" + wall + ", 15, 2) * -60000000)" : "0";
			String start = required(CalendarSql.truncated(utc, unit.equals("hour") ? "minute" : unit), unit);
			return Value.of("(" + CalendarSql.plusTime(start, new Interval("0", "0", minutes)) + " || 'Z')",
					Kind.INSTANT);
		}
		return (time.is(Kind.INSTANT) || time.is(Kind.DATE)) ? CalendarTimes.instant(this.context, sql, time)
				: Value.of(sql, Kind.TIMESTAMP);
	}

	/**
	 * Translate {@code AT TIME ZONE}.
	 */
	public Value inZone() throws SQLException {
		Value zone = this.arguments.get(0);
		Value time = ClockSql.precise(this.context, this.arguments.get(1));
		if (time.is(Kind.TIME)) {
			throw Unsupported.of("AT TIME ZONE for a time of day", "Use it with a timestamp");
		}
		if (time.is(Kind.TEXT) && time.known() != null) {
			time = Casts.exactCast(this.context, time, "timestamptz");
		}
		boolean toLocal = time.is(Kind.INSTANT) || time.is(Kind.DATE);
		String from = toLocal ? CalendarTimes.utc(this.context, time) : CalendarTimes.wall(this.context, time);
		if (UTC.contains(String.valueOf(zone.text()).toUpperCase(Locale.ROOT))) {
			return toLocal ? Value.of(from, Kind.TIMESTAMP) : Value.of("(" + from + " || 'Z')", Kind.INSTANT);
		}
		return Value.of("dqlite_shift(" + from + ", " + rules(zone) + (toLocal ? ", 'local')" : ", 'utc')"),
				toLocal ? Kind.TIMESTAMP : Kind.INSTANT);
	}

	private String rules(Value zone) throws SQLException {
		if (zone.known() == null) {
			throw Unsupported.of("AT TIME ZONE with a stored or calculated zone",
					"Write the zone into the statement, or bind it without a cast");
		}
		if (!this.context.backend().convertsTimes()) {
			throw Unsupported.of("AT TIME ZONE " + zone.sql() + " in a definition or on this engine",
					"Use 'UTC' there, or convert the time in the query");
		}
		String literal = zone.text();
		if (literal == null) {
			return this.context.derive(zone, (given) -> zoneTable(TypedText.plain(given).toString()));
		}
		return this.context.slots().constant(zoneTable(literal));
	}

	private static byte[] zoneTable(String zone) throws SQLException {
		if (UTC.contains(zone.toUpperCase(Locale.ROOT))) {
			return Zones.table(ZoneOffset.UTC);
		}
		// PostgreSQL takes an abbreviation for a fixed offset, and +02 for the west
		String id = ZoneId.getAvailableZoneIds()
			.stream()
			.filter((each) -> each.contains("/") && each.equalsIgnoreCase(zone))
			.findFirst()
			.orElse(null);
		if (id == null) {
			throw SqlErrors.data(
					"The time zone " + Quoting.literal(zone)
							+ " is not known. Write 'UTC', or a name such as 'Europe/Berlin'",
					SqlState.INVALID_PARAMETER_VALUE);
		}
		return Zones.table(ZoneId.of(id));
	}

	Value age() {
		Value today = ClockSql.read(this.context, SystemValue.DATE);
		return Intervals.age(this.context, this.arguments.get(this.arguments.size() - 1),
				(this.arguments.size() == 2) ? this.arguments.get(0) : today);
	}

	public Value format() throws SQLException {
		String format = literal(1, "format");
		Value time = this.arguments.get(0);
		String sql = time.kind().isTemporal() ? pattern(time).format(format) : null;
		if (sql == null) {
			throw Unsupported.of("to_char of this value with the format " + Quoting.literal(format),
					"Use a timestamp and the fields that docs/functions.md lists, such as YYYY, MM, Mon, DD, HH24, MI, SS "
							+ "and OF. Put other letters in double quotes, or format the value in the application");
		}
		return result(TimeShortcuts.format(this.context, time, format, sql));
	}

	/**
	 * A date begins at local midnight, and a time without a zone has the offset 0.
	 */
	private CalendarPattern pattern(Value time) {
		String wall = CalendarTimes.wall(this.context, time);
		return new CalendarPattern(wall, time.is(Kind.TIME) ? null
				: () -> time.is(Kind.TIMESTAMP) ? wall : CalendarTimes.utc(this.context, time));
	}

	/**
	 * Translate {@code to_date} and {@code to_timestamp}, and their like in MySQL and H2.
	 */
	public Value parse() throws SQLException {
		Value value = this.arguments.get(0);
		if (this.arguments.size() == 1) {
			return Value.of(Arithmetic.inRange(this.context,
					"(" + CalendarSql.ofEpoch(DecimalSql.number(this.context, value)) + " || 'Z')", this.arguments),
					Kind.INSTANT);
		}
		String format = literal(1, "format");
		TimeFormat parts = this.name.startsWith("to_") ? TimeFormat.of(format)
				: this.name.equals("str_to_date") ? TimeFormat.ofMySql(format) : TimeFormat.ofJava(format);
		if (parts == null || value.known() == null && !parts.isIso()) {
			throw Unsupported.of(this.name + " of this value with the format " + Quoting.literal(format),
					"Write the text like 2026-11-21 14:30:00, and cast it");
		}
		Value text = (value.known() != null) ? Value
			.of(this.context.derive(value, (given) -> parts.read(TypedText.plain(given).toString())), Kind.TEXT)
				: parts.hasDay() ? TimeSql.withValidDay(this.context, value) : value;
		String wall = (parts.hasDay() || value.known() != null) ? CalendarTimes.wall(this.context, text)
				: firstOfMonth(text);
		boolean date = this.name.equals("to_date")
				|| this.name.equals("str_to_date") && parts.smallestUnit().equals("day");
		return date ? Value.of("substr(" + wall + ", 1, 10)", Kind.DATE) : CalendarTimes.instant(this.context,
				parts.isIso() ? required(CalendarSql.truncated(wall, parts.smallestUnit()), format) : wall, text);
	}

	/**
	 * Read a text such as {@code 2026-11}, which may go on with a day.
	 */
	private String firstOfMonth(Value text) throws SQLException {
		Value date = text.derived("(%1$s || iif(%1$s GLOB '*-*-*', '', '-01'))".formatted("(" + text.sql() + ")"));
		return required(CalendarSql.truncated(CalendarTimes.wall(this.context, date), "month"), "month");
	}

	/**
	 * Translate {@code DATEADD(unit, count, time)}, after which a date stays one.
	 */
	Value addUnits() throws SQLException {
		String unit = unit();
		Interval one = Interval.of(BigDecimal.ONE, unit);
		if (one == null) {
			throw Unsupported.of(this.name + " of '" + unit + "'", "Use year, month, day, hour, minute or second");
		}
		return added(this.arguments.get(2), Intervals.times(this.context, one, this.arguments.get(1)));
	}

	/**
	 * Translate MySQL's {@code DATE_ADD} and {@code DATE_SUB}.
	 */
	@Nullable Value addInterval() throws SQLException {
		Interval interval = this.arguments.get(1).interval();
		return (interval != null)
				? added(this.arguments.get(0), interval.times(this.name.equals("date_sub") ? "-1" : "1")) : null;
	}

	private Value added(Value time, Interval interval) {
		Value sum = Intervals.add(this.context, time, interval);
		return (time.is(Kind.DATE) && !interval.hasTime()) ? Value.of("substr(" + sum.sql() + ", 1, 10)", Kind.DATE)
				: sum;
	}

}
