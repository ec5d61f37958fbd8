package io.github.dqlite4j.jdbc.internal.translation.arithmetic;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.functions.CalendarSql;
import io.github.dqlite4j.jdbc.internal.functions.Interval;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.PrintedSql;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Divisors;
import io.github.dqlite4j.jdbc.internal.translation.time.CalendarTimes;
import io.github.dqlite4j.jdbc.internal.translation.time.ClockSql;
import org.jspecify.annotations.Nullable;

/**
 * Calculates with intervals. The engine has no such values, so one that is neither added
 * to a time, compared, sorted, selected nor taken apart is refused.
 * <p>
 * Without {@link TimeFunctions}, {@code made + interval '1 day'} becomes
 * {@code … date(substr(…, 1, 10), '1 days') || substr(…, 11, 19) …}: the date moves, and
 * the time of day keeps all its digits.
 */
public final class Intervals {

	/**
	 * The SQL of an interval, which must not remain in a statement.
	 */
	private static final String LEFT_OVER = "dqlite_interval_as_a_value";

	private static final String NO_VALUE = "An interval is not a value here, and a time can't be calculated with as a number. Add the interval to a time, "
			+ "compare it with another one, or take extract(epoch FROM …) of it";

	private Intervals() {
	}

	public static void requireNoneLeft(String sql) throws SQLException {
		if (PrintedSql.has(sql, LEFT_OVER)) {
			throw SqlErrors.syntax(NO_VALUE, SqlState.UNDEFINED_FUNCTION);
		}
	}

	private static Value of(Interval interval) {
		return Value.of(LEFT_OVER, interval);
	}

	/**
	 * Translate the cast of a value to an interval.
	 */
	public static Value cast(Context context, Value value) throws SQLException {
		if (value.interval() != null
				|| value.is(Kind.NULL) && value.known() != null && value.known().parameter() == 0) {
			return value;
		}
		if (value.known() == null) {
			throw Unsupported.of("A cast of a calculated or stored text to an interval",
					"Multiply instead: n * interval '1 day'");
		}
		String literal = value.text();
		return of((literal != null) ? parse(literal) : new Interval(part(context, value, Interval::months),
				part(context, value, Interval::days), part(context, value, Interval::microseconds)));
	}

	/**
	 * Translate the cast of {@code n || ' days'}.
	 * @param unit one such unit
	 */
	public static Value ofUnits(Context context, Interval unit, Value count) throws SQLException {
		return of(times(context, unit, count));
	}

	private static String part(Context context, Value parameter, Function<Interval, String> part) throws SQLException {
		return context.derive(parameter, (given) -> Long.valueOf(part.apply(parse(TypedText.plain(given).toString()))));
	}

	private static Interval parse(String text) throws SQLException {
		Interval interval = Interval.parse(text);
		if (interval == null) {
			throw SqlErrors.data(
					"The text '" + SqlErrors.shorten(text)
							+ "' is not an interval that the driver reads. Write it like '1 year 2 days 03:00:00'",
					SqlState.INVALID_DATETIME_FORMAT);
		}
		return interval;
	}

	/**
	 * Return the interval that a value is, or that a literal spells.
	 */
	private static @Nullable Interval interval(Value value) {
		String text = value.text();
		return (text != null) ? Interval.parse(text) : value.interval();
	}

	/**
	 * Translate an operation, if it has an interval.
	 */
	static @Nullable Value calculate(Context context, Value left, String operator, Value right) throws SQLException {
		Interval first = left.interval();
		Interval second = (first != null || left.kind().isTemporal() && !left.is(Kind.DATE)) ? interval(right)
				: right.interval();
		if (first == null && second == null) {
			return null;
		}
		if (second != null && (operator.equals("+") || operator.equals("-"))) {
			Interval signed = operator.equals("-") ? second.times("-1") : second;
			return (first != null) ? of(first.plus(signed)) : add(context, left, signed);
		}
		if (first != null && second == null) {
			return switch (operator) {
				case "+" -> add(context, right, first);
				case "*" -> of(times(context, first, right));
				case "/" -> of(times(context, first, Value.of("1.0 / ("
						+ Divisors.checked(context, left.withSql("1"), "/", right, DecimalSql.number(context, right))
						+ ")", Kind.DOUBLE)));
				default -> Value.of(LEFT_OVER, Kind.UNKNOWN);
			};
		}
		return (second != null && first == null && operator.equals("*")) ? of(times(context, second, left))
				: Value.of(LEFT_OVER, Kind.UNKNOWN);
	}

