package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.stream.LongStream;

/**
 * Clients that repeat an operation on one database for a time, each as soon as its last
 * one has ended.
 */
interface Load extends AutoCloseable {

	/**
	 * Run an operation. Each client calls this with a thread of its own.
	 * @param client the index of the client
	 */
	void operate(int client) throws IOException, SQLException;

	/**
	 * Check that the database has exactly what the operations so far have written.
	 * @throws IllegalStateException if not
	 */
	void verify() throws SQLException;

	@Override
	void close() throws IOException, SQLException;

	/**
	 * Run the clients, and check the database afterwards.
	 * @param clients the number of clients
	 * @param duration the time after which no operation begins
	 * @throws IllegalStateException if an operation or the check failed
	 */
	default Measurement run(int clients, Duration duration) throws SQLException, InterruptedException {
		Measurement measurement = slice(clients, duration);
		verify();
		return measurement;
	}

	/**
	 * Like {@link #run}, without the check.
	 */
	default Measurement slice(int clients, Duration duration) throws InterruptedException {
		long start = System.nanoTime();
		List<LongStream> times = Writers.inThreads(clients, (client) -> () -> {
			LongStream.Builder nanos = LongStream.builder();
			long now = System.nanoTime();
			do {
				long begin = now;
				operate(client);
				now = System.nanoTime();
				nanos.add(now - begin);
			}
			while (now - start < duration.toNanos());
			return nanos.build();
		});
		long nanos = System.nanoTime() - start;
		return new Measurement(nanos, new Latencies(times.stream().flatMapToLong((part) -> part).toArray()));
	}

	/**
	 * What a table says about a load.
	 */
	interface Shape {

		String title();

		int clients();

	}

}
