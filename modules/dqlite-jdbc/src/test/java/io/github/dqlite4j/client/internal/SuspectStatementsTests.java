package io.github.dqlite4j.client.internal;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.util.List;

import io.github.dqlite4j.client.internal.SuspectStatements.Trial;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

class SuspectStatementsTests {

	private static final Instant START = Instant.parse("2026-03-01T12:00:00Z");

	private static final String NODE = "127.0.0.1:9001";

	@TempDir
	private Path directory;

	@Test
	void processThatEndsWithItsNodeRefusesTheSuspectAfterItsRestart() {
		SuspectStatements first = processAt(START);
		lose(first, 0);
		first.trying(trial(first, 0), NODE);
		assertThat(first.refusedUntil("a")).isNull();
		assertThat(processAt(START.plusSeconds(20)).refusedUntil("a")).isEqualTo(START.plusSeconds(600));
	}

	@Test
	void answerLeavesNothingBehind() {
		SuspectStatements first = processAt(START);
		lose(first, 0);
		first.trying(trial(first, 0), NODE);
		first.survived(trial(first, 0), true);
		assertThat(first.isEmpty()).isTrue();
		assertThat(this.directory).isEmptyDirectory();
	}

	@ParameterizedTest
	@CsvSource({ "2, PT10M", "3, PT1H", "4, PT6H", "5, P1D", "9, P1D" })
	void refusalGrowsWithEachNode(int nodes, Duration refusal) {
		SuspectStatements first = processAt(START);
		for (int i = 0; i < nodes; i++) {
			lose(first, 0);
		}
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

	@Test
	void nodeThatStopsInOrderDoesNotBlameARunningSuspect() {
		SuspectStatements first = processAt(START);
		lose(first, 0);
		first.trying(trial(first, 0), NODE);
		first.leave(this.directory);
		assertThat(processAt(START).isEmpty()).isTrue();
	}

	@Test
	void excuseIsUsedUpAlsoIfTheProcessEndsWithItsNode() {
		SuspectStatements first = processAt(START);
		lose(first, 1);
		first.trying(trial(first, 1), NODE);
		SuspectStatements second = processAt(START);
		assertThat(second.refusedUntil("a")).isNull();
		lose(second, 1);
		assertThat(second.refusedUntil("a")).isEqualTo(START.plusSeconds(600));
	}

	@Test
	void nodeCountsOnceForAllItsConnections() {
		SuspectStatements suspects = processAt(START);
		lose(suspects, 1);
		List<Trial> trial = trial(suspects, 1);
		for (int i = 0; i < 16; i++) {
			suspects.lost(List.of("a"), trial, NODE);
		}
		assertThat(suspects.nodesLost("a")).isEqualTo(2);
		assertThat(suspects.refusedUntil("a")).isNull();
	}

	@Test
	void answerOnAnotherConnectionMakesALossTheFirst() {
		SuspectStatements suspects = processAt(START);
		lose(suspects, 0);
		List<Trial> trial = trial(suspects, 0);
		suspects.survived(trial, true);
		suspects.lost(List.of("a"), trial, NODE);
		assertThat(suspects.nodesLost("a")).isOne();
	}

	private static void lose(SuspectStatements suspects, int excuses) {
		suspects.lost(List.of("a"), trial(suspects, excuses), NODE);
	}

	private static List<Trial> trial(SuspectStatements suspects, int excuses) {
		SuspectStatements.Losses losses = suspects.losses("a");
		return (losses != null) ? List.of(new Trial("a", losses, excuses)) : List.of();
	}

	private SuspectStatements processAt(Instant time) {
		SuspectStatements suspects = new SuspectStatements(Clock.fixed(time, ZoneOffset.UTC));
		suspects.keepIn(this.directory);
		return suspects;
	}

}
