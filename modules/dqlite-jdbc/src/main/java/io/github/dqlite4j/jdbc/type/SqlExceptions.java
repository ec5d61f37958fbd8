package io.github.dqlite4j.jdbc.type;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.SQLNonTransientException;
import java.sql.SQLRecoverableException;
import java.sql.SQLSyntaxErrorException;
import java.sql.SQLTimeoutException;
import java.sql.SQLTransactionRollbackException;
import java.sql.SQLTransientConnectionException;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.client.tls.TlsException;
import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.syntax.Constraint;
import io.github.dqlite4j.jdbc.internal.text.EndOfType;
import io.github.dqlite4j.jdbc.internal.text.Remedies;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Creates the exceptions of this driver. Frameworks translate them by class and SQLState.
 * The vendor code is the extended result code of the engine.
 */
public final class SqlExceptions extends SqlErrors {

	/**
	 * The SQLState of a statement that has ended several nodes.
	 */
	public static final String ENDS_NODES = SqlState.SYSTEM_ERROR;

	/**
	 * The SQLState of SQL that is not supported. It has the class of the standard's
	 * 0A000, by which frameworks translate it, but a subclass of its own: after 0A000,
	 * HikariCP closes the connection with its transaction.
	 */
	public static final String NOT_SUPPORTED = SqlState.NOT_SUPPORTED;

	/**
	 * The SQLState of what a connection is not allowed to do.
	 */
	public static final String DENIED = SqlState.INSUFFICIENT_PRIVILEGE;

	/**
	 * The SQLState of a database that does not exist, and that a reader can't create.
	 */
	public static final String NO_DATABASE = SqlState.INVALID_CATALOG_NAME;

	/**
	 * The engine's message for a foreign key. With RESTRICT, it has the code
	 * {@link #RAISED}.
	 */
	public static final String FOREIGN_KEY_FAILED = "FOREIGN KEY constraint failed";

	private static final Pattern RAISED_STATE = Pattern.compile("\\[SQLSTATE ([0-9A-Z]{5})] ");

	private static final Logger logger = LoggerFactory.getLogger(SqlExceptions.class);

	private static final int CANNOT_OPEN = 14;

	private static final int CONNECTION_LIMIT = 25870;

