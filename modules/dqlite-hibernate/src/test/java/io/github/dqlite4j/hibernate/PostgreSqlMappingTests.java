package io.github.dqlite4j.hibernate;

import java.net.InetAddress;
import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.OffsetTime;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.stream.IntStream;

import jakarta.persistence.Column;
import jakarta.persistence.Embeddable;
import jakarta.persistence.Entity;
import jakarta.persistence.EnumType;
import jakarta.persistence.Enumerated;
import jakarta.persistence.GeneratedValue;
import jakarta.persistence.GenerationType;
import jakarta.persistence.Id;
import jakarta.persistence.IdClass;
import jakarta.persistence.Inheritance;
import jakarta.persistence.InheritanceType;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaQuery;
import jakarta.persistence.criteria.Root;
import jakarta.persistence.criteria.Subquery;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.Formula;
import org.hibernate.annotations.JdbcType;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.dialect.type.PostgreSQLEnumJdbcType;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.hibernate.id.enhanced.SequenceStyleGenerator;
import org.hibernate.query.SelectionQuery;
import org.hibernate.query.criteria.HibernateCriteriaBuilder;
import org.hibernate.query.sqm.mutation.internal.temptable.LocalTemporaryTableInsertStrategy;
import org.hibernate.query.sqm.mutation.internal.temptable.PersistentTableInsertStrategy;
import org.hibernate.type.SqlTypes;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.RestoresTimeZone;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatException;

/**
 * Mappings and Criteria queries that were written for PostgreSQL.
 */
@ExtendWith(DqliteExtension.class)
@RestoresTimeZone
class PostgreSqlMappingTests {

	@Test
	void criteriaSortByPosition(TestDatabase database) {
		SessionFactory factory = start(database, "create", Item.class);
		database.execute("insert into Item (id, total) values (1, 20), (2, 100), (3, 9)");
		CriteriaBuilder builder = factory.getCriteriaBuilder();
		Map.of(1, List.of(1L, 2L, 3L), 2, List.of(3L, 1L, 2L)).forEach((position, ids) -> {
			CriteriaQuery<Object[]> query = builder.createQuery(Object[].class);
			Root<Item> item = query.from(Item.class);
			query.select(builder.array(item.get("id"), item.get("total")))
				.orderBy(builder.asc(builder.literal(position)));
			factory.inSession(
					(session) -> assertThat(session.createQuery(query).list()).map((row) -> row[0]).isEqualTo(ids));
		});
	}

	@Test
	void criteriaCompareWithAllAndSome(TestDatabase database) {
		SessionFactory factory = start(database, "create", Item.class);
		database.execute("insert into Item (id) values (1), (2), (3)");
		CriteriaBuilder builder = factory.getCriteriaBuilder();
		CriteriaQuery<Long> query = builder.createQuery(Long.class);
		Root<Item> item = query.from(Item.class);
		Subquery<Long> ids = query.subquery(Long.class);
		ids.select(ids.from(Item.class).get("id"));
		query.select(item.get("id")).where(builder.ge(item.get("id"), builder.all(ids)));
		factory.inSession((session) -> assertThat(session.createQuery(query).list()).containsExactly(3L));
		query.where(builder.lt(item.get("id"), builder.some(ids)));
		factory.inSession((session) -> assertThat(session.createQuery(query).list()).containsOnly(1L, 2L));
	}

	@Test
	void readsARepeatedHourAsStandardTime(TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		SessionFactory factory = start(database, "create", Parcel.class);
		database.execute("insert into Parcel (id, sent) values (1, '2026-10-25 02:30:00')");
		assertThat(select(factory, "select sent from Parcel"))
			.containsExactly(Timestamp.from(Instant.parse("2026-10-25T01:30:00Z")));
	}

