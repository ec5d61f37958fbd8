package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.chaos.fault.LostLeaderFault.Loss;
import io.github.dqlite4j.chaos.workload.Incidents;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Injects one fault after the other, with equal numbers of each kind.
 */
public final class Nemesis {

	private static final Logger logger = LoggerFactory.getLogger(Nemesis.class);

	private final ChaosCluster cluster;

	private final Random random;

	private final Incidents incidents;

	private final Runnable burst;

	private final List<FaultKind> kinds;

	private final List<FaultKind> deck = new ArrayList<>();

	private final Map<FaultKind, Long> counts = new EnumMap<>(FaultKind.class);

	private long withSlowDisks;

	private boolean mayEndNodes = true;

	/**
	 * Create a nemesis.
	 * @param cluster the cluster
	 * @param kinds the kinds of faults, at least one
	 * @param random the source of all random decisions
	 * @param incidents records violations
	 * @param burst makes all clients busy for a moment
	 */
	public Nemesis(ChaosCluster cluster, List<FaultKind> kinds, Random random, Incidents incidents, Runnable burst) {
		this.burst = burst;
		this.cluster = cluster;
		this.kinds = new ArrayList<>(kinds);
		this.random = random;
		this.incidents = incidents;
	}

	/**
	 * From now on, let the processes of all nodes live.
	 */
	public void spareProcesses() {
		this.mayEndNodes = false;
		this.kinds.removeIf(FaultKind::endsNodes);
		this.deck.removeIf(FaultKind::endsNodes);
	}

	/**
	 * Inject a fault and repair it.
	 * @throws IOException if the fault can't be injected or repaired
	 * @throws InterruptedException if this thread is interrupted
	 */
	public void strike() throws IOException, InterruptedException {
		if (this.kinds.isEmpty()) {
			return;
		}
		if (this.deck.isEmpty()) {
			this.deck.addAll(this.kinds);
			Collections.shuffle(this.deck, this.random);
		}
		FaultKind kind = this.deck.remove(0);
		logger.info("Fault: {}", kind);
		boolean slow = kind != FaultKind.SLOW_DISK && this.kinds.contains(FaultKind.SLOW_DISK)
				&& this.random.nextBoolean();
		try {
			(slow ? SlowDiskFault.during(fault(kind)) : fault(kind)).run(this.cluster, this.random);
			this.withSlowDisks += slow ? 1 : 0;
			this.counts.merge(kind, 1L, Long::sum);
		}
		finally {
			noteCrashes("at or after the fault " + kind);
		}
		for (Member member : this.cluster.members()) {
			member.revive();
			member.awaitAnswer();
			member.falseAlarm()
				.ifPresent((line) -> this.incidents.violation(Anomaly.FALSE_ALARM,
						"after the fault " + kind + ", " + member + " has logged: " + line));
		}
	}

	/**
	 * Return whether each kind of fault has been injected.
	 */
	public boolean hasUsedAllKinds() {
		return this.counts.keySet().containsAll(this.kinds);
	}

	/**
	 * Record crashed nodes.
	 * @param when the time, for messages
	 */
	public void noteCrashes(String when) {
		for (Member member : this.cluster.members()) {
			member.takeCrashes().forEach((crash) -> this.incidents.violation(Anomaly.NODE_DIED, when + ": " + crash));
		}
	}

	private Fault fault(FaultKind kind) {
		return switch (kind) {
			case KILL -> new KillFault(false);
			case KILL_ALL -> new KillFault(true);
			case STOP -> new StopFault();
			case PAUSE -> new PauseFault();
			case LITTLE_CPU -> new LittleCpuFault(this.burst, this.mayEndNodes);
			case TRANSFER -> new TransferFault();
			case SLOW_QUERY -> new SlowQueryFault();
			case KILLED_READER -> new KilledReaderFault();
			case PARTITION -> new PartitionFault();
			case ISOLATED_LEADER -> new IsolatedLeaderFault(false);
			case SLEEPING_LEADER -> new IsolatedLeaderFault(true);
			case KILLED_LEADER -> new LostLeaderFault(this.burst, Loss.KILLED);
			case FROZEN_LEADER -> new LostLeaderFault(this.burst, Loss.FROZEN);
			case CUT_OFF_LEADER -> new LostLeaderFault(this.burst, Loss.CUT_OFF);
			case TWO_LEADERS -> new LostLeaderFault(this.burst, Loss.any(this.random), Loss.any(this.random));
			case CUT_CLIENTS -> new BrokenConnectionFault(this.burst, false);
			case LATE_REQUESTS -> new BrokenConnectionFault(this.burst, true);
			case DISK_FULL -> new DiskFullFault();
			case DISK_ERRORS -> new DiskErrorFault();
			case READ_ERRORS -> new ReadErrorFault();
			case LOST_WRITES -> new LostWriteFault();
			case BAD_PAGES -> new BadPageFault();
			case SLOW_DISK -> SlowDiskFault.alone();
			case MEMBERSHIP -> new MembershipFault();
			case DAMAGE -> new DamageFault();
			case DAMAGED_QUORUM -> new DamagedQuorumFault();
			case POWER -> new PowerFault();
			case LOST_MACHINE -> new LostMachineFault();
			case RUNAWAY -> new RunawayFault();
			case PAUSED_CLIENT -> new PausedClientFault();
			case KILLED_CLIENT -> new KilledClientFault();
			case LARGE_TRANSACTION -> new LargeTransactionFault(this.mayEndNodes);
		};
	}

	/**
	 * Return the number of injected faults by kind.
	 */
	public Map<FaultKind, Long> counts() {
		return this.counts;
	}

	/**
	 * Return the number of other faults during which disks were slow.
	 */
	public long withSlowDisks() {
		return this.withSlowDisks;
	}

}
