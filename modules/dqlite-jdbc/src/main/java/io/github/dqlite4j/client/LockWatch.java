package io.github.dqlite4j.client;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.WeakHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.internal.BlockedWriters;
import io.github.dqlite4j.client.internal.BlockedWriters.Report;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.internal.ResponseWait;
import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out which requests wait for the write lock on the node, for how long, and for
 * whom. The node says nothing until the wait is over, so its list of connections is read
 * while a request has no response. The result goes to the log of slow statements, to the
 * request's {@link ResponseWait}, and to {@link BlockedWriters}.
 */
final class LockWatch {

	private static final Logger logger = LoggerFactory.getLogger(LockWatch.class);

	/**
	 * When to ask first, and how often. The log of slow statements needs shorter times,
	 * and so does a pool whose borrowers wait.
	 */
	private static final long INTERVAL_NANOS = BlockedWriters.INTERVAL.toNanos();

	private static final long MOMENT_NANOS = BlockedWriters.MOMENT.toNanos();

	private final Cluster cluster;

	private final RepeatedQuestion<List<OpenConnection>> connections;

	private final long patienceNanos;

	private final long pauseNanos;

	private final Map<NodeConnection, Wait> waits = new WeakHashMap<>();

	private final Lock lock = new ReentrantLock();

	private boolean asking;

	private boolean hasFailed;

	private long askAgainAt = System.nanoTime();

	LockWatch(Cluster cluster, Duration slowQueryThreshold) {
		this.cluster = cluster;
		this.connections = new RepeatedQuestion<>(cluster.connector(), cluster.options().connectTimeout(),
				ClusterAdministration::connections);
		this.patienceNanos = slowQueryThreshold.isZero() ? INTERVAL_NANOS
				: Math.min(INTERVAL_NANOS, slowQueryThreshold.toNanos() / 4);
		this.pauseNanos = slowQueryThreshold.isZero() ? INTERVAL_NANOS : 0;
	}

	/**
	 * Note that a request has no response yet. This does not wait for the node.
	 */
	void awaitingResponse(NodeConnection connection, long since, long now) {
		boolean isUrgent = now - since >= MOMENT_NANOS && BlockedWriters.borrowersWait();
		if (now - since < this.patienceNanos && !isUrgent || !connection.isBundledEngine() || this.cluster.isReader()) {
			return;
		}
		this.lock.lock();
		try {
			Wait wait = this.waits.computeIfAbsent(connection, (key) -> new Wait(key.lastWait()));
			if (wait.since != since) {
				wait.since = since;
				wait.response = connection.lastWait();
				wait.countedUntil = since;
				wait.over = false;
			}
			if (!wait.over && !this.asking && (now - this.askAgainAt >= 0 || isUrgent && !this.hasFailed)) {
				this.asking = true;
				LeaderSearch.inBackground(() -> ask(connection.address()));
			}
		}
		finally {
			this.lock.unlock();
		}
	}

	private void ask(NodeAddress node) {
		long askedAt = System.nanoTime();
		List<OpenConnection> listed = null;
		try {
			listed = this.connections.ask(node, Deadline.after(this.cluster.options().connectTimeout()));
		}
		catch (IOException ex) {
			logger.debug("Node {} does not tell who waits for the write lock: {}", node, ex.getMessage());
		}
		finally {
			answered(node, listed, askedAt).ifPresent(BlockedWriters::report);
		}
	}

	/**
	 * Return what the pools should know, if a request waits for a holder.
	 */
	private Optional<Report> answered(NodeAddress node, @Nullable List<OpenConnection> listed, long askedAt) {
		this.lock.lock();
		try {
			this.asking = false;
			this.hasFailed = listed == null;
			this.askAgainAt = askedAt + ((listed != null) ? this.pauseNanos : INTERVAL_NANOS);
			if (listed == null) {
				return Optional.empty();
			}
			Map<NodeConnection, Duration> lockAges = new HashMap<>();
			this.waits.forEach((connection, wait) -> {
				if (!wait.over && askedAt - wait.since >= 0 && connection.address().equals(node)) {
					count(connection, wait, listed, askedAt).ifPresent((age) -> lockAges.put(connection, age));
				}
			});
			boolean arePatient = lockAges.keySet().stream().allMatch(NodeConnection::isPatient);
			double own = listed.stream().filter(LockHolders::isOfThisProcess).count();
			return lockAges.values()
				.stream()
				.max(Duration::compareTo)
				.map((age) -> new Report(age, arePatient, own / listed.size()));
		}
		finally {
			this.lock.unlock();
		}
	}

	private Optional<Duration> count(NodeConnection connection, Wait wait, List<OpenConnection> listed, long askedAt) {
		String address = connection.localAddress();
		OpenConnection own = listed.stream()
			.filter((open) -> open.waitsForLock() && open.comesFrom(address))
			.findFirst()
			.orElse(null);
		// a request that a pool has made us ask about early may still come to its wait
		wait.over = own == null && askedAt - wait.since >= this.patienceNanos;
		if (own != null) {
			long nanos = askedAt - wait.countedUntil;
			wait.nanos += nanos;
			wait.countedUntil = askedAt;
			wait.response.waitedForLock(nanos, LockHolders.describe(listed, own.database()));
			return LockHolders.lockAge(listed, own.database());
		}
		return Optional.empty();
	}

	/**
	 * Return the nanoseconds that a connection was seen waiting since the last call.
	 */
	long take(NodeConnection connection) {
		this.lock.lock();
		try {
			Wait wait = this.waits.remove(connection);
			return (wait != null) ? wait.nanos : 0;
		}
		finally {
			this.lock.unlock();
		}
	}

	/**
	 * The waits of a connection, and the times of its last slow request.
	 */
	private static final class Wait {

		private long nanos;

		private long since;

		private long countedUntil;

		private boolean over;

		private ResponseWait response;

		private Wait(ResponseWait response) {
			this.response = response;
		}

	}

}
