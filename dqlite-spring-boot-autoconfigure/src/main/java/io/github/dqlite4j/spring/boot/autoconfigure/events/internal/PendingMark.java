package io.github.dqlite4j.spring.boot.autoconfigure.events.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ThreadFactory;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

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

	private static final Logger logger = LoggerFactory.getLogger(PendingMark.class);

	private final ReentrantLock lock = new ReentrantLock();

	private final Cluster cluster;

	private volatile @Nullable Session session;

	/**
	 * Whether there should be a mark. It only changes under the lock.
	 */
	private volatile boolean wanted;

	private volatile Deadline nextRenewal = Deadline.within(Duration.ZERO);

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
			this.wanted = true;
			ensure(deadline);
			return this.wanted;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Set a wanted mark again if the leader lacks it. That takes a thread of its own,
	 * because the one that repeats the entry may be waiting for the write lock.
	 */
	void renewIfDue(ThreadFactory threads) {
		if (this.wanted && !this.lock.isLocked() && this.nextRenewal.isOver()) {
			this.nextRenewal = Deadline.after(LIST_VALIDITY);
			threads.newThread(this::renew).start();
		}
	}

	private void renew() {
		if (this.closed || !this.lock.tryLock()) {
			return;
		}
		try {
			if (this.wanted) {
				ensure(Deadline.after(LogPoller.TIMEOUT));
			}
		}
		catch (IOException ex) {
			logger.debug("A pending cache invalidation could not be announced. This instance keeps trying", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Leaves the mark wanted, unless the engine can have none.
	 */
	private void ensure(Deadline deadline) throws IOException, InterruptedException {
		try {
			this.wanted = isOnLeader(deadline.earlier(Deadline.after(CHECK_PATIENCE))) || open(deadline);
		}
		finally {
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
		if ((!this.wanted && this.session == null) || !this.lock.tryLock()) {
			return;
		}
		try {
			if (isAllCommitted.getAsBoolean()) {
				this.wanted = false;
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
