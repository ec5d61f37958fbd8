package io.github.dqlite4j.jdbc.internal.definitions;

import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * Reads the parentheses and casts that other databases put around a simple value.
 */
final class Casts {

	private Casts() {
	}

	/**
	 * Skip casts such as {@code ::character varying}.
	 * @return their types
	 */
	static List<ColumnType> skip(SqlTokens tokens) {
		List<ColumnType> types = new ArrayList<>();
		while (tokens.skip(':')) {
			tokens.skip(':');
			types.add(ColumnType.take(tokens));
		}
		return types;
	}

	/**
	 * Return an expression without the parentheses around all of it.
	 */
	static String withoutParentheses(String expression) {
		SqlTokens tokens = new SqlTokens(expression);
		int opening = 0;
		while (tokens.skip('(')) {
			opening++;
		}
		// pairs that close before the end are a part of the expression
		List<SqlToken> all = SqlTokens.all(expression);
		int pairs = Math.min(opening, (all.size() - 1) / 2);
		int depth = opening;
		for (int i = opening; i < all.size(); i++) {
			depth += all.get(i).is('(') ? 1 : all.get(i).is(')') ? -1 : 0;
			if (depth < pairs && depth != all.size() - 1 - i || depth < pairs && !all.get(i).is(')')) {
				pairs = Math.max(depth, 0);
			}
		}
		return (pairs <= 0) ? expression.strip()
				: expression.substring(all.get(pairs).start(), all.get(all.size() - 1 - pairs).end());
	}

	/**
	 * Return the content of a text literal that may have casts, or {@code null} for any
	 * other expression.
	 */
	static @Nullable String text(String expression) {
		SqlTokens tokens = new SqlTokens(withoutParentheses(expression));
		if (!tokens.text().startsWith("'")) {
			return null;
		}
		String text = tokens.takeName();
		skip(tokens);
		return tokens.isAtEnd() ? text : null;
	}

}
