package io.github.dqlite4j.versions.internal.storage;

import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * The definition of a virtual table.
 *
 * @param name the name
 * @param sql the CREATE statement
 * @param content the table that it is the search index of, or {@code null}
 */
record VirtualTable(String name, String sql, @Nullable String content) {

	static VirtualTable parse(String name, String sql) {
		List<SqlToken> tokens = SqlTokens.all(sql);
		for (int i = 0; i + 2 < tokens.size(); i++) {
			if (is(tokens.get(i), "content") && is(tokens.get(i + 1), "=") && !is(tokens.get(i + 2), ",")
					&& !is(tokens.get(i + 2), ")") && !tokens.get(i + 2).name().isEmpty()) {
				return new VirtualTable(name, sql, tokens.get(i + 2).name());
			}
		}
		return new VirtualTable(name, sql, null);
	}

	/**
	 * Return the tables that the statements of a trigger write to.
	 */
	static List<String> writtenBy(String trigger) {
		List<SqlToken> tokens = SqlTokens.all(trigger);
		List<String> tables = new ArrayList<>();
		for (int i = 1; i + 3 < tokens.size(); i++) {
			SqlToken token = tokens.get(i);
			boolean begins = is(tokens.get(i - 1), "begin") || is(tokens.get(i - 1), ";");
			if (is(token, "into") || is(token, "from") && is(tokens.get(i - 1), "delete")) {
				tables.add(tokens.get(i + 1).name());
			}
			else if (begins && is(token, "update")) {
				tables.add(tokens.get(is(tokens.get(i + 1), "or") ? i + 3 : i + 1).name());
			}
		}
		return tables;
	}

	private static boolean is(SqlToken token, String text) {
		return token.text().equalsIgnoreCase(text);
	}

}
