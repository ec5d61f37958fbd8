package io.github.dqlite4j.node.internal.membership;

import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.internal.transport.NodeEndpoint;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.NodeSession.RefusedException;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Holds back writes while leadership is transferred, by holding the write locks of the
 * databases on the leader. Writers that wait for a lock continue on the next leader.
 * <p>
 * Without the fence, the next leader could apply a commit in progress although the client
 * got an error, which leaves the transaction in doubt.
 */
public final class WriteFence implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(WriteFence.class);

	private static final Duration PAUSE = Duration.ofMillis(1);

	/**
	 * Lock databases of the application first: their writers may wait for the next value
	 * of a sequence, whose counter is in a reserved database, but never the other way
	 * round.
	 */
	private static final Comparator<DatabaseName> LOCK_ORDER = Comparator.comparing(DatabaseName::isReserved);

	private final List<NodeSession> sessions = new ArrayList<>();

	private boolean complete = true;

	/**
	 * Acquire the write locks. Gives up on those that are not available in time.
	 * @param leader the leader
	 * @param databases the databases
	 * @param timeout how long to wait for writes in progress, in total
	 */
	public WriteFence(NodeEndpoint leader, Collection<DatabaseName> databases, Duration timeout) {
		Deadline deadline = Deadline.after(timeout);
		for (DatabaseName database : databases.stream().sorted(LOCK_ORDER).toList()) {
			try {
				NodeSession session = new NodeSession(leader, timeout);
				this.sessions.add(session);
				session.open(database);
				begin(session, deadline);
				awaitPendingCommits(session);
				awaitLog(leader, database, timeout);
			}
			catch (IOException ex) {
				this.complete = false;
				logger.info("Writers to the database {} of the dqlite node at {} are not held back: {}", database,
						leader, ex.getMessage());
			}
		}
	}

	/**
	 * Return whether all writers are held back.
	 */
	boolean isComplete() {
		return this.complete;
	}

	private static void begin(NodeSession session, Deadline deadline) throws IOException {
		while (true) {
			try {
				session.ask(Request.execute("BEGIN IMMEDIATE", Parameters.NONE), Response.Result.class);
				return;
			}
			catch (RefusedException ex) {
				if (!ex.isBusy() || deadline.isOver()) {
					throw ex;
				}
				// another transaction is writing
				LockSupport.parkNanos(PAUSE.toNanos());
			}
		}
	}

	/**
	 * A shared commit passes the lock on before it is durable. The version of the data
	 * depends on all such commits, so the leader tells it only after them.
	 */
	private static void awaitPendingCommits(NodeSession session) throws IOException {
		session.ask(Request.query("PRAGMA data_version", Parameters.NONE), RowBatch.class);
	}

	private static void awaitLog(NodeEndpoint leader, DatabaseName database, Duration timeout) throws IOException {
		try (NodeSession session = new NodeSession(leader, timeout)) {
			session.open(database);
			session.ask(Request.query("SELECT count(*) FROM sqlite_master", Parameters.NONE), RowBatch.class);
		}
	}

	/**
	 * Release the locks.
	 */
	@Override
	public void close() {
		this.sessions.forEach(NodeSession::close);
	}

}
