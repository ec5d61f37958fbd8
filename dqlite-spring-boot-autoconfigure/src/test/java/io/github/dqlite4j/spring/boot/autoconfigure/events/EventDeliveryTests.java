package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.github.dqlite4j.client.internal.EventTable;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for what listeners get, and when they are told that they have missed something.
 */
class EventDeliveryTests {

	private static final String NOTE = "event:" + Instance.Note.class.getName();

	private final String url = SharedNode.createDatabase();

	@AutoClose
	private final Instance instance = new Instance(this.url).ready();

	@Test
	void failingListenerStopsNeitherOtherListenersNorLaterEvents() {
		this.instance.onNote((text) -> {
			switch (text) {
				case "exception" -> throw new IllegalStateException("expected");
				case "error" -> throw new NoClassDefFoundError("expected");
				default -> Thread.currentThread().interrupt();
			}
		});
		List.of("exception", "error", "interrupt").forEach(this.instance::publish);
		assertThat(this.instance.drain()).containsExactly("exception", "error", "interrupt");
		assertThat(this.instance.meter("failed")).isEqualTo(2);
		// with the events of ready() and drain()
		assertThat(this.instance.meter("published")).isEqualTo(5);
		Awaiting.until("all are counted", () -> this.instance.meter("delivered") == 5);
	}

	@Test
	void listenerCanPublish() {
		this.instance.onNote((text) -> {
			if (text.equals("ping")) {
				this.instance.inTransaction((status) -> this.instance.publish("pong"));
			}
		});
		this.instance.publish("ping");
		assertThat(this.instance.await("pong")).containsExactly("ping", "pong");
	}

	@Test
	void plainPublisherRefusesADeclaredRecord() {
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.instance.context().publishEvent(new Instance.Note("local")))
			.withMessageContaining("this instance only");
		assertThat(this.instance.drain()).isEmpty();
	}

	@Test
	void undeclaredAndLargeEventsAreRefused() {
		assertThatIllegalArgumentException().isThrownBy(() -> this.instance.bean(ClusterEvents.class).publish("text"))
			.withMessageContaining("java.lang.String is not declared");
		String largest = "x".repeat(65536 - "{'text':''}".length());
		assertThatIllegalArgumentException()
			.isThrownBy(() -> this.instance.publish(largest.replaceFirst("x", "\u00e9")))
			.withMessageContaining("65537 bytes");
		this.instance.publish(largest);
		this.instance.publish("a\0\ud83d\ude00'");
		assertThat(this.instance.drain()).containsExactly(largest, "a\0\ud83d\ude00'");
	}

	@Test
	void eventsOfOtherReleasesStopNothing() {
		EventLog log = this.instance.bean(EventLog.class);
		log.append("event:java.lang.String", "\"unknown type\"");
		log.append(NOTE, "{\"text\":\"more\",\"added\":1}");
		log.append(NOTE, "{}");
		log.append(NOTE, "{\"text\":[1]}");
		assertThat(this.instance.drain()).containsExactly("more", "null", Instance.MISSED);
	}

	@Test
	void instanceGetsWhatCommitsWhileItStartsButNothingOlder() {
		this.instance.publish("old");
		try (Instance starting = new Instance(List.of(Early.class), this.url)) {
			// on a busy machine, the start may not wait for the first poll
			assertThat(starting.drain()).isIn(List.of("early"), List.of(Instance.MISSED, "early"));
		}
	}

	@Test
	void stuckListenerDelaysNoSubscriberAndIsToldWhatItHasMissed() {
		CompletableFuture<Void> release = new CompletableFuture<>();
		this.instance.onNote((text) -> release.join());
		Instance.Probe probe = this.instance.probe();
		for (int i = 1; i <= 160; i++) {
			this.instance.publish(i + " ".repeat(65_000));
			if (i % 40 == 0) {
				this.instance.awaitPoll();
			}
		}
		assertThat(probe.seen).hasSize(160).containsOnly(NOTE + " own");
		release.complete(null);
		assertThat(this.instance.drain()).containsOnlyOnce(Instance.MISSED)
			.doesNotContain("100")
			.endsWith("159", "160");
		assertThat(this.instance.meter("missed")).isEqualTo(1);
		Awaiting.until("the table is pruned to 9 MiB", () -> this.instance.rows() < 148);
	}

	@Test
	void stuckListenerDoesNotHoldUpTheShutdown() {
		CompletableFuture<Thread> entered = new CompletableFuture<>();
		CompletableFuture<Void> release = new CompletableFuture<>();
		this.instance.onNote((text) -> {
			entered.complete(Thread.currentThread());
			release.join();
		});
		this.instance.publish("stuck");
		Awaiting.until("the listener runs", entered::isDone);
		this.instance.close();
		assertThat(entered.join().isAlive()).isTrue();
		release.complete(null);
		Awaiting.until("its thread ends", () -> !entered.join().isAlive());
	}

	@Test
	void transactionWithMoreEventsThanOnePollReadsArrivesWhole() {
		List<String> texts = IntStream.range(0, 1100).mapToObj(String::valueOf).toList();
		this.instance.inTransaction((status) -> texts.forEach(this.instance::publish));
		assertThat(this.instance.drain()).isEqualTo(texts);
	}

	@Test
	void gapsAndVacuumLoseNothing() {
		this.instance.jdbc()
			.update("insert into vc_dqlite_event (rowid, token, origin, type, payload) values (1000, 1, 1, ?, ?)", NOTE,
					"{\"text\":\"far\"}");
		assertThat(this.instance.drain()).containsExactly("far");
		this.instance.jdbc().execute("vacuum");
		this.instance.awaitPoll();
		assertThat(this.instance.drain()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "delete from vc_dqlite_event where rowid < (select max(rowid) from vc_dqlite_event)",
			"delete from vc_dqlite_event" })
	void prunedOrReplacedRowsAreMissedEvenIfTheirIdsAreUsedAgain(String loss) {
		this.instance.inTransaction((status) -> {
			List.of("a", "b").forEach(this.instance::publish);
			this.instance.jdbc().update(loss);
			List.of("c", "d", "e", "f").forEach(this.instance::publish);
		});
		this.instance.awaitPoll();
		assertThat(this.instance.drain()).containsExactly(Instance.MISSED);
	}

	/**
	 * The tool of d49a5745 copies the table like any other.
	 */
	@Test
	void restoredEventsAreNotDeliveredAgain() {
		JdbcTemplate jdbc = this.instance.jdbc();
		jdbc.execute("create table dqlite_unfinished_restore (step int)");
		jdbc.execute("drop table vc_dqlite_event");
		assertThat(Awaiting.holdsWithin(Duration.ofMillis(400), () -> this.instance.rows() > 0)).isFalse();
		jdbc.execute(SqlParser.verbatim(EventTable.CREATE));
		jdbc.update(EventTable.INSERT, 1, 1, NOTE, "{\"text\":\"old\"}");
		jdbc.execute("drop table dqlite_unfinished_restore");
		this.instance.awaitPoll();
		assertThat(this.instance.drain()).containsExactly(Instance.MISSED);
	}

	/**
	 * Publishes before any listener is registered, and lets the poller read that.
	 */
	static class Early {

		Early(DataSource pool, ClusterEvents events, EventLog log) {
			Instance.Probe probe = new Instance.Probe();
			long now = System.nanoTime();
			log.subscribe(probe);
			Awaiting.until("the log of " + pool + " is read", () -> probe.caughtUp - now > 0);
			events.publish(new Instance.Note("early"));
			Awaiting.until("the event is read", () -> probe.seen.contains(NOTE + " own"));
		}

	}

}
