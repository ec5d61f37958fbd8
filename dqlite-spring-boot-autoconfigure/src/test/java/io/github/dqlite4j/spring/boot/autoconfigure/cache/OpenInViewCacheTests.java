package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Phaser;
import java.util.function.IntSupplier;
import java.util.function.ToIntFunction;
import java.util.stream.Stream;

import io.github.dqlite4j.spring.internal.cache.Callers;
import io.github.dqlite4j.spring.internal.cache.ClusterCaches;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.support.TransactionSynchronizationManager;

import static org.assertj.core.api.Assertions.assertThat;

/** Requests under open-in-view that began before an eviction arrived. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
@Tag("slow")
@Tag("boot-4.0")
class OpenInViewCacheTests {

	private static final int CALLERS = 8;

	private final String url = Instance.newDatabase();

	@AutoClose
	private final Instance web = new Instance(this.url, List.of(Prices.class, CacheManagerTests.Repositories.class),
			"spring.flyway.enabled=false");

	@AutoClose
	private final Instance other = new Instance(this.url, List.of(Prices.class));

	private int inRequest(ToIntFunction<EntityManager> work) {
		Callers callers = this.web.bean(ClusterCaches.class).callers();
		EntityManagerFactory factory = this.web.bean(EntityManagerFactory.class);
		callers.beginRequest();
		try (EntityManager entities = factory.createEntityManager()) {
			TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(entities));
			return work.applyAsInt(entities);
		}
		finally {
			TransactionSynchronizationManager.unbindResource(factory);
			callers.endRequest();
		}
	}

	private int call(boolean inTransaction, IntSupplier method) {
		return inTransaction ? this.web.transaction().execute((status) -> method.getAsInt()) : method.getAsInt();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void requestsWithoutEntitiesLoadOnce(boolean inTransaction) {
		int old = this.web.price(1);
		int loads = this.web.prices().loads();
		Phaser together = new Phaser(CALLERS + 1);
		List<CompletableFuture<Integer>> requests = Stream
			.generate(() -> CompletableFuture.supplyAsync(() -> inRequest((entities) -> {
				together.arriveAndAwaitAdvance();
				together.arriveAndAwaitAdvance();
				return call(inTransaction, () -> this.web.prices().getOnce(1, Instance.NOTHING));
			}), (task) -> new Thread(task).start()))
			.limit(CALLERS)
			.toList();
		together.arriveAndAwaitAdvance();
		this.other.prices().raise(1);
		together.arrive();
		assertThat(requests).map(CompletableFuture::join).containsOnly(old + 1);
		assertThat(this.web.prices().loads()).isEqualTo(loads + 1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void requestWithAnOldEntitySharesNothing(boolean inTransaction) {
		int old = inRequest((entities) -> {
			IntSupplier load = () -> entities.find(CacheManagerTests.Price.class, 1).amount;
			load.getAsInt();
			Instance.elsewhere(() -> this.other.prices().raise(1));
			return call(inTransaction, () -> this.web.cache().get(1, load::getAsInt));
		});
		assertThat(this.web.price(1)).isEqualTo(old + 1);
	}

}
