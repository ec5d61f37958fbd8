package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.PausedWork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/** Two instances whose transactions have row locks, and pause after a write. */
@Tag("slow")
class CacheRowLockTests {

	private static final String[] PROPERTIES = { "spring.datasource.dqlite.busy-timeout=4m" };

	@Test
	void earlyEvictionThatCommitsLastReachesEveryInstance() {
		String url = Instance.newDatabase();
		try (Instance a = new Instance(url, List.of(Prices.class), PROPERTIES);
				Instance b = new Instance(url, List.of(Prices.class), PROPERTIES)) {
			awaitLog(a);
			assertPrices(List.of(a.catchUp(), b.catchUp()), 0, 0, 0, 0);
			try (PausedWork early = raising(a, 1, true);
					PausedWork undone = raising(a, 2, false);
					PausedWork late = raising(b, 3, true)) {
				b.prices().set(4, 7);
				late.finish();
				assertPrices(List.of(a, b), 0, 0, 1, 7);
				undone.finish();
				early.finish();
				assertPrices(List.of(a, b), 1, 0, 1, 7);
			}
		}
	}

	@Test
	void evictionOfAWorkerIsRepeatedAfterItsCaller() {
		String url = Instance.newDatabase();
		try (Instance a = new Instance(url, List.of(Prices.class), PROPERTIES);
				Instance b = new Instance(url, List.of(Prices.class), PROPERTIES)) {
			awaitLog(a);
			try (PausedWork caller = PausedWork.start((pause) -> a.transaction().executeWithoutResult((status) -> {
				a.prices().write(1);
				pause.run();
			}))) {
				a.prices().forget(1);
				assertPrices(List.of(a, b), 0, 0, 0, 0);
				caller.finish();
			}
			Awaiting.until("the old value is gone", Awaiting.SOON, () -> a.price(1) == 1 && b.price(1) == 1);
		}
	}

	@Test
	void evictionIsPartOfTheCommit() {
		try (Instance a = new Instance(Instance.newDatabase(), List.of(Prices.class), PROPERTIES)) {
			awaitLog(a);
			int before = a.entries().size();
			a.transaction().executeWithoutResult((status) -> {
				a.prices().raise(1);
				TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
					@Override
					public void afterCommit() {
						assertThat(Instance.elsewhere(a::entries)).hasSize(before + 1);
					}
				});
			});
		}
	}

	@Test
	void loadOfAWriterIsNotShared() {
		try (Instance a = new Instance(Instance.newDatabase(), List.of(Prices.class), PROPERTIES)) {
			Thread reader = Thread.currentThread();
			AtomicBoolean hasRead = new AtomicBoolean();
			try (PausedWork writer = PausedWork.start((pause) -> a.transaction().executeWithoutResult((status) -> {
				a.prices().write(1);
				a.prices().getOnce(1, () -> {
					pause.run();
					Awaiting.until("the reader has read or waits",
							() -> hasRead.get() || reader.getState() == Thread.State.WAITING);
				});
				status.setRollbackOnly();
			}))) {
				writer.resume();
				int price = a.prices().getOnce(1, Instance.NOTHING);
				hasRead.set(true);
				assertThat(price).isZero();
				writer.finish();
			}
		}
	}

	/** Creating its table takes the whole lock. */
	private static void awaitLog(Instance instance) {
		Awaiting.until("the log exists", () -> instance.entries() != null);
	}

	private static PausedWork raising(Instance instance, int id, boolean commits) {
		return PausedWork.start((pause) -> instance.transaction().executeWithoutResult((status) -> {
			instance.prices().raise(id);
			assertThat(instance.price(id)).isOne();
			pause.run();
			if (!commits) {
				status.setRollbackOnly();
			}
		}));
	}

	/** Also waits until the prices are cached, so that only an eviction changes them. */
	private static void assertPrices(List<Instance> instances, Integer... expected) {
		for (Instance instance : instances) {
			Awaiting.until("the prices are cached", () -> {
				int loads = instance.catchUp().prices().loads();
				assertThat(Stream.of(1, 2, 3, 4).map(instance::price)).containsExactly(expected);
				return instance.prices().loads() == loads;
			});
		}
	}

}
