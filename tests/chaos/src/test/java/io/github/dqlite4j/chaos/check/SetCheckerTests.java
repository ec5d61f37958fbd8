package io.github.dqlite4j.chaos.check;

import java.util.List;

import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class SetCheckerTests {

	private final List<Operation<SetInsert>> history = List.of(insert(Outcome.OK, 1L), insert(Outcome.OK, 2L, 3L),
			insert(Outcome.FAILED, 4L), insert(Outcome.UNKNOWN, 5L, 6L), insert(Outcome.FOUND, 7L),
			insert(Outcome.NOT_FOUND, 8L));

	private static Operation<SetInsert> insert(Outcome outcome, Long... elements) {
		return new Operation<>("client", 0, 1, outcome, new SetInsert(List.of(elements)));
	}

	private List<Anomaly> anomalies(Long... content) {
		return SetChecker.check(this.history, List.of(content)).stream().map(Violation::anomaly).toList();
	}

	@Test
	void elementsInDoubtMayExistOrNot() {
		assertThat(anomalies(1L, 2L, 3L, 7L)).isEmpty();
		assertThat(anomalies(1L, 2L, 3L, 5L, 6L, 7L)).isEmpty();
	}

	@Test
	void findsALostElement() {
		assertThat(anomalies(2L, 3L, 7L)).containsExactly(Anomaly.LOST);
		assertThat(anomalies(1L, 2L, 3L)).containsExactly(Anomaly.LOST);
	}

	@Test
	void findsADuplicateElement() {
		assertThat(anomalies(1L, 2L, 3L, 7L, 1L)).containsExactly(Anomaly.DOUBLED);
		assertThat(anomalies(1L, 2L, 3L, 5L, 6L, 5L, 6L, 7L)).containsExactly(Anomaly.DOUBLED, Anomaly.DOUBLED);
	}

	@Test
	void findsAnUnknownElement() {
		assertThat(anomalies(1L, 2L, 3L, 7L, 99L)).containsExactly(Anomaly.OUT_OF_THIN_AIR);
	}

	@Test
	void findsAFailedInsertThatWasApplied() {
		assertThat(anomalies(1L, 2L, 3L, 4L, 7L)).containsExactly(Anomaly.FAILED_BUT_APPLIED);
		assertThat(anomalies(1L, 2L, 3L, 7L, 8L)).containsExactly(Anomaly.FAILED_BUT_APPLIED);
	}

	@Test
	void findsAnIncompleteBatch() {
		assertThat(anomalies(1L, 2L, 7L)).containsExactly(Anomaly.TORN);
		assertThat(anomalies(1L, 2L, 3L, 6L, 7L)).containsExactly(Anomaly.TORN);
	}

}
