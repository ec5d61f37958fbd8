package io.github.dqlite4j.client.net;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Response;

/**
 * The effect of a failure on the request and its transaction, in particular whether
 * anything was executed.
 */
public enum FailureKind {

	/**
	 * The node is not, or no longer, the leader. Nothing was executed, an open
	 * transaction is rolled back, and the connection can't run SQL any more.
	 */
	NOT_LEADER(true, true),

	/**
	 * Another writer holds the write lock. Nothing was executed, and an open transaction
	 * stays open.
	 */
	BUSY(true, false),

	/**
	 * Another session has written since this transaction's first read. Only repeating the
	 * whole transaction helps.
	 */
	STALE_SNAPSHOT(true, false),

	/**
	 * The engine does not know whether a write or COMMIT will persist. A statement inside
	 * a transaction is rolled back with it.
	 */
	OUTCOME_UNKNOWN(false, true),

	/**
	 * The statement failed and may have ended its transaction.
	 */
	TRANSACTION_ENDED(true, false),

	/**
	 * The statement violated a constraint and was undone. Its transaction stays open
	 * unless the constraint asked for a rollback.
	 */
	CONSTRAINT(true, false),

	/**
	 * The statement is wrong. An open transaction stays open.
	 */
	STATEMENT(true, false),

	/**
	 * The connection was broken before the request was sent.
	 */
	NOT_SENT(true, true),

	/**
	 * The connection broke, or timed out, after the request was sent.
	 */
	CONNECTION_LOST(false, true),

	/**
	 * The response was malformed. A retry would not help.
	 */
	MALFORMED_RESPONSE(false, true),

	/**
	 * The client gave up, and the node has confirmed that the request was not applied.
	 */
	CANCELLED(true, true),

	/**
	 * The node has ended the session because of a limit, or at the request of an
	 * operator. The request was not applied, and an open transaction is rolled back.
	 */
	ENDED_BY_NODE(true, true);

	/**
	 * The code for a statement that was translated for another schema, and not executed.
	 */
	public static final int SCHEMA_CHANGED_CODE = 17;

	/**
	 * The code for what a client is not allowed to do.
	 */
	public static final int NOT_AUTHORIZED_CODE = 23;

	/**
	 * The code for a first or auto-commit statement that has waited too long for a row.
	 * Its kind is {@link #BUSY}.
	 */
	public static final int ROW_BUSY_CODE = 25861;

	/**
	 * The code for a transaction that has waited too long for a row of another one.
	 */
	public static final int ROW_TIMEOUT_CODE = 26374;

	/**
	 * The code for a transaction that would close a circle of waiting ones.
	 */
	public static final int DEADLOCK_CODE = 26630;

	/**
	 * The code for a transaction that would wait for another one of its thread.
	 */
	public static final int OWN_LOCK_CODE = 26886;

	/**
	 * A statement with {@code NOWAIT} has met a locked row. Its transaction goes on.
	 */
	public static final int ROW_IS_LOCKED_CODE = 27142;

	/**
	 * A write in auto-commit mode has kept others waiting, and was undone.
	 */
	public static final int LONG_WRITE_CODE = 27398;

	/**
	 * The node has rolled a transaction back that may be repeated, and says why.
	 */
	public static final int LOST_WRITER_CODE = 28169;

	static final int CANCELLED_CODE = 26633;

	private static final int IDLE_TRANSACTION = 25865;

	private static final int OLD_READER = 26121;

	private static final int ENDED_BY_OPERATOR = 26377;

	private static final int LARGE_COMMIT = 28425;

	private static final int SQLITE_ERROR = 1;

	private static final int SQLITE_BUSY_SNAPSHOT = 517;

	private static final int SQLITE_IOERR_NOT_LEADER = 10250;

	/**
	 * The first error code of dqlite; lower ones are those of SQLite.
	 */
	private static final int FIRST_OWN_CODE = 1000;

