package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.analysis.SetReturningCalls;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.StoredForm;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.DialectClause;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.syntax.WrittenView;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.backend.Target;
import io.github.dqlite4j.jdbc.internal.translation.checks.SemanticDifferences;
import io.github.dqlite4j.jdbc.internal.translation.comparisons.Comparisons;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.EarlierCtes;
import io.github.dqlite4j.jdbc.internal.translation.model.MaterializedCte;
import io.github.dqlite4j.jdbc.internal.translation.model.Relation;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.StoredRows;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import io.github.dqlite4j.jdbc.internal.translation.numbers.DecimalSql;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Translates the tables of WITH and FROM.
 */
public final class Sources {

	private static final int LEVELS_OF_A_VIEW = 5;

	private final Context context;

	private final Splice text;

	/**
	 * The query whose FROM this is, unless it is that of a write.
	 */
	private Query.@Nullable Select select;

	/**
	 * Whether the statement returns each row of its only source.
	 */
	private boolean returnsAllRows;

	public Sources(Context context, Splice text) {
		this.context = context;
		this.text = text;
	}

	/**
	 * Translate the tables of WITH, and return the scope that has them.
	 */
	public Scope with(List<Query.CommonTable> tables, Namespace names, Scope outer) throws SQLException {
		Scope scope = outer.enter(names);
		for (Query.CommonTable table : tables) {
			define(table, scope, outer);
		}
		return scope;
	}

	private void define(Query.CommonTable table, Scope scope, Scope outer) throws SQLException {
		Table declared = StoredRows.declaredBy(table.query());
		if (declared != null) {
			scope.define(table, Relation.of(declared));
			return;
		}
		boolean recursive = table.readsItself();
		if (recursive && !table.recursive() && (outer.names().commonTable(table.name()) != null
				|| this.context.table(null, table.name()) != null)) {
			this.context.findings()
				.doubt("The query " + table.name() + " of WITH would read itself instead of the table of that name",
						table.query().place(), "give it another name, or write WITH RECURSIVE");
		}
		Set<Integer> exact = new HashSet<>();
		TranslatedQuery rows = TranslatedQuery.of(this.context, table.query(), scope, (first) -> {
			if (recursive) {
				exact.addAll(exactColumns(first));
				scope.define(table, numbers(first, exact).named(table.columns()));
			}
		});
		boolean asNumbers = recursive || !rows.relation().complete() && !table.columns().isEmpty();
		this.text.put(table.query().place(), rows.writeAsTable((index, value) -> {
			if (index < 0 && !exact.isEmpty()) {
				throw SqlErrors.state(
						"The recursive query " + table.name()
								+ " has decimals, and a * whose columns are not known: name the columns instead",
						SqlState.NOT_SUPPORTED);
			}
			return exact.contains(index)
					? Comparisons.distinct(this.context, DecimalSql.digits(this.context, value)).sql()
					: asNumbers ? DecimalSql.number(this.context, value) : value.sql();
		}));
		if (this.context.locks().hasAny() && new LimitedLocks(this.context).isReadOnDemand(table.query())) {
			keepFromMaterializing(table.query().place());
		}
		scope.define(table, (asNumbers ? numbers(rows.relation(), exact) : rows.relation()).named(table.columns()));
	}

	/**
	 * The engine would calculate all rows of a MATERIALIZED query, and PostgreSQL only
	 * those that are read.
	 */
	private void keepFromMaterializing(Place query) {
		List<SqlToken> before = SqlTokens.all(query.sql().substring(0, query.start()));
		SqlToken as = before.reversed().stream().filter((token) -> token.is("AS")).findFirst().orElseThrow();
		this.text.put(query.part(as.end(), before.getLast().start()), " NOT MATERIALIZED ");
	}

	/**
	 * Return the positions of the decimals that keep all their digits from step to step.
	 * That needs a node that checks them, because a long series of products must fail.
	 */
	private List<Integer> exactColumns(Relation first) {
		return IntStream.range(0, this.context.checksOnNode() ? first.columns().size() : 0)
			.filter((index) -> first.at(index).is(Kind.DECIMAL))
			.boxed()
			.toList();
	}

