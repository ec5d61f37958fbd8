package io.github.dqlite4j.reactive;

import java.io.IOException;
import java.math.BigDecimal;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.client.internal.FailoverCounts;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.FailoverCluster;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.boot.WebApplicationType;
import org.springframework.boot.builder.SpringApplicationBuilder;
import org.springframework.context.ConfigurableApplicationContext;
import org.springframework.dao.TransientDataAccessException;
import org.springframework.transaction.ReactiveTransactionManager;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static io.github.dqlite4j.reactive.ApplicationTests.await;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Kills the leader under an application without retries, in the recommended
 * configuration: a secret, an archive and Boot's pool.
 */
@Tag("slow")
class KilledLeaderTests {

	private static final int TRANSACTIONS = 100;

	private static final ClusterSecret SECRET = ClusterSecret.generate();

	private static FailoverCluster cluster;

	private static ConfigurableApplicationContext context;

	private final ProductRepository products = context.getBean(ProductRepository.class);

	private final TransactionalOperator transactions = context.getBean(TransactionalOperator.class);

	private Connection other;

	@BeforeAll
	static void start(@TempDir Path directory) throws IOException {
		cluster = new FailoverCluster(directory, SECRET.text());
		context = new SpringApplicationBuilder(ShopApplication.class).web(WebApplicationType.NONE)
			.run("--spring.r2dbc.url=r2dbc:dqlite://" + cluster.relays() + "/shop?leaderTimeout=4m",
					"--spring.datasource.dqlite.allowed-nodes=", "--spring.datasource.dqlite.secret=" + SECRET.text());
	}

	@AfterAll
	static void stop() throws IOException {
		if (context != null) {
			context.close();
		}
		cluster.close();
	}

	@BeforeEach
	void connect() throws SQLException {
		cluster.heal();
		this.other = cluster.connect("shop");
		Sql.execute(this.other, "delete from product");
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.other.close();
	}

	/**
	 * At the kill, one transaction has written, some wait for the lock, and the rest for
	 * the pool.
	 */
	@Test
	void nothingIsLostOrDoubled() throws SQLException {
		long replays = FailoverCounts.total().replays();
		AtomicInteger saved = new AtomicInteger();
		Mono<Void> kill = blocking(() -> {
			if (saved.incrementAndGet() == TRANSACTIONS / 2) {
				cluster.killLeaderAndRun(this.other,
						"insert into product (name, price, version) values ('other', 0, 0)");
			}
		});
		List<String> told = await(Flux.range(0, TRANSACTIONS)
			.flatMap((number) -> this.products.save(Product.of("p" + number, "1"))
				.flatMap((product) -> kill.then(this.products.save(product.raisedBy(BigDecimal.ONE))))
				.as(this.transactions::transactional), TRANSACTIONS)
			.map((product) -> product.id() + product.name())
			.collectList());
		assertThat(Sql.rows(this.other, "select id || name from product where price = 2 and version = 1"))
			.hasSize(TRANSACTIONS)
			.containsExactlyInAnyOrderElementsOf(told);
		assertThat(Sql.number(this.other, "select count(*) from product")).isEqualTo(TRANSACTIONS + 1);
		assertThat(FailoverCounts.total().replays()).isGreaterThan(replays);
	}

	@Test
	void commitSucceedsWithoutAnAnswer() throws SQLException {
		cluster.killLeaderOnce(() -> Sql.number(this.other, "select count(*) from product") > 0);
		Product product = await(this.products.save(Product.of("tea", "1")).as(this.transactions::transactional));
		assertThat(cluster.hasLostANode()).isTrue();
		assertThat(Sql.rows(this.other, "select id from product")).containsExactly(product.id().toString());
	}

	/**
	 * What the inner transaction has read may be outdated, although each connection has a
	 * thread of its own.
	 */
	@Test
	void transactionAroundAnotherOneIsNotReplayed() throws SQLException {
		TransactionalOperator inner = TransactionalOperator.create(context.getBean(ReactiveTransactionManager.class),
				new DefaultTransactionDefinition(DefaultTransactionDefinition.PROPAGATION_REQUIRES_NEW));
		Mono<Void> work = this.products.save(Product.of("tea", "1"))
			.then(inner.transactional(this.products.count()))
			.then(blocking(cluster::killLeader));
		assertThatExceptionOfType(TransientDataAccessException.class)
			.isThrownBy(() -> await(this.transactions.transactional(work)))
			.withStackTraceContaining("another connection");
		assertThat(Sql.rows(this.other, "select id from product")).isEmpty();
	}

	private static Mono<Void> blocking(Runnable action) {
		return Mono.<Void>fromRunnable(action).subscribeOn(Schedulers.boundedElastic());
	}

}
