package io.github.dqlite4j.spring.boot.autoconfigure.data;

import java.math.BigDecimal;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;

import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.data.annotation.Id;
import org.springframework.data.jdbc.core.JdbcAggregateTemplate;
import org.springframework.jdbc.core.simple.JdbcClient;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for array columns with Spring Data JDBC, in a time zone other than UTC.
 */
@DataJdbcSlice
@Tag("slow")
@Tag("boot-4.0")
class ArrayColumnTests {

	private final TimeZone zone = TimeZone.getDefault();

	@Autowired
	JdbcAggregateTemplate template;

	@Autowired
	JdbcClient jdbc;

	@BeforeEach
	void setZone() {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
	}

	@AfterEach
	void resetZone() {
		TimeZone.setDefault(this.zone);
	}

	@Test
	void arraysAndCollectionsRoundTrip() {
		this.jdbc.sql("""
				create table post (id bigint primary key, tags text[], words varchar(9)[], numbers int[], owners uuid[],
				prices numeric(6,2)[], flags boolean[], weekdays text[], days date[], times timestamp[],
				moments timestamptz[])""").update();
		Post post = new Post(1, List.of("a,b", "\"c"), new String[0], new int[] { 1, -2 }, Set.of(new UUID(1, 2)),
				List.of(new BigDecimal("1.50")), List.of(true, false), List.of(DayOfWeek.FRIDAY),
				List.of(LocalDate.parse("2026-02-28")), List.of(LocalDateTime.parse("2026-07-01T02:30:00.123456")),
				List.of(Instant.parse("2026-07-01T12:00:00.5Z")));
		this.template.insert(post);
		assertThat(this.template.findById(1L, Post.class)).usingRecursiveComparison().isEqualTo(post);
		assertThat(this.jdbc.sql("select moments from post where id = any (:ids)")
			.param("ids", new Long[] { 1L, 2L })
			.query(String.class)
			.single()).isEqualTo("{\"2026-07-01 14:00:00.5+02\"}");
	}

	record Post(@Id long id, List<String> tags, String[] words, int[] numbers, Set<UUID> owners,
			List<BigDecimal> prices, List<Boolean> flags, List<DayOfWeek> weekdays, List<LocalDate> days,
			List<LocalDateTime> times, List<Instant> moments) {
	}

}
