package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;

/**
 * Fills the disk of a node and frees it after a while. The node must recover by itself.
 * Sometimes it is restarted as well.
 */
final class DiskFullFault implements Fault {

	private static final int LONGEST_MILLIS = 20_000;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Member victim = Victim.choose(cluster, random);
		cluster.disk(victim).fill();
		try {
			Victim.last(random, LONGEST_MILLIS);
		}
		finally {
			cluster.disk(victim).free();
		}
		victim.awaitAnswer();
		if (random.nextBoolean()) {
			victim.stop();
			victim.start();
		}
	}

}
