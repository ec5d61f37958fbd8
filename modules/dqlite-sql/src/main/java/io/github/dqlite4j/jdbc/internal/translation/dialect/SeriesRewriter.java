package io.github.dqlite4j.jdbc.internal.translation.dialect;

import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.Place;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.internal.translation.model.Origin;

/**
 * Writes {@code generate_series} as a recursive query that adds the step until it passes
 * the end. {@code SeriesBounds} finds the arguments in it again.
 *
 * @param text the statement
 * @param arguments the start, the end, and perhaps the step
 */
record SeriesRewriter(DialectRewriter text, List<Expression> arguments) {

	private static final Pattern STEP = Pattern.compile("(?:pg_cast\\(|CAST\\()?'?\\s*+(-?)\\s*+0*+\\.?0*+[1-9][^-]*+",
			Pattern.CASE_INSENSITIVE);

	private static final Pattern NUMBER = Pattern.compile("[-+.\\deE\\s]*+");

	/**
	 * Return the query in parentheses.
	 */
	String query(String column) throws SQLException {
		String first = "(" + this.text.of(this.arguments.get(0)) + ")";
		String step = (this.arguments.size() == 3) ? step(this.arguments.get(2)) : "1";
		Matcher literal = STEP.matcher(step);
		if (!literal.matches()) {
			throw Unsupported.of("generate_series with the step " + this.arguments.get(2).place().text(),
					"Write the step as a literal that is not zero");
		}
		String end = (literal.group(1).isEmpty() ? " <= (" : " >= (") + this.text.of(this.arguments.get(1)) + ")";
		// a date becomes a timestamp by adding an interval
		String start = first + " + 0 * (" + step + ")";
		String next = "dqlite_item + (" + step + ")";
		return "(WITH RECURSIVE dqlite_series(dqlite_item) AS (SELECT " + start + " WHERE " + start + end
				+ " UNION ALL SELECT " + next + " FROM dqlite_series WHERE " + next + end + ") SELECT dqlite_item AS "
				+ Quoting.identifier(column) + " FROM dqlite_series)";
	}

	/**
	 * Return the call for a select list. An aggregate would belong to the recursive query
	 * there, and a random end would change with each step.
	 */
	String call() throws SQLException {
		for (Expression argument : this.arguments) {
			Expression tree = StatementParser.expression(this.text.of(argument));
			if (tree != null && Origin.isBoundToRows(tree)) {
				throw Unsupported.of("generate_series of an aggregate, a window or a random value", "Select "
						+ Place.shown(argument.place().text()) + " in a subquery of FROM, and use that column");
			}
		}
		return DialectExpression.Series.RESPELLED + "(" + query("generate_series") + ")";
	}

	private String step(Expression step) throws SQLException {
		String sql = this.text.of(step).strip();
		boolean interval = step instanceof Expression.Literal literal && literal.kind() == Expression.Literal.Kind.TEXT
				&& !NUMBER.matcher(literal.value()).matches();
		return interval ? "pg_cast(" + sql + ", 'interval')" : sql;
	}

}
