package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;

import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import org.jspecify.annotations.Nullable;

/**
 * Rolls back the transaction of a connection.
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
