package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.util.List;
import java.util.stream.IntStream;

import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.sql.ast.Clause;
import org.hibernate.sql.ast.spi.AbstractSqlAstTranslator;
import org.hibernate.sql.ast.spi.SqlSelection;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.expression.ColumnReference;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.JdbcParameter;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.ast.tree.expression.QueryLiteral;
import org.hibernate.sql.ast.tree.expression.SelfRenderingExpression;
import org.hibernate.sql.ast.tree.expression.UnparsedNumericLiteral;
import org.hibernate.sql.ast.tree.insert.InsertSelectStatement;
import org.hibernate.sql.ast.tree.insert.Values;
import org.hibernate.sql.ast.tree.predicate.BetweenPredicate;
import org.hibernate.sql.ast.tree.predicate.InListPredicate;
import org.hibernate.sql.ast.tree.select.QuerySpec;
import org.hibernate.sql.ast.tree.update.Assignment;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.model.ast.ColumnWriteFragment;
import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.hibernate.function.MomentComparison;
import io.github.dqlite4j.hibernate.function.TemporalSql;

/**
 * Compares values that are stored as text but must not be compared as text: decimals, see
 * {@link DecimalExpressions}, and local times beside instants, see {@link Moments}.
 *
 * @param <T> the kind of operation rendered
 */