	/**
	 * Translate a CASE of intervals, which becomes one for each part.
	 */
	public static Value choice(List<Value> results, Choice choice) throws SQLException {
		List<String> parts = new ArrayList<>();
		for (Function<Interval, String> part : List.<Function<Interval, String>>of(Interval::months, Interval::days,
				Interval::microseconds)) {
			List<String> each = results.stream()
				.map((value) -> part.apply(Objects.requireNonNull(value.interval())))
				.toList();
			parts.add(each.stream().allMatch("0"::equals) ? "0" : "(" + choice.of(each) + ")");
		}
		boolean none = parts.stream().allMatch("0"::equals);
		return of(new Interval(parts.get(0), parts.get(1),
				none ? "(" + choice.of(Collections.nCopies(results.size(), "0")) + ")" : parts.get(2)));
	}

	/**
	 * Translate {@code age}.
	 */
	public static Value age(Context context, Value from, Value to) {
		return of(CalendarSql.age(CalendarTimes.wall(context, from), CalendarTimes.wall(context, to)));
	}

	static Value negated(Interval interval) {
		return of(interval.times("-1"));
	}

	public static Interval times(Context context, Interval interval, Value factor) throws SQLException {
		if (factor.is(Kind.INTEGER) || factor.is(Kind.NULL)) {
			boolean literal = factor.known() != null && factor.known().literal() instanceof Long;
			return interval
				.times(literal ? String.valueOf(Objects.requireNonNull(factor.known()).literal()) : factor.sql());
		}
		boolean whole = factor.is(Kind.DECIMAL) && factor.type().scale() == 0;
		if (interval.hasMonths() && !whole && !factor.is(Kind.TEXT)) {
			throw Unsupported.of("A number of months or years that may have a fraction",
					"Cast the number to an integer");
		}
		String number = Casts.exactCast(context, factor, interval.hasMonths() ? "integer" : "double precision").sql();
		return interval.hasMonths() ? interval.times(number) : interval.scaled(number);
	}

	/**
	 * Return the difference of two times.
	 * @param sql what it is unless it is used as an interval, or {@code null} for a
	 * refusal
	 */
	static Value between(Context context, Value from, Value to, @Nullable String sql) {
		boolean instants = from.is(Kind.INSTANT) || to.is(Kind.INSTANT);
		Value difference = Value.of((sql != null) ? sql : LEFT_OVER,
				TimeFunctions.between(context, from, to, instants));
		if (sql == null || !tellsDifferencesApart(context)) {
			return difference;
		}
		String times = "iif('text' IN (typeof(" + from.sql() + "), typeof(" + to.sql() + ")), ";
		return difference
			.withSql(times + context.backend().failure(SqlState.UNDEFINED_FUNCTION, NO_VALUE) + ", " + sql + ")")
			.orNumber(times + "NULL, ifnull(" + sql + ", ''))", Form.STORED);
	}

	/**
	 * Return whether the SQL tells a difference of times from one of epochs. Stored SQL
	 * must keep its bytes, and leaves both to SQLite.
	 */
	private static boolean tellsDifferencesApart(Context context) {
		return context.backend().convertsTimes() || context.isForOtherEngine();
	}

	/**
	 * Return the operands of a comparison, or {@code null} unless all are intervals.
	 */
	public static @Nullable List<String> forms(List<Value> operands) {
		if (operands.stream().allMatch((value) -> value.interval() == null)
				|| operands.stream().anyMatch((value) -> interval(value) == null)) {
			return null;
		}
		if (operands.stream().allMatch((value) -> value.inner() != null)
				&& operands.stream().anyMatch((value) -> value.is(Form.DIFFERENCES))) {
			return operands.stream()
				.map((value) -> orNumber(value, Objects.requireNonNull(value.interval()).length()))
				.toList();
		}
		return operands.stream().map((value) -> Objects.requireNonNull(interval(value)).length()).toList();
	}

	public static Value add(Context context, Value given, Interval interval) {
		Value time = ClockSql.precise(context, given);
		Value quick = TimeFunctions.add(context, time, interval);
		Value sum = (quick != null) ? quick : addInParts(context, time, interval);
		if (!context.backend().checksValues() || !interval.isConstant() || time.column() == null
				|| !context.ranges().apply()) {
			return sum;
		}
		return sum.derived("iif(" + time.sql() + " IS NULL, NULL, "
				+ context.backend()
					.required(sum.sql(), SqlState.DATETIME_FIELD_OVERFLOW,
							"A time with its interval is beyond the year 9999. Use an earlier one")
				+ ")");
	}

