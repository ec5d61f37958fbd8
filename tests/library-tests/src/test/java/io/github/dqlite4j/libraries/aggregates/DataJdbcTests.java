package io.github.dqlite4j.libraries.aggregates;

import java.math.BigDecimal;
import java.time.Instant;
import java.util.List;

import io.github.dqlite4j.libraries.LibraryTest;
import org.junit.jupiter.api.Test;

import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.dao.OptimisticLockingFailureException;
import org.springframework.data.domain.PageRequest;
import org.springframework.data.domain.Sort;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Spring Data JDBC: aggregates with their parts.
 */
@LibraryTest("libraries=data.jdbc")
class DataJdbcTests {

	@Autowired
	private Baskets baskets;

	@Autowired
	private JdbcClient jdbc;

	@Test
	void savesAggregates() {
		this.jdbc
			.sql("create table basket (id bigserial primary key, version int not null, created timestamp not null)")
			.update();
		this.jdbc
			.sql("create table line (basket bigint references basket (id), basket_key int, article varchar(50),"
					+ " price decimal(10, 2))")
			.update();
		Basket saved = this.baskets
			.save(new Basket(null, null, Instant.now(), List.of(new Basket.Line("pen", new BigDecimal("1.5")))));
		this.baskets.save(new Basket(saved.id(), saved.version(), saved.created(), List.of()));
		assertThatExceptionOfType(OptimisticLockingFailureException.class).isThrownBy(() -> this.baskets.save(saved));
		assertThat(this.baskets.findAll(PageRequest.of(0, 10, Sort.by("created").descending()))).singleElement()
			.satisfies((basket) -> assertThat(basket.lines()).isEmpty());
	}

}
