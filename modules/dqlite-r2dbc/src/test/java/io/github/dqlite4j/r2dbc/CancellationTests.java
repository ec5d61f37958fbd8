package io.github.dqlite4j.r2dbc;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.R2dbcRollbackException;
import io.r2dbc.spi.R2dbcTimeoutException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.publisher.Sinks;

import static io.github.dqlite4j.r2dbc.Database.all;
import static io.github.dqlite4j.r2dbc.Database.assertFails;
import static io.github.dqlite4j.r2dbc.Database.await;
import static io.github.dqlite4j.r2dbc.Database.query;
import static io.github.dqlite4j.r2dbc.Database.update;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for cancelling at each moment, and for time limits.
 */
@Tag("slow")
class CancellationTests {

	private static final String INSERT = "insert into item default values";

	@AutoClose
	private final Database database = new Database();

	private final Connection connection = this.database.connect();

	@Test
	void runningWriteEndsOnTheNode() {
		Disposable write = update(this.connection, Database.ENDLESS_WRITE).subscribe();
		this.database.awaitLocked();
		write.dispose();
		this.database.awaitUnlocked();
		assertThat(await(update(this.connection, INSERT))).isEqualTo(1);
	}

	@Test
	void arrivingRowsEnd() {
		assertThat(all(query(this.connection, Database.ENDLESS_ROWS).take(2))).containsExactly(1, 2);
		assertThat(await(query(this.connection, "select 9"))).isEqualTo(9);
	}

	@Test
	void waitForMoreRowsEnds() {
		Sinks.Empty<Void> first = Sinks.empty();
		// the node sends the first rows, and then searches for ever
		Disposable rows = Flux
			.from(this.connection.createStatement(Database.NUMBERS + "select zeroblob(200000) from n where i < 4")
				.execute())
			.concatMap((result) -> result.map((row) -> first.tryEmitEmpty()))
			.subscribe();
		await(first.asMono());
		rows.dispose();
		assertThat(await(query(this.connection, "select 9"))).isEqualTo(9);
	}

	@Test
	void waitForTheWriteLockEndsAndWritesNothing() throws SQLException {
		Connection holder = this.database.connect();
		await(Flux.concat(holder.beginTransaction(), update(holder, "lock table item"),
				update(holder, "insert into item (id) values (7)")));
		Thread thread = await(query(this.connection, "select 1").map((value) -> Thread.currentThread()));
		Disposable write = update(this.connection, INSERT).subscribe();
		Awaiting.until("the write waits", () -> Arrays.toString(thread.getStackTrace()).contains("AutoCommitWrites"));
		write.dispose();
		await(query(this.connection, "select 1"));
		await(holder.commitTransaction());
		await(update(holder, "insert into item (id) values (1)"));
		assertThat(this.database.ids()).containsExactly(1L, 7L);
	}

