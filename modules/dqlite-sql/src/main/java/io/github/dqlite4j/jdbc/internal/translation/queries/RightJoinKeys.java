package io.github.dqlite4j.jdbc.internal.translation.queries;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.StringJoiner;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.Query;
import io.github.dqlite4j.jdbc.internal.syntax.Splice;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Scope;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Condition;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinGraph.Equality;
import io.github.dqlite4j.jdbc.internal.translation.queries.JoinKeys.Match;
import io.github.dqlite4j.jdbc.internal.translation.queries.SourceShapes.Shape;
import io.github.dqlite4j.jdbc.internal.translation.text.CaseFolding;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Lets the engine build an automatic index for RIGHT JOIN and FULL JOIN, on whose right
 * table it builds none. The left side gets one spare row of NULLs, and an ordinary join
 * gives that row those of the right table that are alone. In outline,
 * {@code a FULL JOIN b ON a.n = b.n} becomes
 *
 * <pre>
 * a FULL JOIN (SELECT 1 AS spare) ON 0
 * LEFT JOIN (SELECT *, (b.n IN (SELECT a.n FROM a)) IS NOT 1 AS alone FROM b) AS b
 *   ON alone = (spare NOTNULL) AND iif(alone, 0, b.n) = iif(spare, 0, a.n)
 * JOIN (SELECT 1) ON spare ISNULL OR alone
 * </pre>
 *
 * The last join drops the spare row if no row is alone. RIGHT JOIN needs only an inner
 * join with the {@link KeyedCopy}.
 */
final class RightJoinKeys {

	/**
	 * Of the engine's 64 tables in a join, each of these joins takes two more.
	 */
	private static final int MOST_TABLES = 32;

	private final Context context;

	private final Scope scope;

	private final Query.Select select;

	private final JoinGraph graph;

	private final SourceShapes shapes;

	private final JoinSearches searches;

	private final int table;

	private final Query.Source source;

	private final List<Match> matches = new ArrayList<>();

	private final List<Expression> ofLeft = new ArrayList<>();

	private final List<Expression> ofRight = new ArrayList<>();

	private @Nullable Expression on;

	RightJoinKeys(Context context, Scope scope, Query.Select select, JoinGraph graph, int table) {
		this.context = context;
		this.scope = scope;
		this.select = select;
		this.graph = graph;
		this.shapes = new SourceShapes(context);
		this.searches = new JoinSearches(context, scope, graph, this.shapes);
		this.table = table;
		this.source = graph.source(table);
	}

	/**
	 * Rewrite the join, unless that may change its rows or lose an index.
	 */
	void put(Splice text, JoinKeys keys) throws SQLException {
		KeyedCopy copy = new KeyedCopy(this.context, this.scope, this.graph, this.table, this.select.items());
		MergedColumns merged = new MergedColumns(this.context, this.scope, this.select, this.source);
		Place words = words();
		Place left = words.part(this.graph.source(0).place().start(), words.start());
		if (!isPossible() || !copy.canStandIn() || !merged.isPossible() || !divideConditions(keys) || usesIndex()
				|| !new RepeatedTables(this.context, this.graph, this.shapes).isPossible(this.table, left)) {
			return;
		}
		boolean full = this.source.join().words().contains("FULL");
		String spare = this.context.newColumnName();
		String alone = copy.addKey(isAlone(text.text(left)));
		StringBuilder columns = new StringBuilder();
		StringBuilder lookup = new StringBuilder(alone + " = (" + spare + " NOTNULL)");
		List<String> tests = new ArrayList<>();
		for (Match match : this.matches) {
			String key = this.context.newColumnName();
			columns.append(", iif(%s, 0, %s) AS %s".formatted(alone, copy.addKey(match.key(match.right())), key));
			lookup.append(" AND %s = iif(%s, 0, %s)".formatted(key, spare, match.key(match.left())));
			tests.add(match.test());
		}
		tests.addAll(translate(this.ofLeft));
		String condition = lookup + " AND CASE WHEN " + alone + " THEN 1 ELSE " + String.join(" AND ", tests) + " END"
				+ (full ? " JOIN (SELECT 1) ON " + spare + " ISNULL OR " + alone : "");
		copy.put(text, translate(narrowing()), columns.toString());
		text.put(words, "FULL JOIN (SELECT 1 AS " + spare + ") ON 0 " + (full ? "LEFT JOIN" : "JOIN"));
		if (this.on != null) {
			text.wrap(this.on.place(), (written) -> condition);
		}
		else {
			merged.put(text, "ON " + condition);
		}
	}

	/**
	 * Return the place of JOIN and the words before it.
	 */
	private Place words() {
		Place place = this.source.place();
		int start = this.graph.source(this.table - 1).place().end();
		List<SqlToken> tokens = SqlTokens.all(place.part(start, place.start()).text());
		return place.part(start + tokens.get(Math.max(0, tokens.size() - this.source.join().words().size())).start(),
				start + tokens.get(tokens.size() - 1).end());
	}

