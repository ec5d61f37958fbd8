package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;

import javax.sql.DataSource;

import io.github.dqlite4j.spring.internal.cache.Callers;
import io.github.dqlite4j.spring.internal.cache.ClusterCaches;
import io.github.dqlite4j.spring.internal.cache.InvalidationLog;
import io.github.dqlite4j.spring.internal.cache.Slots;
import io.github.dqlite4j.spring.internal.eventlog.EventLog;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.boot.test.system.CapturedOutput;
import org.springframework.boot.test.system.OutputCaptureExtension;
import org.springframework.cache.CacheManager;
import org.springframework.dao.DataAccessException;
import org.springframework.jdbc.support.JdbcTransactionManager;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/** Two instances with Caffeine on one database. */
@Timeout(300)
class CacheInvalidationTests {

	private static String url;

	private static Instance a;

	private static Instance b;

	private static int lastId;

	private final int id = ++lastId;

	@BeforeAll
	static void start() {
		lastId = 0;
		url = Instance.newDatabase();
		a = new Instance(url, List.of(Prices.class));
		b = new Instance(url, List.of(Prices.class));
	}

	@AfterAll
	static void stop() {
		a.close();
		b.close();
	}

	private int read(Instance instance, String how, Runnable then) {
		return instance.read(how, this.id, then);
	}

	private void change(String how) {
		switch (how) {
			case "put" -> a.prices().raiseAndPut(this.id);
			case "clear" -> a.prices().raiseAndClear(this.id);
			case "jsr" -> a.prices().standardRaise(this.id);
			case "miss and put" -> a.transaction().executeWithoutResult((status) -> {
				assertThat(a.cache().get(this.id)).isNull();
				a.cache().put(this.id, a.prices().write(this.id));
			});
			case "putIfAbsent" -> a.cache().putIfAbsent(this.id, a.prices().write(this.id));
			case "no transaction" -> a.prices().raiseWithoutTransaction(this.id, Instance.NOTHING);
			case "reset" -> {
				a.prices().write(this.id);
				a.bean(CacheManager.class).resetCaches();
			}
			case "read-only" -> {
				a.prices().write(this.id);
				readOnly(a).executeWithoutResult((status) -> a.cache().evict(this.id));
			}
			case "suspended" -> a.transaction().executeWithoutResult((status) -> {
				a.prices().write(200);
				inner(TransactionDefinition.PROPAGATION_NOT_SUPPORTED)
					.executeWithoutResult((none) -> change("no transaction"));
			});
			case "beforeCompletion", "afterCommit", "afterCompletion" ->
				a.transaction().executeWithoutResult((status) -> {
					a.prices().write(this.id);
					TransactionSynchronizationManager
						.registerSynchronization(new InPhase(how, () -> a.cache().evict(this.id)));
				});
			default -> a.prices().raise(this.id);
		}
	}

	private static TransactionTemplate readOnly(Instance instance) {
		TransactionTemplate template = instance.transaction();
		template.setReadOnly(true);
		return template;
	}

	private static TransactionTemplate inner(int propagation) {
		TransactionTemplate template = a.transaction();
		template.setPropagationBehavior(propagation);
		return template;
	}

	private long entries() {
		String slot = " " + Slots.of("prices", this.id).key();
		return a.entries().stream().filter((entry) -> entry.endsWith(slot)).count();
	}

