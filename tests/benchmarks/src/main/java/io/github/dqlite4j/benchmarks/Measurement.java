package io.github.dqlite4j.benchmarks;

import java.util.List;

/**
 * The result of a run.
 *
 * @param operations the number of operations
 * @param nanos the duration in nanoseconds
 * @param checksum the sum of the values that were read, the same for all contenders; 0 if
 * nothing was read
 * @param latencies the times of the operations, if they were measured
 */
record Measurement(long operations, long nanos, long checksum, Latencies latencies) {

	Measurement(long operations, long nanos, long checksum) {
		this(operations, nanos, checksum, Latencies.NONE);
	}

	Measurement(long nanos, Latencies latencies) {
		this(latencies.count(), nanos, 0, latencies);
	}

	Measurement plus(Measurement other) {
		return new Measurement(this.operations + other.operations, this.nanos + other.nanos,
				this.checksum + other.checksum, Latencies.join(List.of(this.latencies, other.latencies)));
	}

	double perSecond() {
		return this.operations * 1e9 / this.nanos;
	}

}
