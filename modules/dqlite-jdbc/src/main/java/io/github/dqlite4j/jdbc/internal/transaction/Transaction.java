package io.github.dqlite4j.jdbc.internal.transaction;

import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.concurrent.locks.Lock;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.WriteQueue;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.session.RowCounters;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.session.TransactionEnds;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of one connection: whether it has begun on the server, whether it may
 * write, and whether it survives a failure.
 */
public final class Transaction {

	/**
	 * The state of a transaction.
	 */
	private enum State {

		/**
		 * There is no transaction.
		 */
		NONE,

		/**
		 * The transaction has not begun on the server. Each statement reads the latest
		 * committed data.
		 */
		OPEN,

		/**
		 * Like {@link #OPEN}, but the first statement takes a snapshot.
		 */
		BEFORE_SNAPSHOT,

		/**
		 * The transaction has a snapshot but no write lock.
		 */
		READING,

		/**
		 * The transaction has the write lock.
		 */
		WRITING,

		/**
		 * The transaction has written, and has given up the write lock for another one of
		 * its thread. It is repeated when it is next used.
		 */
		ASIDE,

		/**
		 * The engine has ended the transaction, or it must be ended. Only a rollback is
		 * allowed, so that nothing is committed by accident.
		 */
		BROKEN

	}

	private final SessionHolder sessions;

	private final EarlySavepoints savepoints = new EarlySavepoints();

	private final Recording recording = new Recording();

	private final Nesting nesting;

	private final RowLocks rowLocks;

	private final BriefWrites briefWrites;

	private final Failover failover;

	private final Failures failures;

	private final Rollback rollback;

	private final PlacedActions actions;

	private final TransactionClock clock = new TransactionClock(this.recording);

	private final TransactionEnds ends = new TransactionEnds();

	private State state = State.NONE;

	private WriteQueue.@Nullable Permit permit;

	private @Nullable SQLException failure;

	/**
	 * Whether it has failed with the write lock, and the application was not told.
	 */
	private boolean untold;

	/**
	 * The session on which others may be waiting for it.
	 */
	private @Nullable Session writing;

	public Transaction(SessionHolder sessions, RowCounters counters, Lock connectionLock) {
		this.sessions = sessions;
		this.actions = new PlacedActions(sessions, this);
		this.failover = new Failover(sessions, this);
		this.failures = new Failures(sessions, this);
		this.rollback = new Rollback(sessions, this);
		this.nesting = new Nesting(sessions, this, counters, connectionLock);
		this.rowLocks = new RowLocks(sessions, this, connectionLock);
		this.briefWrites = new BriefWrites(sessions, this);
	}

	public Recording recording() {
		return this.recording;
	}

	/**
	 * Return what tells of the end of this transaction, and of the later ones.
	 */
	public TransactionEnds ends() {
		return this.ends;
	}

	public TransactionClock clock() {
		return this.clock;
	}

	public Nesting nesting() {
		return this.nesting;
	}

	public RowLocks rowLocks() {
		return this.rowLocks;
	}

	public BriefWrites briefWrites() {
		return this.briefWrites;
	}

	Failover failover() {
		return this.failover;
	}

	/**
	 * Return the session of the last transaction that was lost by accident, and not
	 * replayed.
	 */
	public @Nullable Session lastLost() {
		return this.failover.lastLost();
	}

	public Failures failures() {
		return this.failures;
	}

	public Rollback rollback() {
		return this.rollback;
	}

	public PlacedActions actions() {
		return this.actions;
	}

	/**
	 * Return the means to act between the statements of the transaction.
	 */
	public TransactionActions betweenStatements() {
		return this.actions;
	}

	public boolean isAside() {
		return this.state == State.ASIDE;
	}

	/**
	 * Release the write permit of a transaction that has ended on the server, but goes on
	 * for the application.
	 */
	void steppedAside() {
		this.state = State.ASIDE;
		release();
	}

	/**
	 * Let writes fail where another transaction of the thread would step aside for them.
	 */
	public void forbidNesting() {
		nesting().forbid();
	}

	public boolean isActive() {
		return this.state != State.NONE;
	}

	/**
	 * Return whether the transaction has begun on the server, and would be lost with its
	 * session.
	 */
	public boolean isBegun() {
		return switch (this.state) {
			case NONE, OPEN, BEFORE_SNAPSHOT, ASIDE -> false;
			case READING, WRITING, BROKEN -> true;
		};
	}

	boolean isWriting() {
		return this.state == State.WRITING;
	}

	/**
	 * Return whether the transaction has neither written, nor locked, nor failed.
	 */
	public boolean hasOnlyRead() {
		return this.permit == null
				&& (this.state == State.OPEN || this.state == State.BEFORE_SNAPSHOT || this.state == State.READING);
	}

