package io.github.dqlite4j.spring.boot.autoconfigure.events;

import java.sql.Connection;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import javax.sql.DataSource;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.SharedNode;
import jakarta.persistence.EntityManager;
import jakarta.persistence.EntityManagerFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import org.springframework.orm.jpa.EntityManagerHolder;
import org.springframework.transaction.TransactionDefinition;
import org.springframework.transaction.support.TransactionSynchronizationManager;
import org.springframework.transaction.support.TransactionTemplate;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the connections of events that are published outside a transaction.
 */
@Tag("slow")
@Tag("boot-4.0")
class EventPoolTests {

	private final String url = SharedNode.createDatabase();

	/**
	 * As with open-in-view, the entity manager keeps its connection after the commit.
	 */
	@Test
	void requestWithAnOpenEntityManagerPublishesAndQueries() {
		try (Instance instance = new Instance(List.of(EventTransactionTests.Jpa.class), this.url,
				"spring.datasource.hikari.maximum-pool-size=1", "spring.datasource.hikari.connection-timeout=540000")
			.ready()) {
			EntityManagerFactory factory = instance.bean(EntityManagerFactory.class);
			try (EntityManager view = factory.createEntityManager()) {
				TransactionSynchronizationManager.bindResource(factory, new EntityManagerHolder(view));
				instance.inTransaction((status) -> instance.publish("inside"));
				assertThat(instance.bean(HikariDataSource.class).getHikariPoolMXBean().getActiveConnections()).isOne();
				instance.publish("after");
				assertThat(instance.rows()).isPositive();
			}
			finally {
				TransactionSynchronizationManager.unbindResource(factory);
			}
			assertThat(instance.drain()).containsExactly("inside", "after");
		}
	}

	@Test
	void publishingNeedsNoConnectionOfThePool() throws Exception {
		try (Instance instance = new Instance(this.url, "spring.datasource.hikari.maximum-pool-size=1",
				"spring.datasource.hikari.connection-timeout=540000")
			.ready()) {
			try (Connection held = instance.bean(DataSource.class).getConnection()) {
				instance.publish("holder");
				CompletableFuture.runAsync(() -> instance.publish("other"), (task) -> new Thread(task).start())
					.get(2, TimeUnit.MINUTES);
				assertThat(held.isClosed()).isFalse();
			}
			assertThat(instance.drain()).containsExactly("holder", "other");
		}
	}

	/**
	 * Only connections with the same properties let a transaction step aside.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "auto-commit=true", "auto-commit=false", "data-source-properties.readTimeout=7m" })
	void holderOfTheLockPassesPublishersThatWaitForIt(String property) throws Exception {
		try (Instance instance = new Instance(this.url, "spring.datasource.hikari." + property,
				"spring.datasource.dqlite.row-locks=false")
			.ready()) {
			List<Thread> others = IntStream.range(0, 12)
				.mapToObj((i) -> new Thread(() -> instance.publish("other")))
				.toList();
			TransactionTemplate outside = instance.transactions();
			outside.setPropagationBehavior(TransactionDefinition.PROPAGATION_NOT_SUPPORTED);
			instance.inTransaction((status) -> {
				instance.publish("outer");
				others.forEach(Thread::start);
				Awaiting.until("all but four wait for a connection",
						() -> others.stream().filter(EventPoolTests::waitsForConnection).count() == 8);
				outside.executeWithoutResult((none) -> instance.publish("inner"));
			});
			for (Thread other : others) {
				other.join();
			}
			assertThat(instance.drain()).hasSize(14).contains("inner", "outer");
		}
	}

	private static boolean waitsForConnection(Thread thread) {
		List<String> classes = Stream.of(thread.getStackTrace()).map(StackTraceElement::getClassName).toList();
		int semaphore = classes.lastIndexOf("java.util.concurrent.Semaphore");
		return semaphore >= 0 && classes.get(semaphore + 1).endsWith("LogConnections");
	}

}
