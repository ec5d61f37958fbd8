package io.github.dqlite4j.chaos.workload;

import java.util.List;
import java.util.Random;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.Outcome;

/**
 * A workload on one database, and the check of its result. Several clients use it at the
 * same time.
 */
public interface Workload {

	/**
	 * Return the name of the workload and its database.
	 */
	String name();

	/**
	 * Return the options of the URL with their question mark.
	 */
	default String urlOptions() {
		return "";
	}

	/**
	 * Create the tables.
	 * @param client the client to use
	 * @throws IllegalStateException if the cluster has no service
	 */
	void prepare(Client client);

	/**
	 * Run an operation.
	 * @param client the client to use
	 * @param random chooses the operation
	 */
	void step(Client client, Random random);

	/**
	 * Read and check all data after the last operation.
	 * @param client the client to use
	 * @return the violations
	 * @throws IllegalStateException if the cluster has no service
	 */
	List<Violation> verify(Client client);

	/**
	 * Return the number of operations by outcome.
	 */
	Stream<Outcome> outcomes();

}
