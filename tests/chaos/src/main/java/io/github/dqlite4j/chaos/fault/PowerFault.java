package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.time.Duration;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.chaos.cluster.WriteCache.Sync;
import io.github.dqlite4j.testing.Awaiting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Kills all nodes while they wait for their disks, and loses or tears what they had not
 * synced. All of them must start again with all acknowledged data.
 */
final class PowerFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(PowerFault.class);

	/** Files and directories are only synced for a new segment, snapshot or term. */
	private static final Duration NEXT_SYNC = Duration.ofSeconds(8);

	private static final Duration NEXT_WRITE = Duration.ofMillis(100);

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException {
		Sync sync = Sync.values()[random.nextInt(Sync.values().length)];
		failAt(cluster, sync);
		Awaiting.holdsWithin(NEXT_SYNC, () -> !cluster.members().stream().allMatch(PowerFault::isAlive));
		failAt(cluster, Sync.WRITE);
		Awaiting.holdsWithin(NEXT_WRITE, () -> cluster.members().stream().noneMatch(PowerFault::isAlive));
		cluster.members().forEach(Member::kill);
		for (Member member : cluster.members()) {
			logger.info("At the sync of a {}, {} loses {}", sync, member, cluster.cache(member).lose(random));
		}
		cluster.members().forEach(Member::launch);
		cluster.awaitWhole();
	}

	private static void failAt(ChaosCluster cluster, Sync sync) throws IOException {
		for (Member member : cluster.members()) {
			cluster.cache(member).failAt(sync);
		}
	}

	private static boolean isAlive(Member member) {
		return member.process().isAlive();
	}

}
