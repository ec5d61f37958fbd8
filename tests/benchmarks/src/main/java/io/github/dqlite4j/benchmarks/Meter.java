package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;

/**
 * Something that the processes of a database use up during the rounds of a load. It gets
 * a column for each database.
 *
 * @param title the heading, after the name of the database
 * @param counters reads the counters
 * @param unit what their growth is divided by
 */
record Meter(String title, Counters counters, Function<Measurement, Double> unit) {

	/**
	 * Return a meter that shows counters of bytes as KB for each operation.
	 */
	static Meter ofBytes(String title, Counters counters) {
		return new Meter(title, counters, (work) -> 1000.0 * work.operations());
	}

	/**
	 * Return a meter that shows nanoseconds of CPU as a percentage of what the machine
	 * has in the turns of one database. It also counts what is used in the turns of the
	 * other.
	 */
	static Meter ofCpu(String title, Counters counters) {
		return new Meter(title, counters, (work) -> work.nanos() / 100.0 * Runtime.getRuntime().availableProcessors());
	}

	Reading start(Peer peer) throws IOException {
		Map<String, Long> before = this.counters.read(peer);
		return (totals) -> {
			long growth = this.counters.read(peer)
				.entrySet()
				.stream()
				.mapToLong((counter) -> counter.getValue() - before.getOrDefault(counter.getKey(), 0L))
				.sum();
			return growth / this.unit.apply(Objects.requireNonNull(totals.get(peer)));
		};
	}

	/**
	 * Reads counters by name, because sockets and threads come and go with theirs.
	 */
	@FunctionalInterface
	interface Counters {

		Map<String, Long> read(Peer peer) throws IOException;

	}

	/**
	 * A meter that has been started.
	 */
	@FunctionalInterface
	interface Reading {

		double value(Map<Peer, Measurement> totals) throws IOException;

	}

}
