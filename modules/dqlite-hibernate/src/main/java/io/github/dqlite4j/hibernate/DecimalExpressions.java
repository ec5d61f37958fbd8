package io.github.dqlite4j.hibernate;

import java.math.BigInteger;

import io.github.dqlite4j.hibernate.type.DecimalStorage;
import io.github.dqlite4j.hibernate.type.ExactDecimalJdbcType;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.query.sqm.sql.internal.SqmParameterInterpretation;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.JdbcParameter;
import org.hibernate.sql.ast.tree.expression.QueryLiteral;
import org.hibernate.sql.ast.tree.expression.SqlTuple;
import org.jspecify.annotations.Nullable;

/**
 * Finds decimal expressions that SQLite would compare as text.
 * <p>
 * These are columns with {@linkplain DecimalStorage#TEXT text storage} and parameters,
 * which are always bound as text. They are cast to {@code numeric} to be compared,
 * sorted, grouped or calculated with. The driver does without the cast for a column that
 * is declared as a decimal, but the column may be declared as {@code text}, and an index
 * may be on the cast.
 */
final class DecimalExpressions {

	private DecimalExpressions() {
	}

	/**
	 * Check whether an expression is a plain value that needs no conversion.
	 * @param expression the expression
	 * @return {@code true} for columns, parameters and literals
	 */
	static boolean isPlainValue(Expression expression) {
		return expression instanceof ColumnReference || expression.getColumnReference() != null
				|| expression instanceof JdbcParameter || expression instanceof SqmParameterInterpretation
				|| expression instanceof QueryLiteral<?>;
	}

	static boolean isStoredAsText(Expression expression) {
		return type(expression) instanceof ExactDecimalJdbcType decimal && decimal.getStorage() == DecimalStorage.TEXT;
	}

	static boolean isBoundAsText(Expression expression) {
		return type(expression) instanceof ExactDecimalJdbcType;
	}

	/**
	 * Check whether two integers can be compared for equality as text, which is exact for
	 * any length.
	 * @param left the left operand
	 * @param right the right operand
	 * @return {@code true} if both are plain values of type {@link BigInteger} that are
	 * stored as text
	 */
	static boolean areEqualAsText(Expression left, Expression right) {
		return isWholeNumberAsText(left) && isWholeNumberAsText(right);
	}

	static boolean isWholeNumberAsText(Expression expression) {
		JdbcMapping mapping = mapping(expression);
		return mapping != null && isPlainValue(expression) && isStoredAsText(expression)
				&& mapping.getJdbcJavaType().getJavaTypeClass() == BigInteger.class;
	}

	private static @Nullable Object type(Expression expression) {
		JdbcMapping mapping = mapping(expression);
		return (mapping != null) ? mapping.getJdbcType() : null;
	}

	private static @Nullable JdbcMapping mapping(Expression expression) {
		// the type of a tuple can't always count its columns
		JdbcMappingContainer type = (expression instanceof SqlTuple) ? null : expression.getExpressionType();
		return (type != null && type.getJdbcTypeCount() == 1) ? type.getSingleJdbcMapping() : null;
	}

}
