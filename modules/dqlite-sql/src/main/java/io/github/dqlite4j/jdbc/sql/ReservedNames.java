package io.github.dqlite4j.jdbc.sql;

import java.util.Set;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * Quotes names that SQLite reserves and PostgreSQL does not, such as a table
 * {@code transaction} or a column {@code index}.
 */
final class ReservedNames {

	static final Set<String> COMMON = Set.of("INDEX", "TRANSACTION", "COMMIT");

	private static final Set<String> WITH_NAMES = Set.of("SELECT", "WITH", "INSERT", "REPLACE", "UPDATE", "DELETE",
			"CREATE", "ALTER", "DROP", "TRUNCATE", "ANALYZE");

	/**
	 * In a definition, INDEX is a name behind these words.
	 */
	private static final Set<String> BEFORE_NAME = Set.of("TABLE", "COLUMN", "REFERENCES", "TO", "ON", "VIEW", "EXISTS",
			"WHERE", "AND", "OR");

	private ReservedNames() {
	}

	/**
	 * Return a statement with quotes around INDEX, TRANSACTION and COMMIT where they are
	 * names.
	 */
	static String quote(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		if (!tokens.isAny(WITH_NAMES)) {
			return sql;
		}
		boolean inQuery = !tokens.isAny(Set.of("CREATE", "ALTER", "DROP"));
		// in the list of a table, INDEX can begin an index of MySQL
		int listDepth = listsColumns(sql) ? 1 : 0;
		StringBuilder quoted = new StringBuilder();
		int copied = 0;
		int depth = 0;
		boolean expectsName = false;
		boolean behindOn = false;
		for (; !tokens.isAtEnd(); tokens.next()) {
			inQuery |= tokens.isAt("SELECT") || tokens.isAt("BEGIN");
			boolean isName = tokens.isAt("INDEX") ? inQuery || expectsName || depth > listDepth
					: tokens.isAny(COMMON) && !(behindOn && isAtEndOfTransaction(tokens));
			if (isName) {
				quoted.append(sql, copied, tokens.start()).append(Quoting.identifier(tokens.text()));
				copied = tokens.start() + tokens.text().length();
			}
			depth += tokens.is('(') ? 1 : tokens.is(')') ? -1 : 0;
			expectsName = tokens.isAny(BEFORE_NAME) || tokens.is('.');
			behindOn = tokens.isAt("ON");
		}
		return quoted.append(sql, copied, sql.length()).toString();
	}

	private static boolean isAtEndOfTransaction(SqlTokens tokens) {
		return tokens.isAt("COMMIT", "DROP") || tokens.isAt("COMMIT", "DELETE") || tokens.isAt("COMMIT", "PRESERVE");
	}

	static boolean listsColumns(String sql) {
		SqlTokens tokens = new SqlTokens(sql);
		boolean creates = tokens.skip("CREATE");
		boolean table = false;
		for (; creates && !tokens.isAtEnd() && !tokens.is('(') && !tokens.isAt("AS"); tokens.next()) {
			table |= tokens.isAt("TABLE");
		}
		return table && tokens.is('(');
	}

}
