package io.github.dqlite4j.chaos.check;

import java.util.List;
import java.util.Map;
import java.util.Set;

import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class OutboxCheckerTests {

	private static final List<Sighting> INSERTED = List.of(new Sighting("client", "a duplicate key", 1, false, 5));

	private static final List<Sighting> GONE = List.of(new Sighting("client", "the count 0", 1, true, 5));

	@Test
	void messageThatWasShownMayWaitOrBeTaken() {
		assertThat(OutboxChecker.check(INSERTED, Set.of(1L), Map.of())).isEmpty();
		assertThat(OutboxChecker.check(INSERTED, Set.of(), Map.of(1L, 9L))).isEmpty();
	}

	@Test
	void findsAMessageThatWasShownAndIsLost() {
		assertThat(OutboxChecker.check(INSERTED, Set.of(2L), Map.of(3L, 1L))).containsExactly(new Violation(
				Anomaly.READ_BUT_LOST, "client got a duplicate key for message 1, but its insert is lost"));
	}

	@Test
	void messageThatWasGoneIsTakenByAWorkerThatHadBegun() {
		assertThat(OutboxChecker.check(GONE, Set.of(), Map.of(1L, 5L))).isEmpty();
	}

	@Test
	void findsADeleteThatWasShownAndIsLost() {
		Violation lost = new Violation(Anomaly.READ_BUT_LOST,
				"client got the count 0 for message 1, but its delete is lost");
		assertThat(OutboxChecker.check(GONE, Set.of(1L), Map.of())).containsExactly(lost);
		assertThat(OutboxChecker.check(GONE, Set.of(), Map.of(1L, 6L))).containsExactly(lost);
	}

}
