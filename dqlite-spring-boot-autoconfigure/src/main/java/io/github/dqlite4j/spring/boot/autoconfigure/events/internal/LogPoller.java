package io.github.dqlite4j.spring.boot.autoconfigure.events.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.ClusterIdentity;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Reads the log on a session of its own, which no pool, statement log or meter sees.
 * <p>
 * Each poll begins with the last row of the one before. Rows are only pruned from the
 * front, so nothing was missed if that row is still there with its token.
 */
final class LogPoller implements AutoCloseable {

	private static final Logger logger = LoggerFactory.getLogger(LogPoller.class);

	private static final Duration INTERVAL = Duration.ofMillis(50);

	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(200);

	/**
	 * After this time without an answer, the leader is searched again.
	 */
	private static final Duration TIMEOUT = Duration.ofSeconds(5);

	private static final Duration QUIET_FAILURES = Duration.ofSeconds(30);

	private static final int BATCH = 500;

	private static final String NEXT = "SELECT rowid, token, origin, type, iif(rowid = ?1, '', payload) FROM "
			+ EventTable.NAME + " WHERE rowid >= ?1 ORDER BY rowid LIMIT " + BATCH;

	private static final String LAST = "SELECT rowid, token, type FROM " + EventTable.NAME
			+ " ORDER BY rowid DESC LIMIT 1";

	private static final String FIND = "SELECT rowid, token FROM " + EventTable.NAME + " WHERE token = ?";

	private static final String RESTORING = "SELECT 1 FROM sqlite_schema WHERE name = 'dqlite_unfinished_restore'";

	private final Cluster cluster;

	private final long origin;

	private final List<EventLog.Subscriber> subscribers;

	private final LogPruner pruner;

	private final BackgroundTask task = new BackgroundTask("dqlite-event-poller");

	private final Thread thread = this.task.thread(this::pollUntilClosed);

	private final CountDownLatch ready = new CountDownLatch(1);

	private volatile @Nullable Session session;

	private volatile boolean hasTable;

	private volatile boolean applicationRuns;

	private volatile boolean closed;

	private @Nullable Position position;

	/**
	 * Why entries were missed, until the subscribers have been told.
	 */
	private @Nullable String loss;

	private @Nullable ClusterIdentity identity;

	private long answeredAt = System.nanoTime();

	private boolean warned;

	LogPoller(Cluster cluster, long origin, List<EventLog.Subscriber> subscribers, LogPruner pruner) {
		this.cluster = cluster;
		this.origin = origin;
		this.subscribers = subscribers;
		this.pruner = pruner;
	}

