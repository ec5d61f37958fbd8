package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.IdentityHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.function.UnaryOperator;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.RangeChecks;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Condition;
import org.jspecify.annotations.Nullable;

/**
 * Keeps a test of one table from failing for a row that has no partner. With
 * {@link JoinKeys}, the engine applies such a test to all rows before it joins them. So
 * {@code b.day + 1 > x}, which refuses the day after 9999-12-31, becomes
 *
 * <pre>
 * unchecked(b.day + 1 &gt; x) IS NOT 0 AND CASE WHEN f(a.made) = f(b.made) THEN b.day + 1 &gt; x END
 * </pre>
 *
 * The first part can't fail, and still narrows the table. The second names both tables,
 * and so waits for a pair.
 */
final class DeferredTests {

	private final Context context;

	private final Scope scope;

	private final JoinGraph graph;

	private final SourceShapes shapes;

	private final JoinSearches searches;

	private final Map<Expression, Deferred> tests = new IdentityHashMap<>(2);

	DeferredTests(Context context, Scope scope, JoinGraph graph, SourceShapes shapes, JoinSearches searches) {
		this.context = context;
		this.scope = scope;
		this.graph = graph;
		this.shapes = shapes;
		this.searches = searches;
	}

	/**
	 * Defer the tests of a table that can fail, unless an index answers them.
	 * @param join the condition that has got a key
	 * @param match the SQL that tells whether two rows have the same key
	 */
	void add(int table, Condition join, String match) throws SQLException {
		for (Condition condition : this.graph.conditions()) {
			Expression test = condition.test();
			if (test == null || !this.graph.filters(condition, table) || condition.outerJoin() != join.outerJoin()
					|| this.searches.searches(condition, table)) {
				continue;
			}
			Deferred known = this.tests.get(test);
			if (known != null) {
				this.tests.put(test, new Deferred(condition, known.early(), known.match() + " AND " + match));
			}
			else if (test.walk().stream().anyMatch(this::convertsOrDivides)) {
				this.tests.put(test, new Deferred(condition, null, match));
			}
			else if (test.walk().stream().anyMatch(SourceShapes::calculates)) {
				RangeChecks.Unchecked<String> unchecked = this.context.ranges().omitIn(() -> translate(test));
				if (unchecked.differs()) {
					String early = passesNull(test) ? "(" + unchecked.result() + ") IS NOT 0" : null;
					this.tests.put(test, new Deferred(condition, early, match));
				}
			}
		}
	}

	/**
	 * Replace the test of a join by that of its key, which decides alone.
	 */
	void replace(Condition join, String lookup) {
		if (join.test() != null) {
			this.tests.put(join.test(), new Deferred(join, lookup, null));
		}
	}

	/**
	 * These have no form that can't fail. Calls are left out: few of them fail, and a
	 * test that waits no longer narrows its table.
	 */
	private boolean convertsOrDivides(Expression part) {
		return (part.castType() != null || part.isArithmetic()) && this.shapes.mayFailItself(part);
	}

	private String translate(Expression test) throws SQLException {
		return new Expressions(this.context, this.scope).filter(test);
	}

	/**
	 * Return whether a calculation that gives NULL can't make a test false that would
	 * hold for another value, as it can in {@code coalesce(day + 1, x) > y}.
	 */
	private static boolean passesNull(Expression test) {
		return test.walk()
			.stream()
			.filter((part) -> part instanceof Expression.Case
					|| part instanceof Expression.Call && part.castType() == null && !SourceShapes.calculates(part)
					|| part instanceof Expression.Binary binary && binary.operator().startsWith("IS")
					|| part instanceof Expression.Unary unary && unary.operator().contains("NULL"))
			.flatMap((part) -> part.walk().stream())
			.noneMatch(SourceShapes::calculates);
	}

	/**
	 * Return the part of a table's test that may be applied to all its rows, if any.
	 */
	@Nullable String early(Expression test) throws SQLException {
		Deferred deferred = this.tests.get(test);
		return (deferred != null) ? deferred.early() : translate(test);
	}

	/**
	 * Put the tests into each ON, which is translated already, and leave those of WHERE
	 * to the scope.
	 */
	void put(Splice text, @Nullable Expression where) throws SQLException {
		this.scope.defer(this.tests);
		for (Deferred deferred : this.tests.values()) {
			Expression filter = Objects.requireNonNull(deferred.condition().filter());
			if (filter != where) {
				String on = translate(filter);
				text.wrap(filter.place(), (written) -> on);
			}
		}
	}

	private record Deferred(Condition condition, @Nullable String early,
			@Nullable String match) implements UnaryOperator<String> {

		@Override
		public String apply(String test) {
			if (this.match == null) {
				return "(" + this.early + ")";
			}
			return "(" + ((this.early != null) ? this.early + " AND " : "") + "CASE WHEN " + this.match + " THEN "
					+ test + " END)";
		}

	}

}
