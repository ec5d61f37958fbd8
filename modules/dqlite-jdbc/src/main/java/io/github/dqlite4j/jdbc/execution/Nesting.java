package io.github.dqlite4j.jdbc.execution;

import java.io.IOException;
import java.sql.SQLException;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.locks.Lock;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.nesting.Aside;
import io.github.dqlite4j.jdbc.internal.nesting.Exchanges;
import io.github.dqlite4j.jdbc.internal.nesting.NotRepeatableException;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the transaction of a connection step aside when its thread writes on another
 * connection, which would wait for it forever.
 */
final class Nesting {

	private static final Logger logger = LoggerFactory.getLogger(Nesting.class);

	/**
	 * The transactions that have the write permit.
	 */
	private static final Map<Writer, Nesting> writers = new ConcurrentHashMap<>();

	private final SessionHolder sessions;

	private final Transaction transaction;

	private final RowCounters counters;

	private final Lock connectionLock;

	private volatile @Nullable Writer writer;

	private @Nullable Aside aside;

	private boolean forbidden;

	/**
	 * Why the transaction was lost when it stepped aside. Its next use reports that.
	 */
	private @Nullable SQLException loss;

	Nesting(SessionHolder sessions, Transaction transaction, RowCounters counters, Lock connectionLock) {
		this.sessions = sessions;
		this.transaction = transaction;
		this.counters = counters;
		this.connectionLock = connectionLock;
	}

	/**
	 * Note that the current thread has got the write permit for the transaction.
	 */
	void permitted() {
		Writer current = new Writer(this.sessions.cluster(), Thread.currentThread());
		this.writer = current;
		writers.put(current, this);
	}

	void forbid() {
		this.forbidden = true;
	}

	void released() {
		Writer former = this.writer;
		this.writer = null;
		if (former != null) {
			writers.remove(former, this);
		}
	}

	void ended() {
		this.loss = null;
		if (this.aside != null) {
			this.aside.end();
			this.aside = null;
		}
	}

	/**
	 * Let another transaction of this thread step aside, if it has the write permit.
	 * @param deadline when to give up
	 * @throws SQLException if that is impossible; both transactions go on
	 */
	void makeRoom(Deadline deadline) throws SQLException {
		Nesting outer = writers.get(new Writer(this.sessions.cluster(), Thread.currentThread()));
		if (outer == null || outer == this || this.forbidden) {
			return;
		}
		String refusal = outer.stepAside(deadline);
		if (refusal != null) {
			throw SqlExceptions.state("Can't begin a second write transaction: this thread already has a write "
					+ "transaction on another connection, which is suspended (REQUIRES_NEW) or was not ended. It can't "
					+ "step aside, because " + refusal + ". Use one transaction for both, or start the second one "
					+ "before the first has written or after it has ended", "25001");
		}
		if (this.transaction.isBegun()) {
			// reserving keys was a commit, which has outdated the snapshot: read again
			stepAside(deadline);
		}
	}

	/**
	 * Give up the write lock.
	 * @return why that is impossible, or {@code null}
	 */
	private @Nullable String stepAside(Deadline deadline) {
		if (!this.connectionLock.tryLock()) {
			return "another thread is using its connection";
		}
		try {
			Session session = this.sessions.current();
			if (!this.transaction.isBegun()) {
				this.transaction.releaseUnlessBegun();
				return null;
			}
			if (!this.transaction.isUsable()) {
				this.transaction.abandon(deadline);
				return null;
			}
			if (session == null) {
				leaveLost(new IOException("its connection is closed"), deadline);
				return null;
			}
			return leave(exchanges(session, deadline), deadline);
		}
		finally {
			this.connectionLock.unlock();
		}
	}

	private @Nullable String leave(Exchanges exchanges, Deadline deadline) {
		String refusal = this.transaction.recording().refusal();
		if (refusal != null) {
			return refusal;
		}
		try {
			// this also receives the rest of an open result
			RowCounters.Values values = this.counters.read(exchanges);
			refusal = tryToLeave(exchanges);
			this.counters.restore(values, exchanges);
			if (refusal == null) {
				this.transaction.steppedAside();
				logger.debug("A transaction has stepped aside for another one of its thread");
			}
			return refusal;
		}
		catch (NotRepeatableException | EngineException | IOException | RuntimeException ex) {
			leaveLost(ex, deadline);
			return null;
		}
		finally {
			if (this.aside != null && !this.transaction.isAside()) {
				loseHalfDone(deadline);
			}
		}
	}

	private @Nullable String tryToLeave(Exchanges exchanges)
			throws NotRepeatableException, EngineException, IOException {
		Aside prepared;
		try {
			prepared = new Aside(this.transaction.recording(), exchanges, RowCounters::answer);
		}
		catch (NotRepeatableException ex) {
			return ex.getMessage();
		}
		catch (EngineException ex) {
			if (ex.kind() != FailureKind.STATEMENT) {
				throw ex;
			}
			return "its statements can't be examined: " + ex.getMessage();
		}
		this.aside = prepared;
		prepared.leave(this.sessions.cluster(), exchanges);
		return null;
	}

	private void leaveLost(Exception cause, Deadline deadline) {
		this.loss = rollBack(cause, deadline);
		this.transaction.steppedAside();
	}

	void requireNotLost() throws SQLException {
		if (this.loss != null) {
			throw this.loss;
		}
	}

	/**
	 * Repeat the transaction, which has begun again with the write lock.
	 * @throws SQLException if it does not have the same effect; it is rolled back then
	 */
	void resume(Deadline deadline) throws SQLException {
		Session session = this.sessions.current();
		Aside left = this.aside;
		if (session == null || left == null) {
			throw lose(new IOException("its connection is closed"), deadline);
		}
		try {
			Exchanges exchanges = exchanges(session, deadline);
			RowCounters.Values values = this.counters.read(exchanges);
			Long rowid = left.resume(exchanges);
			this.counters.restore((rowid != null) ? values.withRowid(rowid) : values, exchanges);
			ended();
		}
		catch (NotRepeatableException | EngineException | IOException | RuntimeException ex) {
			SQLException failure = lose(ex, deadline);
			throw (this.sessions.isCancelled() || deadline.isOver())
					? SqlExceptions
						.timedOut("The transaction was rolled back because a statement timed out or was cancelled", ex)
					: failure;
		}
		finally {
			if (this.aside != null) {
				loseHalfDone(deadline);
			}
		}
	}

	/**
	 * After an {@link Error}, a part of the transaction must not be committed.
	 */
	private void loseHalfDone(Deadline deadline) {
		lose(new IOException("an error has interrupted its repetition"), deadline);
	}

	private Exchanges exchanges(Session session, Deadline deadline) {
		return new Exchanges(session, () -> this.sessions.exchangeDeadline(deadline));
	}

	private SQLException lose(Exception cause, Deadline deadline) {
		return this.transaction.broken(rollBack(cause, deadline));
	}

	private SQLException rollBack(Exception cause, Deadline deadline) {
		if (!(cause instanceof NotRepeatableException)
				&& !(cause instanceof EngineException ex && !ex.kind().endsSession())) {
			this.sessions.discard();
		}
		this.transaction.abandon(deadline);
		return SqlExceptions.restart(
				"it has stepped aside for another transaction of its thread (REQUIRES_NEW), and can't go on", cause);
	}

	private record Writer(Cluster cluster, Thread thread) {

	}

}
