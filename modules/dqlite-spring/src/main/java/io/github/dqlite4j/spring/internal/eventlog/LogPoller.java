package io.github.dqlite4j.spring.internal.eventlog;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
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
import io.github.dqlite4j.client.internal.OpenConnection;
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

	/**
	 * How the queries of the pollers of all releases begin, by which they know each
	 * other.
	 */
	static final String SELECT = "SELECT rowid, token";

	/**
	 * After this time without an answer, the leader is searched again.
	 */
	static final Duration TIMEOUT = Duration.ofSeconds(5);

	private static final Logger logger = LoggerFactory.getLogger(LogPoller.class);

	private static final Duration INTERVAL = Duration.ofMillis(50);

	private static final Duration PAUSE_AFTER_FAILURE = Duration.ofMillis(200);

	private static final Duration WATCH_INTERVAL = Duration.ofMillis(500);

	private static final Duration QUIET_FAILURES = Duration.ofSeconds(30);

	private static final int BATCH = 500;

	private static final String NEXT = SELECT + ", origin, type, iif(rowid = ?1, '', payload) FROM " + EventTable.NAME
			+ " WHERE rowid >= ?1 ORDER BY rowid LIMIT " + BATCH;

	private static final String LAST = SELECT + ", type FROM " + EventTable.NAME + " ORDER BY rowid DESC LIMIT 1";

	private static final String FIND = SELECT + " FROM " + EventTable.NAME + " WHERE token = ?";

	private static final String RESTORING = "SELECT 1 FROM sqlite_schema WHERE name = 'dqlite_unfinished_restore'";

	private final Cluster cluster;

	private final long origin;

	private final List<EventLog.Subscriber> subscribers;

	private final LogPruner pruner;

	private final BackgroundTask task = new BackgroundTask("dqlite-event-poller");

	private final Thread thread = this.task.thread(this::pollUntilClosed);

	private final CountDownLatch ready = new CountDownLatch(1);

	private final InstanceWatch watch;

	private final PendingMark mark;

	private final PollRequest request = new PollRequest(this.thread);

	private volatile @Nullable Session session;

	private volatile boolean inTouch;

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

	private Deadline nextWatch = Deadline.within(Duration.ZERO);

	private Deadline listValidity = Deadline.within(Duration.ZERO);

	/**
	 * Whether the last list of connections had a mark or an outsider, or could not be
	 * read.
	 */
	private boolean mayBePending;

	private boolean warnedOfList;

	private boolean toldOfOutsiders;

	/**
	 * Whether somebody waits for the current poll.
	 */
	private boolean awaited;

	LogPoller(Cluster cluster, long origin, List<EventLog.Subscriber> subscribers, LogPruner pruner) {
		this.cluster = cluster;
		this.origin = origin;
		this.subscribers = subscribers;
		this.pruner = pruner;
		this.watch = new InstanceWatch(cluster.options());
		this.mark = new PendingMark(cluster.options(), this.thread);
	}

	boolean canMark() {
		return !this.closed && !this.cluster.isReader();
	}

	PendingMark mark() {
		return this.mark;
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

	/**
	 * Ask for a poll at once. One that is running does not count, because the node may
	 * have answered it already. All who ask meanwhile share the next one.
	 * @return whether it has succeeded; {@code false} at once while polls fail, and also
	 * while an instance may have a {@link PendingMark}, or publishes nothing
	 */
	CompletableFuture<Boolean> catchUp() {
		if (!this.inTouch || Thread.currentThread() == this.thread) {
			return CompletableFuture.completedFuture(false);
		}
		return this.request.make();
	}

	/**
	 * Return the name by which other instances watch this one, or {@code null} if there
	 * are none, or they can't be told anything now.
	 */
	@Nullable String watchedName() {
		Session current = this.session;
		return (current != null && this.inTouch && this.watch.seesOthers()) ? ClusterAdministration.clientName(current)
				: null;
	}

	private void pollUntilClosed() {
		try {
			while (!this.closed) {
				Duration pause = attemptUntilCaughtUp();
				if (!this.request.isWaiting()) {
					LockSupport.parkNanos(pause.toNanos());
				}
			}
		}
		finally {
			loseTouch();
		}
	}

	private Duration attemptUntilCaughtUp() {
		CompletableFuture<Boolean> waiting = this.request.take();
		this.awaited = waiting != null;
		Duration pause = Duration.ZERO;
		try {
			while (pause.isZero() && !this.closed) {
				pause = attempt();
			}
			return pause;
		}
		finally {
			if (waiting != null) {
				waiting.complete(this.inTouch && !pause.isZero() && !this.mayBePending);
			}
		}
	}

	private void loseTouch() {
		this.inTouch = false;
		CompletableFuture<Boolean> waiting = this.request.take();
		if (waiting != null) {
			waiting.complete(false);
		}
		disconnect();
	}

	/**
	 * Poll once, and return the time until the next poll.
	 */
	private Duration attempt() {
		try {
			Session current = connect();
			this.mark.beforePoll(current, deadline());
			boolean caughtUp = poll(current);
			this.mark.afterPoll();
			this.answeredAt = System.nanoTime();
			if (this.warned) {
				this.warned = false;
				logger.info("This instance receives cluster events again");
			}
			return caughtUp ? INTERVAL : Duration.ZERO;
		}
		catch (IOException | EngineException ex) {
			loseTouch();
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
			// a mark is lost with its leader, so no hit may come before that is noticed
			this.nextWatch = Deadline.within(Duration.ZERO);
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
		Deadline validity = Deadline.after(PendingMark.LIST_VALIDITY);
		List<OpenConnection> connections = listIfDue(session);
		if (!readAfter(from, session)) {
			return false;
		}
		if (connections != null) {
			this.listValidity = validity;
			this.nextWatch = Deadline.after(WATCH_INTERVAL);
			if (this.watch.reportsLoss(connections)) {
				this.subscribers.forEach(EventLog.Subscriber::instanceLost);
			}
			this.mayBePending = this.mark.isIn(connections) || !this.watch.outsiders().isEmpty();
			tellOfOutsiders();
		}
		this.inTouch = true;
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

	private void tellOfOutsiders() {
		boolean present = !this.watch.outsiders().isEmpty();
		if (present && this.awaited && !this.toldOfOutsiders) {
			logger.info("Cache hits go to the database while it is used by {}, which publishes no evictions."
					+ " If that is no instance of this application, set spring.datasource.dqlite.application-name to tell them apart.",
					String.join(" and ", this.watch.outsiders()));
		}
		this.toldOfOutsiders = present && (this.toldOfOutsiders || this.awaited);
	}

	/**
	 * Other engines have no list of connections, and so no marks. An instance that is
	 * refused the list, as a reader is, must assume that it has a mark.
	 */
	private @Nullable List<OpenConnection> listIfDue(Session session) throws IOException, EngineException {
		boolean due = (this.nextWatch.isOver() || this.awaited && this.listValidity.isOver())
				&& session.isBundledEngine()
				&& this.subscribers.stream().anyMatch(EventLog.Subscriber::watchesInstances);
		try {
			return due ? ClusterAdministration.connections(session, deadline()) : null;
		}
		catch (EngineException ex) {
			this.mayBePending = true;
			if (this.awaited && !this.warnedOfList) {
				this.warnedOfList = true;
				logger
					.warn("Cache hits that must be fresh go to the database, because this instance can't see pending invalidations."
							+ " With a reader's token, set spring.datasource.dqlite.cache.max-staleness, and use read-only transactions. The leader does not list its connections: {}",
							ex.getMessage());
			}
			this.listValidity = Deadline.within(this.warnedOfList ? WATCH_INTERVAL : Duration.ZERO);
			this.nextWatch = Deadline.after(WATCH_INTERVAL);
			return null;
		}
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
		if (type.equals(InstanceWatch.STOPPED)) {
			this.watch.stopped(text);
		}
		else if (!type.isEmpty()) {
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
		loseTouch();
		this.pruner.close();
	}

}
