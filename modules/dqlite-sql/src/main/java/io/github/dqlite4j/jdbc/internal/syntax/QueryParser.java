package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.syntax.NameUse.Role;
import io.github.dqlite4j.jdbc.internal.syntax.Query.Source;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Parses queries, and the clauses that writes share with them.
 */
final class QueryParser {

	private static final Set<String> JOINS = Set.of("NATURAL", "LEFT", "RIGHT", "FULL", "INNER", "CROSS", "OUTER");

	private final Cursor cursor;

	private final ExpressionParser expressions;

	private final DialectQueryParser foreign;

	/**
	 * The part that was read last, if it has DISTINCT ON.
	 */
	private DialectClause.@Nullable DistinctOn distinctOn;

	QueryParser(Cursor cursor) {
		this.cursor = cursor;
		this.foreign = new DialectQueryParser(cursor);
		this.expressions = new ExpressionParser(cursor, this);
	}

	ExpressionParser expressions() {
		return this.expressions;
	}

	Query query() throws SQLException {
		int start = this.cursor.start();
		return query(start, with());
	}

	/**
	 * Read a query whose WITH has been read.
	 */
	Query query(int start, List<Query.CommonTable> with) throws SQLException {
		this.cursor.descend();
		int startOfRows = this.cursor.start();
		List<Query.Part> parts = new ArrayList<>(List.of(part(with.isEmpty())));
		DialectClause.DistinctOn first = takeDistinctOn();
		List<String> operators = new ArrayList<>();
		while (Set.of("UNION", "INTERSECT", "EXCEPT").contains(this.cursor.operator())) {
			operators.add(this.cursor.skip("UNION", "ALL") ? "UNION ALL"
					: this.cursor.take().text().toUpperCase(Locale.ROOT));
			if (this.cursor.is(0, "DISTINCT")) {
				this.cursor.foreign(new DialectClause.Redundant(this.cursor.since(this.cursor.take().start())));
			}
			parts.add(part(false));
			if (first != null || takeDistinctOn() != null) {
				throw this.cursor.unsupported("DISTINCT ON beside " + operators.get(0), "Put its query in parentheses");
			}
		}
		Place rows = this.cursor.since(startOfRows);
		List<Expression> order = this.expressions.order();
		if (first == null && !order.isEmpty()) {
			this.foreign.withTies(this.expressions, rows, parts, order);
		}
		if (first != null) {
			this.cursor.foreign(new DialectClause.DistinctOn(this.cursor.since(first.place().start()), first.select(),
					first.keys(), first.rest(), order, first.readsCommonTable()));
			parts.set(0, new Query.Values(List.of()));
		}
		Place sorted = this.cursor.since(startOfRows);
		List<Locking.Clause> locks = lockingClauses();
		int startOfLimit = this.cursor.start();
		List<Expression> limit = limit();
		Place limited = limit.isEmpty() ? sorted.behind() : this.cursor.since(startOfLimit);
		locks.addAll(lockingClauses());
		this.cursor.ascend();
		return new Query(this.cursor.since(start), with, parts, operators, order, limit,
				new Locking(locks, sorted, limited));
	}

	private List<Locking.Clause> lockingClauses() {
		List<Locking.Clause> clauses = new ArrayList<>();
		while (this.cursor.isAtLock()) {
			int start = this.cursor.take().start();
			String strength = this.cursor.skip("UPDATE") ? "UPDATE" : this.cursor.skip("SHARE") ? "SHARE"
					: this.cursor.skip("KEY", "SHARE") ? "KEY SHARE" : "NO KEY UPDATE";
			Cursor.require(!strength.startsWith("NO") || this.cursor.skip("NO", "KEY", "UPDATE"));
			List<String> tables = new ArrayList<>();
			for (boolean more = this.cursor.skip("OF"); more; more = this.cursor.skip(',')) {
				tables.add(this.cursor.name());
				// other databases name a column of the table
				while (this.cursor.skip('.')) {
					this.cursor.name();
				}
			}
			String policy = this.cursor.skip("NOWAIT") ? "NOWAIT"
					: this.cursor.skip("SKIP", "LOCKED") ? "SKIP LOCKED" : "WAIT";
			if (this.cursor.is(1, SqlToken.Type.NUMBER) && this.cursor.skip("WAIT")) {
				policy = this.cursor.take().text().matches("[0.]+") ? "NOWAIT" : policy;
			}
			clauses.add(new Locking.Clause(this.cursor.since(start), strength, tables, policy));
		}
		return clauses;
	}

	private DialectClause.@Nullable DistinctOn takeDistinctOn() {
		DialectClause.DistinctOn last = this.distinctOn;
		this.distinctOn = null;
		return last;
	}

