package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.function.Consumer;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.syntax.ColumnLabels;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Limits;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;

/**
 * Visits the clauses of queries and writes, each with the names that it can see.
 */
final class QueryAnalyzer {

	private final Analysis analysis;

	private final SourceAnalyzer sources;

	private final ExpressionAnalyzer expressions;

	/**
	 * The traits that were met in the current query.
	 */
	private Set<Facts.Trait> traits = EnumSet.noneOf(Facts.Trait.class);

	/**
	 * The VALUES of an INSERT, whose rows need no common types.
	 */
	private @Nullable Query insertedRows;

	QueryAnalyzer(Analysis analysis) {
		this.analysis = analysis;
		this.sources = new SourceAnalyzer(analysis, this);
		this.expressions = new ExpressionAnalyzer(analysis, this);
	}

	ExpressionAnalyzer expressions() {
		return this.expressions;
	}

	void note(Facts facts) {
		if (!facts.traits().isEmpty()) {
			this.traits.addAll(facts.traits());
		}
	}

	void statement(Statement statement, Namespace outer) throws SQLException {
		this.analysis.series().enter(statement, outer);
		if (statement instanceof Query query) {
			query(query, outer);
		}
		else if (statement instanceof Statement.Derived derived) {
			query(derived.query(), outer);
		}
		else if (statement instanceof Statement.Insert insert) {
			insert(insert, this.sources.with(insert.with(), outer));
		}
		else if (statement instanceof Statement.Change change) {
			change(change, this.sources.with(change.with(), outer));
		}
	}

	private void insert(Statement.Insert insert, Namespace outer) throws SQLException {
		RowType row = row(insert.target());
		requireOnce(insert.columns(), SqlState.DUPLICATE_COLUMN);
		Analysis.OfWrite write = write(insert, insert.target(), row, outer);
		if (insert.query() != null) {
			this.insertedRows = (insert.query().parts().getLast() instanceof Query.Values) ? insert.query() : null;
			query(insert.query(), outer);
			this.analysis.types().insert(insert, insert.query(), row.table());
		}
		write.target().tables().add(new FromItem("excluded", row, null, true));
		for (Statement.Upsert upsert : insert.upserts()) {
			assign(upsert.assignments(), row, write.target());
			this.expressions.condition(upsert.where(), write.target());
		}
		results(insert.returning(), write.returning());
	}

	private void change(Statement.Change change, Namespace outer) throws SQLException {
		RowType row = row(change.target());
		Analysis.OfWrite write = write(change, change.target(), row, outer);
		// the tables of FROM are joined with each other first
		Namespace others = write.target().inner();
		this.sources.from(change.from(), others, outer);
		write.target().tables().join(others.tables(), Query.Join.NONE, false);
		assign(change.assignments(), row, write.target());
		this.expressions.condition(change.where(), write.target());
		this.expressions.analyze(change.order(), write.target());
		results(change.returning(), write.returning());
	}

	private RowType row(Query.Source target) throws SQLException {
		return this.analysis.environment().written(target);
	}

	private Analysis.OfWrite write(Statement statement, Query.Source target, RowType row, Namespace outer) {
		Analysis.OfWrite write = new Analysis.OfWrite(outer, outer.inner(), outer.inner());
		write.target().tables().add(new FromItem(target.aliasOrName(), row, target, false));
		write.returning().tables().add(new FromItem(target.name(), row, target, false));
		write.returning().returnAs(target.aliasOrName());
		this.analysis.putClause(statement, write);
		return write;
	}

	/**
	 * Refuse a write with two values for a column, of which the engine would drop one.
	 */
	private void requireOnce(List<String> columns, String state) throws SQLException {
		Set<String> seen = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		for (String column : columns) {
			if (!seen.add(column)) {
				this.analysis.refuse(SqlErrors.syntax("The column " + column + " gets two values. Remove one", state));
			}
		}
	}

