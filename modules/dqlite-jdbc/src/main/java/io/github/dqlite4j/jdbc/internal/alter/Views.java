package io.github.dqlite4j.jdbc.internal.alter;

import java.util.Set;

import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * Finds the tables in the definition of a view.
 */
final class Views {

	private static final Set<String> BEFORE_TABLES = Set.of("FROM", "JOIN");

	private static final Set<String> BEHIND_TABLES = Set.of("SELECT", "WHERE", "GROUP", "ORDER", "LIMIT", "WINDOW",
			"HAVING", "VALUES");

	private Views() {
	}

	/**
	 * Return whether a name stands where a table does. A column may have the same name.
	 */
	static boolean selectsFrom(String view, String table) {
		return selectsFrom(new SqlTokens(view), table, false);
	}

	/**
	 * Read up to the end, or the parenthesis that closes this level.
	 */
	private static boolean selectsFrom(SqlTokens tokens, String table, boolean startsWithTable) {
		boolean amongTables = startsWithTable;
		boolean atTable = startsWithTable;
		while (!tokens.isAtEnd() && !tokens.skip(')')) {
			boolean wasAtTable = atTable;
			atTable = false;
			if (tokens.skip('(')) {
				if (selectsFrom(tokens, table, wasAtTable)) {
					return true;
				}
			}
			else if (tokens.skipAny(BEHIND_TABLES)) {
				amongTables = false;
			}
			else if (tokens.skipAny(BEFORE_TABLES) || amongTables && tokens.skip(',')) {
				amongTables = true;
				atTable = true;
			}
			else if (wasAtTable) {
				if (tokens.takeQualifiedName().equalsIgnoreCase(table)) {
					return true;
				}
			}
			else if (!tokens.skip("DISTINCT", "FROM")) {
				tokens.next();
			}
		}
		return false;
	}

}
