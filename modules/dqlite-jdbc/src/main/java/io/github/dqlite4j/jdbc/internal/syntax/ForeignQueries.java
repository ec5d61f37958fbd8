package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Respells the parts of queries that only other databases parse.
 */
final class ForeignQueries {

	private static final Pattern STEP = Pattern.compile("(?:pg_cast\\(|CAST\\()?'?\\s*+(-?)\\s*+0*+\\.?0*+[1-9][^-]*+",
			Pattern.CASE_INSENSITIVE);

	private final Cursor cursor;

	ForeignQueries(Cursor cursor) {
		this.cursor = cursor;
	}

	/**
	 * Keep the name that PostgreSQL gives a result column, whose expression was read
	 * last.
	 */
	void label(Expression expression) {
		String label = ForeignExpressions.label(expression);
		if (this.cursor.hasRespelled(expression.place()) && !label.isEmpty()) {
			this.cursor.append(" AS " + Quoting.identifier(label));
		}
	}

	/**
	 * Replace the parentheses around a part of a query, which were read last.
	 * @param alone whether the part is all of its query
	 * @return a stand-in for the part
	 */
	Query.Part unwrap(int start, Query query, boolean alone) throws SQLException {
		boolean simple = query.with().isEmpty() && query.parts().size() == 1 && query.order().isEmpty()
				&& query.limit().isEmpty() && !query.place().text().startsWith("(");
		String text = this.cursor.text(query.place());
		this.cursor.respell(start, (alone || simple) ? text : "SELECT * FROM (" + text + ") WHERE true");
		return (query.order().isEmpty() && query.limit().isEmpty() && (alone || simple))
				? query.parts().get(query.parts().size() - 1) : new Query.Values(List.of());
	}

	/**
	 * Read the names that follow the alias of a query.
	 */
	void nameColumns(int start, Query query, String alias) throws SQLException {
		String names = list(this.cursor.names());
		this.cursor.respell(start, "(WITH dqlite_named(" + names + ") AS (" + this.cursor.text(query.place())
				+ ") SELECT * FROM dqlite_named) AS " + Quoting.identifier(alias));
	}

	static String list(List<String> names) {
		return names.stream().map(Quoting::identifier).collect(Collectors.joining(", "));
	}

	/**
	 * Read the name of the column of {@code generate_series} in FROM, and replace the
	 * call.
	 */
	void series(int start, List<Expression> arguments, String alias) throws SQLException {
		List<String> names = this.cursor.names();
		this.cursor.respell(start,
				series(arguments, names.isEmpty() ? alias : names.get(0)) + " AS " + Quoting.identifier(alias));
	}

	/**
	 * Read {@code unnest} of an array in FROM, with its alias.
	 * @return a stand-in
	 */
	Query.Source unnest(ForeignExpressions expressions) throws SQLException {
		int start = this.cursor.start();
		String rows = unnested(expressions);
		String alias = Objects.requireNonNullElse(this.cursor.alias(), "unnest");
		List<String> names = this.cursor.names();
		Place place = this.cursor.respell(start,
				"(SELECT column1 AS " + Quoting.identifier(names.isEmpty() ? alias : names.get(0)) + " FROM " + rows
						+ ") AS " + Quoting.identifier(alias));
		return new Query.Source(place, null, alias, null, null, null, null, Query.Join.NONE);
	}

	/**
	 * Read {@code unnest} of an array as the only item of a SELECT without FROM.
	 * @return a stand-in
	 */
	Query.Part selectUnnest(ForeignExpressions expressions) throws SQLException {
		int start = this.cursor.start();
		String rows = unnested(expressions);
		String name = Objects.requireNonNullElse(this.cursor.alias(), "unnest");
		if (this.cursor.is(0, ',') || this.cursor.is(0, "FROM")) {
			throw this.cursor.unsupported("unnest beside other columns or tables", "Put it into FROM");
		}
		this.cursor.respell(start, "column1 AS " + Quoting.identifier(name) + " FROM " + rows + " WHERE true");
		return new Query.Values(List.of());
	}

	private String unnested(ForeignExpressions expressions) throws SQLException {
		this.cursor.take();
		this.cursor.expect('(');
		List<String> items = expressions.array();
		this.cursor.expect(')');
		return items.isEmpty() ? "(SELECT NULL AS column1 WHERE false)"
				: "(VALUES (" + String.join("), (", items) + "))";
	}

	/**
	 * Replace {@code generate_series} as the only item of a SELECT without FROM.
	 */
	void series(Query.Item item) throws SQLException {
		if (item.expression() instanceof Expression.Call call && call.name().equals("GENERATE_SERIES")) {
			this.cursor.respell(item.place().start(),
					"* FROM " + series(call.arguments(), Objects.requireNonNullElse(item.name(), "generate_series"))
							+ " WHERE true");
		}
	}

	private String series(List<Expression> arguments, String column) throws SQLException {
		Cursor.require(arguments.size() == 2 || arguments.size() == 3);
		String first = "(" + this.cursor.text(arguments.get(0)) + ")";
		String step = (arguments.size() == 3) ? this.cursor.text(arguments.get(2)).strip() : "1";
		Matcher literal = STEP.matcher(step);
		if (!literal.matches()) {
			throw this.cursor.unsupported("generate_series with the step " + step,
					"Write the step as a literal that is not zero");
		}
		String end = (literal.group(1).isEmpty() ? " <= (" : " >= (") + this.cursor.text(arguments.get(1)) + ")";
		// a date becomes a timestamp by adding an interval
		String start = first + " + 0 * (" + step + ")";
		String next = "dqlite_item + (" + step + ")";
		return "(WITH RECURSIVE dqlite_series(dqlite_item) AS (SELECT " + start + " WHERE " + start + end
				+ " UNION ALL SELECT " + next + " FROM dqlite_series WHERE " + next + end + ") SELECT dqlite_item AS "
				+ Quoting.identifier(column) + " FROM dqlite_series)";
	}

}