	private void assign(List<Statement.Assignment> assignments, RowType target, Namespace names) throws SQLException {
		requireOnce(assignments.stream().flatMap((each) -> each.columns().stream()).toList(), SqlState.SYNTAX_ERROR);
		for (Statement.Assignment assignment : assignments) {
			Facts value = this.expressions.analyze(assignment.value(), names);
			if (value.has(Facts.Trait.AGGREGATE) || value.has(Facts.Trait.WINDOW)) {
				// with FROM, the engine would calculate it over all joined rows
				this.analysis.refuse(SqlErrors.syntax(
						"The value for " + String.join(", ", assignment.columns())
								+ " has an aggregate or a window. Calculate it in a subquery",
						value.has(Facts.Trait.WINDOW) ? SqlState.WINDOWING_ERROR : SqlState.GROUPING_ERROR));
			}
			this.analysis.types().assignment(assignment, target.table());
		}
	}

	/**
	 * Analyze a query. That of a view is analyzed once, however often it is used.
	 */
	Analysis.OfQuery query(Query query, Namespace outer) throws SQLException {
		if (this.analysis.has(query)) {
			this.traits.addAll(this.analysis.of(query).traits());
			return this.analysis.of(query);
		}
		return query(query, outer, (first) -> {
		});
	}

	/**
	 * Analyze a query.
	 * @param afterFirst gets the columns of the first part before the others are read
	 */
	Analysis.OfQuery query(Query query, Namespace outer, Consumer<RowType> afterFirst) throws SQLException {
		this.expressions.descend();
		Set<Facts.Trait> around = this.traits;
		this.traits = EnumSet.of(Facts.Trait.SUBQUERY);
		Namespace names = this.sources.with(query.with(), outer);
		List<RowType> parts = new ArrayList<>();
		for (Query.Part part : query.parts()) {
			if (part instanceof Query.Select select) {
				RowType row = select(select, (query.parts().size() == 1) ? query.order() : List.of(), names);
				parts.add(parts.isEmpty() ? this.analysis.series().firstRow(query, row) : row);
			}
			else {
				for (Expression.Group row : ((Query.Values) part).rows()) {
					parts.add(values(row, names));
				}
			}
			if (part == query.parts().get(0)) {
				afterFirst.accept(combine(query, parts.subList(0, 1)));
			}
		}
		for (Expression count : query.limit()) {
			this.expressions.analyze(count, names);
			this.analysis.types().limit(count);
		}
		this.traits.remove(Facts.Trait.AGGREGATE);
		this.traits.remove(Facts.Trait.WINDOW);
		RowType row = combine(query, parts);
		Analysis.OfQuery result = new Analysis.OfQuery(names,
				query.removesDuplicates() ? row.map(Facts::respelled) : row, this.traits);
		this.analysis.putClause(query, result);
		for (Expression term : (query.parts().size() > 1) ? query.order() : List.<Expression>of()) {
			Binding labelled = (term instanceof Expression.Name name && name.qualifier() == null)
					? byLabel(name, result.row(), Namespace.empty()) : null;
			if (labelled != null) {
				this.analysis.bind(term, labelled);
			}
			if (term instanceof Expression.Name name && row.repeats(name.name())) {
				this.analysis.refuse(JoinedTables.ambiguousLabel(name));
			}
		}
		around.addAll(this.traits);
		this.traits = around;
		this.expressions.ascend();
		return result;
	}

	private RowType values(Expression.Group row, Namespace names) throws SQLException {
		List<RowType.Field> fields = new ArrayList<>();
		for (Facts item : this.expressions.analyze(row.items(), names)) {
			fields.add(new RowType.Field("column" + (fields.size() + 1), item));
		}
		return new RowType(fields, true, null);
	}