	/**
	 * A recursive query needs the form of its columns before all its parts are known.
	 */
	private static Relation numbers(Relation relation, Set<Integer> exact) {
		List<Relation.Output> columns = new ArrayList<>();
		for (Relation.Output column : relation.columns()) {
			Value value = column.value().derived("");
			if (exact.contains(columns.size())) {
				value = DecimalSql.result("", -1, false);
			}
			else if (value.is(Kind.DECIMAL)) {
				value = Value.of("", value.type(), Form.STORED).softIf(value.soft());
			}
			else if (value.type().isJsonb()) {
				value = Value.of("", value.type().withForm(StoredForm.NONE), Form.STORED);
			}
			columns.add(new Relation.Output(column.name(), value, column.copies(), column.label()));
		}
		return new Relation(columns, relation.complete());
	}

	void from(Query whole, Query.Select query, Scope scope) throws SQLException {
		this.select = query;
		this.returnsAllRows = this.context.sequences().isMain(whole) && whole.limit().isEmpty() && query.where() == null
				&& query.from().sources().size() == 1;
		from(query.from(), scope);
		new LimitedLocks(this.context).check(whole, query);
	}

	/**
	 * Translate the tables of FROM and the conditions of their joins.
	 */
	public void from(Query.From from, Scope outer) throws SQLException {
		Scope scope = outer;
		for (Query.Source source : from.sources()) {
			Analysis.OfSource analyzed = this.context.analysis().of(source);
			scope = scope.enter(analyzed.names());
			if (source.nested() != null) {
				from(source.nested(), scope);
			}
			else {
				scope.define(source, relation(source, scope));
			}
			SeriesZone.share(this.context, this.text, analyzed.join(), scope);
			new SemanticDifferences(this.context).inJoin(source, analyzed.join(), scope);
			SharedDecimals.put(this.context, this.text, analyzed.join(), scope);
		}
		for (Expression condition : from.conditions()) {
			new Expressions(this.context, scope).putFilter(this.text, condition);
		}
	}

	/**
	 * Translate a source. A stored table needs no relation, because its columns are as
	 * the analysis has found them.
	 */
	private Relation relation(Query.Source source, Scope scope) throws SQLException {
		if (SetReturningCalls.isRespelled(source)) {
			return SetReturningFunctions.inFrom(this.context, this.text, source, scope);
		}
		if (source.query() != null) {
			TranslatedQuery rows = TranslatedQuery.of(this.context, source.query(), scope);
			if (DialectClause.DistinctOn.ROWS.equals(source.alias())) {
				this.text.put(source.query().place(), withNumberedColumns(rows));
				return rows.relation();
			}
			exposeKeys(rows, source, scope);
			this.text.put(source.query().place(), rows.writeAsTable((index, value) -> value.sql()));
			return rows.relation();
		}
		if (source.arguments() == null) {
			return named(source, scope);
		}
		for (Expression argument : source.arguments()) {
			new Expressions(this.context, scope).put(this.text, argument);
		}
		return Relation.UNKNOWN;
	}

	/**
	 * Name the columns of a DISTINCT ON by their positions, because the star of a join
	 * may have a name twice.
	 */
	private static String withNumberedColumns(TranslatedQuery rows) throws SQLException {
		if (!rows.relation().complete()) {
			throw Unsupported.of("DISTINCT ON with a * whose columns are not known",
					"Check the name of the table, or list the columns");
		}
		return IntStream.range(0, rows.relation().columns().size())
			.mapToObj((index) -> "dqlite_" + index)
			.collect(Collectors.joining(", ", "WITH dqlite_numbered(", ") AS ("))
				+ rows.writeAsTable((index, value) -> value.sql()) + ") SELECT * FROM dqlite_numbered";
	}

