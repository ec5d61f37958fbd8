package io.github.dqlite4j.client.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SuspectStatementsTests {

	private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

	@TempDir
	private Path directory;

	@Test
	void processThatEndsWithItsNodeRefusesTheSuspectAfterItsRestart() {
		SuspectStatements first = processAt(START);
		first.lost(Map.of("a", 1));
		first.trying(Map.of("a", 2));
		assertThat(first.refusedUntil("a")).isNull();
		assertThat(processAt(START.plusSeconds(20)).refusedUntil("a")).isEqualTo(START.plusSeconds(600));
	}

	@Test
	void answerLeavesNothingBehind() {
		SuspectStatements first = processAt(START);
		first.lost(Map.of("a", 1));
		first.trying(Map.of("a", 2));
		first.survived(Set.of("a"), true);
		assertThat(first.isEmpty()).isTrue();
		assertThat(this.directory).isEmptyDirectory();
	}

	@ParameterizedTest
	@CsvSource({ "2, PT10M", "3, PT1H", "4, PT6H", "5, P1D", "9, P1D" })
	void refusalGrowsWithEachNode(int nodes, Duration refusal) {
		processAt(START).lost(Map.of("a", nodes));
		Instant end = START.plus(refusal);
		assertThat(processAt(end.minusSeconds(1)).refusedUntil("a")).isEqualTo(end);
		assertThat(processAt(end).refusedUntil("a")).isNull();
		assertThat(processAt(end).nodesLost("a")).isEqualTo(nodes);
		assertThat(processAt(START.plus(Duration.ofDays(3))).isEmpty()).isTrue();
	}

	@Test
	void damagedFileDoesNotStopANode() throws IOException {
		Files.writeString(this.directory.resolve("suspect-statements"), "a 2 " + START + "\nb 2 20");
		SuspectStatements suspects = processAt(START);
		assertThat(suspects.nodesLost("a")).isEqualTo(2);
		assertThat(suspects.nodesLost("b")).isZero();
	}

	@Test
	void timeInTheFutureCountsAsNow() throws IOException {
		Files.writeString(this.directory.resolve("suspect-statements"),
				"a 2 " + START.plus(Duration.ofDays(400)) + "\nb 2 " + Instant.MAX + "\nc 2 " + Instant.MIN);
		SuspectStatements suspects = processAt(START);
		assertThat(suspects.refusedUntil("a")).isEqualTo(START.plus(Duration.ofMinutes(10)));
		assertThat(suspects.refusedUntil("b")).isEqualTo(START.plus(Duration.ofMinutes(10)));
		assertThat(suspects.refusedUntil("c")).isNull();
	}

	private SuspectStatements processAt(Instant time) {
		SuspectStatements suspects = new SuspectStatements(Clock.fixed(time, ZoneOffset.UTC));
		suspects.keepIn(this.directory);
		return suspects;
	}

}
