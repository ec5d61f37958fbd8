package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Decides what a failed statement or a lost session means for a transaction.
 */
public final class Failures {

	private final SessionHolder sessions;

	private final Transaction transaction;

	Failures(SessionHolder sessions, Transaction transaction) {
		this.sessions = sessions;
		this.transaction = transaction;
	}

	/**
	 * Determine the effect of a failed statement on its transaction.
	 * @param ex the failure
	 * @param deadline when to give up
	 * @return the exception to throw
	 */
	public SQLException failed(EngineException ex, Deadline deadline) {
		SQLException refused = refused(ex);
		this.transaction.recording().failed(ex);
		this.transaction.rowLocks().failed();
		return switch (ex.kind()) {
			case STALE_SNAPSHOT -> this.transaction
				.broken(SqlExceptions.restart("another transaction wrote to the database after its first read", ex));
			case NOT_LEADER, OUTCOME_UNKNOWN -> {
				this.sessions.discard();
				yield this.transaction.broken(SqlExceptions.restart("the node lost leadership", ex));
			}
			case CANCELLED, ENDED_BY_NODE -> {
				this.sessions.discard();
				yield this.transaction.broken(refused);
			}
			case CONSTRAINT -> {
				checkStillOpen(refused, deadline);
				yield refused;
			}
			case STATEMENT -> (ex.code() == Reservation.LOST) ? this.transaction.broken(refused) : refused;
			default -> this.transaction.broken(refused);
		};
	}

	/**
	 * Return the exception for what the node has refused. Where a higher isolation level
	 * deadlocks here, PostgreSQL reports a serialization failure.
	 */
	SQLException refused(EngineException ex) {
		return (ex.code() == FailureKind.DEADLOCK_CODE && this.transaction.recording().isIsolated()) ? SqlExceptions
			.restart("while it was open, another transaction began to write, and each needs "
					+ "the end of the other. To keep all writers out, begin with SELECT 1 FOR UPDATE. The node said",
					ex)
				: this.sessions.timeouts().refused(ex);
	}

	/**
	 * After a violated constraint the transaction is normally open, but a conflict clause
	 * or a trigger may have rolled it back. The engine does not report this, but a second
	 * BEGIN fails if a transaction is open.
	 */
	private void checkStillOpen(SQLException violation, Deadline deadline) {
		Session session = this.sessions.current();
		if (session == null) {
			this.transaction.broken(violation);
			return;
		}
		if (!this.transaction.isWriting()) {
			return;
		}
		try {
			session.begin("BEGIN", this.sessions.timeouts().ofExchange(deadline));
			session.rollback(this.sessions.timeouts().ofExchange(deadline));
			this.transaction.broken(violation);
		}
		catch (EngineException | IOException ex) {
			if (FailureKind.of(ex) != FailureKind.STATEMENT) {
				violation.addSuppressed(ex);
				this.sessions.discard();
				this.transaction.broken(SqlExceptions.restart("it lost the leader", ex));
			}
		}
	}

	/**
	 * Determine the effect of a lost session. An open transaction ends, and can be
	 * repeated on the same connection. It is therefore not reported as a fault of the
	 * connection, after which a pool would not even let it roll back.
	 * @param ex the loss, by which nothing was written
	 * @return the exception to throw
	 */
	public SQLException lost(SQLRecoverableException ex) {
		if (!this.transaction.isActive() || !this.sessions.isReplaceable()) {
			return ex;
		}
		return this.transaction.broken(SqlExceptions.restart("it lost the leader", ex));
	}

}
