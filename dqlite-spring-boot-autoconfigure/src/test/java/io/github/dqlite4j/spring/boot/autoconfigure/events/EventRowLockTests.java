package io.github.dqlite4j.spring.boot.autoconfigure.events;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.PausedWork;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that no event is lost while several transactions with row locks have published.
 */
@Tag("slow")
class EventRowLockTests {

	private static Instance a;

	private static Instance b;

	@BeforeAll
	static void start() {
		String url = SharedNode.createDatabase();
		a = new Instance(url).ready();
		b = new Instance(url).ready();
	}

	@AfterAll
	static void stop() {
		a.close();
		b.close();
	}

	@BeforeEach
	void forgetEarlierEvents() {
		a.awaitPoll();
		b.drain();
		a.drain();
	}

	@Test
	void eventsArriveOnceInTheOrderOfTheCommits() {
		try (PausedWork early = publishing(a, "early", true);
				PausedWork undone = publishing(a, "undone", false);
				PausedWork late = publishing(b, "late", true)) {
			b.publish("alone");
			late.finish();
			assertDelivered("alone", "late 1", "late 2");
			undone.finish();
			early.finish();
			assertDelivered("early 1", "early 2");
		}
	}

	@Test
	void savepointUndoesOnlyItsEventAfterOthersHavePublished() {
		try (PausedWork paused = PausedWork.start((pause) -> a.inTransaction((status) -> {
			a.publish("before");
			Object savepoint = status.createSavepoint();
			a.publish("undone");
			pause.run();
			status.rollbackToSavepoint(savepoint);
			a.publish("after");
		}))) {
			b.publish("other");
			paused.finish();
			assertDelivered("other", "before", "after");
		}
	}

	@Test
	void logIsPrunedBesideAPausedTransaction() {
		try (PausedWork paused = publishing(a, "paused", true)) {
			long oldest = oldestRow();
			for (int i = 0; oldestRow() == oldest; i++) {
				b.publish(i + " ".repeat(60_000));
				a.await(Integer.toString(i));
				b.await(Integer.toString(i));
			}
			forgetEarlierEvents();
			paused.finish();
			assertDelivered("paused 1", "paused 2");
		}
	}

	private static long oldestRow() {
		return b.jdbc().queryForObject(SqlParser.verbatim("select min(rowid) from " + EventTable.NAME), Long.class);
	}

	private static PausedWork publishing(Instance instance, String text, boolean commits) {
		return PausedWork.start((pause) -> instance.inTransaction((status) -> {
			instance.publish(text + " 1");
			pause.run();
			instance.publish(text + " 2");
			if (!commits) {
				status.setRollbackOnly();
			}
		}));
	}

	private static void assertDelivered(String... texts) {
		assertThat(a.drain()).containsExactly(texts);
		assertThat(b.drain()).containsExactly(texts);
	}

}
