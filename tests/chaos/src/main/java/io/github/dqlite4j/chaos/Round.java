package io.github.dqlite4j.chaos;

import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.fault.Nemesis;
import io.github.dqlite4j.chaos.workload.Incidents;
import io.github.dqlite4j.chaos.workload.WorkloadRun;

/**
 * Starts a new cluster, runs clients and faults for some time, and checks the histories
 * of the clients and the databases of the members.
 */
final class Round {

	private static final int REST_MILLIS = 1_500;

	private final Scenario scenario;

	private final Random random;

	private final Path directory;

	private final Incidents incidents = new Incidents();

	private final Results results;

	/**
	 * Create a round.
	 * @param scenario the scenario
	 * @param random the source of all random decisions
	 * @param directory the directory for data and logs of the nodes
	 * @param results collects the results
	 */
	Round(Scenario scenario, Random random, Path directory, Results results) {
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
		try (ChaosCluster cluster = ChaosCluster.start(this.scenario.topology(), this.scenario.size(),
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
				.forEach((workload) -> runs
					.add(new WorkloadRun(workload.get(), cluster.addresses(), this.random, this.incidents)));
			strike(nemesis, runs);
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

	private void strike(Nemesis nemesis, List<WorkloadRun> runs) throws IOException, InterruptedException {
		long start = System.nanoTime();
		try {
			do {
				awaitService(runs);
				TimeUnit.MILLISECONDS.sleep(this.random.nextInt(REST_MILLIS));
				nemesis.strike();
			}
			while (System.nanoTime() - start < this.scenario.duration().toNanos());
			awaitService(runs);
		}
		finally {
			this.results.addTime(System.nanoTime() - start);
		}
	}

	private static void awaitService(List<WorkloadRun> runs) throws InterruptedException {
		for (WorkloadRun run : runs) {
			run.awaitService();
		}
	}

}
