package io.github.dqlite4j.client;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.NodeConnection;
import org.jspecify.annotations.Nullable;

/**
 * Connections to the leader that have answered a question, and have no database yet. Who
 * has asked for a receipt needs a session next, and so saves a handshake. Thread-safe.
 */
final class SpareConnections {

	private static final long LIFETIME_NANOS = TimeUnit.SECONDS.toNanos(1);

	private final Queue<NodeConnection> idle = new ConcurrentLinkedQueue<>();

	/**
	 * Keep a connection for a moment, and then close it.
	 */
	void offer(NodeConnection connection) {
		this.idle.add(connection);
		LeaderSearch.inBackground(() -> {
			LockSupport.parkNanos(LIFETIME_NANOS);
			if (this.idle.remove(connection)) {
				connection.close();
			}
		});
	}

	/**
	 * Take a connection to a leader, if there is one.
	 */
	@Nullable NodeConnection poll(long leaderId) {
		NodeConnection connection = this.idle.poll();
		while (connection != null && connection.identity().id() != leaderId) {
			connection.close();
			connection = this.idle.poll();
		}
		return connection;
	}

}
