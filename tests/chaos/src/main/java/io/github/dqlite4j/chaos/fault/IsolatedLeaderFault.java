package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Random;
import java.util.Set;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets only clients reach the leader until another one has committed. What it has
 * accepted meanwhile is lost. If it is paused for that time, nothing but its clock tells
 * it afterwards that it was replaced.
 */
final class IsolatedLeaderFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(IsolatedLeaderFault.class);

	private static final int LONGEST_MILLIS = 3_000;

	private final boolean paused;

	IsolatedLeaderFault(boolean paused) {
		this.paused = paused;
	}

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Member leader = cluster.leader();
		logger.info("{}", leader);
		if (this.paused) {
			leader.process().pause();
		}
		try {
			cluster.links().cut(new PartitionFault.Split(Set.of(leader.number()), false));
			cluster.mark();
			Victim.last(random, LONGEST_MILLIS);
			if (this.paused) {
				leader.process().resume();
				Victim.last(random, LONGEST_MILLIS);
			}
		}
		finally {
			leader.process().resume();
			cluster.links().heal();
		}
	}

}
