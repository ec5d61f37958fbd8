package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;

/**
 * A fault that can be injected and repaired.
 */
@FunctionalInterface
interface Fault {

	/**
	 * Inject the fault, wait for a while, and repair it.
	 * @param cluster the cluster, in which all nodes run before and afterwards
	 * @param random chooses the target and the duration
	 * @throws IOException if the fault can't be injected or repaired
	 * @throws InterruptedException if this thread is interrupted
	 */
	void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException;

}
