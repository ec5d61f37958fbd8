package io.github.dqlite4j.jdbc.internal.transaction;

import java.io.IOException;
import java.sql.SQLException;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.FailureKind;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.Response;

/**
 * Begins the transaction of a connection on the server. One that is recorded begins with
 * a savepoint in place of BEGIN.
 */
public final class Beginning {

	private static final String LOCK = "BEGIN IMMEDIATE";

	private final SessionHolder sessions;

	private final Transaction transaction;

	private final Retry retry;

	public Beginning(SessionHolder sessions, Transaction transaction, Retry retry) {
		this.sessions = sessions;
		this.transaction = transaction;
		this.retry = retry;
	}

	/**
	 * Begin in the round trip of the next statement.
	 */
	public void withNext(Session session) {
		if (this.transaction.recording().isStarted()) {
			session.beginWithNext(Recording.START);
		}
		else {
			session.beginWithNext();
		}
	}

	/**
	 * Begin in a round trip of its own, if the transaction has not begun, and send the
	 * savepoints. With the write permit, this takes the write lock.
	 */
	public void send(Deadline deadline) throws SQLException {
		if (this.transaction.needsBegin()) {
			sendWithoutSavepoints(deadline);
			sendSavepoints(deadline);
		}
	}

	/**
	 * Return whether the next write can begin the transaction, and take the lock itself.
	 */
	public boolean isLeftToWrite() {
		return this.transaction.needsBegin() && !this.transaction.earlySavepoints().exist();
	}

	/**
	 * Begin without the lock, and run a first write that returns rows. These are two
	 * round trips, but one exchange: if the leader changes while the write waits for the
	 * lock, both are repeated on the next one.
	 */
	public RowStream queryFirst(String sql, boolean star, Parameters parameters, Deadline deadline)
			throws SQLException {
		try {
			return this.retry.run(sql, parameters, false, deadline, (session) -> {
				String begin = this.transaction.recording().isStarted() ? Recording.START_SQL : LOCK;
				return session.queryAfterBegin(begin, sql, star, parameters,
						() -> this.sessions.timeouts().ofExchange(deadline));
			});
		}
		finally {
			this.transaction.releaseUnlessBegun();
		}
	}

	/**
	 * Run the first write of a transaction together with its BEGIN.
	 */
	public Response.Result executeFirst(String sql, Parameters parameters, Deadline deadline) throws SQLException {
		try {
			return this.retry.run(sql, parameters, false, deadline, (session) -> {
				withNext(session);
				return session.execute(sql, parameters, this.sessions.timeouts().ofExchange(deadline));
			});
		}
		catch (SQLException ex) {
			if (ex.getCause() instanceof ProtocolException malformed) {
				throw SqlExceptions.outcomeUnknown("the write", malformed);
			}
			throw ex;
		}
		finally {
			this.transaction.releaseUnlessBegun();
		}
	}

	void sendWithoutSavepoints(Deadline deadline) throws SQLException {
		if (!this.transaction.needsBegin()) {
			return;
		}
		try {
			this.retry.run(false, deadline, (session) -> {
				begin(this.transaction, session, this.sessions.timeouts().ofExchange(deadline));
				return true;
			});
		}
		finally {
			this.transaction.releaseUnlessBegun();
		}
	}

	/**
	 * Take the write lock in a transaction that has begun, and may have only a snapshot.
	 * Like a first write, this fails if another one has committed since.
	 */
	public void lockSnapshot(Deadline deadline) throws SQLException {
		this.retry.run(false, deadline, (session) -> {
			lockInside(session, this.sessions.timeouts().ofExchange(deadline));
			return true;
		});
	}

	void sendSavepoints(Deadline deadline) throws SQLException {
		for (String name : this.transaction.earlySavepoints().take()) {
			SqlStatement savepoint = SqlParser.parse("SAVEPOINT " + Quoting.name(name)).get(0);
			Response.Result result = this.retry.run(false, deadline, (session) -> session.execute(savepoint.sql(),
					Parameters.NONE, this.sessions.timeouts().ofExchange(deadline)));
			this.transaction.recording().addEarlySavepoint(savepoint, result);
		}
	}

	static void begin(Transaction transaction, Session session, Deadline deadline) throws IOException, EngineException {
		if (!transaction.recording().isStarted()) {
			session.begin(transaction.hasPermit() ? LOCK : "BEGIN", deadline);
		}
		else if (transaction.hasPermit()) {
			lockAfterSavepoint(session, deadline);
		}
		else {
			session.begin(Recording.START_SQL, deadline);
		}
	}

	/**
	 * BEGIN IMMEDIATE takes the lock before it notices the open transaction, and keeps
	 * it. In the other order, the engine would copy each changed page for the savepoint.
	 */
	private static void lockAfterSavepoint(Session session, Deadline deadline) throws IOException, EngineException {
		session.beginWithNext(Recording.START);
		try {
			lockInside(session, deadline);
		}
		catch (EngineException ex) {
			if (session.isInTransaction() && !ex.kind().endsSession()) {
				rollBack(session, ex, deadline);
			}
			throw ex;
		}
	}

	private static void lockInside(Session session, Deadline deadline) throws IOException, EngineException {
		try {
			session.execute(LOCK, Parameters.NONE, deadline);
		}
		catch (EngineException ex) {
			if (!session.isInTransaction() || ex.kind() != FailureKind.STATEMENT
					|| !String.valueOf(ex.getMessage()).contains("within a transaction")) {
				throw ex;
			}
		}
	}

	private static void rollBack(Session session, EngineException cause, Deadline deadline) throws IOException {
		try {
			session.rollback(deadline);
		}
		catch (EngineException ex) {
			// the failure has already ended the transaction
			cause.addSuppressed(ex);
		}
	}

}
