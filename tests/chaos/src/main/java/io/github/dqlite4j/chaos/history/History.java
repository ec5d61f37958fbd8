package io.github.dqlite4j.chaos.history;

import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * The operations of all clients of a workload. Thread-safe.
 *
 * @param <T> the type of the operations
 */
public final class History<T> {

	private final ConcurrentLinkedQueue<Operation<T>> operations = new ConcurrentLinkedQueue<>();

	/**
	 * Add an operation that has ended.
	 * @param operation the operation
	 */
	public void add(Operation<T> operation) {
		this.operations.add(operation);
	}

	/**
	 * Return the operations so far.
	 * @return the operations; those of one client are in the order of their ends
	 */
	public List<Operation<T>> operations() {
		return new ArrayList<>(this.operations);
	}

}
