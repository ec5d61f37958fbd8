package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * A refusal that has the SQLState of a violated constraint, but is ours and not the
 * engine's. Its message is complete, so a merge adds no explanation.
 */
public class RefusedChangeException extends SQLException {

	private static final long serialVersionUID = 1L;

	/**
	 * Create a refusal that no failure of the engine has led to.
	 */
	public RefusedChangeException(String message) {
		super(message, SqlState.INTEGRITY_CONSTRAINT_VIOLATION);
	}

	/**
	 * Explain a failure of the engine, and keep its codes.
	 */
	public RefusedChangeException(String message, SQLException cause) {
		super(message, cause.getSQLState(), cause.getErrorCode(), cause);
	}

}