	/**
	 * Let a view or query pass on the keys of its indexed columns. A star must then be
	 * listed, so all its columns must be known.
	 */
	private List<String> exposeKeys(TranslatedQuery rows, Query.Source source, Scope scope) throws SQLException {
		if (this.select == null || rows.firstValues().stream().allMatch((value) -> value.indexed() == null)) {
			return List.of();
		}
		boolean star = this.select.items().stream().anyMatch((item) -> item.expression() == null);
		for (Query.Source other : this.select.from().sources()) {
			if (other.nested() != null || !other.join().using().isEmpty() || other.join().words().contains("NATURAL")
					|| star && other != source && (source.aliasOrName().isEmpty() || !isTable(other, scope))) {
				return List.of();
			}
		}
		List<String> names = rows.exposeKeys();
		if (!names.isEmpty()) {
			scope.expectKeys();
		}
		return names;
	}

	private boolean isTable(Query.Source source, Scope scope) throws SQLException {
		return source.query() == null && source.arguments() == null && !scope.hides(source.name())
				&& RowType.of(this.context.table(source.schema(), source.name())).complete();
	}

	/**
	 * Return the translated WITH at the beginning of a statement, or an empty text.
	 */
	public static String clause(Splice text, List<Query.CommonTable> with) throws SQLException {
		if (with.isEmpty()) {
			return "";
		}
		Place last = with.get(with.size() - 1).query().place();
		return text.text(new Place(last.sql(), 0, last.end())) + ")";
	}

	/**
	 * Return whether a source is the table with one row that MySQL and H2 have.
	 */
	static boolean isDual(Context context, Query.Source source) throws SQLException {
		return source.schema() == null && source.name().equalsIgnoreCase("dual")
				&& context.table(null, source.name()) == null;
	}

	private Relation named(Query.Source source, Scope scope) throws SQLException {
		this.context.sources().add(source.name());
		Query.CommonTable defined = (source.schema() == null) ? scope.names().commonTable(source.name()) : null;
		Relation common = (defined != null) ? scope.defined(defined) : null;
		if (defined != null && common == null) {
			common = Relation.UNKNOWN;
			this.context.findings()
				.doubt("The query " + source.name() + " of WITH is used before it is defined", source.place(),
						"define it first, and under a name that no table has");
		}
		EarlierCtes earlier = this.context.earlierParts();
		if (common == null && earlier != null) {
			common = ofEarlierPart(earlier, source, scope);
		}
		if (common != null) {
			return common;
		}
		Table table = this.context.table(source.schema(), source.name());
		if (isDual(this.context, source)) {
			this.text.put(source.place(), "(SELECT NULL AS dqlite_dual)");
			return new Relation(List.of(), true);
		}
		WritableView.requireWrittenQuery(source, table);
		Statement.Derived view = (table != null) ? table.view() : null;
		Relation relation = (view != null) ? view(source, view, scope) : null;
		if (relation == null && source.schema() == null && !this.context.isStored() && scope.hides(source.name())) {
			this.text.put(source.place(), "main." + source.place().text());
		}
		return (relation != null) ? relation : Relation.UNKNOWN;
	}

