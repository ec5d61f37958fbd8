package io.github.dqlite4j.spring.boot.autoconfigure.jpa;

import java.math.BigDecimal;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.ArrayList;
import java.util.List;
import java.util.TimeZone;
import java.util.UUID;

import io.github.dqlite4j.testing.RestoresTimeZone;
import jakarta.persistence.EntityManager;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.context.annotation.Import;
import org.springframework.data.domain.ScrollPosition;
import org.springframework.data.domain.Sort;
import org.springframework.data.support.WindowIterator;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Derived queries and keyset scrolling give the answers of PostgreSQL, in a generated
 * table and in one of a script.
 */
@JpaSlice
@Import(BookRepositoryTests.Auditing.class)
@ParameterizedClass
@CsvSource({ "false, UTC", "false, Europe/Berlin", "true, UTC", "true, Europe/Berlin" })
@RestoresTimeZone
class ItemRepositoryTests {

	private static final String TABLE = """
			create table Item (id bigint not null primary key, name varchar(20), price numeric(12,2),
			total numeric(38,2), active boolean, created timestamp default current_timestamp,
			seen timestamp with time zone default current_timestamp, ref uuid)""";

	@Parameter(0)
	boolean generated;

	@Parameter(1)
	ZoneId zone;

	@Autowired
	ItemRepository items;

	@Autowired
	EntityManager entities;

	@BeforeEach
	void prepare() {
		TimeZone.setDefault(TimeZone.getTimeZone(this.zone));
		if (!this.generated) {
			execute("drop table item");
			execute(TABLE);
		}
	}

	@Test
	void findsAmountsByValue() {
		Item item = new Item();
		item.price = new BigDecimal("23.7881");
		item.total = new BigDecimal("100.00");
		this.items.saveAndFlush(item);
		execute("insert into item (id, price, total) values (2, 9.90, 9.00), (3, null, 60)");
		execute("update item set price = price + 0.10 where id = 2");
		assertThat(ids(this.items.findByPrice(new BigDecimal("23.79")))).containsExactly(1L);
		assertThat(ids(this.items.findByPriceGreaterThanEqual(new BigDecimal("10.00")))).containsOnly(1L, 2L);
		assertThat(ids(this.items.findByTotalGreaterThanOrderByTotal(new BigDecimal("50")))).containsExactly(3L, 1L);
	}

	@Test
	void scrollsOverDefaultsAndLiterals() {
		execute("insert into item (id) values (1), (2), (3), (4), (5)");
		assertScrolls();
		execute("create index by_creation on item (created, id)");
		assertScrolls();
		for (int id = 1; id <= 5; id++) {
			execute("update item set created = '2024-03-0%d 10:00:00' where id = %d".formatted(id, id));
		}
		assertScrolls();
	}

	private void assertScrolls() {
		for (String time : List.of("created", "seen")) {
			assertThat(scroll(Sort.by(time, "id").descending())).as(time).containsExactly(5L, 4L, 3L, 2L, 1L);
			assertThat(scroll(Sort.by(time, "id"))).as(time).containsExactly(1L, 2L, 3L, 4L, 5L);
		}
	}

	private List<Long> scroll(Sort sort) {
		this.entities.clear();
		WindowIterator<Item> rows = WindowIterator.of((position) -> this.items.findFirst2By(position, sort))
			.startingAt(ScrollPosition.keyset());
		List<Long> ids = new ArrayList<>();
		while (rows.hasNext() && ids.size() < 10) {
			ids.add(rows.next().id);
		}
		return ids;
	}

	@Test
	void findsTimesThatWereLiterals() {
		execute("insert into item (id, created, seen) values (1, '2024-03-01 00:00:00', '2024-03-01 12:00:00+02:00')");
		execute("insert into item (id, created) values (2, '2024-03-01T08:00:00')");
		LocalDateTime midnight = LocalDateTime.parse("2024-03-01T00:00");
		assertThat(ids(this.items.findByCreated(midnight))).containsExactly(1L);
		assertThat(ids(this.items.findByCreatedBetween(midnight, midnight.plusHours(1)))).containsExactly(1L);
		assertThat(ids(this.items.findByCreatedBetween(midnight.plusHours(7), midnight.plusHours(9))))
			.containsExactly(2L);
		assertThat(ids(this.items.findBySeenBefore(Instant.parse("2024-03-01T11:00:00Z")))).containsExactly(1L);
	}

	@Test
	void findsNamesFlagsAndReferences() {
		execute("insert into item (id, name, active, ref) values (1, 'Müller', 't', null), "
				+ "(2, 'Иванов', 'f', 'A0EEBC99-9C0B-4EF8-BB6D-6BB9BD380A11')");
		assertThat(ids(this.items.findByNameIgnoreCase("MÜLLER"))).containsExactly(1L);
		assertThat(ids(this.items.findByNameContainingIgnoreCase("иван"))).containsExactly(2L);
		assertThat(ids(this.items.findByActiveTrue())).containsExactly(1L);
		assertThat(ids(this.items.findByRef(UUID.fromString("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"))))
			.containsExactly(2L);
	}

	@Test
	void findsTheDefaultTime() {
		this.entities.persist(new Item());
		LocalDateTime now = LocalDateTime.now();
		assertThat(this.items.findByCreatedBetween(now.minusMinutes(5), now.plusMinutes(5))).hasSize(1);
	}

	@Test
	void sortsNullAboveAllValues() {
		execute("insert into item (id, name) values (1, 'a'), (2, null), (3, 'b')");
		assertThat(ids(this.items.findAll(Sort.by("name")))).containsExactly(1L, 3L, 2L);
		assertThat(scroll(Sort.by("name").descending())).containsExactly(2L, 3L, 1L);
	}

	private void execute(String sql) {
		this.entities.createNativeQuery(sql).executeUpdate();
	}

	private static List<Long> ids(List<Item> items) {
		return items.stream().map((item) -> item.id).toList();
	}

}