	@Test
	void storesAnOldTimestampAsItPrints(TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		SessionFactory factory = start(database, "create", Parcel.class);
		Parcel parcel = new Parcel();
		parcel.sent = Timestamp.valueOf("1880-01-01 12:00:00");
		factory.inTransaction((session) -> session.persist(parcel));
		assertThat(database.query("select sent from Parcel")).containsExactly("1880-01-01 12:00:00");
		assertThat(select(factory, "select sent from Parcel")).containsExactly(parcel.sent);
	}

	@Test
	void roundsToTheMappedDigitsOfASecond(TestDatabase database) {
		start(database, "create", Parcel.class).inTransaction((session) -> session.persist(new Parcel()));
		assertThat(select(start(database, "validate", Parcel.class), "select weighed from Parcel"))
			.containsExactly(Instant.parse("2026-03-01T10:00:00.124Z"));
	}

	@Test
	void startsWithTheConnectionSettingsOfHibernate(TestDatabase database) {
		SessionFactory factory = database.build("create", Map.of("hibernate.connection.autocommit", "false",
				"hibernate.connection.handling_mode", "DELAYED_ACQUISITION_AND_HOLD"), Parcel.class);
		assertThat(select(factory, "select count(*) from Parcel")).containsExactly(0L);
	}

	@Test
	void aGeneratorTellsItsSequence(TestDatabase database) {
		assertThat(start(database, "create", Ticket.class).unwrap(SessionFactoryImplementor.class)
			.getMappingMetamodel()
			.getEntityDescriptor(Ticket.class)
			.getGenerator()).isInstanceOfSatisfying(SequenceStyleGenerator.class,
					(generator) -> assertThat(generator.getDatabaseStructure().getPhysicalName())
						.hasToString("Ticket_SEQ"));
	}

	@Test
	void aFormulaKnowsTheWordsOfPostgreSql(TestDatabase database) {
		SessionFactory factory = start(database, "create", Label.class);
		factory.inTransaction((session) -> session.persist(new Label()));
		assertThat(select(factory, "select matching from Label")).containsExactly(true);
	}

	@Test
	void aNativeQueryCanPreferTheTimesOfJdbc(TestDatabase database) {
		SessionFactory factory = database.build("create",
				Map.of("hibernate.query.native.prefer_jdbc_datetime_types", "true"), Item.class);
		database.execute(
				"insert into Item (id, due, opens, created) values (1, '2026-03-01', '09:00', '2026-03-01 09:00')");
		factory.inSession((session) -> assertThat(
				session.createNativeQuery("select due, opens, created from Item", Object[].class).getSingleResult())
			.containsExactly(Date.valueOf("2026-03-01"), Time.valueOf("09:00:00"),
					Timestamp.valueOf("2026-03-01 09:00:00")));
	}

