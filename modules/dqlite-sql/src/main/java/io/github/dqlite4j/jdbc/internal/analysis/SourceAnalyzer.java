package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Statement;

/**
 * Puts the tables of WITH and FROM into a namespace.
 */
final class SourceAnalyzer {

	private final Analysis analysis;

	private final QueryAnalyzer queries;

	private final Map<Query.CommonTable, RowType> commonTables = new IdentityHashMap<>(2);

	/**
	 * The views whose definitions are being read.
	 */
	private final Set<String> openViews = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	SourceAnalyzer(Analysis analysis, QueryAnalyzer queries) {
		this.analysis = analysis;
		this.queries = queries;
	}

	/**
	 * Return the namespace that has some tables of WITH. A recursive one gets its types
	 * from its first part.
	 */
	Namespace with(List<Query.CommonTable> tables, Namespace outer) throws SQLException {
		Namespace names = tables.isEmpty() ? outer : outer.with(tables);
		for (Query.CommonTable table : tables) {
			Table declared = this.analysis.environment().declaredBy(table.query());
			this.commonTables.put(table,
					(declared != null) ? RowType.of(declared) : this.queries.query(table.query(), names, (first) -> {
						if (table.readsItself()) {
							this.commonTables.put(table, first.named(table.columns()).map(Facts::withAnyValues));
						}
					}).row().named(table.columns()));
		}
		return names;
	}

	/**
	 * Add the tables of FROM, and analyze the conditions of their joins.
	 * @param outer the namespace of their queries, which do not see each other
	 */
	void from(Query.From from, Namespace names, Namespace outer) throws SQLException {
		from(from, names, outer, this.analysis.environment().hasPostgresRules());
	}

	private void from(Query.From from, Namespace names, Namespace outer, boolean sharedFirst) throws SQLException {
		for (Query.Source source : from.sources()) {
			RowType row = RowType.UNKNOWN;
			JoinedTables.Join join = new JoinedTables.Join(false, List.of());
			if (source.nested() == null) {
				row = row(source, names, outer);
				JoinedTables right = new JoinedTables();
				right.add(new FromItem(source.aliasOrName(), row, source, false));
				join = names.tables().join(right, source.join(), sharedFirst);
			}
			else if (source.alias() == null && source == from.sources().get(0)) {
				// these parentheses change nothing
				from(source.nested(), names, outer, sharedFirst);
			}
			else {
				Namespace inner = outer.inner();
				from(source.nested(), inner, outer, true);
				join = names.tables()
					.join((source.alias() != null) ? inner.tables().as(source.alias()) : inner.tables(), source.join(),
							sharedFirst);
			}
			for (JoinedTables.Shared shared : join.shared()) {
				this.analysis.types().common("USING", List.of(shared.left().get(0).facts(), shared.right().facts()));
			}
			this.analysis.putClause(source, new Analysis.OfSource(names, row, join));
		}
		for (Expression condition : from.conditions()) {
			this.queries.expressions().condition(condition, names);
		}
	}

	private RowType row(Query.Source source, Namespace names, Namespace outer) throws SQLException {
		List<Expression> arguments = source.arguments();
		if (source.query() != null) {
			return this.queries.query(source.query(), outer.beside(names)).row();
		}
		if (arguments == null) {
			return named(source, names);
		}
		if (SetReturningCalls.isRespelled(source)) {
			names.tables().expectJsonEach();
			Query lateral = SetReturningCalls.lateralQuery(source);
			if (lateral != null) {
				return SetReturningCalls.lateralRow(lateral, this.queries.query(lateral, names).row(), arguments);
			}
			return SetReturningCalls.row(source.aliasOrName(), arguments,
					this.queries.expressions().analyze(arguments.get(1), names));
		}
		this.queries.expressions().analyze(arguments, names);
		return RowType.UNKNOWN;
	}

	private RowType named(Query.Source source, Namespace names) throws SQLException {
		Query.CommonTable common = (source.schema() == null) ? names.commonTable(source.name()) : null;
		if (common != null) {
			return this.commonTables.getOrDefault(common, RowType.UNKNOWN);
		}
		RowType supplied = this.analysis.environment().supplied(source, !this.openViews.isEmpty());
		if (supplied != null) {
			return supplied;
		}
		Table table = this.analysis.environment().find(source.schema(), source.name());
		boolean checked = this.analysis.isChecked();
		if (source.name().toLowerCase(Locale.ROOT).startsWith("sqlite_")
				|| table != null && SystemTables.isDefinedBy(table.sql())) {
			// the query or view is written for SQLite, most likely by ourselves
			this.analysis.setChecked(false);
		}
		Statement.Derived view = (table != null) ? table.view() : null;
		// the engine reports a view that reads itself
		if (view == null || !this.openViews.add(source.name())) {
			return RowType.of(table);
		}
		RowType row = this.analysis.addStoredView(source.name(), view.query()).row();
		this.openViews.remove(source.name());
		this.analysis.setChecked(checked);
		return row.named(view.columns());
	}

}
