package io.github.dqlite4j.jdbc.internal.translation;

import java.sql.SQLException;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.syntax.ForeignClause;
import io.github.dqlite4j.jdbc.internal.syntax.Spelling;
import io.github.dqlite4j.jdbc.internal.syntax.Unsupported;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Writes the parts of queries that only other databases have.
 */
final class RespelledQueries {

	private static final Pattern STEP = Pattern.compile("(?:pg_cast\\(|CAST\\()?'?\\s*+(-?)\\s*+0*+\\.?0*+[1-9][^-]*+",
			Pattern.CASE_INSENSITIVE);

	private final Respelling text;

	private final RespelledExpressions expressions;

	RespelledQueries(Respelling text, RespelledExpressions expressions) {
		this.text = text;
		this.expressions = expressions;
	}

	/**
	 * Replace a spelling, and return whether it is a part of a query.
	 */
	boolean put(Spelling spelling) throws SQLException {
		if (spelling instanceof ForeignClause.Unnamed item) {
			this.text.append(item.place(), " AS " + Quoting.identifier(item.label()));
			return true;
		}
		String sql = of(spelling);
		if (sql != null) {
			this.text.put(spelling.place(), sql);
		}
		return sql != null;
	}

	private @Nullable String of(Spelling spelling) throws SQLException {
		if (spelling instanceof ForeignClause.Parentheses part) {
			String query = this.text.of(part.query().place());
			return part.needless() ? query : "SELECT * FROM (" + query + ") WHERE true";
		}
		if (spelling instanceof ForeignClause.NamedColumns named) {
			return "(WITH dqlite_named(" + Respelling.list(named.columns()) + ") AS ("
					+ this.text.of(named.query().place()) + ") SELECT * FROM dqlite_named) AS "
					+ Quoting.identifier(named.alias());
		}
		if (spelling instanceof ForeignClause.Series series) {
			String alias = series.alias();
			return (alias != null) ? series(series) + " AS " + Quoting.identifier(alias)
					: "* FROM " + series(series) + " WHERE true";
		}
		if (spelling instanceof ForeignClause.Unnest unnest) {
			return unnest(unnest);
		}
		if (spelling instanceof ForeignClause.Members members) {
			return Members.respelled(members, this.text.of(members.argument()));
		}
		if (spelling instanceof ForeignClause.DistinctOn select) {
			return new DistinctOn(this.text, select).sql();
		}
		if (spelling instanceof ForeignClause.Limit limit) {
			return "LIMIT " + ((limit.count() != null) ? this.text.of(limit.count()) : "-1")
					+ ((limit.offset() != null) ? " OFFSET " + this.text.of(limit.offset()) : "");
		}
		return (spelling instanceof ForeignClause.Value) ? "VALUES"
				: (spelling instanceof ForeignClause.Redundant) ? "" : null;
	}

	private String unnest(ForeignClause.Unnest unnest) throws SQLException {
		List<String> items = this.expressions.items(unnest.array());
		String rows = "column1 AS " + Quoting.identifier(unnest.column()) + " FROM " + (items.isEmpty()
				? "(SELECT NULL AS column1 WHERE false)" : "(VALUES (" + String.join("), (", items) + "))");
		String alias = unnest.alias();
		return (alias != null) ? "(SELECT " + rows + ") AS " + Quoting.identifier(alias) : rows + " WHERE true";
	}

	private String series(ForeignClause.Series series) throws SQLException {
		List<Expression> arguments = series.arguments();
		String first = "(" + this.text.of(arguments.get(0)) + ")";
		String step = (arguments.size() == 3) ? this.text.of(arguments.get(2)).strip() : "1";
		Matcher literal = STEP.matcher(step);
		if (!literal.matches()) {
			throw Unsupported.of("generate_series with the step " + arguments.get(2).place().text(),
					"Write the step as a literal that is not zero");
		}
		String end = (literal.group(1).isEmpty() ? " <= (" : " >= (") + this.text.of(arguments.get(1)) + ")";
		// a date becomes a timestamp by adding an interval
		String start = first + " + 0 * (" + step + ")";
		String next = "dqlite_item + (" + step + ")";
		return "(WITH RECURSIVE dqlite_series(dqlite_item) AS (SELECT " + start + " WHERE " + start + end
				+ " UNION ALL SELECT " + next + " FROM dqlite_series WHERE " + next + end + ") SELECT dqlite_item AS "
				+ Quoting.identifier(series.column()) + " FROM dqlite_series)";
	}

}
