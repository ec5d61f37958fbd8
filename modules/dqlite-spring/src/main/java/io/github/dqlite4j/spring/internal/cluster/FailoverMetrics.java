package io.github.dqlite4j.spring.internal.cluster;

import java.util.Locale;

import io.github.dqlite4j.client.internal.FailoverCounts;
import io.github.dqlite4j.client.internal.FailoverCounts.CommitOutcome;
import io.github.dqlite4j.client.internal.FailoverCounts.Refusal;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.MeterRegistry;
import io.micrometer.core.instrument.binder.MeterBinder;

/**
 * Metrics of the commits and transactions of this JVM that lost their leader or their
 * connection.
 */
public final class FailoverMetrics implements MeterBinder {

	@Override
	public void bindTo(MeterRegistry registry) {
		FailoverCounts total = FailoverCounts.total();
		for (CommitOutcome outcome : CommitOutcome.values()) {
			FunctionCounter.builder("dqlite.failover.commits", total, (counts) -> counts.commits(outcome))
				.description("Number of commits whose answer was lost, by what became of them")
				.tag("outcome", outcome.name().toLowerCase(Locale.ROOT))
				.register(registry);
		}
		FunctionCounter.builder("dqlite.failover.replays", total, FailoverCounts::replays)
			.description("Number of transactions that continued on a new session")
			.register(registry);
		for (Refusal reason : Refusal.values()) {
			FunctionCounter.builder("dqlite.failover.replays.refused", total, (counts) -> counts.refusals(reason))
				.description("Number of transactions that could not continue on a new session, by reason")
				.tag("reason", reason.name().toLowerCase(Locale.ROOT))
				.register(registry);
		}
	}

}