	private boolean isPossible() throws SQLException {
		Set<Shape> shape = this.shapes.of(this.source);
		return this.graph.sources().size() <= MOST_TABLES
				&& this.select.from().sources().stream().allMatch((each) -> each.nested() == null)
				&& words().text().matches("(?i)(RIGHT|FULL)\\s+(OUTER\\s+)?JOIN") && !shape.contains(Shape.OPAQUE)
				&& !shape.contains(Shape.MOVES_TIME) && !this.context.analysis().hasWholeRow()
				&& this.context.analysis()
					.clauses(Query.class)
					.stream()
					.noneMatch((query) -> LockedRows.locksItself(this.context, query));
	}

	/**
	 * Divide the conditions of the join into equalities and tests of one side.
	 * @return whether there is an equality, and nothing of a third kind
	 */
	private boolean divideConditions(JoinKeys keys) throws SQLException {
		for (Condition condition : this.graph.conditions()) {
			if (condition.outerJoin() != this.table) {
				continue;
			}
			this.on = condition.filter();
			Expression test = condition.test();
			if (condition.tables().stream().anyMatch((each) -> each == JoinGraph.OUTSIDE || each > this.table)) {
				return false;
			}
			if (test != null && (condition.tables().size() == 1 || !condition.tables().contains(this.table))) {
				if (!isHarmless(test)) {
					return false;
				}
				(condition.tables().contains(this.table) ? this.ofRight : this.ofLeft).add(test);
			}
			else if (!condition.operator().equals("=") || !addMatches(condition, keys)) {
				return false;
			}
		}
		return !this.matches.isEmpty();
	}

	private boolean addMatches(Condition condition, JoinKeys keys) throws SQLException {
		for (Equality equality : condition.equalities()) {
			Match match = keys.match(condition, equality, this.table);
			if (match == null) {
				return false;
			}
			this.matches.add(match);
		}
		return !condition.equalities().isEmpty();
	}

	/**
	 * Return whether a test may be applied to rows that it would not have seen.
	 */
	private boolean isHarmless(Expression test) {
		return this.graph.isRepeatable(test) && !this.shapes.mayFail(test)
				&& test.walk().stream().noneMatch(SourceShapes::calculates);
	}

	/**
	 * Return whether the written join may read only a part of a table, or needs no index.
	 */
	private boolean usesIndex() throws SQLException {
		// the engine merges no view or query into the right side, and does not search it
		// for the spellings of a folded text
		boolean stored = this.context.analysis().of(this.source).row().table() != null;
		for (Match match : this.matches) {
			if (stored && !CaseFolding.isFolded(match.right().value())
					&& this.searches.isIndexed(match.right().operand())
					|| this.searches.isOfOneRow(match.right().operand())
					|| this.searches.isOfOneRow(match.left().operand())) {
				return true;
			}
		}
		for (int each = 0; each < this.table; each++) {
			for (Condition condition : laterFilters(each)) {
				if (this.searches.searches(condition, each)) {
					return true;
				}
			}
			// filters on both sides make it an inner join, and move into a query
			if (this.searches.isSearchedThrough(each, this.select.from())
					|| !stored && !laterFilters(each).isEmpty() && !laterFilters(this.table).isEmpty()) {
				return true;
			}
		}
		return this.searches.isSearchedThrough(this.table, this.select.from());
	}

	/**
	 * Return the conditions behind this join that concern only one table, and may drop
	 * the rows in which it has no part.
	 */
	private List<Condition> laterFilters(int of) {
		return this.graph.conditions()
			.stream()
			.filter((each) -> each.outerJoin() == JoinGraph.INNER && !JoinSearches.isNullTest(each))
			.filter((each) -> each.tables().contains(of)
					&& each.tables().stream().allMatch((other) -> other == of || other == JoinGraph.OUTSIDE))
			.filter((each) -> each.test() != null && each.test().place().start() > this.source.place().start())
			.toList();
	}

	/**
	 * Return the later filters that the copy can take along. It can if each row of the
	 * result has a row of the right table.
	 */
	private List<Expression> narrowing() {
		List<Expression> tests = new ArrayList<>();
		if (this.source.join().words().contains("RIGHT")
				&& this.graph.sources().stream().skip(this.table + 1).noneMatch((each) -> each.join().keepsRight())) {
			for (Condition condition : laterFilters(this.table)) {
				Expression test = condition.test();
				if (test != null && condition.tables().size() == 1 && isHarmless(test)) {
					tests.add(test);
				}
			}
		}
		return tests;
	}

	/**
	 * Only as the condition of a CASE does IN take NULL for false. Elsewhere the engine
	 * would read all rows of its query to tell them apart.
	 */
	private String isAlone(String leftSide) throws SQLException {
		StringJoiner right = new StringJoiner(", ", "(", ")");
		StringJoiner left = new StringJoiner(", ", "SELECT ", " FROM ");
		for (Match match : this.matches) {
			right.add(match.right().form());
			left.add(match.left().form());
		}
		List<String> tests = translate(this.ofRight);
		tests.add(right + " IN (" + left + leftSide
				+ (this.ofLeft.isEmpty() ? "" : " WHERE " + String.join(" AND ", translate(this.ofLeft))) + ")");
		return "CASE WHEN " + String.join(" AND ", tests) + " THEN 0 ELSE 1 END";
	}

	private List<String> translate(List<Expression> tests) throws SQLException {
		List<String> sql = new ArrayList<>();
		for (Expression test : tests) {
			sql.add("(" + new Expressions(this.context, this.scope).filter(test) + ")");
		}
		return sql;
	}

}
