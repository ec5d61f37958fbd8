package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashSet;
import java.util.List;
import java.util.Random;
import java.util.Set;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Links;
import io.github.dqlite4j.chaos.cluster.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Cuts links: it isolates a leader or a minority, or lets each node reach only some
 * others, so that every majority is a different one. Clients can reach all nodes or only
 * those of the majority.
 */
final class PartitionFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(PartitionFault.class);

	private static final int LONGEST_MILLIS = 10_000;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Links.Pattern pattern = choose(cluster, random);
		logger.info("{}", pattern);
		cluster.links().cut(pattern);
		try {
			Victim.last(random, LONGEST_MILLIS);
		}
		finally {
			cluster.links().heal();
		}
	}

	private static Links.Pattern choose(ChaosCluster cluster, Random random) throws IOException {
		int size = cluster.members().size();
		if (size > 3 && random.nextInt(4) == 0) {
			return new Ring(size);
		}
		List<Integer> order = new ArrayList<>(cluster.members().stream().map(Member::number).toList());
		Collections.shuffle(order, random);
		if (random.nextInt(10) < 7) {
			Integer leader = cluster.leader().number();
			order.remove(leader);
			order.add(0, leader);
		}
		int minority = 1 + random.nextInt((size - 1) / 2);
		return new Split(new HashSet<>(order.subList(0, minority)), random.nextBoolean());
	}

	/**
	 * Isolates a minority.
	 *
	 * @param minority the numbers of the isolated nodes
	 * @param fromClients whether they are isolated from clients too
	 */
	record Split(Set<Integer> minority, boolean fromClients) implements Links.Pattern {

		@Override
		public boolean isCut(int one, int other) {
			return this.minority.contains(one) != this.minority.contains(other);
		}

		@Override
		public boolean isCutFromClients(int member) {
			return this.fromClients && this.minority.contains(member);
		}

	}

	/**
	 * Lets each node only reach its neighbors in a ring.
	 *
	 * @param size the number of nodes
	 */
	private record Ring(int size) implements Links.Pattern {

		@Override
		public boolean isCut(int one, int other) {
			int distance = Math.floorMod(one - other, this.size);
			return Math.min(distance, this.size - distance) > (this.size - 1) / 4;
		}

		@Override
		public boolean isCutFromClients(int member) {
			return false;
		}

	}

}
