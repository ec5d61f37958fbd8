package io.github.dqlite4j.benchmarks.wide;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.List;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Summary}.
 */
class SummaryTests {

	@Test
	void meansAreGeometricAndLeaveOutFailuresAndTheOtherSet() {
		List<Row> rows = List.of(new Row("seen", Group.PAGES, "quick", 1000, List.of(1.0, 16.0), null),
				new Row("seen", Group.PAGES, "slow", 1000, List.of(4.0, 1.0), null),
				new Row("seen", Group.PAGES, "broken", 1000, List.of(), "FAILED"),
				new Row("unseen", Group.PAGES, "other", 1000, List.of(1.0, 3.0), null));
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		Summary.print(rows, new PrintStream(bytes, true, StandardCharsets.UTF_8));
		assertThat(bytes.toString(StandardCharsets.UTF_8).lines()).containsSubsequence(
				"| pages | 3 | 2.00 | 2.00 | 0.25 | 1 | 1 |", "| pages | slow | 1,000 | 4.000 | 1.000 | 0.25 |",
				"| pages | quick | 1,000 | 1.000 | 16.000 | 16.00 |", "| pages | 1 | 3.00 | 3.00 | 3.00 | 0 | 0 |",
				"| pages | broken | 1,000 | – | – | – FAILED |");
	}

}
