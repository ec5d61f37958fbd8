package io.github.dqlite4j.benchmarks;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.github.dqlite4j.benchmarks.Results.Ratio;

/**
 * Measures this build beside an earlier release. Each has its own driver, dialect and
 * three nodes, and they take short turns, so that both meet the same state of the
 * machine.
 */
public final class ReleaseComparison {

	static final String USAGE = """
			usage: ReleaseComparison DIRECTORY [options]
			  --workloads A,B   the workloads (default: selects, saves and JPA)
			  --rounds NUMBER   number of rounds (default: 21)
			  --seconds NUMBER  duration of a turn (default: 0.25)
			  --warm-up NUMBER  seconds before the rounds of each workload, for each side (default: 2)
			  --beside WHAT     release, or itself to measure the noise (default: release)
			""";

	static final List<String> MODULES = List.of("dqlite-jdbc", "dqlite-node", "dqlite-native", "dqlite-versions",
			"dqlite-hibernate");

	private static final String WORKLOADS = "point_select,read_only_transaction,autocommit_insert,save_1,save_16,"
			+ "identity_16,flush_16,flush_far";

	private final String classPath = System.getProperty("java.class.path");

	private final String otherClassPath;

	private final List<String> workloads;

	private final int rounds;

	private final Duration turn;

	private final Duration warmUp;

	/**
	 * Read the options.
	 * @param release the directory that {@code copy-release.sh} has filled
	 * @throws IllegalArgumentException if an argument is invalid or a jar is missing
	 */
	ReleaseComparison(Path release, Arguments arguments) {
		this.workloads = arguments.choices("--workloads", WORKLOADS,
				Stream.concat(Trial.NAMES.stream(), Stream.of("flush_16", "flush_far")).toList());
		this.rounds = arguments.count("--rounds", 21);
		this.turn = Duration.ofNanos(Math.round(1e9 * arguments.positive("--seconds", 0.25)));
		this.warmUp = Duration.ofNanos(Math.round(1e9 * arguments.positive("--warm-up", 2)));
		boolean itself = arguments.choices("--beside", "release", List.of("release", "itself")).contains("itself");
		this.otherClassPath = itself ? this.classPath : withRelease(this.classPath, release);
	}

	/**
	 * Replace our modules in a class path. Putting the release first would not do,
	 * because our newer service providers would still be found.
	 */
	static String withRelease(String classPath, Path release) {
		List<String> entries = new ArrayList<>(List.of(classPath.split(File.pathSeparator)));
		for (String module : MODULES) {
			Path jar = release.resolve(module + ".jar").toAbsolutePath();
			if (!Files.exists(jar)) {
				throw new IllegalArgumentException(jar + " is missing. Get it with copy-release.sh.");
			}
			entries.removeIf((entry) -> entry.matches(".*/" + module + "/[^/]+/[^/]+"));
			entries.add(0, jar.toString());
		}
		return String.join(File.pathSeparator, entries);
	}

	/**
	 * Run the comparison. Exits with status 2 if the arguments are invalid.
	 * @param args the directory with the release, and the options that {@link #USAGE}
	 * describes
	 * @throws IOException if a node does not start or a workload fails
	 */
	public static void main(String[] args) throws IOException {
		ReleaseComparison comparison = Arguments.parseOrExit(USAGE, List.of(args).subList(1, args.length),
				(arguments) -> new ReleaseComparison(Path.of(args[0]), arguments));
		ChildProcess.stopAllAtExit();
		comparison.run(System.out);
	}

	private void run(PrintStream out) throws IOException {
		try (TrialProcess release = new TrialProcess(this.otherClassPath)) {
			out.println("release: " + release.awaitReady());
			try (TrialProcess build = new TrialProcess(this.classPath)) {
				out.println("this build: " + build.awaitReady());
				out.println();
				out.println("| workload | cost | release | this build | this build ÷ release |");
				out.println("|---|---|---:|---:|---:|");
				for (String workload : this.workloads) {
					compare(workload, List.of(release, build), out);
				}
			}
		}
	}

	private void compare(String workload, List<TrialProcess> sides, PrintStream out) throws IOException {
		for (TrialProcess side : sides) {
			side.measure(workload, this.warmUp);
		}
		double[][][] costs = new double[2][this.rounds][];
		for (int round = 0; round < this.rounds; round++) {
			for (int side : List.of(round % 2, 1 - round % 2)) {
				costs[side][round] = sides.get(side).measure(workload, this.turn);
			}
		}
		for (int kind = 0; kind < TrialProcess.COSTS.size(); kind++) {
			out.println("| " + workload + " | " + TrialProcess.COSTS.get(kind)
					+ cells(column(costs[0], kind), column(costs[1], kind)));
		}
	}

	private static double[] column(double[][] rounds, int kind) {
		return Stream.of(rounds).mapToDouble((costs) -> costs[kind]).toArray();
	}

	/**
	 * Compare the costs in each round: the median of the ratios, and their middle half.
	 */
	static String cells(double[] release, double[] build) {
		double[] ratios = new double[release.length];
		Arrays.setAll(ratios, (round) -> build[round] / release[round]);
		Arrays.sort(ratios);
		int quarter = ratios.length / 4;
		return String.format(Locale.ROOT, " | %,.2f | %,.2f | %.2f (%.2f … %.2f) |", Ratio.of(release).median(),
				Ratio.of(build).median(), Ratio.of(ratios).median(), ratios[quarter],
				ratios[ratios.length - 1 - quarter]);
	}

}
