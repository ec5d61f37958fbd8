package io.github.dqlite4j.testing;

import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeoutException;

import org.jspecify.annotations.Nullable;

/**
 * Waits for conditions.
 */
public final class Awaiting {

	/**
	 * The maximum time for any condition, even on a busy machine.
	 */
	public static final Duration DEADLINE = Duration.ofMinutes(4);

	private static final long PAUSE_MILLIS = 10;

	private Awaiting() {
	}

	/**
	 * Wait until a condition is met. A condition that throws an exception is not met yet.
	 * @param what a description of the condition for the message
	 * @param condition the condition
	 */
	public static void until(String what, Callable<Boolean> condition) {
		Exception failure = await(DEADLINE, condition);
		if (failure != null) {
			throw new AssertionError("Not within " + DEADLINE.toSeconds() + " s: " + what, failure);
		}
	}

	/**
	 * Wait for a condition that may never be met.
	 * @param timeout how long to wait
	 * @param condition the condition
	 * @return whether the condition is met
	 */
	public static boolean holdsWithin(Duration timeout, Callable<Boolean> condition) {
		return await(timeout, condition) == null;
	}

	private static @Nullable Exception await(Duration timeout, Callable<Boolean> condition) {
		long end = System.nanoTime() + timeout.toNanos();
		while (true) {
			Exception failure;
			try {
				if (condition.call()) {
					return null;
				}
				failure = new TimeoutException();
			}
			catch (Exception ex) {
				failure = ex;
			}
			if (System.nanoTime() > end) {
				return failure;
			}
			try {
				Thread.sleep(PAUSE_MILLIS);
			}
			catch (InterruptedException ex) {
				Thread.currentThread().interrupt();
				return ex;
			}
		}
	}

}
