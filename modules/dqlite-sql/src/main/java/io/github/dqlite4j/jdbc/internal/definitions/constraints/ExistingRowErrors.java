package io.github.dqlite4j.jdbc.internal.definitions.constraints;

import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.StoredExpression;

/**
 * The errors for rows that stand in the way of a change. They have the codes that the
 * engine has for such rows.
 */
public final class ExistingRowErrors {

	private static final int NOT_NULL = 1299;

	private static final int CHECK = 275;

	private static final int FOREIGN_KEY = 787;

	private ExistingRowErrors() {
	}

	public static SQLException hasNulls(String table, String column) {
		return new SQLIntegrityConstraintViolationException("NOT NULL constraint failed: " + table + "." + column
				+ " would be NULL in rows that the table has. Give them a value first, or the column a DEFAULT when it is added",
				SqlState.NOT_NULL_VIOLATION, NOT_NULL);
	}

	public static SQLException ofCheck(String table, String check) {
		return new SQLIntegrityConstraintViolationException("CHECK constraint failed: rows of " + table + " violate "
				+ StoredExpression.shown(check) + ". Change or delete them first", SqlState.CHECK_VIOLATION, CHECK);
	}

	public static SQLException ofForeignKey(String message) {
		return new SQLIntegrityConstraintViolationException("FOREIGN KEY constraint failed: " + message,
				SqlState.FOREIGN_KEY_VIOLATION, FOREIGN_KEY);
	}

	public static SQLException byRows(String table, SQLException ex) {
		return new SQLIntegrityConstraintViolationException(
				ViolatedConstraints.readable(String.valueOf(ex.getMessage())) + ". The rows of " + table
						+ " do not fit the change, which was not made. Change or delete them first",
				ex.getSQLState(), ex.getErrorCode(), ex);
	}

}
