package io.github.dqlite4j.spring.internal.eventlog;

import java.io.IOException;
import java.time.Duration;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.BackgroundTask;
import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.client.internal.LockMode;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;
import org.slf4j.event.Level;

/**
 * Keeps the table at one row or more, and below a size. It writes on a thread of its own,
 * because the poller must not wait for the write lock.
 * <p>
 * Age needs no clock in the table: what precedes the position that this instance had five
 * minutes ago is at least that old. The row at that position stays, because it may have
 * been the last one until a moment ago, and other instances begin their poll with it.
 */
final class LogPruner implements AutoCloseable {

	static final Duration RETENTION = Duration.ofMinutes(5);

	static final long MAX_BYTES = 8L << 20;

	private static final Logger logger = LoggerFactory.getLogger(LogPruner.class);

	private static final String THREAD = "dqlite-event-pruner";

	private static final Duration PAUSE = Duration.ofSeconds(1);

	private static final String FIRST_ROW = """
			INSERT INTO %1$s (token, origin, type, payload)
			SELECT random(), 0, '', '' WHERE NOT EXISTS (SELECT 1 FROM %1$s)""".formatted(EventTable.NAME);

	/**
	 * Finds the oldest row to keep, if there are older ones.
	 */
	private static final String OLDEST_KEPT = """
			SELECT id, token FROM (SELECT rowid AS id, token,
				sum(length(type) + length(CAST(payload AS BLOB)) + %2$s) OVER (ORDER BY rowid DESC) AS bytes FROM %1$s)
			WHERE (bytes > %3$s OR id = ? AND token = ?) AND id > (SELECT min(rowid) FROM %1$s)
			ORDER BY id DESC LIMIT 1""".formatted(EventTable.NAME, EventLog.ENTRY_OVERHEAD, MAX_BYTES);

	private static final String DELETE = "DELETE FROM %1$s WHERE rowid < (SELECT rowid FROM %1$s WHERE rowid = ? AND token = ?)"
		.formatted(EventTable.NAME);

	private final Cluster cluster;

	private final Duration retention;

	private final BackgroundTask task = new BackgroundTask(THREAD);

	private volatile @Nullable Thread thread;

	private volatile boolean failed;

	private volatile Deadline pause = Deadline.within(Duration.ZERO);

	/**
	 * Begins high, so that instances with short lives prune too.
	 */
	private long newBytes = MAX_BYTES;

	private Position expired = Position.START;

	private Position aging = Position.START;

	private Deadline expiry = Deadline.within(Duration.ZERO);

	LogPruner(Cluster cluster, Duration retention) {
		this.cluster = cluster;
		this.retention = retention;
	}

	/**
	 * Note the size of an entry that the poller has read.
	 */
	void count(int bytes) {
		this.newBytes += bytes + EventLog.ENTRY_OVERHEAD;
	}

	/**
	 * Note the position of the poller, and start a round if one is due.
	 */
	void caughtUp(Position position) {
		Thread last = this.thread;
		if (last != null && last.isAlive() || !this.pause.isOver()) {
			return;
		}
		boolean empty = position.equals(Position.START);
		boolean due = empty || this.failed || this.newBytes > MAX_BYTES / 8;
		if (this.expiry.isOver()) {
			due |= !this.expired.equals(this.aging);
			this.expired = this.aging;
			this.aging = position;
			this.expiry = Deadline.after(this.retention);
		}
		if (due) {
			Position old = this.expired;
			Thread round = this.task.thread(() -> run(empty, old));
			this.thread = round;
			round.start();
			this.newBytes = 0;
		}
	}

	private void run(boolean empty, Position expired) {
		try (Session session = this.cluster.openSession(deadline())) {
			if (this.cluster.options().rowLocks()) {
				// the whole lock would have to wait for every open transaction
				session.lockAs(new LockMode(LockMode.Kind.ROWS, Duration.ZERO, 0, false), deadline());
			}
			if (empty) {
				session.execute(EventTable.CREATE, Parameters.NONE, deadline());
				session.execute(FIRST_ROW, Parameters.NONE, deadline());
			}
			else {
				prune(session, expired);
			}
			this.failed = false;
		}
		catch (IOException | EngineException ex) {
			// each of the writes can be repeated, whether or not it was applied
			logger.atLevel((!this.failed && ex instanceof EngineException) ? Level.INFO : Level.DEBUG)
				.log("The table of cluster events can't be {} now, which is tried again: {}",
						empty ? "created" : "pruned", ex.getMessage());
			this.failed = true;
			this.pause = Deadline.after(PAUSE);
		}
	}

	private void prune(Session session, Position expired) throws IOException, EngineException {
		Parameters kept;
		try (RowStream rows = session.query(OLDEST_KEPT, Parameters.of(expired.id(), expired.token()),
				this::deadline)) {
			if (!rows.next()) {
				return;
			}
			kept = Parameters.of(rows.row().getLong(0), rows.row().getLong(1));
		}
		session.execute(DELETE, kept, deadline());
	}

	private Deadline deadline() {
		return Deadline.after(this.cluster.options().leaderTimeout());
	}

	@Override
	public void close() {
		this.task.close();
		Thread last = this.thread;
		if (last != null) {
			last.interrupt();
		}
	}

}
