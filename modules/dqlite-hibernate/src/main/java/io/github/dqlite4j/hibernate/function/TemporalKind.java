package io.github.dqlite4j.hibernate.function;

import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;

import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.sql.ast.tree.expression.CaseSearchedExpression;
import org.hibernate.sql.ast.tree.expression.CaseSimpleExpression;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.type.SqlTypes;

/**
 * Distinguishes dates, times of day and instants from local timestamps.
 */
final class TemporalKind {

	private TemporalKind() {
	}

	static boolean isTime(Expression expression) {
		return switch (typeCode(expression)) {
			case SqlTypes.TIME, SqlTypes.TIME_WITH_TIMEZONE, SqlTypes.TIME_UTC, SqlTypes.LOCAL_TIME,
					SqlTypes.OFFSET_TIME ->
				true;
			default -> false;
		};
	}

	static boolean isDate(Expression expression) {
		return switch (typeCode(expression)) {
			case SqlTypes.DATE, SqlTypes.LOCAL_DATE -> true;
			default -> false;
		};
	}

	static boolean isInstant(Expression expression) {
		return switch (typeCode(expression)) {
			case SqlTypes.TIMESTAMP_UTC, SqlTypes.TIMESTAMP_WITH_TIMEZONE, SqlTypes.INSTANT, SqlTypes.OFFSET_DATE_TIME,
					SqlTypes.ZONED_DATE_TIME ->
				true;
			default -> false;
		};
	}

	/**
	 * Return the result of a CASE or {@code coalesce} that has the type of all its
	 * results. Hibernate takes the first one, which may be a date beside timestamps.
	 */
	static Expression widest(Expression expression) {
		Expression widest = expression;
		for (Expression result : results(expression)) {
			Expression other = widest(result);
			boolean wider = isInstant(other) || isDate(widest)
					&& List.of(SqlTypes.TIMESTAMP, SqlTypes.LOCAL_DATE_TIME).contains(typeCode(other));
			widest = (wider && isDate(expression)) ? other : widest;
		}
		return widest;
	}

	private static List<Expression> results(Expression expression) {
		Stream<?> results = Stream.empty();
		if (expression instanceof CaseSearchedExpression choice) {
			results = Stream.concat(choice.getWhenFragments().stream().map((when) -> when.getResult()),
					Stream.ofNullable(choice.getOtherwise()));
		}
		else if (expression instanceof CaseSimpleExpression choice) {
			results = Stream.concat(choice.getWhenFragments().stream().map((when) -> when.getResult()),
					Stream.ofNullable(choice.getOtherwise()));
		}
		else if (expression instanceof FunctionExpression function && function.getFunctionName().equals("coalesce")) {
			results = function.getArguments().stream();
		}
		return results.filter(Expression.class::isInstance).map(Expression.class::cast).toList();
	}

	/**
	 * Return a value with a type for the driver, which can't see the mapping: a literal
	 * is a text, and an instant may be stored in a column that is declared as
	 * {@code timestamp}. A time of day becomes a timestamp.
	 */
	static String typed(Expression value, String sql) {
		if (isInstant(value)) {
			return isShifted(value) ? TemporalSql.withoutZ(sql) : TemporalSql.utc(sql);
		}
		if (isTime(value)) {
			return TemporalSql.timestamp(TemporalSql.onSomeDay("cast(" + sql + " as time)"));
		}
		if (isDate(value)) {
			return "cast(" + sql + " as date)";
		}
		// of a call without a type, only the driver knows whether it is a time of day
		return List.of(SqlTypes.TIMESTAMP, SqlTypes.LOCAL_DATE_TIME).contains(typeCode(value))
				? TemporalSql.timestamp(sql) : "timestampadd('second',0," + sql + ")";
	}

	/**
	 * Return whether Hibernate has added the offset from a column of its own to an
	 * instant. Its fields are then not those in the JVM's time zone.
	 */
	private static boolean isShifted(Expression expression) {
		return expression instanceof FunctionExpression function && function.getFunctionName().equals("timestampadd")
				&& function.getArguments().get(1) instanceof Expression amount && isOffset(amount);
	}

	private static boolean isOffset(Expression expression) {
		ColumnReference column = expression.getColumnReference();
		return column != null && column.getJdbcMapping().getJavaTypeDescriptor().getJavaTypeClass() == ZoneOffset.class;
	}

	private static int typeCode(Expression expression) {
		JdbcMappingContainer type = expression.getExpressionType();
		return (type != null && type.getJdbcTypeCount() == 1)
				? type.getSingleJdbcMapping().getJdbcType().getDefaultSqlTypeCode() : SqlTypes.OTHER;
	}

}
