package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.util.List;
import java.util.Map;
import java.util.concurrent.FutureTask;
import java.util.stream.IntStream;

import jakarta.persistence.Column;
import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.hibernate.exception.ConstraintViolationException;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * {@code ddl-auto=update} widens columns, and leaves all others alone.
 */
@ExtendWith(DqliteExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class ColumnUpdateTests {

	@Test
	void storesTheValuesOfAChangedEntity(TestDatabase database) {
		start(database, Narrow.class).inTransaction((session) -> session.persist(new Narrow()));
		database.execute(
				"create table part (rate_id bigint references rate on delete cascade); insert into part values (1)");
		assertThat(Logged.by("io.github.dqlite4j.hibernate", () -> assertWide(start(database, Wide.class))))
			.anyMatch((line) -> line.contains("widens the column rate.code from varchar(5) to varchar(50)")
					&& line.contains("ALTER TABLE rate ALTER COLUMN code TYPE varchar(5),"));
		assertThat(database.query("select rate_id from part")).containsExactly("1");
		assertKeepsTheSchema(database, Wide.class);
		List<String> warnings = Logged.by("io.github.dqlite4j.hibernate",
				() -> assertKeepsTheSchema(database, Narrow.class));
		assertThat(warnings).map((line) -> line.replaceFirst(".*does not narrow.* COLUMN ", ""))
			.containsExactlyInAnyOrder("code TYPE varchar(5)", "price TYPE decimal(10,2)",
					"total TYPE decimal_text(38,2)", "share TYPE integer", "zip TYPE integer");
	}

	@Test
	void threeInstancesStartAtOnce(TestDatabase database) throws Exception {
		start(database, Narrow.class).inTransaction((session) -> session.persist(new Narrow()));
		List<FutureTask<Boolean>> starts = IntStream.range(0, 3).mapToObj((i) -> new FutureTask<>(() -> {
			try (TestDatabase instance = new TestDatabase(database.url() + "?busyTimeout=2m&applicationName=a" + i)) {
				start(instance, Wide.class);
			}
		}, true)).toList();
		starts.forEach((start) -> new Thread(start).start());
		for (FutureTask<Boolean> start : starts) {
			start.get();
		}
		assertWide(database.build("validate", Map.of(), Wide.class));
	}

	@ParameterizedTest
	@CsvSource(delimiter = ';', textBlock = """
			price decimal(10,4), total decimal_text(38,4), code varchar(50), hits bigint, due timestamp_text
			price numeric, total text, code text, hits bigint, due timestamp with time zone
			price numeric(14,6), total decimal_text, code varchar(99), hits numeric(21,0), due text
			""")
	void keepsTheTablesOfReleasesAndScripts(String columns, TestDatabase database) {
		database.execute("create table rate (id bigserial not null, zip varchar(255), note text, share real, " + columns
				+ ", primary key (id))");
		assertKeepsTheSchema(database, Wide.class);
	}

	@Test
	void aLongDecimalLosesItsScaleForADouble(TestDatabase database) {
		database.execute(
				"create table rate (id bigserial primary key, hits bigint, share decimal_text(38,2)); insert into rate values (1, 0, '12345678901234567890.12')");
		SessionFactory factory = start(database, Wide.class);
		Wide wide = new Wide();
		wide.share = 1.23456;
		factory.inTransaction((session) -> session.persist(wide));
		factory.inSession((session) -> assertThat(
				session.createQuery("select share from rate where share < 10", Double.class).list())
			.containsExactly(1.23456));
		assertThat(database.query("select share from rate where id = 1")).containsExactly("12345678901234567890.12");
		assertKeepsTheSchema(database, Wide.class);
	}

	@Test
	void aViolatedKeyHasTheNameThatTheUpdateGaveIt(TestDatabase database) {
		start(database, Narrow.class).inTransaction((session) -> session.persist(new Narrow()));
		SessionFactory factory = start(database, Narrow.class);
		assertThatExceptionOfType(ConstraintViolationException.class)
			.isThrownBy(() -> factory.inTransaction((session) -> session.persist(new Narrow())))
			.satisfies((ex) -> assertThat(database.query("select lower(name) from pragma_index_list('rate')"))
				.containsExactly(ex.getConstraintName()));
	}

	@Test
	void keepsTheSequenceOfAColumn(TestDatabase database) {
		database.execute("create table rate (id serial primary key, hits serial); insert into rate default values");
		start(database, Wide.class);
		database.execute("insert into rate default values");
		assertThat(database.query("select id || ' ' || hits from rate")).containsExactly("1 1", "2 2");
	}

	@Test
	void validationWarnsOfColumnsThatRoundOrOverflow(TestDatabase database) {
		database.execute(
				"create table rate (id bigserial primary key, zip text, note text, share real, price numeric(10,2), total text, code varchar(5), hits int, due timestamp)");
		List<String> remedies = Logged
			.by("io.github.dqlite4j.hibernate", () -> database.build("validate", Map.of(), Wide.class))
			.stream()
			.map((line) -> line.replaceFirst(".*run: ", ""))
			.toList();
		assertThat(remedies).containsExactlyInAnyOrder("ALTER TABLE rate ALTER COLUMN hits TYPE bigint",
				"ALTER TABLE rate ALTER COLUMN price TYPE decimal(12,4)");
		remedies.forEach(database::execute);
	}

	private static void assertWide(SessionFactory factory) {
		Wide wide = new Wide();
		factory.inTransaction((session) -> session.persist(wide));
		factory.inSession((session) -> {
			assertThat(session.find(Wide.class, 2)).usingRecursiveComparison().isEqualTo(wide);
			assertThat(session.find(Wide.class, 1)).extracting("price", "zip", "due")
				.containsExactly(new BigDecimal("12345678.9100"), "7", LocalDateTime.parse("2026-03-01T00:00"));
		});
	}

	private static void assertKeepsTheSchema(TestDatabase database, Class<?> entity) {
		List<@Nullable String> version = database.query("pragma schema_version");
		start(database, entity);
		assertThat(database.query("pragma schema_version")).isEqualTo(version);
	}

	private static SessionFactory start(TestDatabase database, Class<?> entity) {
		return database.build("update", Map.of(), entity);
	}

	@Entity(name = "rate")
	static class Narrow {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		int id;

		@Column(precision = 10, scale = 2)
		BigDecimal price = new BigDecimal("12345678.91");

		BigDecimal total = BigDecimal.ONE;

		@Column(length = 5, unique = true)
		String code = "a";

		String note = "";

		int hits;

		int zip = 7;

		int share;

		LocalDate due = LocalDate.parse("2026-03-01");

	}

	@Entity(name = "rate")
	static class Wide {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		long id;

		@Column(precision = 10, scale = 4)
		BigDecimal price = new BigDecimal("1.2345");

		@Column(precision = 38, scale = 4)
		BigDecimal total = new BigDecimal("1.2345");

		@Column(length = 50)
		String code = "b".repeat(50);

		@Column(columnDefinition = "text default '(1)'")
		String note = "c".repeat(300);

		long hits = Long.MAX_VALUE;

		String zip = "007";

		Double share = 0.5;

		LocalDateTime due = LocalDateTime.parse("2026-03-01T10:00");

	}

}
