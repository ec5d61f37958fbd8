package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

import io.github.dqlite4j.benchmarks.Results.Ratio;
import io.github.dqlite4j.testing.WritePath;

/**
 * Measures what each edit of the engine for speed or memory gains. Three nodes with all
 * edits and three without that one take turns at the workloads in which it should gain
 * most.
 */
public final class EditComparison {

	static final String USAGE = """
			usage: EditComparison DIRECTORY [options]
			  --edits A,B       the edits to leave out, one at a time (default: all); none measures the noise;
			                    aio and direct-io refuse these to the bundled engine
			  --workloads A,B   workloads to run in place of those of each edit, or all
			  --rounds NUMBER   number of rounds (default: 9)
			  --seconds NUMBER  duration of a round (default: 0.5)
			""";

	private static final List<String> COSTS = List.of("µs each", "CPU µs each", "99 % ms", "MB afterwards");

	private final Path engines;

	private final List<Edit> edits;

	private final List<String> workloads;

	private final int rounds;

	private final Duration duration;

	/**
	 * Read the options.
	 * @param engines the directory that {@code build-without.sh} has filled
	 * @throws IllegalArgumentException if an argument is invalid or an engine is missing
	 */
	EditComparison(Path engines, Arguments arguments) {
		this.engines = engines.toAbsolutePath();
		List<String> known = Stream.of(Edit.values()).map(Edit::title).toList();
		List<String> chosen = arguments.choices("--edits", String.join(",", known), known);
		this.edits = Stream.of(Edit.values()).filter((edit) -> chosen.contains(edit.title())).toList();
		List<String> names = arguments.choices("--workloads", "own",
				Stream.concat(Stream.of("own", "all"), Trial.NAMES.stream()).toList());
		this.workloads = Trial.NAMES.stream().filter((name) -> names.contains("all") || names.contains(name)).toList();
		this.rounds = arguments.count("--rounds", 9);
		this.duration = Duration.ofNanos(Math.round(1e9 * arguments.positive("--seconds", 0.5)));
		for (Edit edit : this.edits) {
			if (edit.writePath() == WritePath.USUAL && !Files.exists(without(edit))) {
				throw new IllegalArgumentException(without(edit) + " is missing. Build it with build-without.sh.");
			}
		}
	}

	/**
	 * Run the comparison. Exits with status 2 if the arguments are invalid.
	 * @param args the directory with the engines, and the options that {@link #USAGE}
	 * describes
	 * @throws Exception if a node does not start or a workload fails
	 */
	public static void main(String[] args) throws Exception {
		EditComparison comparison = Arguments.parseOrExit(USAGE, List.of(args).subList(1, args.length),
				(arguments) -> new EditComparison(Path.of(args[0]), arguments));
		ChildProcess.stopAllAtExit();
		comparison.run(System.out);
	}

	void run(PrintStream out) throws Exception {
		out.println("| edit | workload | cost | with | without | without ÷ with |");
		out.println("|---|---|---|---:|---:|---:|");
		for (Edit edit : this.edits) {
			try (Servers with = start(edit, Edit.NONE); Servers without = start(edit, edit)) {
				with.fill(edit.tables, edit.megabytes);
				without.fill(edit.tables, edit.megabytes);
				for (String workload : this.workloads.isEmpty() ? edit.workloads : this.workloads) {
					compare(edit, workload, List.of(with, without), out);
				}
			}
		}
	}

	private Path without(Edit edit) {
		return this.engines.resolve((edit == Edit.NONE) ? "all.so" : "without-" + edit.title() + ".so");
	}

	private Servers start(Edit compared, Edit leftOut) throws IOException {
		Map<String, String> settings = (compared.writePath() == WritePath.USUAL)
				? Map.of("library", without(leftOut).toString()) : Map.of();
		return new Servers(Peer.JDBC, Duration.ZERO, "", settings, leftOut.writePath());
	}

