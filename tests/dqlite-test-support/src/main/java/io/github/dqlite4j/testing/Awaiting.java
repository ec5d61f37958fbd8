package io.github.dqlite4j.testing;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeoutException;
import java.util.function.Predicate;

import org.jspecify.annotations.Nullable;

/**
 * Waits for conditions. They are checked on the calling thread, at once and then every 10
 * ms. One that throws an exception is not met yet, and an {@link AssertionError} ends the
 * wait.
 */
public final class Awaiting {

	/**
	 * The maximum time for any condition, even on a busy machine.
	 */
	public static final Duration DEADLINE = Duration.ofMinutes(4);

	/**
	 * The limit for what must happen at once, and not only when a timeout ends.
	 */
	public static final Duration SOON = Duration.ofSeconds(20);

	private static final long PAUSE_MILLIS = 10;

	private Awaiting() {
	}

	/**
	 * Wait until a condition is met. A condition that throws an exception is not met yet.
	 * @param what a description of the condition for the message
	 * @param condition the condition
	 */
	public static void until(String what, Callable<Boolean> condition) {
		until(what, DEADLINE, condition);
	}

	/**
	 * Wait until a condition is met, where the test is also about how long that takes.
	 * @param what a description of the condition for the message
	 * @param limit how long it may take
	 * @param condition the condition
	 */
	public static void until(String what, Duration limit, Callable<Boolean> condition) {
		Exception failure = await(limit, condition);
		if (failure != null) {
			throw new AssertionError("Not within " + limit.toSeconds() + " s: " + what, failure);
		}
	}

	/**
	 * Wait until assertions hold. The failure has the last one that did not as its cause.
	 * @param what a description of the assertions for the message
	 * @param assertions the assertions
	 */
	public static void untilAsserted(String what, Assertions assertions) {
		until(what, () -> {
			try {
				assertions.run();
				return true;
			}
			catch (AssertionError ex) {
				throw new ExecutionException(ex);
			}
		});
	}

	/**
	 * Wait for a value that is not {@code null} and meets a condition.
	 * @param <T> the type of the value
	 * @param what a description of the condition for the message
	 * @param source returns the current value
	 * @param condition the condition
	 * @return the value
	 */
	public static <T> T value(String what, Callable<T> source, Predicate<T> condition) {
		List<T> found = new ArrayList<>();
		until(what, () -> {
			T value = source.call();
			if (value == null || !condition.test(value)) {
				throw new IllegalStateException("The last value was " + value);
			}
			return found.add(value);
		});
		return found.get(0);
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

	/**
	 * Assertions that may not hold yet.
	 */
	@FunctionalInterface
	public interface Assertions {

		/**
		 * Make the assertions.
		 */
		void run() throws Exception;

	}

}
