package io.github.dqlite4j.r2dbc;

import java.io.IOException;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.CompletableFuture;

import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.FreePort;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.spi.Connection;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.IsolationLevel;
import io.r2dbc.spi.Option;
import io.r2dbc.spi.R2dbcException;
import io.r2dbc.spi.R2dbcNonTransientException;
import io.r2dbc.spi.R2dbcNonTransientResourceException;
import io.r2dbc.spi.R2dbcRollbackException;
import io.r2dbc.spi.R2dbcTransientResourceException;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.TransactionDefinition;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.Disposable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import static io.github.dqlite4j.r2dbc.Database.all;
import static io.github.dqlite4j.r2dbc.Database.assertFails;
import static io.github.dqlite4j.r2dbc.Database.await;
import static io.github.dqlite4j.r2dbc.Database.query;
import static io.github.dqlite4j.r2dbc.Database.update;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for {@link Transactions}, and for what a pool resets.
 */
class TransactionTests {

	private static final String INSERT = "insert into item default values";

	@AutoClose
	private final Database database = new Database();

	private final Connection connection = this.database.connect();

	@Test
	void attributesEndWithTheirTransaction() throws SQLException {
		await(this.connection.beginTransaction(definition(Map.of(TransactionDefinition.READ_ONLY, true,
				TransactionDefinition.ISOLATION_LEVEL, IsolationLevel.REPEATABLE_READ,
				TransactionDefinition.LOCK_WAIT_TIMEOUT, Duration.ofMillis(7)))));
		assertThat(this.connection.isAutoCommit()).isFalse();
		assertThat(this.connection.getTransactionIsolationLevel()).isEqualTo(IsolationLevel.REPEATABLE_READ);
		assertThat(await(query(this.connection, "pragma busy_timeout"))).isEqualTo(7L);
		assertFails(update(this.connection, INSERT), R2dbcNonTransientException.class, "25006");
		await(this.connection.rollbackTransaction());
		assertThat(this.connection.isAutoCommit()).isTrue();
		assertThat(this.connection.getTransactionIsolationLevel()).isEqualTo(IsolationLevel.READ_COMMITTED);
		assertThat(await(query(this.connection, "pragma busy_timeout"))).isEqualTo(3_600_000L);
		await(update(this.connection, INSERT));
		assertThat(this.database.ids()).containsExactly(1L);
	}

	@Test
	void advisoryLockIsHeldUntilTheCommit() throws SQLException {
		await(this.connection.beginTransaction());
		await(query(this.connection, "select pg_advisory_xact_lock(1)"));
		assertThat(this.database.isLocked()).isTrue();
		await(this.connection.commitTransaction());
		assertThat(this.database.isLocked()).isFalse();
	}

	@Test
	void errorAbortsTheTransactionUpToASavepoint() throws SQLException {
		Connection aborting = this.connection;
		String duplicate = "insert into item (id) values (1)";
		await(Flux.concat(aborting.beginTransaction(), update(aborting, INSERT), aborting.createSavepoint("a")));
		assertThat(catchThrowable(() -> await(update(aborting, duplicate)))).hasMessageContaining("\"item_pkey\"");
		assertFails(update(aborting, INSERT), R2dbcNonTransientException.class, "25P02");
		await(Flux.concat(aborting.rollbackTransactionToSavepoint("a"), aborting.commitTransaction(),
				aborting.beginTransaction(), update(aborting, INSERT)));
		assertFails(update(aborting, duplicate), R2dbcNonTransientException.class, "23505");
		assertFails(aborting.commitTransaction(), R2dbcNonTransientException.class, "25P02");
		assertThat(aborting.isAutoCommit()).isTrue();
		assertThat(this.database.ids()).containsExactly(1L);
	}

	@Test
	void generatedValueIsThatOfItsColumn() {
		await(update(this.connection,
				"create table t (id bigserial unique); insert into t default values; delete from t"));
		assertThat(await(Database.values(
				this.connection.createStatement("insert into t default values").returnGeneratedValues("id").execute())))
			.isEqualTo(2L);
	}

