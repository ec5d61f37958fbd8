package io.github.dqlite4j.chaos.workload;

import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Outage;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;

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
	 * Return the further options of the URL, each after an ampersand.
	 */
	default String urlOptions() {
		return "";
	}

	/**
	 * Return whether its clients repeat what has failed. If not, their timeouts grow with
	 * the patience of the run.
	 */
	default boolean retries() {
		return true;
	}

	/**
	 * Return whether its transactions lock in different orders, so that they can get
	 * 40P01 with row locks.
	 */
	default boolean mayDeadlock() {
		return false;
	}

	/**
	 * Return the number of commits by the number of other writers that stayed open, if it
	 * counts them.
	 */
	default Map<Integer, Long> overlaps() {
		return Map.of();
	}

	/**
	 * Check the errors that clients without retries have got since the last call.
	 * @param outage what has failed in that time
	 * @param incidents records violations
	 */
	default void checkErrors(Outage outage, Incidents incidents) {
	}

	/**
	 * Return the number of applications. Each has its own pool and write queue.
	 */
	default int applications() {
		return 2;
	}

	/**
	 * Return the number of clients of all applications.
	 */
	default int clients() {
		return 6;
	}

	/**
	 * Return how many times longer than usual its clients pause.
	 */
	default int pauseFactor() {
		return 1;
	}

	/**
	 * Return the clients that stay with a node instead of following the leader. They only
	 * read, need not have service, and run until they are interrupted.
	 * @param node the address of the node
	 * @param setup the configuration of clients
	 */
	default List<Loop> observers(String node, Setup setup) {
		return List.of();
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

	/**
	 * What the thread of a client does.
	 */
	@FunctionalInterface
	interface Loop {

		/**
		 * Run operations until the round ends.
		 * @param random chooses the operations
		 * @throws InterruptedException if the thread is interrupted
		 */
		void run(Random random) throws InterruptedException;

	}

}
