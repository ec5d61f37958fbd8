package io.github.dqlite4j.hibernate;

import java.sql.SQLException;
import java.sql.SQLTransientConnectionException;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.hibernate.JDBCException;
import org.hibernate.QueryTimeoutException;
import org.hibernate.exception.ConstraintViolationException;
import org.hibernate.exception.ConstraintViolationException.ConstraintKind;
import org.hibernate.exception.JDBCConnectionException;
import org.hibernate.exception.LockAcquisitionException;
import org.hibernate.exception.LockTimeoutException;
import org.hibernate.exception.spi.SQLExceptionConversionDelegate;
import org.hibernate.internal.util.JdbcExceptionHelper;
import org.jspecify.annotations.Nullable;

/**
 * Converts the driver's exceptions by SQLState.
 * <p>
 * This runs before Hibernate's own conversion by exception class, which does not
 * distinguish the kinds of constraint violations. Other errors, such as syntax errors,
 * are converted by Hibernate.
 */
final class DqliteExceptionConversion implements SQLExceptionConversionDelegate {

	static final DqliteExceptionConversion INSTANCE = new DqliteExceptionConversion();

	private DqliteExceptionConversion() {
	}

	@Override
	public @Nullable JDBCException convert(SQLException sqlException, String message, String sql) {
		String state = JdbcExceptionHelper.extractSqlState(sqlException);
		if (state == null) {
			return null;
		}
		return switch (state) {
			case SqlState.UNIQUE_VIOLATION -> violation(sqlException, message, sql, ConstraintKind.UNIQUE);
			case SqlState.FOREIGN_KEY_VIOLATION -> violation(sqlException, message, sql, ConstraintKind.FOREIGN_KEY);
			case SqlState.NOT_NULL_VIOLATION -> violation(sqlException, message, sql, ConstraintKind.NOT_NULL);
			case SqlState.CHECK_VIOLATION -> violation(sqlException, message, sql, ConstraintKind.CHECK);
			case SqlState.SERIALIZATION_FAILURE, SqlState.DEADLOCK_DETECTED ->
				new LockAcquisitionException(message, sqlException, sql);
			case SqlState.LOCK_NOT_AVAILABLE -> new LockTimeoutException(message, sqlException, sql);
			// the only exceptions of Hibernate that Spring regards as transient are those
			// of locks and timeouts, and a timeout does not end the transaction
			case SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION,
					SqlState.TOO_MANY_CONNECTIONS ->
				(sqlException instanceof SQLTransientConnectionException)
						? new LockAcquisitionException(message, sqlException, sql)
						: new JDBCConnectionException(message, sqlException, sql);
			case SqlState.QUERY_CANCELED -> new QueryTimeoutException(message, sqlException, sql);
			default -> state.startsWith("08") ? new JDBCConnectionException(message, sqlException, sql) : null;
		};
	}

	private static ConstraintViolationException violation(SQLException ex, String message, String sql,
			ConstraintKind kind) {
		return new ConstraintViolationException(message, ex, sql, kind,
				ConstraintNameExtractor.INSTANCE.extractConstraintName(ex));
	}

}
