package io.github.dqlite4j.hibernate;

import java.sql.SQLException;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.TimeZone;
import java.util.stream.Collectors;

import jakarta.persistence.Entity;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.Id;
import jakarta.persistence.Version;
import org.hibernate.JDBCException;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.CreationTimestamp;
import org.hibernate.annotations.SourceType;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import io.github.dqlite4j.jdbc.internal.definitions.alter.TimeConversion;
import io.github.dqlite4j.jdbc.internal.definitions.alter.TimeConversion.Attribute;
import io.github.dqlite4j.jdbc.internal.definitions.alter.TimeConversion.Use;
import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests what attributes store in new columns of times and in older ones, and that they
 * read the same after a conversion. The rows of new columns are those of PostgreSQL.
 */
@ExtendWith(DqliteExtension.class)
@RestoresTimeZone
@Tag("slow")
class TimeRuleTests {

	private static final String TABLE = "create table Visit (id int primary key, plain timestamp(9), stamp timestamp(9), "
			+ "exact timestamp(9), daily time, zoned timestamptz)";

	private static final String OLDER = "/* verbatim */ ";

	private static final String ROWS = OLDER + "select plain || '', stamp || '', exact || '', daily || '' from Visit";

	private static final Map<String, Attribute> ATTRIBUTES = Map.of("plain", Attribute.LOCAL, "stamp", Attribute.DATE,
			"exact", Attribute.INSTANT, "daily", Attribute.LOCAL, "zoned", Attribute.INSTANT);

	private static final LocalDateTime NOON = LocalDateTime.parse("2024-06-01T12:00");

	@BeforeEach
	void moveToBerlin() {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
	}

	@Test
	void newColumnsAreShiftedToTheZoneOfHibernate(TestDatabase database) throws SQLException {
		database.execute(TABLE);
		SessionFactory factory = start(database, "UTC");
		factory.inTransaction((session) -> session.persist(new Visit(1, NOON)));
		assertThat(Sql.rows(database.url(), ROWS)).containsExactly("2024-06-01 10:00:00.000000000|"
				+ "2024-06-01 10:00:00.000000000|2024-06-01 10:00:00.000000000|11:00:00.000000000");
		assertThat(visits(factory)).containsExactly(new Visit(1, NOON).toString());
		assertThat(latest(factory, NOON)).isEqualTo(NOON);
	}

	@Test
	void olderColumnsKeepTheirValues(TestDatabase database) throws SQLException {
		database.execute(OLDER + TABLE);
		database.execute("alter table Visit add later timestamp, alter plain type timestamp(6)");
		database.execute("create table other (made timestamp)");
		assertThat(database.query("select sql from sqlite_schema where name in ('Visit', 'other')")).hasSize(2)
			.noneMatch((sql) -> sql.contains("stored form"));
		SessionFactory factory = start(database, "UTC");
		LocalDateTime time = NOON.withNano(1);
		factory.inTransaction((session) -> session.persist(new Visit(1, time)));
		assertThat(Sql.rows(database.url(), ROWS)).containsExactly("2024-06-01 12:00:00.000000001|"
				+ "2024-06-01 10:00:00.000000001|2024-06-01 10:00:00.000000001Z|12:00:00.000000001");
		assertThat(visits(factory)).containsExactly(new Visit(1, time).toString());
		assertThat(latest(factory, time)).isEqualTo(time);
	}

