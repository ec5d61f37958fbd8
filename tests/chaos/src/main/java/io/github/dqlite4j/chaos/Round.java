package io.github.dqlite4j.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.chaos.cluster.Topology;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.fault.Nemesis;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.chaos.usage.UsageMonitor;
import io.github.dqlite4j.chaos.workload.Incidents;
import io.github.dqlite4j.chaos.workload.WorkloadRun;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Starts a new cluster, runs clients and faults for some time, and checks the histories
 * of the clients and the databases of the members.
 */
final class Round {

	private static final Logger logger = LoggerFactory.getLogger(Round.class);

	private static final int REST_MILLIS = 1_500;

	private static final int VIOLATIONS_THAT_END_A_SOAK = 10;

	private final Setup setup;

	private final Scenario scenario;

	private final Random random;

	private final Path directory;

	private final Incidents incidents = new Incidents();

	private final Results results;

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
				this.scenario.databases(), this.scenario.faults().contains(FaultKind.SLOW_DISK),
				this.scenario.sharedCommit(), this.directory)) {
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
		Nemesis nemesis = new Nemesis(cluster, this.scenario.faults(), this.random, this.incidents);
		List<WorkloadRun> runs = new ArrayList<>();
		try {
			this.scenario.workloads()
				.forEach((workload) -> runs.add(
						new WorkloadRun(workload.get(), cluster.addresses(), this.random, this.incidents, this.setup)));
			strike(cluster, nemesis, runs);
			runs.forEach(WorkloadRun::stop);
			for (WorkloadRun run : runs) {
				run.verify();
			}
			cluster.compareReplicas();
		}
		finally {
			nemesis.noteCrashes("after all faults");
			this.results.addFaults(nemesis.counts(), nemesis.withSlowDisks(), cluster.transfers());
			runs.forEach((run) -> this.results.addOutcomes(run.name(), run.outcomes()));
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
				if (left.compareTo(this.scenario.spared()) < 0) {
					nemesis.spareProcesses();
				}
				awaitService(runs);
				TimeUnit.MILLISECONDS.sleep(this.random.nextInt(REST_MILLIS));
				strikeOnce(cluster, nemesis);
				left = this.scenario.duration().minusNanos(System.nanoTime() - start);
				logger.info("Progress: {} s left, {} acknowledged, {} violations; {}", Math.max(0, left.toSeconds()),
						runs.stream().mapToLong((run) -> run.outcomes().getOrDefault(Outcome.OK, 0L)).sum(),
						this.incidents.violations().size(), usage.latest());
			}
			while (!left.isNegative());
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

	private static void awaitService(List<WorkloadRun> runs) throws InterruptedException {
		for (WorkloadRun run : runs) {
			run.awaitService();
		}
	}

}
