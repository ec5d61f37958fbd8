package io.github.dqlite4j.jdbc.internal.translation.checks;

import java.util.Collections;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * Refuses a calculation with integers that exceeds 64 bits, where SQLite would go on with
 * a double. {@code id + 1} becomes {@code dqlite_bigint(id + 1)}, if the sizes of the
 * operands allow an overflow.
 * <p>
 * The engine finds an index on an expression, and a partial one, by their text. So a
 * calculation that occurs in an index is not checked.
 */
public final class OverflowGuards {

	private static final double BIGINT = 0x1p63;

	private static final double INTEGER = 0x1p31;

	private static final double MOST_ROWS = 0x1p40;

	private static final Set<String> COUNTS = Set.of("COUNT", "ROW_NUMBER", "RANK", "DENSE_RANK");

	/**
	 * The engine limits the depth of an expression, which each check adds to.
	 */
	private static final int CHECKS_IN_A_CHAIN = 32;

	private final Context context;

	/**
	 * The greatest absolute value of each expression.
	 */
	private final Map<Expression, Double> bounds = new IdentityHashMap<>(0);

	private final Set<Expression> unchecked = Collections.newSetFromMap(new IdentityHashMap<>(0));

	public OverflowGuards(Context context) {
		this.context = context;
	}

	/**
	 * Note an operator of a chain such as {@code a + b + c}, and how many follow it.
	 */
	public void inChain(Expression.Binary operator, int following) {
		if (following >= CHECKS_IN_A_CHAIN) {
			this.unchecked.add(operator);
		}
	}

	/**
	 * Note an expression that is stored as a type, which may check the range itself.
	 * Without a guard, {@code SET n = n + 1} can be replayed on a leader of an earlier
	 * release.
	 */
	public void storedAs(Expression expression, SqlType type) {
		if (type.kind() == Kind.INTEGER && !type.copied()) {
			this.unchecked.add(expression.bare());
		}
	}

	/**
	 * Return a value with its guard, if it needs one. Its operands must have come before.
	 */
	public Value apply(Expression expression, Value value) {
		if (!this.context.isQueryOrWrite() || !this.context.backend().checksValues() || !isInteger(expression, value)) {
			return value;
		}
		boolean calculated = expression.isArithmetic() && value.known() == null
				&& Expression.operands(expression)
					.stream()
					.map(Expression::bare)
					.allMatch((operand) -> this.bounds.containsKey(operand) || operand instanceof Expression.Literal);
		double bound = calculated ? ofCalculation(expression) : ofOperand(expression, value);
		this.bounds.put(expression, Math.min(bound, BIGINT));
		boolean checked = calculated && bound >= BIGINT && !isHarmless(expression)
				&& !this.unchecked.contains(expression) && !this.context.indexes().calculates(expression, value.sql())
				&& this.context.ranges().apply();
		return checked ? value.withSql("dqlite_bigint(" + value.sql() + ")") : value;
	}

	/**
	 * Only the analysis knows the type of {@code id + '1'}.
	 */
	private boolean isInteger(Expression expression, Value value) {
		SqlType type = (value.is(Kind.UNKNOWN) && expression.isArithmetic())
				? this.context.analysis().of(expression).type() : value.type();
		return type.kind() == Kind.INTEGER && !type.copied() && value.is(Form.STORED);
	}

	private static double ofOperand(Expression expression, Value value) {
		if (value.known() != null) {
			return (value.known().literal() instanceof Long number) ? Math.abs((double) number) : BIGINT;
		}
		// the column of a recursive query, or abs(qty * qty), can outgrow its 32 bits
		boolean small = value.isInt() && (value.column() != null
				|| !(expression instanceof Expression.Name) && !value.origin().hasPart(Expression::isArithmetic));
		boolean counts = expression instanceof Expression.Call call && COUNTS.contains(call.name());
		return small ? INTEGER : counts ? MOST_ROWS : BIGINT;
	}

	private double ofCalculation(Expression expression) {
		double first = bound(Expression.operands(expression).get(0));
		return !(expression instanceof Expression.Binary binary) ? first : switch (binary.operator()) {
			case "*" -> first * bound(binary.right());
			case "/" -> first;
			case "%" -> bound(binary.right());
			default -> first + bound(binary.right());
		};
	}

	private double bound(Expression operand) {
		return this.bounds.getOrDefault(operand.bare(), BIGINT);
	}

	/**
	 * A quotient only overflows with the divisor -1, and a remainder never. The step of
	 * {@code generate_series} that overflows just ends the series.
	 */
	private static boolean isHarmless(Expression expression) {
		return expression instanceof Expression.Binary binary && (binary.operator().equals("%")
				|| binary.operator().equals("/") && binary.right() instanceof Expression.Literal
				|| binary.left() instanceof Expression.Name name && name.isWord("dqlite_item"));
	}

}
