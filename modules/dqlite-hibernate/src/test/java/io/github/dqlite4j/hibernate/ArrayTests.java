package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.time.DayOfWeek;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TimeZone;
import java.util.UUID;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Tests for collections in array columns, in a time zone other than UTC.
 */
@ExtendWith(DqliteExtension.class)
class ArrayTests {

	private final TimeZone zone = TimeZone.getDefault();

	@BeforeEach
	void setZone() {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
	}

	@AfterEach
	void resetZone() {
		TimeZone.setDefault(this.zone);
	}

	@Test
	void usesTheColumnsOfAScript(TestDatabase database) {
		database.execute("""
				create table Post (id bigint primary key, tags text[], words varchar(20) array, numbers int[],
				prices numeric(30,2)[], owners uuid[], days date[], hours time[], times timestamp[],
				moments timestamptz[], flags boolean[], weekdays text[], ordinals smallint[], marked text[])""");
		SessionFactory factory = database.build("validate", Map.of(), Post.class);
		assertRoundTrip(factory);
		assertThat(database.query("select times from Post")).containsExactly("{\"2026-07-01 02:30:00.123456\"}");
		assertThat(database.query("select moments from Post")).containsExactly("{\"2026-07-01 14:00:00.5+02\"}");
		factory.inSession((session) -> {
			assertThat(session
				.createNativeQuery("select id from Post where id = any (:ids) and :tag = any (tags)", Long.class)
				.setParameter("ids", new Long[] { 1L, 2L })
				.setParameter("tag", "a,b")
				.list()).containsExactly(1L);
			assertThat(session.createNativeQuery("select words from Post", Object.class).getSingleResult())
				.isEqualTo(new String[] { "x", null });
			assertThat(session.createQuery("select distinct p from Post p where p.numbers = :numbers", Post.class)
				.setParameter("numbers", new int[] { 1, -2 })
				.list()).hasSize(1);
		});
	}

	@Test
	void generatesItsOwnColumns(TestDatabase database) {
		assertRoundTrip(database.create(Post.class));
		assertThat(database.query("select numbers ->> 1 from Post")).containsExactly("-2");
		database.build("validate", Map.of(), Post.class);
	}

	@Test
	void usesAnArrayOfAnEnum(TestDatabase database) {
		database.execute("create type weekday as enum ('MONDAY', 'FRIDAY')");
		database.execute("create table Shop (id bigint primary key, opens weekday[], closes weekday[])");
		SessionFactory factory = database.build("validate", Map.of(), Shop.class);
		factory.inTransaction((session) -> session.persist(new Shop()));
		factory.inTransaction((session) -> session.doWork((connection) -> {
			try (PreparedStatement update = connection
				.prepareStatement("update Shop set opens = opens || ?::weekday[]")) {
				update.setArray(1, connection.createArrayOf("weekday", new String[] { "MONDAY" }));
				update.executeUpdate();
			}
		}));
		Shop shop = factory.fromSession((session) -> session.find(Shop.class, 1L));
		assertThat(shop.opens).containsExactly(DayOfWeek.FRIDAY, DayOfWeek.MONDAY);
		assertThat(database.query("select closes from Shop")).containsExactly("{MONDAY}");
	}

	@Test
	void operationsOfHqlAreRefusedWithARemedy(TestDatabase database) {
		SessionFactory factory = database.create(Post.class);
		factory.inTransaction((session) -> session.persist(new Post()));
		factory.inSession((session) -> {
			for (String condition : List.of("'x' in words", "words contains 'x'", "words includes words",
					"words intersects words", "words[1] = 'x'", "words[1:1] = words", "words = ['x']")) {
				assertThatException()
					.isThrownBy(() -> session.createSelectionQuery("from Post where " + condition, Post.class))
					.withMessageContainingAll("operations on arrays", ":tag = any (tags)", "jsonb_exists(tags, :tag)");
			}
			assertThat(session
				.createNativeQuery("select id from Post where :tag = any (tags) and jsonb_exists(words, :word)",
						Long.class)
				.setParameter("tag", "a,b")
				.setParameter("word", "x")
				.list()).containsExactly(1L);
		});
	}

	private static void assertRoundTrip(SessionFactory factory) {
		factory.inTransaction((session) -> session.persist(new Post()));
		factory.inSession(
				(session) -> assertThat(session.find(Post.class, 1L)).usingRecursiveComparison().isEqualTo(new Post()));
	}

	@Entity(name = "Shop")
	static class Shop {

		@Id
		long id = 1;

		@Enumerated(EnumType.STRING)
		List<DayOfWeek> opens = List.of(DayOfWeek.FRIDAY);

		@Enumerated(EnumType.STRING)
		@JdbcTypeCode(SqlTypes.ARRAY)
		@Column(columnDefinition = "weekday[]")
		DayOfWeek[] closes = { DayOfWeek.MONDAY };

	}

	@Entity(name = "Post")
	static class Post {

		@Id
		long id = 1;

		@Column(columnDefinition = "text[]")
		List<String> tags = Arrays.asList("a,b", "\"ä\\\n", null, "");

		String[] words = { "x", null };

		int[] numbers = { 1, -2 };

		List<BigDecimal> prices = List.of(new BigDecimal("12345678901234567890.10"));

		Set<UUID> owners = Set.of(new UUID(1, 2));

		List<LocalDate> days = List.of(LocalDate.parse("2026-02-28"));

		List<LocalTime> hours = List.of(LocalTime.parse("07:08:09"));

		List<LocalDateTime> times = List.of(LocalDateTime.parse("2026-07-01T02:30:00.123456"));

		List<Instant> moments = List.of(Instant.parse("2026-07-01T12:00:00.5Z"));

		List<Boolean> flags = List.of(true, false);

		@Enumerated(EnumType.STRING)
		List<DayOfWeek> weekdays = List.of(DayOfWeek.FRIDAY);

		List<DayOfWeek> ordinals = List.of(DayOfWeek.SUNDAY);

		@JdbcTypeCode(SqlTypes.ARRAY)
		List<String> marked = List.of("m");

	}

}
