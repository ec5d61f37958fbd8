package io.github.dqlite4j.chaos.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

import io.github.dqlite4j.chaos.check.Access.Append;
import io.github.dqlite4j.chaos.check.Access.Read;
import io.github.dqlite4j.chaos.check.Transaction.Answer;
import io.github.dqlite4j.chaos.check.Transaction.Glance;
import io.github.dqlite4j.chaos.history.Operation;
import io.github.dqlite4j.chaos.history.Outcome;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

class AppendCheckerTests {

	private final List<Operation<Transaction>> history = new ArrayList<>();

	private void during(long start, long end, Outcome outcome, Access... accesses) {
		this.history.add(new Operation<>("client", start, end, outcome, new Transaction(List.of(accesses))));
	}

	/**
	 * A transaction that overlaps all others created by this method.
	 */
	private void transaction(Access... accesses) {
		during(0, 100, Outcome.OK, accesses);
	}

	/**
	 * A transaction that overlaps all others, and appends after its glances.
	 */
	private void glancing(Outcome outcome, Append append, Read... reads) {
		List<Glance> glances = Stream.of(reads).map((read) -> new Glance(50, read)).toList();
		this.history
			.add(new Operation<>("client", 0, 100, outcome, new Transaction(List.of(append), glances, List.of())));
	}

	/**
	 * A transaction from 0 to 100 that appends, and is shown a list at 50.
	 */
	private void answered(Outcome outcome, Append append, Read read) {
		this.history.add(new Operation<>("client", 0, 100, outcome,
				new Transaction(List.of(append), List.of(), List.of(new Answer(50, read)))));
	}

	private static Append append(int list, long element) {
		return new Append(list, element);
	}

	private static Read read(int list, Long... elements) {
		return new Read(list, List.of(elements));
	}

	private List<Anomaly> anomalies(Map<Integer, List<Long>> last) {
		return check(last).stream().map(Violation::anomaly).toList();
	}

	private List<Violation> check(Map<Integer, List<Long>> last) {
		return AppendChecker.check(this.history, last);
	}

	@Test
	void acceptsASerialHistory() {
		during(0, 1, Outcome.OK, append(1, 1), read(1, 1L), append(2, 1));
		during(2, 3, Outcome.OK, read(1, 1L), append(1, 2), append(1, 3), read(1, 1L, 2L, 3L));
		during(2, 9, Outcome.UNKNOWN, append(2, 2));
		during(4, 5, Outcome.FAILED, append(1, 4), read(1, 99L));
		during(6, 7, Outcome.OK, read(2, 1L, 2L), read(1, 1L, 2L, 3L));
		assertThat(check(Map.of(1, List.of(1L, 2L, 3L), 2, List.of(1L, 2L)))).isEmpty();
	}

	@Test
	void readMayMissOrSeeAWriteThatOverlapsIt() {
		during(0, 10, Outcome.OK, append(1, 1));
		during(1, 2, Outcome.OK, read(1));
		during(3, 6, Outcome.OK, read(1, 1L));
		during(4, 12, Outcome.OK, read(1));
		assertThat(check(Map.of(1, List.of(1L)))).isEmpty();
	}

	@Test
	void writeInDoubtMayBeAppliedAfterItsEnd() {
		during(0, 1, Outcome.UNKNOWN, append(1, 1));
		during(2, 3, Outcome.OK, read(1));
		during(4, 5, Outcome.OK, read(1, 1L));
		assertThat(check(Map.of(1, List.of(1L)))).isEmpty();
	}

	@Test
	void findsAReadThatMissesAnAcknowledgedWrite() {
		during(0, 1, Outcome.OK, append(1, 1));
		during(2, 3, Outcome.OK, append(1, 2));
		during(4, 5, Outcome.OK, read(1, 1L));
		assertThat(anomalies(Map.of(1, List.of(1L, 2L)))).containsExactly(Anomaly.STALE_READ);
	}

	@Test
	void findsAReadThatMissesWhatAnEarlierReadHasSeen() {
		during(0, 100, Outcome.UNKNOWN, append(1, 1));
		during(2, 3, Outcome.OK, read(1, 1L));
		during(4, 5, Outcome.OK, read(1));
		assertThat(anomalies(Map.of(1, List.of(1L)))).containsExactly(Anomaly.STALE_READ);
	}

	@Test
	void findsAStaleReadInALongHistory() {
		Map<Integer, List<Long>> last = new HashMap<>();
		for (int list = 0; list < 20_000; list++) {
			during(4L * list, 4L * list + 1, Outcome.OK, append(list, 1));
			during(4L * list + 2, 4L * list + 3, Outcome.OK, (list == 12_345) ? read(list) : read(list, 1L));
			last.put(list, List.of(1L));
		}
		assertThat(check(last)).singleElement()
			.satisfies((violation) -> assertThat(violation.description()).contains("read(12345) = []"));
	}

