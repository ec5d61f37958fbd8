package io.github.dqlite4j.oracle;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.ArrayList;
import java.util.Calendar;
import java.util.Date;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TimeZone;
import java.util.TreeMap;
import java.util.stream.Stream;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.SessionFactory;
import org.hibernate.StatelessSession;
import org.hibernate.cfg.Configuration;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.condition.EnabledIfSystemProperty;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Writes random times of every Java class through JDBC and Hibernate, and compares what
 * is stored, read and found with PostgreSQL. Many lie in a gap or an overlap of summer
 * time, or before 1900. Runs with {@code -Poracle}.
 */
@EnabledIfSystemProperty(named = "oracle.cases", matches = "\\d+")
@RestoresTimeZone
class StoredTimeTests {

	private static final List<String> ZONES = List.of("UTC", "Europe/Berlin", "America/New_York", "Asia/Kolkata");

	/**
	 * Times around which the clocks or the calendars change.
	 */
	private static final List<LocalDateTime> EDGES = Stream
		.of("2024-03-31T02:30", "2024-10-27T02:30", "2024-03-10T02:30", "2024-11-03T01:30", "2024-06-01T00:30",
				"2024-12-31T23:59", "1969-12-31T23:59", "1945-10-14T23:30", "1900-01-01T00:00", "1850-06-01T12:00",
				"1500-06-01T12:00", "2200-07-01T12:00")
		.map(LocalDateTime::parse)
		.toList();

	private static final int ROWS = Integer.getInteger("oracle.times", 100);

	private static PostgreSql server;

	private static Database oracle;

	private static Database ours;

	@BeforeAll
	static void start() throws Exception {
		server = new PostgreSql();
		ours = new Database(SharedNode.createDatabase());
		oracle = server.createDatabase();
	}

	@AfterAll
	static void stop() {
		server.close();
	}

