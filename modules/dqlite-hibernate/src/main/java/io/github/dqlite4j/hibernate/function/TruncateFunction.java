package io.github.dqlite4j.hibernate.function;

import java.util.List;
import java.util.Locale;

import org.hibernate.dialect.function.TruncFunction;
import org.hibernate.metamodel.model.domain.ReturnableType;
import org.hibernate.query.common.TemporalUnit;
import org.hibernate.query.spi.QueryEngine;
import org.hibernate.query.sqm.function.FunctionRenderer;
import org.hibernate.query.sqm.function.SelfRenderingSqmFunction;
import org.hibernate.query.sqm.produce.function.ArgumentTypesValidator;
import org.hibernate.query.sqm.produce.function.FunctionParameterType;
import org.hibernate.query.sqm.produce.function.StandardArgumentsValidators;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.query.sqm.tree.SqmTypedNode;
import org.hibernate.query.sqm.tree.expression.SqmExtractUnit;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.tree.SqlAstNode;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * {@code trunc} for numbers, dates and times. Weeks start on Monday, and the days of
 * instants at midnight in the JVM's time zone.
 */
final class TruncateFunction extends TruncFunction {

	private static final String NUMBER = "trunc(?1)";

	private static final String NUMBER_WITH_PLACES = "trunc(cast(?1 as numeric),?2)";

	private static final ArgumentTypesValidator DATETIME_ARGUMENTS = new ArgumentTypesValidator(
			StandardArgumentsValidators.exactly(2), FunctionParameterType.TEMPORAL,
			FunctionParameterType.TEMPORAL_UNIT);

	TruncateFunction(TypeConfiguration typeConfiguration) {
		super(NUMBER, NUMBER_WITH_PLACES, DatetimeTrunc.DATE_TRUNC, null, typeConfiguration);
	}

	@Override
	protected <T> SelfRenderingSqmFunction<T> generateSqmFunctionExpression(List<? extends SqmTypedNode<?>> arguments,
			@Nullable ReturnableType<T> impliedResultType, QueryEngine queryEngine) {
		if (arguments.size() == 2 && arguments.get(1) instanceof SqmExtractUnit<?> unit) {
			return new SelfRenderingSqmFunction<>(this, new DatetimeRenderer(unit.getUnit()), arguments,
					impliedResultType, DATETIME_ARGUMENTS,
					OperandType.ofComputedTime(arguments.get(0), getReturnTypeResolver()),
					queryEngine.getCriteriaBuilder(), getName());
		}
		return super.generateSqmFunctionExpression(arguments, impliedResultType, queryEngine);
	}

	private record DatetimeRenderer(TemporalUnit unit) implements FunctionRenderer {

		@Override
		public void render(SqlAppender sqlAppender, List<? extends SqlAstNode> sqlAstArguments,
				ReturnableType<?> returnType, SqlAstTranslator<?> walker) {
			Expression datetime = (Expression) sqlAstArguments.get(0);
			new PatternRenderer(pattern(TemporalKind.widest(datetime))).render(sqlAppender, List.of(datetime), walker);
		}

		private String pattern(Expression datetime) {
			if (TemporalKind.isTime(datetime)) {
				return "substr(" + truncated(TemporalKind.typed(datetime, "?1")) + ",12)";
			}
			if (TemporalKind.isInstant(datetime)) {
				return TemporalSql.withZ(truncated(TemporalSql.utc("?1")));
			}
			String timestamp = TemporalSql.timestamp("?1");
			return TemporalKind.isDate(datetime) ? "cast(" + truncated(timestamp) + " as date)"
					: TemporalSql.timestamp(TemporalSql.inZoneOf(truncated(timestamp), timestamp));
		}

		private String truncated(String sql) {
			return "date_trunc('" + this.unit.name().toLowerCase(Locale.ROOT) + "'," + sql + ")";
		}

	}

}
