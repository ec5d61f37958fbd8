package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import io.github.dqlite4j.testing.FailingDisk.Corruption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the reads of one node fail for a while, or those of all at once, as on shared
 * storage. Meanwhile a client reads and changes more than the caches hold. The files stay
 * sound, so the nodes must come back by themselves.
 */
final class ReadErrorFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(ReadErrorFault.class);

	private static final int SHORTEST_MILLIS = 1_000;

	private static final int LONGEST_MILLIS = 10_000;

	private static final int TOUCHED_ROWS = 50;

	private static final List<FailingDisk.Fault> FAULTS = List.of(FailingDisk.Fault.of("*", Call.READ),
			FailingDisk.Fault.of("*/pages", Call.READ), FailingDisk.Fault.of("*/pages", Corruption.FLIPPED_BIT),
			FailingDisk.Fault.of("*/pages", Corruption.ZEROS));

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException {
		Stock stock = new Stock(cluster);
		cluster.awaitWhole();
		List<Member> order = Victim.order(cluster, random);
		List<Member> victims = random.nextBoolean() ? order : order.subList(0, 1);
		FailingDisk.Fault fault = FAULTS.get(random.nextInt(FAULTS.size()));
		int millis = random.nextInt(SHORTEST_MILLIS, LONGEST_MILLIS);
		logger.info("For {} ms, the disks of {} have {}", millis, victims, fault);
		for (Member victim : victims) {
			victim.expectDamage();
			cluster.failingDisk(victim).fail(fault);
		}
		// the client may have to wait for this
		CompletableFuture<Void> recovery = CompletableFuture.runAsync(() -> victims.forEach((victim) -> {
			FailingDisk disk = cluster.failingDisk(victim);
			logger.info("{} has {}", victim, disk.hasStruck(fault) ? "met the fault" : "read nothing");
			disk.recover();
		}), CompletableFuture.delayedExecutor(millis, TimeUnit.MILLISECONDS));
		try {
			stock.touch(random.ints(TOUCHED_ROWS, 0, Stock.ROWS).boxed().toList());
			stock.rewrite();
		}
		finally {
			recovery.join();
		}
		cluster.awaitWhole();
		stock.verify();
	}

}