	@Test
	void findsAReadOfAWriteThatWasLost() {
		during(0, 100, Outcome.UNKNOWN, append(1, 1));
		during(0, 100, Outcome.OK, read(1, 1L));
		transaction(append(1, 2));
		assertThat(anomalies(Map.of(1, List.of(2L)))).contains(Anomaly.READ_BUT_LOST);
	}

	@ParameterizedTest
	@EnumSource(names = { "OK", "UNKNOWN" })
	void findsAnAppliedWriteThatHasSeenALostOne(Outcome writer) {
		during(0, 100, Outcome.UNKNOWN, append(1, 1));
		during(0, 100, writer, read(1, 1L), append(2, 1));
		assertThat(anomalies(Map.of(2, List.of(1L)))).containsExactly(Anomaly.READ_BUT_LOST);
	}

	@ParameterizedTest
	@EnumSource(names = { "FAILED", "ROLLED_BACK", "UNKNOWN" })
	void writerMaySeeALostWriteIfItIsNotAppliedEither(Outcome writer) {
		during(0, 100, Outcome.UNKNOWN, append(1, 1));
		during(0, 100, writer, read(1, 1L), append(2, 1));
		assertThat(check(Map.of())).isEmpty();
	}

	@Test
	void findsAWriteBasedOnAnOldState() {
		during(0, 1, Outcome.OK, append(1, 1));
		during(2, 3, Outcome.OK, read(1), append(2, 1));
		assertThat(check(Map.of(1, List.of(1L), 2, List.of(1L)))).singleElement()
			.satisfies((violation) -> assertThat(violation.description()).startsWith("G-single-realtime"));
	}

	@Test
	void findsWritesInTheWrongOrder() {
		during(0, 1, Outcome.OK, append(1, 1));
		during(2, 3, Outcome.OK, append(1, 2));
		assertThat(check(Map.of(1, List.of(2L, 1L)))).singleElement()
			.satisfies((violation) -> assertThat(violation.description()).startsWith("G0-realtime"));
	}

	@Test
	void findsAReadOfALaterWrite() {
		during(0, 1, Outcome.OK, read(1, 1L));
		during(2, 3, Outcome.OK, append(1, 1));
		assertThat(check(Map.of(1, List.of(1L)))).singleElement()
			.satisfies((violation) -> assertThat(violation.description()).startsWith("G1c-realtime"));
	}

	@Test
	void findsALostElement() {
		transaction(append(1, 1));
		assertThat(anomalies(Map.of())).containsExactly(Anomaly.LOST);
	}

	@Test
	void findsAnElementThatDisappeared() {
		during(0, 100, Outcome.UNKNOWN, append(1, 1));
		transaction(read(1, 1L));
		assertThat(anomalies(Map.of())).containsExactly(Anomaly.READ_BUT_LOST);
	}

	@Test
	void findsADuplicateElement() {
		transaction(append(1, 1));
		assertThat(anomalies(Map.of(1, List.of(1L, 1L)))).containsExactly(Anomaly.DOUBLED);
	}

	@Test
	void findsAnUnknownElement() {
		assertThat(anomalies(Map.of(1, List.of(1L)))).containsExactly(Anomaly.OUT_OF_THIN_AIR);
	}

	@ParameterizedTest
	@EnumSource(names = { "FAILED", "ROLLED_BACK" })
	void findsAnElementOfAFailedTransaction(Outcome outcome) {
		during(0, 100, outcome, append(1, 1));
		assertThat(anomalies(Map.of(1, List.of(1L)))).containsExactly(Anomaly.FAILED_BUT_APPLIED);
	}

	@Test
	void findsAnIncompleteTransaction() {
		transaction(append(1, 1), append(2, 1));
		assertThat(anomalies(Map.of(1, List.of(1L)))).containsExactly(Anomaly.TORN);
	}

	@Test
	void findsContradictingOrders() {
		transaction(append(1, 1));
		transaction(append(1, 2));
		transaction(read(1, 2L));
		assertThat(anomalies(Map.of(1, List.of(1L, 2L)))).contains(Anomaly.CONTRADICTING_ORDERS);
	}

	@Test
	void findsContradictingReadsInATransaction() {
		transaction(append(1, 1));
		transaction(read(1), read(1, 1L));
		assertThat(anomalies(Map.of(1, List.of(1L)))).contains(Anomaly.UNSTABLE_SNAPSHOT);
	}

	@Test
	void findsAMissingOwnWrite() {
		transaction(append(1, 1), read(1));
		assertThat(anomalies(Map.of(1, List.of(1L)))).contains(Anomaly.UNSTABLE_SNAPSHOT);
	}

	@Test
	void findsAReadOfUncommittedData() {
		transaction(append(1, 1), append(1, 2));
		transaction(read(1, 1L));
		assertThat(anomalies(Map.of(1, List.of(1L, 2L)))).contains(Anomaly.INTERMEDIATE_READ);
	}