	private void compare(Edit edit, String workload, List<Servers> clusters, PrintStream out) throws Exception {
		List<Trial> trials = List.of(Trial.prepare(workload, clusters.get(0)),
				Trial.prepare(workload, clusters.get(1)));
		clusters.forEach(Servers::awaitQuiet);
		double[][][] costs = new double[2][this.rounds][];
		// The first round is the warm-up. Each begins with the engine that ended the
		// last.
		for (int round = 0; round <= this.rounds; round++) {
			for (int engine : List.of(round % 2, 1 - round % 2)) {
				costs[engine][Math.max(0, round - 1)] = measure(trials.get(engine), clusters.get(engine));
			}
		}
		for (int kind = 0; kind < COSTS.size(); kind++) {
			if (!Double.isNaN(costs[0][0][kind])) {
				out.println("| `" + edit.title() + "` | " + workload + " | " + COSTS.get(kind)
						+ cells(column(costs[0], kind), column(costs[1], kind)));
			}
		}
		for (Trial trial : trials) {
			for (AutoCloseable resource : trial.resources()) {
				resource.close();
			}
		}
	}

	/**
	 * Run a round, and let the nodes finish so that they do not disturb the next.
	 * @return the {@link #COSTS}
	 */
	private double[] measure(Trial trial, Servers servers) throws Exception {
		double cpuBefore = servers.cpuNanos();
		Measurement measurement = trial.round().run(this.duration);
		servers.awaitQuiet();
		return new double[] { 1e6 / measurement.perSecond(),
				(servers.cpuNanos() - cpuBefore) / 1e3 / measurement.operations(), measurement.latencies().millis(99),
				servers.memory() / 1e6 };
	}

	static double[] column(double[][] rounds, int kind) {
		return Stream.of(rounds).mapToDouble((costs) -> costs[kind]).toArray();
	}

	/**
	 * Compare the costs in each round: the median of the ratios, and their middle half.
	 */
	static String cells(double[] with, double[] without) {
		double[] ratios = new double[with.length];
		Arrays.setAll(ratios, (round) -> without[round] / with[round]);
		Arrays.sort(ratios);
		int quarter = ratios.length / 4;
		return String.format(Locale.ROOT, " | %,.2f | %,.2f | %.2f (%.2f … %.2f) |", Ratio.of(with).median(),
				Ratio.of(without).median(), Ratio.of(ratios).median(), ratios[quarter],
				ratios[ratios.length - 1 - quarter]);
	}

	/**
	 * The edits, each with the further tables and megabytes in its database, and its
	 * workloads.
	 */
	private enum Edit {

		NONE(0, 0, "point_select", "save_1"),

		AIO(0, 0, "save_1", "save_16"),

		DIRECT_IO(0, 0, "save_1", "save_16"),

		CHANGED_BYTES(0, 0, "save_1", "save_16"),

		FREED_PAGES(0, 0, "large_update"),

		HELD_RESPONSES(0, 0, "text_batch_update"),

		KEPT_CONTEXTS(0, 0, "save_1", "save_16"),

		KEPT_FOLLOWER(300, 0, "save_1"),

		LARGE_BATCHES(0, 0, "scan"),

		QUICK_CHECKSUMS(0, 0, "large_update"),

		QUICK_CONNECTIONS(0, 0, "branch"),

		QUICK_ROWS(0, 0, "scan"),

		QUICK_STATEMENTS(0, 0, "point_select"),

		RARE_SNAPSHOTS(0, 200, "save_1"),

		SHARED_COMMIT(0, 0, "save_16"),

		SYSTEM_CALLS(0, 0, "point_select"),

		UNDELAYED_RESPONSES(0, 0, "save_relay"),

		ZEROED_SEGMENTS(0, 0, "save_1");

		private final int tables;

		private final int megabytes;

		private final List<String> workloads;

		Edit(int tables, int megabytes, String... workloads) {
			this.tables = tables;
			this.megabytes = megabytes;
			this.workloads = List.of(workloads);
		}

		/**
		 * Return how nodes write without this. Two entries are features of the system.
		 */
		WritePath writePath() {
			return switch (this) {
				case AIO -> WritePath.NO_AIO;
				case DIRECT_IO -> WritePath.NO_DIRECT_IO;
				default -> WritePath.USUAL;
			};
		}

		String title() {
			return name().toLowerCase(Locale.ROOT).replace('_', '-');
		}

	}

}
