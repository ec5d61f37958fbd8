package io.github.dqlite4j.spring.boot.autoconfigure.events.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import org.jspecify.annotations.Nullable;

/**
 * Tells the other instances, without the write lock, that the log lacks an entry.
 * <p>
 * Take an eviction that must return while a transaction holds the lock. Its instance
 * opens a connection with a known name, and closes it when the entry is committed. Nobody
 * counts as caught up who sees such a connection in the leader's list. Thread-safe.
 */
final class PendingMark implements AutoCloseable {

	/**
	 * For how long an instance relies on a list, and so how long a new mark takes to
	 * count.
	 */
	static final Duration LIST_VALIDITY = Duration.ofMillis(100);

	/**
	 * The application name of the connection, which all releases must keep.
	 */
	private static final String NAME = "pending cache invalidation";

	private static final Duration CHECK_PATIENCE = Duration.ofSeconds(1);

	private final ReentrantLock lock = new ReentrantLock();

	private final Cluster cluster;

	private volatile @Nullable Session session;

	private volatile boolean closed;

	PendingMark(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Set the mark, and return when every instance heeds it.
	 * @return {@code false} if there can be no mark: the engine lists no connections, or
	 * this instance is a reader or has stopped
	 * @throws IOException if the leader has not got it
	 */
	boolean set() throws IOException, InterruptedException {
		if (this.closed || this.cluster.isReader()) {
			return false;
		}
		Deadline deadline = Deadline.after(LogPoller.TIMEOUT);
		if (!this.lock.tryLock(deadline.remainingMillis(), TimeUnit.MILLISECONDS)) {
			throw new IOException("The leader has not answered for " + LogPoller.TIMEOUT.toSeconds() + " s");
		}
		try {
			return isOnLeader(deadline.earlier(Deadline.after(CHECK_PATIENCE))) || open(deadline);
		}
		finally {
			this.lock.unlock();
			if (this.closed) {
				remove();
			}
		}
	}

	/**
	 * A session is only kept once it counts, because the next caller does not wait again.
	 */
	private boolean open(Deadline deadline) throws IOException, InterruptedException {
		Session opened = this.cluster.openSession(deadline);
		try {
			if (!opened.isBundledEngine()) {
				return false;
			}
			opened.introduce(NAME, false, deadline);
			TimeUnit.NANOSECONDS.sleep(LIST_VALIDITY.toNanos());
			remove();
			this.session = opened;
			return true;
		}
		finally {
			if (this.session != opened) {
				opened.close();
			}
		}
	}

	private boolean isOnLeader(Deadline deadline) {
		Session current = this.session;
		try {
			return current != null && current.isLeader(deadline);
		}
		catch (IOException | EngineException ex) {
			return false;
		}
	}

	/**
	 * Remove the mark if nothing is pending, and nobody is setting it.
	 */
	void removeIf(BooleanSupplier isAllCommitted) {
		if (this.session == null || !this.lock.tryLock()) {
			return;
		}
		try {
			if (isAllCommitted.getAsBoolean()) {
				remove();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return whether a list has the mark of any instance. Our own counts too: the write
	 * that an eviction is meant for may commit after it.
	 */
	boolean isIn(List<OpenConnection> connections) {
		String database = this.cluster.options().database().toString();
		return connections.stream()
			.anyMatch((open) -> open.database().equals(database) && open.client().startsWith(NAME + ","));
	}

	@Override
	public void close() {
		this.closed = true;
		remove();
	}

	private void remove() {
		Session current = this.session;
		this.session = null;
		if (current != null) {
			current.close();
		}
	}

}
