package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Damages a file on each node of a minority, while the others go on. The nodes must
 * become voters with all data again, without an operator.
 */
final class DamageFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(DamageFault.class);

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		cluster.awaitWhole();
		List<Member> victims = Victim.order(cluster, random).subList(0, 1 + random.nextInt(cluster.largestMinority()));
		List<Member> withBadPages = new ArrayList<>();
		for (Member victim : victims) {
			if (random.nextInt(4) == 0) {
				victim.stop();
			}
			else {
				victim.kill();
			}
			Damage damage = new Damage(victim.process().directory());
			logger.info("{}: {}", victim, damage.inflict(random));
			if (damage.hasHitPages()) {
				withBadPages.add(victim);
			}
		}
		// now the others have all commits, so even the last write of a victim may be lost
		cluster.mark();
		victims.forEach(Member::launchDamaged);
		cluster.awaitWhole();
		for (Member victim : withBadPages) {
			cluster.awaitMended(victim);
		}
	}

}
