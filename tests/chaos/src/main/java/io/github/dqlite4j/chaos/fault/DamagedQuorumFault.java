package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Damages a node that is needed for the last commits. A minority is killed and misses
 * them. Then the others are killed, and one of these is damaged. It starts first, with
 * the minority: if they elect a leader, the commits are lost although sound copies exist.
 */
final class DamagedQuorumFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(DamagedQuorumFault.class);

	private static final int LONGEST_MILLIS = 2_000;

	private static final int LATER_COMMITS = 3;

	private static final int ELECTION_MILLIS = 3_000;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		cluster.awaitWhole();
		List<Member> order = Victim.order(cluster, random);
		Member victim = order.get(0);
		List<Member> behind = order.subList(1, 1 + cluster.largestMinority());
		List<Member> sound = order.subList(1 + behind.size(), order.size());
		behind.forEach(Member::kill);
		cluster.mark();
		Victim.last(random, LONGEST_MILLIS);
		Damage damage = new Damage(victim.process().directory());
		// damage to the last write would look like a write that was never acknowledged
		for (int i = 0; i < LATER_COMMITS; i++) {
			cluster.mark();
		}
		victim.kill();
		sound.forEach(Member::kill);
		logger.info("{} are behind. {}: {}", behind, victim, damage.inflict(random));
		victim.launchDamaged();
		behind.forEach(Member::start);
		// they may elect a leader if the damage has cost no commit
		Victim.last(ELECTION_MILLIS);
		Victim.last(random, LONGEST_MILLIS);
		sound.forEach(Member::launch);
		cluster.awaitWhole();
		if (damage.hasHitPages()) {
			cluster.awaitMended(victim);
		}
	}

}
