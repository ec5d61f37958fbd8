package io.github.dqlite4j.jdbc.internal.analysis;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.functions.Signatures;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.values.Difference;
import org.jspecify.annotations.Nullable;

/**
 * Warns of a column outside of GROUP BY, as in
 * {@code SELECT team, name FROM employee GROUP BY team}. SQLite takes it from any row of
 * the group. That is right if all of them agree, so the statement still runs.
 * <p>
 * As in PostgreSQL, a column may stand in an aggregate, in an expression that GROUP BY
 * lists, or beside the grouped primary key of its table.
 */
final class GroupingCheck {

	private final Analysis analysis;

	private final Query.Select select;

	private final Namespace names;

	private final List<Binding.Column> groupedColumns = new ArrayList<>();

	private final List<Expression> groupedExpressions = new ArrayList<>();

	GroupingCheck(Analysis analysis, Query.Select select, Namespace names) {
		this.analysis = analysis;
		this.select = select;
		this.names = names;
	}

	/**
	 * Check the SELECT.
	 * @param nodes its expressions outside of FROM, with those of subqueries, each after
	 * its operands
	 * @return the names among them that are neither grouped nor aggregated
	 */
	List<Expression> check(List<Expression> order, List<Expression> nodes) {
		if (!isGrouped(order) || !this.select.groups().stream().allMatch(this::addKey)) {
			return List.of();
		}
		List<Expression> ungrouped = new ArrayList<>();
		for (Query.Item item : this.select.items()) {
			if (item.expression() == null) {
				this.names.star(item.name()).columns().forEach(this::check);
			}
		}
		Place allowed = new Place("", 0, 0);
		for (int i = nodes.size() - 1; i >= 0; i--) {
			Expression node = nodes.get(i);
			Place place = node.place();
			// the nodes of a view have another text
			if (!place.sql().equals(this.select.behindFrom().sql())
					|| place.start() >= allowed.start() && place.end() <= allowed.end()) {
				continue;
			}
			if (node == this.select.where() || isAggregate(node)
					|| this.groupedExpressions.stream().anyMatch((key) -> isSame(key, node))) {
				allowed = place;
			}
			else if (this.analysis.binding(node) instanceof Binding.Column column
					&& this.names.tables().contains(column)) {
				if (!check(column)) {
					ungrouped.add(node);
				}
			}
			else if (node instanceof Expression.Name name
					&& this.analysis.binding(node) == Binding.Unresolved.WHOLE_ROW) {
				this.names.star(name.isStar() ? name.qualifier() : name.name()).columns().forEach(this::check);
			}
		}
		return ungrouped;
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
	 * Add a term of GROUP BY, and return whether its meaning is known.
	 */
	private boolean addKey(Expression term) {
		Binding binding = this.analysis.binding(term.bare());
		if (binding instanceof Binding.ResultColumn result && result.query() == this.names) {
			return addResult(result.index());
		}
		if (binding instanceof Binding.Column column) {
			this.groupedColumns.add(column);
		}
		else {
			this.groupedExpressions.add(term);
		}
		return binding != Binding.Unresolved.UNCERTAIN;
	}

	private boolean addResult(int index) {
		int rest = index;
		for (Query.Item item : this.select.items()) {
			Expression expression = item.expression();
			List<Binding.Column> star = (expression == null) ? this.names.star(item.name()).columns() : List.of();
			if (expression != null && rest-- == 0) {
				return addKey(expression);
			}
			if (rest < star.size()) {
				return this.groupedColumns.add(star.get(rest));
			}
			rest -= star.size();
		}
		return false;
	}

	private static boolean isAggregate(Expression node) {
		return node instanceof Expression.Call call && call.window() == null
				&& Signatures.isAggregate(call.name(), call.arguments().size());
	}

	/**
	 * Check a column, and return whether it has one value in each group.
	 */
	private boolean check(Binding.Column column) {
		Table table = column.table().row().table();
		List<String> key = (table != null) ? table.key(null) : List.of();
		boolean grouped = isKey(column)
				|| !key.isEmpty() && key.stream().allMatch((name) -> isKey(column.table().find(name)));
		if (!grouped && this.analysis.isChecked()) {
			Table.Column stored = column.facts().column();
			Difference.UNGROUPED.appliesTo((stored != null) ? stored.fullName() : "A calculated column");
		}
		return grouped;
	}

	private boolean isKey(Binding.@Nullable Column column) {
		return column != null && this.groupedColumns.stream().anyMatch(column::isSame);
	}

	/**
	 * Return whether two trees calculate the same, as {@code (t.a) + 1} and {@code A+1}
	 * do.
	 */
	private boolean isSame(Expression one, Expression other) {
		Expression first = one.bare();
		Expression second = other.bare();
		if (this.analysis.binding(first) instanceof Binding.Column column) {
			return this.analysis.binding(second) instanceof Binding.Column partner && column.isSame(partner);
		}
		List<Expression> left = Expression.operands(first);
		List<Expression> right = Expression.operands(second);
		if (isCast(first) && isCast(second)) {
			return this.analysis.of(first).type().equals(this.analysis.of(second).type())
					&& isSame(left.get(0), right.get(0));
		}
		boolean same = first.getClass() == second.getClass() && left.size() == right.size()
				&& symbol(first).equals(symbol(second));
		for (int i = left.size() - 1; same && i >= 0; i--) {
			boolean unit = i == 0 && symbol(first).equals("EXTRACT");
			same = unit ? symbol(left.get(i)).equalsIgnoreCase(symbol(right.get(i)))
					: isSame(left.get(i), right.get(i));
		}
		return same;
	}

	private static boolean isCast(Expression node) {
		return node.castType() != null
				|| node instanceof Expression.Call call && call.name().equals("DATE") && call.arguments().size() == 1;
	}

	/**
	 * Return what tells a node from others of its class with the same operands.
	 */
	private static String symbol(Expression node) {
		if (node instanceof Expression.Call call) {
			return call.name();
		}
		if (node instanceof Expression.Binary binary) {
			return binary.operator();
		}
		if (node instanceof Expression.Unary unary) {
			return unary.operator();
		}
		return Expression.operands(node).isEmpty() ? Table.signature(node) : "";
	}

}