	List<Expression> limit() throws SQLException {
		if (this.cursor.is(0, "LIMIT") && this.cursor.is(1, "ALL")) {
			int start = this.cursor.take().start();
			this.cursor.take();
			Place place = this.cursor.since(start);
			this.cursor.foreign(this.cursor.isAtOffset() ? new DialectClause.Redundant(place)
					: new DialectClause.Limit(place, null, null));
		}
		if (this.cursor.isAtOffset()) {
			int start = this.cursor.take().start();
			Expression offset = this.expressions.expression();
			Expression count = condition("LIMIT");
			this.cursor.foreign(new DialectClause.Limit(this.cursor.since(start), count, offset));
			return List.of(offset);
		}
		List<Expression> limit = this.cursor.skip("LIMIT") ? this.expressions.expressions() : List.of();
		return (!limit.isEmpty() && this.cursor.skip("OFFSET")) ? List.of(limit.get(0), this.expressions.expression())
				: limit;
	}

	List<Query.CommonTable> with() throws SQLException {
		List<Query.CommonTable> tables = new ArrayList<>();
		if (this.cursor.skip("WITH")) {
			this.cursor.descend();
			boolean recursive = this.cursor.skip("RECURSIVE");
			do {
				String name = this.cursor.name();
				this.cursor.note(Role.COMMON_TABLE);
				List<String> columns = this.cursor.labels();
				this.cursor.expect("AS");
				this.cursor.skip("NOT");
				this.cursor.skip("MATERIALIZED");
				this.cursor.expect('(');
				if (Set.of("INSERT", "UPDATE", "DELETE").contains(this.cursor.operator())) {
					throw this.cursor.unsupported(
							this.cursor.operator() + " inside WITH of a subquery, a definition or EXPLAIN",
							"Begin the statement with that WITH");
				}
				tables.add(new Query.CommonTable(name, columns, query(), recursive));
				this.cursor.expect(')');
			}
			while (this.cursor.skip(','));
			this.cursor.ascend();
		}
		return tables;
	}

	private Query.Part part(boolean first) throws SQLException {
		if (this.cursor.is(0, '(')) {
			int start = this.cursor.take().start();
			Query query = query();
			this.cursor.expect(')');
			boolean last = !this.cursor.continuesQuery(0);
			return this.foreign.parentheses(start, query, first && last);
		}
		if (this.cursor.is(0, "VALUE") && this.cursor.is(1, '(')) {
			this.cursor.foreign(new DialectClause.Value(this.cursor.since(this.cursor.take().start())));
			this.expressions.expressions();
			return new Query.Values(List.of());
		}
		if (this.cursor.skip("VALUES")) {
			List<Expression.Group> rows = new ArrayList<>();
			do {
				rows.add(this.expressions.group());
			}
			while (this.cursor.skip(','));
			return new Query.Values(rows);
		}
		int start = this.cursor.start();
		this.cursor.expect("SELECT");
		boolean distinct = !this.cursor.skip("ALL") && this.cursor.skip("DISTINCT");
		List<Expression> keys = (distinct && this.cursor.skip("ON")) ? this.expressions.group().items() : List.of();
		if (this.foreign.isAtOnlyUnnest(this.expressions.foreign())) {
			return this.foreign.selectUnnest(this.expressions.foreign());
		}
		List<Query.Item> items = items(keys.isEmpty());
		int rest = keys.isEmpty() ? start : this.cursor.start();
		if (items.size() == 1 && !this.cursor.is(0, "FROM") && !this.cursor.is(0, "WHERE")) {
			this.foreign.series(items.get(0));
		}
		Query.From from = from();
		Place behindFrom = this.cursor.previous().behind();
		Expression where = condition("WHERE");
		this.foreign.oneGroup();
		List<Expression> groups = this.cursor.skip("GROUP", "BY") ? groups() : List.of();
		Expression having = condition("HAVING");
		Query.Select select = new Query.Select(distinct, items, from, behindFrom, where, groups, having, windows());
		Cursor.require(keys.isEmpty() || !from.sources().isEmpty());
		this.distinctOn = keys.isEmpty() ? null
				: new DialectClause.DistinctOn(this.cursor.since(start), select, keys, this.cursor.since(rest),
						List.of(), from.tables().anyMatch((table) -> this.cursor.hasCommonTable(table.name())));
		return select;
	}

	private List<Expression> groups() throws SQLException {
		List<Expression> groups = new ArrayList<>();
		do {
			this.foreign.refuseSubtotals();
			groups.add(this.expressions.expression());
			this.foreign.refuseSubtotals();
		}
		while (this.cursor.skip(','));
		return groups;
	}

	@Nullable Expression condition(String word) throws SQLException {
		return this.cursor.skip(word) ? this.expressions.expression() : null;
	}

	private List<Expression.Window> windows() throws SQLException {
		List<Expression.Window> windows = new ArrayList<>();
		if (this.cursor.skip("WINDOW")) {
			do {
				this.cursor.name();
				this.cursor.expect("AS");
				windows.add(this.expressions.window());
			}
			while (this.cursor.skip(','));
		}
		return windows;
	}

	List<Query.Item> items() throws SQLException {
		return items(true);
	}

