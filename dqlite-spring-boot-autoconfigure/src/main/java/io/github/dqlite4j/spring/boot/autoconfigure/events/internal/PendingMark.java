package io.github.dqlite4j.spring.boot.autoconfigure.events.internal;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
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

	private static final Logger logger = LoggerFactory.getLogger(PendingMark.class);

	private final ReentrantLock lock = new ReentrantLock();

	private final Cluster cluster;

	private volatile @Nullable Session session;

	PendingMark(Cluster cluster) {
		this.cluster = cluster;
	}

	/**
	 * Set the mark, and return when every instance heeds it.
	 */
	void set() {
		this.lock.lock();
		try {
			Deadline deadline = Deadline.after(LogPoller.TIMEOUT);
			if (!isOnLeader(deadline)) {
				close();
				Session opened = this.cluster.openSession(deadline);
				this.session = opened;
				opened.introduce(NAME, false, deadline);
				TimeUnit.NANOSECONDS.sleep(LIST_VALIDITY.toNanos());
			}
		}
		catch (IOException ex) {
			close();
			logger.debug("The leader is lost, so the other instances clear their caches", ex);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
		finally {
			this.lock.unlock();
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
				close();
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return whether a list has the mark of another instance.
	 */
	boolean isSetByOthers(List<OpenConnection> connections) {
		Session current = this.session;
		String own = (current != null) ? ClusterAdministration.clientName(current) : "";
		String database = this.cluster.options().database().toString();
		return connections.stream()
			.anyMatch((open) -> open.database().equals(database) && open.client().startsWith(NAME + ",")
					&& !own.equals(open.client()));
	}

	@Override
	public void close() {
		Session current = this.session;
		this.session = null;
		if (current != null) {
			current.close();
		}
	}

}
