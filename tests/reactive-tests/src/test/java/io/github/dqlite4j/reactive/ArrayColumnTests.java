package io.github.dqlite4j.reactive;

import java.math.BigDecimal;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.util.List;
import java.util.Set;
import java.util.UUID;

import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.boot.test.context.SpringBootTest;
import org.springframework.data.annotation.Id;
import org.springframework.data.r2dbc.core.R2dbcEntityTemplate;
import org.springframework.r2dbc.core.DatabaseClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for array columns with R2DBC and Spring Data.
 */
@SpringBootTest(properties = { "management.endpoints.web.exposure.include=health",
		"management.endpoint.health.show-details=always" })
class ArrayColumnTests {

	private static final Duration DEADLINE = Duration.ofMinutes(1);

	@Autowired
	private R2dbcEntityTemplate template;

	@Test
	void arraysAndCollectionsRoundTrip() {
		DatabaseClient client = this.template.getDatabaseClient();
		client.sql("""
				create table post (id bigint primary key, tags text[], words varchar(9)[], numbers int[], owners uuid[],
				prices numeric(6,2)[], days date[], moments timestamptz[])""").then().block(DEADLINE);
		try {
			Post post = new Post(1, List.of("a,b", "\"c"), new String[0], new int[] { 1, -2 }, Set.of(new UUID(1, 2)),
					List.of(new BigDecimal("1.50")), List.of(LocalDate.parse("2026-02-28")),
					List.of(Instant.parse("2026-07-01T12:00:00.5Z")));
			this.template.insert(post).block(DEADLINE);
			assertThat(this.template.select(Post.class).one().block(DEADLINE)).usingRecursiveComparison()
				.isEqualTo(post);
			assertThat(client.sql("select days from post where id = any (:ids)")
				.bind("ids", new Long[] { 1L, 2L })
				.map((row) -> row.get(0))
				.one()
				.block(DEADLINE)).isEqualTo(post.days().toArray(LocalDate[]::new));
		}
		finally {
			client.sql("drop table post").then().block(DEADLINE);
		}
	}

	record Post(@Id long id, List<String> tags, String[] words, int[] numbers, Set<UUID> owners,
			List<BigDecimal> prices, List<LocalDate> days, List<Instant> moments) {
	}

}
