package io.github.dqlite4j.hibernate.function;

import java.util.List;

import io.github.dqlite4j.hibernate.type.DurationJdbcType;
import org.hibernate.dialect.Dialect;
import org.hibernate.dialect.function.TimestampaddFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.common.TemporalUnit;
import org.hibernate.query.spi.QueryEngine;
import org.hibernate.query.sqm.function.SelfRenderingSqmFunction;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.DurationUnit;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * {@code timestampadd} for instants, and for durations that are stored in nanoseconds.
 * Hibernate assumes seconds for stored durations, which is only correct for SQL
 * intervals.
 */
final class DurationAwareTimestampadd extends TimestampaddFunction {

	DurationAwareTimestampadd(Dialect dialect, TypeConfiguration typeConfiguration) {
		super(dialect, typeConfiguration);
	}

	@Override
	protected <T> SelfRenderingSqmFunction<T> generateSqmFunctionExpression(List<? extends SqmTypedNode<?>> arguments,
			@Nullable ReturnableType<T> named, QueryEngine engine) {
		return new SelfRenderingSqmFunction<>(this, this, arguments, named, getArgumentsValidator(),
				OperandType.ofComputedTime(arguments.get(2), getReturnTypeResolver()), engine.getCriteriaBuilder(),
				getName());
	}

	@Override
	public void render(SqlAppender sqlAppender, List<? extends SqlAstNode> arguments, ReturnableType<?> returnType,
			SqlAstTranslator<?> walker) {
		Expression magnitude = (Expression) arguments.get(1);
		JdbcType type = magnitude.getExpressionType().getSingleJdbcMapping().getJdbcType();
		TemporalUnit unit = (type instanceof DurationJdbcType) ? TemporalUnit.NANOSECOND
				: ((DurationUnit) arguments.get(0)).getUnit();
		Expression to = (Expression) arguments.get(2);
		new PatternRenderer(pattern(unit, type.isInteger(), to, walker)).render(sqlAppender, arguments, walker);
	}

	private static String pattern(TemporalUnit unit, boolean whole, Expression to, SqlAstTranslator<?> walker) {
		if (TemporalKind.isInstant(to)) {
			return TemporalArithmetic.addToInstant(unit, "?3", whole);
		}
		if (to instanceof FunctionExpression && !TemporalKind.isDate(to) && !TemporalKind.isTime(to)
				&& walker instanceof MomentComparison comparison && comparison.isComparingMoments()) {
			// it may be the current time, which is an instant here
			return TemporalArithmetic.addToInstant(unit, TemporalSql.toInstant("?3"), whole);
		}
		return TemporalArithmetic.add(unit, TypeConfiguration.getSqlTemporalType(to.getExpressionType()), whole);
	}

}
