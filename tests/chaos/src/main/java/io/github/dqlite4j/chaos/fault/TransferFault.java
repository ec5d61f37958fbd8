package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;

/**
 * Transfers leadership several times in a row during writes. Some leaders are replaced
 * shortly after their election.
 */
final class TransferFault implements Fault {

	private static final int TIMES = 10;

	private static final int LONGEST_MILLIS = 300;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		for (int i = 0; i < TIMES; i++) {
			cluster.transferLeadership(random);
			TimeUnit.MILLISECONDS.sleep(random.nextInt(LONGEST_MILLIS));
		}
	}

}
