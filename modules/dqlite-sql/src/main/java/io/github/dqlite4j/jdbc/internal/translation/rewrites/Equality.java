package io.github.dqlite4j.jdbc.internal.translation.rewrites;

import java.util.List;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;

/**
 * The operands of a test with {@code =}.
 *
 * @param one either of them
 * @param other the other one
 */
record Equality(Expression one, Expression other) {

	/**
	 * Return the operands of a test in both orders; none if it is no equality.
	 */
	static List<Equality> bothWays(Expression test) {
		return (test.bare() instanceof Expression.Binary equal && equal.operator().equals("="))
				? List.of(new Equality(equal.left(), equal.right()), new Equality(equal.right(), equal.left()))
				: List.of();
	}

}
