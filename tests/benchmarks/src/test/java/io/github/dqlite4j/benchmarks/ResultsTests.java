package io.github.dqlite4j.benchmarks;

import java.util.List;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Results} and {@link Report}.
 */
class ResultsTests {

	private final Results<Workload> results = new Results<>();

	private void add(Peer peer, long... nanosByRound) {
		for (long nanos : nanosByRound) {
			this.results.add(Workload.SCAN, peer, new Measurement(1000, nanos, 0));
		}
	}

	@Test
	void comparesSpeedsInEachRound() {
		add(Peer.JDBC, 10, 20, 300);
		add(Peer.POSTGRESQL, 20, 20, 900);
		Results.Ratio ratio = this.results.ratio(Workload.SCAN, Peer.JDBC, Peer.POSTGRESQL);
		assertThat(ratio).isEqualTo(new Results.Ratio(2, 1, 3));
	}

	@Test
	void reportsTheLatenciesOfAllRounds() {
		Results<Load.Shape> loads = new Results<>();
		for (long first : new long[] { 101, 1 }) {
			Latencies latencies = new Latencies(
					LongStream.range(first, first + 100).map((millis) -> millis * 1_000_000).toArray());
			loads.add(TransactionWorkload.SAVE_16, Peer.JDBC, new Measurement(1_000_000_000, latencies));
			loads.add(TransactionWorkload.SAVE_16, Peer.POSTGRESQL, new Measurement(5_000_000, new Latencies(250_000)));
		}
		assertThat(Report.ofLoad(loads, TransactionWorkload.SAVE_16, List.of()))
			.isEqualTo("| save | 16 | 100 | 200 | 0.50 (0.50 … 0.50) | 100.00 | 198.00 | 0.25 | 0.25 |\n");
	}

	@Test
	void reportsMissingMeasurements() {
		add(Peer.JDBC, 10);
		assertThat(Report.ofReplicated(this.results)).contains("| scan | 100,000,000,000 | – | – |");
	}

}
