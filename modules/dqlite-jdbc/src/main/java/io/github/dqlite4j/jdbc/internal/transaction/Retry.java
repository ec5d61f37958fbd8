package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.sql.SQLException;
import java.sql.SQLRecoverableException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.session.Backoff;
import io.github.dqlite4j.jdbc.internal.session.Exchange;
import io.github.dqlite4j.jdbc.internal.session.FatalStatements;
import io.github.dqlite4j.jdbc.internal.session.Reading;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Repeats failed exchanges with the engine, or decides which error to report. This
 * depends on whether the exchange was executed, according to its {@link FailureKind}:
 * <ul>
 * <li>an exchange that waits for the write lock is repeated until the busy timeout;
 * <li>outside a transaction, an exchange that was not executed or writes nothing is
 * repeated on the next leader;
 * <li>a write or COMMIT with an unknown outcome is never repeated;
 * <li>a transaction that has lost its session goes on if {@link Failover} can replay it;
 * <li>what the node has ended on purpose is never repeated;
 * <li>a statement that {@linkplain FatalStatements ends nodes} is not sent again.
 * </ul>
 */
public final class Retry {

	/**
	 * After this pause, the node must answer before a COMMIT is sent. A COMMIT to a node
	 * that has died in the pause would be in doubt.
	 */
	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(250);

	private final SessionHolder sessions;

	private final Transaction transaction;

	private final FatalStatements fatal;

	private long lastAnswerAt = System.nanoTime();

	public Retry(SessionHolder sessions, Transaction transaction) {
		this.sessions = sessions;
		this.transaction = transaction;
		this.fatal = new FatalStatements(sessions);
	}

	public FatalStatements fatalStatements() {
		return this.fatal;
	}

	/**
	 * Run an exchange that only begins or ends a transaction.
	 */
	public <T> T run(boolean commits, Deadline deadline, Exchange<T> exchange) throws SQLException {
		return run(null, Parameters.NONE, commits, deadline, exchange);
	}

	/**
	 * Run an exchange.
	 * @param sql the statement that it sends, if any
	 * @param parameters its values
	 * @param commits whether it commits: a write outside a transaction, or a COMMIT
	 * @param deadline when to give up
	 * @param exchange the exchange; it may begin the transaction
	 * @return its result
	 * @throws SQLException if it failed and can't be repeated
	 */
	public <T> T run(@Nullable String sql, Parameters parameters, boolean commits, Deadline deadline,
			Exchange<T> exchange) throws SQLException {
		return run(sql, List.of(parameters), commits, deadline, exchange);
	}

	/**
	 * Run an exchange with several executions, each with its own values.
	 */
	public <T> T run(@Nullable String sql, List<Parameters> parameters, boolean commits, Deadline deadline,
			Exchange<T> exchange) throws SQLException {
		Backoff backoff = null;
		Session waitingOn = null;
		Deadline busy = Deadline.NEVER;
		long waitingSince = 0;
		int waits = 0;
		this.fatal.undecided();
		while (true) {
			boolean inside = this.transaction.isBegun();
			Session session = null;
			Exception failure;
			refuse(this.fatal.refusal(sql, parameters));
			try {
				session = session(inside, commits, (backoff != null) ? backoff.leader() : deadline);
				if (session != waitingOn) {
					waitingOn = session;
					waitingSince = System.nanoTime();
					waits = 0;
					busy = this.sessions.timeouts().beginLockWait();
				}
				session.limitLockWait(busy, this.sessions.timeouts().ofExchange(deadline));
				if (commits || this.transaction.hasPermit() || this.transaction.rowLocks().guardsReads()) {
					this.transaction.rowLocks().present(session, deadline);
				}
				this.transaction.clock().present(session, this.transaction.isActive());
				this.fatal.sending(sql, parameters, session, deadline);
				T result = exchange.run(session);
				this.fatal.answered(result);
				this.lastAnswerAt = System.nanoTime();
				this.transaction.updateFrom(session);
				return result;
			}
			catch (EngineException | IOException ex) {
				failure = ex;
			}
			catch (IllegalArgumentException ex) {
				this.fatal.undecided();
				if (session != null) {
					this.transaction.updateFrom(session);
				}
				throw SqlExceptions.data(ex.getMessage(), SqlState.CHARACTER_NOT_IN_REPERTOIRE);
			}
			failIfFatal(commits, failure, deadline);
			if (session != null && FailureKind.of(failure) == FailureKind.BUSY && busy.isOver() && !deadline.isOver()) {
				failure = unlessDeposed(session, failure, deadline);
			}
			if (backoff == null) {
				backoff = new Backoff(this.sessions.timeouts().ofLeaderSearch(deadline));
			}
			if (!mayRepeat(commits, inside, session, failure, deadline, busy, backoff)) {
				throw report(commits, inside, (failure instanceof EngineException ex)
						? ex.afterAttempts(waits + 1, Duration.ofNanos(System.nanoTime() - waitingSince)) : failure,
						deadline);
			}
			waits += (FailureKind.of(failure) == FailureKind.BUSY) ? 1 : 0;
		}
	}

