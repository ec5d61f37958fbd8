package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.analysis.Analysis;
import io.github.dqlite4j.jdbc.internal.analysis.Facts.Trait;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Condition;
import io.github.dqlite4j.jdbc.internal.translation.queries.SourceShapes.Shape;

/**
 * Tells whether the first tables of a FROM give the same rows if {@link RightJoinKeys}
 * writes them once more, in a subquery. The engine may read them there in another order.
 */
final class RepeatedTables {

	/**
	 * In a statement. Each may double the text and the work of those before it.
	 */
	private static final int MOST_JOINS = 4;

	private static final Set<String> IN_ANY_ORDER = Set.of("COUNT", "SUM", "AVG", "MIN", "MAX", "BOOL_AND", "BOOL_OR",
			"EVERY");

	private final Analysis analysis;

	private final JoinGraph graph;

	private final SourceShapes shapes;

	RepeatedTables(Context context, JoinGraph graph, SourceShapes shapes) {
		this.analysis = context.analysis();
		this.graph = graph;
		this.shapes = shapes;
	}

	/**
	 * Return whether they do.
	 * @param count the number of the tables
	 * @param place their text, with the conditions of their joins
	 */
	boolean isPossible(int count, Place place) throws SQLException {
		if (rightJoins() > MOST_JOINS || maySeeOuterRows(place)) {
			return false;
		}
		for (Condition condition : this.graph.conditions()) {
			Expression test = condition.test();
			if (test != null && contains(place, test.place()) && !(this.graph.isRepeatable(test)
					&& condition.tables().stream().allMatch((each) -> each != JoinGraph.OUTSIDE && each < count))) {
				return false;
			}
		}
		boolean stored = true;
		for (Query.Source source : this.graph.sources().subList(0, count)) {
			if (this.shapes.of(source).contains(Shape.OPAQUE)) {
				return false;
			}
			stored &= this.analysis.of(source).row().table() != null;
		}
		return stored || this.analysis.clauses(Query.class)
			.stream()
			.filter((query) -> mayRead(place, query))
			.allMatch(this::ignoresOrder);
	}

	private long rightJoins() {
		return this.analysis.clauses(Query.Select.class)
			.stream()
			.flatMap((select) -> select.from().tables())
			.filter((source) -> source.join().keepsRight())
			.count();
	}

	/**
	 * A column of the right table could hide one of these.
	 */
	private boolean maySeeOuterRows(Place place) {
		return subqueries(this.analysis).anyMatch((subquery) -> contains(subquery, place));
	}

	/**
	 * Return the places of the queries that are part of an expression.
	 */
	static Stream<Place> subqueries(Analysis analysis) {
		return analysis.expressions()
			.stream()
			.flatMap((part) -> Stream.ofNullable((part instanceof Expression.Subquery subquery) ? subquery.query()
					: (part instanceof Expression.In in) ? in.query() : null))
			.map(Query::place);
	}

	static boolean contains(Place outer, Place inner) {
		return outer.sql().equals(inner.sql()) && outer.start() <= inner.start() && inner.end() <= outer.end();
	}

	/**
	 * The tables can read views, and the queries that end before they do.
	 */
	private static boolean mayRead(Place tables, Query query) {
		return !query.place().sql().equals(tables.sql()) || query.place().end() <= tables.end();
	}

	private boolean ignoresOrder(Query query) {
		return query.limit().isEmpty() && !this.analysis.of(query).traits().contains(Trait.VOLATILE)
				&& query.parts()
					.stream()
					.allMatch((part) -> !(part instanceof Query.Select select) || ignoresOrder(select));
	}

	private boolean ignoresOrder(Query.Select select) {
		List<Expression> results = Stream
			.concat(select.items().stream().flatMap((item) -> Stream.ofNullable(item.expression())),
					Stream.ofNullable(select.having()))
			.toList();
		if (results.stream().anyMatch((each) -> this.analysis.of(each).has(Trait.WINDOW))) {
			return false;
		}
		if (select.groups().isEmpty()
				&& results.stream().noneMatch((each) -> this.analysis.of(each).has(Trait.AGGREGATE))) {
			return true;
		}
		return select.items().stream().allMatch((item) -> item.expression() != null)
				&& results.stream().allMatch((each) -> isOfWholeGroup(each, select));
	}

	/**
	 * Return whether a value is neither taken from any one row of a group, nor put
	 * together in the order of its rows.
	 */
	private boolean isOfWholeGroup(Expression value, Query.Select select) {
		if (select.groups().stream().anyMatch((term) -> isSame(select.meant(term), value) || isSame(term, value))) {
			return true;
		}
		List<Expression> operands = Expression.operands(value);
		if (this.analysis.of(value).has(Trait.AGGREGATE)
				&& operands.stream().noneMatch((each) -> this.analysis.of(each).has(Trait.AGGREGATE))) {
			return value instanceof Expression.Call call && IN_ANY_ORDER.contains(call.name());
		}
		return !(value instanceof Expression.Name) && !this.analysis.of(value).has(Trait.SUBQUERY)
				&& operands.stream().allMatch((each) -> isOfWholeGroup(each, select));
	}

	private boolean isSame(Expression one, Expression other) {
		return one.place().text().equals(other.place().text()) || this.graph.operand(one).column() != null
				&& this.analysis.binding(one.bare()).equals(this.analysis.binding(other.bare()));
	}

}
