package io.github.dqlite4j.hibernate;

import java.time.Duration;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.ChronoField;
import java.time.temporal.Temporal;
import java.util.List;
import java.util.TimeZone;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.RestoresTimeZone;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.CurrentTimestamp;
import org.hibernate.annotations.SourceType;
import org.hibernate.annotations.TimeZoneStorage;
import org.hibernate.annotations.TimeZoneStorageType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

@ExtendWith(DqliteExtension.class)
@RestoresTimeZone
@Tag("slow")
@Tag("boot-4.0")
class TemporalTests {

	private static final Instant NOON = Instant.parse("2026-11-20T12:00:00.001000000Z");

	@Test
	void storesIsoTextOfFixedWidth(TestDatabase database) {
		SessionFactory factory = database.create(Event.class);
		factory.inTransaction((session) -> session.persist(new Event(1, NOON)));
		assertThat(
				database.query("/* verbatim */ select date || ' | ' || time || ' | ' || dateTime || ' | ' || instant "
						+ "|| ' | ' || zoned || ' | ' || duration from Event"))
			.containsExactly(
					"2026-11-20 | 12:00:00.001000000 | 2026-11-20 12:00:00.001000000 | 2026-11-20 12:00:00.001000000Z | "
							+ "2026-11-20 12:00:00.001000000Z | 90000000000");
	}

	@Test
	void storesInstantsInUtc(TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		SessionFactory factory = database.create(Event.class);
		Event event = new Event(1, NOON);
		event.zoned = NOON.atZone(ZoneId.of("America/New_York"));
		// does not exist on the clocks of Berlin
		event.dateTime = LocalDateTime.of(2026, 3, 29, 2, 30);
		factory.inTransaction((session) -> session.persist(event));
		assertThat(database.query("/* verbatim */ select instant || ' | ' || zoned || ' | ' || dateTime from Event"))
			.containsExactly(
					"2026-11-20 12:00:00.001000000Z | 2026-11-20 12:00:00.001000000Z | 2026-03-29 03:30:00.000000000");
		factory.inSession((session) -> {
			Event read = session.find(Event.class, 1L);
			assertThat(read.instant).isEqualTo(NOON);
			assertThat(read.zoned).isNotNull();
			assertThat(read.zoned.toInstant()).isEqualTo(NOON);
			assertThat(read.dateTime).isEqualTo(event.dateTime.plusHours(1));
			assertThat(session
				.createSelectionQuery("select id from Event e where e.instant = :i and e.instant < :later", Long.class)
				.setParameter("i", NOON)
				.setParameter("later", NOON.plusNanos(1000))
				.list()).containsExactly(1L);
		});
	}

	@Test
	void functionsWorkOnColumnsAndParameters(TestDatabase database) {
		SessionFactory factory = database.create(Event.class);
		factory.inTransaction((session) -> {
			session.persist(new Event(1, NOON));
			session.persist(new Event(2, NOON.plus(Duration.ofHours(30))));
		});
		factory.inSession((session) -> {
			assertThat(session
				.createSelectionQuery("select day(e.date), day(e.instant), hour(e.time) from Event e order by id",
						Object[].class)
				.list()).containsExactly(new Object[] { 20, 20, 12 }, new Object[] { 21, 21, 18 });
			assertThat(session.createSelectionQuery("select date + :days day from Event order by id", LocalDate.class)
				.setParameter("days", 12)
				.list()).containsExactly(LocalDate.of(2026, 12, 2), LocalDate.of(2026, 12, 3));
			assertThat(session
				.createSelectionQuery("select e.instant + e.duration from Event e order by id", Instant.class)
				.list()).containsExactly(NOON.plusSeconds(90), NOON.plus(Duration.ofHours(30)).plusSeconds(90));
			assertThat(
					session.createSelectionQuery("select id from Event e where e.instant + 1 day > :when", Long.class)
						.setParameter("when", NOON.plus(Duration.ofHours(36)))
						.list())
				.containsExactly(2L);
			assertThat(
					session.createSelectionQuery("select max(e.instant) - min(e.instant) from Event e", Duration.class)
						.getSingleResult())
				.isEqualTo(Duration.ofHours(30));
			assertThat(session
				.createSelectionQuery("select id from Event where duration by minute = 1 order by id", Long.class)
				.list()).isEmpty();
			assertThat(session.createSelectionQuery("select sum(duration by second) from Event", Object.class)
				.getSingleResult()).isEqualTo(180L);
			assertThat(session.createSelectionQuery("select id from Event order by dateTime desc", Long.class).list())
				.containsExactly(2L, 1L);
			assertThat(session
				.createSelectionQuery("select count(*) from Event e group by trunc(e.instant, month)", Long.class)
				.list()).containsExactly(2L);
		});
	}