	private RowType select(Query.Select select, List<Expression> order, Namespace outer) throws SQLException {
		Namespace names = outer.inner();
		this.sources.from(select.from(), names, outer);
		if (Statement.Change.isUsing(select)) {
			names.joinChangedTable();
		}
		Expression.Call setReturning = SetReturningCalls.inColumns(select);
		if (setReturning != null) {
			names.tables().expectJsonEach();
		}
		this.analysis.putClause(select, new Analysis.OfSelect(names, setReturning, false));
		int first = this.expressions.visited().size();
		RowType row = results(select.items(), names);
		this.expressions.condition(select.where(), names);
		for (Expression term : select.groups()) {
			term(term, select, row, names, false);
		}
		this.expressions.condition(select.having(), names);
		for (Expression.Window window : select.windows()) {
			this.expressions.analyze(window.partition(), names);
			this.expressions.analyze(window.order(), names);
		}
		List<Expression> visited = this.expressions.visited();
		int firstOfOrder = visited.size();
		for (Expression term : order) {
			if (!bindToSelected(term, select, names) && !bindBesideAlias(term, select, names)) {
				term(term, select, row, names, true);
			}
			this.analysis.meanings().key("Sorting by", term);
		}
		if (this.analysis.isChecked() && select.distinct()) {
			new GroupingCheck(this.analysis, select, names)
				.checkDistinct(visited.subList(firstOfOrder, visited.size()));
		}
		if (this.analysis.isChecked() || setReturning != null) {
			List<Expression> ungrouped = new GroupingCheck(this.analysis, select, names).checkGroups(order,
					visited.subList(first, visited.size()));
			if (setReturning != null && ungrouped.stream()
				.map((name) -> name.place().start())
				.anyMatch((start) -> start > setReturning.place().start() && start < setReturning.place().end())) {
				this.analysis.putClause(select, new Analysis.OfSelect(names, setReturning, true));
			}
		}
		return row;
	}

	private RowType results(List<Query.Item> items, Namespace names) throws SQLException {
		List<RowType.Field> fields = new ArrayList<>();
		List<Integer> aliased = new ArrayList<>();
		boolean complete = true;
		for (Query.Item item : items) {
			Expression expression = item.expression();
			if (expression == null) {
				JoinedTables.Star star = names.star(item.name());
				star.columns().forEach((column) -> fields.add(column.field()));
				complete &= star.complete();
			}
			else {
				if (item.name() != null) {
					aliased.add(fields.size());
				}
				fields.add(new RowType.Field(this.analysis.environment().nameOf(item),
						this.expressions.analyze(expression, names), ColumnLabels.implicit(item)));
				new OrderCheck(this.analysis).distinctOn(item);
			}
			if (fields.size() > Limits.COLUMNS) {
				throw Limits.exceeded("has a result with more than " + Limits.COLUMNS + " columns");
			}
		}
		names.declare(fields, aliased);
		return new RowType(fields, complete, null);
	}

	/**
	 * Analyze a term that may name a result column. In {@code SELECT -a AS a},
	 * {@code ORDER BY a} means the result, and {@code GROUP BY a} the table's column.
	 */
	private void term(Expression term, Query.Select select, RowType row, Namespace names, boolean aliasFirst)
			throws SQLException {
		int position = Query.position(term);
		Binding.ResultColumn result = (row.complete() && position >= 0 && position < row.fields().size())
				? new Binding.ResultColumn(names, position) : null;
		if (term instanceof Expression.Name name && name.qualifier() == null
				&& (aliasFirst || !names.tables().hasColumn(name.name()) && names.tables().findByLabel(name) == null)) {
			if (this.analysis.isChecked() && row.repeats(name.name())) {
				new OrderCheck(this.analysis).alias(name, row, ResultTerm.of(select, names));
			}
			result = names.alias(name.name());
			result = (result != null) ? result : byLabel(name, row, names);
		}
		if (result == null) {
			this.expressions.analyze(term, names);
			return;
		}
		this.analysis.bind(term, result);
		this.analysis.put(term, names.result(result.index()));
	}

	/**
	 * Find the result column that has a name as its label. In
	 * {@code SELECT CAST(id AS text) … ORDER BY id}, SQLite sorts by the table's column,
	 * so the label only goes before that by PostgreSQL's rules. It never goes before a
	 * column that only SQLite has, such as those of {@code json_each}.
	 */
	private Binding.@Nullable ResultColumn byLabel(Expression.Name name, RowType row, Namespace names)
			throws SQLException {
		boolean isColumn = names.tables().hasColumn(name.name());
		boolean mayBeHidden = names.tables().find(name) == Binding.Unresolved.UNCERTAIN
				|| name.name().equalsIgnoreCase("rowid");
		if (!row.complete() || mayBeHidden || isColumn && !this.analysis.environment().hasPostgresRules()) {
			return null;
		}
		int named = row.indexOf(name.name());
		if (named >= 0) {
			return row.fields().get(named).hasLabel(name) ? new Binding.ResultColumn(names, named) : null;
		}
		List<RowType.Field> found = row.fields().stream().filter((field) -> field.hasLabel(name)).toList();
		if (found.stream().map(RowType.Field::name).distinct().count() == 1) {
			this.analysis.noteLabel();
			return new Binding.ResultColumn(names, row.fields().indexOf(found.get(0)));
		}
		if (!found.isEmpty() && !isColumn) {
			throw JoinedTables.ambiguousLabel(name);
		}
		return null;
	}

