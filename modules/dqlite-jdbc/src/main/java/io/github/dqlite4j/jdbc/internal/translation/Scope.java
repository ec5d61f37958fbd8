package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.translation.Value.Form;

/**
 * The names that an expression can use.
 */
final class Scope {

	private final @Nullable Scope outer;

	private final Map<String, Relation> commonTables = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private final JoinedTables tables = new JoinedTables();

	private final Map<String, Value> aliases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The query that uses the view whose scope this is.
	 */
	private final @Nullable Scope user;

	private final String view;

	/**
	 * In RETURNING, the name that the statement gives its table. The engine does not know
	 * an alias there.
	 */
	private @Nullable String returned;

	/**
	 * The tables before the query of FROM whose scope this is, which it can't see.
	 */
	private @Nullable JoinedTables neighbours;

	/**
	 * The text of the call of {@link Members} in the columns of this query, and its
	 * value.
	 */
	private Map<String, Value> selected = Map.of();

	private Expression.@Nullable Call onlyExtreme;

	/**
	 * The first term of ORDER BY, if the query has a limit.
	 */
	private @Nullable Expression firstBy;

	Scope() {
		this(null, null, "");
	}

	private Scope(@Nullable Scope outer, @Nullable Scope user, String view) {
		this.view = view;
		this.outer = outer;
		this.user = user;
	}

	Scope inner() {
		return new Scope(this, null, "");
	}

	/**
	 * Return the scope of a query in FROM.
	 * @param before has the tables before it
	 */
	Scope beside(Scope before) {
		Scope scope = inner();
		scope.neighbours = before.tables;
		return scope;
	}

	/**
	 * Return whether only LATERAL would find a column.
	 */
	boolean isLateral(Expression.Name name) {
		Value column = (this.neighbours != null) ? this.neighbours.find(name) : null;
		return column != null && !column.is(Kind.UNKNOWN) || this.outer != null && this.outer.isLateral(name);
	}

	Scope ofView(String name) {
		return new Scope(null, this, name);
	}

	boolean isInView() {
		return this.user != null || this.outer != null && this.outer.isInView();
	}

	boolean isInView(String name) {
		Scope next = (this.outer != null) ? this.outer : this.user;
		return this.view.equalsIgnoreCase(name) || next != null && next.isInView(name);
	}

	void define(String name, Relation relation) {
		this.commonTables.put(name, relation);
	}

	@Nullable Relation commonTable(String name) {
		Relation relation = this.commonTables.get(name);
		return (relation != null || this.outer == null) ? relation : this.outer.commonTable(name);
	}

	/**
	 * Return whether a table of WITH would hide a table of a view that is put into the
	 * statement.
	 */
	boolean hides(String name) {
		Scope next = (this.outer != null) ? this.outer : this.user;
		return this.commonTables.containsKey(name) || next != null && next.hides(name);
	}

	/**
	 * Add a table.
	 */
	void add(String name, Relation relation) {
		this.tables.add(name, relation);
	}

	/**
	 * Return the tables of this scope, without those of outer ones.
	 */
	JoinedTables tables() {
		return this.tables;
	}

	void returnAs(String name) {
		this.returned = name;
	}

	boolean isReturned(@Nullable String qualifier) {
		return qualifier != null && qualifier.equalsIgnoreCase(this.returned);
	}

	void alias(String name, Value value) {
		this.aliases.putIfAbsent(name, value);
	}

	@Nullable Value alias(String name) {
		return this.aliases.get(name);
	}

	/**
	 * Return whether an expression may be evaluated for each row of a table.
	 */
	boolean hasRows() {
		return !this.tables.isEmpty() || this.outer != null && this.outer.hasRows() || this.user != null;
	}

	boolean hasTable(String name) {
		return this.tables.hasTable(name) || this.outer != null && this.outer.hasTable(name);
	}

	/**
	 * Find a column or an alias.
	 * @return the value, which has no type if a table may have it, or {@code null} if
	 * there certainly is none
	 */
	@Nullable Value find(Expression.Name name) throws SQLException {
		return find(name, false);
	}

	private @Nullable Value find(Expression.Name name, boolean hiddenInside) throws SQLException {
		boolean hidden = hiddenInside || this.tables.hides(name);
		Value column = hidden ? this.tables.findQualified(name) : this.tables.find(name);
		if (column != null) {
			return column;
		}
		Value aliased = (name.qualifier() == null) ? alias(name.name()) : null;
		if (aliased != null) {
			// the result column may be delivered in another form
			return (aliased.is(Form.DIGITS) || aliased.is(Form.ROW)
					|| aliased.interval() != null && aliased.inner() != null) ? aliased
							: aliased.like(name.place().text());
		}
		return (this.outer != null) ? this.outer.find(name, hidden) : null;
	}

	/**
	 * Return the columns of a star.
	 * @param table the name before it, if any
	 */
	Relation star(@Nullable String table) {
		return this.tables.star(isReturned(table) ? null : table);
	}

	/**
	 * Return whether the engine would not give the columns of {@link #star}.
	 */
	boolean mustList(@Nullable String table, boolean strict) {
		return isReturned(table) || this.tables.mustList(table, strict);
	}

	/**
	 * Note the call of {@code min} or {@code max} if a query without groups selects
	 * nothing else of its rows.
	 */
	void findOnlyExtreme(Query.Select select) {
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
				&& call.window() == null && call.filter() == null && parts.stream()
					.allMatch((part) -> !(part instanceof Expression.Name name) || this.tables.find(name) != null)) {
			this.onlyExtreme = call;
		}
	}

	void takeFirstBy(Expression term) {
		this.firstBy = term;
	}

	boolean wantsFirstBy(Expression term) {
		return this.firstBy != null && Table.signature(this.firstBy).equals(Table.signature(term));
	}

	boolean isOnlyExtreme(Expression.Call call) {
		return call == this.onlyExtreme;
	}

	void select(Expression.Call call, Value member) {
		this.selected = Map.of(call.place().text(), member);
	}

	/**
	 * Return the value of a call of {@link Members}, which only the columns of a query
	 * can have.
	 */
	Value selected(Expression.Call call) throws SQLException {
		Value member = this.selected.get(call.place().text());
		if (member == null) {
			throw Members.misplaced(call);
		}
		return member;
	}

}
