package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * A part of a query or write that only other databases parse, and that is no expression.
 */
public sealed interface DialectClause extends Spelling {

	/**
	 * Words that say what holds anyway, such as the DISTINCT of {@code UNION DISTINCT}.
	 */
	record Redundant(Place place) implements DialectClause {
	}

	/**
	 * OVERRIDING SYSTEM VALUE, which only concerns the driver.
	 */
	record Overriding(Place place) implements DialectClause {

		/**
		 * What takes its place in the spelling of SQLite.
		 */
		public static final String COMMENT = "/* overriding system value */";

	}

	/**
	 * The last token of a result column that has no alias and a foreign expression.
	 */
	record Unnamed(Place place, String label) implements DialectClause {
	}

	/**
	 * Parentheses around a part of a query. They are needless if the query means the same
	 * without them.
	 */
	record Parentheses(Place place, Query query, boolean needless) implements DialectClause {
	}

	/**
	 * A query in FROM whose alias has names for its columns.
	 */
	record NamedColumns(Place place, Query query, String alias, List<String> columns) implements DialectClause {
	}

	/**
	 * {@code generate_series} in FROM, or without an alias as the only item of a SELECT.
	 */
	record Series(Place place, List<Expression> arguments, @Nullable String alias,
			String column) implements DialectClause {
	}

	/**
	 * {@code unnest} in FROM, or without an alias as the only item of a SELECT.
	 */
	record Unnest(Place place, DialectExpression.Array array, @Nullable String alias,
			String column) implements DialectClause {
	}

	/**
	 * A function in FROM that returns the members of an array or of JSON, with the names
	 * for its columns.
	 */
	record Members(Place place, String function, Expression argument, boolean numbered, String alias,
			List<String> columns) implements DialectClause {

		private static final Pattern FUNCTIONS = Pattern
			.compile("UNNEST|JSONB_EACH|JSONB?_(ARRAY_ELEMENTS(_TEXT)?|OBJECT_KEYS|EACH_TEXT)");

		/**
		 * Return whether a name in upper case is that of such a function.
		 */
		public static boolean isFunction(String name) {
			return name.equals(DialectExpression.Series.RESPELLED)
					|| (name.startsWith("JSON") || name.startsWith("UNNEST")) && FUNCTIONS.matcher(name).matches();
		}

	}

	/**
	 * A query or series in FROM that can use the tables before it. The rows are the query
	 * in its parentheses, the series with its alias, or a scalar call, which is a series
	 * of one row.
	 */
	record Lateral(Place place, Place rows, boolean series, boolean scalar, String alias,
			List<String> columns) implements DialectClause {
	}

	/**
	 * A SELECT with DISTINCT ON and its ORDER BY. The rest is the text from its FROM to
	 * the ORDER BY.
	 */
	record DistinctOn(Place place, Query.Select select, List<Expression> keys, Place rest, List<Expression> order,
			boolean readsCommonTable) implements DialectClause {

		/**
		 * The alias of the numbered rows in the rewrite of a query with a star.
		 */
		public static final String ROWS = "dqlite_distinct";

		/**
		 * The column with the number. A star of {@link #ROWS} ends before it.
		 */
		public static final String NUMBER = "dqlite_number";

	}

	/**
	 * LIMIT ALL, or an OFFSET that follows no LIMIT.
	 */
	record Limit(Place place, @Nullable Expression count, @Nullable Expression offset) implements DialectClause {
	}

	/**
	 * MySQL's VALUE in place of VALUES.
	 */
	record Value(Place place) implements DialectClause {
	}

	/**
	 * USING of a DELETE. The tables are followed by their condition.
	 */
	record DeleteUsing(Place place, Place tables) implements DialectClause {
	}

	/**
	 * The rest of MySQL's {@code DELETE a FROM t a JOIN …}. The tables are followed by
	 * their condition.
	 */
	record DeleteJoined(Place place, Query.Source target, String name, Place tables) implements DialectClause {
	}

	/**
	 * The rest of MySQL's UPDATE with inner joins, which changes only its first table.
	 */
	record UpdateJoined(Place place, @Nullable String alias, List<Place> tables, List<Expression> conditions,
			List<Statement.Assignment> assignments) implements DialectClause {
	}

	/**
	 * MySQL's UPDATE with a left join, from its table on. The joins begin with that
	 * table.
	 */
	record UpdateOuterJoined(Place place, Place table, String name, Place joins, List<Statement.Assignment> assignments,
			@Nullable Expression where) implements DialectClause {
	}

	/**
	 * MySQL's {@code SET a = 1} as the row of an INSERT.
	 */
	record AssignedRow(Place place, List<Statement.Assignment> assignments) implements DialectClause {
	}

	/**
	 * The last token of a query that ends with its FROM. SQLite would take the ON of a
	 * conflict for that of a join.
	 */
	record OpenJoin(Place place) implements DialectClause {
	}

	/**
	 * The last token of the rows of INSERT IGNORE.
	 */
	record IgnoredDuplicates(Place place) implements DialectClause {
	}

	/**
	 * ON CONSTRAINT as the target of a conflict.
	 */
	record OnConstraint(Place place, Query.Source table, String name) implements DialectClause {
	}

	/**
	 * MySQL's ON DUPLICATE KEY UPDATE, with the alias of the new row.
	 */
	record DuplicateKey(Place place, @Nullable String alias,
			List<Statement.Assignment> assignments) implements DialectClause {
	}

	/**
	 * H2's {@code MERGE INTO t KEY (id) VALUES …}. The place is that of its first two
	 * words, and the end is its last token. The table decides on a list that is empty.
	 */
	record MergeByKey(Place place, Query.Source table, List<String> columns, List<String> key,
			Place end) implements DialectClause {
	}

	/**
	 * A standard MERGE that only inserts the missing rows.
	 */
	record MergeMissing(Place place, Query.Source table, String alias, Place source, Expression matches,
			List<String> columns, Expression.Group row) implements DialectClause {
	}

	/**
	 * {@code FETCH … WITH TIES} with its OFFSET. The rows are the text of the query
	 * between WITH and ORDER BY, and the select is its only part, unless that has
	 * DISTINCT.
	 */
	record WithTies(Place place, Place rows, Query.@Nullable Select select, List<Expression> order,
			@Nullable Expression count, @Nullable Expression offset) implements DialectClause {
	}

	/**
	 * {@code GROUP BY ()}, and whether HAVING follows.
	 */
	record OneGroup(Place place, boolean filtered) implements DialectClause {
	}

}
