package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Slows down the disks of some or all nodes, so that many commits are on their way at
 * once.
 */
final class SlowDiskFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(SlowDiskFault.class);

	private static final int SHORTEST_DELAY_MILLIS = 4;

	private static final int LONGEST_DELAY_MILLIS = 500;

	/** An election needs several writes in a row, within 450 to 900 ms. */
	private static final int LONGEST_DELAY_IN_ELECTIONS_MILLIS = 100;

	private static final int LONGEST_MILLIS = 6_000;

	private static final int LEAD_MILLIS = 500;

	private final int longestDelay;

	private final Fault meanwhile;

	private SlowDiskFault(int longestDelay, Fault meanwhile) {
		this.longestDelay = longestDelay;
		this.meanwhile = meanwhile;
	}

	/**
	 * Return slow disks without another fault.
	 */
	static Fault alone() {
		return new SlowDiskFault(LONGEST_DELAY_MILLIS, (cluster, random) -> Victim.last(random, LONGEST_MILLIS));
	}

	/**
	 * Return another fault with slow disks from shortly before it to its end.
	 */
	static Fault during(Fault other) {
		return new SlowDiskFault(LONGEST_DELAY_IN_ELECTIONS_MILLIS, other);
	}

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		List<Member> order = Victim.order(cluster, random);
		List<Member> victims = random.nextBoolean() ? order : order.subList(0, 1 + random.nextInt(order.size() - 1));
		double range = (double) this.longestDelay / SHORTEST_DELAY_MILLIS;
		try {
			for (Member victim : victims) {
				int millis = (int) (SHORTEST_DELAY_MILLIS * Math.pow(range, random.nextDouble()));
				logger.info("The disk of {} takes up to {} ms", victim, millis);
				cluster.slowDisk(victim).delay(millis);
			}
			Victim.last(LEAD_MILLIS);
			this.meanwhile.run(cluster, random);
		}
		finally {
			for (Member victim : victims) {
				cluster.slowDisk(victim).delay(0);
			}
		}
	}

}
