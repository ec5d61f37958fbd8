package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import org.jspecify.annotations.Nullable;

/**
 * The names that an expression can use. A name is looked for in the tables, then in those
 * of the outer namespaces. As in SQLite, the alias of a result column also counts.
 */
public final class Namespace {

	private final @Nullable Namespace outer;

	private final JoinedTables tables = new JoinedTables();

	private List<Query.CommonTable> commonTables = List.of();

	private final Map<String, Integer> aliases = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private List<RowType.Field> results = List.of();

	/**
	 * In RETURNING, the name that the statement gives its table. The engine does not know
	 * an alias there.
	 */
	private @Nullable String returned;

	/**
	 * For a query in FROM, the tables before it, which it can't see.
	 */
	private @Nullable JoinedTables neighbours;

	/**
	 * Whether its tables are those of USING, which stand beside the table of the DELETE.
	 */
	private boolean isUsing;

	private Namespace(@Nullable Namespace outer) {
		this.outer = outer;
	}

	/**
	 * Return an outermost namespace without tables.
	 */
	public static Namespace empty() {
		return new Namespace(null);
	}

	/**
	 * Return the namespace of stored SQL, which sees one row under some names, such as
	 * {@code new} and {@code old}.
	 */
	public static Namespace of(RowType row, String... names) {
		Namespace namespace = empty();
		for (String name : names) {
			namespace.tables.add(new FromItem(name, row, null, false));
		}
		return namespace;
	}

	Namespace inner() {
		return new Namespace(this);
	}

	Namespace beside(Namespace earlier) {
		Namespace inner = inner();
		inner.neighbours = earlier.tables;
		return inner;
	}

	Namespace with(List<Query.CommonTable> defined) {
		Namespace inner = inner();
		inner.commonTables = defined;
		return inner;
	}

	/**
	 * Find a table of WITH.
	 */
	public Query.@Nullable CommonTable commonTable(String name) {
		for (Query.CommonTable table : this.commonTables) {
			if (table.name().equalsIgnoreCase(name)) {
				return table;
			}
		}
		return (this.outer != null) ? this.outer.commonTable(name) : null;
	}

	/**
	 * Return the tables of this namespace, without those of outer ones.
	 */
	public JoinedTables tables() {
		return this.tables;
	}

	void joinChangedTable() {
		this.isUsing = true;
	}

	private boolean hasColumn(Expression.Name name) {
		return (this.tables.isEmpty() && this.outer != null) ? this.outer.hasColumn(name)
				: this.tables.find(name) instanceof Binding.Column;
	}

	void returnAs(String name) {
		this.returned = name;
	}

	/**
	 * Return whether a qualifier in RETURNING names the changed table.
	 */
	public boolean isReturned(@Nullable String qualifier) {
		return qualifier != null && qualifier.equalsIgnoreCase(this.returned);
	}

	/**
	 * Make the result columns visible to the later clauses.
	 */
	void declare(List<RowType.Field> fields, List<Integer> aliased) {
		this.results = fields;
		aliased.forEach((index) -> this.aliases.putIfAbsent(fields.get(index).name(), index));
	}

	Facts result(int index) {
		return this.results.get(index).facts();
	}

	/**
	 * Find a result column by its alias.
	 */
	public Binding.@Nullable ResultColumn alias(String name) {
		Integer index = this.aliases.get(name);
		return (index != null) ? new Binding.ResultColumn(this, index) : null;
	}

	/**
	 * Return whether an expression may be evaluated for each row of a table.
	 */
	public boolean hasRows() {
		return !this.tables.isEmpty() || this.outer != null && this.outer.hasRows();
	}

	/**
	 * Return the columns of a star.
	 * @param table the name before it, if any
	 */
	public JoinedTables.Star star(@Nullable String table) {
		return this.tables.star(isReturned(table) ? null : table);
	}

	/**
	 * Find a table by its name or alias.
	 */
	public @Nullable FromItem table(String name) {
		FromItem table = this.tables.table(name);
		return (table != null || this.outer == null) ? table : this.outer.table(name);
	}

	Binding resolve(Expression.Name name, Analysis analysis) throws SQLException {
		if (name.isStar()) {
			return Binding.Unresolved.WHOLE_ROW;
		}
		boolean lateral = false;
		Binding found = isReturned(name.qualifier()) ? this.tables.column(name.name()) : null;
		Binding missing = Binding.Unresolved.MISSING;
		boolean shadowed = false;
		for (Namespace level = this; level != null && found == null; level = level.outer) {
			level.tables.checkAmbiguity(name, analysis);
			shadowed |= level.tables.hides(name);
			lateral |= level.tables.hasLateralQuery(name.qualifier());
			found = shadowed ? level.tables.findQualified(name) : level.tables.find(name);
			if (level.isUsing && found instanceof Binding.Column && level.outer != null
					&& level.outer.hasColumn(name)) {
				analysis.refuse(JoinedTables.ambiguous(name));
			}
			if (found == null || found == Binding.Unresolved.UNCERTAIN && name.qualifier() != null) {
				Binding labelled = level.tables.findByLabel(name);
				found = (labelled != null) ? labelled : found;
			}
			if (found == null && name.qualifier() == null) {
				found = level.aliasOrOuterColumn(name);
				missing = (level.tables.table(name.name()) != null) ? Binding.Unresolved.WHOLE_ROW : missing;
			}
			if (level.neighbours != null && level.neighbours.find(name) instanceof Binding.Column) {
				missing = Binding.Unresolved.LATERAL;
			}
		}
		boolean absent = (name.qualifier() != null) ? found == Binding.Unresolved.UNCERTAIN
				: found == null && missing == Binding.Unresolved.MISSING;
		if (lateral && absent && SetReturningCalls.hide(name.name())) {
			// the engine would find a column of json_each
			throw SqlErrors.syntax("no such column: " + name.place().text() + ". Select it in the LATERAL query",
					SqlState.UNDEFINED_COLUMN);
		}
		return (found != null) ? found : missing;
	}

	/**
	 * Resolve a name that is an alias here, or return {@code null}. In
	 * {@code EXISTS (SELECT t.id AS tid FROM t WHERE t.id = tid)}, PostgreSQL takes the
	 * outer column {@code tid}. SQLite would take the alias, so the column needs its
	 * table.
	 */
	private @Nullable Binding aliasOrOuterColumn(Expression.Name name) throws SQLException {
		Binding alias = alias(name.name());
		for (Namespace level = this.outer; alias != null && level != null; level = level.outer) {
			// the rows of a trigger are only visible with NEW or OLD
			if (level.tables.find(name) instanceof Binding.Column column && column.table().source() != null) {
				return level.tables.findQualified(name);
			}
		}
		return alias;
	}

}
