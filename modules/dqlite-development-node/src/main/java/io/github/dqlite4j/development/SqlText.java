package io.github.dqlite4j.development;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Examines SQL before SQLite compiles it. This is necessary because settings take effect
 * during compilation, and because SQLite's JDBC driver ignores everything after the first
 * statement.
 */
final class SqlText {

	/** The longest beginning to examine: EXPLAIN QUERY PLAN PRAGMA schema.name=. */
	private static final int BEGINNING = 8;

	private static final List<String> REFUSED = List.of("wal_checkpoint", "busy_timeout", "read_uncommitted",
			"locking_mode");

	private static final List<String> READ_ONLY = List.of("journal_mode", "page_size", "wal_autocheckpoint",
			"synchronous");

	private static final int SHOWN = 250;

	private SqlText() {
	}

	/**
	 * Remove whitespace, comments and semicolons from the beginning of a text. Returns an
	 * empty text if there is no statement.
	 */
	static String skipEmpty(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		while (tokens.is(';')) {
			tokens.next();
		}
		return sql.substring(tokens.start());
	}

	/**
	 * Return the beginning of a statement, without its comments and with a question mark
	 * for each value.
	 */
	static String withoutValues(String sql) {
		StringBuilder text = new StringBuilder();
		SqlTokens tokens = new SqlTokens(sql);
		while (text.length() < SHOWN && !tokens.isAtEnd()) {
			boolean value = tokens.type() == SqlToken.Type.LITERAL || tokens.type() == SqlToken.Type.NUMBER;
			text.append((tokens.previousEnd() < tokens.start() && !text.isEmpty()) ? " " : "")
				.append(value ? "?" : tokens.text());
			tokens.next();
		}
		return text.substring(0, Math.min(text.length(), SHOWN)).strip();
	}

	/**
	 * Return whether the engine rejects a statement for all clients, because it changes a
	 * setting on which the engine relies, or attaches a database.
	 */
	static boolean isForbidden(String sql) {
		List<String> beginning = new ArrayList<>();
		for (SqlTokens tokens = new SqlTokens(sql); beginning.size() < BEGINNING && !tokens.isAtEnd(); tokens.next()) {
			beginning.add(tokens.name(tokens.position()).toLowerCase(Locale.ROOT));
		}
		List<String> words = beginning.stream().dropWhile(List.of("explain", "query", "plan")::contains).toList();
		if (words.isEmpty() || !words.get(0).equals("pragma")) {
			return !words.isEmpty() && words.get(0).equals("attach");
		}
		int name = (words.size() > 2 && words.get(2).equals(".")) ? 3 : 1;
		return words.size() > name && (REFUSED.contains(words.get(name))
				|| READ_ONLY.contains(words.get(name)) && words.size() > name + 1 && !words.get(name + 1).equals(";"));
	}

}
