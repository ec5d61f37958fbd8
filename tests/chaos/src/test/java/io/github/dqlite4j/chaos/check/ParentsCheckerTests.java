package io.github.dqlite4j.chaos.check;

import java.util.List;

import io.github.dqlite4j.chaos.check.Effect.Added;
import io.github.dqlite4j.chaos.check.Effect.Deleted;
import io.github.dqlite4j.chaos.check.Effect.Inserted;
import io.github.dqlite4j.chaos.check.Effect.Row;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

class ParentsCheckerTests {

	private static final Inserted PARENT = new Inserted(new Row(Row.PARENT, 1), 10, 0);

	private static final Inserted CHILD = new Inserted(new Row(Row.CHILD, 1), 11, 1);

	private static final Inserted PIN = new Inserted(new Row("pin", 1), 12, 1);

	private static final Deleted NO_PARENT = new Deleted(PARENT.row());

	@Test
	void acceptsWhatTheClientsWereToldInAnyOrder() {
		assertThat(anomalies(List.of(PIN, CHILD, PARENT), PARENT, CHILD, PIN)).isEmpty();
		assertThat(anomalies(List.of(NO_PARENT, PIN, CHILD, new Deleted(PIN.row()), PARENT))).isEmpty();
	}

	@Test
	void findsMissingAndUnknownRows() {
		assertThat(anomalies(List.of(PARENT, CHILD), PARENT)).containsExactly(Anomaly.LOST);
		assertThat(anomalies(List.of(PARENT), PARENT, CHILD)).containsExactly(Anomaly.OUT_OF_THIN_AIR);
	}

	@Test
	void findsAKeyThatWasGivenTwiceOrToAnotherRow() {
		Inserted other = new Inserted(PARENT.row(), 20, 0);
		assertThat(anomalies(List.of(PARENT, other), other)).containsExactly(Anomaly.DOUBLED);
		assertThat(anomalies(List.of(PARENT), other)).containsExactly(Anomaly.WRONG_RESULT);
	}

	@Test
	void findsWrongDeletes() {
		assertThat(anomalies(List.of(PARENT, NO_PARENT), PARENT)).containsExactly(Anomaly.LOST);
		assertThat(anomalies(List.of(PARENT, NO_PARENT, NO_PARENT))).containsExactly(Anomaly.DOUBLED);
		assertThat(anomalies(List.of(NO_PARENT))).containsExactly(Anomaly.OUT_OF_THIN_AIR);
	}

	@Test
	void findsOrphans() {
		assertThat(anomalies(List.of(PARENT, CHILD, NO_PARENT), CHILD)).containsExactly(Anomaly.ORPHAN);
		assertThat(anomalies(List.of(PARENT, PIN, NO_PARENT), PIN)).containsExactly(Anomaly.ORPHAN);
		assertThat(anomalies(List.of(CHILD), CHILD)).containsExactly(Anomaly.ORPHAN);
	}

	@Test
	void findsALostUpdate() {
		Row account = new Row("account", 1);
		List<Effect> told = List.of(new Added(account, 3), new Added(account, 4));
		assertThat(ParentsChecker.check(told, List.of(), List.of(new Added(account, 7)))).isEmpty();
		assertThat(ParentsChecker.check(told, List.of(), List.of(new Added(account, 4)))).extracting(Violation::anomaly)
			.containsExactly(Anomaly.WRONG_BALANCE);
	}

	private static List<Anomaly> anomalies(List<Effect> applied, Inserted... rows) {
		return ParentsChecker.check(applied, List.of(rows), List.of()).stream().map(Violation::anomaly).toList();
	}

}