	@ParameterizedTest
	@ValueSource(strings = { "evict", "put", "clear", "jsr", "miss and put", "putIfAbsent", "no transaction", "reset",
			"read-only", "suspended", "beforeCompletion", "afterCommit", "afterCompletion" })
	void changeReachesTheOtherInstance(String how) {
		b.catchUp().price(this.id);
		assertThat(b.cache().get(this.id, Integer.class)).isZero();
		change(how);
		assertThat(a.price(this.id)).isOne();
		assertThat(b.catchUp().price(this.id)).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "put", "miss and put", "putIfAbsent", "no transaction" })
	void putKeepsItsValueAndOtherKeys(String how) {
		b.catchUp().price(199);
		change(how);
		assertThat(a.catchUp().cache().get(this.id, Integer.class)).isOne();
		assertThat(b.catchUp().cache().get(199)).isNotNull();
		assertThat(entries()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "sync", "future", "sync future", "jsr", "loader" })
	void fillWritesNothing(String how) {
		int loads = a.prices().loads() + b.prices().loads();
		for (Instance instance : List.of(a, b, a, b)) {
			read(instance, how, Instance.NOTHING);
		}
		assertThat(a.prices().loads() + b.prices().loads()).isEqualTo(loads + 2);
		assertThat(entries()).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "sync", "future", "sync future", "jsr", "loader" })
	void loadFromBeforeAnEvictionIsNotKept(String how) {
		for (Instance reader : List.of(a, b)) {
			int old = read(reader, how, () -> {
				Instance.elsewhere(() -> a.prices().raise(this.id));
				reader.catchUp();
			});
			assertThat(read(reader, how, Instance.NOTHING)).isEqualTo(old + 1);
		}
	}

	@Test
	void loadByHandFromBeforeAnEvictionIsNotKept() {
		assertThat(b.cache().get(this.id)).isNull();
		change("evict");
		Instance.elsewhere(() -> b.catchUp().cache().putIfAbsent(this.id, 0));
		b.cache().put(this.id, 0);
		assertThat(b.price(this.id)).isOne();
	}

	@Test
	void runningLoadIsSharedUntilAnEviction() {
		CompletableFuture<Integer> slow = new CompletableFuture<>();
		a.cache().retrieve(this.id, () -> slow);
		CompletableFuture<Integer> joined = a.cache().retrieve(this.id, () -> CompletableFuture.completedFuture(-1));
		change("evict");
		assertThat(read(a, "sync future", Instance.NOTHING)).isOne();
		slow.complete(0);
		assertThat(joined).isCompletedWithValue(0);
		assertThat(a.price(this.id)).isOne();
	}

	@Test
	void synchronizedCallersLoadOnce() throws InterruptedException {
		int loads = a.prices().loads();
		Thread second = new Thread(() -> read(a, "sync", Instance.NOTHING));
		read(a, "sync", () -> {
			second.start();
			Awaiting.until("the second caller waits",
					() -> second.getState() == Thread.State.WAITING || !second.isAlive());
		});
		second.join();
		assertThat(a.prices().loads()).isEqualTo(loads + 1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void loadFromAnOlderSnapshotIsNotKept(boolean managerIsBean) {
		TransactionTemplate transaction = readOnly(b);
		if (!managerIsBean) {
			transaction.setTransactionManager(new JdbcTransactionManager(b.bean(DataSource.class)));
		}
		transaction.executeWithoutResult((status) -> {
			b.prices().load(this.id, () -> Instance.elsewhere(() -> a.prices().raise(this.id)));
			assertThat(b.catchUp().price(this.id)).isZero();
		});
		assertThat(b.price(this.id)).isOne();
	}

	@Test
	void valueFromEarlierInARequestWithAnOpenEntityManagerIsNotKept() {
		Callers callers = b.bean(ClusterCaches.class).callers();
		callers.beginRequest();
		TransactionSynchronizationManager.bindResource(this, "entity manager");
		change("evict");
		b.catchUp().cache().get(this.id, () -> 0);
		TransactionSynchronizationManager.unbindResource(this);
		callers.endRequest();
		assertThat(b.price(this.id)).isOne();
	}

	@Test
	void slowerOfTwoPutsDoesNotWin() {
		a.prices().raiseWithoutTransaction(this.id, () -> {
			b.prices().raiseAndPut(this.id);
			a.catchUp();
		});
		assertThat(List.of(a.catchUp().price(this.id), b.catchUp().price(this.id))).containsOnly(2);
		a.withoutPolls(() -> a.prices().raiseWithoutTransaction(this.id, () -> b.prices().raiseAndPut(this.id)));
		assertThat(List.of(a.catchUp().price(this.id), b.catchUp().price(this.id))).containsOnly(4);
	}

	@ParameterizedTest
	@ValueSource(strings = { "evict", "put" })
	void onlyTheTransactionSeesItsChanges(String how) {
		a.transaction().executeWithoutResult((status) -> {
			change(how);
			assertThat(Instance.elsewhere(() -> a.price(this.id))).isZero();
			assertThat(a.price(this.id)).isOne();
			assertThat(Instance.elsewhere(() -> a.price(this.id))).isZero();
			status.setRollbackOnly();
		});
		assertThat(a.price(this.id)).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "plain", "sync", "jsr", "loader" })
	void loadInAWritingTransactionIsKeptOnlyByItsCommit(String how) {
		a.transaction().executeWithoutResult((status) -> {
			a.prices().write(this.id);
			assertThat(read(a, how, Instance.NOTHING)).isOne();
			status.setRollbackOnly();
		});
		assertThat(a.cache().get(this.id)).isNull();
		a.transaction().executeWithoutResult((status) -> read(a, how, Instance.NOTHING));
		assertThat(a.cache().get(this.id, Integer.class)).isZero();
	}

	@Test
	void rollbackToASavepointDropsItsPut() {
		a.transaction()
			.executeWithoutResult(
					(outer) -> inner(TransactionDefinition.PROPAGATION_NESTED).executeWithoutResult((status) -> {
						change("put");
						status.setRollbackOnly();
					}));
		assertThat(a.price(this.id)).isZero();
	}

	@Test
	void innerTransactionHasItsOwnChanges() {
		int other = ++lastId;
		b.price(this.id);
		b.price(other);
		a.transaction().executeWithoutResult((status) -> {
			a.prices().raiseAndPut(other);
			inner(TransactionDefinition.PROPAGATION_REQUIRES_NEW).executeWithoutResult((second) -> {
				assertThat(a.price(other)).isZero();
				change("put");
			});
			assertThat(Instance.elsewhere(() -> b.catchUp().price(this.id))).isOne();
			assertThat(a.price(other)).isOne();
		});
		assertThat(List.of(a.price(other), b.catchUp().price(other))).containsOnly(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "evict", "put", "jsr", "miss and put" })
	void changeCommitsOnlyWithItsInvalidation(String how) {
		Instance.withBrokenLog(url,
				() -> assertThatExceptionOfType(DataAccessException.class).isThrownBy(() -> change(how))
					.withMessageContaining("broken log"));
		assertThat(a.price(this.id)).isZero();
	}

	@Test
	@ExtendWith(OutputCaptureExtension.class)
	void invalidationWithoutTransactionIsRepeated(CapturedOutput output) {
		b.price(this.id);
		// only the first failure in a row is logged
		try (Instance fresh = new Instance(url, List.of(Prices.class))) {
			Instance.withBrokenLog(url, () -> fresh.prices().raiseWithoutTransaction(this.id, Instance.NOTHING));
			Awaiting.until("the other instance is told", () -> b.price(this.id) == 1);
		}
		assertThat(output).contains("The other instances were not told of a change to a cache");
	}

	@Test
	void listenerOfAnEventDoesNotGetWhatItsTransactionEvicts() {
		CompletableFuture<Integer> seen = new CompletableFuture<>();
		int key = this.id;
		b.price(key);
		b.bean(EventLog.class).subscribe(new EventLog.Subscriber() {
			@Override
			public void entry(String type, String text, boolean own) {
				if (type.equals("event:raised")) {
					seen.complete(b.price(key));
				}
			}

			@Override
			public void missed(String reason) {
			}
		});
		a.transaction().executeWithoutResult((status) -> {
			change("evict");
			a.bean(EventLog.class).append("event:raised", "{}");
		});
		assertThat(seen.join()).isOne();
	}

	@Test
	void keyIsNotStored() {
		a.cache().evict("a password");
		assertThat(a.entries()).last().asString().matches("[-0-9]+( [0-9]{1,5})+");
	}

	@Test
	void thousandsOfEvictionsBecomeAClear() {
		b.price(this.id);
		a.transaction().executeWithoutResult((status) -> IntStream.range(0, 5000).forEach(a.cache()::evict));
		assertThat(a.entries()).allMatch((entry) -> entry.length() < 100);
		assertThat(b.catchUp().cache().get(this.id)).isNull();
	}

	@Test
	void entryOfAnUnknownFormClears() {
		b.price(this.id);
		a.bean(EventLog.class).appendAlone(InvalidationLog.TYPE, "- other");
		assertThat(b.catchUp().cache().get(this.id)).isNull();
	}

	@AfterEach
	void settle() {
		for (Instance each : List.of(a, b)) {
			Awaiting.until("nothing is pending", () -> each.catchUp().bean(EventLog.class).catchUp().join());
		}
	}

	private record InPhase(String phase, Runnable work) implements TransactionSynchronization {

		@Override
		public void beforeCompletion() {
			runIn("beforeCompletion");
		}

		@Override
		public void afterCommit() {
			runIn("afterCommit");
		}

		@Override
		public void afterCompletion(int status) {
			runIn("afterCompletion");
		}

		private void runIn(String current) {
			if (current.equals(this.phase)) {
				this.work.run();
			}
		}

	}

}