	@Test
	void eachColumnHasItsOwnRule(TestDatabase database) throws SQLException {
		database.execute(TABLE.replace("plain timestamp", "plain /* no stored form */ timestamp")
			.replace("daily time", "daily text"));
		SessionFactory factory = start(database, "UTC");
		factory.inTransaction((session) -> session.persist(new Visit(1, NOON)));
		assertThat(Sql.rows(database.url(), ROWS)).containsExactly("2024-06-01 12:00:00.000000000|"
				+ "2024-06-01 10:00:00.000000000|2024-06-01 10:00:00.000000000|12:00:00.000000000");
		assertThat(visits(factory)).containsExactly(new Visit(1, NOON).toString());
		assertThatExceptionOfType(JDBCException.class).isThrownBy(() -> latest(factory, NOON))
			.withMessageContaining("dqlite convert")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("55000"));
	}

	@ParameterizedTest
	@CsvSource({ "Europe/Berlin, UTC", "Europe/Berlin,", "UTC, America/New_York", "Asia/Kolkata, America/New_York" })
	void runningApplicationFollowsAConversion(String jvm, @Nullable String zone, TestDatabase database)
			throws SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone(jvm));
		database.execute(OLDER + TABLE);
		SessionFactory factory = start(database, zone);
		factory.inTransaction((session) -> {
			session.persist(new Visit(1, NOON));
			session.persist(new Visit(2, NOON.minusMonths(6).withNano(123_000_000)));
			session.persist(new Visit());
		});
		// as the database has generated them
		database.execute(OLDER + "insert into Visit (id, plain, stamp) "
				+ "values (3, '2020-06-01 08:00:00.000000000Z', '2020-06-01 08:00:00.000000000Z')");
		List<String> before = visits(factory);
		assertThat(latest(factory, NOON)).isEqualTo(NOON);

		TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
		convert(database, new TimeConversion(ZoneId.of(jvm), (zone != null) ? ZoneId.of(zone) : null), false);
		TimeZone.setDefault(TimeZone.getTimeZone(jvm));

		assertThat(columns(database)).noneMatch(TimeConversion::isOld);
		assertThat(visits(factory)).isEqualTo(before);
		assertThat(latest(factory, NOON)).isEqualTo(NOON);
		factory.inTransaction((session) -> session.persist(new Visit(4, NOON)));
		assertThat(Sql.rows(database.url(), ROWS + " where id = 4"))
			.isEqualTo(Sql.rows(database.url(), ROWS + " where id = 1"));
	}

	@Test
	void conversionAsksOnlyWhereTheAnswerMatters(TestDatabase database) throws SQLException {
		database.execute(OLDER + TABLE.replace("stamp timestamp(9)", "stamp timestamp(9) default current_timestamp"));
		database.execute(OLDER + "insert into Visit values (1, '2024-06-01 12:00:00.000000000', '2024-06-01 10:00:00', "
				+ "'2024-06-01 10:00:00.000000000Z', '12:00', '2024-06-01 10:00:00.000000000Z'), (2, null, null, null, null, null)");
		assertThat(questions(database, new TimeConversion(ZoneId.of("UTC"), null))).isEmpty();
		assertThat(questions(database, new TimeConversion(ZoneId.systemDefault(), ZoneId.of("UTC"))))
			.isEqualTo("plain attribute, stamp attribute, stamp defaults, exact attribute, daily attribute");
		TimeConversion conversion = new TimeConversion(ZoneId.systemDefault(), null);
		assertThat(questions(database, conversion)).isEqualTo("stamp defaults, exact attribute");
		convert(database, conversion, true);
		assertThat(database.query("select stamp from Visit where id = 1")).containsExactly("2024-06-01 12:00:00");
	}

	@Test
	void conversionDropsOnlyTheOffsetOfUtc(TestDatabase database) throws SQLException {
		database.execute(OLDER + TABLE);
		database.execute("insert into Visit (id, daily) values (1, '10:00:00.000000000Z'), (2, '10:00+02:00')");
		TimeConversion conversion = new TimeConversion(ZoneId.systemDefault(), null);
		assertThatThrownBy(() -> convert(database, conversion, false))
			.hasMessageContaining("Visit.daily has an offset");
		database.execute("delete from Visit where id = 2");
		convert(database, conversion, false);
		assertThat(database.query("select daily from Visit")).containsExactly("10:00:00");
	}

	@Test
	void conversionStopsAtATimeThatWouldChange(TestDatabase database) {
		database.execute(OLDER + TABLE);
		database.execute("insert into Visit (id, plain) values (1, '1850-06-01 12:00')");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> convert(database, new TimeConversion(ZoneId.systemDefault(), ZoneId.of("UTC")), false))
			.withMessageContaining("before 1900-01-02 in Visit.plain");
		assertThat(database.query("select plain from Visit")).containsExactly("1850-06-01 12:00:00");
	}

	@Test
	void temporaryTableOfHibernateFollowsItsDatabase(TestDatabase database) throws SQLException {
		database.execute(OLDER + "create table Call (id bigint primary key, made timestamp(9))");
		database.execute("insert into Call values (-1, '2024-06-01 12:00')");
		database.execute("create sequence Call_SEQ increment by 50");
		Map<String, Object> settings = Map.of("hibernate.jdbc.time_zone", "UTC");
		SessionFactory factory = database.build("none", settings, Call.class);
		insertCalls(factory);
		Table.Column made = new Table.Column("Call", "made", "timestamp(9)", List.of(), null);
		database.execute("alter table Call " + new TimeConversion(ZoneId.systemDefault(), ZoneId.of("UTC")).action(made,
				new Use(Attribute.LOCAL, false)));
		assertThatThrownBy(() -> insertCalls(factory)).hasStackTraceContaining("open a new connection");
		insertCalls(database.build("none", settings, Call.class));
		assertThat(database.query("select made from Call")).hasSize(4).containsOnly("2024-06-01 10:00:00");
	}

	/**
	 * Hibernate collects the rows in a temporary table, to give them IDs from its pool.
	 */
	private static void insertCalls(SessionFactory factory) {
		factory.inTransaction((session) -> session.createMutationQuery("insert into Call (made) select :made from Call")
			.setParameter("made", NOON)
			.executeUpdate());
	}

	@Test
	void timeThatIsCalculatedFromAColumnWithAZoneIsNotShifted(TestDatabase database) {
		database.execute(TABLE.replace("timestamp(9)", "timestamptz"));
		SessionFactory factory = start(database, "UTC");
		factory.inTransaction((session) -> session.persist(new Visit(1, NOON)));
		Timestamp next = Timestamp.valueOf(NOON.plusDays(1));
		factory.inSession((session) -> assertThat(session
			.createSelectionQuery(
					"select plain + 1 day, stamp + 1 day from Visit where plain + 1 day = ?1 and stamp + 1 day = ?2",
					Object[].class)
			.setParameter(1, NOON.plusDays(1))
			.setParameter(2, next)
			.list()).containsExactly(new Object[] { NOON.plusDays(1), next }));
	}

	@Test
	void generatedTimesAreThoseOfTheirRow(TestDatabase database) {
		database.execute("create table Stamped (id int primary key, made timestamp, version timestamp)");
		SessionFactory factory = database.build("none", Map.of(), Stamped.class);
		Instant start = Instant.now().minusMillis(1);
		Stamped detached = new Stamped();
		factory.inTransaction((session) -> session.persist(detached));
		Stamped read = factory.fromSession((session) -> session.find(Stamped.class, 0));
		assertThat(read.version).isEqualTo(detached.version);
		assertThat(read.made).isBetween(start, Instant.now());
		long earlier = factory.fromSession((session) -> session
			.createSelectionQuery("from Stamped where made between current_instant - 1 hour and current_instant",
					Stamped.class)
			.getResultCount());
		assertThat(earlier).isOne();
	}

	private static SessionFactory start(TestDatabase database, @Nullable String zone) {
		return database.build("none", (zone != null) ? Map.of("hibernate.jdbc.time_zone", zone) : Map.of(),
				Visit.class);
	}

	private static List<String> visits(SessionFactory factory) {
		return factory.fromSession((session) -> session.createSelectionQuery("from Visit order by id", Visit.class)
			.stream()
			.map(Visit::toString)
			.toList());
	}

	private static LocalDateTime latest(SessionFactory factory, LocalDateTime limit) {
		return factory.fromSession((session) -> session
			.createSelectionQuery("select max(plain) from Visit where coalesce(plain, plain) <= ?1",
					LocalDateTime.class)
			.setParameter(1, limit)
			.getSingleResult());
	}

	private static List<Table.Column> columns(TestDatabase database) throws SQLException {
		return new Table(database.query("select sql from sqlite_schema where name = 'Visit'").getFirst(), List.of())
			.columns();
	}

	private static void convert(TestDatabase database, TimeConversion conversion, boolean defaultsInUtc)
			throws SQLException {
		Sql.execute(database.url(),
				columns(database).stream()
					.filter(TimeConversion::isOld)
					.map((column) -> conversion.action(column,
							new Use(Objects.requireNonNull(ATTRIBUTES.get(column.name())), defaultsInUtc)))
					.collect(Collectors.joining(", ", "alter table Visit ", "")));
	}

	private static String questions(TestDatabase database, TimeConversion conversion) throws SQLException {
		StringJoiner questions = new StringJoiner(", ");
		for (Table.Column column : columns(database).stream().filter(TimeConversion::isOld).toList()) {
			if (hasRows(database, conversion.needsAttribute(column))) {
				questions.add(column.name() + " attribute");
			}
			if (hasRows(database, conversion.needsDefaults(column))) {
				questions.add(column.name() + " defaults");
			}
		}
		return questions.toString();
	}

	private static boolean hasRows(TestDatabase database, @Nullable String condition) {
		return condition != null && !database.query("select id from Visit where " + condition).isEmpty();
	}

	@Entity(name = "Visit")
	static class Visit {

		@Id
		int id;

		@Nullable LocalDateTime plain;

		@Nullable Timestamp stamp;

		@Nullable Instant exact;

		@Nullable LocalTime daily;

		@Nullable Instant zoned;

		Visit() {
		}

		Visit(int id, LocalDateTime time) {
			this.id = id;
			this.plain = time;
			this.stamp = Timestamp.valueOf(time);
			this.exact = this.stamp.toInstant();
			this.daily = time.toLocalTime();
			this.zoned = this.exact;
		}

		@Override
		public String toString() {
			return this.plain + " " + this.stamp + " " + this.exact + " " + this.daily + " " + this.zoned;
		}

	}

	@Entity(name = "Call")
	static class Call {

		@Id
		@GeneratedValue
		long id;

		@Nullable LocalDateTime made;

	}

	@Entity(name = "Stamped")
	static class Stamped {

		@Id
		int id;

		@CreationTimestamp(source = SourceType.DB)
		@Nullable Instant made;

		@Version
		@Nullable Instant version;

	}

}
