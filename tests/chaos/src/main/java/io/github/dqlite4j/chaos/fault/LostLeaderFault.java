package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Iterator;
import java.util.List;
import java.util.Random;
import java.util.Set;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Takes the leader away while all clients are busy, until it has a successor. With
 * several losses, the successor is lost while the clients resolve their commits and
 * replay their transactions on it.
 */
final class LostLeaderFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(LostLeaderFault.class);

	private static final int LONGEST_TENURE_MILLIS = 150;

	private static final int LONGEST_MILLIS = 1_500;

	private final Runnable burst;

	private final List<Loss> losses;

	LostLeaderFault(Runnable burst, Loss... losses) {
		this.burst = burst;
		this.losses = List.of(losses);
	}

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		ChaosCluster.Leadership leader = cluster.awaitLeaderAfter(0);
		this.burst.run();
		for (Iterator<Loss> next = this.losses.iterator(); next.hasNext();) {
			Member victim = leader.member();
			Loss loss = next.next();
			logger.info("{}: {}", victim, loss);
			switch (loss) {
				case KILLED -> victim.kill();
				case FROZEN -> victim.process().pause();
				case CUT_OFF ->
					cluster.links().cut(new PartitionFault.Split(Set.of(victim.number()), random.nextBoolean()));
			}
			leader = cluster.awaitLeaderAfter(leader.term());
			Victim.last(random.nextInt(next.hasNext() ? LONGEST_TENURE_MILLIS : LONGEST_MILLIS));
			switch (loss) {
				case KILLED -> victim.launch();
				case FROZEN -> victim.process().resume();
				case CUT_OFF -> cluster.links().heal();
			}
		}
		cluster.awaitWhole();
	}

	/**
	 * The ways to lose a leader.
	 */
	enum Loss {

		KILLED, FROZEN, CUT_OFF;

		static Loss any(Random random) {
			return values()[random.nextInt(values().length)];
		}

	}

}
