package io.github.dqlite4j.spring.internal.eventlog;

import java.io.IOException;
import java.security.SecureRandom;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.locks.ReentrantLock;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;

import javax.sql.DataSource;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.EngineException;
import org.jspecify.annotations.Nullable;

/**
 * A log in the database that every instance reads in the order of commits. It has no
 * table, thread or connection until it has a subscriber.
 */
public final class EventLog implements AutoCloseable {

	/**
	 * What an entry counts in limits on memory, besides its texts.
	 */
	public static final int ENTRY_OVERHEAD = 100;

	/**
	 * How long it is worth waiting for {@link #catchUp()}.
	 */
	public static final Duration CATCH_UP_PATIENCE = LogPoller.TIMEOUT;

	private static final Duration START_PATIENCE = Duration.ofSeconds(2);

	private static final Duration LOCK_HOLDER_PATIENCE = Duration.ofSeconds(1);

	private final long origin = new SecureRandom().nextLong();

	private final List<Subscriber> subscribers = new CopyOnWriteArrayList<>();

	private final ReentrantLock lock = new ReentrantLock();

	private final Supplier<@Nullable DataSource> dataSource;

	private @Nullable Supplier<ConnectionOptions> options;

	private volatile @Nullable Running running;

	/**
	 * Create a log.
	 * @param dataSource the data source whose transactions to join, if there is one
	 */
	public EventLog(Supplier<@Nullable DataSource> dataSource) {
		this.dataSource = dataSource;
	}

	/**
	 * Name the database. That happens when the application first asks for it.
	 */
	public void open(Supplier<ConnectionOptions> options) {
		startAfter(() -> this.options = options);
	}

	/**
	 * Add a subscriber for all entries that commit from now on.
	 */
	public void subscribe(Subscriber subscriber) {
		startAfter(() -> this.subscribers.add(subscriber));
	}

	/**
	 * Add a subscriber that receives each entry before the others do.
	 */
	public void subscribeFirst(Subscriber subscriber) {
		startAfter(() -> this.subscribers.add(0, subscriber));
	}

	private void startAfter(Runnable change) {
		this.lock.lock();
		try {
			change.run();
			if (this.running == null && this.options != null && !this.subscribers.isEmpty()) {
				ConnectionOptions main = this.options.get().withoutDataVersion();
				Cluster cluster = Cluster.shared(main);
				LogPoller poller = new LogPoller(cluster, this.origin, this.subscribers,
						new LogPruner(cluster, LogPruner.RETENTION));
				this.running = new Running(cluster, poller, new LogWriter(main, this.origin, poller::hasTable));
				poller.start(START_PATIENCE);
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * Return whether the log is in use. It is not if a test has replaced the data source.
	 */
	public boolean isActive() {
		return this.running != null;
	}

	/**
	 * Return whether this instance has a reader's token, and so can append nothing.
	 */
	public boolean isReader() {
		Running current = this.running;
		return current != null && current.cluster().isReader();
	}

	/**
	 * Append an entry in the JDBC or JPA transaction of this thread, or alone if there is
	 * none or it has ended. A transaction that is read-only, on a branch or on another
	 * database can't hold the entry, which is then appended after its commit.
	 * @param type not empty; types that begin with {@code event:} are the application's
	 * @param text the content, whose size the caller limits
	 */
	public void append(String type, String text) {
		DataSource pool = this.dataSource.get();
		writer().append(pool, type, text);
	}

	/**
	 * Append an entry in the open transaction of this thread, if that can hold it.
	 */
	public boolean tryAppendInTransaction(String type, String text) {
		DataSource pool = this.dataSource.get();
		return pool != null && writer().appendWithPool(pool, true, type, text);
	}

	/**
	 * Append an entry and commit it at once, whatever transaction the thread has.
	 */
	public void appendAlone(String type, String text) {
		writer().appendAlone(type, text);
	}

	/**
	 * Hand the subscribers all entries that have committed so far. This needs neither the
	 * pool nor the write lock.
	 * @return whether that has succeeded. It completes on the thread of the poller, and
	 * is shared with other callers, so don't cancel it
	 */
	public CompletableFuture<Boolean> catchUp() {
		Running current = this.running;
		return (current != null) ? current.poller().catchUp() : CompletableFuture.completedFuture(true);
	}

	/**
	 * Return whether a transaction of this process holds the write lock, and has sent
	 * nothing for a time. It is {@code false} if the leader does not tell.
	 */
	public boolean isLockHolderIdleInThisProcess(Duration time) {
		Running current = this.running;
		try {
			return current != null && ClusterAdministration.isLockHolderIdleInThisProcess(current.cluster(), time,
					Deadline.after(LOCK_HOLDER_PATIENCE));
		}
		catch (IOException | EngineException ex) {
			// the write that waits for the lock reports what is wrong with the leader
			return false;
		}
	}

	/**
	 * Say that an entry is still to be appended, without waiting for the write lock. When
	 * this succeeds, no instance can {@linkplain #catchUp() catch up} until
	 * {@link #endPendingIf} succeeds.
	 * @return {@code false} if the engine has no means for that, or this instance is a
	 * reader or has stopped. It fails if the leader could not be told in time
	 */
	public CompletableFuture<Boolean> announcePending() {
		Running current = this.running;
		return (current != null && current.poller().canMark()) ? current.poller().mark().set()
				: CompletableFuture.completedFuture(false);
	}

	/**
	 * Take that back if all such entries are committed. Call this from
	 * {@link Subscriber#caughtUp}.
	 */
	public void endPendingIf(BooleanSupplier areCommitted) {
		Running current = this.running;
		if (current != null) {
			current.poller().mark().removeIf(areCommitted);
		}
	}

	/**
	 * Tell the instances that watch this one not to take its end for a loss.
	 */
	public void announceStop() {
		Running current = this.running;
		String name = (current != null) ? current.poller().watchedName() : null;
		if (name != null) {
			appendAlone(InstanceWatch.STOPPED, name);
		}
	}

	LogWriter writer() {
		Running current = this.running;
		if (current == null) {
			throw new IllegalStateException(
					"Cluster events need dqlite, but the application does not connect to it. If a test replaces the data source, replace the bean ClusterEvents too.");
		}
		return current.writer();
	}

	@Override
	public void close() {
		Running current = this.running;
		if (current != null) {
			current.poller().close();
			current.writer().close();
		}
	}

	private record Running(Cluster cluster, LogPoller poller, LogWriter writer) {
	}

	/**
	 * Receives the log on the thread of the poller, so it must not block. If it throws,
	 * all subscribers are told that they have missed entries.
	 */
	public interface Subscriber {

		/**
		 * Receive the next entry, of any type.
		 * @param own whether this instance has appended it
		 */
		void entry(String type, String text, boolean own);

		/**
		 * Learn that entries were pruned before they were read, or that the data was
		 * replaced.
		 * @param reason words that can follow "because"
		 */
		void missed(String reason);

		/**
		 * Learn that all entries that were committed before a time have been received, or
		 * reported as missed.
		 * @param nanoTime the {@link System#nanoTime()} before the poll was sent
		 */
		default void caughtUp(long nanoTime) {
		}

		/**
		 * Return whether {@link #instanceLost()} is needed.
		 */
		default boolean watchesInstances() {
			return false;
		}

		/**
		 * Learn that an instance may have ended without {@link #announceStop()}. One loss
		 * can be reported several times.
		 */
		default void instanceLost() {
		}

	}

}
