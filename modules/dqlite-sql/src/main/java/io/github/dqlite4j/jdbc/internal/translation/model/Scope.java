package io.github.dqlite4j.jdbc.internal.translation.model;

import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.FromItem;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.analysis.Namespace;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;
import org.jspecify.annotations.Nullable;

/**
 * A {@link Namespace} while its query is printed. The analysis has decided which column a
 * name means; this gives that column its SQL and the form in which its query delivers it.
 */
public final class Scope {

	private final Namespace names;

	private final @Nullable Scope outer;

	/**
	 * The view whose definition begins with this scope, or an empty text.
	 */
	private final String view;

	/**
	 * The translated sources and tables of WITH, by their nodes. Inner scopes share them.
	 */
	private final Map<Object, Relation> relations;

	/**
	 * By source and position, how to get the instants of columns that hold their local
	 * times. Inner scopes share them.
	 */
	private final Map<Object, Map<Integer, UnaryOperator<String>>> localTimes;

	/**
	 * What a join makes of the SQL of those of its tests that can fail.
	 */
	private Map<Expression, ? extends UnaryOperator<String>> deferred = Map.of();

	/**
	 * By position, the SQL for those columns of a source that USING has merged, if the
	 * engine will not see that USING.
	 */
	private final Map<Object, Map<Integer, String>> merged = new IdentityHashMap<>(0);

	private List<Value> results = List.of();

	private boolean withKeys;

	/**
	 * The text of the call of {@code SetReturningFunctions} in the columns of this query,
	 * and its value.
	 */
	public Map<String, Value> selected = Map.of();

	private Expression.@Nullable Call onlyExtreme;

	private boolean unmarked;

	public Scope() {
		this(Namespace.empty());
	}

	public Scope(Namespace names) {
		this(names, null, "");
	}

	private Scope(Namespace names, @Nullable Scope outer, String view) {
		this.names = names;
		this.outer = outer;
		this.view = view;
		this.relations = (outer != null && view.isEmpty()) ? outer.relations : new IdentityHashMap<>(4);
		this.localTimes = (outer != null) ? outer.localTimes : new IdentityHashMap<>(2);
	}

	public Scope enter(Namespace inner) {
		return (inner == this.names) ? this : new Scope(inner, this, "");
	}

	/**
	 * Return the scope of the query of a view.
	 * @param marked whether it is known to be written for the rules of PostgreSQL
	 */
	public Scope ofView(String name, boolean marked) {
		Scope scope = new Scope(Namespace.empty(), this, name);
		scope.unmarked = !marked;
		return scope;
	}

	/**
	 * Return whether the innermost view may be written for the rules of SQLite.
	 */
	public boolean isInUnmarkedView() {
		return this.view.isEmpty() ? this.outer != null && this.outer.isInUnmarkedView() : this.unmarked;
	}

	public void defer(Map<Expression, ? extends UnaryOperator<String>> tests) {
		this.deferred = tests;
	}

	/**
	 * Return the value of an expression, which differs if a join has deferred it.
	 */
	public Value orDeferred(Expression expression, Value value) {
		UnaryOperator<String> change = this.deferred.isEmpty() ? null : this.deferred.get(expression);
		return (change != null) ? value.derived(change.apply(value.sql())) : value;
	}

	public Namespace names() {
		return this.names;
	}

	public JoinedTables tables() {
		return this.names.tables();
	}

	public boolean isInView() {
		return !this.view.isEmpty() || this.outer != null && this.outer.isInView();
	}

	public boolean isInView(String name) {
		return this.view.equalsIgnoreCase(name) || this.outer != null && this.outer.isInView(name);
	}

	/**
	 * Return whether a table of WITH would hide a table of a view that is put into the
	 * statement.
	 */
	public boolean hides(String name) {
		return this.names.commonTable(name) != null || this.outer != null && isInView() && this.outer.hides(name);
	}

	/**
	 * Return whether an expression may be evaluated for each row of a table.
	 */
	public boolean hasRows() {
		return this.names.hasRows() || isInView();
	}

	/**
	 * Note the translated columns of a source or of a table of WITH.
	 */
	public void define(Object node, Relation relation) {
		this.relations.put(node, relation);
		this.localTimes.remove(node);
	}

	/**
	 * Note that a source has local times in the place of a column of instants.
	 */
	public void holdAsLocalTime(Binding.Column column, UnaryOperator<String> toInstant) {
		this.localTimes.computeIfAbsent(Objects.requireNonNull(column.table().source()), (source) -> new HashMap<>())
			.put(column.index(), toInstant);
	}

	private @Nullable UnaryOperator<String> toInstant(Binding.Column column) {
		return this.localTimes.getOrDefault(column.table().source(), Map.of()).get(column.index());
	}

	/**
	 * Return a column as its source holds it.
	 */
	public Value held(Binding.Column column) {
		return (toInstant(column) != null) ? Value.of(Quoting.identifier(column.name()), Kind.TIMESTAMP)
				: value(column);
	}

	/**
	 * Note what the name of a column means where it stands without a table.
	 */
	public void merge(Binding.Column column, String sql) {
		this.merged.computeIfAbsent(Objects.requireNonNull(column.table().source()), (source) -> new HashMap<>())
			.put(column.index(), sql);
	}

	private @Nullable String merged(Binding.Column column) {
		return this.merged.isEmpty() ? null
				: this.merged.getOrDefault(column.table().source(), Map.of()).get(column.index());
	}

