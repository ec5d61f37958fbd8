package io.github.dqlite4j.jdbc.internal.translation.numbers;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin.Addition;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * Calculates with decimals. The node's functions return all digits as text, which becomes
 * a number only where the engine needs one. Without them, doubles are rounded to the
 * scale that the result must have.
 * <p>
 * For a {@code NUMERIC(9,2)} and an integer, {@code price * qty} becomes
 * {@code dqlite_multiply(price, 2, qty, 0)}.
 */
public final class DecimalSql {

	public static final String COLLATION = " COLLATE dqlite_decimal";

	/**
	 * The digits that are kept after the point if the scale is that of a parameter.
	 */
	private static final int USUAL_SCALE = 9;

	private static final Map<String, String> FUNCTIONS = Map.of("+", "add", "-", "subtract", "*", "multiply", "/",
			"divide", "%", "modulo");

	private DecimalSql() {
	}

	/**
	 * Let the engine compare the text of a decimal by its value.
	 */
	public static String collated(Context context, String sql) {
		return context.origins().add(Addition.DECIMAL_COLLATION, sql + COLLATION);
	}

	/**
	 * Return a value as a number that the engine compares correctly with stored ones.
	 */
	public static String number(Context context, Value value) throws SQLException {
		if (!value.is(Form.DIGITS)) {
			return value.sql();
		}
		if (value.known() != null) {
			return context.derive(value, (given) -> Decimals.number(Decimals.of(TypedText.plain(given))));
		}
		if (StoredDecimals.apply(context, value)) {
			return StoredDecimals.number(context, value);
		}
		return context.backend().number(value.sql());
	}

	/**
	 * Return a value for a place whose needs are not known. Columns and parameters keep
	 * all their digits there.
	 */
	public static String loose(Context context, Value value) throws SQLException {
		return (value.column() != null || value.known() != null) ? value.sql() : number(context, value);
	}

	/**
	 * Return a number as text with its scale.
	 */
	public static Value digits(Context context, Value value) throws SQLException {
		String sql = value.sql();
		if (value.known() != null) {
			sql = context.derive(value, (given) -> TypedText.plain(given).toString());
		}
		else if (!value.is(Form.DIGITS) || value.column() != null || value.type().isTrimmed()) {
			sql = "dqlite_decimal(" + sql + ", " + value.type().leastScale() + ")";
		}
		return Value.of(sql, SqlType.decimal(scale(value)), Form.DIGITS).softIf(isSoft(value));
	}

	/**
	 * Return a literal that no double holds as its text, and any other value as it is:
	 * {@code 1.000000000000000001} becomes {@code '1.000000000000000001'}.
	 */
	public static Value withAllDigits(Context context, Value value) throws SQLException {
		return isLongLiteral(context, value) ? digits(context, value) : value;
	}

	/**
	 * Return values that are compared or mixed, with long literals in the form of a
	 * {@code BigDecimal} parameter. Beside a double they stay as they are. So they do
	 * beside a narrow {@code NUMERIC} in a definition, where such a literal is a double.
	 */
	public static List<Value> withAllDigits(Context context, List<Value> operands) throws SQLException {
		List<Value> exact = new ArrayList<>(operands.size());
		for (Value value : operands) {
			boolean decimal = value.is(Kind.DECIMAL)
					&& (context.hasPostgresRules() || value.is(Form.DIGITS) || scale(value) >= 0);
			boolean quoted = value.text() != null && SqlLiterals.unquoted(value).isNumber();
			if (!decimal && !quoted && !value.is(Kind.INTEGER) && !value.is(Kind.NULL)) {
				return operands;
			}
			exact.add((value.known() != null && isLongLiteral(context, value))
					? digits(context, value).knownAs(value.known()) : value);
		}
		return exact;
	}

	private static boolean isLongLiteral(Context context, Value value) throws SQLException {
		return value.is(Kind.DECIMAL) && value.known() != null && value.known().literal() instanceof TypedText literal
				&& context.backend().hasExactDecimals()
				&& Decimals.of(literal.text()).stripTrailingZeros().precision() > Decimals.DOUBLE_DIGITS;
	}

	public static boolean isSoft(Value value) {
		return value.soft() || !value.is(Kind.DECIMAL);
	}

	public static int scale(Value value) {
		return (value.is(Kind.INTEGER) || value.is(Kind.BOOLEAN)) ? 0 : value.type().scale();
	}

	/**
	 * Return the argument of one of the node's functions. The engine would read a long
	 * literal as a double.
	 */
	static String argument(Context context, Value value) throws SQLException {
		return (value.known() != null && value.is(Kind.DECIMAL) && !value.is(Form.DIGITS))
				? digits(context, value).sql() : value.sql();
	}

	/**
	 * Return whether a definition must expect a text such as {@code ''} in a column of
	 * numbers.
	 */
	public static boolean mayBeText(Context context, Value value) {
		return !context.hasPostgresRules() && value.known() == null && !value.is(Form.DIGITS)
				&& (value.is(Kind.DECIMAL) || value.is(Kind.INTEGER));
	}

