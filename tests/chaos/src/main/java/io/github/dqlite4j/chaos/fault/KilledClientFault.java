package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.testing.RawClient;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills applications at random points of their jobs. After each, the write lock must
 * become free, and what it wrote must be there whole or not at all.
 */
final class KilledClientFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(KilledClientFault.class);

	private static final int APPLICATIONS = 5;

	private static final int LONGEST_MILLIS = 600;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Cargo cargo = new Cargo(cluster);
		List<Job> jobs = new ArrayList<>(List.of(Job.values()));
		Collections.shuffle(jobs, random);
		for (Job job : jobs.subList(0, APPLICATIONS)) {
			try (Application application = new Application(cluster, cargo, job)) {
				if (job == Job.WAITING) {
					try (RawClient holder = new RawClient(cluster.leader().address(), cluster.setup().tls())
						.open(cargo.database())) {
						holder.exec("BEGIN IMMEDIATE");
						kill(application, random);
						Victim.last(random, LONGEST_MILLIS);
					}
				}
				else {
					kill(application, random);
				}
				boolean applied = cargo.check(application.outcome(), "the killed job " + job);
				logger.info("{}: {}, {}", job, application.outcome(), applied ? "applied" : "not applied");
			}
		}
	}

	private static void kill(Application application, Random random) throws IOException {
		application.proceedForAWhile(random);
		application.process().kill();
	}

}
