package io.github.dqlite4j.r2dbc;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.r2dbc.spi.R2dbcBadGrammarException;
import io.r2dbc.spi.R2dbcDataIntegrityViolationException;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.R2dbcNonTransientException;
import io.r2dbc.spi.R2dbcNonTransientResourceException;
import io.r2dbc.spi.R2dbcPermissionDeniedException;
import io.r2dbc.spi.R2dbcRollbackException;
import io.r2dbc.spi.R2dbcTimeoutException;
import io.r2dbc.spi.R2dbcTransientResourceException;
import org.jspecify.annotations.Nullable;

/**
 * Creates the exceptions of R2DBC. Message, SQLState and code are those of the JDBC
 * driver, whose exception is the cause.
 */
final class Errors {

	private Errors() {
	}

	static R2dbcException of(SQLException ex, @Nullable String sql) {
		String message = ex.getMessage();
		String state = ex.getSQLState();
		int code = ex.getErrorCode();
		Throwable kind = (ex instanceof BatchUpdateException && ex.getCause() != null) ? ex.getCause() : ex;
		if (SqlState.TRANSACTION_RESOLUTION_UNKNOWN.equals(state)) {
			return new R2dbcNonTransientResourceException(message, state, code, sql, ex);
		}
		if (kind instanceof SQLTransactionRollbackException) {
			return new R2dbcRollbackException(message, state, code, sql, ex);
		}
		if (kind instanceof SQLTimeoutException) {
			return new R2dbcTimeoutException(message, state, code, sql, ex);
		}
		if (kind instanceof SQLTransientConnectionException || kind instanceof SQLRecoverableException) {
			return new R2dbcTransientResourceException(message, state, code, sql, ex);
		}
		if (SqlState.INSUFFICIENT_PRIVILEGE.equals(state)) {
			return new R2dbcPermissionDeniedException(message, state, code, sql, ex);
		}
		return switch ((state != null && state.length() > 2) ? state.substring(0, 2) : "") {
			case "22", "23" -> new R2dbcDataIntegrityViolationException(message, state, code, sql, ex);
			case "07", "42" -> new R2dbcBadGrammarException(message, state, code, sql, ex);
			case "08", "53", "57", "XX" -> new R2dbcNonTransientResourceException(message, state, code, sql, ex);
			default -> new Refusal(message, state, code, sql, ex);
		};
	}

	/**
	 * Check an argument as R2DBC demands.
	 */
	static <T> T required(@Nullable T argument, String name) {
		if (argument == null) {
			throw new IllegalArgumentException("The argument '" + name + "' must not be null");
		}
		return argument;
	}

	static Duration timeout(@Nullable Duration timeout) {
		Duration time = required(timeout, "timeout");
		if (time.isNegative()) {
			throw new IllegalArgumentException("The timeout " + time + " is negative: use zero for no limit");
		}
		return time;
	}

	/**
	 * A lasting failure for which R2DBC has no class of its own.
	 */
	private static final class Refusal extends R2dbcNonTransientException {

		private static final long serialVersionUID = 1L;

		Refusal(@Nullable String message, @Nullable String state, int code, @Nullable String sql, Throwable cause) {
			super(message, state, code, sql, cause);
		}

	}

}
