package io.github.dqlite4j.benchmarks;

import java.util.List;

/**
 * The result of a run.
 *
 * @param operations the number of operations
 * @param nanos the duration in nanoseconds
 * @param checksum the sum of the values that were read, the same for all contenders; 0 if
 * nothing was read
 * @param busy the number of "database is locked" errors
 * @param nodeShare the CPU usage of the node in processors; not a number if it was not
 * measured
 * @param latencies the times of the operations, if they were measured
 */
record Measurement(long operations, long nanos, long checksum, long busy, double nodeShare, Latencies latencies) {

	Measurement(long operations, long nanos, long checksum, long busy) {
		this(operations, nanos, checksum, busy, Double.NaN, Latencies.NONE);
	}

	Measurement(long nanos, Latencies latencies) {
		this(latencies.count(), nanos, 0, 0, Double.NaN, latencies);
	}

	Measurement withNodeShare(double share) {
		return new Measurement(this.operations, this.nanos, this.checksum, this.busy, share, this.latencies);
	}

	Measurement plus(Measurement other) {
		return new Measurement(this.operations + other.operations, this.nanos + other.nanos,
				this.checksum + other.checksum, this.busy + other.busy, Double.NaN,
				Latencies.join(List.of(this.latencies, other.latencies)));
	}

	double perSecond() {
		return this.operations * 1e9 / this.nanos;
	}

}
