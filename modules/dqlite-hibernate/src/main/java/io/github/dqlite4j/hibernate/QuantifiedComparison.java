package io.github.dqlite4j.hibernate;

import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.metamodel.mapping.JdbcMappingContainer;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.query.sqm.produce.function.internal.PatternRenderer;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.AggregateFunctionChecker;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.sql.ast.spi.SqlSelection;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.SelfRenderingExpression;
import org.hibernate.sql.ast.tree.expression.SqlTuple;
import org.hibernate.sql.ast.tree.from.QueryPartTableReference;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.type.JavaObjectType;

/**
 * Renders a comparison with {@code any} or {@code all}, which SQLite lacks. The result is
 * NULL where the standard says so, which matters under {@code not}.
 * <p>
 * {@code x > any (S)} becomes {@code x > (select min(v) from S)}, with corrections for an
 * empty {@code S} and for its NULLs. {@code x} must stay outside of the subquery, where a
 * {@code count(*)} would count other rows.
 */
final class QuantifiedComparison {

	private static final String ALIAS = "quantified_";

	private final DqliteSqlAstTranslator<?> sql;

	private final Expression value;

	private final SelectStatement subquery;

	private final List<ColumnReference> columns = new ArrayList<>();

	QuantifiedComparison(DqliteSqlAstTranslator<?> sql, Expression value, SelectStatement subquery) {
		this.sql = sql;
		this.value = value;
		this.subquery = subquery;
		for (SqlSelection selection : subquery.getQueryPart()
			.getFirstQuerySpec()
			.getSelectClause()
			.getSqlSelections()) {
			JdbcMappingContainer type = Objects.requireNonNullElse(selection.getExpressionType(),
					JavaObjectType.INSTANCE);
			type.forEachJdbcType((index, mapping) -> this.columns
				.add(new ColumnReference(ALIAS, "v" + this.columns.size() + "_", false, null, mapping)));
		}
	}

	void renderAll(ComparisonOperator operator) {
		this.sql.appendSql("(not ");
		renderAny(operator.negated());
		this.sql.appendSql(')');
	}

	void renderAny(ComparisonOperator operator) {
		this.sql.appendSql('(');
		if (operator == ComparisonOperator.EQUAL) {
			this.value.accept(this.sql);
			this.sql.appendSql(" in ");
			if (this.columns.size() > 1) {
				this.subquery.accept(this.sql);
			}
			else {
				select(() -> Moments.beside(this.columns.get(0), this.value).accept(this.sql));
			}
		}
		else if (this.columns.size() > 1) {
			compareWithEachRow(operator);
		}
		else {
			switch (operator) {
				case GREATER_THAN, GREATER_THAN_OR_EQUAL -> compareWithExtremes(operator, "min");
				case LESS_THAN, LESS_THAN_OR_EQUAL -> compareWithExtremes(operator, "max");
				case NOT_EQUAL -> compareWithExtremes(operator, "min", "max");
				default -> compareWithEachRow(operator);
			}
		}
		this.sql.appendSql(')');
	}

	private void compareWithExtremes(ComparisonOperator operator, String... functions) {
		this.sql.appendSql("exists");
		this.subquery.accept(this.sql);
		this.sql.appendSql(" and (");
		for (String function : functions) {
			this.sql.renderComparison(this.value, operator, new Extreme(function));
			this.sql.appendSql(" or ");
		}
		select(() -> this.sql
			.appendSql("case when count(*)=count(" + this.columns.get(0).getExpressionText() + ") then false end"));
		this.sql.appendSql(')');
	}

	private void compareWithEachRow(ComparisonOperator operator) {
		if (AggregateFunctionChecker.hasAggregateFunctions(this.value)) {
			throw new UnsupportedOperationException("dqlite can't compare a tuple that has an aggregate function with "
					+ "ANY or ALL. Select the aggregate in a subquery in FROM, and compare its column");
		}
		Expression row = (this.columns.size() > 1) ? new SqlTuple(this.columns, null) : this.columns.get(0);
		this.sql.appendSql("true in ");
		select(() -> this.sql.renderComparison(this.value, operator, row));
	}

	private void select(Runnable items) {
		this.sql.appendSql("(select ");
		items.run();
		this.sql.appendSql(" from ");
		this.sql.visitQueryPartTableReference(new QueryPartTableReference(this.subquery, ALIAS,
				this.columns.stream().map(ColumnReference::getColumnExpression).toList(), false,
				this.sql.getSessionFactory()));
		this.sql.appendSql(')');
	}

	/**
	 * The smallest or largest value of the subquery.
	 */
	private final class Extreme implements SelfRenderingExpression {

		private final String function;

		Extreme(String function) {
			this.function = function;
		}

		@Override
		public void renderToSql(SqlAppender appender, SqlAstTranslator<?> walker, SessionFactoryImplementor factory) {
			select(() -> new PatternRenderer(this.function + "(?1)").render(appender, QuantifiedComparison.this.columns,
					walker));
		}

		@Override
		public JdbcMappingContainer getExpressionType() {
			return QuantifiedComparison.this.columns.get(0).getExpressionType();
		}

	}

}
