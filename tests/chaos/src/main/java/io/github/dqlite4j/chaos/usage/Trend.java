package io.github.dqlite4j.chaos.usage;

import java.time.Duration;
import java.util.List;
import java.util.stream.IntStream;

/**
 * Whether a resource of a node levels off. A restart frees what has leaked, so only the
 * node's last process counts. Its life is split into quarters, the first of which is the
 * warm-up. The resource keeps growing if the baseline of the last quarter is above that
 * of the second by more than the tolerance, and above that of the third by more than half
 * of it. So 30, 40, 45, 50 threads are a leak, but 30, 40, 50, 50 are a pool that has
 * reached its size, and 30, 50, 40, 50 are noise.
 *
 * @param resource the resource
 * @param life for how long the process was sampled
 * @param baselines the baseline of each quarter
 */
record Trend(Resource resource, Duration life, List<Long> baselines) {

	/** A JVM takes about a quarter of this to size its heap and compile. */
	static final Duration SHORTEST_LIFE = Duration.ofMinutes(20);

	private static final int QUARTERS = 4;

	/**
	 * Find the trend in the samples of a node, oldest first.
	 */
	static Trend of(Resource resource, List<Usage> samples) {
		List<Usage> last = samples.stream()
			.filter((sample) -> sample.pid() == samples.get(samples.size() - 1).pid())
			.toList();
		int count = last.size();
		if (count < QUARTERS) {
			return new Trend(resource, Duration.ZERO, List.of());
		}
		return new Trend(resource, Duration.ofSeconds(last.get(count - 1).second() - last.get(0).second()),
				IntStream.range(0, QUARTERS)
					.mapToObj((i) -> resource.baseline(last.subList(i * count / QUARTERS, (i + 1) * count / QUARTERS)))
					.toList());
	}

	Verdict verdict() {
		if (this.life.compareTo(SHORTEST_LIFE) < 0) {
			return Verdict.TOO_SHORT_TO_TELL;
		}
		long last = this.baselines.get(3);
		long tolerance = this.resource.tolerance();
		return (last - this.baselines.get(1) > tolerance && last - this.baselines.get(2) > tolerance / 2)
				? Verdict.KEEPS_GROWING : Verdict.LEVELS_OFF;
	}

	@Override
	public String toString() {
		return this.baselines + " " + this.resource + " in the quarters of " + this.life.toMinutes() + " minutes: "
				+ verdict();
	}

	enum Verdict {

		LEVELS_OFF, KEEPS_GROWING, TOO_SHORT_TO_TELL

	}

}
