package io.github.dqlite4j.client;

import java.io.IOException;
import java.io.InterruptedIOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.Condition;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.leader.LeaderProbe;
import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.leader.NoLeaderException;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import org.jspecify.annotations.Nullable;

/**
 * Leads all connections of a process to the leader, whatever their database. Thread-safe.
 * <p>
 * Only a few threads connect at a time. Many handshakes at once would share the little
 * CPU time of a small machine, and all miss their deadline. If the last leader fails one
 * of these threads, that one searches, and the others wait for its result.
 */
final class LeaderFinder {

	private static final int MOST_CONNECTING = 4;

	private static final long LOOK_MILLIS = 20;

	/**
	 * How long the last leader has to confirm its leadership before the other nodes are
	 * asked as well. One that was slow last time gets more.
	 */
	private static final long HEAD_START_MILLIS = 500;

	private static final long MOST_EXPECTED_MILLIS = 2000;

	private final Semaphore turns = new Semaphore(MOST_CONNECTING, true);

	private final ReentrantLock lock = new ReentrantLock();

	private final Condition searchEnded = this.lock.newCondition();

	private volatile @Nullable LeaderSearch running;

	private volatile @Nullable NodeAddress leader;

	private volatile long leaderId;

	/** Twice the time of the last connection to a known leader. */
	private volatile long expectedMillis;

	/** What the searches since the last success have found out about the nodes. */
	private final Map<String, String> findings = new ConcurrentHashMap<>();

	static InterruptedIOException interrupted() {
		return new InterruptedIOException("the thread was interrupted while it searched for the leader");
	}

	/**
	 * Record a leader that was found in another way.
	 */
	void note(NodeAddress found, long id) {
		this.leaderId = id;
		this.leader = found;
	}

	/**
	 * A node can have several addresses, as behind a proxy. The last one stays unless it
	 * was tried in vain.
	 */
	private void note(NodeConnection found, boolean hasTriedLast) {
		if (hasTriedLast || found.identity().id() != this.leaderId) {
			note(found.address(), found.identity().id());
		}
	}

	/**
	 * Connect to the leader.
	 * @param trustsLast whether to try the last leader before all nodes, however long ago
	 * it was found
	 * @throws NoLeaderException if none was found in time
	 */
	NodeConnection connect(LeaderProbe probe, boolean trustsLast, Deadline deadline) throws IOException {
		long start = System.nanoTime();
		boolean triesLast = trustsLast || this.running != null;
		try {
			if (!takeTurn(deadline)) {
				throw late(start);
			}
			try {
				NodeConnection connection = attempt(probe, triesLast, deadline);
				while (connection == null && !deadline.isOver()) {
					connection = attempt(probe, true, deadline);
				}
				if (connection == null) {
					throw late(start);
				}
				this.findings.clear();
				return connection;
			}
			finally {
				this.turns.release();
			}
		}
		catch (NoLeaderException ex) {
			throw ex.isPermanent() ? ex : complete(ex, start);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw interrupted();
		}
	}

	/**
	 * A thread leaves the queue while a handshake could still end in time. Otherwise each
	 * would get its turn at the last moment, and waste it. An interrupted thread can take
	 * a free turn.
	 */
	private boolean takeTurn(Deadline deadline) throws InterruptedException {
		long millis = Math.max(deadline.remainingMillis() / 2, deadline.remainingMillis() - this.expectedMillis);
		return !this.turns.hasQueuedThreads() && this.turns.tryAcquire()
				|| this.turns.tryAcquire(millis, TimeUnit.MILLISECONDS);
	}

	/**
	 * Return a connection, or {@code null} if there is another leader to try, or no time.
	 */
	private @Nullable NodeConnection attempt(LeaderProbe probe, boolean triesLast, Deadline deadline)
			throws IOException, InterruptedException {
		if (!awaitSearch(deadline)) {
			return null;
		}
		NodeAddress last = this.leader;
		long start = System.nanoTime();
		LeaderSearch search = new LeaderSearch(probe);
		try {
			Duration headStart = Duration.ofMillis(Math.max(HEAD_START_MILLIS, this.expectedMillis));
			NodeConnection connection = (triesLast && last != null) ? search.askFirst(last, headStart, deadline) : null;
			connection = (connection != null) ? connection : searchInTurn(search, last, triesLast, deadline);
			if (connection != null && connection.address().equals(last)) {
				this.expectedMillis = Math.min(2 * millisSince(start), MOST_EXPECTED_MILLIS);
			}
			if (connection != null) {
				note(connection, triesLast);
			}
			return connection;
		}
		finally {
			search.finish();
		}
	}

	/**
	 * Search, unless another thread finds another leader first, or the last one answers
	 * after all.
	 */
	private @Nullable NodeConnection searchInTurn(LeaderSearch search, @Nullable NodeAddress last, boolean hasTriedLast,
			Deadline deadline) throws NoLeaderException, InterruptedException {
		do {
			if (!Objects.equals(this.leader, last) && !deadline.isOver()) {
				return null;
			}
			NodeConnection connection = search.pollFirst();
			if (connection != null) {
				return connection;
			}
			if (begin(search, last)) {
				return run(search, hasTriedLast, deadline);
			}
			awaitSearch(deadline.earlier(Deadline.after(Duration.ofMillis(LOOK_MILLIS))));
		}
		while (!deadline.isOver());
		return null;
	}

	private boolean begin(LeaderSearch search, @Nullable NodeAddress last) {
		this.lock.lock();
		try {
			boolean begins = this.running == null && Objects.equals(this.leader, last);
			this.running = begins ? search : this.running;
			return begins;
		}
		finally {
			this.lock.unlock();
		}
	}

	private NodeConnection run(LeaderSearch search, boolean hasTriedLast, Deadline deadline) throws NoLeaderException {
		try {
			NodeConnection connection = search.run(deadline);
			note(connection, hasTriedLast);
			return connection;
		}
		finally {
			this.findings.putAll(search.reasons());
			this.lock.lock();
			try {
				this.running = null;
				this.searchEnded.signalAll();
			}
			finally {
				this.lock.unlock();
			}
		}
	}

	/**
	 * Wait until no search is running, and return whether that was in time.
	 */
	private boolean awaitSearch(Deadline deadline) throws InterruptedException {
		this.lock.lock();
		try {
			while (this.running != null && !deadline.isOver()) {
				this.searchEnded.await(deadline.remainingMillis(), TimeUnit.MILLISECONDS);
			}
			return this.running == null;
		}
		finally {
			this.lock.unlock();
		}
	}

	private NoLeaderException late(long start) {
		LeaderSearch search = this.running;
		Map<String, String> reasons = new HashMap<>((search != null) ? search.reasons() : Map.of());
		reasons.put("This client", (search != null) ? "another thread is still searching for the leader"
				: "other threads are still connecting to the leader");
		return new NoLeaderException(millisSince(start), reasons);
	}

	/**
	 * A thread may have spent its time waiting for the search of another one.
	 */
	private NoLeaderException complete(NoLeaderException failure, long start) {
		Map<String, String> all = new HashMap<>(this.findings);
		all.remove("This client");
		all.putAll(failure.reasons());
		return new NoLeaderException(millisSince(start), all);
	}

	private static long millisSince(long nanoTime) {
		return TimeUnit.NANOSECONDS.toMillis(System.nanoTime() - nanoTime);
	}

}
