package io.github.dqlite4j.jdbc.internal.translation.arithmetic;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.translation.casts.Casts;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Divisors;
import io.github.dqlite4j.jdbc.internal.translation.numbers.Reals;
import io.github.dqlite4j.jdbc.internal.translation.time.CalendarTimes;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeLiterals;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeShortcuts;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * The operators {@code + - * / %} on numbers and dates.
 * <p>
 * {@code qty / n} becomes {@code qty / dqlite_divisor(…)}, which fails for 0, where
 * SQLite would return NULL.
 */
public final class Arithmetic {

	private Arithmetic() {
	}

	/**
	 * Translate an operation.
	 * @param plain writes it with other operands
	 */
	public static Value of(Context context, Value left, String operator, Value right, Operation plain)
			throws SQLException {
		Value withInterval = Intervals.calculate(context, left, operator, right);
		if (withInterval != null) {
			return withInterval;
		}

		if (isTime(left) || isTime(right)) {
			return withTime(context, left, operator, right, plain);
		}
		boolean approximate = left.is(Kind.DOUBLE) || right.is(Kind.DOUBLE);
		boolean declared = left.isDeclaredDouble() || right.isDeclaredDouble();
		if (!declared && (isDecimalBeside(left, right) || isDecimalBeside(right, left))) {
			if (!left.isWide() && !right.isWide() && (left.column() != null && left.is(Kind.DECIMAL)
					|| right.column() != null && right.is(Kind.DECIMAL))) {
				context.findings()
					.doubtIfLeftAsWritten(
							"SQLite calculates with a decimal as a double, or as an integer if it has no fraction",
							"cast it, which makes the driver translate this part: price::numeric / 4");
			}
			return DecimalSql.calculate(context, left, operator, right);
		}
		String second = DecimalSql.number(context, right);
		String first = DecimalSql.number(context, left);
		// floor(qty) is a double that the engine holds as an integer, so floor(qty) / 2
		// becomes floor(qty) * 1.0 / 2
		boolean divides = approximate && !isReal(left) && !isReal(right) && operator.equals("/");
		String sql = plain.with(divides ? first + " * 1.0" : first,
				Divisors.checked(context, left, operator, right, second));
		Value result = Value.of(sql, ResultTypes.ofArithmetic(context, left, operator, right), Form.STORED)
			.softIf(approximate && !declared);
		boolean ofReals = (Reals.isReal(left) || Reals.isReal(right)) && Reals.isRealOrFloat(context, left)
				&& Reals.isRealOrFloat(context, right);
		return ofReals ? Reals.calculated(context, result) : result;
	}

	/**
	 * Return whether the engine is sure to hold a value as a double.
	 */
	public static boolean isReal(Value value) {
		return value.isDeclaredDouble() || value.is(Kind.DECIMAL) && value.known() != null && value.type().scale() > 0;
	}

	/**
	 * Return a calculation that fails if it gives NULL although no operand is NULL.
	 */
	public static String orFailure(Context context, String sql, List<Value> operands, String state, String message) {
		String anyNull = operands.stream()
			.map((operand) -> "(" + operand.sql() + ") ISNULL")
			.collect(Collectors.joining(" OR "));
		return "coalesce(%s, iif(%s, NULL, %s))".formatted(sql, anyNull, context.backend().failure(state, message));
	}

	/**
	 * Return a calculated time that the node refuses if it has no year of four digits.
	 */
	public static String inRange(Context context, String time, List<Value> operands) {
		return (context.checksOnNode() && context.ranges().apply())
				? orFailure(context, time, operands, SqlState.DATETIME_FIELD_OVERFLOW,
						"The calculated time is out of range. Keep it in the years 0000 to 9999")
				: time;
	}

	private static boolean isWhole(Value value) {
		return value.is(Kind.INTEGER) || value.is(Kind.BOOLEAN);
	}

	/**
	 * A literal with a point is no reason to take an unknown value for a decimal.
	 */
	private static boolean isDecimalBeside(Value value, Value other) {
		return value.is(Kind.DECIMAL) && (!value.soft() || isWhole(other) || other.is(Kind.DECIMAL));
	}

	private static boolean isTime(Value value) {
		return value.kind().isTemporal() && !(value.is(Kind.TIMESTAMP) && value.is(Form.SPELLED));
	}

