package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Tells the pools of this process that a writer waits for a write lock. That is repeated
 * for as long as a writer waits. All databases count, because the writer's thread may
 * have connections of several.
 */
public final class BlockedWriters {

	/**
	 * How often a wait is reported.
	 */
	public static final Duration INTERVAL = Duration.ofMillis(500);

	/**
	 * How soon it is reported while a borrower waits for a pool.
	 */
	public static final Duration MOMENT = Duration.ofMillis(100);

	/**
	 * The default of {@code busyTimeout}.
	 */
	public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * How many writers of a database the engine lets wait beyond that time.
	 */
	public static final int MOST_PATIENT = 32;

	private static final List<Listener> listeners = new CopyOnWriteArrayList<>();

	private BlockedWriters() {
	}

	/**
	 * Add a listener.
	 * @return what removes it
	 */
	public static Runnable listen(Listener listener) {
		listeners.add(listener);
		return () -> listeners.remove(listener);
	}

	/**
	 * Return whether a borrower waits for any pool.
	 */
	public static boolean borrowersWait() {
		return listeners.stream().anyMatch(Listener::hasBorrowersWaiting);
	}

	/**
	 * Call the listeners. The caller holds no lock.
	 */
	public static void report(Report report) {
		listeners.forEach((listener) -> listener.writersWait(report));
	}

	/**
	 * What is known of the writers that wait.
	 *
	 * @param lockAge for how long the present holder has had its lock
	 * @param arePatient whether they have all asked to wait while the holder works
	 * @param share the part of the node's connections that belongs to this process, from
	 * 0 to 1. It is 0 if the node does not list them
	 */
	public record Report(Duration lockAge, boolean arePatient, double share) {
	}

	/**
	 * The queue of a pool. Its methods must not block.
	 */
	public interface Listener {

		/**
		 * Return whether a borrower waits for the pool.
		 */
		boolean hasBorrowersWaiting();

		/**
		 * Note that writers wait for a lock.
		 */
		void writersWait(Report report);

	}

}
