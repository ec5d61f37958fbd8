package io.github.dqlite4j.chaos;

import java.util.ArrayList;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.fault.FaultKind;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.workload.Incidents;

/**
 * The accumulated results of all rounds.
 */
final class Results {

	private final Map<String, Long> rounds = new TreeMap<>();

	private final Map<FaultKind, Long> faults = new EnumMap<>(FaultKind.class);

	private final Map<String, Map<Outcome, Long>> outcomes = new LinkedHashMap<>();

	private final Map<String, Long> exceptions = new TreeMap<>();

	private final Map<String, Long> failovers = new TreeMap<>();

	private final Map<String, Map<Integer, Long>> overlaps = new LinkedHashMap<>();

	private final List<Violation> violations = new ArrayList<>();

	private long nanos;

	private long elapsedNanos;

	private long longestNanos;

	private long transfers;

	private long withSlowDisks;

	private long peakMegabytes;

	private String usage = "";

	void add(Scenario scenario, Incidents incidents) {
		this.rounds.merge(scenario.cluster(), 1L, Long::sum);
		incidents.exceptions().forEach((what, count) -> this.exceptions.merge(what, count, Long::sum));
		incidents.failovers().forEach((what, count) -> this.failovers.merge(what, count, Long::sum));
		this.violations.addAll(incidents.violations());
		this.longestNanos = Math.max(this.longestNanos, incidents.longestNanos());
	}

	/**
	 * Note what the nodes of a round have used. The report of the round with the highest
	 * peak of memory is kept.
	 */
	void addUsage(long peakMegabytes, String report) {
		if (peakMegabytes > this.peakMegabytes) {
			this.peakMegabytes = peakMegabytes;
			this.usage = report;
		}
	}

	long peakMegabytes() {
		return this.peakMegabytes;
	}

	String usage() {
		return this.usage;
	}

	void addTime(long nanos) {
		this.nanos += nanos;
	}

	void addElapsed(long nanos) {
		this.elapsedNanos += nanos;
	}

	void addFaults(Map<FaultKind, Long> counts, long withSlowDisks, long transfers) {
		this.withSlowDisks += withSlowDisks;
		counts.forEach((kind, count) -> this.faults.merge(kind, count, Long::sum));
		this.transfers += transfers;
	}

	void addOutcomes(String workload, Map<Outcome, Long> counts) {
		Map<Outcome, Long> sums = this.outcomes.computeIfAbsent(workload, (name) -> new EnumMap<>(Outcome.class));
		counts.forEach((outcome, count) -> sums.merge(outcome, count, Long::sum));
	}

	void addOverlaps(String workload, Map<Integer, Long> counts) {
		counts.forEach((others, count) -> this.overlaps.computeIfAbsent(workload, (name) -> new TreeMap<>())
			.merge(others, count, Long::sum));
	}

	/**
	 * Return the number of commits of each workload by the number of other writers that
	 * stayed open.
	 */
	Map<String, Map<Integer, Long>> overlaps() {
		return this.overlaps;
	}

	Map<String, Long> rounds() {
		return this.rounds;
	}

	Map<FaultKind, Long> faults() {
		return this.faults;
	}

	/**
	 * Return the number of other faults during which disks were slow.
	 */
	long withSlowDisks() {
		return this.withSlowDisks;
	}

	/**
	 * Return the number of requested leadership transfers.
	 */
	long transfers() {
		return this.transfers;
	}

	/**
	 * Return the number of crashed nodes.
	 */
	long deaths() {
		return this.violations.stream().filter((violation) -> violation.anomaly() == Anomaly.NODE_DIED).count();
	}

	Map<String, Map<Outcome, Long>> outcomes() {
		return this.outcomes;
	}

	Map<String, Long> exceptions() {
		return this.exceptions;
	}

	Map<String, Long> failovers() {
		return this.failovers;
	}

	List<Violation> violations() {
		return this.violations;
	}

	/**
	 * Return the number of acknowledged operations.
	 */
	long acknowledged() {
		return this.outcomes.values().stream().mapToLong((counts) -> counts.getOrDefault(Outcome.OK, 0L)).sum();
	}

	/**
	 * Return the time of all rounds in nanoseconds, with their starts and final checks.
	 */
	long elapsedNanos() {
		return this.elapsedNanos;
	}

	/**
	 * Return the total time under load in nanoseconds.
	 */
	long nanos() {
		return this.nanos;
	}

	/**
	 * Return the duration of the longest transaction in nanoseconds.
	 */
	long longestNanos() {
		return this.longestNanos;
	}

}
