package io.github.dqlite4j.reactive;

import java.util.List;

import io.github.dqlite4j.testing.PausedWork;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;
import reactor.core.scheduler.Schedulers;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.data.r2dbc.test.autoconfigure.DataR2dbcTest;
import org.springframework.r2dbc.core.DatabaseClient;
import org.springframework.transaction.reactive.TransactionalOperator;

import static io.github.dqlite4j.reactive.ApplicationTests.await;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for Spring Data R2DBC's {@code @Lock} with row locks.
 */
@Tag("slow")
@DataR2dbcTest
class RepositoryLockTests {

	@Test
	void locksOnlyItsRow(@Autowired Catalog catalog, @Autowired TransactionalOperator transaction,
			@Autowired DatabaseClient client) {
		await(catalog.deleteAll().thenMany(catalog.saveAll(List.of(Product.of("pen", "1"), Product.of("ink", "1")))));
		Flux<Object> free = client.sql("select name from product for update skip locked")
			.map((row) -> row.get(0))
			.all();
		try (PausedWork holder = PausedWork.start((pause) -> await(catalog.findFirstByName("pen")
			.then(Mono.fromRunnable(pause).subscribeOn(Schedulers.boundedElastic()))
			.as(transaction::transactional)))) {
			List<Object> names = await(free.collectList());
			assertThat(names).containsExactly("ink");
			holder.finish();
		}
	}

}
