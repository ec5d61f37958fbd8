package io.github.dqlite4j.chaos;

import java.io.IOException;
import java.io.PrintStream;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Random;
import java.util.concurrent.atomic.AtomicReference;

import io.github.dqlite4j.chaos.cluster.SmallDisk;
import io.github.dqlite4j.chaos.cluster.Topology;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.node.LoadedEngine;

/**
 * Runs rounds with all topologies and faults for a given time and prints a report, also
 * when it is stopped by a signal.
 */
public final class ChaosMain {

	private static final int FAILED = 1;

	private static final int WRONG_ARGUMENTS = 2;

	private ChaosMain() {
	}

	/**
	 * Run the tests. Exits with status 1 if there were violations or too few leadership
	 * transfers, and 2 if the arguments are invalid.
	 * @param args the arguments, listed in the message about invalid ones
	 * @throws IOException if the data of the nodes can't be removed
	 * @throws InterruptedException if the thread is interrupted
	 */
	public static void main(String[] args) throws IOException, InterruptedException {
		System.exit(run(args, System.out, System.err));
	}

	private static int run(String[] args, PrintStream out, PrintStream err) throws IOException, InterruptedException {
		ChaosOptions options;
		try {
			options = ChaosOptions.parse(args, new Random().nextInt(Integer.MAX_VALUE));
		}
		catch (IllegalArgumentException ex) {
			err.println(ex.getMessage());
			return WRONG_ARGUMENTS;
		}
		List<Scenario> scenarios = scenarios(options);
		if (scenarios.isEmpty()) {
			err.println("None of the faults " + options.faults() + " is possible with nodes " + options.topologies()
					+ ": change --faults or --topologies.");
			return WRONG_ARGUMENTS;
		}
		ChaosRun run = new ChaosRun(options.setup(), options.seed(), options.directory());
		Results results = new Results();
		long start = System.nanoTime();
		AtomicReference<String> report = new AtomicReference<>("");
		Thread stopped = new Thread(() -> out.printf(Locale.ROOT,
				"Stopped after %.1f minutes. The report is that of the finished rounds.%n%s",
				Report.minutes(System.nanoTime() - start), report.get()));
		Runtime.getRuntime().addShutdownHook(stopped);
		for (int round = 0; !isDone(options, results); round++) {
			Duration left = options.duration().minusNanos(results.elapsedNanos());
			results = run.round(scenarios.get(round % scenarios.size()).within(left));
			report.set(Report.of(results, options.seed(), LoadedEngine.version()));
		}
		Runtime.getRuntime().removeShutdownHook(stopped);
		out.print(report.get());
		return (results.violations().isEmpty() && results.transfers() >= options.transfers()) ? 0 : FAILED;
	}

	private static boolean isDone(ChaosOptions options, Results results) {
		return (options.isSoak() && !results.rounds().isEmpty())
				|| results.elapsedNanos() >= options.duration().toNanos()
				|| (options.transfers() > 0 && results.transfers() >= options.transfers());
	}

	private static List<Scenario> scenarios(ChaosOptions options) {
		List<Scenario> scenarios = new ArrayList<>();
		for (Topology topology : options.topologies()) {
			for (int size : options.sizes()) {
				List<FaultKind> faults = Scenario.faults(topology).stream().filter(options.faults()::contains).toList();
				boolean onlyBackground = faults.equals(List.of(FaultKind.SLOW_DISK)) && options.faults().size() > 1;
				if (!faults.isEmpty() && !onlyBackground
						&& (topology != Topology.SMALL_DISKS || SmallDisk.isSupported(options.directory()))) {
					scenarios.add(options.isSoak()
							? new Scenario(topology, size, Scenario.LIGHT_WORKLOADS, faults, options.duration())
							: new Scenario(topology, size,
									(topology == Topology.FAILOVER) ? Scenario.WITHOUT_RETRIES : Scenario.ALL_WORKLOADS,
									faults, options.round()));
				}
			}
		}
		return options.setup().rowLocks() ? scenarios.stream().map(Scenario::withRowLockWorkloads).toList() : scenarios;
	}

}
