package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Chooses the targets and durations of faults.
 */
final class Victim {

	private static final Logger logger = LoggerFactory.getLogger(Victim.class);

	private static final int SHORTEST_MILLIS = 200;

	private Victim() {
	}

	/**
	 * Choose a node, more often than not the leader.
	 */
	static Member choose(ChaosCluster cluster, Random random) throws IOException {
		Member leader = cluster.leader();
		Member victim = (random.nextInt(10) < 6) ? leader
				: cluster.members().get(random.nextInt(cluster.members().size()));
		logger.info("{}{}", victim, (victim == leader) ? ", the leader" : "");
		return victim;
	}

	/**
	 * Return all nodes in random order, more often than not with the leader first.
	 */
	static List<Member> order(ChaosCluster cluster, Random random) throws IOException {
		List<Member> order = new ArrayList<>(cluster.members());
		Collections.shuffle(order, random);
		Collections.swap(order, 0, order.indexOf(choose(cluster, random)));
		return order;
	}

	/**
	 * Wait while a fault lasts.
	 * @param millis the duration
	 */
	static void last(int millis) throws InterruptedException {
		TimeUnit.MILLISECONDS.sleep(millis);
	}

	/**
	 * Wait while a fault lasts.
	 * @param longestMillis the maximum duration
	 */
	static void last(Random random, int longestMillis) throws InterruptedException {
		TimeUnit.MILLISECONDS.sleep(SHORTEST_MILLIS + random.nextInt(longestMillis - SHORTEST_MILLIS));
	}

}
