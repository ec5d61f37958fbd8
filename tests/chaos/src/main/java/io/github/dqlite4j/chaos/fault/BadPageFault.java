package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.testing.Sheets;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Damages different pages on a majority or on all nodes, while they are killed or paused.
 * No quorum is sound then, so the nodes must keep their votes and mend each other.
 */
final class BadPageFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(BadPageFault.class);

	private static final int MOST_PAGES = 5;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Stock stock = new Stock(cluster);
		List<Member> order = Victim.order(cluster, random);
		List<Member> victims = order.subList(0, random.nextInt(order.size() / 2, order.size()) + 1);
		int pages = 1 + random.nextInt(MOST_PAGES);
		List<Integer> rows = random.ints(0, Stock.ROWS)
			.distinct()
			.limit((long) pages * victims.size())
			.boxed()
			.toList();
		if (random.nextBoolean()) {
			// the log then has changes that build on the damaged pages
			stock.touch(rows);
		}
		cluster.awaitWhole();
		boolean kills = random.nextBoolean();
		victims.forEach(kills ? Member::kill : (victim) -> victim.process().pause());
		try {
			for (int i = 0; i < rows.size(); i++) {
				Member victim = victims.get(i % victims.size());
				int copies = Sheets.damage(victim.process().directory(), rows.get(i));
				logger.info("{}, {}: damaged {} copies of row {}", victim, kills ? "killed" : "paused", copies,
						rows.get(i));
			}
		}
		finally {
			victims.forEach(kills ? Member::launch : (victim) -> victim.process().resume());
			victims.forEach(Member::expectDamage);
		}
		stock.verify();
		for (Member victim : victims) {
			cluster.awaitMended(victim);
		}
		stock.verify();
	}

}
