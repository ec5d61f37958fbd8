package io.github.dqlite4j.benchmarks;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.EnumMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.ToDoubleFunction;

/**
 * The measurements by workload, contender and round.
 *
 * @param <W> the type of the workloads
 */
final class Results<W> {

	private final Map<W, Map<Peer, List<Measurement>>> measurements = new LinkedHashMap<>();

	/**
	 * Add the measurement of the next round.
	 */
	void add(W workload, Peer peer, Measurement measurement) {
		this.measurements.computeIfAbsent(workload, (key) -> new EnumMap<>(Peer.class))
			.computeIfAbsent(peer, (key) -> new ArrayList<>())
			.add(measurement);
	}

	Iterable<W> workloads() {
		return this.measurements.keySet();
	}

	boolean has(W workload, Peer peer) {
		return this.measurements.getOrDefault(workload, Map.of()).containsKey(peer);
	}

	/**
	 * Return the median of a measured value.
	 * @throws IllegalArgumentException if the contender did not run the workload
	 */
	double median(W workload, Peer peer, ToDoubleFunction<Measurement> value) {
		return Ratio.median(rounds(workload, peer).stream().mapToDouble(value).toArray());
	}

	/**
	 * Return the times of the operations of all rounds.
	 * @throws IllegalArgumentException if the contender did not run the workload
	 */
	Latencies latencies(W workload, Peer peer) {
		return Latencies.join(rounds(workload, peer).stream().map(Measurement::latencies).toList());
	}

	/**
	 * Compare the speeds of two contenders in each round, because the speed of the
	 * machine may vary between rounds.
	 * @throws IllegalArgumentException if one of them did not run the workload
	 */
	Ratio ratio(W workload, Peer dividend, Peer divisor) {
		List<Measurement> above = rounds(workload, dividend);
		List<Measurement> below = rounds(workload, divisor);
		double[] ratios = new double[above.size()];
		Arrays.setAll(ratios, (round) -> above.get(round).perSecond() / below.get(round).perSecond());
		return Ratio.of(ratios);
	}

	private List<Measurement> rounds(W workload, Peer peer) {
		if (!has(workload, peer)) {
			throw new IllegalArgumentException(peer.title() + " did not run the workload " + workload);
		}
		return this.measurements.get(workload).get(peer);
	}

	/**
	 * The ratio of two speeds.
	 *
	 * @param median the median over the rounds
	 * @param min the minimum
	 * @param max the maximum
	 */
	record Ratio(double median, double min, double max) {

		static Ratio of(double[] ratios) {
			return new Ratio(median(ratios), Arrays.stream(ratios).min().orElseThrow(),
					Arrays.stream(ratios).max().orElseThrow());
		}

		private static double median(double[] values) {
			double[] sorted = values.clone();
			Arrays.sort(sorted);
			int half = sorted.length / 2;
			return (sorted.length % 2 != 0) ? sorted[half] : (sorted[half - 1] + sorted[half]) / 2;
		}

	}

}
