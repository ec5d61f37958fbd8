package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A column or expression of an index or key.
 *
 * @param place the text, with its direction
 * @param expression the expression with its collation
 * @param collation that collation, or {@code null}
 * @param column the column, or {@code null} for any other expression
 * @param prefix the length behind a column, which MySQL has for texts; otherwise empty
 * @param ignored an operator class and the place of NULLs, which only say which queries
 * the index can serve
 */
public record Term(Place place, Expression expression, Constraint.@Nullable Collation collation,
		@Nullable Identifier column, String prefix, List<Place> ignored) {

	/**
	 * Return the expression without its collation.
	 */
	public Expression value() {
		return (this.expression instanceof Expression.Unary unary && unary.operator().equals("COLLATE"))
				? unary.operand() : this.expression;
	}

	/**
	 * Return the name of the column, or an empty text.
	 */
	public String name() {
		return (this.column != null) ? this.column.text() : "";
	}

	/**
	 * Return whether it is a column without a prefix.
	 */
	public boolean isWholeColumn() {
		return this.column != null && this.prefix.isEmpty();
	}

}
