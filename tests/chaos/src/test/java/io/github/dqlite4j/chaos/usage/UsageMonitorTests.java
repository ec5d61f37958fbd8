package io.github.dqlite4j.chaos.usage;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.function.IntFunction;

import io.github.dqlite4j.chaos.check.Violation;
import io.github.dqlite4j.testing.MemoryLimit;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link UsageMonitor} and {@link Trend}, with a made-up sample for each minute
 * of an hour.
 */
class UsageMonitorTests {

	@ParameterizedTest
	@CsvSource({ "40, 40, 40, 40, 0", "10, 40, 41, 42, 0", "30, 40, 50, 50, 0", "30, 50, 40, 50, 0",
			"30, 40, 45, 50, 1", "40, 40, 40, 50, 1" })
	void onlyGrowthThatLastsToTheEndIsALeak(int first, int second, int third, int last, int leaks) {
		List<Integer> threads = List.of(first, second, third, last);
		assertThat(leaks((minute) -> usage(minute, 1, 200, threads.get(minute / 15), 30))).hasSize(leaks);
	}

	@Test
	void megabyteInAMinuteIsALeakButGrowingDataIsNot() {
		assumeTrue(MemoryLimit.ENFORCED);
		assertThat(leaks((minute) -> usage(minute, 1, 200 + minute, 40, 30)))
			.containsExactly("node 1 has [201, 216, 231, 246] MB in the quarters of 59 minutes: KEEPS_GROWING");
		assertThat(leaks((minute) -> usage(minute, 1, 200 + minute / 4, 40, 30))).isEmpty();
	}

	@Test
	void connectionsOfALeaderNeitherFakeNorHideALeak() {
		assertThat(leaks((minute) -> usage(minute, 1, 200, 40, (minute > 48) ? 200 : 30))).isEmpty();
		assertThat(leaks((minute) -> usage(minute, 1, 200, 40, minute / 2 + ((minute < 27) ? 200 : 30))))
			.singleElement()
			.asString()
			.contains("descriptors");
	}

	@Test
	void earlierProcessDoesNotHideALeak() {
		assertThat(leaks((minute) -> usage(minute, minute / 30, 200, 40 + minute % 30, 30))).singleElement()
			.asString()
			.endsWith("threads in the quarters of 29 minutes: KEEPS_GROWING");
	}

	@Test
	void youngProcessFailsOnlyARunThatShouldHaveSparedIt() {
		IntFunction<Usage> restarting = (minute) -> usage(minute, minute / 10, 200, 40 + 5 * (minute % 10), 30);
		assertThat(leaks(restarting)).isNotEmpty().allMatch((leak) -> leak.endsWith("TOO_SHORT_TO_TELL"));
		assertThat(monitor(restarting).leaks(Duration.ZERO)).isEmpty();
	}

	@Test
	void reportsEachNodeOverTime() {
		assertThat(monitor((minute) -> usage(minute, minute / 7, 200 + minute, 40, 30)).report()).contains(
				"| 0 | 55 | 1 | 100 to 100 | 20 to 20 | 10 to 10 |",
				"| 1 | 5 | 2 | 205 to 209 | 40 to 40 | 30 to 30 |");
	}

	@Test
	void samplesAProcessUntilItEnds() throws IOException {
		Process process = new ProcessBuilder("cat").start();
		try {
			process.getOutputStream().write('\n');
			process.getOutputStream().flush();
			assertThat(process.getInputStream().read()).isEqualTo('\n');
			assertThat(Usage.of(process.pid(), 0).orElseThrow()).extracting(Usage::threads, Usage::descriptors)
				.containsExactly(1L, 3L);
		}
		finally {
			process.destroyForcibly().onExit().join();
		}
		assertThat(Usage.of(process.pid(), 0)).isEmpty();
	}

	private static List<String> leaks(IntFunction<Usage> series) {
		return monitor(series).leaks(Duration.ofMinutes(45)).stream().map(Violation::description).toList();
	}

	private static UsageMonitor monitor(IntFunction<Usage> series) {
		UsageMonitor monitor = new UsageMonitor();
		for (int minute = 0; minute < 60; minute++) {
			monitor.add(0, usage(minute, 99, 100, 20, 10));
			monitor.add(1, series.apply(minute));
		}
		return monitor;
	}

	private static Usage usage(int minute, int pid, int megabytes, int threads, int descriptors) {
		return new Usage(60L * minute, pid, megabytes, megabytes, threads, descriptors);
	}

}
