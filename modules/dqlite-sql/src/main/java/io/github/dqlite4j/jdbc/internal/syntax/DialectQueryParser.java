package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import org.jspecify.annotations.Nullable;

/**
 * Parses the parts of queries that only other databases have.
 */
final class DialectQueryParser {

	/**
	 * The functions with one value that can stand in FROM.
	 */
	private static final Set<String> SCALARS = Set.of("REGEXP_MATCH", "REGEXP_SPLIT_TO_ARRAY", "STRING_TO_ARRAY",
			"PG_ADVISORY_XACT_LOCK", "PG_ADVISORY_XACT_LOCK_SHARED");

	private final Cursor cursor;

	DialectQueryParser(Cursor cursor) {
		this.cursor = cursor;
	}

	/**
	 * Note the name that PostgreSQL gives a result column, whose expression was read
	 * last.
	 */
	void label(Expression expression) {
		String label = DialectExpression.label(expression);
		if (this.cursor.hasForeign(expression.place()) && !label.isEmpty()) {
			this.cursor.foreign(new DialectClause.Unnamed(this.cursor.previous(), label));
		}
	}

	/**
	 * Note the parentheses around a part of a query, which were read last.
	 * @param start the index of the opening one
	 * @param query what they enclose
	 * @param alone whether the query around them has nothing else
	 * @return the part with which the query around them ends
	 */
	Query.Part parentheses(int start, Query query, boolean alone) {
		boolean unsorted = query.order().isEmpty() && query.limit().isEmpty();
		boolean needless = alone || unsorted && query.with().isEmpty() && query.parts().size() == 1
				&& !query.place().text().startsWith("(");
		this.cursor.foreign(new DialectClause.Parentheses(this.cursor.since(start), query, needless));
		return (unsorted && needless) ? query.parts().get(query.parts().size() - 1) : new Query.Values(List.of());
	}

	/**
	 * Read the names that follow the alias of a query.
	 */
	void nameColumns(int start, Query query, String alias) {
		List<String> names = this.cursor.labels();
		this.cursor.foreign(new DialectClause.NamedColumns(this.cursor.since(start), query, alias, names));
	}

	/**
	 * Read the name of the column of {@code generate_series} in FROM.
	 */
	void series(int start, List<Expression> arguments, String alias) {
		List<String> names = this.cursor.labels();
		series(start, arguments, alias, names.isEmpty() ? alias : names.get(0));
	}

	/**
	 * Note the only item of a SELECT without FROM, if it is {@code generate_series}.
	 */
	void series(Query.Item item) {
		if (item.expression() instanceof DialectExpression.Series call) {
			this.cursor.withdraw(call);
			series(item.place().start(), call.arguments(), null,
					(item.name() != null) ? ColumnLabels.of(item) : "generate_series");
		}
	}

	private void series(int start, List<Expression> arguments, @Nullable String alias, String column) {
		Cursor.require(arguments.size() == 2 || arguments.size() == 3);
		this.cursor.foreign(new DialectClause.Series(this.cursor.since(start), arguments, alias, column));
	}

	/**
	 * Read {@code unnest} of an array in FROM, with its alias.
	 */
	Query.Source unnest(DialectExpressionParser expressions) throws SQLException {
		int start = this.cursor.start();
		DialectExpression.Array array = unnested(expressions);
		String alias = this.cursor.aliasAsLabel("unnest");
		List<String> names = this.cursor.labels();
		Place place = this.cursor.since(start);
		this.cursor.foreign(new DialectClause.Unnest(place, array, alias, names.isEmpty() ? alias : names.get(0)));
		return new Query.Source(place, null, alias, null, null, null, null, Query.Join.NONE);
	}

	/**
	 * Read {@code unnest} of an array as the only item of a SELECT without FROM.
	 */
	Query.Part selectUnnest(DialectExpressionParser expressions) throws SQLException {
		int start = this.cursor.start();
		DialectExpression.Array array = unnested(expressions);
		String name = this.cursor.aliasAsLabel("unnest");

		this.cursor.foreign(new DialectClause.Unnest(this.cursor.since(start), array, null, name));
		return new Query.Values(List.of());
	}

	private DialectExpression.Array unnested(DialectExpressionParser expressions) throws SQLException {
		this.cursor.take();
		this.cursor.expect('(');
		DialectExpression.Array array = expressions.array();
		this.cursor.expect(')');
		return array;
	}

