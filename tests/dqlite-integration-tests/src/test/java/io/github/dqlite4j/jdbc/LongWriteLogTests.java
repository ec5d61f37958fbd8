package io.github.dqlite4j.jdbc;

import java.lang.reflect.Field;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.dqlite4j.client.internal.LongWriteLog;
import io.github.dqlite4j.jdbc.internal.session.SessionHolder;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the log of statements that hold the write lock for long.
 */
@Tag("slow")
class LongWriteLogTests {

	private static final String ENDLESS = "INSERT INTO t WITH RECURSIVE c (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c)"
			+ " SELECT 'literal' FROM c WHERE n = -length(?)";

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.sql.lock");

	private final BlockingQueue<String> lines = new LinkedBlockingQueue<>();

	private final AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

		@Override
		protected void append(ILoggingEvent event) {
			// a holder that pauses is the subject of PauseLogTests
			if (!event.getMessage().contains("pauses after a write")) {
				LongWriteLogTests.this.lines.add(event.getFormattedMessage());
			}
		}

	};

	@BeforeEach
	void listen() throws SQLException {
		Sql.execute(node.connect(), "CREATE TABLE t (v text)");
		this.appender.start();
		this.logger.addAppender(this.appender);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.appender);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void namesTheHolderAtGrowingIntervalsAndAtItsEnd(boolean autoCommit) throws Exception {
		Connection connection = node.connect("?busyTimeout=1s");
		connection.setAutoCommit(autoCommit);
		PreparedStatement statement = connection.prepareStatement(ENDLESS);
		statement.setString(1, "parameter");
		FutureTask<Integer> write = new FutureTask<>(statement::executeUpdate);
		new Thread(write).start();
		String first = next();
		String second = next();
		statement.cancel();
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(write::get);
		String last = List.copyOf(this.lines).get(this.lines.size() - 1);
		assertThat(first).startsWith("A statement has held the write lock for ");
		assertThat(seconds(second)).isGreaterThanOrEqualTo(2 * seconds(first)).isPositive();
		assertThat(last).startsWith("A statement has failed after holding the write lock for ");
		assertThat(List.of(first, second, last)).allSatisfy(
				(line) -> assertThat(line).contains(": INSERT INTO t WITH").doesNotContain("literal", "parameter"));
	}

	@Test
	void saysNothingOfAStatementThatOnlyWaits() throws SQLException {
		Connection holder = node.connect("?busyTimeout=2s");
		holder.setAutoCommit(false);
		Sql.execute(holder, "SELECT 1 FOR UPDATE", "INSERT INTO t VALUES ('a')");
		Connection waiter = node.connect("?busyTimeout=1s");
		Sql.execute(waiter, "PRAGMA busy_timeout = 2000");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(waiter, "DELETE FROM t"))
			.withMessageContaining("locked");
		holder.commit();
		assertThat(this.lines).isEmpty();
	}

	/**
	 * No commit is slow on every machine, so this plays the commit and the watchdog.
	 */
	@Test
	void namesTheLongestStatementOfItsOwnTransactionWithACommit() throws Exception {
		String count = "WITH RECURSIVE c (n) AS (SELECT 1 UNION ALL SELECT n + 1 FROM c WHERE n < %d) SELECT count(*) FROM c";
		Connection connection = node.connect("?busyTimeout=1s");
		connection.setAutoCommit(false);
		Sql.execute(connection, "DELETE FROM t WHERE 0 < (" + count.formatted(3_000_000) + ")");
		connection.rollback();
		Sql.execute(connection, "DELETE FROM t", "INSERT INTO t " + count.formatted(1_000_000), "UPDATE t SET v = 'a'");
		this.lines.clear();
		Field sessions = DqliteConnection.class.getDeclaredField("sessions");
		sessions.setAccessible(true);
		LongWriteLog log = ((SessionHolder) sessions.get(connection)).longWrites();
		LongWriteLog.Write commit = Objects.requireNonNull(log.beginCommit());
		Awaiting.until("the commit is due", () -> log.due(System.nanoTime()) != null);
		commit.holds(Duration.ofMinutes(1));
		commit.end(true);
		assertThat(this.lines).hasSize(2)
			.allSatisfy((line) -> assertThat(line)
				.contains(": COMMIT of a transaction whose longest statement was: INSERT INTO t WITH")
				.doesNotContain("1000000"));
	}

	private String next() throws InterruptedException {
		return String.valueOf(this.lines.poll(1, TimeUnit.MINUTES));
	}

	private static int seconds(String line) {
		return Integer.parseInt(line.replaceFirst(".*? for (\\d+) s.*", "$1"));
	}

}
