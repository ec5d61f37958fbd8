package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.time.Duration;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.Tenure;
import io.github.dqlite4j.client.net.Deadline;

/**
 * The commits that were not durable yet when a transaction got the write lock. It has
 * seen them, and the answer to its COMMIT or ROLLBACK confirms them. A timeout or a
 * cancellation ends its session, so there is no such answer then.
 */
final class PendingCommits {

	/**
	 * How long to wait for a confirmation where a lost leader must not hold up the
	 * caller.
	 */
	static final Duration PATIENCE = Duration.ofSeconds(5);

	private PendingCommits() {
	}

	/**
	 * Return whether those that an ended session has seen are durable. A new session
	 * reads, and so waits for them. Then the leader tells whether it has given any up.
	 * @return {@code false} also if that can't be found out in time
	 */
	static boolean areDurable(Session ended, Cluster cluster, Deadline whole) {
		Deadline deadline = whole.earlier(Deadline.within(PATIENCE));
		// an interrupt may be what has ended the session
		boolean interrupted = Thread.interrupted();
		try (Session session = cluster.openSession(deadline)) {
			Tenure then = ended.tenure();
			Tenure now = session.tenure();
			return then != null && now != null && now.continues(then);
		}
		catch (IOException ex) {
			return false;
		}
		finally {
			if (interrupted) {
				Thread.currentThread().interrupt();
			}
		}
	}

}
