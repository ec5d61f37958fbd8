package io.github.dqlite4j.chaos.workload;

import java.sql.SQLException;

import io.github.dqlite4j.chaos.history.Outcome;
import org.jspecify.annotations.Nullable;

/**
 * A single attempt to run a transaction.
 *
 * @param <T> the type of the result
 * @param start the start, as {@link System#nanoTime()}
 * @param end the end, as {@link System#nanoTime()}
 * @param outcome the outcome
 * @param value the result of a successful transaction
 * @param failure the exception of a failed transaction
 */
record Attempt<T>(long start, long end, Outcome outcome, @Nullable T value, @Nullable SQLException failure) {

	/**
	 * Return the result.
	 * @throws IllegalStateException if the transaction failed
	 */
	T require() {
		T value = this.value;
		if (value == null) {
			throw new IllegalStateException("There is no result, the outcome is " + this.outcome, this.failure);
		}
		return value;
	}

	boolean isToBeRepeated() {
		SQLException failure = this.failure;
		return failure != null && ExceptionTable.isToBeRepeated(failure);
	}

}