	/**
	 * Start, and give the first poll a short time. If it comes later, it can't know which
	 * entries are newer than what the application has read.
	 */
	void start(Duration patience) {
		this.thread.start();
		try {
			this.ready.await(patience.toNanos(), TimeUnit.NANOSECONDS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		this.applicationRuns = true;
	}

	boolean hasTable() {
		return this.hasTable;
	}

	private void pollUntilClosed() {
		try {
			while (!this.closed) {
				LockSupport.parkNanos(attempt().toNanos());
			}
		}
		finally {
			disconnect();
		}
	}

	/**
	 * Poll once, and return the time until the next poll.
	 */
	private Duration attempt() {
		try {
			boolean caughtUp = poll(connect());
			this.answeredAt = System.nanoTime();
			if (this.warned) {
				this.warned = false;
				logger.info("This instance receives cluster events again");
			}
			return caughtUp ? INTERVAL : Duration.ZERO;
		}
		catch (IOException | EngineException ex) {
			disconnect();
			if (!this.warned && !this.closed && System.nanoTime() - this.answeredAt > QUIET_FAILURES.toNanos()) {
				this.warned = true;
				logger.warn("This instance can't receive cluster events, and keeps trying: {}", ex.getMessage());
			}
			return PAUSE_AFTER_FAILURE;
		}
		catch (RuntimeException | OutOfMemoryError ex) {
			this.loss = "it has failed with " + ex;
			throw ex;
		}
	}

	private Session connect() throws IOException {
		Session current = this.session;
		if (current == null || current.isSuperseded()) {
			disconnect();
			current = this.cluster.openSession(deadline());
			this.session = current;
			ClusterIdentity found = new ClusterAdministration(this.cluster, TIMEOUT).identityAndOrigin().orElse(null);
			if (this.identity != null && !this.identity.equals(found)) {
				this.loss = "the cluster was restored or recovered";
			}
			this.identity = found;
		}
		return current;
	}

	private boolean poll(Session session) throws IOException, EngineException {
		long sentAt = System.nanoTime();
		Position from = this.position;
		if (from == null || this.loss != null) {
			skipToEnd(session);
			return false;
		}
		if (!readAfter(from, session)) {
			return false;
		}
		this.subscribers.forEach((subscriber) -> subscriber.caughtUp(sentAt));
		Position reached = Objects.requireNonNull(this.position);
		if (!this.cluster.isReader()) {
			this.pruner.caughtUp(reached);
		}
		if (this.cluster.isReader() || !reached.equals(Position.START)) {
			this.ready.countDown();
		}
		return true;
	}

	private void skipToEnd(Session session) throws IOException, EngineException {
		try (RowStream restoring = session.query(RESTORING, Parameters.NONE, LogPoller::deadline)) {
			if (restoring.next()) {
				throw new IOException("The restore of the database is not finished. If it has ended, run it again.");
			}
		}
		try (RowStream rows = query(session, LAST, Parameters.NONE)) {
			RowBatch last = (rows != null && rows.next()) ? rows.row() : null;
			if (this.position == null && this.applicationRuns && last != null && !last.getText(2).isEmpty()) {
				this.loss = "it has started before it could reach the database";
			}
			this.position = (last != null) ? positionOf(last) : Position.START;
		}
		String reason = this.loss;
		if (reason != null) {
			this.subscribers.forEach((subscriber) -> subscriber.missed(reason));
			this.loss = null;
		}
	}

	/**
	 * Hand on a batch of entries, and return whether it was the last.
	 */
	private boolean readAfter(Position from, Session session) throws IOException, EngineException {
		try (RowStream rows = query(session, NEXT, Parameters.of(from.id()))) {
			Position first = (rows != null && rows.next()) ? positionOf(rows.row()) : Position.START;
			if (from.equals(Position.START) ? first.id() <= 1 : first.equals(from)) {
				int count = 0;
				for (boolean more = first.id() > 0; rows != null && more; more = rows.next()) {
					count++;
					if (rows.row().getLong(0) > from.id()) {
						handOn(rows.row());
					}
				}
				return count < BATCH;
			}
		}
		findAgain(from, session);
		return false;
	}

	/**
	 * Look for the last row elsewhere, because {@code VACUUM} numbers the rows anew.
	 */
	private void findAgain(Position last, Session session) throws IOException, EngineException {
		try (RowStream rows = query(session, FIND, Parameters.of(last.token()))) {
			if (rows != null && rows.next()) {
				this.position = positionOf(rows.row());
			}
			else {
				this.loss = "they were pruned before it could read them, or the database was restored or replaced";
			}
		}
	}

	private void handOn(RowBatch row) {
		String type = row.getText(3);
		String text = row.getText(4);
		boolean own = row.getLong(2) == this.origin;
		this.position = positionOf(row);
		this.pruner.count(row.getLength(3) + row.getLength(4));
		if (!type.isEmpty()) {
			this.subscribers.forEach((subscriber) -> subscriber.entry(type, text, own));
		}
	}

	/**
	 * Return the rows, or {@code null} if the table does not exist.
	 */
	private @Nullable RowStream query(Session session, String sql, Parameters parameters)
			throws IOException, EngineException {
		try {
			RowStream rows = session.query(sql, parameters, LogPoller::deadline);
			this.hasTable = true;
			return rows;
		}
		catch (EngineException ex) {
			if (!String.valueOf(ex.getMessage()).contains("no such table")) {
				throw ex;
			}
			this.hasTable = false;
			return null;
		}
	}

	private static Position positionOf(RowBatch row) {
		return new Position(row.getLong(0), row.getLong(1));
	}

	private static Deadline deadline() {
		return Deadline.after(TIMEOUT);
	}

	private void disconnect() {
		Session current = this.session;
		this.session = null;
		if (current != null) {
			current.close();
		}
	}

	@Override
	public void close() {
		this.closed = true;
		this.task.close();
		this.thread.interrupt();
		disconnect();
		this.pruner.close();
	}

}
