package io.github.dqlite4j.client.net;

import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.LeaderWatch;
import io.github.dqlite4j.client.internal.BackgroundTask;

/**
 * Closes connections whose exchange has passed its deadline, and reports long exchanges
 * to the {@link LeaderWatch}. One daemon thread watches all connections of the process,
 * and only runs while there are any. Unlike a socket timeout, the deadline covers the
 * whole exchange, including writes, and needs no system calls.
 */
final class ExchangeWatchdog {

	private static final long INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final ExchangeWatchdog INSTANCE = new ExchangeWatchdog();

	private final Set<NodeConnection> connections = ConcurrentHashMap.newKeySet();

	private final BackgroundTask task = new BackgroundTask("dqlite-exchange-watchdog");

	private final AtomicBoolean running = new AtomicBoolean();

	private ExchangeWatchdog() {
	}

	static ExchangeWatchdog instance() {
		return INSTANCE;
	}

	void add(NodeConnection connection) {
		this.connections.add(connection);
		if (this.running.compareAndSet(false, true)) {
			try {
				this.task.thread(this::run).start();
			}
			catch (OutOfMemoryError ex) {
				// the next connection tries again
				this.connections.remove(connection);
				this.running.set(false);
				throw ex;
			}
		}
	}

	void remove(NodeConnection connection) {
		this.connections.remove(connection);
	}

	List<NodeConnection> connections() {
		return List.copyOf(this.connections);
	}

	private void run() {
		do {
			while (!this.connections.isEmpty()) {
				LockSupport.parkNanos(INTERVAL_NANOS);
				// an interrupt would end all further pauses
				Thread.interrupted();
				long now = System.nanoTime();
				for (NodeConnection connection : this.connections) {
					connection.closeIfOverdue(now);
					connection.giveUpIfInterrupted();
					connection.notifyObserver(now);
				}
			}
			this.running.set(false);
		}
		// a connection that was added in between may have found this thread running
		while (!this.connections.isEmpty() && this.running.compareAndSet(false, true));
	}

}
