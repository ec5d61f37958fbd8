package io.github.dqlite4j.spring.boot.autoconfigure.cache;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteConnectionDetails;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.ReactiveVersionsTemplate;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.r2dbc.spi.ConnectionFactories;
import io.r2dbc.spi.ConnectionFactory;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.cache.annotation.CacheConfig;
import org.springframework.cache.annotation.CacheEvict;
import org.springframework.cache.annotation.CachePut;
import org.springframework.cache.annotation.Cacheable;
import org.springframework.context.annotation.Bean;
import org.springframework.core.env.Environment;
import org.springframework.jdbc.core.JdbcTemplate;
import org.springframework.jdbc.datasource.DriverManagerDataSource;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Transactional;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/** An application with R2DBC and no data source. */
@Timeout(300)
class ReactiveCacheTests {

	private final String url = Instance.newDatabase();

	private final Instance a = start();

	private final Instance b = start();

	private final ReactivePrices prices = this.a.bean(ReactivePrices.class);

	private Instance start() {
		return new Instance(this.url, List.of(Connections.class, ReactivePrices.class));
	}

	@AfterEach
	void stop() {
		this.a.close();
		this.b.close();
	}

	private int other() {
		return this.b.catchUp().bean(ReactivePrices.class).get(1).block();
	}

	private TransactionalOperator transaction(boolean readOnly) {
		DefaultTransactionDefinition definition = new DefaultTransactionDefinition();
		definition.setReadOnly(readOnly);
		return TransactionalOperator.create(this.a.bean(R2dbcTransactionManager.class), definition);
	}

	@Test
	void changesReachTheOtherInstanceInTheirTransaction() {
		assertThat(other()).isZero();
		assertThat(this.b.cache().get(1)).isNotNull();
		Mono<Integer> raise = this.prices.raise(1);
		raise.then(raise).block();
		assertThat(this.a.catchUp().cache().get(1, Integer.class)).isEqualTo(2);
		assertThat(other()).isEqualTo(2);
		this.prices.raiseAlone(1).blockLast();
		assertThat(other()).isEqualTo(3);
		Instance.withBrokenLog(this.url,
				() -> assertThatException().isThrownBy(raise::block).withStackTraceContaining("broken log"));
		assertThat(this.prices.get(1).block()).isEqualTo(3);
	}

	@Test
	void neitherRollbackNorOldSnapshotLeavesAValue() {
		this.prices.get(1).block();
		assertThat(transaction(false).execute((status) -> {
			status.setRollbackOnly();
			return this.prices.raise(1)
				.then(this.prices.write(2))
				.thenMany(Flux.concat(this.prices.get(1), this.prices.get(2)));
		}).collectList().block()).containsExactly(1, 1);
		assertThat(List.of(this.prices.get(1).block(), this.prices.get(2).block())).containsOnly(0);
		Mono<Integer> outside = Mono.fromFuture(() -> this.prices.raiseAlone(3).last().toFuture());
		assertThat(
				this.prices.load(3).then(outside).then(this.prices.get(3)).as(transaction(true)::transactional).block())
			.isZero();
		assertThat(this.prices.get(3).block()).isOne();
	}

	@Test
	void evictionByHandDoesNotWaitForTheWriteLock() throws SQLException {
		assertThat(other()).isZero();
		this.prices.write(1).doOnNext((price) -> this.a.cache().evict(1)).as(transaction(false)::transactional).block();
		Awaiting.until("the other instance is told", () -> other() == 1);
		try (Connection writer = DriverManager.getConnection(this.url)) {
			writer.setAutoCommit(false);
			Sql.execute(writer, "update price set amount = 2");
			Mono.fromRunnable(() -> this.a.cache().evict(1)).subscribeOn(Schedulers.parallel()).block();
			writer.commit();
		}
		Awaiting.until("the other instance is told", () -> other() == 2);
		// a dash marks what the background thread has sent, and no other attempt has
		// taken a number
		this.prices.raise(1).block();
		assertThat(new JdbcTemplate(new DriverManagerDataSource(this.url)).queryForList(
				"select substr(payload, 1, 1) from vc_dqlite_event where type = 'cache' order by rowid", String.class))
			.containsExactly("-", "-", "1");
	}

	@Test
	void otherVersionBypassesTheCache() {
		String versioned = this.url + (this.url.contains("?") ? "&" : "?") + "versions=true";
		new JdbcTemplate(new DriverManagerDataSource(versioned)).execute("call dolt_commit('-Am', 'Prices')");
		try (Instance instance = new Instance(versioned, List.of(Connections.class, ReactivePrices.class),
				"spring.datasource.dqlite.versions.enabled=true")) {
			ReactivePrices own = instance.bean(ReactivePrices.class);
			own.raise(1).block();
			assertThat(instance.bean(ReactiveVersionsTemplate.class).at("HEAD", own.get(1)).block()).isZero();
			assertThat(own.get(1).block()).isOne();
		}
	}

	static class Connections {

		@Bean
		ConnectionFactory connectionFactory(Environment environment, DqliteConnectionDetails details) {
			return ConnectionFactories.get(environment.getProperty("spring.datasource.url").replace("jdbc:", "r2dbc:"));
		}

		@Bean
		R2dbcTransactionManager transactionManager(ConnectionFactory connections) {
			return new R2dbcTransactionManager(connections);
		}

	}

	@CacheConfig("prices")
	static class ReactivePrices {

		private final DatabaseClient client;

		ReactivePrices(ConnectionFactory connections) {
			this.client = DatabaseClient.create(connections);
		}

		public Mono<Integer> load(int id) {
			return this.client.sql("select amount from price where id = " + id).mapValue(Integer.class).one();
		}

		public Mono<Integer> write(int id) {
			return this.client.sql("update price set amount = amount + 1 where id = " + id).then().then(load(id));
		}

		@Cacheable
		public Mono<Integer> get(int id) {
			return load(id);
		}

		@CachePut
		@Transactional
		public Mono<Integer> raise(int id) {
			return write(id);
		}

		@CacheEvict
		public Flux<Integer> raiseAlone(int id) {
			return write(id).flux();
		}

	}

}
