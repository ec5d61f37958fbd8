package io.github.dqlite4j.hibernate;

import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.hibernate.function.CastPatterns;
import io.github.dqlite4j.hibernate.function.TemporalSql;
import io.github.dqlite4j.hibernate.type.TextDateJdbcType;
import io.github.dqlite4j.hibernate.type.TextInstantJdbcType;
import io.github.dqlite4j.hibernate.type.TextTimestampJdbcType;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.JdbcMapping;
import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.query.sqm.CastType;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.expression.SelfRenderingExpression;
import org.hibernate.sql.ast.tree.expression.SqlTuple;
import org.hibernate.type.JavaObjectType;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.jspecify.annotations.Nullable;

/**
 * Converts between local times and instants where one stands beside the other. The
 * mapping tells which is which. The driver can't, because instants may be stored in a
 * column that is declared as {@code timestamp}.
 */
final class Moments {

	private static final String VALUE = "?1";

	private Moments() {
	}

	/**
	 * Return a value as what another is with which it is compared. Two values without a
	 * class, such as calls of the driver's functions, are left to the driver.
	 */
	static Expression beside(Expression value, Expression other) {
		if (isObject(value) && isObject(other)) {
			return value;
		}
		if (isInstant(other) && isLocal(value)) {
			if (value instanceof FunctionExpression function
					&& function.getFunctionName().equals("current_timestamp")) {
				return new Converted(VALUE, value, other, true);
			}
			String timestamp = (type(value) instanceof TextDateJdbcType)
					? CastPatterns.pattern(CastType.DATE, CastType.TIMESTAMP) : VALUE;
			return new Converted(TemporalSql.toInstant(Objects.requireNonNull(timestamp)), value, other, true);
		}
		return (isLocal(other) && isInstant(value)) ? new Converted(TemporalSql.toLocal(VALUE), value, other, false)
				: value;
	}

	/**
	 * Return a value as a column stores it.
	 */
	static Expression stored(Expression value, Expression column) {
		Expression converted = beside(value, column);
		return (isInstant(column) && isInstant(converted))
				? new Converted(TemporalSql.withoutZone(VALUE), converted, column, true) : converted;
	}

	/**
	 * Return whether the current time is an instant among the operands of an expression.
	 * @param outer whether it is in the place of the expression
	 */
	static boolean wantsInstants(SelfRenderingExpression expression, boolean outer) {
		if (expression instanceof Converted converted) {
			return converted.instant();
		}
		if (expression instanceof FunctionExpression function) {
			String name = function.getFunctionName();
			return isTimestamp(function) && !List.of("trunc", "cast", "timezone").contains(name)
					&& (outer || isInstant(function));
		}
		return outer;
	}

	static boolean isTimestamp(Expression expression) {
		return isInstant(expression) || type(expression) instanceof TextTimestampJdbcType;
	}

	static boolean isLocal(Expression expression) {
		JdbcType type = type(expression);
		return type instanceof TextTimestampJdbcType || type instanceof TextDateJdbcType;
	}

	static boolean isInstant(Expression expression) {
		return type(expression) instanceof TextInstantJdbcType;
	}

	private static boolean isObject(Expression expression) {
		return mapping(expression) instanceof JavaObjectType;
	}

	private static @Nullable JdbcType type(Expression expression) {
		JdbcMapping mapping = mapping(expression);
		return (mapping != null) ? mapping.getJdbcType() : null;
	}

	private static @Nullable JdbcMapping mapping(Expression expression) {
		// the type of a tuple can't always count its columns
		JdbcMappingContainer type = (expression instanceof SqlTuple) ? null : expression.getExpressionType();
		return (type != null && type.getJdbcTypeCount() == 1) ? type.getSingleJdbcMapping() : null;
	}

	/**
	 * A value in a pattern that gives it the type of another expression.
	 */
	private record Converted(String pattern, Expression value, Expression model,
			boolean instant) implements SelfRenderingExpression {

		@Override
		public void renderToSql(SqlAppender sql, SqlAstTranslator<?> walker, SessionFactoryImplementor sessionFactory) {
			new PatternRenderer(this.pattern).render(sql, List.of(this.value), walker);
		}

		@Override
		public @Nullable JdbcMappingContainer getExpressionType() {
			return this.model.getExpressionType();
		}

	}

}