	/**
	 * A leader that was paused together with this process ends its writers' waits before
	 * it learns of its successor. A query is only answered by a confirmed leader.
	 * @return the timeout of the lock, or why the session is lost
	 */
	private Exception unlessDeposed(Session session, Exception timeout, Deadline deadline) {
		try {
			if (session.isBundledEngine()) {
				session.query("SELECT 1", Parameters.NONE, () -> this.sessions.timeouts().ofExchange(deadline)).close();
			}
			return timeout;
		}
		catch (EngineException ex) {
			return (ex.kind() == FailureKind.NOT_LEADER) ? ex : timeout;
		}
		catch (IOException ex) {
			return UnsentException.behind(session.node(), ex);
		}
	}

	private void refuse(@Nullable SQLException refusal) throws SQLException {
		if (refusal != null) {
			throw this.transaction.isActive() ? this.transaction.broken(refusal) : refusal;
		}
	}

	private void failIfFatal(boolean commits, Exception failure, Deadline deadline) throws SQLException {
		FailureKind kind = FailureKind.of(failure);
		// a statement counts as unsent if the request that prepares it breaks the
		// connection
		boolean broke = kind == FailureKind.CONNECTION_LOST
				|| kind == FailureKind.NOT_SENT && failure.getCause() != null;
		if (broke && !this.sessions.isClosed() && !this.sessions.isGivenUp(failure, deadline)) {
			SQLException ended = this.fatal.lost(failure);
			if (ended != null) {
				this.sessions.discard();
				if (commits && !kind.isNotExecuted()) {
					throw SqlExceptions.outcomeUnknown("the write", ended);
				}
				refuse(ended);
			}
		}
		else if (kind.endsSession() || kind == FailureKind.BUSY) {
			this.fatal.undecided();
		}
		else {
			this.fatal.rejected(kind == FailureKind.CONSTRAINT);
		}
	}

	private Session session(boolean inside, boolean commits, Deadline deadline)
			throws SQLException, UnsentException, EngineException {
		if (!inside) {
			try {
				return commits ? this.sessions.sessionForWrite(deadline) : this.sessions.session(deadline);
			}
			catch (SQLRecoverableException ex) {
				throw this.transaction.failures().lost(ex);
			}
		}
		Session session = this.sessions.current();
		if (session == null) {
			throw new UnsentException("the connection is closed");
		}
		if (commits && (System.nanoTime() - this.lastAnswerAt > PAUSE_NANOS || session.needsLeaderCheck())) {
			requireAnswer(session, deadline);
		}
		return session;
	}

	private void requireAnswer(Session session, Deadline deadline) throws UnsentException, EngineException {
		try {
			// a node that answers also says whether it accepts the COMMIT
			session.isLeader(this.sessions.timeouts().ofExchange(deadline));
		}
		catch (IOException ex) {
			throw UnsentException.behind(session.node(), ex);
		}
	}

	private boolean mayRepeat(boolean commits, boolean inside, @Nullable Session session, Exception failure,
			Deadline deadline, Deadline busy, Backoff backoff) throws SQLException {
		FailureKind kind = FailureKind.of(failure);
		try {
			if (commits && inside && EventRoom.isAtQuota(failure)) {
				return this.transaction.failover().replayWithRoom(backoff, deadline);
			}
			if (inside && !commits && kind == FailureKind.STALE_SNAPSHOT) {
				return renewSnapshot(deadline);
			}
			if (!kind.endsSession()) {
				return awaitLock(kind, session, busy.earlier(deadline), backoff);
			}
			this.sessions.discard();
			if (commits && !kind.isNotExecuted()) {
				return false;
			}
			if (inside) {
				return this.transaction.failover().replay(failure, backoff, deadline);
			}
			boolean repeatable = kind != FailureKind.MALFORMED_RESPONSE && !kind.isDeliberate();
			return repeatable && !this.sessions.isGivenUp(failure, deadline) && backoff.awaitLeader();
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw kind.endsSession()
					? SqlExceptions.connectionLost(
							"The thread was interrupted while it waited for a leader; nothing was executed", ex)
					: SqlExceptions.timedOut("The thread was interrupted while it waited for the write lock", ex);
		}
	}

