package io.github.dqlite4j.jdbc.internal.translation.checks;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import org.jspecify.annotations.Nullable;

/**
 * With {@code strict}, refuses a calculation with integers that exceeds 64 bits, where
 * SQLite would go on with a double. Further operators keep that double, so only the
 * outermost one is checked, and only if the sizes of the operands allow an overflow.
 * <p>
 * {@code id * 2 + 1} becomes
 * {@code iif(typeof(id * 2 + 1) = 'real' AND typeof(id) = 'integer', dqlite_fail(…), id * 2 + 1)}.
 * <p>
 * The engine finds an index on an expression, and a partial one, by their text. So an
 * indexed expression is not checked. In a condition, only a quotient or remainder is,
 * which would hide that its dividend was too large.
 */
public final class OverflowGuards {

	private static final double BIGINT = 0x1p63;

	private static final double INTEGER = 0x1p31;

	private static final double MOST_ROWS = 0x1p40;

	private static final Set<String> COUNTS = Set.of("COUNT", "ROW_NUMBER", "RANK", "DENSE_RANK");

	/**
	 * Longer SQL is not repeated, or nested calculations would triple with each level.
	 */
	private static final int LONG = 200;

	private final Context context;

	private final Map<Expression, Integers> integers = new IdentityHashMap<>(0);

	private final Set<Expression> unchecked = Collections.newSetFromMap(new IdentityHashMap<>(0));

	public OverflowGuards(Context context) {
		this.context = context;
	}

	private boolean isActive() {
		return this.context.isStrictStatement() && this.context.backend().checksValues();
	}

	/**
	 * Note an expression before its operands are translated.
	 */
	public void enter(Expression expression) {
		if (!isActive()) {
			return;
		}
		if (this.context.indexes().has(expression)) {
			this.unchecked.addAll(expression.walk());
		}
		else if (!operator(expression).isEmpty()
				&& this.context.analysis().of(expression).type().kind() == Kind.INTEGER) {
			Expression.operands(expression).forEach((operand) -> this.unchecked.add(operand.bare()));
		}
	}

	/**
	 * Note the condition of WHERE, ON or HAVING before it is translated.
	 */
	public void enterCondition(Expression condition) {
		if (isActive()) {
			condition.walk()
				.stream()
				.filter((part) -> !operator(part).equals("/") && !operator(part).equals("%"))
				.forEach(this.unchecked::add);
		}
	}

	/**
	 * Return a value with its guard, if it needs one. Its operands must have come before.
	 */
	public Value apply(Expression expression, Value value) {
		if (!isActive() || !value.is(Kind.INTEGER) || !value.is(Form.STORED) || value.type().copied()) {
			return value;
		}
		Integers result = (operator(expression).isEmpty() || value.known() != null) ? operand(expression, value)
				: calculation(expression);
		if (result == null) {
			return value;
		}
		this.integers.put(expression, result);
		return (result.mayOverflow() && !this.unchecked.contains(expression)) ? value.withSql(guarded(value, result))
				: value;
	}

	private String guarded(Value value, Integers result) {
		if (value.sql().length() > LONG || value.origin().has(Trait.SUBQUERY) || value.origin().has(Trait.VOLATILE)) {
			return this.context.backend().convert(value.sql(), "integer", Long.SIZE, "the calculation");
		}
		// a program without strict can store a fraction in a column of integers
		StringBuilder overflows = new StringBuilder("typeof(" + value.sql() + ") = 'real'");
		result.inputs()
			.forEach((input) -> overflows.append(" AND typeof(").append(input.sql()).append(") = 'integer'"));
		String subject = result.inputs()
			.stream()
			.flatMap((input) -> Stream.ofNullable(input.column()))
			.map(Table.Column::fullName)
			.findFirst()
			.orElse("integers");
		return this.context.backend()
			.unless(overflows.toString(), SqlState.NUMERIC_VALUE_OUT_OF_RANGE,
					"A calculation with " + subject + " is out of range for bigint. Cast an operand to numeric",
					value.sql());
	}

	private static Integers operand(Expression expression, Value value) {
		if (value.known() != null) {
			return new Integers((value.known().literal() instanceof Long number) ? Math.abs((double) number) : BIGINT,
					false, List.of());
		}
		// the column of a recursive query can outgrow its 32 bits
		boolean small = value.isInt() && (value.column() != null || !(expression instanceof Expression.Name));
		boolean counts = expression instanceof Expression.Call call && COUNTS.contains(call.name());
		return new Integers(small ? INTEGER : counts ? MOST_ROWS : BIGINT, false, List.of(value));
	}

	private @Nullable Integers calculation(Expression expression) {
		List<Expression> operands = Expression.operands(expression);
		Expression last = operands.get(operands.size() - 1).bare();
		Integers left = (operands.size() == 1) ? new Integers(0, false, List.of())
				: this.integers.get(operands.get(0).bare());
		Integers right = this.integers.get(last);
		if (left == null || right == null) {
			return null;
		}
		String operator = operator(expression);
		double bound = switch (operator) {
			case "*" -> left.bound() * right.bound();
			case "/" -> left.bound();
			case "%" -> right.bound();
			default -> left.bound() + right.bound();
		};
		// a quotient only overflows with the divisor -1
		boolean safe = bound < BIGINT || operator.equals("%")
				|| operator.equals("/") && last instanceof Expression.Literal;
		return new Integers(bound, !safe || left.mayOverflow() || right.mayOverflow(),
				Stream.concat(left.inputs().stream(), right.inputs().stream()).toList());
	}

	/**
	 * Return the operator of a calculation, or an empty text.
	 */
	private static String operator(Expression expression) {
		if (expression instanceof Expression.Binary binary && binary.isArithmetic()) {
			return binary.operator();
		}
		return (expression instanceof Expression.Unary sign && sign.operator().equals("-")) ? "-" : "";
	}

	/**
	 * What is known of the values of an expression.
	 *
	 * @param bound their greatest absolute value
	 * @param mayOverflow whether a step of their calculation can exceed 64 bits
	 * @param inputs the operands that are neither literals nor parameters
	 */
	private record Integers(double bound, boolean mayOverflow, List<Value> inputs) {
	}

}
