package io.github.dqlite4j.oracle;

import java.math.BigDecimal;
import java.nio.charset.StandardCharsets;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;

/**
 * The entity on which each function of HQL is called. Its attributes form two sets, so
 * that either argument of a call can be NULL alone.
 */
@Entity(name = "Card")
class Card {

	@Id
	long id;

	int lane;

	@Nullable Integer qty;

	@Nullable Long big;

	@Column(precision = 12, scale = 2)
	@Nullable BigDecimal price;

	@Nullable Double ratio;

	@Nullable String name;

	@Nullable Boolean done;

	@Nullable LocalDate due;

	@Nullable LocalTime opens;

	@Nullable LocalDateTime made;

	@Nullable Instant seen;

	@Nullable DayOfWeek weekday;

	@Nullable UUID ref;

	@JdbcTypeCode(SqlTypes.JSON)
	@Nullable String doc;

	byte @Nullable [] data;

	@Column(columnDefinition = "varchar(255)[]")
	@Nullable List<String> tags;

	@Column(columnDefinition = "integer[]")
	@Nullable List<Integer> sizes;

	@Nullable Integer n;

	@Nullable String note;

	@Nullable LocalDate paid;

	@Nullable LocalDateTime ends;

	@Nullable Instant closed;

	/**
	 * Return a lane without NULL, one with values and NULL, and one with NULL only.
	 */
	static List<Card> rows() {
		return List.of(
				card(1, 1).first(7, "12.35", "banana", "2024-01-31T00:05:09.250").second(2, "a", "2026-03-31T10:00"),
				card(2, 1).first(-3, "-2.50", " Äa b ", "2023-01-01T23:59:59.5").second(3, "", "2021-07-04T12:30"),
				card(3, 2).first(12, "0.75", "banana", "2024-03-09T12:00"),
				card(4, 2).second(1, "an", "2024-11-03T04:15"), card(5, 3));
	}

	private static Card card(long id, int lane) {
		Card card = new Card();
		card.id = id;
		card.lane = lane;
		return card;
	}

	private Card first(int number, String decimal, String text, String time) {
		LocalDateTime local = LocalDateTime.parse(time);
		this.qty = number;
		this.big = number * 100_000_001L;
		this.price = new BigDecimal(decimal);
		this.ratio = number / 4.0;
		this.name = text;
		this.done = number > 0;
		this.due = local.toLocalDate();
		this.opens = local.toLocalTime().withNano(0);
		this.made = local;
		this.seen = local.toInstant(ZoneOffset.UTC);
		this.weekday = local.getDayOfWeek();
		this.ref = new UUID(1, number);
		this.doc = (number > 0) ? "{\"a\": [1, 2], \"b\": \"x\", \"c\": null}" : "{\"a\": [], \"b\": true}";
		this.data = text.getBytes(StandardCharsets.UTF_8);
		this.tags = (number > 0) ? List.of("a", "b") : Arrays.asList("c", null);
		this.sizes = (number > 0) ? List.of(2, number) : List.of();
		return this;
	}

	private Card second(int number, String text, String time) {
		LocalDateTime local = LocalDateTime.parse(time);
		this.n = number;
		this.note = text;
		this.paid = local.toLocalDate();
		this.ends = local;
		this.closed = local.toInstant(ZoneOffset.UTC);
		return this;
	}

}
