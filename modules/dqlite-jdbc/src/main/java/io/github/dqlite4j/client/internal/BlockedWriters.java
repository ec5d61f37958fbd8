package io.github.dqlite4j.client.internal;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Consumer;

/**
 * Tells the pools of this process that a writer waits for a write lock, and for how long
 * its present holder has had it. That is repeated for as long as a writer waits. All
 * databases count, because the writer's thread may have connections of several.
 */
public final class BlockedWriters {

	/**
	 * How often a wait is reported.
	 */
	public static final Duration INTERVAL = Duration.ofMillis(500);

	/**
	 * The default of {@code busyTimeout}.
	 */
	public static final Duration DEFAULT_TIMEOUT = Duration.ofSeconds(5);

	/**
	 * How many writers of a database the engine lets wait beyond that time.
	 */
	public static final int MOST_PATIENT = 32;

	private static final List<Consumer<Duration>> listeners = new CopyOnWriteArrayList<>();

	private BlockedWriters() {
	}

	/**
	 * Add a listener, which must not block.
	 * @return what removes it
	 */
	public static Runnable listen(Consumer<Duration> listener) {
		listeners.add(listener);
		return () -> listeners.remove(listener);
	}

	/**
	 * Call the listeners. The caller holds no lock.
	 */
	public static void report(Duration lockAge) {
		listeners.forEach((listener) -> listener.accept(lockAge));
	}

}
