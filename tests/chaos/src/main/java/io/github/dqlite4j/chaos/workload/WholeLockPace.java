package io.github.dqlite4j.chaos.workload;

import java.util.concurrent.TimeUnit;

/**
 * Lets the clients without row locks write about once a second. Each of their
 * transactions waits for all others, which leaves none parked. Thread-safe.
 */
final class WholeLockPace {

	private static final long NANOS_BETWEEN = TimeUnit.SECONDS.toNanos(1);

	private volatile long last = System.nanoTime();

	/**
	 * Run a transaction, unless it takes the whole lock and it is too early for that.
	 */
	void run(Client client, Runnable transaction) {
		if (client.locksRows(Mode.READ_COMMITTED)) {
			transaction.run();
		}
		else if (System.nanoTime() - this.last > NANOS_BETWEEN) {
			this.last = System.nanoTime();
			transaction.run();
			this.last = System.nanoTime();
		}
	}

}
