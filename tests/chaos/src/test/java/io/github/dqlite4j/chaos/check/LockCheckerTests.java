package io.github.dqlite4j.chaos.check;

import java.util.List;
import java.util.Map;

import io.github.dqlite4j.chaos.check.Hold.Use;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LockChecker}.
 */
class LockCheckerTests {

	@ParameterizedTest
	@CsvSource({ "SHARES, SHARES, 0", "SHARES, READS, 1", "WRITES, SHARES, 1", "READS, READS, 1", "WRITES, WRITES, 1" })
	void onlySharersMayBeInsideTogether(Use first, Use second, int violations) {
		assertThat(LockChecker.checkExclusion(List.of(hold(second, 0, 5, 15), hold(first, 0, 0, 10))))
			.hasSize(violations);
	}

	@Test
	void holdersMayFollowEachOtherOrHaveDifferentLocks() {
		assertThat(LockChecker.checkExclusion(List.of(hold(Use.WRITES, 0, 0, 10), hold(Use.WRITES, 1, 10, 20),
				new Hold(3, "other", Use.WRITES, 0, 0, 20))))
			.isEmpty();
	}

	@Test
	void shortSharerDoesNotHideALongOne() {
		assertThat(LockChecker.checkExclusion(
				List.of(hold(Use.SHARES, 0, 0, 30), hold(Use.SHARES, 0, 5, 10), hold(Use.WRITES, 0, 20, 25))))
			.extracting(Violation::anomaly)
			.containsExactly(Anomaly.TWO_HOLDERS);
	}

	@ParameterizedTest
	@CsvSource({ "1, 1,", "0, 1, STALE_READ", "2, 1, WRONG_RESULT", "1, 0, LOST", "1, 2, DOUBLED" })
	void laterHolderAndFinalCounterShowAnIncrement(long seen, long stored, Anomaly expected) {
		List<Hold> holds = List.of(hold(Use.SHARES, seen, 20, 30), hold(Use.WRITES, 0, 0, 10));
		assertThat(LockChecker.checkCounters(holds, Map.of("row", stored))).extracting(Violation::anomaly)
			.isEqualTo((expected != null) ? List.of(expected) : List.of());
	}

	private static Hold hold(Use use, long seen, long from, long to) {
		return new Hold(from, "row", use, seen, from, to);
	}

	@Test
	void holderThatFailsWasOnlyShownIncrementsThatStay() {
		Hold writer = new Hold(1, "row", Use.WRITES, 0, 10, 20);
		Hold shown = new Hold(2, "row", Use.READS, 1, 30, 40);
		Hold later = new Hold(3, "row", Use.WRITES, 0, 50, 60);
		assertThat(LockChecker.checkSeenValues(List.of(shown, writer), List.of(writer))).isEmpty();
		assertThat(LockChecker.checkSeenValues(List.of(later, shown, writer), List.of(later)))
			.extracting(Violation::anomaly)
			.containsExactly(Anomaly.READ_BUT_LOST);
	}

}
