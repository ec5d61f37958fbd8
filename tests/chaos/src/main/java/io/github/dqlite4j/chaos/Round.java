package io.github.dqlite4j.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Outage;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Integrity;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.chaos.cluster.Topology;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.fault.Nemesis;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.chaos.usage.UsageMonitor;
import io.github.dqlite4j.chaos.workload.Incidents;
import io.github.dqlite4j.chaos.workload.WorkloadRun;
import io.github.dqlite4j.client.internal.FailoverCounts;
import io.github.dqlite4j.testing.Awaiting;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a new cluster, runs clients and faults for some time, and checks the histories
 * of the clients and the databases of the members.
 */
final class Round {

	private static final Logger logger = LoggerFactory.getLogger(Round.class);

	private static final int REST_MILLIS = 1_500;

	private static final long PAUSES_PER_REST = 7;

	private static final int MOST_FAULTS_IN_VAIN = 30;

	private static final int VIOLATIONS_THAT_END_A_SOAK = 10;

	private final Setup setup;

	private final Scenario scenario;

	private final Random random;

	private final Path directory;

	private final Incidents incidents = new Incidents();

	private final Results results;

	private long checkedTerm;

	private int checkedBreaks;

	/**
	 * Create a round.
	 * @param setup the configuration of nodes and clients
	 * @param scenario the scenario
	 * @param random the source of all random decisions
	 * @param directory the directory for data and logs of the nodes
	 * @param results collects the results
	 */
	Round(Setup setup, Scenario scenario, Random random, Path directory, Results results) {
		this.setup = setup;
		this.scenario = scenario;
		this.random = random;
		this.directory = directory;
		this.results = results;
	}

	/**
	 * Run the round.
	 * @return whether there were no violations
	 * @throws InterruptedException if this thread is interrupted
	 */
	boolean run() throws InterruptedException {
		try (ChaosCluster cluster = ChaosCluster.start(this.setup, this.scenario.topology(), this.scenario.size(),
				this.scenario.databases(), this.scenario.faults().contains(FaultKind.SLOW_DISK), this.directory)) {
			run(cluster);
		}
		catch (ViolationException ex) {
			this.incidents.violation(ex.anomaly(), "the round ended early", ex);
		}
		catch (IOException | RuntimeException | AssertionError ex) {
			this.incidents.violation(Anomaly.NODE_NOT_BACK, "the round ended early", ex);
		}
		this.results.add(this.scenario, this.incidents);
		return this.incidents.violations().isEmpty();
	}

	private void run(ChaosCluster cluster) throws IOException, InterruptedException {
		List<WorkloadRun> runs = new ArrayList<>();
		Nemesis nemesis = new Nemesis(cluster, this.scenario.faults(), this.random, this.incidents, () -> burst(runs));
		this.checkedTerm = this.scenario.checksErrors() ? cluster.awaitLeaderAfter(0).term() : 0;
		try (Ballast ballast = cluster.hasBallast() ? new Ballast(cluster, this.setup, this.random.nextLong()) : null) {
			this.scenario.workloads()
				.forEach((workload) -> runs.add(
						new WorkloadRun(workload.get(), cluster.addresses(), this.random, this.incidents, this.setup)));
			strike(cluster, nemesis, runs);
			runs.forEach(WorkloadRun::stop);
			checkErrors(cluster, runs);
			for (WorkloadRun run : runs) {
				run.verify();
			}
			if (ballast != null) {
				ballast.verify();
			}
			cluster.compareReplicas();
			Integrity.check(cluster).forEach(this.incidents::violation);
		}
		finally {
			nemesis.noteCrashes("after all faults");
			this.results.addFaults(nemesis.counts(), nemesis.withSlowDisks(), cluster.transfers());
			runs.forEach((run) -> this.results.addOutcomes(run.name(), run.outcomes()));
			runs.forEach((run) -> this.results.addOverlaps(run.name(), run.overlaps()));
			runs.stream().flatMap(WorkloadRun::failovers).forEach(this.incidents::failovers);
			runs.forEach(WorkloadRun::close);
		}
	}