	/**
	 * The SQLStates of errors in values, by the beginning of their message. SQLite gives
	 * them the same code as mistakes in the statement.
	 */
	private static final Map<String, String> DATA_ERRORS = Map.ofEntries(
			Map.entry("integer overflow", SqlState.NUMERIC_VALUE_OUT_OF_RANGE),
			Map.entry("malformed JSON", SqlState.INVALID_TEXT_REPRESENTATION),
			Map.entry("JSON cannot hold BLOB values", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("JSON nested too deep", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("JSON path too deep", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("JSON path error near", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("bad JSON path", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("json_object() labels must be TEXT", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("FLAGS parameter to json_valid()", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("invalid Unicode escape", SqlState.INVALID_ESCAPE_SEQUENCE),
			Map.entry("ESCAPE expression must be a single character", SqlState.INVALID_ESCAPE_SEQUENCE),
			Map.entry("LIKE or GLOB pattern too complex", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("argument of ntile must be", SqlState.INVALID_ARGUMENT_FOR_NTILE_FUNCTION),
			Map.entry("second argument to nth_value must be", SqlState.INVALID_ARGUMENT_FOR_NTH_VALUE_FUNCTION),
			Map.entry("frame starting offset must be", SqlState.INVALID_PRECEDING_OR_FOLLOWING_SIZE),
			Map.entry("frame ending offset must be", SqlState.INVALID_PRECEDING_OR_FOLLOWING_SIZE),
			Map.entry("fts5: syntax error near", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("fts5: parser stack overflow", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("unterminated string", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("unknown special query", SqlState.INVALID_PARAMETER_VALUE),
			Map.entry("malformed MATCH expression", SqlState.INVALID_PARAMETER_VALUE));

	/**
	 * The SQLStates of mistakes in a statement, for all of which SQLite has one code. An
	 * unknown function or syntax is not among them, because PostgreSQL may know it.
	 */
	private static final Remedies MISTAKES = new Remedies((start) -> Pattern.compile("(?:^|: )(?:" + start + ")"), """
			no such (table|view): => 42P01
			no such column|table .+ has no column named => 42703
			no such (index|trigger): => 42704
			(table|index|view) .+ already exists|there is already (an index|a table|another table) => 42P07
			trigger .+ already exists => 42710
			duplicate column name => 42701
			ambiguous column name => 42702
			misuse of (aliased )?aggregate|aggregate functions are not allowed => 42803
			misuse of (aliased )?window => 42P20
			wrong number of arguments to function => 42883
			\\w+ (ORDER|GROUP) BY term out of range|(\\w+ )?ON CONFLICT clause does not match => 42P10
			\\d+ values for \\d+ columns|table .+ has \\d+ columns but|all VALUES must have the same => 42601
			cannot (INSERT into|UPDATE) generated column => 428C9
			SELECTs to the left and right|sub-select returns => 42601
			""");

	/**
	 * The functions of translated statements begin their messages with an SQLState.
	 */
	private static final Pattern STATED = Pattern.compile("\\[([0-9A-Z]{5})] ");

	/**
	 * SQLite's limits on nesting. It adds up the depths of nested subqueries, so they
	 * reach one long before the limit of the driver's parser.
	 */
	private static final Pattern TOO_COMPLEX = Pattern.compile(
			"Expression tree is too large|Recursion limit|parser stack overflow|too many terms in compound SELECT");

	private SqlExceptions() {
	}

	/**
	 * Return the exception for a statement that the engine rejected.
	 */
	static SQLException of(EngineException ex) {
		String message = ex.getMessage() + " (" + ex.code() + ")";
		int code = ex.code();
		return switch (code) {
			case 275 -> {
				String end = EndOfType.explain(message);
				yield (end != null) ? new SQLDataException(end, SqlState.SEQUENCE_GENERATOR_LIMIT_EXCEEDED, code)
						: violation(message,
								String.valueOf(ex.getMessage()).endsWith(": " + Constraint.Reference.FULL_MATCH)
										? SqlState.FOREIGN_KEY_VIOLATION : SqlState.CHECK_VIOLATION,
								code);
			}
			case 787 -> violation(message, SqlState.FOREIGN_KEY_VIOLATION, code);
			case 1299 -> violation(message, SqlState.NOT_NULL_VIOLATION, code);
			case 1555, 2067, 2579 -> violation(message, SqlState.UNIQUE_VIOLATION, code);
			case RAISED -> {
				Matcher stated = RAISED_STATE.matcher(message);
				yield stated.lookingAt() ? raised(message.substring(stated.end()), stated.group(1))
						: violation(message, message.startsWith(FOREIGN_KEY_FAILED) ? SqlState.FOREIGN_KEY_VIOLATION
								: SqlState.INTEGRITY_CONSTRAINT_VIOLATION, code);
			}
			case 3091 -> new SQLDataException(message, SqlState.INVALID_CHARACTER_VALUE_FOR_CAST, code);
			case 1001, 1005 -> new SQLNonTransientException(message, SqlState.PROTOCOL_VIOLATION, code);
			case 1002 -> new SQLNonTransientException(message, NO_DATABASE, code);
			case FailureKind.ROW_IS_LOCKED_CODE -> new SQLTransactionRollbackException(
					"NOWAIT has failed, because " + ex.getMessage() + ". Try again later, or wait for the row",
					SqlState.LOCK_NOT_AVAILABLE, code);
			case 25865 -> new SQLNonTransientException(message, SqlState.IDLE_IN_TRANSACTION_SESSION_TIMEOUT, code);
			case 26121 -> new SQLTransactionRollbackException(message, SqlState.SERIALIZATION_FAILURE, code);
			case 26377 -> new SQLNonTransientException(message, SqlState.ADMIN_SHUTDOWN, code);
			case 28425 -> new SQLNonTransientException(message, SqlState.DISK_FULL, code);
			case 25867 -> new SQLNonTransientException(message, SqlState.DATA_CORRUPTED, code);
			case 26381 -> ofError(message, code);
			default -> ofPrimary(code & 0xff, message, code);
		};
	}

	private static SQLException ofPrimary(int primary, String message, int code) {
		return switch (primary) {
			case 1 -> ofError(message, code);
			case 5, 6 -> new SQLTransactionRollbackException(message, SqlState.SERIALIZATION_FAILURE, code);
			case 8 -> new SQLNonTransientException(message, SqlState.READ_ONLY_SQL_TRANSACTION, code);
			case 9 -> new SQLTimeoutException(message, SqlState.QUERY_CANCELED, code);
			// SQLite is also full at the end of a counter
			case 7, 13 -> STATED.matcher(message).lookingAt() ? ofError(message, code)
					: new SQLNonTransientException(message, SqlState.DISK_FULL, code);
			case 18 -> new SQLDataException(message, SqlState.STRING_DATA_RIGHT_TRUNCATION, code);
			case 19 -> violation(message, SqlState.INTEGRITY_CONSTRAINT_VIOLATION, code);
			case 20 -> new SQLDataException(message, SqlState.INVALID_CHARACTER_VALUE_FOR_CAST, code);
			// callers take an error of syntax for a missing table
			case 23 -> message.startsWith("permission denied") ? new SQLNonTransientException(message, DENIED, code)
					: new SQLSyntaxErrorException(message, DENIED, code);
			case 25 -> new SQLNonTransientException(message, SqlState.WRONG_NUMBER_OF_PARAMETERS, code);
			default -> new SQLNonTransientException(message, SqlState.INTERNAL_ERROR, code);
		};
	}

	private static SQLException ofError(String message, int code) {
		Matcher stated = STATED.matcher(message);
		if (stated.lookingAt()) {
			return ofState(message.substring(stated.end()), stated.group(1), code);
		}
		if (TOO_COMPLEX.matcher(message).lookingAt()) {
			return new SQLSyntaxErrorException(message + ". The statement is too complex: divide it",
					SqlState.STATEMENT_TOO_COMPLEX, code);
		}
		if (message.startsWith("too many levels of trigger recursion")) {
			return new SQLSyntaxErrorException(
					message + ". Triggers and ON DELETE CASCADE go at most 1,000 levels deep. "
							+ "To delete a longer chain of rows, first set their references to NULL",
					SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION, code);
		}
		for (Map.Entry<String, String> error : DATA_ERRORS.entrySet()) {
			if (message.startsWith(error.getKey())) {
				return new SQLDataException(message, error.getValue(), code);
			}
		}
		return new SQLSyntaxErrorException(
				message.startsWith("near \"CALL\"") ? message + ": procedures need the URL option versions=true"
						: message,
				Objects.requireNonNullElse(MISTAKES.find(message), SqlState.SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION),
				code);
	}

	private static SQLException ofState(String message, String state, int code) {
		return switch (state.substring(0, 2)) {
			case "23" -> violation(message, state, state.equals(SqlState.UNIQUE_VIOLATION) ? 2067 : 1299);
			case "42" -> new SQLSyntaxErrorException(message, state, code);
			default -> new SQLDataException(message, state, code);
		};
	}

	private static SQLException violation(String message, String state, int code) {
		return new SQLIntegrityConstraintViolationException(message, state, code);
	}

	/**
	 * Return the exception for a write or COMMIT that is in doubt.
	 */
	public static SQLException outcomeUnknown(String what, Exception cause) {
		// for the operator, who must learn of it whatever the application does
		logger.warn("The outcome of {} is unknown (SQLState {}): {}", what, SqlState.TRANSACTION_RESOLUTION_UNKNOWN,
				cause.getMessage());
		return new SQLNonTransientConnectionException(
				"The outcome of " + what + " is unknown: " + cause.getMessage()
						+ ". It may have been applied. Do not simply repeat it: check the data first",
				SqlState.TRANSACTION_RESOLUTION_UNKNOWN, vendorCode(cause), visible(cause));
	}

	/**
	 * Return the exception for a statement that has ended several nodes. Nothing was
	 * written.
	 */
	public static SQLException endsNodes(String message, @Nullable Exception cause) {
		return new SQLNonTransientException(message, ENDS_NODES, cause);
	}

	/**
	 * Return the exception for a transaction that was certainly rolled back and can be
	 * repeated.
	 */
	public static SQLException restart(String reason, Exception cause) {
		return new SQLTransactionRollbackException(
				"The transaction was rolled back and can be repeated: " + reason + detail(cause),
				SqlState.SERIALIZATION_FAILURE, vendorCode(cause), visible(cause));
	}

	/**
	 * Return the exception for a statement in a transaction that has failed. It is
	 * transient if the failure was, because frameworks swallow some failures and report
	 * the next one.
	 */
	public static SQLException inFailedTransaction(@Nullable SQLException cause) {
		return afterFailure("The transaction has failed and must be rolled back: ", cause);
	}

	/**
	 * Return the exception for the commit of a transaction that an error has aborted.
	 */
	public static SQLException notCommitted(SQLException cause) {
		return afterFailure("The transaction was rolled back, because a statement had failed. "
				+ "To go on after an error, roll back to a savepoint. The error: ", cause);
	}

	private static SQLException afterFailure(String start, @Nullable SQLException cause) {
		String message = start + ((cause != null) ? cause.getMessage() : "unknown");
		return (cause instanceof SQLTransactionRollbackException)
				? new SQLTransactionRollbackException(message, SqlState.IN_FAILED_SQL_TRANSACTION, cause)
				: new SQLException(message, SqlState.IN_FAILED_SQL_TRANSACTION, cause);
	}

	/**
	 * Return the exception for a statement that the engine rejected, or that did not get
	 * the write lock in time.
	 */
	public static SQLException refused(EngineException ex, Duration busyTimeout) {
		return switch (ex.code()) {
			case FailureKind.ROW_BUSY_CODE -> new SQLTransactionRollbackException(
					"The statement waited for another transaction for longer than the busyTimeout of "
							+ busyTimeout.toMillis() + " ms; nothing was executed" + detail(ex)
							+ ". Shorten that transaction, or raise busyTimeout (spring.datasource.dqlite.busy-timeout)",
					SqlState.SERIALIZATION_FAILURE, vendorCode(ex), visible(ex));
			case FailureKind.ROW_TIMEOUT_CODE -> new SQLTransactionRollbackException(
					"The transaction was rolled back, because it waited for another one for longer than the busyTimeout of "
							+ busyTimeout.toMillis() + " ms" + detail(ex)
							+ ". Shorten that one, or raise busyTimeout (spring.datasource.dqlite.busy-timeout)",
					SqlState.SERIALIZATION_FAILURE, vendorCode(ex), visible(ex));
			case FailureKind.DEADLOCK_CODE -> new SQLTransactionRollbackException(
					"Deadlock detected: the transaction was rolled back, because it needed another one that waits for it"
							+ detail(ex) + ". Repeat it. To avoid this, lock and write rows in the same order in all "
							+ "transactions, and do what needs the whole database before the first write",
					SqlState.DEADLOCK_DETECTED, vendorCode(ex), visible(ex));
			case FailureKind.OWN_LOCK_CODE -> new SQLNonTransientException(
					"The transaction was rolled back, because it would wait forever for another one of its thread, "
							+ "which is suspended (REQUIRES_NEW) or was not ended" + detail(ex)
							+ ". Use one transaction for both, or run this one before the first write of the other",
					SqlState.ACTIVE_SQL_TRANSACTION, vendorCode(ex), visible(ex));
			default -> (ex.kind() == FailureKind.BUSY) ? locked(busyTimeout.toMillis(), ex) : of(ex);
		};
	}

	/**
	 * Return the exception for a statement that has waited for as long as it wanted to.
	 */
	public static SQLException lockTimeout(Duration timeout, Exception ex) {
		return new SQLTransactionRollbackException(
				"The lock timeout of " + timeout.toMillis() + " ms has passed" + detail(ex)
						+ ". Roll back and try again later, or wait for longer",
				SqlState.LOCK_NOT_AVAILABLE, vendorCode(ex), visible(ex));
	}

	/**
	 * Return the exception for a write that did not get the write lock within the busy
	 * timeout.
	 */
	public static SQLException locked(long waitedMillis, Exception cause) {
		return new SQLTransactionRollbackException(
				"The database is locked: other writers held the write lock for longer than the busyTimeout of "
						+ waitedMillis + " ms; nothing was executed" + detail(cause)
						+ ". Shorten the transactions that write, or raise busyTimeout (spring.datasource.dqlite.busy-timeout)",
				SqlState.SERIALIZATION_FAILURE, vendorCode(cause), visible(cause));
	}

	/**
	 * Return the exception for a lost connection if nothing was written.
	 */
	public static SQLException connectionLost(String what, Exception cause) {
		return new SQLRecoverableException(what + detail(cause), SqlState.CONNECTION_FAILURE, vendorCode(cause),
				visible(cause));
	}

	/**
	 * Return the exception for a cluster that can't be reached. It is permanent if a
	 * setting or certificate must be changed.
	 */
	public static SQLException cannotConnect(IOException cause) {
		if (cause.getCause() instanceof EngineException refusal && refusal.code() == CANNOT_OPEN) {
			return new SQLNonTransientConnectionException(cause.getMessage(), NO_DATABASE, cause);
		}
		if (cause.getCause() instanceof EngineException refusal && refusal.code() == CONNECTION_LIMIT) {
			return new SQLTransientConnectionException(cause.getMessage(), SqlState.TOO_MANY_CONNECTIONS,
					CONNECTION_LIMIT);
		}
		if (cause instanceof TlsException || cause instanceof NoLeaderException ex && ex.isPermanent()) {
			return new SQLNonTransientConnectionException(cause.getMessage(),
					SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION, cause);
		}
		return new SQLTransientConnectionException(cause.getMessage(),
				SqlState.SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION, cause);
	}

	/**
	 * Return the exception for a timeout if nothing was written.
	 */
	public static SQLException timedOut(String what, Exception cause) {
		return new SQLTimeoutException(what + detail(cause), SqlState.QUERY_CANCELED, vendorCode(cause),
				visible(cause));
	}

	/**
	 * Return whether an exchange failed because of its deadline.
	 */
	public static boolean isTimeout(IOException ex) {
		Throwable cause = (ex instanceof UnsentException) ? ex.getCause() : ex;
		return cause instanceof SocketTimeoutException;
	}

	/**
	 * Return the exception for a reader's statement that would seem to succeed, because
	 * the node hears nothing of it to deny.
	 */
	public static SQLException deniedToReader() {
		return state(
				"permission denied: a reader can only query. To write, lock or administer, connect with the secret of the cluster",
				DENIED);
	}

	private static String detail(Exception cause) {
		return ": " + cause.getMessage();
	}

	/**
	 * Return the cause to attach. An {@link EngineException} is omitted: message and
	 * vendor code contain all of it, and frameworks expect an {@link SQLException} as the
	 * root cause.
	 */
	private static @Nullable Exception visible(Exception cause) {
		return (cause instanceof EngineException) ? null : cause;
	}

	private static int vendorCode(Exception cause) {
		return (cause instanceof EngineException ex) ? ex.code() : 0;
	}

}
