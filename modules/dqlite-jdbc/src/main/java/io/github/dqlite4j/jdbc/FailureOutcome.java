package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;

import io.github.dqlite4j.jdbc.internal.SqlState;

/**
 * What an exception of this driver says about the failed transaction, or statement in
 * auto-commit mode. Code that repeats work asks here instead of listing SQLStates.
 */
public enum FailureOutcome {

	/**
	 * Not applied, because of another writer or a change of leader. Roll back and repeat
	 * it on the same connection.
	 */
	ROLLED_BACK,

	/**
	 * Not applied, because no leader was found, it had too many connections, or the
	 * connection was lost before a write. Repeat it on a new connection.
	 */
	DISCONNECTED,

	/**
	 * It may have been applied. Check the data before repeating it.
	 */
	IN_DOUBT,

	/**
	 * Any other failure, such as a wrong statement, a violated constraint, a timeout or a
	 * wrong certificate. Repeating it unchanged is not expected to help.
	 */
	REJECTED;

	/**
	 * Return the outcome of a failure.
	 * @param failure an exception of the driver, or one that has kept its SQLState and
	 * has it as its cause
	 * @return the outcome
	 */
	public static FailureOutcome of(SQLException failure) {
		return switch (String.valueOf(failure.getSQLState())) {
			case SqlState.SERIALIZATION_FAILURE, SqlState.DEADLOCK_DETECTED -> ROLLED_BACK;
			case SqlState.CONNECTION_FAILURE, SqlState.TOO_MANY_CONNECTIONS -> DISCONNECTED;
			case SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION -> isPermanent(failure) ? REJECTED : DISCONNECTED;
			case SqlState.TRANSACTION_RESOLUTION_UNKNOWN -> IN_DOUBT;
			// a statement in a transaction that has failed before
			case SqlState.IN_FAILED_SQL_TRANSACTION ->
				(failure.getCause() instanceof SQLException earlier) ? of(earlier) : REJECTED;
			default -> REJECTED;
		};
	}

	private static boolean isPermanent(SQLException failure) {
		return failure instanceof SQLNonTransientConnectionException
				|| failure.getCause() instanceof SQLException cause && isPermanent(cause);
	}

	/**
	 * Return whether nothing was applied and the cause may pass, so that repeating is
	 * both safe and useful.
	 * @return {@code true} for {@link #ROLLED_BACK} and {@link #DISCONNECTED}
	 */
	public boolean isNotApplied() {
		return this == ROLLED_BACK || this == DISCONNECTED;
	}

	/**
	 * Return whether the work may or may not have been applied.
	 * @return {@code true} for {@link #IN_DOUBT}
	 */
	public boolean isInDoubt() {
		return this == IN_DOUBT;
	}

}
