package io.github.dqlite4j.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.WeakHashMap;
import java.util.concurrent.locks.Lock;
import java.util.concurrent.locks.ReentrantLock;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.net.NodeConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Finds out how long requests wait for the write lock on the node. A response does not
 * tell that, so the node's list of connections is read while a request is on its way to
 * being slow.
 */
final class LockWatch {

	private static final Logger logger = LoggerFactory.getLogger(LockWatch.class);

	private final Cluster cluster;

	private final long patienceNanos;

	private final Map<NodeConnection, Wait> waits = new WeakHashMap<>();

	private final Lock lock = new ReentrantLock();

	private boolean asking;

	LockWatch(Cluster cluster, Duration slowQueryThreshold) {
		this.cluster = cluster;
		this.patienceNanos = slowQueryThreshold.isZero() ? Long.MAX_VALUE : slowQueryThreshold.toNanos() / 4;
	}

	/**
	 * Note that a request has no response yet. This does not wait for the node.
	 */
	void awaitingResponse(NodeConnection connection, long since, long now) {
		if (now - since < this.patienceNanos || !connection.isBundledEngine()) {
			return;
		}
		this.lock.lock();
		try {
			Wait wait = this.waits.computeIfAbsent(connection, (key) -> new Wait());
			if (wait.since != since) {
				wait.since = since;
				wait.countedUntil = since;
				wait.over = false;
			}
			if (!wait.over && !this.asking) {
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
		List<OpenConnection> listed = List.of();
		try {
			listed = new ClusterAdministration(this.cluster, this.cluster.options().connectTimeout()).connections(node);
		}
		catch (IOException | EngineException ex) {
			logger.debug("Node {} does not tell who waits for the write lock: {}", node, ex.getMessage());
		}
		finally {
			count(listed, askedAt);
		}
	}

	private void count(List<OpenConnection> listed, long askedAt) {
		this.lock.lock();
		try {
			this.asking = false;
			this.waits.forEach((connection, wait) -> {
				if (wait.over || askedAt - wait.since < 0) {
					return;
				}
				String end = ", " + connection.localAddress();
				wait.over = listed.stream().noneMatch((open) -> open.waitsForLock() && open.client().endsWith(end));
				if (!wait.over) {
					wait.nanos += askedAt - wait.countedUntil;
					wait.countedUntil = askedAt;
				}
			});
		}
		finally {
			this.lock.unlock();
		}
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

	}

}