	@ParameterizedTest
	@FieldSource("ZONES")
	void jdbcAgrees(String zone) throws SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		assertAlike(askJdbc(ours), askJdbc(oracle));
	}

	@ParameterizedTest
	@FieldSource("ZONES")
	void hibernateAgrees(String zone) throws SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		for (String setting : List.of("", "UTC", "America/New_York")) {
			assertAlike(askHibernate(ours, setting), askHibernate(oracle, setting));
		}
	}

	private static void assertAlike(Map<String, String> answers, Map<String, String> expected) {
		assertThat(answers).hasSameSizeAs(expected).hasSizeGreaterThan(ROWS);
		List<String> differences = expected.keySet()
			.stream()
			.filter((question) -> !expected.get(question).equals(answers.get(question)))
			.map((question) -> "\n" + question + ": " + answers.get(question) + ", not " + expected.get(question))
			.toList();
		assertThat(differences.stream().limit(12)).as("%d differences", differences.size()).isEmpty();
	}

	private static Random random() {
		return new Random(Long.getLong("oracle.seed", 1));
	}

	private static LocalDateTime next(Random random) {
		int nanos = List.of(0, 500, 500_000_000, 999_999_499, 999_999_500, random.nextInt(1_000_000_000))
			.get(random.nextInt(6));
		LocalDateTime time = EDGES.get(random.nextInt(EDGES.size()))
			.plusMinutes(random.nextBoolean() ? 30L * random.nextInt(-14, 14) : 0)
			.withSecond(random.nextBoolean() ? 59 : 0)
			.withNano(nanos);
		// PostgreSQL rounds the end of a day up even for a date, which we don't
		return (time.getMinute() % 30 == 29 && nanos == 999_999_500) ? time.withSecond(58) : time;
	}

	private static Map<String, String> askJdbc(Database database) throws SQLException {
		Map<String, String> answers = new TreeMap<>();
		Random random = random();
		try (Connection connection = database.connect()) {
			Sql.execute(connection,
					"create table bound (id int, made timestamp, zoned timestamptz, due date, cut timestamp(0))");
			for (int id = 0; id < ROWS; id++) {
				Binding binding = new Binding(next(random), random.nextInt(5), ZONES.get(random.nextInt(ZONES.size())));
				try (PreparedStatement insert = connection.prepareStatement("insert into bound values (" + id
						+ ", ?, ?, ?, ?) returning made, zoned, made::text, made::date::text, due::text, cut::text")) {
					ResultSet row = binding.query(insert);
					Calendar calendar = binding.calendar();
					answers.put(binding + " is read as",
							texts(row.getTimestamp(1), row.getTimestamp(1, calendar), row.getObject(1),
									row.getObject(1, LocalDateTime.class), row.getObject(1, OffsetDateTime.class),
									row.getTimestamp(2), row.getObject(2, OffsetDateTime.class), row.getString(3),
									row.getString(4), row.getString(5), row.getString(6)));
				}
				for (String test : List.of("made = ?", "made < ?", "zoned >= ?", "due >= ?", "due = ?")) {
					try (PreparedStatement query = connection
						.prepareStatement("select count(*) from bound where " + test)) {
						answers.put(binding + " " + test, binding.query(query).getString(1));
					}
				}
			}
			connection.rollback();
		}
		return answers;
	}

	private static Map<String, String> askHibernate(Database database, String setting) throws SQLException {
		Configuration configuration = database.configuration().addAnnotatedClass(Moment.class);
		if (!setting.isEmpty()) {
			configuration.setProperty("hibernate.jdbc.time_zone", setting);
		}
		Map<String, String> answers = new TreeMap<>();
		Random random = random();
		try (SessionFactory factory = configuration.buildSessionFactory();
				Connection connection = database.connect();
				StatelessSession session = factory.openStatelessSession(connection)) {
			Sql.execute(connection, "create table moment (id int primary key, plain timestamp, legacy timestamp, "
					+ "stamp timestamp, exact timestamp, shifted timestamp, daily time, zoned timestamptz, zonedPlain timestamptz)");
			for (int id = 0; id < ROWS; id++) {
				Moment moment = new Moment(id, next(random));
				String name = "With '" + setting + "', " + moment.plain;
				session.insert(moment);
				answers
					.put(name + " is stored as", Sql
						.rows(connection,
								"select plain::text, legacy::text, stamp::text, "
										+ "exact::text, shifted::text, daily::text, (zoned at time zone 'UTC')::text, "
										+ "(zonedPlain at time zone 'UTC')::text from moment where id = " + id)
						.toString());
				answers.put(name + " is read as", session.get(Moment.class, id).toString());
				for (Map.Entry<String, Object> attribute : moment.attributes().entrySet()) {
					String hql = "select count(*), max(%1$s) from Moment where %1$s <= :time"
						.formatted(attribute.getKey());
					answers.put(name + " " + hql,
							texts(session.createSelectionQuery(hql, Object[].class)
								.setParameter("time", attribute.getValue())
								.getSingleResult()));
				}
				answers.put(name + " in SQL",
						texts(session
							.createNativeQuery("select count(*), max(plain) from moment where plain <= :plain "
									+ "and exact <= :exact and plain::date >= :plain", Object[].class)
							.setParameter("plain", moment.plain)
							.setParameter("exact", moment.exact)
							.getSingleResult()));
			}
			connection.rollback();
		}
		return answers;
	}

	private static String texts(Object... values) {
		List<String> texts = new ArrayList<>();
		for (Object value : values) {
			texts.add((value instanceof Timestamp time) ? time.toInstant().toString()
					: (value instanceof Date date) ? "@" + date.getTime() : String.valueOf(value));
		}
		return texts.toString();
	}

	/**
	 * A way to bind a time.
	 */
	private record Binding(LocalDateTime time, int way, String zone) {

		Calendar calendar() {
			return Calendar.getInstance(TimeZone.getTimeZone(this.zone));
		}

		/**
		 * Bind it to all parameters, and return the first row.
		 */
		ResultSet query(PreparedStatement statement) throws SQLException {
			Timestamp timestamp = Timestamp.valueOf(this.time);
			for (int i = statement.getParameterMetaData().getParameterCount(); i > 0; i--) {
				switch (this.way) {
					case 0 -> statement.setObject(i, this.time);
					case 1 -> statement.setTimestamp(i, timestamp);
					case 2 -> statement.setTimestamp(i, timestamp, calendar());
					case 3 -> statement.setObject(i, this.time.atZone(ZoneId.of(this.zone)).toOffsetDateTime());
					default -> statement.setObject(i, new Date(timestamp.getTime()), Types.TIMESTAMP);
				}
			}
			ResultSet rows = statement.executeQuery();
			rows.next();
			return rows;
		}

	}

	@Entity(name = "Moment")
	static class Moment {

		@Id
		int id;

		LocalDateTime plain;

		Date legacy;

		Timestamp stamp;

		Instant exact;

		OffsetDateTime shifted;

		LocalTime daily;

		Instant zoned;

		LocalDateTime zonedPlain;

		Moment() {
		}

		Moment(int id, LocalDateTime time) {
			this.id = id;
			this.plain = time;
			this.stamp = Timestamp.valueOf(time);
			this.legacy = new Date(this.stamp.getTime());
			this.exact = time.toInstant(ZoneOffset.UTC);
			this.shifted = time.atOffset(ZoneOffset.ofHours(2));
			this.daily = time.toLocalTime();
			this.zoned = this.exact;
			this.zonedPlain = time;
		}

		Map<String, Object> attributes() {
			return Map.of("plain", this.plain, "stamp", this.stamp, "exact", this.exact, "shifted", this.shifted,
					"daily", this.daily, "zoned", this.zoned, "zonedPlain", this.zonedPlain);
		}

		@Override
		public String toString() {
			return texts(this.plain, this.legacy, this.stamp, this.exact, this.shifted, this.daily, this.zoned,
					this.zonedPlain);
		}

	}

}
