package io.github.dqlite4j.hibernate;

import java.util.List;
import java.util.Locale;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.hibernate.internal.VarianceFunction;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.functions.SqlFunction;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.sql.GlobPattern;
import org.hibernate.dialect.type.PostgreSQLEnumJdbcType;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.jdbc.Expectation;
import org.hibernate.metamodel.mapping.SelectableMapping;
import org.hibernate.persister.entity.mutation.EntityTableMapping;
import org.hibernate.query.common.FetchClauseType;
import org.hibernate.query.sqm.BinaryArithmeticOperator;
import org.hibernate.query.sqm.ComparisonOperator;
import org.hibernate.sql.ast.Clause;
import org.hibernate.sql.ast.SqlAstNodeRenderingMode;
import org.hibernate.sql.ast.SqlAstTranslator;
import org.hibernate.sql.ast.spi.StandardSqlAstTranslatorFactory;
import org.hibernate.sql.ast.tree.Statement;
import org.hibernate.sql.ast.tree.expression.AggregateFunctionExpression;
import org.hibernate.sql.ast.tree.expression.Any;
import org.hibernate.sql.ast.tree.expression.BinaryArithmeticExpression;
import org.hibernate.sql.ast.tree.expression.Every;
import org.hibernate.sql.ast.tree.expression.Expression;
import org.hibernate.sql.ast.tree.expression.FunctionExpression;
import org.hibernate.sql.ast.tree.expression.Literal;
import org.hibernate.sql.ast.tree.expression.ModifiedSubQueryExpression;
import org.hibernate.sql.ast.tree.expression.Over;
import org.hibernate.sql.ast.tree.expression.SelfRenderingSqlFragmentExpression;
import org.hibernate.sql.ast.tree.expression.SqlTupleContainer;
import org.hibernate.sql.ast.tree.from.DerivedTableReference;
import org.hibernate.sql.ast.tree.from.NamedTableReference;
import org.hibernate.sql.ast.tree.from.QueryPartTableReference;
import org.hibernate.sql.ast.tree.from.TableGroup;
import org.hibernate.sql.ast.tree.from.TableReference;
import org.hibernate.sql.ast.tree.from.ValuesTableReference;
import org.hibernate.sql.ast.tree.insert.ConflictClause;
import org.hibernate.sql.ast.tree.insert.InsertSelectStatement;
import org.hibernate.sql.ast.tree.predicate.LikePredicate;
import org.hibernate.sql.ast.tree.predicate.Predicate;
import org.hibernate.sql.ast.tree.predicate.SelfRenderingPredicate;
import org.hibernate.sql.ast.tree.select.QueryGroup;
import org.hibernate.sql.ast.tree.select.QueryPart;
import org.hibernate.sql.ast.tree.select.QuerySpec;
import org.hibernate.sql.ast.tree.select.SelectStatement;
import org.hibernate.sql.ast.tree.update.UpdateStatement;
import org.hibernate.sql.exec.internal.JdbcOperationQueryInsertImpl;
import org.hibernate.sql.exec.spi.JdbcOperation;
import org.hibernate.sql.exec.spi.JdbcOperationQueryInsert;
import org.hibernate.sql.model.MutationOperation;
import org.hibernate.sql.model.ast.ColumnValueBinding;
import org.hibernate.sql.model.internal.OptionalTableUpdate;
import org.hibernate.sql.model.internal.TableInsertStandard;
import org.hibernate.sql.model.jdbc.DeleteOrUpsertOperation;
import org.hibernate.sql.model.jdbc.UpsertOperation;
import org.jspecify.annotations.Nullable;

/**
 * Generates SQL for SQLite.
 *
 * @param <T> the kind of operation rendered
 */
final class DqliteSqlAstTranslator<T extends JdbcOperation> extends TextValueSqlAstTranslator<T> {

	private static final String ESCAPE_PLACEHOLDER = "\u0001";

	private static final Predicate ALWAYS = new SelfRenderingPredicate(new SelfRenderingSqlFragmentExpression("true"));

	DqliteSqlAstTranslator(SessionFactoryImplementor sessionFactory, Statement statement) {
		super(sessionFactory, statement);
	}

	@Override
	public void visitQuerySpec(QuerySpec querySpec) {
		if (needsFetchEmulation(querySpec)) {
			emulateFetchOffsetWithWindowFunctions(querySpec, true);
		}
		else {
			super.visitQuerySpec(querySpec);
		}
	}

	@Override
	public void visitQueryGroup(QueryGroup queryGroup) {
		if (needsFetchEmulation(queryGroup)) {
			emulateFetchOffsetWithWindowFunctions(queryGroup, true);
		}
		else {
			super.visitQueryGroup(queryGroup);
		}
	}

