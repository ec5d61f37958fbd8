package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Random;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.ChaosCluster.Leadership;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets all nodes run for only a quarter or a tenth of the time, while all clients are
 * busy. In half of the cases the leader is then killed, so that all clients reconnect.
 * Nothing else may change the leader.
 */
final class LittleCpuFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(LittleCpuFault.class);

	private static final int LONGEST_MILLIS = 8_000;

	private final Runnable burst;

	private final boolean mayKill;

	LittleCpuFault(Runnable burst, boolean mayKill) {
		this.burst = burst;
		this.mayKill = mayKill;
	}

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		cluster.awaitWhole();
		Leadership leader = cluster.awaitLeaderAfter(0);
		int percent = random.nextBoolean() ? 25 : 10;
		boolean kills = random.nextBoolean() && this.mayKill;
		logger.info("{} % of the time{}", percent, kills ? ", and the leader is killed" : "");
		cluster.members().forEach((member) -> member.process().throttle(percent));
		try {
			lastWith(leader, cluster, random);
			if (kills) {
				leader.member().process().resume();
				leader.member().kill();
				lastWith(cluster.awaitLeaderAfter(leader.term()), cluster, random);
				leader.member().launch();
			}
		}
		finally {
			cluster.members().forEach((member) -> member.process().resume());
		}
		cluster.awaitWhole();
	}

	private void lastWith(Leadership leader, ChaosCluster cluster, Random random) throws InterruptedException {
		this.burst.run();
		Victim.last(random, LONGEST_MILLIS);
		Leadership later = cluster.awaitLeaderAfter(0);
		if (later.term() != leader.term()) {
			throw new ViolationException(Anomaly.NEEDLESS_ELECTION, leader + " was followed by " + later);
		}
	}

}