	/**
	 * A view is stored in plain SQL. If the rules change its query, that takes its place.
	 */
	private Relation view(Query.Source source, Statement.Derived view, Scope scope) throws SQLException {
		if (scope.isInView(source.name())) {
			// the engine reports the circle
			return Relation.UNKNOWN;
		}
		if (this.context.analysis().of(source).row().table() != null) {
			HistoryViews.putHistory(this.context, this.text, source);
			return Relation.UNKNOWN;
		}
		this.context.descend(LEVELS_OF_A_VIEW);
		this.context.locks().setInView(true);
		TranslatedQuery rows = TranslatedQuery.of(this.context, view.query(),
				scope.ofView(source.name(), WrittenView.isMarked(view)));
		List<String> keys = exposeKeys(rows, source, scope);
		boolean asNumbers = !rows.relation().complete() && !view.columns().isEmpty();
		String sql = rows
			.writeAsTable((index, value) -> asNumbers ? DecimalSql.number(this.context, value) : value.sql());
		this.context.locks().setInView(false);
		this.context.ascend(LEVELS_OF_A_VIEW);
		if (WrittenView.hasOutdatedLock(view)) {
			this.context.locks().noteLockOfStoredView("A lock in the view " + source.name() + " after a RENAME");
		}
		if (!this.returnsAllRows && LockedRows.locksWithoutLimit(view.query())
				&& !new LimitedLocks(this.context).isReadOnDemand(view.query())) {
			// it would lock rows that the reader leaves, and others would skip these
			this.context.locks()
				.requireWhole("A condition, join or LIMIT on the view " + source.name() + ", which locks all its rows");
		}
		if (this.context.isStored()) {
			if (!this.context.isTrigger() && this.context.target().use() != Target.Use.TRIGGER
					|| !calculatesWithWide(view.query())) {
				return rows.relation().columns().stream().anyMatch((column) -> column.value().isWide())
						? rows.relation().named(view.columns())
						: numbers(rows.relation(), Set.of()).named(view.columns());
			}
			// the stored view would compare texts
			this.context.findings()
				.doubt("A trigger can't read the view " + source.name() + ", which has wide decimals", source.place(),
						"repeat its query in the trigger");
		}
		if (!sql.equals(view.query().place().text())) {
			if (!view.columns().isEmpty()) {
				sql = "WITH dqlite_view(" + Stream.concat(view.columns().stream(), keys.stream())
					.map(Quoting::identifier)
					.collect(Collectors.joining(", ")) + ") AS (" + sql + ") SELECT * FROM dqlite_view";
			}
			this.text.put(source.place(),
					"(" + sql + ")" + ((source.alias() == null) ? " AS " + Quoting.identifier(source.name()) : ""));
		}
		return rows.relation().named(view.columns());
	}

	/**
	 * Return whether the query of a view does more with a wide decimal than select it.
	 */
	private boolean calculatesWithWide(Query query) {
		Analysis analysis = this.context.analysis();
		boolean plain = query.parts().size() == 1 && query.order().isEmpty() && !query.comparesRows();
		List<Query.Item> items = (plain && query.parts().getFirst() instanceof Query.Select select) ? select.items()
				: List.of();
		return analysis.expressions()
			.stream()
			.anyMatch((each) -> each instanceof Expression.Name && each.place().sql().equals(query.place().sql())
					&& analysis.of(each).type().isWide()
					&& items.stream().noneMatch((item) -> item.expression() == each));
	}

	/**
	 * Put a query in the place of a table that an earlier part has made or changed.
	 * @return its columns, or {@code null} for any other table
	 */
	private @Nullable Relation ofEarlierPart(EarlierCtes earlier, Query.Source source, Scope scope)
			throws SQLException {
		String name = source.name();
		String alias = (source.alias() == null) ? " AS " + Quoting.identifier(name) : "";
		MaterializedCte rows = earlier.results(source, scope.isInView());
		if (rows != null) {
			if (rows.relation().columns().isEmpty()) {
				throw Unsupported.of("Reading " + name + ", a write without RETURNING,", "Add RETURNING to it");
			}
			this.text.put(source.place(), "(" + rows.query(this.context.slots()) + ")" + alias);
			return rows.relation();
		}
		List<MaterializedCte> hidden = earlier.insertedInto(name);
		if (earlier.hasChanged(name) || hidden != null && scope.hides(name)) {
			throw Unsupported.of("Reading the table " + name + " after a write inside WITH has changed it",
					"Take the new rows from RETURNING, and the former ones from a query of WITH that uses no write");
		}
		if (hidden == null) {
			return null;
		}
		this.text.put(source.place(), "(SELECT * FROM " + source.place().text() + " WHERE "
				+ hidden.stream().map((each) -> each.others(this.context.slots())).collect(Collectors.joining(" AND "))
				+ ")" + alias);
		return Relation.of(this.context.table(source.schema(), name));
	}

}