	@Test
	void transactionThatCouldNotBeginRunsNothing() throws SQLException {
		await(Flux.concat(this.connection.setAutoCommit(false), update(this.connection, INSERT),
				this.connection.beginTransaction(definition(Map.of(TransactionDefinition.READ_ONLY, true)))));
		assertFails(update(this.connection, INSERT), R2dbcNonTransientException.class, "25001");
		assertFails(this.connection.commitTransaction(), R2dbcNonTransientException.class, "25001");
		assertThat(this.database.ids()).isEmpty();
		assertThat(this.database.isLocked()).isFalse();
	}

	@Test
	void statementsAndMethodsControlTheSameTransaction() throws SQLException {
		await(update(this.connection, "begin; " + INSERT));
		assertThat(this.connection.isAutoCommit()).isFalse();
		await(Flux.concat(this.connection.rollbackTransaction(), this.connection.beginTransaction(),
				update(this.connection, INSERT), update(this.connection, "commit"), update(this.connection, INSERT),
				this.connection.commitTransaction(), this.connection.rollbackTransaction()));
		assertThat(this.connection.isAutoCommit()).isTrue();
		assertThat(this.database.ids()).containsExactly(2L, 3L);
	}

	@Test
	void secondWriterIsToldThatItCanRepeat() {
		String insert = "insert into item (id) values (7)";
		await(Flux.concat(this.connection.beginTransaction(), update(this.connection, insert)));
		Connection second = this.database.connect();
		await(second.setLockWaitTimeout(Duration.ofMillis(1)));
		assertFails(update(second, insert), R2dbcRollbackException.class, "40001");
	}

