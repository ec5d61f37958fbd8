package io.github.dqlite4j.jdbc.internal.analysis;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.FormlessType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;

/**
 * Refuses a column that has no single value in a group, as {@code name} in
 * {@code SELECT team, name FROM employee GROUP BY team}. SQLite would take it from any
 * row. The same goes for ORDER BY behind DISTINCT, whose result columns are the keys.
 * <p>
 * As in PostgreSQL, a column may stand in an aggregate, in an expression that is a key,
 * or beside the primary key of its table.
 */
final class GroupingCheck {

	private final Analysis analysis;

	private final Query.Select select;

	private final Namespace names;

	private final List<Binding.Column> keyColumns = new ArrayList<>();

	private final List<ResultTerm> keyExpressions = new ArrayList<>();

	GroupingCheck(Analysis analysis, Query.Select select, Namespace names) {
		this.analysis = analysis;
		this.select = select;
		this.names = names;
	}

	/**
	 * Check GROUP BY.
	 * @param nodes the expressions outside of FROM, with those of subqueries, each after
	 * its operands
	 * @return the names among them that are neither grouped nor aggregated, if they are
	 * not refused
	 */
	List<Expression> checkGroups(List<Expression> order, List<Expression> nodes) throws SQLException {
		if (!isGrouped(order) || !this.select.groups().stream().allMatch((term) -> addKey(ResultTerm.of(term)))) {
			return List.of();
		}
		checkMeanings("Grouping by");
		List<Binding.Column> columns = new ArrayList<>();
		for (Query.Item item : this.select.items()) {
			if (item.expression() == null) {
				columns.addAll(this.names.star(item.name()).columns());
			}
		}
		List<Expression> ungrouped = undetermined(nodes, true);
		ungrouped.forEach((name) -> columns.addAll(columnsOf(name)));
		for (Binding.Column column : columns) {
			if (!isDetermined(column)) {
				this.analysis.refuse(SqlErrors.syntax("The column " + shown(column)
						+ " is neither in GROUP BY nor in an aggregate. Add it to GROUP BY, or use an aggregate such as min",
						SqlState.GROUPING_ERROR));
			}
		}
		return ungrouped;
	}

	/**
	 * Check DISTINCT.
	 * @param nodes the expressions of ORDER BY, each after its operands
	 */
	void checkDistinct(List<Expression> nodes) throws SQLException {
		List<ResultTerm> results = ResultTerm.of(this.select, this.names);
		if (results.isEmpty() || !results.stream().allMatch(this::addKey)) {
			return;
		}
		checkMeanings("DISTINCT with");
		for (Expression node : undetermined(nodes, false)) {
			this.analysis.refuse(SqlErrors.syntax(
					"SELECT DISTINCT can't sort by " + Place.shown(node.place().text())
							+ ", which it does not select. Select it, or write GROUP BY and sort by its min or max",
					SqlState.INVALID_COLUMN_REFERENCE));
		}
	}

	/**
	 * A value without a form does not decide between rows if the primary key of its table
	 * does.
	 */
	private void checkMeanings(String use) throws SQLException {
		for (Binding.Column key : this.keyColumns) {
			Table.Column stored = key.facts().column();
			if (FormlessType.of(stored) != null && !hasPrimaryKeyOf(key)) {
				this.analysis.meanings().key(use, stored);
			}
		}
	}

	/**
	 * Return the nodes whose values the keys leave open.
	 * @param aggregates whether an aggregate has one value for the keys
	 */
	private List<Expression> undetermined(List<Expression> nodes, boolean aggregates) {
		List<Expression> found = new ArrayList<>();
		Place allowed = new Place("", 0, 0);
		for (Expression node : nodes.reversed()) {
			Place place = node.place();
			// the nodes of a view have another text
			if (!place.sql().equals(this.select.behindFrom().sql())
					|| place.start() >= allowed.start() && place.end() <= allowed.end()) {
				continue;
			}
			if (node == this.select.where() || aggregates && isAggregate(node)
					|| this.keyExpressions.stream().anyMatch((key) -> key.isSame(this.analysis, ResultTerm.of(node)))) {
				allowed = place;
			}
			else if (!columnsOf(node).stream().allMatch(this::isDetermined)) {
				found.addFirst(node);
			}
		}
		return found;
	}

	/**
	 * Return the columns of this SELECT that a name stands for.
	 */
	private List<Binding.Column> columnsOf(Expression node) {
		Binding binding = this.analysis.binding(node);
		if (binding == Binding.Unresolved.WHOLE_ROW && node instanceof Expression.Name name) {
			return this.names.star(name.isStar() ? name.qualifier() : name.name()).columns();
		}
		return (binding instanceof Binding.Column column && this.names.tables().contains(column)) ? List.of(column)
				: List.of();
	}

	private boolean isGrouped(List<Expression> order) {
		boolean grouped = !this.select.groups().isEmpty() || this.select.having() != null;
		for (Query.Item item : this.select.items()) {
			grouped |= item.expression() != null && this.analysis.of(item.expression()).has(Trait.AGGREGATE);
		}
		for (Expression term : order) {
			grouped |= this.analysis.of(term).has(Trait.AGGREGATE);
		}
		return grouped;
	}

	/**
	 * Add a key, and return whether its meaning is known.
	 */
	private boolean addKey(ResultTerm key) {
		Binding.Column column = key.plainColumn(this.analysis);
		if (column != null) {
			this.keyColumns.add(column);
			addPartners(column);
			return true;
		}
		Expression term = Objects.requireNonNull(key.expression()).bare();
		if (term instanceof Expression.Group row) {
			return row.items().stream().allMatch((item) -> addKey(ResultTerm.of(item)));
		}
		Binding binding = this.analysis.binding(term);
		if (binding instanceof Binding.ResultColumn result && result.query() == this.names) {
			List<ResultTerm> results = ResultTerm.of(this.select, this.names);
			return result.index() < results.size() && addKey(results.get(result.index()));
		}
		this.keyExpressions.add(key);
		return binding != Binding.Unresolved.UNCERTAIN;
	}

	/**
	 * Add the columns that USING makes equal to a key. The shared name is bound to the
	 * left one, but in PostgreSQL it may mean the right one.
	 */
	private void addPartners(Binding.Column key) {
		for (Query.Source source : this.select.from().tables().toList()) {
			boolean keepsLeft = source.join().words().contains("LEFT") || source.join().words().contains("FULL");
			for (JoinedTables.Shared shared : keepsLeft ? List.<JoinedTables.Shared>of()
					: this.analysis.of(source).join().shared()) {
				if (key.isSame(shared.left().get(0)) || key.isSame(shared.right())) {
					this.keyColumns.addAll(List.of(shared.left().get(0), shared.right()));
				}
			}
		}
	}

	private static boolean isAggregate(Expression node) {
		return node instanceof Expression.Call call && call.window() == null
				&& Signatures.isAggregate(call.name(), call.arguments().size());
	}

	private boolean isDetermined(Binding.Column column) {
		return isKey(column) || hasPrimaryKeyOf(column);
	}

	private boolean hasPrimaryKeyOf(Binding.Column column) {
		Table table = column.table().row().table();
		List<String> key = (table != null) ? table.key(null) : List.of();
		return !key.isEmpty() && key.stream().allMatch((name) -> isKey(column.table().find(name)));
	}

	private boolean isKey(Binding.@Nullable Column column) {
		return column != null && this.keyColumns.stream().anyMatch(column::isSame);
	}

	private static String shown(Binding.Column column) {
		return column.table().name().isEmpty() ? column.name() : column.table().name() + "." + column.name();
	}

}