	private boolean needsFetchEmulation(QueryPart queryPart) {
		return getQueryPartForRowNumbering() != queryPart && queryPart.getFetchClauseExpression() != null
				&& queryPart.getFetchClauseType() != FetchClauseType.ROWS_ONLY;
	}

	@Override
	public void visitOffsetFetchClause(QueryPart queryPart) {
		if (!isRowNumberingCurrentQueryPart()) {
			renderLimitOffsetClause(queryPart);
		}
	}

	@Override
	protected void renderExpressionAsClauseItem(Expression expression) {
		// a predicate is an integer: 0, 1 or NULL
		expression.accept(this);
	}

	@Override
	public void visitBinaryArithmeticExpression(BinaryArithmeticExpression arithmeticExpression) {
		if (arithmeticExpression.getOperator() == BinaryArithmeticOperator.MODULO && isInteger(arithmeticExpression)) {
			// SQLite's mod() works on doubles
			appendSql('(');
			arithmeticExpression.getLeftHandOperand().accept(this);
			appendSql('%');
			arithmeticExpression.getRightHandOperand().accept(this);
			appendSql(')');
		}
		else if (subtractsParameterFromDateCall(arithmeticExpression)) {
			// Hibernate's cast would accept a date, and take its year for days
			appendSql('(');
			arithmeticExpression.getLeftHandOperand().accept(this);
			appendSql('-');
			render(arithmeticExpression.getRightHandOperand(), SqlAstNodeRenderingMode.DEFAULT);
			appendSql("::integer)");
		}
		else {
			super.visitBinaryArithmeticExpression(arithmeticExpression);
		}
	}

	private boolean subtractsParameterFromDateCall(BinaryArithmeticExpression expression) {
		SqlFunction function = (expression.getLeftHandOperand() instanceof FunctionExpression call)
				? Signatures.function(call.getFunctionName().toUpperCase(Locale.ROOT)) : null;
		return expression.getOperator() == BinaryArithmeticOperator.SUBTRACT
				&& isParameter(expression.getRightHandOperand()) && function != null
				&& function.usualResult().kind() == Kind.DATE;
	}

	private static boolean isInteger(BinaryArithmeticExpression expression) {
		return Stream.of(expression.getLeftHandOperand(), expression.getRightHandOperand())
			.allMatch((operand) -> operand.getExpressionType().getSingleJdbcMapping().getJdbcType().isInteger());
	}

	@Override
	protected void renderComparison(Expression lhs, ComparisonOperator operator, Expression rhs) {
		if (rhs instanceof ModifiedSubQueryExpression ofCriteria) {
			SelectStatement subquery = ofCriteria.getSubQuery();
			boolean all = ofCriteria.getModifier() == ModifiedSubQueryExpression.Modifier.ALL;
			renderComparison(lhs, operator, all ? new Every(subquery, null) : new Any(subquery, null));
		}
		else if (rhs instanceof Every every) {
			new QuantifiedComparison(this, lhs, every.getSubquery()).renderAll(operator);
		}
		else if (rhs instanceof Any any) {
			new QuantifiedComparison(this, lhs, any.getSubquery()).renderAny(operator);
		}
		else {
			super.renderComparison(lhs, operator, rhs);
		}
	}

	/**
	 * PostgreSQL's type for enums would add a cast to a type that need not exist here.
	 */
	@Override
	protected void renderLiteral(Literal literal, boolean castParameter) {
		if (literal.getLiteralValue() instanceof Enum<?> label
				&& literal.getJdbcMapping().getJdbcType() instanceof PostgreSQLEnumJdbcType) {
			appendSingleQuoteEscapedString(label.name());
		}
		else {
			super.renderLiteral(literal, castParameter);
		}
	}

	/**
	 * Hibernate would write a constant as an empty grouping set, which SQLite lacks.
	 */
	@Override
	protected void renderPartitionItem(Expression expression) {
		if (expression instanceof Literal) {
			appendSql("'0'||'0'");
		}
		else {
			super.renderPartitionItem(expression);
		}
	}