	/**
	 * Like {@link #argument}, for a calculation, in which such a text counts as it does
	 * in SQLite.
	 */
	public static String operand(Context context, Value value) throws SQLException {
		return mayBeText(context, value) ? "(" + value.sql() + ") + 0" : argument(context, value);
	}

	/**
	 * Return the arguments of one of the node's aggregates. DISTINCT allows only one.
	 */
	public static String aggregated(Context context, Value value, boolean distinct) throws SQLException {
		return distinct ? "DISTINCT " + collated(context, digits(context, value).sql())
				: operand(context, value) + ", " + value.type().leastScale();
	}

	public static Value calculate(Context context, Value left, String operator, Value right) throws SQLException {
		int scale = (scale(left) < 0 || scale(right) < 0 || operator.equals("/")) ? -1
				: operator.equals("*") ? scale(left) + scale(right) : Math.max(scale(left), scale(right));
		boolean soft = isSoft(left) && isSoft(right);
		if (context.backend().hasExactDecimals()) {
			String second = Divisors.checked(context, left, operator, right, operand(context, right));
			return result("dqlite_" + FUNCTIONS.get(operator) + "(" + operand(context, left) + ", "
					+ left.type().leastScale() + ", " + second + ", " + right.type().leastScale() + ")", scale, soft);
		}
		String first = "(" + number(context, left) + ")";
		String second = "(" + Divisors.checked(context, left, operator, right, number(context, right)) + ")";
		if ("+-*".contains(operator) && (scale < 0 || scale > USUAL_SCALE)
				&& (StoredDecimals.needsAllDigits(context, left) || StoredDecimals.needsAllDigits(context, right))) {
			Value result = Value.of(first + " " + operator + " " + second, SqlType.decimal(scale), Form.STORED);
			return StoredDecimals.calculated(result.softIf(soft), left, operator, right);
		}
		String sql = switch (operator) {
			case "/" -> "(" + first + " * 1.0 / " + second + ")";
			case "%" -> rounded(first + " - " + second + " * CAST(round(" + first + " * 1.0 / " + second + ", "
					+ USUAL_SCALE + ") AS INTEGER)", scale);
			default -> rounded(first + " " + operator + " " + second, scale);
		};
		return Value.of(sql, SqlType.decimal(scale), Form.STORED).softIf(soft);
	}

	public static Value result(String sql, int scale, boolean soft) {
		return Value.of(sql, SqlType.decimal(scale), Form.DIGITS).softIf(soft);
	}

	/**
	 * Remove the error of a calculation with doubles.
	 */
	public static String rounded(String sql, int scale) {
		return (scale == 0) ? "(" + sql + ")" : "round(" + sql + ", " + ((scale < 0) ? USUAL_SCALE : scale) + ")";
	}

	/**
	 * Round a decimal.
	 * @param digits the SQL for the digits after the point
	 * @param scale their number if it is a literal, otherwise -1
	 * @param mode {@code nearest}, {@code floor}, {@code ceiling} or {@code zero}
	 */
	public static Value round(Context context, Value value, String digits, int scale, String mode) throws SQLException {
		if (context.backend().hasExactDecimals()) {
			return result("dqlite_round(" + operand(context, value) + ", " + digits + ", '" + mode + "')", scale,
					isSoft(value));
		}
		String factor = "CAST('1e' || (" + digits + ") AS REAL)";
		String function = mode.equals("nearest") ? "round" : mode.equals("zero") ? "trunc" : mode;
		boolean cuts = StoredDecimals.apply(context, value) && scale >= 0
				&& (mode.equals("nearest") || mode.equals("zero"));
		String whole = function + "(round(("
				+ number(context, cuts ? StoredDecimals.beforeRounding(value, scale) : value) + ") * " + factor
				+ ", 6))";
		return Value.of("round(" + whole + " / " + factor + ", " + digits + ")", SqlType.decimal(scale), Form.STORED)
			.softIf(isSoft(value));
	}

	/**
	 * Round a value to a type, and refuse it if it is too large.
	 * @param storage {@code text}, {@code exact} or {@code near}
	 */
	public static Value fit(Context context, Value value, SqlType type, String storage, String name)
			throws SQLException {
		if (!context.backend().hasExactDecimals()) {
			boolean fits = type.scale() < 0 || scale(value) >= 0 && scale(value) <= type.scale();
			return fits ? Value.of(number(context, value), SqlType.decimal(type.scale()), Form.STORED)
					: round(context, value, Integer.toString(type.scale()), type.scale(), "nearest").softIf(false);
		}
		int precision = context.hasPostgresRules() ? Math.max(type.size(), 0) : 0;
		// a text without a scale of its own keeps that of a narrow column, as in 19.90
		boolean keepsScale = type.scale() < 0 && storage.equals("text") && value.is(Kind.DECIMAL)
				&& value.is(Form.STORED) && value.known() == null && scale(value) > 0 && !value.type().copied();
		return result(
				"dqlite_fit(" + (keepsScale ? digits(context, value).sql() : argument(context, value)) + ", "
						+ precision + ", " + type.scale() + ", '" + storage + "', " + Quoting.literal(name) + ")",
				type.scale(), false);
	}

}
