package io.github.dqlite4j.jdbc.internal;

import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientException;
import java.sql.SQLSyntaxErrorException;

/**
 * Creates the exceptions for SQL and values that are refused before an engine sees them.
 * The driver's {@code SqlExceptions} adds those of engines and connections.
 */
public class SqlErrors {

	/**
	 * The vendor code of an error that a trigger or a block raises.
	 */
	public static final int RAISED = 1811;

	protected SqlErrors() {
	}

	/**
	 * Return the exception for RAISE EXCEPTION.
	 */
	public static SQLException raised(String message, String state) {
		return switch (state.substring(0, 2)) {
			case "22" -> new SQLDataException(message, state, RAISED);
			case "23" -> new SQLIntegrityConstraintViolationException(message, state, RAISED);
			default -> new SQLNonTransientException(message,
					state.equals(SqlState.FEATURE_NOT_SUPPORTED) ? SqlState.NOT_SUPPORTED : state, RAISED);
		};
	}

	/**
	 * Return the exception for a value that can't be sent, read or converted.
	 */
	public static SQLException data(String message, String state) {
		return new SQLDataException(message, state);
	}

	/**
	 * Return the exception for a statement that the driver rejects.
	 */
	public static SQLException syntax(String message, String state) {
		return new SQLSyntaxErrorException(message, state);
	}

	/**
	 * Return the exception for a call that is not allowed in the current state.
	 */
	public static SQLException state(String message, String state) {
		return new SQLNonTransientException(message, state);
	}

	/**
	 * Return the exception for an unsupported feature. Its SQLState is null, because
	 * connection pools close a connection after 0A000.
	 */
	public static SQLException unsupported(String what) {
		return new SQLFeatureNotSupportedException(what + " is not supported by the dqlite driver");
	}

	/**
	 * Return the start of a text, for a message.
	 */
	public static String shorten(String text) {
		return (text.length() > 100) ? text.substring(0, 100) + "…" : text;
	}

}