	/**
	 * Move the transaction to a new snapshot, if new statistics have outdated its own.
	 * @param deadline when to give up
	 * @return whether the refused write can be repeated
	 */
	public boolean renewSnapshot(Deadline deadline) {
		return this.transaction.failover()
			.replayAfterStatistics(new Backoff(this.sessions.timeouts().ofLeaderSearch(deadline)), deadline);
	}

	/**
	 * A transaction does not count as begun while its first statement is repeated for the
	 * lock. It has done nothing, so it can still move to another leader.
	 */
	private boolean awaitLock(FailureKind kind, @Nullable Session session, Deadline until, Backoff backoff)
			throws InterruptedException {
		long start = System.nanoTime();
		boolean again = false;
		try {
			again = kind == FailureKind.BUSY && backoff.awaitLock(until);
			return again;
		}
		finally {
			this.sessions.lockWaitEnded(start);
			if (!again && session != null) {
				this.transaction.updateFrom(session);
			}
		}
	}

	private SQLException report(boolean commits, boolean inside, Exception failure, Deadline deadline) {
		if (!FailureKind.of(failure).endsSession()) {
			EngineException refused = (EngineException) failure;
			if (refused.code() == Reservation.LOST) {
				this.transaction.rowLocks().outerIsLost();
			}
			if (refused.kind() == FailureKind.BUSY && deadline.isOver()) {
				SQLException timeout = SqlExceptions.timedOut(
						"The query timeout ended while the statement waited for a lock; nothing was executed", refused);
				return (this.transaction.isBegun() && !commits) ? this.transaction.broken(timeout) : timeout;
			}
			return (this.transaction.isBegun() && !commits) ? this.transaction.failures().failed(refused, deadline)
					: this.transaction.failures().refused(refused);
		}
		if (commits && !FailureKind.of(failure).isNotExecuted()) {
			return SqlExceptions.outcomeUnknown(inside ? "the COMMIT" : "the write", failure);
		}
		if (failure instanceof EngineException ex && ex.kind() == FailureKind.ENDED_BY_NODE) {
			SQLException ended = this.sessions.timeouts().refused(ex);
			return this.transaction.isActive() ? this.transaction.broken(ended) : ended;
		}
		SQLException lost = lost(inside, failure, deadline);
		if (lost instanceof SQLRecoverableException broke
				&& FailureKind.of(failure) != FailureKind.MALFORMED_RESPONSE) {
			lost = this.transaction.failures().lost(broke);
		}
		return inside ? this.transaction.broken(this.transaction.failover().explain(lost)) : lost;
	}

	private SQLException lost(boolean inside, Exception failure, Deadline deadline) {
		if (this.sessions.isGivenUp(failure, deadline) || FailureKind.of(failure) == FailureKind.CANCELLED) {
			return SqlExceptions
				.timedOut(inside ? "The transaction was rolled back because a statement timed out or was cancelled"
						: "The statement timed out or was cancelled; nothing was written", failure);
		}
		if (!inside) {
			return SqlExceptions.connectionLost("The connection to the leader was lost; nothing was written", failure);
		}
		if (failure instanceof EngineException ex && ex.code() == FailureKind.LOST_WRITER_CODE) {
			return SqlExceptions.restart("the node has ended it", failure);
		}
		return (failure instanceof EngineException) ? SqlExceptions.restart("the node lost leadership", failure)
				: SqlExceptions.connectionLost("The connection of the transaction broke; nothing was written", failure);
	}

	/**
	 * Read from an open result. This is never repeated.
	 * @param step reads the rows
	 * @return its result
	 * @throws SQLException if the statement failed after some rows, or the connection
	 * broke
	 */
	public <T> T reading(Reading<T> step) throws SQLException {
		try {
			T result = step.run();
			this.fatal.rowsRead();
			return result;
		}
		catch (EngineException | IOException ex) {
			failIfFatal(false, ex, Deadline.NEVER);
			if (FailureKind.of(ex).endsSession()) {
				this.sessions.discard();
			}
			this.transaction.failover().lostWithResult(ex);
			throw report(false, this.transaction.isBegun(), ex, Deadline.NEVER);
		}
	}

}
