package io.github.dqlite4j.jdbc.internal.translation.numbers;

import java.time.LocalDateTime;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.DialectAdvice;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import io.github.dqlite4j.jdbc.internal.values.Zones;
import io.github.dqlite4j.jdbc.type.TemporalText;
import org.jspecify.annotations.Nullable;

/**
 * Calculates with values whose type is not known, as in a table that SQLite's
 * {@code CREATE TABLE … AS} has made. Numbers give the same answer as integers, decimals
 * or doubles, but for the last digits and for {@code 10 / 4}. So the driver warns of the
 * first, and lets the node refuse the second and all other values.
 * <p>
 * In {@code x / 4}, the operand becomes
 * {@code iif(typeof(x) IN ('integer', 'real', 'null'), x, dqlite_fail(…))}.
 */
public final class UntypedOperands {

	private static final String REMEDY = "declare or cast it as a number or a time, such as numeric(12, 2)";

	private UntypedOperands() {
	}

	/**
	 * Return whether a value has no type, or the one that SQLite leaves of decimals and
	 * times.
	 */
	public static boolean isFromCopy(Value value) {
		return value.is(Form.UNTYPED) && declared(value).matches("(?i)|NUM");
	}

	private static boolean isCheckedOnNode(Context context) {
		return context.target().use() == Target.Use.STATEMENT;
	}

	private static String declared(Value value) {
		return (value.column() != null) ? value.column().declaredType() : "";
	}

	/**
	 * Return an operand that is safe to calculate with, or note a doubt.
	 * @param whole whether the calculation would drop a fraction
	 */
	public static Value checked(Context context, Expression operand, Value value, boolean whole) {
		if (!value.is(Form.UNTYPED) || value.is(Kind.INTEGER) && !whole) {
			return value;
		}
		if (!isFromCopy(value) || !isCheckedOnNode(context)) {
			context.findings().doubt(problem(value), operand.place(), REMEDY);
			return value;
		}
		Difference.UNTYPED.appliesTo((value.column() != null) ? value.column().fullName() : "A calculated value");
		return number("iif(typeof(%1$s) IN ('integer', %2$s'null'), %1$s, %3$s)".formatted(value.sql(),
				whole ? "" : "'real', ", failure(context, value, whole ? "it is a whole number" : "it is a number")));
	}

	/**
	 * Return a quotient that fails where it would differ between integers and decimals.
	 * @param untyped the operand to name
	 */
	public static Value quotient(Context context, Value result, Value dividend, Value divisor, Value untyped) {
		if (!untyped.is(Form.UNTYPED) || !isCheckedOnNode(context) || result.interval() != null
				|| result.is(Kind.DECIMAL) || result.is(Kind.DOUBLE)) {
			return result;
		}
		return result.withSql(
				"iif(typeof(%1$s) = 'integer' AND (%2$s) %% (%3$s), %4$s, %1$s)".formatted(result.sql(), dividend.sql(),
						divisor.sql(), failure(context, untyped, "the division of whole numbers leaves no remainder")));
	}

	private static String problem(Value value) {
		return "The driver can't calculate with "
				+ ((value.column() == null) ? "a value whose type it does not know" : value.column().fullName()
						+ ", which has " + (declared(value).isEmpty() ? "no type" : "the type " + declared(value)));
	}

	private static String failure(Context context, Value value, String condition) {
		return context.backend()
			.failure(SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION,
					problem(value) + ", unless " + condition + ". " + DialectAdvice.sentence(REMEDY));
	}

	/**
	 * Return the result of a calculation, which may be a decimal in PostgreSQL if an
	 * operand may.
	 */
	public static Value result(Value result, List<Value> operands) {
		return (result.is(Kind.INTEGER) && operands.stream().anyMatch((value) -> value.is(Form.UNTYPED)))
				? number(result.sql()) : result;
	}

	/**
	 * The rules for integers leave a calculation to the engine, which also takes doubles.
	 */
	private static Value number(String sql) {
		return Value.of(sql, SqlType.of(Kind.INTEGER), Form.UNTYPED);
	}

	/**
	 * Let a column of the type NUM be compared with literals such as
	 * {@code '2024-03-01 10:00'}. Its rows may be local times or instants, and a
	 * {@code Timestamp} is compared correctly with both.
	 */
	public static void typeAsTimes(Context context, List<Value> operands) {
		if (!context.isDefinition() && operands.stream().anyMatch(UntypedOperands::isNum)
				&& operands.stream().allMatch((value) -> isNum(value) || localTime(value) != null)
				&& operands.stream().anyMatch((value) -> String.valueOf(value.text()).contains(":"))) {
			operands.replaceAll((value) -> {
				LocalDateTime time = localTime(value);
				return (time == null) ? value.withType(Kind.TIMESTAMP)
						: Value.of(value.sql(), Kind.MOMENT)
							.knownAs(new Value.Known(0, new TypedText(Kind.MOMENT, TemporalText.of(time),
									Zones.instant(time, context.slots().zone()))));
			});
		}
	}

	private static boolean isNum(Value value) {
		return declared(value).equalsIgnoreCase("NUM");
	}

	private static @Nullable LocalDateTime localTime(Value literal) {
		TemporalText.Parts parts = TimeValue.parse(String.valueOf(literal.text()));
		return (parts != null && parts.date() != null && parts.offset() == null) ? parts.dateTime() : null;
	}

}
