package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.testing.FailingDisk;
import io.github.dqlite4j.testing.FailingDisk.Call;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Lets the disks of one or all nodes fail for a while: each call, or one kind of call.
 * The nodes must come back by themselves.
 */
final class DiskErrorFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(DiskErrorFault.class);

	private static final int LONGEST_MILLIS = 5_000;

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		List<Member> order = Victim.order(cluster, random);
		List<Member> victims = (random.nextInt(4) == 0) ? order : order.subList(0, 1);
		try {
			for (Member victim : victims) {
				Call[] calls = random.nextBoolean() ? Call.changes()
						: new Call[] { Call.changes()[random.nextInt(Call.changes().length)] };
				FailingDisk.Fault fault = FailingDisk.Fault.of("*", calls).withAny(random);
				logger.info("The disk of {} has {}", victim, fault);
				cluster.failingDisk(victim).fail(fault);
			}
			Victim.last(random, LONGEST_MILLIS);
		}
		finally {
			victims.forEach((victim) -> cluster.failingDisk(victim).recover());
		}
		victims.forEach(Member::awaitAnswer);
		cluster.mark();
	}

}
