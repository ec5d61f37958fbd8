package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.sql.SQLException;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.session.Backoff;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import org.jspecify.annotations.Nullable;

/**
 * Rolls back the transaction of a connection, and tells the application if what it has
 * read may be lost.
 */
public final class Rollback {

	private final SessionHolder sessions;

	private final Transaction transaction;

	Rollback(SessionHolder sessions, Transaction transaction) {
		this.sessions = sessions;
		this.transaction = transaction;
	}

	/**
	 * Roll back. This also succeeds if the session is lost, because the server has then
	 * rolled back.
	 */
	public void run(Deadline deadline) {
		try {
			if (this.transaction.isUsable() && !this.transaction.hasPermit()) {
				endReading(deadline);
			}
			else {
				abandon(deadline);
			}
		}
		finally {
			this.transaction.ended();
		}
	}

	/**
	 * Roll back because the application asks for it. It may act on what it has read, so
	 * it must learn if that could be lost.
	 * @param deadline when to give up
	 * @throws SQLException if the transaction is {@link Transaction#isUnconfirmed()
	 * unconfirmed} and stays so; it has ended then too
	 */
	public void asAsked(Deadline deadline) throws SQLException {
		asAsked(true, deadline);
	}

	private void asAsked(boolean mayReplay, Deadline deadline) throws SQLException {
		Session seenOn = this.transaction.unconfirmedOn();
		boolean knowsOfEnd = !this.transaction.hasFailedInSilence()
				&& (!this.transaction.isUsable() || this.sessions.wasClosedByCancel());
		Exception lost = this.transaction.hasFailedInSilence() ? this.transaction.failure() : null;
		try {
			if (lost == null && seenOn != null) {
				lost = seenOn.isClosed() ? endOfSession() : undo(deadline);
				// an equal replay confirms what it has read
				if (lost != null && mayReplay && this.transaction.failover()
					.replay(lost, new Backoff(this.sessions.timeouts().ofLeaderSearch(deadline)), deadline)) {
					lost = undo(deadline);
				}
			}
		}
		finally {
			run(deadline);
		}
		if (lost != null && !(knowsOfEnd && seenOn != null
				&& PendingCommits.areDurable(seenOn, this.sessions.cluster(), deadline))) {
			throw this.transaction.failover()
				.explain(
						SqlExceptions.restart("it lost the leader while it had the write lock, so what it has read may "
								+ "include commits that are lost. Do not act on it", lost));
		}
	}

	private Exception endOfSession() {
		SQLException failure = this.transaction.failure();
		return (failure != null) ? failure : new IOException("its connection is closed");
	}

	/**
	 * Like {@link #asAsked}, for a connection that is being closed.
	 */
	public void toClose() throws SQLException {
		asAsked(false, Deadline.within(PendingCommits.PATIENCE));
	}

	/**
	 * Roll back on the server and release the write permit. For the application, the
	 * transaction has not ended yet.
	 */
	public void abandon(Deadline deadline) {
		try {
			undo(deadline);
		}
		finally {
			this.transaction.nesting().ended();
			this.transaction.release();
		}
	}

	/**
	 * Roll back on the server, which also does so when a session is lost.
	 * @return why the session is lost, or {@code null} if it goes on
	 */
	@Nullable Exception undo(Deadline deadline) {
		Session session = this.sessions.current();
		if (session == null) {
			return new IOException("its connection is closed");
		}
		try {
			if (session.isInTransaction()) {
				session.rollback(this.sessions.timeouts().ofExchange(deadline));
			}
			return null;
		}
		catch (EngineException | IOException ex) {
			if (!FailureKind.of(ex).endsSession()) {
				// there was no transaction any more
				return null;
			}
			this.sessions.discard();
			return ex;
		}
	}

	/**
	 * End a transaction that has written nothing. If that fails, the session is closed,
	 * which releases the snapshot.
	 */
	private void endReading(Deadline deadline) {
		Session session = this.sessions.current();
		try {
			if (session != null && session.isInTransaction()) {
				session.endReading(this.sessions.timeouts().ofExchange(deadline));
			}
		}
		catch (IOException ex) {
			this.sessions.discard();
		}
	}

}
