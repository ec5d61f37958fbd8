package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Corruption;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the disk of one node lose some writes that it reports as done, during a large
 * transaction: those of its pages, or those of the leader's temporary files. No wrong row
 * may be committed or read, and the node must mend its pages by itself.
 */
final class LostWriteFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(LostWriteFault.class);

	private static final int MOST_LOST_WRITES = 20;

	/** Pages are written in runs, but temporary files page by page. */
	private static final int MOST_EARLIER_RUNS = 50;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Stock stock = new Stock(cluster);
		cluster.awaitWhole();
		boolean losesPages = random.nextBoolean();
		Member victim = losesPages ? Victim.choose(cluster, random) : cluster.leader();
		FailingDisk.Fault fault = FailingDisk.Fault
			.of(losesPages ? "*/pages" : "*/tmp-statement-*", Corruption.LOST_WRITE)
			.only(random.nextInt(losesPages ? MOST_EARLIER_RUNS : 3 * Stock.ROWS / 2),
					1 + random.nextInt(MOST_LOST_WRITES));
		FailingDisk disk = cluster.failingDisk(victim);
		if (losesPages) {
			victim.expectDamage();
		}
		disk.fail(fault);
		try {
			stock.rewrite();
			cluster.awaitWhole();
			logger.info("{} has {} {}", victim, disk.hasStruck(fault) ? "met" : "missed", fault);
		}
		finally {
			disk.recover();
		}
		stock.verify();
		if (losesPages) {
			cluster.awaitMended(victim);
		}
	}

}
