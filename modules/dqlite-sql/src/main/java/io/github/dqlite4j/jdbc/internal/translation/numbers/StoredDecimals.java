package io.github.dqlite4j.jdbc.internal.translation.numbers;

import java.math.BigDecimal;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.DecimalTexts;
import io.github.dqlite4j.jdbc.internal.schema.SortKeys;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Findings.Feature;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.values.Decimals;

/**
 * The rules for wide decimals in plain SQL that the schema keeps: an index that must do
 * without our functions, and the query of a view that is written through triggers. Left
 * as it is written, {@code amount > 9} would compare texts, and be false for 10.
 * <p>
 * It compares, chooses and copies all digits, but calculates with doubles. The view then
 * refuses an operand that no double holds.
 */
public final class StoredDecimals {

	private StoredDecimals() {
	}

	public static boolean apply(Context context, Value value) {
		return value.isWide() && switch (context.target().use()) {
			case TRIGGER, INDEX, OLD_INDEX -> true;
			default -> false;
		};
	}

	private static boolean isInView(Context context) {
		return context.target().use() == Target.Use.TRIGGER;
	}

	public static boolean occurIn(Expression expression, Table table) {
		return table.columns().stream().anyMatch((column) -> column.type().isWide() && expression.uses(column.name()));
	}

	/**
	 * Return a wide value as an operand of SQLite's arithmetic.
	 */
	static String number(Context context, Value value) {
		context.findings().note(Feature.WIDE_DECIMAL);
		String name = (value.column() != null) ? " of " + value.column().fullName().replace("'", "") : "";
		return !isInView(context) ? DecimalTexts.nearest(value.sql()) : DecimalTexts
			.number(value.sql(), context.backend()
				.failure(SqlState.NUMERIC_VALUE_OUT_OF_RANGE, "A value" + name
						+ " has more than the 15 digits with which a CHECK, generated column or trigger calculates: "
						+ "round it, or calculate in the statement"));
	}

	/**
	 * Return whether a value is wide, or a result of {@link #calculated}, in a view.
	 */
	static boolean needsAllDigits(Context context, Value value) {
		return isInView(context) && (value.isWide() || unrounded(value) != null);
	}

	/**
	 * Round a sum or product to 15 significant digits. No fixed number of places will do:
	 * with 18, {@code 0.1 + 0.2} keeps the error of its doubles, and with 9,
	 * {@code 1e-10} is lost. The digits of a sum are those of its larger operand:
	 * {@code 100.1 - 100} becomes, in effect, {@code round(100.1 - 100, 12)}.
	 * <p>
	 * The result has the unrounded calculation as its inner value, so that the SQL does
	 * not double with each further operand.
	 */
	static Value calculated(Value result, Value left, String operator, Value right) {
		String plain = "(" + estimate(left) + " " + operator + " " + estimate(right) + ")";
		String size = operator.equals("*") ? "abs" + plain
				: "max(abs(" + estimate(left) + "), abs(" + estimate(right) + "))";
		return result.withSql("round(" + result.sql() + ", 14 - substr(printf('%.14e', " + size + "), 18))")
			.around(Value.untyped(plain));
	}

	private static String estimate(Value value) {
		Value plain = unrounded(value);
		return (plain != null) ? plain.sql() : "CAST(" + value.sql() + " AS REAL)";
	}

	private static @Nullable Value unrounded(Value value) {
		Value inner = value.inner();
		return (value.is(Kind.DECIMAL) && inner != null && inner.is(Form.UNTYPED)) ? inner : null;
	}

	/**
	 * Cut off the digits that can't affect the nearest value of a scale, so that
	 * {@code round(average, 2)} calculates with {@code 1.333}.
	 */
	static Value beforeRounding(Value value, int scale) {
		return value.withSql(scaled(value.sql(), scale + 1));
	}

	/**
	 * Return the operands of an exact comparison: {@code a < b} becomes
	 * {@code key(a) < key(b)}. For the usual {@code a >= 0}, the nearest number will do.
	 * @return {@code null} if they are compared as numbers
	 */
	public static @Nullable List<String> forms(Context context, List<Value> operands) {
		context.findings().note(Feature.WIDE_DECIMAL);
		if (operands.stream()
			.skip(1)
			.map(StoredDecimals::literal)
			.allMatch((each) -> each != null && each.signum() == 0)) {
			return operands.stream().map((each) -> each.isWide() ? DecimalTexts.nearest(each.sql()) : "0").toList();
		}
		List<String> keys = new ArrayList<>();
		for (Value value : operands) {
			BigDecimal literal = literal(value);
			boolean searched = isInView(context) && value.isIndexedColumn();
			if (literal != null) {
				keys.add(DecimalTexts.keyOfLiteral(value.sql(), Quoting.literal(SortKeys.of(literal))));
			}
			else if (value.is(Form.DIGITS) || value.is(Kind.NULL)) {
				keys.add(DecimalTexts.key(value.sql()));
			}
			else if (value.column() != null && value.isNumber() && !searched) {
				keys.add(DecimalTexts.key(DecimalTexts.scientific(value.sql())));
			}
			else {
				return null;
			}
		}
		return keys;
	}

	/**
	 * Let a cast still count as a literal if it keeps the value of one. PostgreSQL prints
	 * {@code a > -1} as {@code a > ('-1'::integer)::numeric}.
	 */
	public static Value castOf(Context context, Value operand, Value cast) {
		BigDecimal literal = (context.isDefinition() && (cast.is(Kind.DECIMAL) || cast.is(Kind.INTEGER)))
				? literal(operand) : null;
		int scale = DecimalSql.scale(cast);
		return (literal != null && (scale < 0 || scale >= literal.scale())) ? cast.around(operand) : cast;
	}

	/**
	 * Return the number of a literal, also in a cast that keeps it, or {@code null}.
	 */
	public static @Nullable BigDecimal literal(Value value) {
		if (value.isNumber() && value.inner() != null) {
			return literal(value.inner());
		}
		Object literal = (value.known() != null) ? value.known().literal() : null;
		return (literal != null) ? Decimals.parse(TypedText.plain(literal).toString()) : null;
	}

	/**
	 * Return one of the results of an expression as a wide value: {@code coalesce(a, 0)}
	 * becomes {@code coalesce(a, '0')}.
	 */
	public static Value result(Context context, Value value, int scale) {
		context.findings().note(Feature.WIDE_DECIMAL);
		return Value.of(text(value), SqlType.decimal(scale).withWidth(SqlType.Width.WIDE), Form.DIGITS);
	}

	private static String text(Value value) {
		BigDecimal literal = literal(value);
		if (literal != null) {
			return Quoting.literal(literal.toPlainString());
		}
		return (value.is(Form.DIGITS) || value.is(Kind.NULL)) ? value.sql() : DecimalTexts.ofNumber(value.sql());
	}

	/**
	 * Return a value as a statement would store it in a wide column, because keys compare
	 * the texts: for the scale 2, {@code 1 + 2} gives {@code '3.00'}.
	 */
	public static String stored(Context context, Value given, SqlType type) throws SQLException {
		int scale = DecimalSql.scale(given);
		boolean rounds = type.scale() >= 0 && (scale < 0 || scale > type.scale());
		Value value = rounds ? DecimalSql.round(context, given, Integer.toString(type.scale()), type.scale(), "nearest")
				: given;
		int digits = (type.scale() >= 0) ? type.scale() : scale;
		String text = text(value);
		return (digits > 0) ? scaled(text, digits) : text;
	}

	private static String scaled(String text, int scale) {
		return DecimalTexts.scaled(text, Quoting.literal("0".repeat(scale)));
	}

}