	private List<Query.Item> items(boolean labels) throws SQLException {
		List<Query.Item> items = new ArrayList<>();
		do {
			int start = this.cursor.start();
			String table = null;
			while (this.cursor.is(1, '.')
					&& (this.cursor.is(2, '*') || this.cursor.is(3, '.') && this.cursor.is(4, '*'))) {
				table = this.cursor.name();
				this.cursor.expect('.');
			}
			Expression expression = this.cursor.skip('*') ? null : this.expressions.expression();
			if (table != null) {
				this.cursor.note(Role.COLUMN);
			}
			String name = (expression != null) ? this.cursor.alias() : table;
			if (labels && expression != null && name == null) {
				this.foreign.label(this.cursor.reference(expression, true));
			}
			items.add(new Query.Item(this.cursor.since(start), expression, name));
		}
		while (this.cursor.skip(','));
		return items;
	}

	Query.From from() throws SQLException {
		return this.cursor.skip("FROM") ? tables() : Query.From.NONE;
	}

	/**
	 * Read tables and their joins.
	 */
	Query.From tables() throws SQLException {
		this.cursor.descend();
		Query.From from = new Query.From(new ArrayList<>(), new ArrayList<>());
		Set<String> words = Set.of();
		do {
			Source lateral = this.foreign.lateral(this, this.expressions, from, words);
			Source source = (lateral != null) ? lateral : source();
			if (!isAtConflict() && this.cursor.skip("ON")) {
				from.conditions().add(this.expressions.expression());
			}
			from.sources()
				.add(source.joined(new Query.Join(words, this.cursor.skip("USING") ? this.cursor.names() : List.of())));
			Cursor.require(from.tables().count() <= Limits.TABLES);
			words = joinWords();
		}
		while (!words.isEmpty() || this.cursor.skip(','));
		this.cursor.ascend();
		return from;
	}

	private boolean isAtConflict() {
		return this.cursor.is(1, "DUPLICATE") && this.cursor.is(2, "KEY") || this.cursor.is(1, "CONFLICT")
				&& (this.cursor.is(2, '(') || this.cursor.is(2, "DO") || this.cursor.is(2, "ON"));
	}

	private Set<String> joinWords() {
		Set<String> words = new HashSet<>();
		while (JOINS.contains(this.cursor.operator())) {
			words.add(this.cursor.operator());
			this.cursor.take();
		}
		if (!words.isEmpty() || this.cursor.is(0, "JOIN")) {
			this.cursor.expect("JOIN");
			words.add("JOIN");
		}
		return words;
	}

	Source source() throws SQLException {
		Source members = this.foreign.members(this.expressions);
		if (members != null) {
			return members;
		}
		Cursor.require(!this.cursor.is(0, "LATERAL")
				|| !this.cursor.is(1, '(') && !(this.cursor.isName(1) && this.cursor.is(2, '(')));
		if (!this.cursor.is(0, '(')) {
			return table(true);
		}
		int start = this.cursor.take().start();
		if (!this.cursor.isAtQuery(0)) {
			Query.From nested = tables();
			this.cursor.expect(')');
			return new Source(this.cursor.since(start), null, "", this.cursor.alias(), null, null, nested,
					Query.Join.NONE);
		}
		Query query = query();
		this.cursor.expect(')');
		Place place = this.cursor.since(start);
		String alias = this.cursor.alias();
		if (alias != null && this.cursor.is(0, '(')) {
			this.foreign.nameColumns(start, query, alias);
		}
		return new Source(place, null, "", alias, null, query, null, Query.Join.NONE);
	}

	/**
	 * Read the name of a table with its alias.
	 * @param mayBeFunction whether parentheses after the name are arguments
	 */
	Source table(boolean mayBeFunction) throws SQLException {
		int start = this.cursor.start();
		String schema = null;
		if (mayBeFunction && this.cursor.is(0, "UNNEST") && this.cursor.is(1, '(')) {
			return this.foreign.unnest(this.expressions.foreign());
		}
		String name = this.cursor.name();
		while (this.cursor.skip('.')) {
			schema = name;
			name = this.cursor.name();
		}
		this.cursor.table(name);
		List<Expression> arguments = null;
		if (mayBeFunction && this.cursor.skip('(')) {
			arguments = this.cursor.is(0, ')') ? List.of() : this.expressions.expressions();
			this.cursor.expect(')');
		}
		Place place = this.cursor.since(start);
		String alias = (mayBeFunction || this.cursor.is(0, "AS")) ? this.cursor.alias() : null;
		if (arguments != null && name.equalsIgnoreCase("generate_series")) {
			this.foreign.series(start, arguments,
					(alias != null) ? ColumnLabels.ofName(alias, this.cursor.previous()) : "generate_series");
		}
		if (!this.cursor.skip("NOT", "INDEXED") && this.cursor.skip("INDEXED", "BY")) {
			this.cursor.name();
		}
		return new Source(place, schema, name, alias, arguments, null, null, Query.Join.NONE);
	}

}