	private static Value addInParts(Context context, Value time, Interval interval) {
		Value sum;
		if (time.is(Kind.TIME)) {
			sum = Value.of("substr(" + CalendarSql.plusTime(CalendarTimes.wall(context, time), interval) + ", 12)",
					Kind.TIME);
		}
		else if (time.is(Kind.INSTANT)) {
			// a day is not always 24 hours long
			Value day = interval.hasDate() ? CalendarTimes.instant(context,
					CalendarSql.plusDate(CalendarTimes.wall(context, time), interval), time) : time;
			boolean done = !interval.hasTime() || !day.is(Kind.INSTANT);
			sum = done ? day.derived(CalendarSql.plusTime(day.sql(), interval)) : Value
				.of("(" + CalendarSql.plusTime(CalendarTimes.utc(context, day), interval) + " || 'Z')", Kind.INSTANT);
		}
		else {
			String sql = CalendarSql.plusTime(CalendarSql.plusDate(CalendarTimes.wall(context, time), interval),
					interval);
			// Hibernate keeps instants in such columns too
			boolean mayBeInstant = (time.is(Kind.TIMESTAMP) && time.column() != null || time.is(Form.UNTYPED))
					&& context.backend().convertsTimes();
			sum = Value.of(mayBeInstant ? "(" + sql + " || iif(" + time.sql() + " GLOB '*Z', 'Z', ''))" : sql,
					Kind.TIMESTAMP);
		}
		return sum;
	}

	/**
	 * Return an interval in a form, or {@code null} for any other value. Programs for
	 * SQLite keep epochs in columns of times, and their difference stays a number. The
	 * inner value is that number, {@code ''} if it is NULL, and NULL for real times.
	 */
	public static @Nullable String written(Context context, Value value, Function<Interval, String> form) {
		if (value.interval() == null || !tellsDifferencesApart(context)) {
			return null;
		}
		return orNumber(value, form.apply(value.interval()));
	}

	private static String orNumber(Value value, String sql) {
		return "nullif(" + ((value.inner() != null) ? "coalesce(" + value.inner().sql() + ", " + sql + ")" : sql)
				+ ", '')";
	}

	/**
	 * Translate {@code sum}, {@code avg}, {@code min} or {@code max} of intervals without
	 * months, or return {@code null} for any other call.
	 */
	public static @Nullable Value aggregate(Context context, String name, Value value, Aggregate call)
			throws SQLException {
		Interval interval = value.interval();
		if (interval == null || interval.hasMonths() || !tellsDifferencesApart(context)
				|| !Set.of("SUM", "AVG", "MIN", "MAX").contains(name)) {
			return null;
		}
		Value number = value.inner();
		Aggregate ofTimes = (function, part) -> call.of(function,
				(number != null) ? "iif(" + number.sql() + " IS NULL, " + part + ", NULL)" : part);
		Interval result = name.startsWith("M") ? Interval.ofLength(ofTimes.of(name, interval.length()))
				: new Interval("0", ofTimes.of("sum", interval.days()), ofTimes.of("sum", interval.microseconds()));
		if (name.equals("AVG")) {
			result = result.dividedBy(ofTimes.of("count", interval.length()));
		}
		if (number == null) {
			return of(result);
		}
		String ofNumbers = call.of(name, "nullif(" + number.sql() + ", '')");
		String check = "iif(" + ofNumbers + " IS NULL, 0, "
				+ context.backend()
					.failure(SqlState.INVALID_DATETIME_FORMAT,
							"The difference of two numbers is no interval. Convert them with to_timestamp")
				+ ")";
		return Value.of(call.of(name, value.sql()), result.plus(new Interval("0", check, check)))
			.orNumber(ofNumbers, Form.DIFFERENCES);
	}

	/**
	 * Return an operand of a calculation. {@code avg(done - made) / 60} must go on
	 * working for epochs, so it is left to the engine, which refuses it for real times.
	 */
	public static Value inCalculation(Value value) {
		return value.is(Form.DIFFERENCES) ? Value.of(value.sql(), Kind.UNKNOWN) : value;
	}

	/**
	 * Writes the call as the statement has it, with another function and argument.
	 */
	@FunctionalInterface
	public interface Aggregate {

		String of(String function, String argument) throws SQLException;

	}

	/**
	 * Writes the CASE as the statement has it, with other SQL for its results.
	 */
	@FunctionalInterface
	public interface Choice {

		String of(List<String> results) throws SQLException;

	}

}
