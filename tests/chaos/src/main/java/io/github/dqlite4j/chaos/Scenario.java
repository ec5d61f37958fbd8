package io.github.dqlite4j.chaos;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Supplier;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.cluster.Topology;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.workload.AppendWorkload;
import io.github.dqlite4j.chaos.workload.BankWorkload;
import io.github.dqlite4j.chaos.workload.JobsWorkload;
import io.github.dqlite4j.chaos.workload.LocksWorkload;
import io.github.dqlite4j.chaos.workload.NestedWorkload;
import io.github.dqlite4j.chaos.workload.OutboxWorkload;
import io.github.dqlite4j.chaos.workload.ParentsWorkload;
import io.github.dqlite4j.chaos.workload.QueueWorkload;
import io.github.dqlite4j.chaos.workload.SetWorkload;
import io.github.dqlite4j.chaos.workload.ShopWorkload;
import io.github.dqlite4j.chaos.workload.VersionsWorkload;
import io.github.dqlite4j.chaos.workload.Workload;

/**
 * The scenario of a round.
 *
 * @param topology the topology of the nodes
 * @param size the number of nodes
 * @param workloads the workloads, each with its own database
 * @param faults the faults to inject, one after the other
 * @param duration the time under load
 */
record Scenario(Topology topology, int size, List<Supplier<Workload>> workloads, List<FaultKind> faults,
		Duration duration) {

	static final List<Supplier<Workload>> ALL_WORKLOADS = List.of(SetWorkload::new, BankWorkload::new,
			AppendWorkload::new, VersionsWorkload::new, NestedWorkload::new, OutboxWorkload::new, JobsWorkload::new);

	/**
	 * With fewer applications, whose TLS handshakes would overwhelm a busy machine.
	 */
	static final List<Supplier<Workload>> LIGHT_WORKLOADS = List.of(SetWorkload::new, BankWorkload::new,
			() -> new AppendWorkload(2), VersionsWorkload::new, NestedWorkload::new);

	/**
	 * Two databases, because a fault finds only one open writer in each.
	 */
	static final List<Supplier<Workload>> WITHOUT_RETRIES = List.of(() -> new ShopWorkload("shop-1"),
			() -> new ShopWorkload("shop-2"));

	/**
	 * Return the faults that a topology supports.
	 * @param topology the topology
	 */
	static List<FaultKind> faults(Topology topology) {
		if (topology == Topology.FAILOVER) {
			// slow disks cause timeouts, which no driver can hide
			return ownFaults(topology);
		}
		return Stream.concat(ownFaults(topology).stream(), Stream.of(FaultKind.SLOW_DISK)).toList();
	}

	private static List<FaultKind> ownFaults(Topology topology) {
		return switch (topology) {
			case PLAIN -> List.of(FaultKind.KILL, FaultKind.KILL_ALL, FaultKind.STOP, FaultKind.PAUSE,
					FaultKind.TRANSFER, FaultKind.SLOW_QUERY, FaultKind.KILLED_READER, FaultKind.MEMBERSHIP,
					FaultKind.DAMAGE, FaultKind.DAMAGED_QUORUM, FaultKind.LITTLE_CPU);
			case PROXIED ->
				List.of(FaultKind.PARTITION, FaultKind.PARTITION, FaultKind.ISOLATED_LEADER, FaultKind.SLEEPING_LEADER,
						FaultKind.KILL, FaultKind.PAUSE, FaultKind.TRANSFER, FaultKind.LATE_REQUESTS);
			case FAILOVER -> List.of(FaultKind.KILLED_LEADER, FaultKind.FROZEN_LEADER, FaultKind.CUT_OFF_LEADER,
					FaultKind.TWO_LEADERS, FaultKind.CUT_CLIENTS, FaultKind.LATE_REQUESTS);
			case SMALL_DISKS -> List.of(FaultKind.DISK_FULL, FaultKind.DISK_FULL, FaultKind.KILL, FaultKind.PAUSE);
			case FAILING_DISKS -> List.of(FaultKind.DISK_ERRORS, FaultKind.DISK_ERRORS, FaultKind.READ_ERRORS,
					FaultKind.READ_ERRORS, FaultKind.LOST_WRITES, FaultKind.LOST_WRITES, FaultKind.BAD_PAGES,
					FaultKind.KILL, FaultKind.TRANSFER);
			case WRITE_CACHES -> List.of(FaultKind.POWER, FaultKind.POWER, FaultKind.POWER, FaultKind.LOST_MACHINE,
					FaultKind.LOST_MACHINE, FaultKind.DAMAGE, FaultKind.DAMAGED_QUORUM);
			case SMALL_LIMITS ->
				List.of(FaultKind.RUNAWAY, FaultKind.RUNAWAY, FaultKind.PAUSED_CLIENT, FaultKind.PAUSED_CLIENT,
						FaultKind.KILLED_CLIENT, FaultKind.KILLED_CLIENT, FaultKind.LARGE_TRANSACTION, FaultKind.KILL);
			case SOAK -> Stream.of(Topology.PLAIN, Topology.PROXIED, Topology.SMALL_LIMITS)
				.flatMap((other) -> ownFaults(other).stream())
				.distinct()
				.toList();
		};
	}

	/**
	 * Return the last part of the time, in which no fault ends the process of a node. A
	 * restart would hide what it has leaked.
	 */
	Duration spared() {
		return (this.topology == Topology.SOAK) ? this.duration.multipliedBy(3).dividedBy(4) : Duration.ZERO;
	}

	/**
	 * Return whether the errors of the clients are checked after each fault. Such a round
	 * lasts until it has had each of its faults.
	 */
	boolean checksErrors() {
		return this.topology == Topology.FAILOVER;
	}

	/**
	 * Return the names of the databases.
	 */
	List<String> databases() {
		return this.workloads.stream().map((workload) -> workload.get().name()).toList();
	}

	/**
	 * Return this scenario with at most the given time under load.
	 */
	Scenario within(Duration time) {
		return (time.compareTo(this.duration) < 0)
				? new Scenario(this.topology, this.size, this.workloads, this.faults, time) : this;
	}

	/**
	 * Return this scenario with the workloads for row locks. Beside clients that never
	 * retry, these are only the ones with explicit locks.
	 */
	Scenario withRowLockWorkloads() {
		List<Supplier<Workload>> all = new ArrayList<>(this.workloads);
		if (!checksErrors()) {
			all.add(ParentsWorkload::new);
		}
		all.add(QueueWorkload::new);
		all.add(LocksWorkload::new);
		return new Scenario(this.topology, this.size, all, this.faults, this.duration);
	}

	/**
	 * Return a description of the cluster.
	 */
	String cluster() {
		return this.size + " nodes " + this.topology;
	}

	@Override
	public String toString() {
		return cluster() + ", " + this.duration.toSeconds() + " s";
	}

}
