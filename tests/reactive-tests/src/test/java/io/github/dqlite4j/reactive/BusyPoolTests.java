package io.github.dqlite4j.reactive;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.jdbc.DqliteConnection;
import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.r2dbc.DqliteR2dbcAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.r2dbc.pool.ConnectionPool;
import io.r2dbc.pool.PoolMetrics;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.reactive.TransactionSynchronization;
import org.springframework.transaction.reactive.TransactionSynchronizationManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests that subscribers can nest transactions while others fill Boot's pool. The busy
 * timeout is longer than the test, so it can't resolve a deadlock.
 */
@Tag("slow")
@Tag("boot-4.0")
class BusyPoolTests {

	private static final int WRITERS = 50;

	private final String url = SharedNode.createDatabase();

	@ParameterizedTest
	@CsvSource({ "r2dbc:, row-locks=false", "r2dbc:pool:, versions.enabled=false", "r2dbc:, versions.enabled=true" })
	void holderOfTheLockDoesNotWaitForThePool(String scheme, String setting) throws SQLException {
		Sql.execute(this.url, "create table note (id bigserial primary key, text text)");
		runner(scheme).withPropertyValues("spring.datasource.dqlite." + setting).run((context) -> {
			ConnectionPool pool = context.getBean(ConnectionPool.class);
			Flux.range(0, WRITERS).flatMap((i) -> write(pool)).blockLast(Duration.ofMinutes(4));
			assertThat(Sql.rows(this.url, "select text from note group by text having count(*) = " + WRITERS))
				.containsExactlyInAnyOrder("outer", "second", "third", "alone");
			assertThat(pool.getMetrics().orElseThrow().allocatedSize()).isEqualTo(10);
			context.close();
			assertThat(pool.isDisposed()).isTrue();
		});
	}

	/**
	 * The first two subscribers wait until they have filled the pool.
	 */
	@ParameterizedTest
	@CsvSource({ "false, 2", "false, 12", "true, 2", "true, 12" })
	void subscribersWithoutTheLockDoNotWaitForThePool(boolean afterCommit, int depth) throws SQLException {
		Sql.execute(this.url, "create table note (text text)");
		smallPool("9m").run((context) -> {
			ConnectionPool pool = context.getBean(ConnectionPool.class);
			CompletableFuture<Void> full = new CompletableFuture<>();
			AtomicInteger begun = new AtomicInteger();
			Mono<Void> meet = Mono.defer(() -> {
				if (begun.incrementAndGet() == 2) {
					full.complete(null);
				}
				return Mono.fromFuture(full, true);
			});
			Mono<Void> work = insert(pool, "innermost");
			for (int level = 1; level < depth; level++) {
				Mono<Void> inner = within(pool, Propagation.REQUIRES_NEW, work);
				work = afterCommit ? insert(pool, "outer").then(afterCommit(inner)) : inner;
			}
			Mono<Void> request = within(pool, Propagation.REQUIRED, meet.then(work));
			Flux.range(0, 6).flatMap((i) -> request).blockLast(Duration.ofMinutes(4));
			assertThat(Sql.number(this.url, "select count(*) from note")).isEqualTo(afterCommit ? 6 * depth : 6);
		});
	}

	/**
	 * The reads queue for the pool behind 25 writers, which all wait for the lock.
	 */
	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void readsGoOnWhileWritersAreBlocked(boolean inTransactions) throws SQLException {
		Sql.execute(this.url, "create table note (text text)");
		runner("r2dbc:").run((context) -> {
			ConnectionPool pool = context.getBean(ConnectionPool.class);
			Mono<Void> write = inTransactions ? within(pool, Propagation.REQUIRED, insert(pool, "blocked"))
					: insert(pool, "blocked");
			Mono<Void> query = DatabaseClient.create(pool).sql("select * from note").then();
			Mono<Void> read = inTransactions ? within(pool, Propagation.REQUIRED, query) : query;
			CompletableFuture<Void> writes;
			try (Connection holder = DriverManager.getConnection(this.url)) {
				holder.setClientInfo(DqliteConnection.MAY_IDLE, "true");
				holder.setAutoCommit(false);
				Sql.execute(holder, "select 1 for update", "insert into note values ('holder')");
				writes = Flux.range(0, 25).flatMap((i) -> write).then().toFuture();
				read.repeat(40).blockLast(Duration.ofMinutes(2));
				assertThat(writes).isNotDone();
				holder.commit();
			}
			writes.get(2, TimeUnit.MINUTES);
			assertThat(Sql.number(this.url, "select count(*) from note")).isEqualTo(26);
			PoolMetrics metrics = pool.getMetrics().orElseThrow();
			Awaiting.until("the pool has all connections back",
					() -> metrics.acquiredSize() == 0 && metrics.pendingAcquireSize() == 0);
		});
	}