	@Test
	void currentTimeHasFractions(TestDatabase database) {
		SessionFactory factory = database.create(Event.class);
		Instant before = Instant.now().minusSeconds(60);
		List<Instant> instants = Stream
			.generate(() -> factory.fromTransaction(
					(session) -> session.createSelectionQuery("select instant", Instant.class).getSingleResult()))
			.limit(20)
			.toList();
		assertThat(instants)
			.allSatisfy((instant) -> assertThat(instant).isBetween(before, Instant.now().plusSeconds(60)));
		assertThat(instants).anySatisfy((instant) -> assertThat(instant.getNano()).isNotZero());
		factory.inSession((session) -> {
			Object[] now = session.createSelectionQuery(
					"select local datetime, local date, local time, offset datetime, current_timestamp, current_date, current_time",
					Object[].class)
				.getSingleResult();
			assertThat((LocalDateTime) now[0]).isBetween(LocalDateTime.now().minusMinutes(1),
					LocalDateTime.now().plusMinutes(1));
			assertThat(now[1]).isInstanceOf(LocalDate.class);
			assertThat(now[2]).isInstanceOf(LocalTime.class);
			assertThat(((OffsetDateTime) now[3]).toInstant()).isBetween(before, Instant.now().plusSeconds(60));
			assertThat(((java.sql.Timestamp) now[4]).toInstant()).isBetween(before, Instant.now().plusSeconds(60));
		});
	}

	@Test
	void generatesTimestamps(TestDatabase database) {
		SessionFactory factory = database.create(Event.class);
		Event event = new Event(1, NOON);
		factory.inTransaction((session) -> session.persist(event));
		assertThat(event.createdInDatabase).isNotNull()
			.isBetween(Instant.now().minusSeconds(60), Instant.now().plusSeconds(60));
		assertThat(event.createdHere).isNotNull();
		factory.inSession((session) -> assertThat(session.find(Event.class, 1L).createdInDatabase)
			.isEqualTo(event.createdInDatabase));
	}

	@Test
	void currentTimeHasMicroseconds(TestDatabase database) {
		SessionFactory factory = database.create(Event.class);
		for (String now : List.of("instant", "local datetime", "local time")) {
			Stream<Temporal> times = Stream.generate(() -> factory.fromTransaction(
					(session) -> session.createSelectionQuery("select " + now, Temporal.class).getSingleResult()));
			assertThat(times.limit(20)).as(now).anyMatch((time) -> time.get(ChronoField.MICRO_OF_SECOND) % 1000 != 0);
		}
	}

	@Test
	void generatesLocalTimesThatQueriesFind(TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		SessionFactory factory = database.create(Event.class);
		factory.inTransaction((session) -> session.persist(new Event(1, NOON)));
		factory.inSession((session) -> assertThat(
				session.createSelectionQuery("select id from Event where localInDatabase between ?1 and ?2", Long.class)
					.setParameter(1, LocalDateTime.now().minusMinutes(5))
					.setParameter(2, LocalDateTime.now().plusMinutes(5))
					.list())
			.containsExactly(1L));
	}

	@ParameterizedTest
	@ValueSource(strings = { "UTC", "Europe/Berlin" })
	void savesAVersionThatSqlHasInserted(String zone, TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		SessionFactory factory = database.create(Draft.class);
		database.execute("insert into Draft (id, text, changed) values (1, 'old', current_timestamp)");
		factory.inTransaction((session) -> session.find(Draft.class, 1L).text = "new");
		assertThat(database.query("select text from Draft")).containsExactly("new");
	}

	@Test
	void storesTheOffsetInItsOwnColumn(TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		SessionFactory factory = database.create(Event.class);
		Event event = new Event(1, NOON);
		event.withOffset = OffsetDateTime.of(2026, 11, 20, 12, 0, 0, 0, ZoneOffset.ofHours(5));
		factory.inTransaction((session) -> session.persist(event));
		factory.inSession((session) -> {
			assertThat(session.find(Event.class, 1L).withOffset).isEqualTo(event.withOffset);
			assertThat(
					session.createSelectionQuery("select hour(withOffset) from Event", Integer.class).getSingleResult())
				.isEqualTo(12);
			assertThat(session.createSelectionQuery("select format(withOffset as 'HH:mm xxx') from Event", String.class)
				.getSingleResult()).isEqualTo("12:00 +05:00");
		});
	}

	@Entity(name = "Draft")
	static class Draft {

		@Id
		long id;

		@Nullable String text;

		@Version
		@Nullable LocalDateTime changed;

	}

	@Entity(name = "Event")
	static class Event {

		@Id
		long id;

		@Nullable LocalDate date;

		@Nullable LocalTime time;

		@Nullable LocalDateTime dateTime;

		@Nullable Instant instant;

		@Nullable ZonedDateTime zoned;

		@Nullable Duration duration;

		@TimeZoneStorage(TimeZoneStorageType.COLUMN)
		@Nullable OffsetDateTime withOffset;

		@CurrentTimestamp(source = SourceType.DB)
		@Nullable Instant createdInDatabase;

		@CurrentTimestamp(source = SourceType.DB)
		@Nullable LocalDateTime localInDatabase;

		@CreationTimestamp
		@Nullable LocalDateTime createdHere;

		Event() {
		}

		Event(long id, Instant instant) {
			this.id = id;
			this.dateTime = LocalDateTime.ofInstant(instant, ZoneOffset.UTC);
			this.date = this.dateTime.toLocalDate();
			this.time = this.dateTime.toLocalTime();
			this.instant = instant;
			this.zoned = instant.atZone(ZoneOffset.UTC);
			this.duration = Duration.ofSeconds(90);
		}

	}

}