	/**
	 * Bind a name in ORDER BY to its column if an alias differs from it only in case, as
	 * {@code "Name"} does from {@code name}. The engine would take the alias.
	 * @return whether the term is such a name
	 */
	private boolean bindBesideAlias(Expression term, Query.Select select, Namespace names) throws SQLException {
		if (term instanceof Expression.Name name && name.qualifier() == null && names.alias(name.name()) != null
				&& this.analysis.environment().hasPostgresRules()
				&& select.items()
					.stream()
					.noneMatch((item) -> item.name() != null && item.expression() != null
							&& ColumnLabels.of(item).equals(ColumnLabels.of(name)))
				&& names.tables().candidates(name) instanceof List<Binding.Column> found && found.size() == 1
				&& !found.getFirst().table().name().isEmpty()) {
			this.analysis.bind(term, found.getFirst().withTable(true));
			this.analysis.put(term, found.getFirst().facts());
			return true;
		}
		return false;
	}

	/**
	 * Bind a name in ORDER BY that several tables have to the one that is selected.
	 * {@code SELECT b.id FROM a, b ORDER BY id} becomes {@code … ORDER BY b.id}.
	 * @return whether the term is such a name
	 */
	private boolean bindToSelected(Expression term, Query.Select select, Namespace names) {
		if (!(term instanceof Expression.Name name) || name.qualifier() != null || names.alias(name.name()) != null
				|| names.tables().candidates(name).size() < 2) {
			return false;
		}
		List<Binding.Column> selected = new ArrayList<>();
		for (Query.Item item : select.items()) {
			if (item.expression() == null) {
				selected.addAll(names.star(item.name()).columns());
			}
			else if (item.name() == null
					&& this.analysis.binding(item.expression().bare()) instanceof Binding.Column column) {
				selected.add(column);
			}
		}
		selected.removeIf((column) -> !column.name().equalsIgnoreCase(name.name()));
		if (selected.isEmpty() || selected.get(0).table().name().isEmpty()
				|| !selected.stream().allMatch(selected.get(0)::isSame)) {
			return false;
		}
		this.analysis.bind(term, selected.get(0).withTable(true));
		this.analysis.put(term, selected.get(0).facts());
		return true;
	}

	/**
	 * Give each column one type in all parts of a UNION or rows of VALUES.
	 */
	private RowType combine(Query query, List<RowType> parts) throws SQLException {
		RowType first = parts.get(0);
		List<RowType.Field> fields = new ArrayList<>();
		for (RowType.Field field : first.fields()) {
			int index = fields.size();
			Facts facts = field.facts();
			if (parts.size() > 1) {
				List<Facts> column = parts.stream().map((part) -> part.at(index)).toList();
				if (query != this.insertedRows) {
					this.analysis.types().common("A column of UNION or VALUES", column);
				}
				Facts formless = column.stream()
					.filter((each) -> FormlessType.of(each.column()) != null)
					.findFirst()
					.orElse(null);
				if (formless != null && query.comparesRows()) {
					this.analysis.meanings().key("UNION, INTERSECT or EXCEPT with", formless.column());
				}
				facts = (formless != null) ? formless
						: NodeTypes.common(column)
							.collated(IgnoredCase.ofUnion(column))
							.with(DoubleText.ofAny(column))
							.orAs(OtherKinds.ofAll(column));
				if (column.stream().anyMatch((each) -> each.has(Facts.Trait.SERIES))) {
					facts = facts.with(Facts.Trait.SERIES);
				}
			}
			for (RowType part : parts) {
				facts = facts.orderedLike(part.at(index));
			}
			fields.add(new RowType.Field(field.name(), facts.fromOutside(), field.label()));
		}
		return new RowType(fields, first.complete(), null);
	}

}
