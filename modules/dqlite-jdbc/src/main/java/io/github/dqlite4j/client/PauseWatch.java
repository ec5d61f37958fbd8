package io.github.dqlite4j.client;

import java.io.IOException;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.WeakHashMap;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.client.internal.BlockedWriters;
import io.github.dqlite4j.client.internal.CallingMethod;
import io.github.dqlite4j.client.internal.CallingMethod.Activity;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.internal.ResponseWait;
import io.github.dqlite4j.client.leader.LeaderSearch;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeConnection;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Names the method whose transaction pauses while other writers wait for it, once for
 * each method. A pause counts if the watchdog of exchanges meets it twice, and if it is
 * the application's doing. Those who wait may be in other processes, so the node is
 * asked.
 */
final class PauseWatch {

	private static final Logger logger = LoggerFactory.getLogger("io.github.dqlite4j.sql.lock");

	private static final int MOST_NAMED = 1000;

	private static final long SECOND_LOOK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);

	private static final Set<String> named = ConcurrentHashMap.newKeySet();

	private final Cluster cluster;

	private final RepeatedQuestion<List<OpenConnection>> connections;

	private final AtomicBoolean asking = new AtomicBoolean();

	/**
	 * Only the watchdog uses this. The values must not refer to their keys.
	 */
	private final Map<NodeConnection, Integer> lastExchanges = new WeakHashMap<>();

	private final Set<NodeConnection> paused = ConcurrentHashMap.newKeySet();

	private long askAgainAt = System.nanoTime();

	PauseWatch(Cluster cluster) {
		this.cluster = cluster;
		this.connections = new RepeatedQuestion<>(cluster.connector(), cluster.options().connectTimeout(),
				ClusterAdministration::connections);
	}

	/**
	 * Note that a transaction that has written has no exchange. This does not wait for
	 * the node.
	 */
	void idle(NodeConnection connection, long now) {
		Integer exchange = System.identityHashCode(connection.lastWait());
		if (!exchange.equals(this.lastExchanges.put(connection, exchange)) || named.size() >= MOST_NAMED) {
			return;
		}
		this.paused.add(connection);
		if (now - this.askAgainAt >= 0 && this.asking.compareAndSet(false, true)) {
			this.askAgainAt = now + BlockedWriters.INTERVAL.toNanos();
			LeaderSearch.inBackground(() -> ask(connection));
		}
	}

	private void ask(NodeConnection any) {
		List<NodeConnection> candidates = List.copyOf(this.paused);
		this.paused.clear();
		List<ResponseWait> exchanges = candidates.stream().map(NodeConnection::lastWait).toList();
		try {
			List<OpenConnection> listed = any.isBundledEngine()
					? this.connections.ask(any.address(), Deadline.after(this.cluster.options().connectTimeout()))
					: List.of();
			for (int i = 0; i < candidates.size(); i++) {
				examine(candidates.get(i), exchanges.get(i), listed);
			}
		}
		catch (IOException ex) {
			logger.debug("Node {} does not tell who waits for the write lock: {}", any.address(), ex.getMessage());
		}
		finally {
			this.asking.set(false);
		}
	}

	private void examine(NodeConnection connection, ResponseWait exchange, List<OpenConnection> listed) {
		OpenConnection own = listed.stream()
			.filter((open) -> open.comesFrom(connection.localAddress()))
			.findFirst()
			.orElse(null);
		if (!this.cluster.writeQueue().hasWaiters() && (own == null || !isWaitedFor(own, listed))) {
			return;
		}
		StackTraceElement[] stack = exchange.thread().getStackTrace();
		Activity activity = CallingMethod.activity(stack);
		if (activity == Activity.OTHER || activity == Activity.RUNS && !goesOn(exchange.thread())) {
			return;
		}
		CallingMethod caller = CallingMethod.of(stack);
		String statement = (own != null) ? own.statement() : "unknown";
		boolean isStillPaused = connection.isIdleWhileWriting() && connection.lastWait() == exchange;
		if (isStillPaused && named.add((caller != null) ? caller.name() : statement)) {
			logger
				.warn("A transaction of {} pauses after a write, and other writers wait for it{}. Do slow work before "
						+ "its first write, or after its end. This is logged once for each method. Its last statement: {}",
						(caller != null) ? caller.name() : LockHolders.name(exchange.thread()),
						(caller != null) ? ". It is at " + caller.place() : "", statement);
		}
	}

	/**
	 * On a busy machine, a thread may be met in the few lines between two slow calls of a
	 * framework. So one that runs is looked at again.
	 */
	private static boolean goesOn(Thread thread) {
		LockSupport.parkNanos(SECOND_LOOK_NANOS);
		return CallingMethod.activity(thread.getStackTrace()) != Activity.OTHER;
	}

	private static boolean isWaitedFor(OpenConnection own, List<OpenConnection> listed) {
		return (own.waiters() >= 0) ? own.waiters() > 0 : own.holdsWriteLock()
				&& listed.stream().anyMatch((open) -> open.waitsForLock() && open.database().equals(own.database()));
	}

}
