package io.github.dqlite4j.chaos;

import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;

import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.history.Outcome;

/**
 * Formats results as Markdown.
 */
final class Report {

	private static final int PRINTED = 20;

	/** How many more violations get one line each. */
	private static final int LISTED = 1_000;

	private final Results results;

	private final StringBuilder text = new StringBuilder();

	private Report(Results results) {
		this.results = results;
	}

	/**
	 * Create a report.
	 * @param results the results
	 * @param seed the seed of the run
	 * @param engine the version of the engine
	 */
	static String of(Results results, long seed, String engine) {
		Report report = new Report(results);
		report.summary(seed, engine);
		report.faults();
		report.outcomes();
		report.counts("exceptions, each attempt counted", results.exceptions());
		report.counts("failovers", results.failovers());
		results.overlaps()
			.forEach((workload, counts) -> report
				.counts("other writers that stayed open during a commit of " + workload, counts));
		report.usage();
		report.violations();
		return report.text.toString();
	}

	static double minutes(long nanos) {
		return nanos / (double) TimeUnit.MINUTES.toNanos(1);
	}

	private void summary(long seed, String engine) {
		line("seed %d, engine %s", seed, engine);
		line("duration: %.1f minutes, %.1f of them under load and faults", minutes(this.results.elapsedNanos()),
				minutes(this.results.nanos()));
		line("rounds: %d (%s)", this.results.rounds().values().stream().mapToLong(Long::longValue).sum(),
				this.results.rounds()
					.entrySet()
					.stream()
					.map((round) -> round.getValue() + " x " + round.getKey())
					.collect(Collectors.joining(", ")));
		line("acknowledged transactions: %d", this.results.acknowledged());
		line("longest transaction: %d ms", TimeUnit.NANOSECONDS.toMillis(this.results.longestNanos()));
		line("violations: %d", this.results.violations().size());
		this.results.violations()
			.stream()
			.collect(Collectors.groupingBy(Violation::anomaly, TreeMap::new, Collectors.counting()))
			.forEach((anomaly, count) -> line("  %s: %d", anomaly, count));
		line("of these, crashed nodes: %d", this.results.deaths());
		line("other faults with slow disks: %d", this.results.withSlowDisks());
		line("leadership transfers: %d", this.results.transfers());
		line("");
	}

	private void faults() {
		line("| fault | times |");
		line("|---|---:|");
		for (FaultKind kind : FaultKind.values()) {
			line("| %s | %d |", kind, this.results.faults().getOrDefault(kind, 0L));
		}
		line("");
	}

	private void outcomes() {
		line("| operations | %s |", String.join(" | ", this.results.outcomes().keySet()));
		line("|---|%s", "---:|".repeat(this.results.outcomes().size()));
		for (Outcome outcome : Outcome.values()) {
			line("| %s | %s |", outcome,
					this.results.outcomes()
						.values()
						.stream()
						.map((counts) -> Long.toString(counts.getOrDefault(outcome, 0L)))
						.collect(Collectors.joining(" | ")));
		}
		line("");
	}

	private void counts(String title, Map<?, Long> counts) {
		line("| %s | times |", title);
		line("|---|---:|");
		counts.forEach((what, count) -> line("| %s | %d |", what, count));
		line("");
	}

	private void usage() {
		line("peak of resident memory: %d MB, in a round with this usage (baseline to maximum):",
				this.results.peakMegabytes());
		line("%n%s", this.results.usage());
	}

	private void violations() {
		this.results.violations().stream().limit(PRINTED).forEach((violation) -> line("%s", violation));
		this.results.violations()
			.stream()
			.skip(PRINTED)
			.limit(LISTED)
			.forEach((violation) -> line("%s", violation.toString().lines().findFirst().orElseThrow()));
	}

	private void line(String format, Object... arguments) {
		this.text.append(String.format(Locale.ROOT, format, arguments)).append(System.lineSeparator());
	}

}
