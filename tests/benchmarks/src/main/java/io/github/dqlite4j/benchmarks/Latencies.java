package io.github.dqlite4j.benchmarks;

import java.util.Arrays;
import java.util.List;

/**
 * The times that operations took.
 */
final class Latencies {

	static final Latencies NONE = new Latencies();

	private final long[] sorted;

	Latencies(long... nanos) {
		this.sorted = Arrays.stream(nanos).sorted().toArray();
	}

	static Latencies join(List<Latencies> parts) {
		return new Latencies(parts.stream().flatMapToLong((part) -> Arrays.stream(part.sorted)).toArray());
	}

	int count() {
		return this.sorted.length;
	}

	/**
	 * Return the shortest measured time that a share of the operations did not exceed.
	 * @param percent the share: 0 for the minimum, 50 for the median, 100 for the maximum
	 * @return the time in milliseconds; not a number if there were no operations
	 */
	double millis(int percent) {
		if (this.sorted.length == 0) {
			return Double.NaN;
		}
		int rank = (int) Math.ceil((double) this.sorted.length * percent / 100);
		return this.sorted[Math.max(rank, 1) - 1] / 1e6;
	}

}
