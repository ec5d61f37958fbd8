package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.spring.internal.cache.Slots;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** An instance is lost between a commit and its eviction. */
@Timeout(300)
@Tag("slow")
@Tag("boot-4.0")
class LostInstanceTests {

	/** Enough polls to include two checks of the other instances. */
	private static final int POLLS = 25;

	private final String url = Instance.newDatabase();

	@AutoClose
	private final Instance survivor = new Instance(this.url, List.of(Prices.class));

	@AutoClose
	private final Instance other = new Instance(this.url, List.of(Prices.class));

	private void awaitChecks() {
		for (int i = 0; i < POLLS; i++) {
			this.survivor.catchUp();
		}
	}

	private void commitWithoutEviction() {
		awaitChecks();
		this.survivor.price(1);
		this.other.prices().write(1);
		assertThat(this.survivor.price(1)).isZero();
	}

	@Test
	void killedInstanceClearsAllCachesEvenIfItRestartsAtOnce() {
		commitWithoutEviction();
		// all that the node notices of a kill
		this.other.bean(EventLog.class).close();
		try (Instance restarted = new Instance(this.url, List.of(Prices.class))) {
			Awaiting.until("the survivor has the new price", () -> this.survivor.price(1) == 1);
			Awaiting.until("instances that can't watch are told", () -> restarted.entries().contains("- " + Slots.ALL));
		}
	}

	@Test
	void instanceThatFallsSilentClearsAllCaches() {
		commitWithoutEviction();
		// as after a power cut, its connections stay open
		this.other
			.withoutPolls(() -> Awaiting.until("the survivor has the new price", () -> this.survivor.price(1) == 1));
	}

	@Test
	void orderlyStopClearsNothingAndThenNothingIsWritten() {
		commitWithoutEviction();
		this.other.close();
		awaitChecks();
		assertThat(this.survivor.price(1)).isZero();
		assertThat(this.survivor.bean(JdbcTemplate.class)
			.queryForList(SqlParser.verbatim("select type || ' ' || payload from vc_dqlite_event where type <> ''"),
					String.class))
			.singleElement()
			.asString()
			.matches("stopped .*process \\d+.*, .+:\\d+");
	}

}
