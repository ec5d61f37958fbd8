package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Deque;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Binding;
import io.github.dqlite4j.jdbc.internal.analysis.JoinedTables;
import io.github.dqlite4j.jdbc.internal.analysis.RowType;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Condition;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Equality;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Operand;
import io.github.dqlite4j.jdbc.internal.translation.queries.SourceShapes.Shape;
import org.jspecify.annotations.Nullable;

/**
 * Finds where the stored indexes may serve a join, so that {@link JoinKeys} copies no
 * table of which the engine would read only a part. These answers decide on speed, never
 * on rows.
 */
final class JoinSearches {

	private static final Set<String> BOUNDS = Set.of("<", "<=", ">", ">=");

	private static final Set<String> SEARCHING = Set.of("AND", "OR", "=", "IS", "<", "<=", ">", ">=", "LIKELY",
			"UNLIKELY", "LIKELIHOOD", "STARTS_WITH");

	private final Context context;

	private final Scope scope;

	private final JoinGraph graph;

	private final SourceShapes shapes;

	JoinSearches(Context context, Scope scope, JoinGraph graph, SourceShapes shapes) {
		this.context = context;
		this.scope = scope;
		this.graph = graph;
		this.shapes = shapes;
	}

	/**
	 * Return whether the join reads a source straight from stored tables.
	 */
	boolean isStored(int table) throws SQLException {
		Set<Shape> shape = this.shapes.of(this.graph.source(table));
		return shape.contains(Shape.STORED) && !(shape.contains(Shape.JOIN) && this.graph.outerJoin(table) == table);
	}

	/**
	 * Return whether an index has an operand, or the stored column that it comes from.
	 */
	boolean isIndexed(Operand operand) throws SQLException {
		Binding.Column column = operand.column();
		Expression node = operand.node();
		if (column == null) {
			return node != null && this.context.indexes().mayHave(node) && this.graph.isRepeatable(node)
					&& isInIndexedExpression(node)
					&& new Expressions(this.context, this.scope).orArray(node).indexed() != null;
		}
		Value value = this.scope.value(column);
		Table.Column stored = value.column();
		return value.indexed() != null || stored != null && stored.leads()
				|| value.isIndexedColumn() && hasPrefix(operand.table());
	}

	/**
	 * {@link Value#indexed()} is also set if only another table of the statement has such
	 * an index.
	 */
	private boolean isInIndexedExpression(Expression node) throws SQLException {
		for (Expression part : node.walk()) {
			Table.Column column = this.context.analysis().of(part).column();
			Table table = (column != null) ? this.context.table(null, column.table()) : null;
			if (column != null && table != null
					&& table.indexes()
						.stream()
						.flatMap((index) -> index.terms().stream())
						.anyMatch((term) -> !(term instanceof Expression.Name) && term.uses(column.name()))) {
				return true;
			}
		}
		return false;
	}

	private boolean hasPrefix(int table) {
		return this.graph.conditionsOn(table)
			.stream()
			.flatMap((condition) -> compared(condition, table).stream())
			.map(Operand::stored)
			.anyMatch((column) -> column != null && column.leads() && column.use() == Table.Use.BEFORE_OTHERS);
	}

	/**
	 * Return the operands by which a condition could search a table.
	 */
	private List<Operand> compared(Condition condition, int table) {
		List<Operand> operands = new ArrayList<>(condition.bothWays().stream().map(Equality::one).toList());
		Deque<Expression> open = new ArrayDeque<>(
				Stream.ofNullable(operands.isEmpty() ? condition.test() : null).toList());
		while (!open.isEmpty()) {
			Expression part = open.remove();
			if (part instanceof Expression.Binary binary && SEARCHING.contains(binary.operator())
					|| part instanceof Expression.Call call && SEARCHING.contains(call.name())
					|| part instanceof Expression.Group || part instanceof Expression.In
					|| part instanceof Expression.Between || part instanceof Expression.Like
					|| part instanceof Expression.Unary unary && unary.operator().equals("COLLATE")) {
				open.addAll(Expression.operands(part));
			}
			else {
				operands.add(this.graph.operand(part));
			}
		}
		operands.removeIf((operand) -> operand.table() != table);
		return operands;
	}

