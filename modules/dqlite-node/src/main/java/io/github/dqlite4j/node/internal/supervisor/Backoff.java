package io.github.dqlite4j.node.internal.supervisor;

import java.time.Duration;

/**
 * Determines how long to wait before a node is restarted. The time doubles after each
 * failure, up to a limit, and starts again after the node has run for a while. Not
 * thread-safe.
 */
final class Backoff {

	private static final Duration FIRST = Duration.ofMillis(200);

	private static final Duration LONGEST = Duration.ofSeconds(30);

	/**
	 * A node that has run this long is not in a crash loop.
	 */
	private static final Duration STABLE = Duration.ofMinutes(1);

	private Duration next = FIRST;

	/**
	 * Return the time to wait before the next restart.
	 * @param ran how long the node ran, zero if it did not start
	 * @return the time to wait
	 */
	Duration after(Duration ran) {
		Duration wait = (ran.compareTo(STABLE) >= 0) ? FIRST : this.next;
		Duration twice = wait.multipliedBy(2);
		this.next = (twice.compareTo(LONGEST) > 0) ? LONGEST : twice;
		return wait;
	}

}
