package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;

/**
 * Kills an application while it reads a large result in a write transaction. Afterwards
 * other clients must be able to write, and the node must be able to stop.
 */
final class KilledReaderFault implements Fault {

	private static final int LONGEST_MILLIS = 2_000;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		String database = cluster.databases().get(random.nextInt(cluster.databases().size()));
		ProcessBuilder application = new ProcessBuilder(JavaProcess.command("-Xmx64m", "-cp",
				System.getProperty("java.class.path"), DyingReaderMain.class.getName(), cluster.url(database),
				Integer.toString(random.nextInt(LONGEST_MILLIS)), cluster.setup().password()))
			.inheritIO();
		Awaiting.until("an application ends while it reads", () -> application.start().waitFor() == 0);
		cluster.write(database);
		Member leader = cluster.leader();
		leader.stop();
		Victim.last(random, LONGEST_MILLIS);
		leader.start();
	}

}