	boolean searches(Condition condition, int table) throws SQLException {
		for (Operand operand : compared(condition, table)) {
			if (isIndexed(operand)) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Return whether an index may serve a condition that a copy of the table can't take
	 * along. One bound, as in {@code a.id < b.id}, leaves too many rows to count.
	 */
	boolean needsIndex(int table) throws SQLException {
		int bounds = 0;
		for (Condition condition : this.graph.conditionsOn(table)) {
			if (this.graph.filters(condition, table) || isNullTest(condition) || !searches(condition, table)) {
				continue;
			}
			if (condition.tables().size() == 1 || passesConstant(condition, table)) {
				return true;
			}
			if (isStored(table) && !addsDetails(condition, table)
					&& (!BOUNDS.contains(condition.operator()) || ++bounds > 1)) {
				return true;
			}
		}
		return false;
	}

	static boolean isNullTest(Condition condition) {
		return condition.test() instanceof Expression.Binary binary && binary.operator().equals("IS")
				&& binary.right() instanceof Expression.Literal literal
				&& literal.kind() == Expression.Literal.Kind.NULL;
	}

	/**
	 * Of {@code t.shop = a.shop AND a.shop = 1}, the engine makes {@code t.shop = 1}, and
	 * moves that even into a query with groups.
	 */
	private boolean passesConstant(Condition condition, int table) {
		return condition.outerJoin() == JoinGraph.INNER && condition.bothWays()
			.stream()
			.map(Equality::one)
			.filter((other) -> other.table() != table && other.stored() != null)
			.anyMatch((other) -> this.graph.conditionsOn(other.table())
				.stream()
				.flatMap((each) -> each.bothWays().stream())
				.anyMatch((each) -> each.other().tables().isEmpty() && each.one().stored() == other.stored()));
	}

	/**
	 * Return whether a condition only finds more rows for those of a table, in one that
	 * nothing else restricts: by LEFT JOIN, or by its unique key.
	 */
	private boolean addsDetails(Condition condition, int table) {
		int details = (condition.outerJoin() != JoinGraph.INNER) ? condition.outerJoin()
				: condition.bothWays()
					.stream()
					.map(Equality::one)
					.filter((one) -> one.table() != table && isUnique(one))
					.mapToInt(Operand::table)
					.findFirst()
					.orElse(table);
		return details > table && this.graph.conditionsOn(details)
			.stream()
			.allMatch((each) -> each == condition || each.outerJoin() != JoinGraph.INNER || isNullTest(each));
	}

	static boolean isUnique(Operand operand) {
		Binding.Column column = operand.column();
		Table table = (column != null) ? column.table().row().table() : null;
		return column != null && table != null && table.keys().contains(List.of(column.name()));
	}

	/**
	 * Return whether equalities lead from a table to one of some others by their indexes.
	 */
	boolean leadsTo(int table, Set<Integer> others) throws SQLException {
		Set<Integer> reached = new HashSet<>(Set.of(table));
		for (int size = 0; size < reached.size();) {
			size = reached.size();
			for (Condition condition : this.graph.conditions()) {
				for (Equality equality : condition.bothWays()) {
					Operand next = equality.one();
					boolean free = this.graph.outerJoin(table) == JoinGraph.INNER && next.table() != JoinGraph.OUTSIDE;
					if (reached.contains(equality.other().table())
							&& (free ? isStored(next.table()) && isIndexed(next) : isUnique(next) && !isTime(next))) {
						reached.add(next.table());
					}
				}
			}
		}
		return !Collections.disjoint(reached, others);
	}

	private static boolean isTime(Operand operand) {
		Table.Column column = operand.stored();
		return column != null && column.type().kind().isTemporal();
	}

	/**
	 * Return whether an operand comes from at most one row, also in an outer query.
	 */
	boolean isOfOneRow(Operand operand) throws SQLException {
		Expression node = operand.node();
		if (node == null || !operand.tables().contains(JoinGraph.OUTSIDE)) {
			return singleRows().containsAll(operand.tables());
		}
		for (Query.Select select : this.context.analysis().clauses(Query.Select.class)) {
			JoinGraph outer = new JoinGraph(this.context.analysis(), select.from(), select.where());
			Operand there = outer.operand(node);
			if (!there.tables().contains(JoinGraph.OUTSIDE)) {
				return new JoinSearches(this.context, this.scope, outer, this.shapes).isOfOneRow(there);
			}
		}
		return false;
	}

	private Set<Integer> singleRows() throws SQLException {
		Set<Integer> single = new HashSet<>();
		for (int size = -1; size < single.size();) {
			size = single.size();
			for (int table = 0; table < this.graph.sources().size(); table++) {
				if (this.shapes.of(this.graph.source(table)).contains(Shape.ONE_ROW) || hasGivenKey(table, single)) {
					single.add(table);
				}
			}
		}
		return single;
	}

	private boolean hasGivenKey(int table, Set<Integer> single) {
		Table stored = this.context.analysis().of(this.graph.source(table)).row().table();
		List<String> given = this.graph.conditionsOn(table)
			.stream()
			.filter((each) -> each.operator().equals("=")
					&& (each.outerJoin() == JoinGraph.INNER || each.outerJoin() == table))
			.flatMap((each) -> each.bothWays().stream())
			.filter((each) -> each.one().table() == table && single.containsAll(each.other().tables()))
			.flatMap((each) -> Stream.ofNullable(each.one().column()))
			.map(Binding.Column::name)
			.toList();
		return stored != null && stored.keys().stream().anyMatch(given::containsAll);
	}

	/**
	 * Return whether a table's index may serve more than the conditions of its FROM: the
	 * first rows in an order, or a query that reads this one.
	 */
	boolean servesQuery(int table, Query.From from) throws SQLException {
		for (Query query : this.context.analysis().clauses(Query.class)) {
			for (Query.Part part : query.parts()) {
				if (part instanceof Query.Select select && ((select.from() == from)
						? givesOrder(table, firstBy(query, select)) : searchesThrough(query, select, table, from))) {
					return true;
				}
			}
		}
		return false;
	}

	/**
	 * Like {@link #servesQuery}, only for the queries that read this one.
	 */
	boolean isSearchedThrough(int table, Query.From from) throws SQLException {
		for (Query query : this.context.analysis().clauses(Query.class)) {
			for (Query.Part part : query.parts()) {
				if (part instanceof Query.Select select && select.from() != from
						&& searchesThrough(query, select, table, from)) {
					return true;
				}
			}
		}
		return false;
	}

	private boolean givesOrder(int table, @Nullable Expression term) throws SQLException {
		Operand first = (term != null) ? this.graph.operand(term) : null;
		return first != null && first.table() == table && this.graph.outerJoin(table) == JoinGraph.INNER
				&& isStored(table) && isIndexed(first);
	}

	private static @Nullable Expression firstBy(Query query, Query.Select select) {
		if (select.items().size() == 1 && select.items().get(0).expression() instanceof Expression.Call call
				&& Set.of("MIN", "MAX").contains(call.name()) && call.arguments().size() == 1
				&& select.groups().isEmpty()) {
			return call.arguments().get(0);
		}
		return (query.limit().isEmpty() || query.order().isEmpty()) ? null : select.meant(query.order().get(0));
	}

	private boolean searchesThrough(Query query, Query.Select reader, int table, Query.From from) throws SQLException {
		RowType row = this.context.analysis().of(this.graph.source(table)).row();
		Table stored = row.table();
		List<Expression> terms = new ArrayList<>(reader.from().conditions());
		Stream.ofNullable(reader.where()).forEach(terms::add);
		Stream.ofNullable(firstBy(query, reader)).forEach(terms::add);
		List<Binding.Column> columns = new ArrayList<>(terms.stream()
			.flatMap((term) -> term.walk().stream())
			.map(this.context.analysis()::binding)
			.filter(Binding.Column.class::isInstance)
			.map(Binding.Column.class::cast)
			.toList());
		for (Query.Source source : reader.from().tables().toList()) {
			for (JoinedTables.Shared shared : this.context.analysis().of(source).join().shared()) {
				columns.addAll(shared.left());
				columns.add(shared.right());
			}
		}
		for (Binding.Column column : columns) {
			Table.Column origin = column.facts().column();
			Query.Source source = column.table().source();
			boolean indexed = stored != null && !stored.indexedExpressions().isEmpty()
					|| origin != null && origin.leads()
							&& row.fields().stream().anyMatch((field) -> origin.equals(field.facts().column()));
			if (indexed && source != null && reader.from().tables().anyMatch((each) -> each == source)
					&& this.shapes.reads(source, from)) {
				return true;
			}
		}
		return false;
	}

}