	private static Value withTime(Context context, Value left, String operator, Value right, Operation plain)
			throws SQLException {
		boolean subtracts = operator.equals("-");
		if (left.is(Kind.NULL) || right.is(Kind.NULL)) {
			return Value.of(plain.with(left.sql(), right.sql()), Kind.UNKNOWN);
		}
		if (subtracts && (left.is(Kind.DATE) || right.is(Kind.DATE)) && isDate(left) && isDate(right)) {
			String days = unlessNumber(left,
					"CAST(julianday(" + day(context, left) + ") - julianday(" + day(context, right) + ") AS INTEGER)",
					plain.with(left.sql(), right.sql()));
			return Value.of(TimeShortcuts.days(context, left, right, days), SqlType.INTEGER, Form.STORED);
		}
		boolean addsToLeft = (subtracts || operator.equals("+")) && left.is(Kind.DATE) && isDays(right);
		if (addsToLeft || operator.equals("+") && right.is(Kind.DATE) && isDays(left)) {
			Value date = addsToLeft ? left : right;
			Value count = addsToLeft ? right : left;
			String days = (subtracts ? "-(" : "(")
					+ (count.is(Kind.DOUBLE) ? "trunc(" + count.sql() + ")" : count.sql()) + ")";
			return Value
				.of(unlessNumber(date, inRange(context, "date(" + day(context, date) + ", (" + days + ") || ' days')",
						List.of(left, right)), plain.with(left.sql(), right.sql())), Kind.DATE);
		}
		if (operator.equals("+") && left.is(Kind.DATE) && right.is(Kind.TIME)) {
			return Value.of("(substr(" + CalendarTimes.wall(context, left) + ", 1, 11) || substr("
					+ CalendarTimes.wall(context, right) + ", 12))", Kind.TIMESTAMP);
		}
		if (subtracts && (isTimeLiteral(left) || isTimeLiteral(right))) {
			return Intervals.between(context, typedLike(context, right, left), typedLike(context, left, right), null);
		}
		if (subtracts && isTime(left) && isTime(right) && left.is(Kind.TIME) == right.is(Kind.TIME)) {
			boolean mayBeNumbers = !isInHand(left) && !isInHand(right);
			return Intervals.between(context, right, left,
					mayBeNumbers ? plain.with(asNumber(context, left), asNumber(context, right)) : null);
		}
		return Value.of(plain.with(asNumber(context, left), asNumber(context, right)), Kind.UNKNOWN);
	}

	private static boolean isTimeLiteral(Value value) {
		String text = TimeLiterals.standard(value).text();
		return text != null && TimeLiterals.isReadable(text);
	}

	/**
	 * In {@code made - '2025-01-01'}, the literal has the type of the other operand.
	 */
	private static Value typedLike(Context context, Value value, Value other) throws SQLException {
		return (value.text() == null) ? value : Casts.exactCast(context, value,
				other.is(Kind.INSTANT) ? "timestamptz" : other.is(Kind.TIME) ? "time" : "timestamp");
	}

	private static boolean isInHand(Value time) {
		return time.known() != null || time.is(Form.NOW);
	}

	private static boolean isDate(Value value) {
		return value.is(Kind.DATE) || value.is(Kind.TEXT) && value.known() != null;
	}

	private static boolean isDays(Value value) {
		return value.is(Kind.INTEGER) || value.is(Kind.UNKNOWN) || value.isWidenedInteger();
	}

	private static String day(Context context, Value given) throws SQLException {
		Value date = (context.isDefinition() || !given.is(Kind.TEXT)) ? given : Casts.exactCast(context, given, "date");
		return "substr(" + date.sql() + ", 1, " + TimeValue.DATE_LENGTH + ")";
	}

	/**
	 * Programs for SQLite keep numbers in columns of dates and times.
	 */
	private static String unlessNumber(Value date, String sql, String forNumbers) {
		return (date.column() != null)
				? "CASE typeof(" + date.sql() + ") WHEN 'text' THEN " + sql + " ELSE " + forNumbers + " END" : sql;
	}

	/**
	 * The engine would take the year of a time for its value.
	 */
	private static String asNumber(Context context, Value value) throws SQLException {
		if (!isTime(value)) {
			return DecimalSql.number(context, value);
		}
		if (isInHand(value) || context.isStored() && value.column() == null) {
			throw SqlErrors.syntax(
					"A time can't be calculated with as a number. Add an interval, as in "
							+ "now() + interval '1 day' or now() + ?::interval, or whole days to a date",
					SqlState.UNDEFINED_FUNCTION);
		}
		String name = (value.column() != null) ? value.column().fullName() : "a time";
		return context.backend().convert(value.sql(), "number", -1, name);
	}

	public static Value negated(Context context, Value value, String plain) throws SQLException {
		if (value.interval() != null) {
			return Intervals.negated(value.interval());
		}
		Object literal = (value.known() != null) ? value.known().literal() : null;
		if (literal != null && (value.is(Kind.INTEGER) || value.is(Kind.DECIMAL))) {
			return SqlLiterals.number(plain, Decimals.of(TypedText.plain(literal)).negate().toPlainString());
		}
		if (value.is(Form.DIGITS)) {
			return DecimalSql.calculate(context, SqlLiterals.number("0", "0"), "-", value);
		}
		return (value.isNumber() || value.is(Form.UNTYPED)) ? value.derived(plain) : Value.of(plain, Kind.UNKNOWN);
	}

	/**
	 * Writes the operation as the statement has it, with other SQL for its operands.
	 */
	@FunctionalInterface
	public interface Operation {

		String with(String left, String right) throws SQLException;

	}

}
