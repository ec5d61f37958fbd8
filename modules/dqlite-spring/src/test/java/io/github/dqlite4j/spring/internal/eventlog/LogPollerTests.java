package io.github.dqlite4j.spring.internal.eventlog;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link LogPoller} and {@link LogPruner} with short times.
 */
class LogPollerTests implements EventLog.Subscriber {

	private final String url = SharedNode.createDatabase();

	private final ConnectionOptions options = DqliteUrl.parse(this.url);

	private final Queue<String> seen = new ConcurrentLinkedQueue<>();

	private final AtomicInteger polls = new AtomicInteger();

	@AutoClose
	private final LogWriter writer = new LogWriter(this.options, 1, () -> false);

	@Test
	void oldEventsArePrunedToOneRowAndThenNothingIsWritten() throws SQLException {
		try (LogPoller poller = poller(Duration.ofMillis(1));
				Connection connection = DriverManager.getConnection(this.url)) {
			poller.start(Awaiting.DEADLINE);
			List.of("a", "b", "c").forEach((text) -> this.writer.appendAlone("type", text));
			Awaiting.until("one row is left",
					() -> Sql.rows(connection, "select payload from vc_dqlite_event").equals(List.of("c")));
			long version = Sql.number(connection, "pragma data_version");
			awaitPolls(10);
			assertThat(Sql.number(connection, "pragma data_version")).isEqualTo(version);
			assertThat(this.seen).containsExactly("a", "b", "c");
			this.writer.appendAlone("type", "d");
			assertThat(Sql.number(connection, "pragma data_version")).isNotEqualTo(version);
		}
	}

	@Test
	void manySmallEventsArePrunedAndPollingGoesOnWhileThatWaits() throws SQLException {
		this.writer.appendAlone("type", "");
		try (LogPoller poller = poller(LogPruner.RETENTION);
				Connection connection = DriverManager.getConnection(this.url)) {
			Sql.execute(connection,
					"insert into vc_dqlite_event select n, 1, 'type', '' from generate_series(1, 90000) n",
					"begin immediate");
			poller.start(Awaiting.DEADLINE);
			awaitPolls(5);
			Sql.execute(connection, "commit");
			Awaiting.until("the table is pruned", () -> Sql.number(connection,
					"select count(*) from vc_dqlite_event") == LogPruner.MAX_BYTES / 104 + 1);
			assertThat(this.seen).isEmpty();
		}
	}

	@Test
	void lateFirstPollReportsThatEventsMayBeMissed() throws SQLException {
		Sql.execute(this.url, "create table dqlite_unfinished_restore (step int)");
		try (LogPoller poller = poller(LogPruner.RETENTION)) {
			poller.start(Duration.ZERO);
			this.writer.appendAlone("type", "early");
			Sql.execute(this.url, "drop table dqlite_unfinished_restore");
			awaitPolls(1);
			assertThat(this.seen).containsExactly("missed");
		}
	}

	@Test
	void publisherCreatesAMissingTableInItsTransaction() throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url + "?versions=true")) {
			connection.setAutoCommit(false);
			assertThat(this.writer.tryAppend(connection, true, "type", "first")).isTrue();
			connection.commit();
			assertThat(Sql.rows(connection, "select payload from vc_dqlite_event")).containsExactly("first");
			assertThat(Sql.rows(connection, "select * from dolt_status")).isEmpty();
		}
	}

	private LogPoller poller(Duration retention) {
		Cluster cluster = Cluster.shared(this.options);
		return new LogPoller(cluster, 2, List.of(this), new LogPruner(cluster, retention));
	}

	private void awaitPolls(int count) {
		int end = this.polls.get() + count;
		Awaiting.until(count + " polls", () -> this.polls.get() >= end);
	}

	@Override
	public void entry(String type, String text, boolean own) {
		this.seen.add(own ? "own" : text);
	}

	@Override
	public void missed(String reason) {
		this.seen.add("missed");
	}

	@Override
	public void caughtUp(long nanoTime) {
		this.polls.incrementAndGet();
	}

}
