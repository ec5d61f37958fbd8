package io.github.dqlite4j.jdbc.internal.session;

import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.CancellationException;
import java.util.concurrent.TimeoutException;
import java.util.function.BooleanSupplier;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.WriteQueue;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.UnsentException;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.SqlExceptions;

/**
 * Waits for the write permit of a connection.
 */
public final class WritePermits {

	private final SessionHolder sessions;

	private final BooleanSupplier parkable;

	/**
	 * Create the permits of a connection.
	 * @param parkable tells whether its next write has row locks, and so only waits on
	 * the node
	 */
	public WritePermits(SessionHolder sessions, BooleanSupplier parkable) {
		this.parkable = parkable;
		this.sessions = sessions;
	}

	/**
	 * Wait for the write permit.
	 * @param deadline when to give up
	 * @return the permit, which the caller closes
	 * @throws SQLException if the wait exceeds the busy timeout
	 */
	public WriteQueue.Permit acquire(Deadline deadline) throws SQLException {
		requireNotCancelled();
		if (this.parkable.getAsBoolean()) {
			return this.sessions.cluster().writeQueue().acquireBesideOthers();
		}
		long start = System.nanoTime();
		try {
			return this.sessions.hasToken() ? this.sessions.cluster().writeQueue().acquireAtOnce() : await(deadline);
		}
		catch (WriteQueue.SelfDeadlockException ex) {
			throw SqlExceptions.state("Can't begin a second write transaction: " + ex.getMessage(),
					SqlState.ACTIVE_SQL_TRANSACTION);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw SqlExceptions.timedOut("The thread was interrupted while it waited in the write queue", ex);
		}
		catch (CancellationException ex) {
			this.sessions.discard();
			throw this.sessions.isCancelled()
					? SqlExceptions.timedOut("The statement timed out or was cancelled in the write queue", ex)
					: SqlExceptions.connectionLost("The connection was closed while it waited in the write queue",
							new UnsentException("nothing was sent"));
		}
		finally {
			this.sessions.lockWaitEnded(start);
		}
	}

	private void requireNotCancelled() throws SQLException {
		if (this.sessions.isCancelled()) {
			throw SqlExceptions.timedOut("The statement was cancelled", new UnsentException("nothing was written"));
		}
	}

	/**
	 * Wait in the write queue. While there is no leader, all writers wait for a new one,
	 * so that the leader timeout applies instead of the busy timeout.
	 */
	private WriteQueue.Permit await(Deadline deadline)
			throws SQLException, InterruptedException, WriteQueue.SelfDeadlockException {
		Cluster cluster = this.sessions.cluster();
		long start = System.nanoTime();
		Deadline leader = this.sessions.timeouts().ofLeaderSearch(deadline);
		try {
			WriteQueue.Permit permit = cluster.writeQueue()
				.acquire(this.sessions, this.sessions.timeouts().ofLockWait(deadline));
			if (!cluster.isSuspectedSince(start)) {
				this.sessions.timeouts().waitedForWriters(Duration.ofNanos(System.nanoTime() - start));
			}
			return permit;
		}
		catch (TimeoutException ex) {
			if (deadline.isOver()) {
				throw queryTimeout(ex);
			}
			boolean leaderLost = cluster.isSuspectedSince(start) || cluster.isLookingForLeader();
			if (!leaderLost && cluster.writeQueue().nodeNamesHolder()) {
				// let the node refuse it, because the holder may be in another process
				this.sessions.timeouts().waitedForWriters(this.sessions.timeouts().busy());
				return cluster.writeQueue().acquireAtOnce();
			}
			if (!leaderLost || leader.isOver()) {
				throw this.sessions.timeouts().queuedTooLong(ex);
			}
		}
		try {
			return cluster.writeQueue().acquire(this.sessions, leader);
		}
		catch (TimeoutException ex) {
			if (deadline.isOver()) {
				throw queryTimeout(ex);
			}
			throw SqlExceptions.connectionLost(
					"The write waited for a leader, and for other writers of this process, for longer than the "
							+ "leaderTimeout of " + cluster.options().leaderTimeout().toMillis()
							+ " ms; nothing was executed",
					ex);
		}
	}

	private static SQLException queryTimeout(TimeoutException cause) {
		return SqlExceptions.timedOut(
				"The query timeout ended while the statement waited for the write lock; nothing was executed", cause);
	}

}
