package io.github.dqlite4j.r2dbc;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.AppenderBase;
import io.github.dqlite4j.r2dbc.internal.LockHolders;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.PausedWork;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import io.r2dbc.spi.R2dbcException;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.dao.PessimisticLockingFailureException;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static io.github.dqlite4j.r2dbc.Database.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Tests for Spring's reactive transactions with row locks.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class ReactiveRowLockTests {

	@AutoClose
	private final Database database = new Database();

	private final ConnectionFactory factory = ConnectionFactories.get(this.database.url());

	@Test
	void writersOfOtherRowsAndInnerTransactionsDoNotWait() throws SQLException {
		try (PausedWork paused = pausingBetween(insert(1), insert(2))) {
			await(inNew(insert(3).then(inNew(insert(4))).then(insert(5))));
			assertThat(this.database.ids()).containsExactly(3L, 4L, 5L);
			paused.finish();
		}
		assertThat(this.database.ids()).containsExactly(1L, 2L, 3L, 4L, 5L);
	}

	@Test
	void innerTransactionThatNeedsAnOuterRowIsRefused() {
		assertThatException().isThrownBy(() -> await(inNew(insert(1).then(inNew(insert(1))))))
			.withMessageContaining("REQUIRES_NEW");
	}

	@Test
	void deadlockFailsOneWithSpringsException() throws SQLException {
		try (PausedWork first = pausingBetween(insert(1), insert(2));
				PausedWork second = pausingBetween(insert(2), insert(1))) {
			List<CompletableFuture<Void>> ends = List.of(first.resume(), second.resume());
			assertThat(ends.stream().map((end) -> catchThrowable(end::join)).filter(Objects::nonNull)).singleElement()
				.extracting(Throwable::getCause)
				.isInstanceOf(PessimisticLockingFailureException.class);
		}
		assertThat(this.database.ids()).containsExactly(1L, 2L);
	}

	@Test
	void workersSkipEachOthersRows() throws SQLException {
		await(insert(1).then(insert(2)).then(insert(3)));
		String next = "select id from item order by id limit 1 for update skip locked";
		try (PausedWork first = pausingBetween(run(next), run("delete from item where id = 1"));
				PausedWork second = pausingBetween(run(next), run("delete from item where id = 2"))) {
			await(inNew(run("delete from item where id = (" + next + ")")));
			assertThat(this.database.ids()).containsExactly(1L, 2L);
			first.finish();
			second.finish();
		}
		assertThat(this.database.ids()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "nowait", "wait 0.02" })
	void lockThatIsNotAvailableFailsWithSpringsException(String clause) {
		await(insert(1));
		try (PausedWork holder = pausingBetween(run("select id from item for share"), Mono.empty())) {
			await(inNew(run("select id from item for share")));
			assertThatExceptionOfType(PessimisticLockingFailureException.class)
				.isThrownBy(() -> await(inNew(run("select id from item for update " + clause))))
				.havingCause()
				.isInstanceOfSatisfying(R2dbcException.class, (ex) -> assertThat(ex.getSqlState()).isEqualTo("55P03"));
			holder.finish();
		}
	}

	@Test
	void advisoryLocksGoByTheirKey() throws SQLException {
		try (PausedWork holder = pausingBetween(insert(1).then(run("select pg_advisory_xact_lock(1)")), insert(3))) {
			await(inNew(insert(2).then(run("select pg_advisory_xact_lock(2)"))));
			assertThat(this.database.ids()).containsExactly(2L);
			holder.finish();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "insert into line (n) select id from item", "set constraints all deferred",
			"do $$ begin insert into item (id) values (9); end $$",
			"create temp table stage (n int); create index on stage (n); truncate stage; drop table stage" })
	void statementThatDefinesNothingPassesAnOpenWriter(String sql) throws SQLException {
		await(run("create sequence numbers")
			.then(run("create table line (id bigint default nextval('numbers'), n int)")));
		try (PausedWork paused = pausingBetween(insert(1), run(sql.replace('9', '8')))) {
			await(inNew(insert(2).then(run(sql))));
			paused.finish();
		}
		assertThat(this.database.ids()).startsWith(1L, 2L);
	}

	@Test
	void foldedKeyOfAnOpenWriterIsTaken() {
		await(run("create table person (name text)").then(run("create unique index on person (lower(name))")));
		assertThatException()
			.isThrownBy(() -> await(
					inNew(run("insert into person values ('É')").then(inNew(run("insert into person values ('é')"))))))
			.withMessageContaining("REQUIRES_NEW");
	}

	@Test
	void viewAndTriggerLockTheirRows() throws SQLException {
		await(insert(1).then(insert(2))
			.then(insert(3))
			.then(run("create view next_item as select id from item order by id limit 1 for update skip locked"))
			.then(run("create table uses (item int)"))
			.then(run(
					"create trigger hold before insert on uses begin select 1 from item where id = new.item for update; end")));
		try (PausedWork first = pausingBetween(run("select id from next_item"), Mono.empty());
				PausedWork second = pausingBetween(run("insert into uses values (2)"), Mono.empty())) {
			await(inNew(run("delete from item where id = (select id from next_item)")));
			assertThat(this.database.ids()).containsExactly(1L, 2L);
			first.finish();
			second.finish();
		}
	}

	@Test
	void holderOfRowsIsKnownToTheStarter() {
		LockHolders holders = (LockHolders) this.factory;
		Mono<List<Boolean>> answers = Mono.deferContextual((subscriber) -> Mono
			.just(List.of(holders.holdsWriteLock(subscriber), holders.holdsWholeLock(subscriber))));
		List<Boolean> afterWrite = await(inNew(insert(1).then(answers)));
		assertThat(afterWrite).containsExactly(true, false);
	}

	@Test
	void pauseIsLoggedWithTheLastStatement() {
		Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.sql.lock");
		List<String> lines = new CopyOnWriteArrayList<>();
		AppenderBase<ILoggingEvent> appender = new AppenderBase<>() {

			@Override
			protected void append(ILoggingEvent event) {
				lines.add(event.getFormattedMessage());
			}

		};
		appender.start();
		logger.addAppender(appender);
		Mono<Void> update = DatabaseClient.create(this.factory).sql("update item set id = id").then();
		await(insert(1));
		try (PausedWork paused = pausingBetween(update, Mono.empty())) {
			CompletableFuture<Void> waiter = inNew(update).toFuture();
			Awaiting.until("the pause is logged", () -> lines.stream()
				.anyMatch((line) -> line.matches(".*'dqlite-r2dbc-\\d+' pauses after a write.*update item.*")));
			paused.finish();
			waiter.join();
		}
		finally {
			logger.detachAppender(appender);
		}
	}

	private PausedWork pausingBetween(Mono<Void> before, Mono<Void> after) {
		return PausedWork.start((pause) -> await(
				inNew(before.then(Mono.fromRunnable(pause).subscribeOn(Schedulers.boundedElastic())).then(after))));
	}

	private <T> Mono<T> inNew(Mono<T> work) {
		return TransactionalOperator
			.create(new R2dbcTransactionManager(this.factory),
					new DefaultTransactionDefinition(TransactionDefinition.PROPAGATION_REQUIRES_NEW))
			.transactional(work);
	}

	private Mono<Void> insert(int id) {
		return run("insert into item (id) values (" + id + ")");
	}

	private Mono<Void> run(String sql) {
		return DatabaseClient.create(this.factory).sql(sql).then();
	}

}