	/**
	 * Return whether the next statement needs a BEGIN.
	 */
	public boolean needsBegin() {
		return this.state == State.BEFORE_SNAPSHOT || (this.state == State.OPEN || isAside()) && this.permit != null;
	}

	/**
	 * Return whether statements may run: there is no transaction, or it has not failed.
	 */
	public boolean isUsable() {
		return this.state != State.BROKEN;
	}

	/**
	 * Return whether the node has ended the transaction, as after a lock timeout, and its
	 * session goes on.
	 */
	public boolean isEndedByNode() {
		return this.state == State.BROKEN && !this.untold && this.sessions.current() != null;
	}

	/**
	 * Reject statements in a transaction that can only be rolled back.
	 */
	public void requireUsable() throws SQLException {
		if (this.state == State.BROKEN) {
			this.untold = false;
			this.nesting.forget();
			throw SqlExceptions.inFailedTransaction(this.failure);
		}
	}

	/**
	 * Return whether the application takes the transaction for a holder of locks: it is
	 * writing, or nobody has told it of the failure.
	 */
	public boolean seemsToHoldLocks() {
		return this.untold || isWriting();
	}

	/**
	 * Note that the failure of a transaction that {@link #seemsToHoldLocks()} was kept
	 * from the application. Its inner transactions rely on those locks, so they must not
	 * write.
	 */
	public void failedInSilence() {
		this.untold = true;
		if (this.failure != null) {
			this.nesting.lostInSilence(this.failure);
		}
	}

	/**
	 * Return whether the transaction has failed in a way that repeating it can mend.
	 */
	public boolean mustRestart() {
		return this.failure instanceof SQLTransactionRollbackException;
	}

	/**
	 * Open a transaction. Nothing is sent to the server.
	 * @param snapshot whether all statements read the snapshot of the first one
	 */
	public void open(boolean snapshot) {
		this.clock.start();
		this.state = snapshot ? State.BEFORE_SNAPSHOT : State.OPEN;
	}

	public boolean hasPermit() {
		return this.permit != null;
	}

	/**
	 * Allow the transaction to write, because it has the write permit.
	 */
	public void permit(WriteQueue.Permit permit) {
		this.permit = permit;
		this.nesting.permitted();
		if (this.state == State.READING) {
			this.state = State.WRITING;
		}
	}

	/**
	 * Update the state if the session has begun the transaction.
	 */
	void updateFrom(Session session) {
		if (session.isInTransaction() && !isBegun()) {
			this.state = (this.permit != null) ? State.WRITING : State.READING;
			this.failover.begun(session);
		}
		if (this.state == State.WRITING && this.permit != null) {
			this.writing = session;
			session.setWriting(true);
		}
	}

	/**
	 * Release the write permit if the transaction could not begin to write.
	 */
	public void releaseUnlessBegun() {
		if (!isBegun()) {
			release();
		}
	}

	void release() {
		WriteQueue.Permit held = this.permit;
		this.permit = null;
		if (held != null) {
			this.nesting.released();
			this.rowLocks.released();
			held.close();
		}
		if (this.writing != null) {
			this.writing.setWriting(false);
			this.writing = null;
		}
	}

	/**
	 * Set, release or roll back to a savepoint before the first write.
	 * @param statement SAVEPOINT, RELEASE or ROLLBACK TO
	 * @return whether the statement was handled; if not, it must be sent
	 * @throws SQLException if the savepoint does not exist
	 */
	public boolean runEarlySavepoint(SqlStatement statement) throws SQLException {
		if (this.state != State.OPEN) {
			return false;
		}
		this.savepoints.run(statement);
		return true;
	}

	public EarlySavepoints earlySavepoints() {
		return this.savepoints;
	}

	/**
	 * Allow only a rollback from now on. If the session is lost, the write permit is
	 * released at once, so that other writers need not wait until a pool has closed the
	 * connection.
	 * @param cause the reason
	 * @return the cause
	 */
	public SQLException broken(SQLException cause) {
		this.state = State.BROKEN;
		this.failure = cause;
		if (this.sessions.current() == null) {
			release();
		}
		return cause;
	}

	public @Nullable SQLException failure() {
		return this.failure;
	}

	/**
	 * Reset the state after a commit or rollback, or when the session was closed.
	 */
	public void ended() {
		this.sessions.settings().transactionEnded(this.ends.ended() == TransactionEnds.Outcome.COMMITTED);
		this.state = State.NONE;
		this.failure = null;
		this.untold = false;
		this.savepoints.clear();
		this.nesting.forgetAdvisoryLocks();
		this.recording.end();
		this.sessions.state().transactionEnded();
		this.nesting.ended();
		release();
		this.rowLocks.reset();
	}

}
