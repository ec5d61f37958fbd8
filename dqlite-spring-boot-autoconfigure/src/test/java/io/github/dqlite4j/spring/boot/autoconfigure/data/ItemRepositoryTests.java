package io.github.dqlite4j.spring.boot.autoconfigure.data;

import java.math.BigDecimal;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.TimeZone;

import io.github.dqlite4j.testing.RestoresTimeZone;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.ValueSource;
import org.springframework.beans.factory.annotation.Autowired;
import org.springframework.jdbc.core.simple.JdbcClient;
import org.springframework.jdbc.support.GeneratedKeyHolder;
import org.springframework.jdbc.support.KeyHolder;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.within;

/**
 * Spring Data JDBC gives the answers of PostgreSQL.
 */
@DataJdbcSlice
@ParameterizedClass
@ValueSource(strings = { "UTC", "Europe/Berlin" })
@RestoresTimeZone
class ItemRepositoryTests {

	@Parameter
	ZoneId zone;

	@Autowired
	ItemRepository items;

	@Autowired
	JdbcClient jdbc;

	@BeforeEach
	void setZone() {
		TimeZone.setDefault(TimeZone.getTimeZone(this.zone));
	}

	@Test
	void roundsAndAddsAmounts() {
		this.items.saveAll(List.of(priced("0.1049"), priced("0.20")));
		assertThat(this.items.findByPrice(new BigDecimal("0.10"))).extracting(Item::price)
			.containsExactly(new BigDecimal("0.10"));
		assertThat(this.items.sum()).isEqualTo("0.30");
	}

	@Test
	void calculatesWithWholeAmounts() {
		this.items.save(priced("10.00"));
		assertThat(this.items.tax()).isEqualByComparingTo("1.90");
		assertThat(this.items.deleteCheaperThan(new BigDecimal("1.00"))).isZero();
		assertThat(this.items.deleteCheaperThan(new BigDecimal("20.01"))).isOne();
	}

	private static Item priced(String price) {
		return new Item(null, null, new BigDecimal(price), 2, null, null);
	}

	@Test
	void findsTimesThatWereLiterals() {
		this.jdbc.sql("INSERT INTO item (created, seen) VALUES ('2024-03-01 00:00:00', '2024-03-01 12:00:00+02')")
			.update();
		assertThat(this.items.findByCreated(LocalDateTime.parse("2024-03-01T00:00"))).hasSize(1);
		assertThat(this.items.findBySeenBefore(Instant.parse("2024-03-01T11:00:00Z"))).extracting(Item::seen)
			.containsExactly(Instant.parse("2024-03-01T10:00:00Z"));
	}

	@Test
	void aTimestampIsAnInstant() {
		Instant saved = Instant.parse("2024-03-01T12:00:00Z");
		this.items.save(new Item(null, null, null, null, null, saved));
		assertThat(this.items.countSeenAt(Timestamp.from(saved))).isOne();
		Instant repeatedHour = Instant.parse("2024-10-27T00:30:00Z");
		this.items.see(Timestamp.from(repeatedHour));
		assertThat(this.items.findAll()).extracting(Item::seen).containsExactly(repeatedHour);
	}

	@Test
	void ignoresCaseBeyondAscii() {
		this.jdbc.sql("INSERT INTO item (name) VALUES ('Müller'), ('Иванов')").update();
		assertThat(this.items.findByNameIgnoreCase("MÜLLER")).extracting(Item::name).containsExactly("Müller");
		assertThat(this.items.findByNameContainingIgnoreCase("иван")).extracting(Item::name).containsExactly("Иванов");
	}

	@Test
	void returnsTheKeyOfARowWithDefaults() {
		KeyHolder keys = new GeneratedKeyHolder();
		this.jdbc.sql("INSERT INTO item (name) VALUES ('a') RETURNING id").update(keys);
		assertThat(this.items.findById(keys.getKey().longValue()).orElseThrow().seen()).isCloseTo(Instant.now(),
				within(Duration.ofMinutes(5)));
	}

}