	@ParameterizedTest
	@CsvSource({ "Europe/Berlin, 2026-03-01T10:00", "Etc/UTC, 2026-03-01T09:00" })
	void shiftsALocalTimeFromTheZoneOfHibernate(String zone, LocalDateTime read, TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone(zone));
		SessionFactory factory = database.build("create", Map.of("hibernate.jdbc.time_zone", "UTC"), Item.class);
		database.execute("insert into Item (id, created) values (1, '2026-03-01 09:00')");
		assertThat(select(factory, "select created from Item")).containsExactly(read);
	}

	@Test
	void nativeQueryHasTheClassesOfPostgreSql(TestDatabase database) {
		SessionFactory factory = start(database, "create", Host.class);
		database.execute("""
				create table t (id serial primary key, r real, b blob, l bigint, d double precision, y bytea,
				f boolean, s smallint, z timestamptz, c text)""");
		database.execute("insert into t values (1, 4.2, x'01', 1, 1, x'02', true, 1, '2026-03-01 09:00Z', 'a')");
		factory.inSession(
				(session) -> assertThat(session.createNativeQuery("select * from t", Object[].class).getSingleResult())
					.containsExactly(1, 4.2f, new byte[] { 1 }, 1L, 1.0, new byte[] { 2 }, true, (short) 1,
							Instant.parse("2026-03-01T09:00:00Z"), "a"));
	}

	@Test
	void criteriaRank(TestDatabase database) {
		SessionFactory factory = start(database, "create", Item.class);
		database.execute("insert into Item (id, total) values (1, 9), (2, 100), (3, 9)");
		HibernateCriteriaBuilder builder = factory.getCriteriaBuilder();
		CriteriaQuery<Long> query = builder.createQuery(Long.class);
		Root<Item> item = query.from(Item.class);
		query.select(builder.rank(builder.createWindow().orderBy(builder.asc(item.get("total")))))
			.orderBy(builder.asc(item.get("id")));
		factory.inSession((session) -> assertThat(session.createQuery(query).list()).containsExactly(1L, 3L, 1L));
	}

	@Test
	void comparesANamedEnumWithALiteral(TestDatabase database) {
		database.execute("create type feeling as enum ('SAD', 'OK', 'GLAD')");
		database.execute("create table Diary (id int primary key, mood feeling)");
		database.execute("insert into Diary values (1, 'SAD'), (2, 'OK'), (3, 'GLAD')");
		SessionFactory factory = start(database, "validate", Diary.class);
		assertThat(select(factory, "select id from Diary where mood = OK")).containsExactly(2);
		assertThat(select(factory, "select id from Diary where mood in (SAD)")).containsExactly(1);
		assertThat(select(factory, "select id from Diary where mood >= all (select o.mood from Diary o)"))
			.containsExactly(3);
	}

	@Test
	@Tag("boot-4.1")
	void generatesAPartOfAKey(TestDatabase database) {
		SessionFactory factory = start(database, "create", Line.class);
		Line first = new Line();
		Line second = new Line();
		factory.inTransaction((session) -> {
			session.persist(first);
			session.remove(first);
			session.flush();
			session.persist(second);
		});
		assertThat(second.id).isEqualTo(2);
		assertThat(database.query("select shop || ' ' || id from Line")).containsExactly("7 2");
	}

	@ParameterizedTest
	@ValueSource(classes = { LocalTemporaryTableInsertStrategy.class, PersistentTableInsertStrategy.class })
	void insertsAJoinedSubclassWithAnIdentity(Class<?> strategy, TestDatabase database) {
		SessionFactory factory = database.build("create", Map.of("hibernate.query.insert_strategy", strategy.getName()),
				Vehicle.class, Bus.class);
		factory.inTransaction((session) -> {
			session.createMutationQuery("insert into Bus (name, seats) values ('a', 10), ('b', 20)").executeUpdate();
			session.createMutationQuery("insert into Bus (name, seats) select upper(name), seats + 1 from Bus")
				.executeUpdate();
		});
		assertThat(select(factory, "select name || str(seats) from Bus")).containsExactlyInAnyOrder("a10", "b20", "A11",
				"B21");
	}

	@ParameterizedTest
	@ValueSource(strings = { "2026-03-01T10:00:00Z", "2026-03-01T10:00:00.120Z" })
	void selectsAnInstantInJson(Instant at, TestDatabase database) {
		SessionFactory factory = start(database, "create", Parcel.class);
		Parcel parcel = new Parcel();
		parcel.scan = new Scan(at);
		factory.inTransaction((session) -> session.persist(parcel));
		assertThat(select(factory, "select scan.seen from Parcel where scan.seen = ?1", at)).containsExactly(at);
	}

	@ParameterizedTest
	@ValueSource(strings = { "192.0.2.1", "::1", "2001:0:0:1::10", "2001:db8::1:0:0:1" })
	void storesAnAddressAsItsText(String address, TestDatabase database) throws Exception {
		SessionFactory factory = start(database, "create", Visit.class);
		database.execute("insert into Visit (id, ip) values (1, '" + address + "')");
		assertFindsBothVisits(factory, InetAddress.getByName(address));
		assertThat(database.query(SqlParser.verbatim("select ip from Visit"))).containsExactly(address, address);
		assertThat(select(factory, "select id from Visit where proxy = '192.0.2.09'")).hasSize(1);
		assertThat(select(factory, "select id from Visit where proxy in ('::12', ?1)", "::13")).isEmpty();
		assertThatException().isThrownBy(() -> select(factory, "from Visit where proxy = ?1", "is not 16 bytes!"))
			.withMessageContaining("is not an IP address");
	}

	@Test
	void comparesOnlyTheDurationsAndTimesThatItHasWritten(TestDatabase database) {
		database.execute("create table Shift (id int primary key, took interval, starts timetz)");
		SessionFactory factory = start(database, "validate", Shift.class);
		Shift shift = new Shift();
		factory.inTransaction((session) -> session.persist(shift));
		String byDuration = "select distinct took from Shift where took = ?1";
		String byTime = "select starts from Shift where starts <= ?1 order by starts";
		assertThat(select(factory, byDuration, shift.took)).containsExactly(shift.took);
		assertThat(select(factory, byTime, shift.starts)).containsExactly(shift.starts);
		database.execute("insert into Shift values (2, '1 hour', '10:00+01')");
		assertThatException().isThrownBy(() -> select(factory, byDuration, shift.took))
			.withMessageContaining("Shift.took was not written by Hibernate");
		assertThatException().isThrownBy(() -> select(factory, byTime, shift.starts))
			.withMessageContaining("Shift.starts was not written by Hibernate");
	}

	@ParameterizedTest
	@ValueSource(strings = { "192.0.2.1", "::1", "2001:0:0:1::10", "2001:db8::1:0:0:1" })
	void findsTheAddressesOfAScriptInAnOlderColumn(String address, TestDatabase database) throws Exception {
		database.execute(SqlParser
			.verbatim("create table Visit (id int primary key, ip inet, proxy inet, took interval second(6))"));
		database.execute("insert into Visit values (1, '" + address + "', '192.0.2.9', null)");
		SessionFactory factory = start(database, "validate", Visit.class);
		InetAddress ip = InetAddress.getByName(address);
		assertThat(Logged.by("io.github.dqlite4j.differences", () -> assertFindsBothVisits(factory, ip)))
			.anyMatch((line) -> line.contains("Visit.ip: This older column"));
		assertThat(database.query("select lower(hex(ip)) from Visit where id <> 1")).as("the form that releases read")
			.containsExactly(HexFormat.of().formatHex(ip.getAddress()));
		assertThat(database.query("select id from Visit where ip = '" + address + "' and proxy in ('192.0.2.9', '::')"))
			.hasSize(2);
		assertThat(
				database.query("select id from Visit where ip <> '" + address + "' or ip in ('192.0.2.2', '1:::', '')"))
			.isEmpty();
		assertThat(select(factory, "select id from Visit where proxy = '192.0.2.9'")).hasSize(2);
		for (String cast : List.of("(?1)::inet", "cast(?1 as inet)")) {
			factory.inSession((session) -> assertThat(
					session.createNativeQuery("select id from Visit where ip = " + cast, Object.class)
						.setParameter(1, address)
						.list())
				.as(cast)
				.hasSize(2));
		}
		factory
			.inSession((session) -> assertThat(session.createNativeQuery("select ip from Visit", Object.class).list())
				.containsOnly(address));
	}

	@ParameterizedTest
	@ValueSource(strings = { "blob", "inet" })
	void findsTheAddressesThatAReleaseStoredAsBytes(String type, TestDatabase database) throws Exception {
		database.execute(SqlParser
			.verbatim("create table Visit (id int primary key, ip " + type + ", proxy " + type + ", took interval)"));
		database.execute("insert into Visit (id, ip) values (1, x'c0000201')");
		assertFindsBothVisits(start(database, "validate", Visit.class), InetAddress.getByName("192.0.2.1"));
	}

	@Test
	void storesAnAddressAsTextOnRequest(TestDatabase database) {
		database.execute("create table Host (id int primary key, ip inet)");
		SessionFactory factory = start(database, "validate", Host.class);
		Host host = new Host();
		factory.inTransaction((session) -> session.persist(host));
		assertThat(database.query("select ip from Host")).containsExactly(host.ip.getHostAddress());
		assertThat(select(factory, "select ip from Host where ip = ?1", host.ip)).containsExactly(host.ip);
	}

	private static void assertFindsBothVisits(SessionFactory factory, InetAddress address) {
		Visit visit = new Visit();
		visit.ip = address;
		factory.inTransaction((session) -> session.persist(visit));
		assertThat(select(factory, "select ip from Visit where ip = ?1", address)).containsExactly(address, address);
		assertThat(select(factory, "select took from Visit where took = ?1", visit.took)).containsExactly(visit.took);
	}

	private static SessionFactory start(TestDatabase database, String action, Class<?>... entities) {
		return database.build(action, Map.of(), entities);
	}

	private static List<Object> select(SessionFactory factory, String hql, Object... values) {
		return factory.fromSession((session) -> {
			SelectionQuery<Object> query = session.createSelectionQuery(hql, Object.class);
			IntStream.range(0, values.length).forEach((i) -> query.setParameter(i + 1, values[i]));
			return query.list();
		});
	}

	@Entity(name = "Host")
	static class Host {

		@Id
		int id;

		@JdbcTypeCode(SqlTypes.VARCHAR)
		InetAddress ip = InetAddress.getLoopbackAddress();

	}

	enum Mood {

		SAD, OK, GLAD

	}

	@Embeddable
	record Scan(Instant seen) {
	}

	static class LineKey {

		int shop;

		@Nullable Long id;

	}

	@Entity(name = "Ticket")
	static class Ticket {

		@Id
		@GeneratedValue
		long id;

	}

	@Entity(name = "Label")
	static class Label {

		@Id
		int id;

		String name = "Tea";

		@Formula("name ilike 't%' and '[1]'::jsonb is not null")
		boolean matching;

	}

	@Entity(name = "Diary")
	static class Diary {

		@Id
		int id;

		@Enumerated(EnumType.STRING)
		@JdbcType(PostgreSQLEnumJdbcType.class)
		@Nullable Mood mood;

	}

	@Entity(name = "Line")
	@IdClass(LineKey.class)
	static class Line {

		@Id
		int shop = 7;

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		@Nullable Long id;

	}

	@Entity(name = "Vehicle")
	@Inheritance(strategy = InheritanceType.JOINED)
	static class Vehicle {

		@Id
		@GeneratedValue(strategy = GenerationType.IDENTITY)
		long id;

		String name = "";

	}

	@Entity(name = "Bus")
	static class Bus extends Vehicle {

		int seats;

	}

	@Entity(name = "Parcel")
	static class Parcel {

		@Id
		int id;

		@JdbcTypeCode(SqlTypes.JSON)
		@Nullable Scan scan;

		@Nullable Timestamp sent;

		@Column(secondPrecision = 3)
		Instant weighed = Instant.parse("2026-03-01T10:00:00.1236Z");

	}

	@Entity(name = "Visit")
	static class Visit {

		@Id
		int id = 2;

		@Nullable InetAddress ip;

		@JdbcTypeCode(SqlTypes.INET)
		String proxy = "192.0.2.9";

		@JdbcTypeCode(SqlTypes.INTERVAL_SECOND)
		Duration took = Duration.ofMillis(1500);

	}

	@Entity(name = "Shift")
	static class Shift {

		@Id
		int id = 1;

		Duration took = Duration.ofHours(1);

		OffsetTime starts = OffsetTime.parse("09:00Z");

	}

}