	private static final int LAST_OWN_CODE = 1005;

	/**
	 * The message for a query that was not run, because leadership was lost while it
	 * waited: the engine then mistakes the unread rest of the text for a second
	 * statement. The driver never sends one.
	 */
	private static final String NOT_RUN = "nonempty statement tail";

	private final boolean notExecuted;

	private final boolean endsSession;

	FailureKind(boolean notExecuted, boolean endsSession) {
		this.notExecuted = notExecuted;
		this.endsSession = endsSession;
	}

	/**
	 * Return whether the request has certainly not changed anything.
	 * @return {@code false} if it has, or if that is unknown
	 */
	public boolean isNotExecuted() {
		return this.notExecuted;
	}

	/**
	 * Return whether the session can't be used any more and an open transaction was
	 * rolled back.
	 */
	public boolean endsSession() {
		return this.endsSession;
	}

	/**
	 * Return whether later requests may no longer run in the transaction.
	 */
	public boolean mayEndTransaction() {
		return this.endsSession || this == TRANSACTION_ENDED;
	}

	/**
	 * Return whether the session was ended on purpose. The request must then not be
	 * repeated without telling the application.
	 */
	public boolean isDeliberate() {
		return this == CANCELLED || this == ENDED_BY_NODE;
	}

	/**
	 * Return the kind of a failed exchange.
	 * @param failure an {@link EngineException} or the failure of the connection
	 * @return the kind
	 */
	public static FailureKind of(Exception failure) {
		if (failure instanceof EngineException ex) {
			return ex.kind();
		}
		if (failure instanceof UnsentException) {
			return NOT_SENT;
		}
		return (failure instanceof ProtocolException) ? MALFORMED_RESPONSE : CONNECTION_LOST;
	}

	/**
	 * Return the kind of a failure.
	 * @param failure the response of the engine
	 * @return the kind
	 */
	public static FailureKind of(Response.Failure failure) {
		int code = (int) failure.code();
		if (code >= FIRST_OWN_CODE && code <= LAST_OWN_CODE) {
			return STATEMENT;
		}
		return switch (code) {
			case SQLITE_IOERR_NOT_LEADER -> NOT_LEADER;
			case CANCELLED_CODE -> CANCELLED;
			case IDLE_TRANSACTION, OLD_READER, ENDED_BY_OPERATOR, LARGE_COMMIT -> ENDED_BY_NODE;
			case ROW_TIMEOUT_CODE, DEADLOCK_CODE, OWN_LOCK_CODE -> TRANSACTION_ENDED;
			case SQLITE_BUSY_SNAPSHOT -> STALE_SNAPSHOT;
			case SQLITE_ERROR -> failure.message().equals(NOT_RUN) ? NOT_LEADER : STATEMENT;
			default -> ofPrimaryCode(code & 0xff);
		};
	}

	private static FailureKind ofPrimaryCode(int code) {
		return switch (code) {
			// BUSY
			case 5 -> BUSY;
			// INTERRUPT: leadership was lost while the statement waited or ran; NOTFOUND:
			// the session was lost with it
			case 9, 12 -> NOT_LEADER;
			// IOERR: the leader could not store the log entry, but others may have it
			case 10 -> OUTCOME_UNKNOWN;
			// NOMEM, CORRUPT, FULL, NOTADB
			case 7, 11, 13, 26 -> TRANSACTION_ENDED;
			// CONSTRAINT
			case 19 -> CONSTRAINT;
			default -> STATEMENT;
		};
	}

	/**
	 * Return whether leadership was lost before or during the request. A request that
	 * changes nothing permanently can then be repeated on the new leader.
	 * @return {@code true} for {@link #NOT_LEADER} and {@link #OUTCOME_UNKNOWN}
	 */
	public boolean isLossOfLeader() {
		return this == NOT_LEADER || this == OUTCOME_UNKNOWN;
	}

}