abstract class TextValueSqlAstTranslator<T extends JdbcOperation> extends AbstractSqlAstTranslator<T>
		implements MomentComparison {

	private static final String NUMBER_PREFIX = "cast(";

	private static final String NUMBER_SUFFIX = " as numeric)";

	/** Whether the current decimal is only passed on, not calculated with. */
	private boolean asIs;

	/** Whether the current operands are instants. */
	private boolean moments;

	/** The position of the next column of an insert from a query. */
	private int nextInserted;

	TextValueSqlAstTranslator(SessionFactoryImplementor sessionFactory, Statement statement) {
		super(sessionFactory, statement);
	}

	@Override
	protected void renderSelectExpression(Expression expression) {
		Expression target = insertedColumn(expression);
		if (target != null && Moments.isTimestamp(target)) {
			Moments.stored(expression, target).accept(this);
		}
		else if (DecimalExpressions.isPlainValue(expression)) {
			renderAsIs(expression);
		}
		else {
			super.renderSelectExpression(expression);
		}
	}

	/**
	 * Return the column into which a selected value is inserted, if there is one.
	 */
	private @Nullable Expression insertedColumn(Expression selected) {
		if (getStatementStack().getCurrent() instanceof InsertSelectStatement insert
				&& insert.getSourceSelectStatement() instanceof QuerySpec source && source == getCurrentQueryPart()) {
			List<SqlSelection> selections = source.getSelectClause().getSqlSelections();
			int count = Math.min(selections.size(), insert.getTargetColumns().size());
			// one expression may be selected for several columns
			for (int skipped = 0; skipped < count; skipped++) {
				int i = (this.nextInserted + skipped) % count;
				if (selections.get(i).getExpression() == selected) {
					this.nextInserted = i + 1;
					return insert.getTargetColumns().get(i);
				}
			}
		}
		return null;
	}

	@Override
	protected void visitValuesList(List<Values> valuesList) {
		if (getStatementStack().getCurrent() instanceof InsertSelectStatement insert
				&& insert.getValuesList() == valuesList) {
			super.visitValuesList(valuesList.stream().map((row) -> stored(row, insert.getTargetColumns())).toList());
		}
		else {
			super.visitValuesList(valuesList);
		}
	}

	private Values stored(Values row, List<ColumnReference> columns) {
		List<Expression> values = row.getExpressions();
		return (values.size() != columns.size()) ? row
				: new Values(IntStream.range(0, values.size())
					.mapToObj((i) -> Moments.stored(values.get(i), columns.get(i)))
					.toList());
	}

	@Override
	protected void visitSetAssignment(Assignment assignment) {
		Expression value = assignment.getAssignedValue();
		List<ColumnReference> columns = assignment.getAssignable().getColumnReferences();
		this.asIs = DecimalExpressions.isPlainValue(value);
		try {
			super.visitSetAssignment((columns.size() != 1) ? assignment
					: new Assignment(assignment.getAssignable(), Moments.stored(value, columns.get(0))));
		}
		finally {
			this.asIs = false;
		}
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * Hibernate generates all timestamps with the same SQL, which is an instant.
	 */
	@Override
	public void visitColumnWriteFragment(ColumnWriteFragment fragment) {
		boolean isNow = TextTemporalDialect.UTC_NOW.equals(fragment.getFragment());
		if (isNow && Moments.isInstant(fragment)) {
			appendSql(TemporalSql.withoutZone(TextTemporalDialect.UTC_NOW));
		}
		else if (isNow && Moments.isLocal(fragment)
				&& getSessionFactory().getSessionFactoryOptions().getJdbcTimeZone() == null) {
			appendSql(TextTemporalDialect.LOCAL_NOW);
		}
		else {
			super.visitColumnWriteFragment(fragment);
		}
	}

	@Override
	protected void renderSortExpression(Expression sortExpression, boolean ignoreCase) {
		Expression sorted = sortedValue(sortExpression);
		if (getCurrentQueryPart() instanceof QuerySpec && DecimalExpressions.isStoredAsText(sorted)) {
			// sort by value, because the position of
			// the selected column would sort as text
			sorted.accept(this);
		}
		else {
			super.renderSortExpression(sortExpression, ignoreCase);
		}
	}

	/**
	 * A number in {@code order by} is a position from 1, but Hibernate counts from 0. In
	 * a window it is a constant.
	 */
	private Expression sortedValue(Expression sortExpression) {
		if (getCurrentQueryPart() == null) {
			return sortExpression;
		}
		if (sortExpression instanceof Literal literal && literal.getLiteralValue() instanceof Integer position) {
			List<SqlSelection> items = getCurrentQueryPart().getFirstQuerySpec().getSelectClause().getSqlSelections();
			return (position < 1 || position > items.size() || inOverOrWithinGroupClause()) ? sortExpression
					: items.get(position - 1).getExpression();
		}
		return resolveAliasedExpression(sortExpression);
	}

	private void renderAsIs(Expression expression) {
		boolean outer = this.asIs;
		this.asIs = true;
		try {
			expression.accept(this);
		}
		finally {
			this.asIs = outer;
		}
	}

	@Override
	public void visitColumnReference(ColumnReference columnReference) {
		if (!this.asIs && DecimalExpressions.isStoredAsText(columnReference)) {
			appendSql(NUMBER_PREFIX);
			super.visitColumnReference(columnReference);
			appendSql(NUMBER_SUFFIX);
		}
		else {
			super.visitColumnReference(columnReference);
		}
	}

	@Override
	protected void renderParameterAsParameter(int position, JdbcParameter jdbcParameter) {
		if (!isHandedOn() && DecimalExpressions.isBoundAsText(jdbcParameter)) {
			appendSql(NUMBER_PREFIX);
			super.renderParameterAsParameter(position, jdbcParameter);
			appendSql(NUMBER_SUFFIX);
		}
		else {
			super.renderParameterAsParameter(position, jdbcParameter);
		}
	}

	@Override
	public void visitQueryLiteral(QueryLiteral<?> queryLiteral) {
		if (!isHandedOn() && DecimalExpressions.isBoundAsText(queryLiteral)) {
			appendSql(NUMBER_PREFIX);
			super.visitQueryLiteral(queryLiteral);
			appendSql(NUMBER_SUFFIX);
		}
		else {
			super.visitQueryLiteral(queryLiteral);
		}
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * The driver returns a double for what only literals make a decimal.
	 */
	@Override
	public <N extends Number> void visitUnparsedNumericLiteral(UnparsedNumericLiteral<N> literal) {
		String digits = literal.getUnparsedLiteralValue();
		if (digits.contains(".") && literal.getLiteralValue() instanceof BigDecimal) {
			appendSql(NUMBER_PREFIX + "'" + digits + "'" + NUMBER_SUFFIX);
		}
		else {
			super.visitUnparsedNumericLiteral(literal);
		}
	}

	private boolean isHandedOn() {
		return this.asIs || getClauseStack().getCurrent() == Clause.VALUES;
	}

	@Override
	public void visitInListPredicate(InListPredicate inListPredicate) {
		boolean outer = this.asIs;
		this.asIs = DecimalExpressions.isWholeNumberAsText(inListPredicate.getTestExpression())
				&& inListPredicate.getListExpressions().stream().allMatch(DecimalExpressions::isWholeNumberAsText);
		try {
			super.visitInListPredicate(inListPredicate);
		}
		finally {
			this.asIs = outer;
		}
	}

	@Override
	protected void renderComparison(Expression lhs, ComparisonOperator operator, Expression rhs) {
		boolean byRight = rhs.getColumnReference() != null && lhs.getColumnReference() == null;
		Expression left = byRight ? Moments.beside(lhs, rhs) : lhs;
		Expression right = byRight ? rhs : Moments.beside(rhs, lhs);
		withMoments(false, () -> {
			// SQLite supports "is not distinct from" since
			// 3.39, and "is" for values in all versions
			switch (operator) {
				case DISTINCT_FROM -> renderEquality(left, " is not ", right);
				case NOT_DISTINCT_FROM -> renderEquality(left, " is ", right);
				case EQUAL, NOT_EQUAL -> renderEquality(left, operator.sqlText(), right);
				default -> super.renderComparison(left, operator, right);
			}
		});
	}

	@Override
	public void visitBetweenPredicate(BetweenPredicate between) {
		Expression value = between.getExpression();
		Expression low = between.getLowerBound();
		boolean byBounds = low.getColumnReference() != null && value.getColumnReference() == null;
		Expression model = byBounds ? low : value;
		withMoments(false,
				() -> super.visitBetweenPredicate(new BetweenPredicate(Moments.beside(value, model),
						Moments.beside(low, model), Moments.beside(between.getUpperBound(), model), between.isNegated(),
						between.getExpressionType())));
	}

	@Override
	public void visitSelfRenderingExpression(SelfRenderingExpression expression) {
		withMoments(Moments.wantsInstants(expression, this.moments),
				() -> super.visitSelfRenderingExpression(expression));
	}

	private void withMoments(boolean wanted, Runnable rendering) {
		boolean outer = this.moments;
		this.moments = wanted;
		try {
			rendering.run();
		}
		finally {
			this.moments = outer;
		}
	}

	@Override
	public boolean isComparingMoments() {
		return this.moments;
	}

	private void renderEquality(Expression lhs, String operator, Expression rhs) {
		boolean outer = this.asIs;
		this.asIs = DecimalExpressions.areEqualAsText(lhs, rhs);
		try {
			lhs.accept(this);
			appendSql(operator);
			rhs.accept(this);
		}
		finally {
			this.asIs = outer;
		}
	}

}