	@Test
	void commitInDoubtIsNotTransient() {
		String node = DqliteUrl.parse(this.database.jdbcUrl()).nodes().get(0).toString();
		// after a pause, the driver asks the node first, and nothing is in doubt
		Awaiting.until("a commit is in doubt", () -> {
			Connection behind;
			CompletableFuture<Void> commit;
			// once the proxy is closed, nobody can be asked for the outcome
			try (CuttingProxy proxy = new CuttingProxy(node)) {
				behind = this.database.connect(this.database.url()
					.replace(node, proxy.address())
					.replace("leaderTimeout=4m", "leaderTimeout=1s") + "&allowedNodes=");
				await(Flux.concat(behind.beginTransaction(), update(behind, INSERT)));
				proxy.loseResponses();
				commit = Mono.from(behind.commitTransaction()).toFuture();
				proxy.awaitLoss();
			}
			Throwable failure = catchThrowable(commit::join).getCause();
			assertThat(behind.isAutoCommit()).isTrue();
			boolean inDoubt = ((R2dbcException) failure).getSqlState().equals("08007");
			assertThat(failure)
				.isInstanceOf(inDoubt ? R2dbcNonTransientResourceException.class : R2dbcRollbackException.class);
			return inDoubt;
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void rollbackWhoseAnswerIsLostEndsTheTransaction(boolean asStatement) throws Exception {
		String node = DqliteUrl.parse(this.database.jdbcUrl()).nodes().get(0).toString();
		try (CuttingProxy proxy = new CuttingProxy(node)) {
			Connection behind = this.database
				.connect(this.database.url().replace(node, proxy.address()) + "&replay=false&allowedNodes=");
			await(Flux.concat(behind.beginTransaction(), update(behind, INSERT)));
			proxy.loseResponses();
			CompletableFuture<Void> rollback = Flux
				.from(asStatement ? Flux.from(update(behind, "rollback")).then() : behind.rollbackTransaction())
				.then()
				.toFuture();
			proxy.awaitLoss();
			proxy.heal();
			await(Mono.fromFuture(rollback));
			assertThat(behind.isAutoCommit()).isTrue();
			await(update(behind, INSERT));
			assertThat(this.database.ids()).containsExactly(2L);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void writesOfTheNextBorrowerAreCommittedAfterAFailedRollback(boolean begins) throws Exception {
		String node = DqliteUrl.parse(this.database.jdbcUrl()).nodes().get(0).toString();
		try (CuttingProxy proxy = new CuttingProxy(node)) {
			ConnectionPool pool = (ConnectionPool) ConnectionFactories
				.get(this.database.url().replace("r2dbc:", "r2dbc:pool:").replace(node, proxy.address())
						+ "&replay=false&allowedNodes=&initialSize=1&maxSize=1");
			try {
				Connection first = await(pool.create());
				await(Flux.concat(begins ? first.beginTransaction() : first.setAutoCommit(false),
						update(first, INSERT)));
				proxy.loseResponses();
				CompletableFuture<Void> returned = Mono.from(first.close()).toFuture();
				proxy.awaitLoss();
				proxy.heal();
				returned.join();
				Connection second = await(pool.create());
				assertThat(second.isAutoCommit()).isTrue();
				await(Flux.concat(update(second, "insert into item (id) values (7)"), second.close()));
				assertThat(this.database.ids()).containsExactly(7L);
			}
			finally {
				pool.dispose();
			}
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void lossThatACancelledStatementHasMetFailsOnlyACommit(boolean commits) throws Exception {
		String node = DqliteUrl.parse(this.database.jdbcUrl()).nodes().get(0).toString();
		try (CuttingProxy proxy = new CuttingProxy(node)) {
			Connection behind = this.database
				.connect(this.database.url().replace(node, proxy.address()) + "&replay=false&allowedNodes=");
			await(Flux.concat(behind.beginTransaction(), update(behind, INSERT)));
			proxy.loseResponses();
			Disposable cancelled = update(behind, INSERT).subscribe();
			proxy.awaitLoss();
			cancelled.dispose();
			proxy.close();
			if (commits) {
				assertThatExceptionOfType(R2dbcException.class).isThrownBy(() -> await(behind.commitTransaction()));
			}
			else {
				await(behind.rollbackTransaction());
			}
			assertThat(behind.isAutoCommit()).isTrue();
			assertThat(this.database.ids()).isEmpty();
		}
	}

	@Test
	void timedOutWaitForARowNamesItsTableAndHolder() {
		String url = this.database.url() + "&applicationName=";
		Connection holder = this.database.connect(url + "holder");
		Connection waiter = this.database.connect(url + "waiter");
		String insert = "insert into item (id) values (7)";
		await(Flux.concat(holder.beginTransaction(), update(holder, insert),
				waiter.setLockWaitTimeout(Duration.ofMillis(50))));
		assertThatExceptionOfType(R2dbcRollbackException.class).isThrownBy(() -> await(update(waiter, insert)))
			.withMessageMatching("(?s).*waited \\d+ ms for a row of item, which connection \\d+ \\(holder, .*")
			.withMessageNotContaining("database is locked")
			.matches((ex) -> "40001".equals(ex.getSqlState()));
	}

	@Test
	void missingLeaderIsTransient() throws IOException {
		assertFails(ConnectionFactories.get("r2dbc:dqlite://" + FreePort.address() + "/app?leaderTimeout=1ms").create(),
				R2dbcTransientResourceException.class, "08001");
	}

	@Test
	void poolUndoesWhatABorrowerHasLeft() throws SQLException {
		ConnectionPool pool = (ConnectionPool) ConnectionFactories
			.get(this.database.url().replace("r2dbc:", "r2dbc:pool:") + "&initialSize=1&maxSize=1");
		try {
			Connection first = await(pool.create());
			await(Flux.concat(first.setTransactionIsolationLevel(IsolationLevel.SERIALIZABLE),
					first.setLockWaitTimeout(Duration.ofSeconds(9)), first.setAutoCommit(false),
					update(first, INSERT)));
			Result unread = await(first.createStatement(Database.ENDLESS_ROWS).execute());
			await(first.close());
			assertFails(unread.getRowsUpdated(), R2dbcNonTransientException.class, "24000");
			Connection second = await(pool.create());
			assertThat(second.isAutoCommit()).isTrue();
			assertThat(second.getTransactionIsolationLevel()).isEqualTo(IsolationLevel.READ_COMMITTED);
			assertThat(all(query(second, "pragma busy_timeout"))).containsExactly(3_600_000L);
			await(Flux.concat(update(second, "insert into item (id) values (7)"), second.close()));
			assertThat(this.database.ids()).containsExactly(7L);
		}
		finally {
			pool.dispose();
		}
	}

	static TransactionDefinition definition(Map<Option<?>, Object> attributes) {
		return new TransactionDefinition() {

			@Override
			public <T> T getAttribute(Option<T> option) {
				return option.cast(attributes.get(option));
			}

		};
	}

}
