package io.github.dqlite4j.jdbc.internal.transaction;

import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.replay.RepeatableAction;
import io.github.dqlite4j.jdbc.internal.replay.TrialWrite;
import io.github.dqlite4j.jdbc.internal.replay.failover.FailoverReplay;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import org.jspecify.annotations.Nullable;

/**
 * Runs the {@link TransactionActions} of a connection.
 */
public final class PlacedActions implements TransactionActions {

	private final SessionHolder sessions;

	private final Transaction transaction;

	private @Nullable RepeatableAction waiting;

	private int running;

	PlacedActions(SessionHolder sessions, Transaction transaction) {
		this.sessions = sessions;
		this.transaction = transaction;
	}

	@Override
	public void beforeNextWrite(RepeatableAction action) throws SQLException {
		if (mayHaveWritten()) {
			run(action);
		}
		else if (this.waiting == null) {
			this.waiting = action;
		}
	}

	@Override
	public void afterWrites(RepeatableAction action) throws SQLException {
		if (mayHaveWritten()) {
			run(action);
		}
	}

	@Override
	public <T extends @Nullable Object> T asBookkeeping(String table, Bookkeeping.Work<T> work) throws SQLException {
		this.running++;
		try {
			return this.transaction.recording().runAndAdd(table, work);
		}
		finally {
			this.running--;
		}
	}

	/**
	 * Return whether an action or bookkeeping runs or waits. These write what they have
	 * read.
	 */
	boolean needWholeLock() {
		return this.running > 0 || this.waiting != null;
	}

	@Override
	public OptionalLong lastKeyBeforeAside(String table) {
		return this.transaction.recording().lastKeyBeforeAside(table);
	}

	@Override
	public List<String> tryOut(TrialWrite trial, Deadline deadline) throws SQLException {
		Session session = this.sessions.current();
		if (session == null || !session.isInTransaction() || !this.transaction.hasPermit()) {
			return List.of();
		}
		return new ViolationSearch(this.sessions, this.transaction, deadline)
			.run(this.transaction.rowLocks().mode().withoutWait(), trial::run);
	}

	@Override
	public void cancel(RepeatableAction action) {
		if (this.waiting == action) {
			this.waiting = null;
		}
	}

	@Override
	public void countersRead() {
		this.transaction.recording().countersRead();
	}

	@Override
	public void idsTaken(long first, long last) {
		this.transaction.recording().idsTaken(first, last);
	}

	@Override
	public boolean knowsGivenIds() {
		Session session = this.sessions.current();
		return session != null && session.knowsGivenIds();
	}

	@Override
	public void onMovedKeys(FailoverReplay.KeyListener listener) {
		this.transaction.failover().onMovedKeys(listener);
	}

	private boolean mayHaveWritten() {
		return this.transaction.hasPermit() || this.transaction.isAside();
	}

	/**
	 * Run the waiting action if the transaction is about to write. It comes before the
	 * savepoints, so that a rollback to one of them does not undo it.
	 */
	public void runWaiting(Beginning beginning, Deadline deadline) throws SQLException {
		RepeatableAction action = this.waiting;
		if (action == null || !this.transaction.hasPermit()) {
			return;
		}
		beginning.sendWithoutSavepoints(deadline);
		this.waiting = null;
		run(action);
		beginning.sendSavepoints(deadline);
	}

	private void run(RepeatableAction action) throws SQLException {
		this.running++;
		try {
			this.transaction.recording().runAndAdd(action);
		}
		catch (SQLException ex) {
			// half of the action must not be committed
			throw this.transaction.isUsable() ? this.transaction.broken(ex) : ex;
		}
		finally {
			this.running--;
		}
	}

}
