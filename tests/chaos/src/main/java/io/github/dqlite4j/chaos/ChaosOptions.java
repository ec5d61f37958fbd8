package io.github.dqlite4j.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.fault.FaultKind;

/**
 * Options of a run.
 *
 * @param duration the time of the whole run; the round that is then running is finished
 * @param round the time under load in one round
 * @param seed the seed for all random decisions
 * @param directory the directory for data and logs of the nodes
 * @param faults the faults to inject, where the topology allows them
 * @param sizes the numbers of nodes
 * @param transfers the required number of leadership transfers. The run ends as soon as
 * it is reached, and fails if it is not reached in time. With 0 the run takes the full
 * time.
 */
record ChaosOptions(Duration duration, Duration round, long seed, Path directory, Set<FaultKind> faults,
		List<Integer> sizes, long transfers) {

	private static final int SMALLEST = 3;

	private static final Duration ROUND = Duration.ofSeconds(90);

	/**
	 * Parse the arguments.
	 * @param args the arguments
	 * @param seed the default seed
	 * @throws IllegalArgumentException if an argument is invalid
	 */
	static ChaosOptions parse(String[] args, long seed) {
		ChaosOptions options = new ChaosOptions(Duration.ofHours(1), ROUND, seed, Path.of("target", "chaos"),
				EnumSet.allOf(FaultKind.class), List.of(3, 5), 0);
		Iterator<String> words = Arrays.asList(args).iterator();
		while (words.hasNext()) {
			String option = words.next();
			if (!words.hasNext()) {
				throw new IllegalArgumentException("The option " + option + " requires a value.");
			}
			options = options.with(option, words.next());
		}
		return options;
	}

	private ChaosOptions with(String option, String value) {
		return switch (option) {
			case "--minutes" -> new ChaosOptions(Duration.ofMinutes(number(option, value)), this.round, this.seed,
					this.directory, this.faults, this.sizes, this.transfers);
			case "--round-seconds" -> new ChaosOptions(this.duration, Duration.ofSeconds(number(option, value)),
					this.seed, this.directory, this.faults, this.sizes, this.transfers);
			case "--seed" -> new ChaosOptions(this.duration, this.round, number(option, value), this.directory,
					this.faults, this.sizes, this.transfers);
			case "--directory" -> new ChaosOptions(this.duration, this.round, this.seed, Path.of(value), this.faults,
					this.sizes, this.transfers);
			case "--faults" -> new ChaosOptions(this.duration, this.round, this.seed, this.directory, faults(value),
					this.sizes, this.transfers);
			case "--nodes" -> new ChaosOptions(this.duration, this.round, this.seed, this.directory, this.faults,
					sizes(option, value), this.transfers);
			case "--transfers" -> new ChaosOptions(this.duration, this.round, this.seed, this.directory,
					Set.of(FaultKind.TRANSFER), this.sizes, number(option, value));
			default -> throw new IllegalArgumentException("Unknown option " + option + ". The options are --minutes,"
					+ " --round-seconds, --seed, --directory, --faults, --nodes and --transfers.");
		};
	}

	private static List<Integer> sizes(String option, String value) {
		List<Integer> sizes = Stream.of(value.split(",")).map((size) -> (int) number(option, size)).toList();
		if (sizes.isEmpty() || sizes.stream().anyMatch((size) -> size < SMALLEST)) {
			throw new IllegalArgumentException(
					"The value of " + option + " is '" + value + "': use numbers of nodes such as 3,5,"
							+ " each at least " + SMALLEST + ", so that one node may fail.");
		}
		return sizes;
	}

	private static Set<FaultKind> faults(String value) {
		try {
			return Stream.of(value.split(",")).map(FaultKind::valueOf).collect(Collectors.toSet());
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("The value of --faults is '" + value + "': use names from "
					+ Arrays.toString(FaultKind.values()) + " in upper case, such as KILL_ALL,STOP.", ex);
		}
	}

	private static long number(String option, String value) {
		try {
			return Long.parseLong(value);
		}
		catch (NumberFormatException ex) {
			throw new IllegalArgumentException("The value of " + option + " is '" + value + "': use an integer.", ex);
		}
	}

}