	private void strike(ChaosCluster cluster, Nemesis nemesis, List<WorkloadRun> runs)
			throws IOException, InterruptedException {
		long start = System.nanoTime();
		Duration left = this.scenario.duration();
		UsageMonitor usage = new UsageMonitor();
		try (usage) {
			usage.start(cluster::pids);
			do {
				if (!left.isNegative() && left.compareTo(this.scenario.spared()) < 0) {
					nemesis.spareProcesses();
				}
				awaitService(runs);
				TimeUnit.MILLISECONDS.sleep(this.random.nextLong(longestRestMillis()));
				strikeOnce(cluster, nemesis);
				checkErrors(cluster, runs);
				left = this.scenario.duration().minusNanos(System.nanoTime() - start);
				logger.info("Progress: {} s left, {} acknowledged, {} violations; {}", Math.max(0, left.toSeconds()),
						runs.stream().mapToLong((run) -> run.outcomes().getOrDefault(Outcome.OK, 0L)).sum(),
						this.incidents.violations().size(), usage.latest());
			}
			while (!left.isNegative() || (this.scenario.checksErrors() && !isExercised(nemesis, runs)));
			awaitService(runs);
			usage.leaks(this.scenario.spared()).forEach(this.incidents::violation);
		}
		finally {
			this.results.addTime(System.nanoTime() - start);
			this.results.addUsage(usage.peakMegabytes(), usage.report());
		}
	}

	/**
	 * A soak test has no next round, so it goes on after a fault whose check has failed.
	 */
	private void strikeOnce(ChaosCluster cluster, Nemesis nemesis) throws IOException, InterruptedException {
		try {
			nemesis.strike();
		}
		catch (IOException | ViolationException ex) {
			if (this.scenario.topology() != Topology.SOAK
					|| this.incidents.violations().size() >= VIOLATIONS_THAT_END_A_SOAK) {
				throw ex;
			}
			this.incidents.violation((ex instanceof ViolationException violation) ? violation.anomaly() : Anomaly.HANG,
					"a fault ended early", ex);
			cluster.members().forEach(Member::revive);
		}
	}

	/**
	 * A failover costs more CPU time than the clients, so the pace applies to both.
	 */
	private long longestRestMillis() {
		return Math.max(REST_MILLIS, this.scenario.checksErrors() ? PAUSES_PER_REST * this.setup.pauseMillis() : 0);
	}

	/**
	 * Return whether the round has had each fault, a resolved commit and a replay.
	 * @throws ViolationException if many faults have not produced them
	 */
	private static boolean isExercised(Nemesis nemesis, List<WorkloadRun> runs) {
		List<FailoverCounts> counts = runs.stream().flatMap(WorkloadRun::failovers).toList();
		long commits = counts.stream().mapToLong((own) -> own.commits(FailoverCounts.CommitOutcome.APPLIED)).sum();
		long replays = counts.stream().mapToLong(FailoverCounts::replays).sum();
		if (commits > 0 && replays > 0) {
			return nemesis.hasUsedAllKinds();
		}
		long faults = nemesis.counts().values().stream().mapToLong(Long::longValue).sum();
		if (faults >= MOST_FAULTS_IN_VAIN) {
			throw new ViolationException(Anomaly.NOT_EXERCISED, faults + " faults gave " + commits
					+ " commits that were found applied, and " + replays + " replays");
		}
		return false;
	}

	private static void burst(List<WorkloadRun> runs) {
		runs.forEach(WorkloadRun::startBurst);
		Awaiting.until("the clients are busy", () -> runs.stream().anyMatch(WorkloadRun::isBurstUnderWay));
	}

	/**
	 * Check the errors since the last call against what has failed in that time. The
	 * running operations end first, so that none meets the next fault too.
	 */
	private void checkErrors(ChaosCluster cluster, List<WorkloadRun> runs) {
		if (!this.scenario.checksErrors()) {
			return;
		}
		runs.forEach(WorkloadRun::awaitOperations);
		long term = cluster.awaitLeaderAfter(0).term();
		int breaks = cluster.links().broken();
		Outage outage = new Outage(term - this.checkedTerm, breaks > this.checkedBreaks);
		logger.info("Outage: {} elections, {} broken connections", outage.elections(), breaks - this.checkedBreaks);
		this.checkedTerm = term;
		this.checkedBreaks = breaks;
		this.incidents.failover("checks after " + outage, 1);
		runs.forEach((run) -> run.checkErrors(outage));
	}

	private static void awaitService(List<WorkloadRun> runs) throws InterruptedException {
		for (WorkloadRun run : runs) {
			run.awaitService();
		}
	}

}
