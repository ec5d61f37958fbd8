package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FailoverCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import org.springframework.dao.ConcurrencyFailureException;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.transaction.support.TransactionSynchronization;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Three instances read and write while leaders are killed. Prices only rise, so the model
 * is a lower bound: a read returns at least what any instance had committed before it.
 * Writes that are rolled back make a price negative.
 */
@Tag("slow")
@Timeout(600)
class CacheModelTests {

	private static final long SEED = Long.getLong("seed", 1);

	private static final int KEYS = 6;

	private final ClusterSecret secret = ClusterSecret.generate();

	private final List<Instance> instances = new ArrayList<>();

	private final List<Write> writes = new CopyOnWriteArrayList<>();

	private final List<Future<?>> workers = new ArrayList<>();

	private final AtomicInteger reads = new AtomicInteger();

	private volatile boolean done;

	@Test
	void readsFollowTheModel(@TempDir Path directory) throws Exception {
		ExecutorService threads = Executors.newCachedThreadPool();
		try (FailoverCluster cluster = new FailoverCluster(directory, this.secret.text())) {
			try {
				cluster.heal();
				for (Class<?> setup : List.of(CacheManagerTests.Async.class, CacheManagerTests.Simple.class,
						CacheManagerTests.Standard.class)) {
					this.instances
						.add(new Instance("jdbc:dqlite://" + cluster.nodes() + "/app?leaderTimeout=4m&busyTimeout=4m",
								List.of(Prices.class, setup), "spring.datasource.dqlite.secret=" + this.secret.text(),
								"spring.datasource.hikari.connection-timeout=240000"));
				}
				Instance.createPrices(this.instances.get(0).bean(JdbcTemplate.class));
				replayCarriesTheInvalidation(cluster);
				cluster.heal();
				runWorkers(cluster, threads);
			}
			finally {
				this.done = true;
				threads.shutdownNow();
				this.instances.forEach(Instance::close);
			}
		}
	}

	private void replayCarriesTheInvalidation(FailoverCluster cluster) {
		Instance writer = this.instances.get(0);
		this.instances.forEach((instance) -> instance.price(1));
		writer.transaction().executeWithoutResult((status) -> {
			writer.prices().raiseAndPut(1);
			TransactionSynchronizationManager.registerSynchronization(new TransactionSynchronization() {
				@Override
				public void beforeCompletion() {
					cluster.killLeader();
				}
			});
		});
		assertThat(this.instances).extracting((instance) -> instance.catchUp().price(1)).containsOnly(1);
	}

	private void runWorkers(FailoverCluster cluster, ExecutorService threads) throws Exception {
		Random seeds = new Random(SEED);
		for (int i = 0; i < 9; i++) {
			Instance instance = this.instances.get(i % 3);
			Random random = new Random(seeds.nextLong());
			this.workers.add(threads.submit(() -> work(instance, random)));
		}
		for (int kills = 0; kills < 2; kills++) {
			cluster.heal();
			awaitWrites();
			cluster.killLeader();
			awaitWrites();
		}
		this.done = true;
		for (Future<?> worker : this.workers) {
			worker.get();
		}
		assertThat(this.instances.stream().mapToInt((instance) -> instance.prices().loads()).sum()).as("loads")
			.isLessThan(this.reads.get());
		for (Instance instance : this.instances) {
			instance.catchUp();
			for (int id = 1; id <= KEYS; id++) {
				assertThat(instance.price(id)).isEqualTo(instance.prices().load(id, Instance.NOTHING));
			}
		}
	}

	private void awaitWrites() {
		int target = this.writes.size() + 60;
		Awaiting.until("more writes have committed",
				() -> this.writes.size() >= target || this.workers.stream().anyMatch(Future::isDone));
	}

	private void work(Instance instance, Random random) {
		while (!this.done) {
			int id = 1 + random.nextInt(KEYS);
			try {
				if (random.nextInt(15) == 0) {
					write(instance, id, random.nextInt(10));
				}
				else {
					read(instance, id, random);
				}
			}
			catch (ConcurrencyFailureException ex) {
				// a replay has found another price, and nothing was applied
			}
		}
	}

	private void write(Instance instance, int id, int kind) {
		Prices prices = instance.prices();
		if (kind == 0) {
			instance.transaction().executeWithoutResult((status) -> {
				instance.bean(JdbcTemplate.class).update("update price set amount = -9 where id = ?", id);
				instance.price(id);
				prices.raiseAndPut(id);
				assertThat(instance.price(id)).isEqualTo(-8);
				status.setRollbackOnly();
			});
			return;
		}
		int price = (kind == 1) ? prices.raiseAndClear(id) : (kind < 6) ? prices.raise(id) : prices.raiseAndPut(id);
		this.writes.add(new Write(id, price));
	}

	private void read(Instance instance, int id, Random random) {
		int least = this.writes.stream().filter((write) -> write.id() == id).mapToInt(Write::price).max().orElse(0);
		// a slow load lets evictions overtake it
		Runnable then = (random.nextInt(3) == 0) ? instance::catchUp : Instance.NOTHING;
		int price = random.nextBoolean() ? instance.prices().get(id, then) : instance.prices().getOnce(id, then);
		this.reads.incrementAndGet();
		assertThat(price).as("price %d with seed %d", id, SEED).isGreaterThanOrEqualTo(least);
	}

	private record Write(int id, int price) {
	}

}
