package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CyclicBarrier;
import java.util.concurrent.FutureTask;
import java.util.function.IntSupplier;
import java.util.stream.Stream;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.jdbc.core.JdbcTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/** Caches of several instances give the answers that one instance would give. */
@Timeout(300)
@Tag("slow")
@Tag("boot-4.0")
class CacheConsistencyTests {

	private static final int ROUNDS = 20;

	private static final int CALLERS = 8;

	private static String url;

	private static Instance a;

	private static Instance b;

	private static Instance trusting;

	private static int lastId;

	private final int id = ++lastId;

	@BeforeAll
	static void start() {
		lastId = 0;
		url = Instance.newDatabase();
		// a writer that waits for its own caller outlasts the test
		String patient = url + (url.contains("?") ? "&" : "?") + "busyTimeout=10m";
		a = new Instance(patient, List.of(Prices.class));
		b = new Instance(patient, List.of(Prices.class), "spring.datasource.hikari.maximum-pool-size=1");
		trusting = new Instance(patient, List.of(Prices.class), Instance.TRUSTING);
	}

	/** A pending invalidation would turn the hits of the next test into misses. */
	@AfterEach
	void awaitHits() {
		Awaiting.until("nothing is pending",
				() -> Stream.of(a, b, trusting).allMatch((each) -> each.bean(EventLog.class).catchUp().join()));
	}

	@AfterAll
	static void stop() {
		Stream.of(a, b, trusting).forEach(Instance::close);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void clientThatAlternatesLosesNoUpdate(boolean locking) {
		for (int i = 0; i < 5; i++) {
			for (Instance instance : List.of(a, trusting)) {
				List.of(a, trusting).forEach((each) -> each.catchUp().price(this.id));
				Instance other = (instance == a) ? trusting : a;
				addOne(other, locking);
				addOne(instance, locking);
			}
		}
		assertThat(a.prices().load(this.id, Instance.NOTHING)).isEqualTo(20);
	}

	private void addOne(Instance instance, boolean locking) {
		instance.transaction().executeWithoutResult((status) -> {
			if (locking) {
				instance.bean(JdbcTemplate.class).queryForList("select id from price where id = ? for update", this.id);
			}
			instance.prices().set(this.id, instance.price(this.id) + 1);
		});
	}

	@Test
	void concurrentTransactionsUnderALockLoseNoUpdate() throws Exception {
		List<FutureTask<Integer>> clients = Stream.of(a, trusting, a, trusting).map((instance) -> inThread(() -> {
			for (int i = 0; i < ROUNDS; i++) {
				instance.price(this.id);
				addOne(instance, true);
			}
			return 0;
		})).toList();
		for (FutureTask<Integer> client : clients) {
			client.get();
		}
		assertThat(b.price(this.id)).isEqualTo(4 * ROUNDS);
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "sync", "future", "sync future", "jsr", "loader" })
	void readAfterAWriteOnAnotherInstanceIsFreshAndKept(String how) {
		b.read(how, this.id, Instance.NOTHING);
		int loads = b.prices().loads();
		for (int price = 1; price <= ROUNDS; price++) {
			if (price % 2 == 0) {
				a.prices().raise(this.id);
			}
			else {
				a.prices().set(this.id, price);
			}
			assertThat(b.read(how, this.id, Instance.NOTHING)).isEqualTo(price);
			assertThat(b.read(how, this.id, Instance.NOTHING)).isEqualTo(price);
		}
		assertThat(b.prices().loads()).isEqualTo(loads + ROUNDS);
	}

	@Test
	void hitNeedsNeitherThePoolNorTheWriteLock() throws SQLException {
		b.price(this.id);
		try (Connection only = b.bean(DataSource.class).getConnection()) {
			only.setAutoCommit(false);
			Sql.execute(only, "update price set amount = 7 where id = 200");
			assertThat(b.cache().get(this.id, Integer.class)).isZero();
			assertThat(Instance.elsewhere(() -> b.cache().get(this.id, Integer.class))).isZero();
			only.rollback();
		}
	}