	@Test
	void statementThatHasNotBegunNeverRuns() throws SQLException {
		Disposable first = query(this.connection, Database.ENDLESS_QUERY).subscribe();
		update(this.connection, INSERT).subscribe().dispose();
		first.dispose();
		await(query(this.connection, "select 1"));
		assertThat(this.database.ids()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { Database.ENDLESS_QUERY, Database.ENDLESS_ROWS })
	void cancelledTransactionFreesTheWriteLock(String sql) throws SQLException {
		Disposable transaction = transaction(Flux.concat(update(this.connection, INSERT), query(this.connection, sql)))
			.subscribe();
		awaitExecution(sql);
		transaction.dispose();
		await(query(this.connection, "select 1"));
		this.database.awaitUnlocked();
		assertThat(this.database.ids()).isEmpty();
	}

	@Test
	void transactionWhoseStatementWasEndedCanNotCommit() throws SQLException {
		await(Flux.concat(this.connection.beginTransaction(), update(this.connection, INSERT)));
		Disposable query = query(this.connection, Database.ENDLESS_QUERY).subscribe();
		awaitExecution(Database.ENDLESS_QUERY);
		query.dispose();
		this.database.awaitUnlocked();
		assertFails(this.connection.commitTransaction(), R2dbcRollbackException.class, "40001");
		assertThat(this.database.ids()).isEmpty();
	}

	@Test
	void takingSomeOfManyRowsKeepsTheTransaction() throws SQLException {
		await(transaction(Flux.concat(update(this.connection, INSERT),
				query(this.connection, Database.NUMBERS + "select zeroblob(100000) from n limit 20").take(1),
				update(this.connection, INSERT))));
		assertThat(this.database.ids()).containsExactly(1L, 2L);
	}

	@Test
	void commitGoesOn() throws SQLException {
		await(Flux.concat(this.connection.beginTransaction(), update(this.connection, INSERT)));
		Mono.from(this.connection.commitTransaction()).subscribe().dispose();
		await(query(this.connection, "select 1"));
		assertThat(this.database.ids()).containsExactly(1L);
	}

	@Test
	void beginningLeavesNoMomentToCancel() {
		Disposable busy = query(this.connection, Database.ENDLESS_QUERY).subscribe();
		assertThat(Mono.from(this.connection.beginTransaction()).toFuture()).isCompleted();
		busy.dispose();
	}

	@Test
	void connectingEnds() throws IOException {
		try (ServerSocket silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
			silent.setSoTimeout((int) Awaiting.DEADLINE.toMillis());
			List<Thread> before = connectionThreads();
			Disposable connecting = Mono
				.from(ConnectionFactories.get(
						"r2dbc:dqlite://127.0.0.1:" + silent.getLocalPort() + "/app?connectTimeout=1h&leaderTimeout=1h")
					.create())
				.subscribe();
			try (Socket accepted = silent.accept()) {
				connecting.dispose();
				Awaiting.until("the thread has ended", () -> before.containsAll(connectionThreads()));
			}
		}
	}

	@Test
	void statementTimeoutEndsTheStatement() {
		await(this.connection.setStatementTimeout(Duration.ofMillis(20)));
		assertFails(query(this.connection, Database.ENDLESS_QUERY), R2dbcTimeoutException.class, "57014");
		await(this.connection.setStatementTimeout(Duration.ZERO));
		assertThat(await(query(this.connection, "select 9"))).isEqualTo(9);
	}

	@Test
	void closingEndsARunningStatementAndTheThread() {
		Thread thread = await(query(this.connection, "select 1").map((value) -> Thread.currentThread()));
		Mono<Object> running = Mono.fromFuture(query(this.connection, Database.ENDLESS_QUERY).next().toFuture());
		await(this.connection.close());
		assertFails(running, R2dbcTimeoutException.class, "57014");
		Awaiting.until("the thread has ended", () -> !thread.isAlive());
	}

	/**
	 * Each transaction inserts a pair of rows, and is cancelled after a random time.
	 */
	@Test
	void cancellingAtAnyMomentLeavesWholeTransactionsAndNoLock() throws SQLException {
		Random random = new Random(Long.getLong("dqlite.test.seed", 1));
		for (int pair = 0; pair < Integer.getInteger("dqlite.test.repetitions", 100); pair++) {
			String insert = "insert into item (id) values (" + 2 * pair;
			Sinks.Empty<Void> ended = Sinks.empty();
			Mono<Void> end = Mono.from(this.connection.rollbackTransaction())
				.doOnSuccess((none) -> ended.tryEmitEmpty());
			await(this.connection.beginTransaction());
			Disposable transaction = Flux.usingWhen(Mono.just(this.connection),
					(used) -> Flux.concat(update(used, insert + ")"), query(used, "select id from item"),
							update(used, insert + " + 1)"), used.commitTransaction()),
					(used) -> end)
				.subscribe();
			LockSupport.parkNanos(random.nextInt(1 << random.nextInt(10, 24)));
			transaction.dispose();
			await(ended.asMono());
		}
		this.database.awaitUnlocked();
		List<Long> ids = this.database.ids();
		assertThat(ids).allMatch((id) -> ids.contains(id ^ 1));
	}

	private Flux<Object> transaction(Flux<Object> work) {
		return Flux.usingWhen(Mono.from(this.connection.beginTransaction()).thenReturn(this.connection), (used) -> work,
				Connection::commitTransaction, (used, ex) -> used.rollbackTransaction(),
				Connection::rollbackTransaction);
	}

	private void awaitExecution(String sql) {
		Awaiting.until("the node runs the statement", () -> {
			try {
				Sql.execute(this.database.jdbcUrl() + "?busyTimeout=0", "begin immediate", "rollback");
				return false;
			}
			catch (SQLTransactionRollbackException ex) {
				// the message has the last statement of the holder
				return ex.getMessage().contains(sql.substring(0, 20));
			}
		});
	}

	private static List<Thread> connectionThreads() {
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> thread.getName().startsWith("dqlite-r2dbc"))
			.toList();
	}

}