	@Test
	void subscriberPastTheBoundIsToldWhy() {
		smallPool("2s").withPropertyValues("spring.r2dbc.pool.acquire-retry=0").run((context) -> {
			ConnectionPool pool = context.getBean(ConnectionPool.class);
			Mono<Void> deepest = Mono.empty();
			for (int level = 0; level < 15; level++) {
				deepest = within(pool, Propagation.REQUIRES_NEW, deepest);
			}
			assertThatException().isThrownBy(within(pool, Propagation.REQUIRED, deepest)::block)
				.havingCause()
				.withMessageContainingAll("The spare pool of connectionFactory is exhausted", "holds 14");
			deepest.block();
		});
	}

	@Test
	void connectionThatWasReturnedNoLongerCounts() {
		smallPool("9m").run((context) -> {
			ConnectionPool pool = context.getBean(ConnectionPool.class);
			List<Integer> acquired = new ArrayList<>();
			Mono<Void> transaction = within(pool, Propagation.REQUIRED,
					Mono.fromRunnable(() -> acquired.add(pool.getMetrics().orElseThrow().acquiredSize())));
			within(pool, Propagation.SUPPORTS, transaction.then(transaction)).block();
			assertThat(acquired).hasSize(2).doesNotContain(0);
		});
	}

	private ApplicationContextRunner smallPool(String wait) {
		return runner("r2dbc:").withPropertyValues("spring.r2dbc.pool.initial-size=0", "spring.r2dbc.pool.max-size=2",
				"spring.r2dbc.pool.max-acquire-time=" + wait);
	}

	private ApplicationContextRunner runner(String scheme) {
		return new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DqliteR2dbcAutoConfiguration.class,
							R2dbcAutoConfiguration.class, DqliteVersionsAutoConfiguration.class))
			.withPropertyValues("spring.r2dbc.url=" + this.url.replace("jdbc:", scheme),
					"spring.datasource.dqlite.busy-timeout=9m");
	}

	private static Mono<Void> afterCommit(Mono<Void> work) {
		TransactionSynchronization callback = new TransactionSynchronization() {

			@Override
			public Mono<Void> afterCommit() {
				return work;
			}

		};
		return TransactionSynchronizationManager.forCurrentTransaction()
			.doOnNext((manager) -> manager.registerSynchronization(callback))
			.then();
	}

	private static Mono<Void> write(ConnectionPool pool) {
		Mono<Void> third = within(pool, Propagation.REQUIRES_NEW, insert(pool, "third"));
		Mono<Void> second = within(pool, Propagation.REQUIRES_NEW, insert(pool, "second").then(third));
		Mono<Void> alone = within(pool, Propagation.NOT_SUPPORTED, insert(pool, "alone"));
		return within(pool, Propagation.REQUIRED, insert(pool, "outer").then(second).then(alone));
	}

	private static Mono<Void> insert(ConnectionPool pool, String text) {
		return DatabaseClient.create(pool).sql("insert into note (text) values (:text)").bind("text", text).then();
	}

	private static Mono<Void> within(ConnectionPool pool, Propagation propagation, Mono<Void> work) {
		return TransactionalOperator
			.create(new R2dbcTransactionManager(pool), new DefaultTransactionDefinition(propagation.value()))
			.transactional(work);
	}

}
