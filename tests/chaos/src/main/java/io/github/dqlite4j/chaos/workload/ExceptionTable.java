package io.github.dqlite4j.chaos.workload;

import java.sql.BatchUpdateException;
import java.sql.SQLException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLRecoverableException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.util.Objects;

import io.github.dqlite4j.chaos.history.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * The exceptions that the driver may throw while nodes fail, and the outcomes they imply.
 * All other exceptions, such as constraint violations, are bugs.
 */
public final class ExceptionTable {

	/**
	 * The engine's code for a page that it can't read. SQLite's own is for wrong data.
	 */
	private static final int DAMAGED_PAGE = 25867;

	private ExceptionTable() {
	}

	/**
	 * Return the outcome of an operation.
	 * @param ex the exception
	 * @param readOnly whether the operation only read, and so can't be in doubt
	 * @return the outcome, or {@code null} if the exception is not allowed
	 */
	public static @Nullable Outcome outcome(SQLException ex, boolean readOnly) {
		String state = ex.getSQLState();
		if (ex instanceof BatchUpdateException && ex.getCause() instanceof SQLException cause) {
			// JDBC requires this class for batches; the cause is more specific
			return Objects.equals(state, cause.getSQLState()) ? outcome(cause, readOnly) : null;
		}
		if (state == null) {
			// HikariCP, when no connection was available and the last connection attempt
			// is still running
			return (ex instanceof SQLTransientConnectionException) ? Outcome.FAILED : null;
		}
		return switch (state) {
			case "40001" -> (ex instanceof SQLTransactionRollbackException) ? Outcome.FAILED : null;
			case "08001" -> (ex instanceof SQLTransientConnectionException) ? Outcome.FAILED : null;
			// HikariCP returns the SQLState of the last failed connection attempt
			case "08006" -> (ex instanceof SQLRecoverableException || ex instanceof SQLTransientConnectionException)
					? Outcome.FAILED : null;
			case "08007" -> (ex instanceof SQLNonTransientConnectionException && !readOnly) ? Outcome.UNKNOWN : null;
			case "57014" -> (ex instanceof SQLTimeoutException) ? Outcome.FAILED : null;
			// a limit of the node, or an operator, has ended the transaction
			case "25P03", "57P01", "53100" -> Outcome.FAILED;
			// no member could read a page; without such a fault, its log is a false alarm
			case "XX001" -> (ex.getErrorCode() == DAMAGED_PAGE) ? Outcome.FAILED : null;
			default -> null;
		};
	}

	/**
	 * Return whether a transaction was rolled back to end a cycle of waiters. That is
	 * only allowed for some clients, so {@link #outcome} does not know it.
	 * @param ex the exception
	 */
	static boolean isDeadlock(SQLException ex) {
		return ex instanceof SQLTransactionRollbackException && "40P01".equals(ex.getSQLState());
	}

	/**
	 * Return whether an application would retry the whole transaction at once.
	 * @param ex the exception
	 */
	static boolean isToBeRepeated(SQLException ex) {
		return "40001".equals(ex.getSQLState());
	}

}