	@Override
	public void visitOver(Over<?> over) {
		if (over.getExpression() instanceof AggregateFunctionExpression call && getSessionFactory().getQueryEngine()
			.getSqmFunctionRegistry()
			.findFunctionDescriptor(call.getFunctionName()) instanceof VarianceFunction variance) {
			variance.renderAggregates(this, call.getArguments(), call.getFilter(), this,
					() -> visitOverClause(over.getPartitions(), over.getOrderList(), over.getMode(),
							over.getStartKind(), over.getStartExpression(), over.getEndKind(), over.getEndExpression(),
							over.getExclusion(), false));
		}
		else {
			super.visitOver(over);
		}
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * The {@code cycle} clause searches its path this way. Hibernate would call
	 * {@code position}, which it can't render here, because that is itself emulated.
	 */
	@Override
	protected void renderStringContainsExactlyPredicate(Expression haystack, Expression needle) {
		appendSql("instr(");
		haystack.accept(this);
		appendSql(',');
		needle.accept(this);
		appendSql(")>0");
	}

	@Override
	protected void renderFetchFirstRow() {
		appendSql(" limit 1");
	}

	@Override
	protected void renderExpressionsAsValuesSubquery(int tupleSize, List<Expression> listExpressions) {
		String separator = "values ";
		for (Expression expression : listExpressions) {
			appendSql(separator);
			appendSql('(');
			renderCommaSeparated(SqlTupleContainer.getSqlTuple(expression).getExpressions());
			appendSql(')');
			separator = ",";
		}
	}

	@Override
	public void visitLikePredicate(LikePredicate likePredicate) {
		if (!likePredicate.isCaseSensitive()) {
			super.visitLikePredicate(likePredicate);
			return;
		}
		likePredicate.getMatchExpression().accept(this);
		appendSql(likePredicate.isNegated() ? " not glob " : " glob ");
		Expression pattern = likePredicate.getPattern();
		Expression escape = likePredicate.getEscapeCharacter();
		if (escape == null) {
			renderGlob(pattern);
		}
		else {
			renderGlob(pattern, escape);
		}
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * In {@code ilike} a backslash is the default escape character, but HQL has none.
	 */
	@Override
	protected void renderLikePredicate(LikePredicate likePredicate) {
		super.renderLikePredicate(likePredicate);
		if (likePredicate.getEscapeCharacter() == null) {
			appendSql(" escape ''");
		}
	}

	private void renderGlob(Expression pattern) {
		if (pattern instanceof Literal literal && literal.getLiteralValue() instanceof String text) {
			appendSingleQuoteEscapedString(GlobPattern.of(text, null));
			return;
		}
		appendSql(GlobExpression.prefix());
		pattern.accept(this);
		appendSql(GlobExpression.suffix());
	}

	private void renderGlob(Expression pattern, Expression escape) {
		if (pattern instanceof Literal literal && literal.getLiteralValue() instanceof String text
				&& escape instanceof Literal escapeLiteral
				&& escapeLiteral.getLiteralValue() instanceof Character character) {
			appendSingleQuoteEscapedString(GlobPattern.of(text, character));
			return;
		}
		appendSql(GlobExpression.escapedPrefix());
		pattern.accept(this);
		String separator = "";
		for (String part : GlobExpression.escapedSuffix(ESCAPE_PLACEHOLDER).split(ESCAPE_PLACEHOLDER)) {
			if (!separator.isEmpty()) {
				escape.accept(this);
			}
			appendSql(part);
			separator = ESCAPE_PLACEHOLDER;
		}
	}

	/**
	 * The driver has LATERAL for queries, whereas functions must not have the word.
	 * Hibernate's emulation joins by the selected values, and so repeats equal rows.
	 */
	@Override
	protected void renderDerivedTableReference(DerivedTableReference tableReference) {
		if (tableReference.isLateral() && tableReference instanceof QueryPartTableReference) {
			appendSql("lateral ");
		}
		tableReference.accept(this);
	}

	@Override
	protected @Nullable Predicate determineLateralEmulationPredicate(TableGroup tableGroup) {
		return null;
	}

	@Override
	public void visitQueryPartTableReference(QueryPartTableReference tableReference) {
		emulateQueryPartTableReferenceColumnAliasing(tableReference);
	}

	@Override
	public void visitValuesTableReference(ValuesTableReference tableReference) {
		emulateValuesTableReferenceColumnAliasing(tableReference);
	}

	@Override
	protected void renderTableReferenceIdentificationVariable(TableReference tableReference) {
		String variable = tableReference.getIdentificationVariable();
		if (variable != null) {
			Clause clause = getClauseStack().getCurrent();
			// the table of an insert, update or delete only accepts an alias with "as"
			appendSql((clause == Clause.INSERT || clause == Clause.UPDATE || clause == Clause.DELETE) ? " as " : " ");
			appendSql(variable);
		}
	}

	@Override
	protected void renderDmlTargetTableExpression(NamedTableReference tableReference) {
		super.renderDmlTargetTableExpression(tableReference);
		boolean joins = getStatementStack().getCurrent() instanceof UpdateStatement update
				&& hasNonTrivialFromClause(update.getFromClause());
		if (!joins) {
			renderTableReferenceIdentificationVariable(tableReference);
		}
	}

	@Override
	protected void renderFromClauseAfterUpdateSet(UpdateStatement statement) {
		renderFromClauseJoiningDmlTargetReference(statement);
	}

	@Override
	protected JdbcOperationQueryInsert translateInsert(InsertSelectStatement sqlAst) {
		visitInsertStatement(sqlAst);
		return new JdbcOperationQueryInsertImpl(getSql(), getParameterBinders(), getAffectedTableNames(), null);
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * After a query without a where clause, SQLite would parse {@code on conflict} as a
	 * join condition.
	 */
	@Override
	protected void visitQueryClauses(QuerySpec querySpec) {
		if (getStatementStack().getCurrent() instanceof InsertSelectStatement insert
				&& insert.getConflictClause() != null && insert.getSourceSelectStatement() == querySpec
				&& !hasWhere(querySpec.getWhereClauseRestrictions())) {
			addAdditionalWherePredicate(ALWAYS);
		}
		super.visitQueryClauses(querySpec);
	}

	@Override
	protected void visitConflictClause(ConflictClause conflictClause) {
		visitStandardConflictClause(conflictClause);
	}

	/**
	 * Return an upsert as one statement. It counts no row if the stored one has another
	 * version, for which Hibernate reports stale state.
	 */
	MutationOperation upsert(OptionalTableUpdate row) {
		List<ColumnValueBinding> keys = row.getKeyBindings();
		List<ColumnValueBinding> inserted = Stream.concat(keys.stream(), values(row, SelectableMapping::isInsertable))
			.toList();
		appendSql("insert into " + row.getTableName() + " as t_ (" + columns(inserted) + ") values ");
		String separator = "(";
		for (ColumnValueBinding value : inserted) {
			appendSql(separator);
			value.getValueExpression().accept(this);
			separator = ",";
		}
		appendSql(") on conflict(" + columns(keys) + ") do ");
		List<ColumnValueBinding> updated = values(row, SelectableMapping::isUpdateable).toList();
		Expectation expectation = row.getExpectation();
		if (updated.isEmpty() && row.getOptimisticLockBindings().isEmpty()) {
			appendSql("nothing");
			expectation = new Expectation.OptionalRowCount();
		}
		else {
			renderUpsertUpdate(updated.isEmpty() ? keys : updated, inserted, row.getOptimisticLockBindings());
		}
		EntityTableMapping table = (EntityTableMapping) row.getMutatingTable().getTableMapping();
		return new DeleteOrUpsertOperation(row.getMutationTarget(), table,
				new UpsertOperation(table, row.getMutationTarget(), getSql(), expectation, getParameterBinders()), row);
	}

	private static Stream<ColumnValueBinding> values(OptionalTableUpdate row,
			Function<SelectableMapping, Boolean> written) {
		return row.getValueBindings()
			.stream()
			.filter((value) -> !(value.getValueExpression().getSqlTypedMapping() instanceof SelectableMapping column)
					|| written.apply(column));
	}

	/**
	 * Hibernate binds each value once, so one that the insert has is taken from there.
	 */
	private void renderUpsertUpdate(List<ColumnValueBinding> updated, List<ColumnValueBinding> inserted,
			List<ColumnValueBinding> expected) {
		String separator = "update set ";
		for (ColumnValueBinding value : updated) {
			appendSql(separator + column(value) + "=");
			if (inserted.contains(value)) {
				appendSql("excluded." + column(value));
			}
			else {
				value.getValueExpression().accept(this);
			}
			separator = ",";
		}
		separator = " where ";
		for (ColumnValueBinding value : expected) {
			appendSql(separator + "t_." + column(value));
			if (value.getValueExpression() == null || value.getValueExpression().getFragment() == null) {
				appendSql(" is null");
			}
			else {
				appendSql('=');
				value.getValueExpression().accept(this);
			}
			separator = " and ";
		}
	}

	private static String columns(List<ColumnValueBinding> values) {
		return values.stream().map(DqliteSqlAstTranslator::column).collect(Collectors.joining(","));
	}

	private static String column(ColumnValueBinding value) {
		return value.getColumnReference().getColumnExpression();
	}

	@Override
	protected void renderInsertIntoNoColumns(TableInsertStandard tableInsert) {
		renderIntoIntoAndTable(tableInsert);
		appendSql("default values");
	}

	/**
	 * Creates the translators for a session factory.
	 */
	static final class Factory extends StandardSqlAstTranslatorFactory {

		@Override
		protected <T extends JdbcOperation> SqlAstTranslator<T> buildTranslator(
				SessionFactoryImplementor sessionFactory, Statement statement) {
			return new DqliteSqlAstTranslator<>(sessionFactory, statement);
		}

	}

}