	public @Nullable Relation defined(Query.CommonTable table) {
		return this.relations.get(table);
	}

	public void declare(List<Value> values) {
		this.results = List.copyOf(values);
	}

	/**
	 * Return a result column, or {@code null} if it is not translated yet.
	 */
	public @Nullable Value result(Binding.ResultColumn result) {
		if (result.query() != this.names) {
			return (this.outer != null) ? this.outer.result(result) : null;
		}
		return (result.index() < this.results.size()) ? this.results.get(result.index()) : null;
	}

	public @Nullable Value alias(String name) {
		Binding.ResultColumn result = this.names.alias(name);
		return (result != null) ? result(result) : null;
	}

	/**
	 * Return the value of a name, or {@code null} if it is unresolved.
	 */
	public @Nullable Value value(Expression.Name name, Binding binding) {
		String qualifier = name.qualifier();
		if (binding instanceof Binding.Column column) {
			String either = (qualifier == null) ? merged(column) : null;
			if (either != null) {
				return value(column).withSql(either);
			}
			return value(column, (this.names.isReturned(qualifier) || column.isCalledByLabel(name))
					? Quoting.identifier(column.name()) : name.place().text());
		}
		if (binding instanceof Binding.SystemColumn system) {
			// as in the views of the catalog, the ID of a table is its name
			return system.isRowId() ? Value
				.of(((qualifier != null) ? Quoting.identifier(qualifier) + "." : "") + "_rowid_", Kind.INTEGER)
					: Value.of(Quoting.literal(system.table().name()), Kind.TEXT);
		}
		Value aliased = (binding instanceof Binding.ResultColumn result) ? result(result) : null;
		// the result column may be delivered in another form
		return (aliased == null || aliased.is(Form.DIGITS) || aliased.is(Form.ROW)
				|| aliased.interval() != null && aliased.inner() != null) ? aliased
						: aliased.derived(name.place().text());
	}

	public Value value(Binding.Column column) {
		return value(column, Quoting.identifier(column.name()));
	}

	private Value value(Binding.Column column, String written) {
		FromItem table = column.table();
		Value value = table.nullable() ? output(column).value().optional() : output(column).value();
		if (table.isDistinctOn()) {
			return value.withSql("dqlite_" + column.index());
		}
		String sql = column.needsTable() ? Quoting.identifier(table.name()) + "." + written : written;
		UnaryOperator<String> toInstant = toInstant(column);
		return table.isSetReturning() ? value : value.withSql((toInstant != null) ? toInstant.apply(sql) : sql);
	}

	public Relation.Output output(Binding.Column column) {
		Relation relation = this.relations.get(column.table().source());
		if (relation != null && column.index() < relation.columns().size()) {
			return relation.columns().get(column.index());
		}
		Table.Column stored = column.table().row().fields().get(column.index()).facts().column();
		Table table = column.table().row().table();
		if (table != null && stored != null) {
			return Relation.Output.of(table, stored);
		}
		return new Relation.Output(column.name(), (stored != null) ? Value.of(stored) : Value.untyped(""));
	}

	/**
	 * Return the columns of a star.
	 * @param table the name before it, if any
	 */
	public Relation star(@Nullable String table) {
		JoinedTables.Star star = this.names.star(table);
		return new Relation(star.columns().stream().map((column) -> {
			String either = (table == null) ? merged(column) : null;
			return new Relation.Output(column.name(), (either != null) ? value(column).withSql(either) : value(column),
					1, output(column).label());
		}).toList(), star.complete());
	}

	/**
	 * Note that a table has added columns, which a star must not show.
	 */
	public void expectKeys() {
		this.withKeys = true;
	}

	/**
	 * Return whether the engine would not give the columns of {@link #star}.
	 */
	public boolean mustList(@Nullable String table, boolean sharedFirst) {
		return this.withKeys || this.names.isReturned(table) || tables().mustList(table, sharedFirst)
				|| !this.localTimes.isEmpty()
						&& this.names.star(table).columns().stream().anyMatch((column) -> toInstant(column) != null);
	}

	/**
	 * Note the call of {@code min} or {@code max} if a query without groups selects
	 * nothing else of its rows.
	 */
	public void findOnlyExtreme(Query.Select select, Analysis analysis) {
		Expression item = select.items().get(0).expression();
		if (item == null || select.items().size() > 1 || !select.groups().isEmpty() || select.having() != null) {
			return;
		}
		List<Expression> parts = item.walk();
		List<Expression> extremes = parts.stream()
			.filter((part) -> part instanceof Expression.Subquery
					|| part instanceof Expression.Call call && (call.name().equals("MIN") || call.name().equals("MAX")))
			.toList();
		if (extremes.size() == 1 && extremes.get(0) instanceof Expression.Call call && call.arguments().size() == 1
				&& call.window() == null && call.filter() == null
				&& parts.stream()
					.allMatch((part) -> !(part instanceof Expression.Name name)
							|| analysis.binding(name) instanceof Binding.Column column && tables().contains(column))) {
			this.onlyExtreme = call;
		}
	}

	public boolean isOnlyExtreme(Expression.Call call) {
		return call == this.onlyExtreme;
	}

	public void select(Expression.Call call, Value member) {
		this.selected = Map.of(call.place().text(), member);
	}

	/**
	 * Return the value of a function that returns a set, or {@code null} unless it is
	 * called in the columns of this query.
	 */
	public @Nullable Value selected(Expression.Call call) {
		return this.selected.get(call.place().text());
	}

}