	@Test
	void findsACycleOfWrites() {
		transaction(append(1, 1), append(2, 1));
		transaction(append(1, 2), append(2, 2));
		assertThat(check(Map.of(1, List.of(1L, 2L), 2, List.of(2L, 1L)))).singleElement()
			.satisfies((violation) -> assertThat(violation.description()).startsWith("G0:"));
	}

	@Test
	void findsACycleOfWritesAndReads() {
		transaction(append(1, 1), read(2, 1L));
		transaction(append(2, 1), read(1, 1L));
		assertThat(check(Map.of(1, List.of(1L), 2, List.of(1L)))).singleElement()
			.satisfies((violation) -> assertThat(violation.description()).startsWith("G1c:"));
	}

	@Test
	void findsReadSkew() {
		transaction(append(1, 1), append(2, 1));
		transaction(read(1), read(2, 1L));
		assertThat(check(Map.of(1, List.of(1L), 2, List.of(1L)))).singleElement()
			.satisfies((violation) -> assertThat(violation.description()).startsWith("G-single:"));
	}

	@Test
	void glancesAllowWriteSkewAndReadsThatDiffer() {
		glancing(Outcome.OK, append(2, 1), read(1));
		glancing(Outcome.OK, append(1, 1), read(2), read(2, 1L));
		assertThat(anomalies(Map.of(1, List.of(1L), 2, List.of(1L)))).isEmpty();
	}

	@Test
	void glancesDoNotSeeEachOthersTransactions() {
		glancing(Outcome.OK, append(2, 1), read(1, 1L));
		glancing(Outcome.OK, append(1, 1), read(2, 1L));
		assertThat(anomalies(Map.of(1, List.of(1L), 2, List.of(1L)))).containsExactly(Anomaly.CYCLE);
	}

	@Test
	void laterGlanceSeesAllOfWhatAnEarlierOneHasSeen() {
		transaction(append(1, 1), append(2, 1));
		glancing(Outcome.UNKNOWN, append(3, 1), read(1, 1L), read(2));
		assertThat(anomalies(Map.of(1, List.of(1L), 2, List.of(1L), 3, List.of(1L)))).containsExactly(Anomaly.CYCLE);
	}

	@Test
	void glanceSeesWhatWasAcknowledgedBeforeItsStatement() {
		during(10, 20, Outcome.OK, append(1, 1));
		glancing(Outcome.OK, append(2, 1), read(1));
		assertThat(anomalies(Map.of(1, List.of(1L), 2, List.of(1L)))).containsExactly(Anomaly.STALE_READ);
	}

	@Test
	void glanceSeesNothingThatIsRolledBack() {
		during(0, 100, Outcome.ROLLED_BACK, append(1, 1));
		glancing(Outcome.OK, append(2, 1), read(1, 1L));
		assertThat(anomalies(Map.of(2, List.of(1L)))).contains(Anomaly.FAILED_BUT_APPLIED);
	}

	@ParameterizedTest
	@EnumSource(names = { "ROLLED_BACK", "FAILED", "UNKNOWN", "NOT_FOUND" })
	void answerIsAPromiseHoweverItsTransactionEnds(Outcome outcome) {
		during(0, 100, Outcome.UNKNOWN, append(1, 1));
		answered(outcome, append(1, 2), read(1, 1L, 2L));
		assertThat(anomalies(Map.of(1, List.of(1L)))).isEmpty();
		assertThat(anomalies(Map.of())).containsExactly(Anomaly.READ_BUT_LOST);
	}

	@Test
	void findsAnAnswerWithACommitThatLaterReadersStillMiss() {
		during(0, 100, Outcome.OK, append(1, 1));
		answered(Outcome.ROLLED_BACK, append(2, 1), read(1, 1L));
		during(49, 70, Outcome.OK, read(1));
		assertThat(anomalies(Map.of(1, List.of(1L)))).isEmpty();
		during(51, 70, Outcome.OK, read(1));
		assertThat(anomalies(Map.of(1, List.of(1L)))).containsExactly(Anomaly.STALE_READ);
	}

	@Test
	void findsAnAnswerWithACommitThatWasLostAndRepeated() {
		transaction(append(1, 1));
		transaction(append(1, 2));
		answered(Outcome.FAILED, append(2, 1), read(1, 1L));
		assertThat(anomalies(Map.of(1, List.of(2L, 1L)))).containsExactly(Anomaly.CONTRADICTING_ORDERS);
	}

	@Test
	void answerInATransactionThatFailsMayBeOld() {
		during(-2, -1, Outcome.OK, append(1, 1));
		answered(Outcome.FAILED, append(1, 2), read(1, 2L));
		assertThat(anomalies(Map.of(1, List.of(1L)))).isEmpty();
	}

	@Test
	void findsWriteSkew() {
		transaction(read(1), append(2, 1));
		transaction(read(2), append(1, 1));
		assertThat(check(Map.of(1, List.of(1L), 2, List.of(1L)))).singleElement()
			.satisfies((violation) -> assertThat(violation.description()).startsWith("G2:"));
	}

}
