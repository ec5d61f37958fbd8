package io.github.dqlite4j.reactive;

import java.sql.SQLException;
import java.time.Duration;

import io.github.dqlite4j.spring.boot.autoconfigure.DqliteDataSourceAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.r2dbc.DqliteR2dbcAutoConfiguration;
import io.github.dqlite4j.spring.boot.autoconfigure.versions.DqliteVersionsAutoConfiguration;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import io.r2dbc.pool.ConnectionPool;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

import org.springframework.boot.autoconfigure.AutoConfigurations;
import org.springframework.boot.r2dbc.autoconfigure.R2dbcAutoConfiguration;
import org.springframework.boot.test.context.runner.ApplicationContextRunner;
import org.springframework.r2dbc.connection.R2dbcTransactionManager;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.annotation.Propagation;
import org.springframework.transaction.reactive.TransactionalOperator;
import org.springframework.transaction.support.DefaultTransactionDefinition;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that 50 subscribers can nest transactions while writers fill Boot's pool. The
 * busy timeout is longer than the test, so it can't resolve a deadlock.
 */
class BusyPoolTests {

	private static final int WRITERS = 50;

	private final String url = SharedNode.createDatabase();

	@ParameterizedTest
	@CsvSource({ "r2dbc:, strict", "r2dbc:pool:, strict", "r2dbc:, versions.enabled" })
	void holderOfTheLockDoesNotWaitForThePool(String scheme, String feature) throws SQLException {
		Sql.execute(this.url, "create table note (id bigserial primary key, text text)");
		new ApplicationContextRunner()
			.withConfiguration(
					AutoConfigurations.of(DqliteDataSourceAutoConfiguration.class, DqliteR2dbcAutoConfiguration.class,
							R2dbcAutoConfiguration.class, DqliteVersionsAutoConfiguration.class))
			.withPropertyValues("spring.r2dbc.url=" + this.url.replace("jdbc:", scheme),
					"spring.datasource.dqlite.busy-timeout=9m", "spring.datasource.dqlite." + feature + "=true")
			.run((context) -> {
				ConnectionPool pool = context.getBean(ConnectionPool.class);
				Flux.range(0, WRITERS).flatMap((i) -> write(pool)).blockLast(Duration.ofMinutes(4));
				assertThat(Sql.rows(this.url, "select text from note group by text having count(*) = " + WRITERS))
					.containsExactlyInAnyOrder("outer", "second", "third", "alone");
				assertThat(pool.getMetrics().orElseThrow().allocatedSize()).isEqualTo(10);
				context.close();
				assertThat(pool.isDisposed()).isTrue();
			});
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
