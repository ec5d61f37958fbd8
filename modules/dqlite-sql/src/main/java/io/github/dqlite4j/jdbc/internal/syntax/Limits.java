package io.github.dqlite4j.jdbc.internal.syntax;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.sql.SqlParser;

/**
 * The limits of a statement that is parsed. They bound the stack and the memory.
 */
public final class Limits {

	/**
	 * The depth of parentheses, calls and queries.
	 */
	public static final int NESTING = 400;

	/**
	 * The number of words, values and symbols.
	 */
	public static final int TOKENS = 2_000_000;

	/**
	 * The columns of a table or result. This is the engine's limit.
	 */
	public static final int COLUMNS = 2000;

	/**
	 * The tables after one FROM. This is the engine's limit.
	 */
	public static final int TABLES = 200;

	private static final int GROWTH = 100;

	private static final int SHORT_TEXT = 1_000_000;

	private Limits() {
	}

	/**
	 * Return the refusal of a statement.
	 * @param how what the statement does
	 * @return the exception
	 */
	public static SQLException exceeded(String how) {
		return SqlErrors.state("The statement is too complex: it " + how + ". Divide it, or begin it with "
				+ SqlParser.VERBATIM + " to run it by the rules of SQLite", SqlState.STATEMENT_TOO_COMPLEX);
	}

	/**
	 * Bound the stack of a walk through a tree and the views that it reads.
	 */
	public static void requireDepth(int depth, int most) throws SQLException {
		if (depth > most) {
			throw exceeded("has expressions, queries and views that are nested too deeply");
		}
	}

	/**
	 * Some rules repeat an operand, so a text could double with each level.
	 */
	public static void requireProportion(int length, String original) throws SQLException {
		if (length > SHORT_TEXT && length / GROWTH > original.length()) {
			throw exceeded("would become more than " + GROWTH + " times as long");
		}
	}

}