	/**
	 * Return whether {@code unnest} of listed items follows, with nothing but an alias in
	 * its SELECT.
	 */
	boolean isAtOnlyUnnest(DialectExpressionParser expressions) {
		if (!this.cursor.is(0, "UNNEST") || !this.cursor.is(1, '(') || !expressions.isAtItems(2)) {
			return false;
		}
		int next = 1 + this.cursor.length(1);
		next += this.cursor.is(next, "AS") ? 2 : this.cursor.isName(next) ? 1 : 0;
		return !this.cursor.is(next, "FROM") && !this.cursor.is(next, "WHERE")
				&& (!this.cursor.is(next, SqlToken.Type.SYMBOL) || this.cursor.is(next, ')'));
	}

	/**
	 * Read a function in FROM that returns the members of an array or of JSON, if one
	 * follows.
	 */
	Query.@Nullable Source members(ExpressionParser expressions) throws SQLException {
		Cursor.Mark before = this.cursor.mark();
		int start = this.cursor.start();
		boolean lateral = this.cursor.skip("LATERAL");
		String function = this.cursor.operator();
		if (this.cursor.readsDialects() && this.cursor.is(1, '(') && function.matches("JSONB?_TO_RECORDSET")) {
			throw Unsupported.of(function.toLowerCase(Locale.ROOT),
					"Write (SELECT (value ->> 'a')::int AS a, value ->> 'b' AS b FROM jsonb_array_elements(document)) AS x, "
							+ "behind LATERAL if the document is in an earlier table");
		}
		if (!this.cursor.readsDialects() || !this.cursor.is(1, '(') || !DialectClause.Members.isFunction(function)
				|| !lateral && isAtOtherForm(function, expressions)) {
			this.cursor.returnTo(before);
			return null;
		}
		String name = this.cursor.name().toLowerCase(Locale.ROOT);
		List<Expression> arguments = expressions.group().items();
		if (arguments.size() > 1) {
			throw Unsupported.of(name + " of several arrays", "Join one for each array by its WITH ORDINALITY");
		}
		boolean numbered = this.cursor.skip("WITH", "ORDINALITY");
		String alias = this.cursor.aliasAsLabel(name);
		List<String> columns = this.cursor.labels();
		Place place = this.cursor.since(start);
		this.cursor.foreign(new DialectClause.Members(place, name, arguments.get(0), numbered, alias, columns));
		return new Query.Source(place, null, alias, null, null, null, null, Query.Join.NONE);
	}

	/**
	 * Read a LATERAL query, series or scalar call, if one follows.
	 * @param before the tables before it
	 * @param join the words of its join
	 */
	Query.@Nullable Source lateral(QueryParser parser, ExpressionParser expressions, Query.From before,
			Set<String> join) throws SQLException {
		int word = this.cursor.is(0, "LATERAL") ? 1 : 0;
		boolean series = this.cursor.is(word, "GENERATE_SERIES") && this.cursor.is(word + 1, '(');
		boolean lateral = (word == 1) ? series || this.cursor.is(1, '(') : series && argumentsName(before);
		boolean scalar = this.cursor.is(word + 1, '(')
				&& SCALARS.stream().anyMatch((name) -> this.cursor.is(word, name));
		if (!lateral && !scalar || !this.cursor.readsDialects()) {
			return null;
		}
		int start = this.cursor.start();
		this.cursor.skip("LATERAL");
		int startOfRows = this.cursor.start();
		String alias = null;
		String unnamed = "dqlite_lateral" + start;
		if (scalar) {
			unnamed = this.cursor.name().toLowerCase(Locale.ROOT);
			expressions.group();
		}
		else if (series) {
			alias = Objects.requireNonNullElse(parser.table(true).alias(), "generate_series");
		}
		else {
			this.cursor.expect('(');
			parser.query();
			this.cursor.expect(')');
		}
		Place rows = this.cursor.since(startOfRows);
		alias = (alias != null) ? alias : this.cursor.aliasAsLabel(unnamed);
		List<String> columns = this.cursor.labels();
		if (join.contains("RIGHT") || join.contains("FULL")) {
			throw Unsupported.of("LATERAL behind RIGHT JOIN or FULL JOIN",
					"Write LEFT JOIN, or remove LATERAL if the query uses no earlier table");
		}
		Place place = this.cursor.since(start);
		this.cursor.foreign(new DialectClause.Lateral(place, rows, series || scalar, scalar, alias,
				(scalar && columns.isEmpty()) ? List.of(alias) : columns));
		return new Query.Source(place, null, alias, null, null, null, null, Query.Join.NONE);
	}

