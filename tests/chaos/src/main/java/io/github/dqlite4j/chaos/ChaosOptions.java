package io.github.dqlite4j.chaos;

import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.cluster.Topology;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.testing.WritePath;

/**
 * Options of a run.
 *
 * @param duration the time of the whole run; the round that is then running is finished
 * @param round the time under load in one round
 * @param seed the seed for all random decisions
 * @param directory the directory for data and logs of the nodes
 * @param faults the faults to inject, where the topology allows them
 * @param topologies the topologies, which are used in turn
 * @param sizes the numbers of nodes
 * @param transfers the required number of leadership transfers. The run ends as soon as
 * it is reached, and fails if it is not reached in time. With 0 the run takes the full
 * time.
 * @param setup the configuration of nodes and clients
 */
record ChaosOptions(Duration duration, Duration round, long seed, Path directory, Set<FaultKind> faults,
		Set<Topology> topologies, List<Integer> sizes, long transfers, Setup setup) {

	private static final int SMALLEST = 3;

	/** At this pace, an hour's rows fit the nodes, and its history fits the checker. */
	private static final int SOAK_PAUSE_MILLIS = 1_000;

	/**
	 * Parse the arguments.
	 * @param args the arguments
	 * @param seed the default seed
	 * @throws IllegalArgumentException if an argument is invalid
	 */
	static ChaosOptions parse(String[] args, long seed) {
		Map<String, String> values = new LinkedHashMap<>();
		values.put("--minutes", "60");
		values.put("--round-seconds", "90");
		values.put("--seed", Long.toString(seed));
		values.put("--directory", "target/chaos");
		values.put("--faults", names(FaultKind.values()));
		values.put("--topologies", names(EnumSet.complementOf(EnumSet.of(Topology.SOAK)).toArray(Topology[]::new)));
		values.put("--nodes", "3,5");
		values.put("--transfers", "0");
		Stream.of("--secret", "--archive", "--small-pools", "--row-locks").forEach((flag) -> values.put(flag, "true"));
		values.put("--memory", Integer.toString(Setup.RECOMMENDED.megabytes()));
		values.put("--pause-millis", "");
		values.put("--data", "0");
		values.put("--patience", "1");
		values.put("--write-path", WritePath.USUAL.name());
		Iterator<String> words = Arrays.asList(args).iterator();
		while (words.hasNext()) {
			String option = words.next();
			if (!values.containsKey(option)) {
				throw new IllegalArgumentException(
						"Unknown option " + option + ". The options are " + String.join(", ", values.keySet()) + ".");
			}
			if (!words.hasNext()) {
				throw new IllegalArgumentException("The option " + option + " requires a value.");
			}
			values.put(option, words.next());
			if (option.equals("--transfers")) {
				values.put("--faults", FaultKind.TRANSFER.name());
			}
		}
		Set<Topology> topologies = constants("--topologies", values, Topology.class);
		boolean soak = topologies.contains(Topology.SOAK);
		if (soak && topologies.size() > 1) {
			throw new IllegalArgumentException("SOAK takes the whole time: use it alone in --topologies.");
		}
		values.replace("--pause-millis", "",
				Integer.toString(soak ? SOAK_PAUSE_MILLIS : Setup.RECOMMENDED.pauseMillis()));
		return new ChaosOptions(Duration.ofMinutes(number("--minutes", values)),
				Duration.ofSeconds(number("--round-seconds", values)), number("--seed", values),
				Path.of(values.get("--directory")), constants("--faults", values, FaultKind.class), topologies,
				sizes("--nodes", values.get("--nodes")), number("--transfers", values), setup(values));
	}

	boolean isSoak() {
		return this.topologies.contains(Topology.SOAK);
	}

	private static Setup setup(Map<String, String> values) {
		return new Setup(flag("--secret", values) ? Setup.RECOMMENDED.secret() : null, flag("--archive", values),
				atLeast(0, "--memory", values), flag("--small-pools", values), atLeast(1, "--pause-millis", values),
				atLeast(1, "--patience", values), writePath(values.get("--write-path")), atLeast(0, "--data", values),
				flag("--row-locks", values));
	}

	private static WritePath writePath(String value) {
		try {
			return WritePath.valueOf(value);
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException(
					"The value of --write-path is '" + value + "': use one of " + names(WritePath.values()) + ".", ex);
		}
	}

	private static boolean flag(String option, Map<String, String> values) {
		String value = values.get(option);
		if (!List.of("true", "false").contains(value)) {
			throw new IllegalArgumentException("The value of " + option + " is '" + value + "': use true or false.");
		}
		return Boolean.parseBoolean(value);
	}

	private static int atLeast(int least, String option, Map<String, String> values) {
		long value = number(option, values);
		if (value < least || value > Integer.MAX_VALUE) {
			throw new IllegalArgumentException(
					"The value of " + option + " is '" + value + "': use " + least + " to " + Integer.MAX_VALUE + ".");
		}
		return (int) value;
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

	private static <E extends Enum<E>> Set<E> constants(String option, Map<String, String> values, Class<E> type) {
		String value = values.get(option);
		try {
			return EnumSet.copyOf(Stream.of(value.split(",")).map((name) -> Enum.valueOf(type, name)).toList());
		}
		catch (IllegalArgumentException ex) {
			throw new IllegalArgumentException("The value of " + option + " is '" + value + "': use some of "
					+ names(type.getEnumConstants()) + ".", ex);
		}
	}

	private static String names(Enum<?>[] constants) {
		return Stream.of(constants).map(Enum::name).collect(Collectors.joining(","));
	}

	private static long number(String option, Map<String, String> values) {
		return number(option, values.get(option));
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
