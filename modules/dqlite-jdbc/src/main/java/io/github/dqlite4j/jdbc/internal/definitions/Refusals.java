package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.sql.ForeignSql;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Creates the errors for definitions. Nothing has changed when one is thrown.
 */
final class Refusals {

	private static final int SHOWN = 60;

	private Refusals() {
	}

	/**
	 * Return the error for a construct that has no equivalent.
	 * @param construct its name, or its text
	 * @param remedy what to write instead
	 */
	static SQLException unsupported(String construct, String remedy) {
		return SqlExceptions.syntax(construct + " is not supported. " + ForeignSql.PREFIX + remedy, "42000");
	}

	/**
	 * Return the error for a token that can't follow.
	 */
	static SQLException unexpected(SqlTokens tokens, String statement) {
		return SqlExceptions.syntax(tokens.isAtEnd() ? statement + " is incomplete"
				: statement + " can't continue with " + shown(tokens.takeRest()), "42601");
	}

	static void requireEnd(SqlTokens tokens, String statement) throws SQLException {
		if (!tokens.isAtEnd()) {
			throw unexpected(tokens, statement);
		}
	}

	/**
	 * Take a name that must follow.
	 */
	static String requireName(SqlTokens tokens, String statement) throws SQLException {
		String name = tokens.takeQualifiedName();
		if (name.isEmpty()) {
			throw unexpected(tokens, statement);
		}
		return name;
	}

	/**
	 * Return the beginning of a text for a message.
	 */
	static String shown(String text) {
		String line = text.strip().replaceAll("\\s+", " ");
		return "'" + ((line.length() > SHOWN) ? line.substring(0, SHOWN) + "…" : line) + "'";
	}

}
