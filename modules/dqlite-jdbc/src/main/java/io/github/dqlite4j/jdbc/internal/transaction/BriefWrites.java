package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.sql.SQLException;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.LockMode;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.replay.Exchanges;
import io.github.dqlite4j.jdbc.internal.replay.NotRepeatableException;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.session.Timeouts;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Commits writes to counters beside the transaction of a connection with row locks, on a
 * second session. They wait for the end of no transaction with row locks. A write may be
 * applied twice, or although it has failed.
 */
public final class BriefWrites {

	private static final Logger logger = LoggerFactory.getLogger(BriefWrites.class);

	private final SessionHolder sessions;

	private final Transaction transaction;

	private volatile @Nullable Session session;

	BriefWrites(SessionHolder sessions, Transaction transaction) {
		this.sessions = sessions;
		this.transaction = transaction;
	}

	/**
	 * Run work in a transaction of its own, and commit it.
	 * @return its result, or {@code null} if the caller must do it with the whole lock
	 * @throws SQLException if another writer has had the whole lock for too long
	 */
	public <T> @Nullable T tryToCommit(Work<T> work, Deadline deadline) throws SQLException {
		LockMode mode = this.transaction.rowLocks().briefMode(deadline);
		while (mode != null) {
			Session kept = this.session;
			try {
				Session own = (kept != null) ? kept : open(deadline);
				return own.hasRowLocks() ? commit(own, mode, work, deadline) : null;
			}
			catch (EngineException | IOException | NotRepeatableException ex) {
				close();
				if (ex instanceof EngineException refusal && refusal.kind() == FailureKind.BUSY) {
					throw this.sessions.timeouts().refused(refusal);
				}
				// a kept session may be that of an earlier leader
				if (kept == null) {
					logger.debug("A counter can't be written beside the transaction: {}", ex.getMessage());
					return null;
				}
			}
		}
		return null;
	}

	private Session open(Deadline deadline) throws IOException {
		Session opened = this.sessions.cluster().openSession(this.sessions.timeouts().ofLeaderSearch(deadline));
		this.session = opened;
		if (this.sessions.isClosed()) {
			close();
		}
		return opened;
	}

	private <T> T commit(Session own, LockMode mode, Work<T> work, Deadline deadline)
			throws IOException, EngineException, NotRepeatableException {
		Timeouts timeouts = this.sessions.timeouts();
		own.limitLockWait(timeouts.ofLockWait(deadline), timeouts.ofExchange(deadline));
		own.lockAs(mode, timeouts.ofExchange(deadline));
		own.begin("BEGIN IMMEDIATE", timeouts.ofExchange(deadline));
		T result = work.run(new Exchanges(own, () -> timeouts.ofExchange(deadline)));
		own.commit(timeouts.ofExchange(deadline));
		return result;
	}

	/**
	 * End the second session. The next write opens another.
	 */
	public void close() {
		Session own = this.session;
		this.session = null;
		if (own != null) {
			own.close();
		}
	}

	/**
	 * The statements of a write.
	 *
	 * @param <T> the type of the result
	 */
	@FunctionalInterface
	public interface Work<T> {

		/**
		 * Run them. All other open transactions are parked meanwhile.
		 */
		T run(Exchanges exchanges) throws IOException, EngineException, NotRepeatableException;

	}

}
