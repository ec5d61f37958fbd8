package io.github.dqlite4j.chaos.fault;

import java.time.Duration;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Links;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.CuttingProxy;

/**
 * Breaks the connections of the clients, each at a random request, while the leader
 * stays. The node gets that request at once or late. A late write may arrive after the
 * driver was told that it was not applied and has repeated it, so the node must not run
 * it.
 */
final class BrokenConnectionFault implements Fault {

	/** More than the requests of a transaction, so that any of them can be hit. */
	private static final int REQUESTS = 8;

	private static final int FEWEST_BROKEN = 8;

	private static final Duration LONGEST_WAIT = Duration.ofSeconds(5);

	private static final Duration LONGEST_DELAY = Duration.ofMillis(500);

	private static final int LONGEST_LINGER_MILLIS = 100;

	private final Runnable burst;

	private final boolean late;

	BrokenConnectionFault(Runnable burst, boolean late) {
		this.burst = burst;
		this.late = late;
	}

	@Override
	public void run(ChaosCluster cluster, Random random) {
		Links links = cluster.links();
		int before = links.broken();
		long longestDelay = cluster.setup().deadline(LONGEST_DELAY).toMillis();
		// the number of connections varies, and must not change the later faults of a
		// seed
		Random own = new Random(random.nextLong());
		links.breakClients(() -> new CuttingProxy.Break(own.nextInt(REQUESTS),
				this.late ? upTo(longestDelay, own) : Duration.ZERO, upTo(LONGEST_LINGER_MILLIS, own)));
		this.burst.run();
		Awaiting.holdsWithin(cluster.setup().deadline(LONGEST_WAIT), () -> links.broken() >= before + FEWEST_BROKEN);
		links.heal();
		Awaiting.until("all late requests are delivered", () -> !links.isHoldingRequests());
	}

	/**
	 * Short times are likelier, because they race with the driver's recovery.
	 */
	private static Duration upTo(long millis, Random random) {
		return Duration.ofMillis(Math.round(millis * Math.pow(random.nextDouble(), 2)));
	}

}