	/**
	 * Return whether the next call names one of some tables, as in
	 * {@code generate_series(1, t.a)}. A function then needs no LATERAL.
	 */
	private boolean argumentsName(Query.From from) {
		for (int ahead = 2; ahead < this.cursor.length(1) && !this.cursor.is(ahead, "SELECT"); ahead++) {
			String name = Objects.requireNonNull(this.cursor.peek(ahead)).name();
			if (this.cursor.is(ahead + 1, '.') && from.tables()
				.anyMatch((table) -> name.equalsIgnoreCase(Objects.requireNonNullElse(table.alias(), table.name())))) {
				return true;
			}
		}
		return false;
	}

	/**
	 * Listed items become VALUES, which can have any type. With a path,
	 * {@code jsonb_each} is SQLite's.
	 */
	private boolean isAtOtherForm(String function, ExpressionParser expressions) {
		int end = this.cursor.length(1);
		return function.equals("UNNEST") ? expressions.foreign().isAtItems(2) && !this.cursor.is(end + 1, "WITH")
				: function.equals("JSONB_EACH") && this.cursor.is(end - 2, ',');
	}

	/**
	 * Read {@code FETCH … WITH TIES}, if it follows. Any other FETCH is already a LIMIT.
	 */
	void withTies(ExpressionParser expressions, Place rows, List<Query.Part> parts, List<Expression> order)
			throws SQLException {
		if (!this.cursor.is(this.cursor.is(0, "OFFSET") ? this.cursor.length(1) + 2 : 0, "FETCH")) {
			return;
		}
		int start = this.cursor.start();
		Set<String> units = Set.of("ROW", "ROWS");
		Expression offset = this.cursor.skip("OFFSET") ? expressions.expression() : null;
		this.cursor.skipAny(units);
		int ahead = (this.cursor.is(2, "ROW") || this.cursor.is(2, "ROWS")) ? 3 : this.cursor.length(2) + 3;
		Cursor.require(this.cursor.isAt(ahead, "WITH", "TIES")
				&& (this.cursor.skip("FETCH", "FIRST") || this.cursor.skip("FETCH", "NEXT")));
		Expression count = this.cursor.isAny(units) ? null : expressions.expression();
		Cursor.require(this.cursor.skipAny(units) && this.cursor.skip("WITH", "TIES"));
		Query.Select select = (parts.size() == 1 && parts.get(0) instanceof Query.Select only && !only.distinct()
				&& !rows.text().startsWith("(")) ? only : null;
		this.cursor.foreign(new DialectClause.WithTies(this.cursor.since(start), rows, select, order, count, offset));
	}

	/**
	 * Read {@code GROUP BY ()}, if it follows.
	 */
	void oneGroup() {
		int start = this.cursor.start();
		if (this.cursor.is(2, '(') && this.cursor.is(3, ')') && !this.cursor.is(4, ',')
				&& this.cursor.skip("GROUP", "BY")) {
			this.cursor.skipOne();
			this.cursor.foreign(new DialectClause.OneGroup(this.cursor.since(start), this.cursor.is(0, "HAVING")));
		}
	}

	/**
	 * Refuse ROLLUP, CUBE or GROUPING SETS, if one follows in GROUP BY. The engine would
	 * take the first two for unknown functions.
	 */
	void refuseSubtotals() throws SQLException {
		String construct = this.cursor.isAt("GROUPING", "SETS") ? "GROUPING SETS"
				: this.cursor.isAt("WITH", "ROLLUP") ? "WITH ROLLUP"
						: (this.cursor.is(1, '(') && this.cursor.isAny(Set.of("ROLLUP", "CUBE")))
								? this.cursor.operator() : null;
		if (construct != null && this.cursor.readsDialects()) {
			throw new Doubt(construct + " is not supported", this.cursor.rest(), "write a query for each grouping: "
					+ "SELECT a, sum(n) FROM t GROUP BY a UNION ALL SELECT NULL, sum(n) FROM t")
				.refusal();
		}
	}

}
