package io.github.dqlite4j.benchmarks;

import java.nio.file.Path;
import java.util.Arrays;
import java.util.EnumSet;
import java.util.Iterator;
import java.util.Locale;
import java.util.Set;

import org.jspecify.annotations.Nullable;

/**
 * Options of a comparison.
 *
 * @param rounds the number of rounds
 * @param scale the fraction of the default number of operations, above 0 and at most 1
 * @param workloads the workloads to run
 * @param goPeer the program for go-dqlite, or {@code null} to skip it
 */
record ComparisonOptions(int rounds, double scale, Set<Workload> workloads, @Nullable Path goPeer) {

	static final String USAGE = """
			usage: Comparison [options]
			  --rounds NUMBER     number of rounds (default: 5)
			  --scale FRACTION    fraction of the default number of operations, above 0 and at most 1 (default: 1)
			  --workloads A,B     workloads to run (default: all): point_select, read_only_transaction,
			                      range_select, autocommit_insert, row_insert, batch_insert, scan,
			                      concurrent_writers, concurrent_readers
			  --go PROGRAM        program for go-dqlite, built by build-go-peer.sh
			""";

	ComparisonOptions {
		if (rounds < 1) {
			throw new IllegalArgumentException("--rounds must be at least 1, but is " + rounds);
		}
		if (!(scale > 0 && scale <= 1)) {
			throw new IllegalArgumentException("--scale must be above 0 and at most 1, but is " + scale);
		}
	}

	/**
	 * Parse the arguments.
	 * @throws IllegalArgumentException if an argument is invalid
	 */
	static ComparisonOptions parse(String... args) {
		int rounds = 5;
		double scale = 1;
		Set<Workload> workloads = EnumSet.allOf(Workload.class);
		Path goPeer = null;
		Iterator<String> words = Arrays.asList(args).iterator();
		while (words.hasNext()) {
			String option = words.next();
			if (!words.hasNext()) {
				throw new IllegalArgumentException("The option " + option + " is unknown or requires a value.");
			}
			String value = words.next();
			switch (option) {
				case "--rounds" -> rounds = Integer.parseInt(value);
				case "--scale" -> scale = Double.parseDouble(value);
				case "--workloads" -> workloads = workloads(value);
				case "--go" -> goPeer = Path.of(value);
				default -> throw new IllegalArgumentException("The option " + option + " is unknown.");
			}
		}
		return new ComparisonOptions(rounds, scale, workloads, goPeer);
	}

	private static Set<Workload> workloads(String names) {
		Set<Workload> workloads = EnumSet.noneOf(Workload.class);
		for (String name : names.split(",")) {
			workloads.add(Workload.valueOf(name.toUpperCase(Locale.ROOT)));
		}
		return workloads;
	}

}
