package io.github.dqlite4j.chaos.usage;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.chaos.usage.Trend.Verdict;
import io.github.dqlite4j.testing.MemoryLimit;

/**
 * Samples the memory, threads and file descriptors of the nodes. Thread-safe.
 */
public final class UsageMonitor implements AutoCloseable {

	private static final int INTERVAL_SECONDS = 2;

	private static final int MINUTES_PER_ROW = 5;

	private final Map<Integer, List<Usage>> nodes = new ConcurrentSkipListMap<>();

	private final ScheduledExecutorService timer = Executors.newSingleThreadScheduledExecutor();

	/**
	 * Take samples until this monitor is closed.
	 * @param pids returns the ID of the current process of each node
	 */
	public void start(Supplier<List<Long>> pids) {
		long start = System.nanoTime();
		this.timer.scheduleWithFixedDelay(
				() -> sample(pids.get(), TimeUnit.NANOSECONDS.toSeconds(System.nanoTime() - start)), 0,
				INTERVAL_SECONDS, TimeUnit.SECONDS);
	}

	private void sample(List<Long> pids, long second) {
		pids.forEach((pid) -> Usage.of(pid, second).ifPresent((usage) -> add(pids.indexOf(pid), usage)));
	}

	void add(int node, Usage usage) {
		this.nodes.computeIfAbsent(node, (key) -> new CopyOnWriteArrayList<>()).add(usage);
	}

	/**
	 * Return the most resident memory that any node has had.
	 */
	public long peakMegabytes() {
		return this.nodes.values().stream().flatMap(List::stream).mapToLong(Usage::peakMegabytes).max().orElse(0);
	}

	/**
	 * Return the last sample of each node in one line.
	 */
	public String latest() {
		return this.nodes.entrySet()
			.stream()
			.filter((node) -> !node.getValue().isEmpty())
			.map((node) -> "node " + node.getKey() + ": " + node.getValue().get(node.getValue().size() - 1))
			.collect(Collectors.joining("; "));
	}

	/**
	 * Return the resources that were not seen to level off.
	 * @param spared for how long no fault was to end a process. If that was long enough,
	 * a process that is too young for a verdict fails too
	 */
	public List<Violation> leaks(Duration spared) {
		boolean needsVerdict = spared.compareTo(Trend.SHORTEST_LIFE) > 0;
		List<Violation> leaks = new ArrayList<>();
		this.nodes.forEach((node, samples) -> {
			for (Trend trend : trends(samples)) {
				if (trend.verdict() == Verdict.KEEPS_GROWING
						|| (needsVerdict && trend.verdict() == Verdict.TOO_SHORT_TO_TELL)) {
					leaks.add(new Violation(Anomaly.LEAK, "node " + node + " has " + trend));
				}
			}
		});
		return leaks;
	}

	private static List<Trend> trends(List<Usage> samples) {
		// AddressSanitizer holds freed memory back
		List<Resource> resources = MemoryLimit.ENFORCED ? List.of(Resource.values())
				: List.of(Resource.THREADS, Resource.DESCRIPTORS);
		return resources.stream().map((resource) -> Trend.of(resource, List.copyOf(samples))).toList();
	}

	/**
	 * Return the baseline and the maximum of each resource over time as a Markdown table,
	 * followed by the verdicts.
	 */
	public String report() {
		StringBuilder text = new StringBuilder("| node | from minute | processes | MB | threads | descriptors |\n");
		text.append("|---:|---:|---:|---:|---:|---:|\n");
		this.nodes.forEach((node, samples) -> samples.stream()
			.collect(Collectors.groupingBy((sample) -> sample.second() / 60 / MINUTES_PER_ROW, TreeMap::new,
					Collectors.toList()))
			.forEach((row, part) -> text.append(row(node, row * MINUTES_PER_ROW, part))));
		text.append('\n');
		this.nodes.forEach((node, samples) -> trends(samples)
			.forEach((trend) -> text.append("node " + node + " has " + trend + "\n")));
		return text.toString();
	}

	private static String row(int node, long minute, List<Usage> samples) {
		long processes = samples.stream().mapToLong(Usage::pid).distinct().count();
		StringBuilder row = new StringBuilder("| " + node + " | " + minute + " | " + processes);
		for (Resource resource : Resource.values()) {
			row.append(" | " + resource.baseline(samples) + " to " + resource.maximum(samples));
		}
		return row + " |\n";
	}

	@Override
	public void close() {
		this.timer.shutdownNow();
	}

}
