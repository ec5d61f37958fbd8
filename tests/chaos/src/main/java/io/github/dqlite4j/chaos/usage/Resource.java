package io.github.dqlite4j.chaos.usage;

import java.util.List;
import java.util.function.ToLongFunction;

/**
 * What a process can leak.
 */
enum Resource {

	/** The tolerance covers the rows that the clients add, and late compilation. */
	MEMORY("MB", Usage::megabytes, 20),

	THREADS("threads", Usage::threads, 6),

	DESCRIPTORS("descriptors", Usage::descriptors, 8);

	private final String unit;

	private final ToLongFunction<Usage> amount;

	private final long tolerance;

	Resource(String unit, ToLongFunction<Usage> amount, long tolerance) {
		this.unit = unit;
		this.amount = amount;
		this.tolerance = tolerance;
	}

	/**
	 * Return the 10th percentile of at least one sample. A node needs much more while it
	 * leads or runs a large statement, but only a leak raises what it falls back to.
	 */
	long baseline(List<Usage> samples) {
		return samples.stream().mapToLong(this.amount).sorted().toArray()[samples.size() / 10];
	}

	long maximum(List<Usage> samples) {
		return samples.stream().mapToLong(this.amount).max().orElseThrow();
	}

	/**
	 * Return by how much the baseline may rise in half the life of a process.
	 */
	long tolerance() {
		return this.tolerance;
	}

	@Override
	public String toString() {
		return this.unit;
	}

}