	@Test
	void runningLoadIsNotJoinedAfterAWriteOnAnotherInstance() {
		CompletableFuture<Integer> slow = new CompletableFuture<>();
		b.cache().retrieve(this.id, () -> slow);
		a.prices().raise(this.id);
		CompletableFuture<Integer> later = b.prices().futureOnce(this.id, Instance.NOTHING);
		slow.complete(0);
		assertThat(later.join()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "sync", "sync future" })
	void transactionsThatHaveNotWrittenLoadOnce(String how) throws Exception {
		a.price(this.id);
		b.prices().raise(this.id);
		int loads = a.prices().loads();
		CyclicBarrier together = new CyclicBarrier(CALLERS);
		// no commit can store the value before all have it
		List<FutureTask<Integer>> callers = Stream.generate(() -> inThread(() -> a.transaction().execute((status) -> {
			await(together);
			int price = a.read(how, this.id, Instance.NOTHING);
			await(together);
			return price;
		}))).limit(CALLERS).toList();
		for (FutureTask<Integer> caller : callers) {
			assertThat(caller.get()).isOne();
		}
		assertThat(a.prices().loads()).isEqualTo(loads + 1);
	}

	@Test
	void transactionThatHasReadBeforeAnEvictionSharesNothing() {
		a.transaction().executeWithoutResult((status) -> {
			// as an entity in the persistence context
			int old = a.prices().load(this.id, () -> Instance.elsewhere(() -> b.prices().raise(this.id)));
			a.cache().get(this.id, () -> old);
			assertThat(Instance.elsewhere(() -> a.price(this.id))).isOne();
		});
		assertThat(a.price(this.id)).isOne();
	}

	@Test
	void loaderThatWritesSharesNothing() {
		a.transaction().executeWithoutResult((status) -> {
			a.cache().get(this.id, () -> a.prices().write(this.id));
			assertThat(Instance.elsewhere(() -> a.cache().get(this.id))).isNull();
			status.setRollbackOnly();
		});
	}

	@Test
	void rollbackTakesBackASharedLoad() {
		a.transaction().executeWithoutResult((status) -> {
			// as an entity that was changed, but not flushed
			a.cache().get(this.id, () -> -1);
			status.setRollbackOnly();
		});
		assertThat(a.price(this.id)).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void evictionsOfWorkersDoNotWaitForTheirCallerAndLeaveNoOldValue(boolean inOwnTransaction) {
		int second = ++lastId;
		List<Integer> ids = List.of(this.id, second);
		ids.forEach(b::price);
		a.transaction().executeWithoutResult((status) -> {
			a.bean(JdbcTemplate.class).execute("select 1 for update");
			ids.forEach(a.prices()::write);
			ids.forEach((each) -> CompletableFuture.runAsync(() -> {
				if (inOwnTransaction) {
					a.transaction().executeWithoutResult((own) -> a.prices().forget(each));
				}
				else {
					a.prices().forget(each);
				}
			}).join());
			ids.forEach((each) -> Instance.elsewhere(() -> a.price(each)));
		});
		assertThat(ids).map(b::price).containsOnly(1);
		assertThat(ids).map(a::price).containsOnly(1);
	}

	@Test
	void evictionDoesNotWaitForACallerWithoutSpring() throws SQLException {
		b.price(this.id);
		try (Connection caller = DriverManager.getConnection(url)) {
			caller.setAutoCommit(false);
			Sql.execute(caller, "update price set amount = 1 where id = " + this.id);
			CompletableFuture.runAsync(() -> a.prices().forget(this.id)).join();
			caller.commit();
		}
		Awaiting.until("the other instance is told", () -> b.price(this.id) == 1);
	}

	/**
	 * The eviction can't tell the holder of the write lock from its own caller, and so
	 * does not wait for it.
	 */
	@Test
	void evictionBesideAnUnrelatedWriterLeavesNoOldValue() throws SQLException {
		List<Integer> ids = List.of(this.id, ++lastId);
		ids.forEach(b::price);
		ids.forEach(a.prices()::write);
		try (Connection unrelated = DriverManager.getConnection(url)) {
			Sql.execute(unrelated, "begin immediate");
			for (int each : ids) {
				CompletableFuture.runAsync(() -> a.prices().forget(each)).join();
				assertThat(Instance.elsewhere(() -> b.price(each))).isOne();
			}
			Sql.execute(unrelated, "rollback");
		}
		assertThat(ids).map(b::price).containsOnly(1);
		Awaiting.until("the other instance has hits again", () -> {
			b.price(this.id);
			return b.cache().get(this.id) != null;
		});
	}

	private static FutureTask<Integer> inThread(IntSupplier work) {
		FutureTask<Integer> task = new FutureTask<>(work::getAsInt);
		new Thread(task).start();
		return task;
	}

	private static void await(CyclicBarrier barrier) {
		try {
			barrier.await();
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

}
