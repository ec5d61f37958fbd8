package io.github.dqlite4j.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.SocketTimeoutException;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.internal.FailoverCounts.CommitOutcome;
import io.github.dqlite4j.client.internal.Resolution;
import io.github.dqlite4j.client.internal.SessionIdentity;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeConnection;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * Asks the leader whether a lost session has committed, through further changes of leader
 * until the leader timeout. It opens no database, so it neither counts towards the node's
 * limit of connections nor brings back a deleted branch.
 */
final class ReceiptLookup {

	/**
	 * How long to ask for a caller that has timed out, or was cancelled or interrupted.
	 */
	private static final Duration GRACE = Duration.ofSeconds(2);

	private static final long FIRST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

	private static final long LONGEST_PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	/**
	 * The code with which an engine rejects a type of request that it does not know.
	 */
	private static final int UNKNOWN_REQUEST = 1005;

	private final Cluster cluster;

	ReceiptLookup(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Return whether a session has committed after an index of the log.
	 */
	Resolution find(@Nullable SessionIdentity lost, long after, Deadline deadline) {
		Resolution found = lookUp(lost, after, deadline);
		CommitOutcome known = (found instanceof Resolution.Applied) ? CommitOutcome.APPLIED : CommitOutcome.NOT_APPLIED;
		this.cluster.failovers().commitResolved((found instanceof Resolution.Unknown) ? CommitOutcome.UNKNOWN : known);
		return found;
	}

	private Resolution lookUp(@Nullable SessionIdentity lost, long after, Deadline deadline) {
		// a node that is out of memory may leave out the index
		if (lost == null || after == 0) {
			return new Resolution.Unknown("the node gives no receipts");
		}
		// an interrupt may be what has ended the session
		boolean interrupted = Thread.interrupted();
		boolean hurries = interrupted || deadline.remainingMillis() < GRACE.toMillis();
		Request request = Request.outcome(lost.id(), lost.term(), lost.cluster(), after);
		try {
			return this.cluster.awaitLeader(hurries ? Deadline.within(GRACE) : deadline,
					(connection, end) -> ask(connection, request, end));
		}
		catch (IOException ex) {
			return new Resolution.Unknown("no leader could be asked for its receipt (" + ex.getMessage() + ")");
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

	private Resolution ask(NodeConnection connection, Request request, Deadline deadline)
			throws IOException, EngineException {
		connection.observeBy(this.cluster.leaderWatch());
		connection.interruptible(true);
		try {
			for (long pause = FIRST_PAUSE_NANOS; !deadline.isOver(); pause = Math.min(2 * pause, LONGEST_PAUSE_NANOS)) {
				Resolution outcome = Resolution.read(connection.exchange(request, RowBatch.class, deadline));
				if (outcome != null) {
					connection.interruptible(false);
					this.cluster.spares().offer(connection);
					return outcome;
				}
				LockSupport.parkNanos(pause);
				if (Thread.currentThread().isInterrupted()) {
					throw new InterruptedIOException("the thread was interrupted");
				}
			}
			throw new SocketTimeoutException("the leader " + connection.address() + " could not commit in time");
		}
		catch (EngineException ex) {
			if (ex.code() != UNKNOWN_REQUEST) {
				throw ex;
			}
			connection.close();
			return new Resolution.Unknown(
					"the leader " + connection.address() + " runs an engine that keeps no receipts");
		}
	}

}
