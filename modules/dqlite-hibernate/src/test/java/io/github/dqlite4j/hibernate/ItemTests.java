package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.sql.PreparedStatement;
import java.sql.Timestamp;
import java.time.Duration;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.util.List;
import java.util.TimeZone;
import java.util.function.BiFunction;
import java.util.function.Consumer;

import io.github.dqlite4j.testing.RestoresTimeZone;
import jakarta.persistence.criteria.CriteriaBuilder;
import jakarta.persistence.criteria.CriteriaQuery;
import jakarta.persistence.criteria.CriteriaUpdate;
import jakarta.persistence.criteria.Path;
import jakarta.persistence.criteria.Predicate;
import jakarta.persistence.criteria.Root;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.hibernate.JDBCException;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.Parameter;
import org.junit.jupiter.params.ParameterizedClass;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.within;

/**
 * Entities and Criteria give the answers of PostgreSQL.
 */
@Tag("slow")
@ExtendWith(DqliteExtension.class)
@ParameterizedClass
@CsvSource({ "WRITTEN, UTC", "WRITTEN, Europe/Berlin", "GENERATED, UTC", "GENERATED, Europe/Berlin",
		"NARROW, Europe/Berlin" })
@RestoresTimeZone
class ItemTests {

	private static final Instant NOON = Instant.parse("2024-03-01T12:00:00Z");

	private static final Duration MARGIN = Duration.ofMinutes(5);

	@Parameter(0)
	ItemTable table;

	@Parameter(1)
	ZoneId zone;

	@BeforeEach
	void setZone() {
		TimeZone.setDefault(TimeZone.getTimeZone(this.zone));
	}

	@Test
	void roundsAmountsToTheirColumn(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		save(factory, (item) -> {
			item.price = new BigDecimal("23.7881");
			item.total = new BigDecimal("23.7881");
		});
		assertThat(load(factory).price).isEqualTo("23.79");
		assertThat(load(factory).total).isEqualTo("23.79");
	}

	@Test
	void addsAHundredTimesWithoutAnError(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		save(factory, (item) -> item.price = new BigDecimal("0.00"));
		factory.inTransaction((session) -> {
			for (int i = 0; i < 100; i++) {
				session.createMutationQuery("update Item set price = price + ?1")
					.setParameter(1, new BigDecimal("0.10"))
					.executeUpdate();
			}
		});
		assertThat(count(factory, (cb, item) -> cb.ge(item.get("price"), new BigDecimal("10.00")))).isOne();
		assertThat(load(factory).price).isEqualTo("10.00");
	}

	@Test
	void keepsOrRefusesLongAmounts(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		save(factory, (item) -> item.total = new BigDecimal("12345678901234567.00"));
		if (this.table != ItemTable.NARROW) {
			execute(factory, "update Item set total = total + 0.89");
			execute(factory, "update Item set total = total + 0.01");
			assertThat(load(factory).total).isEqualTo("12345678901234567.90");
		}
		else {
			assertRefused("22003", "total", () -> execute(factory, "update Item set total = total + 0.89"));
		}
	}

	@Test
	void keepsOrRefusesTheDigitsOfJson(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		if (this.table != ItemTable.NARROW) {
			save(factory, (item) -> item.doc = "1.10");
			assertThat(load(factory).doc).isEqualTo("1.10");
		}
		else {
			assertRefused("22023", "doc", () -> save(factory, (item) -> item.doc = "1.10"));
		}
	}

	@Test
	void readsInstantsThatSqlHasWritten(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		for (String literal : List.of("2024-03-01 12:00:00+00", "2024-03-01 14:00:00+02:00")) {
			database.execute("insert or replace into item (id, seen) values (1, '" + literal + "')");
			assertThat(load(factory).seen).as(literal).isEqualTo(NOON);
		}
		Instant repeatedHour = Instant.parse("2024-10-27T00:30:00Z");
		for (Instant instant : List.of(NOON, repeatedHour)) {
			factory.inTransaction((session) -> session.doWork((connection) -> {
				try (PreparedStatement update = connection.prepareStatement("update item set seen = ?")) {
					update.setTimestamp(1, Timestamp.from(instant));
					update.executeUpdate();
				}
			}));
			assertThat(load(factory).seen).isEqualTo(instant);
		}
	}

	@Test
	void nativeQueriesFindSavedValues(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		save(factory, (item) -> {
			item.seen = NOON;
			item.created = LocalDateTime.parse("2024-03-01T10:00");
			item.total = new BigDecimal("9.00");
			item.active = true;
		});
		factory.inSession((session) -> assertThat(session.createNativeQuery("""
				select total from item where seen = ?1 and not seen < ?2 and created <= '2024-03-01 10:00:00'
				and total < 50 and active = 'true'""", BigDecimal.class)
			.setParameter(1, Timestamp.from(NOON))
			.setParameter(2, Timestamp.from(NOON.minusSeconds(1800)))
			.list()).containsExactly(new BigDecimal("9.00")));
	}

	@Test
	void criteriaCalculateExactly(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		save(factory, (item) -> {
			item.price = new BigDecimal("1.10");
			item.qty = 3;
			item.total = new BigDecimal("3.30");
		});
		assertThat(count(factory,
				(cb, item) -> cb.equal(cb.prod(item.<Number>get("price"), item.<Number>get("qty")), item.get("total"))))
			.isOne();
		assertThat(count(factory, (cb, item) -> cb.lt(cb.prod(item.<Number>get("price"), 3), new BigDecimal("1.00"))))
			.isZero();
		factory.inTransaction((session) -> {
			CriteriaBuilder cb = session.getCriteriaBuilder();
			CriteriaUpdate<Item> update = cb.createCriteriaUpdate(Item.class);
			Path<Number> price = update.from(Item.class).get("price");
			session.createMutationQuery(update.set(price, cb.quot(cb.sum(price, new BigDecimal("8.90")), 4)))
				.executeUpdate();
			CriteriaQuery<BigDecimal> query = cb.createQuery(BigDecimal.class);
			Root<Item> item = query.from(Item.class);
			query.select(cb.round(cb.sum(cb.diff(item.<BigDecimal>get("total"), item.<BigDecimal>get("price"))), 3));
			assertThat(session.createQuery(query).getSingleResult()).isEqualTo("0.800");
		});
	}

	@Test
	void criteriaCompareTimesAndNames(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		database.execute("insert into item (id, name, created) values (1, 'Müller', '2024-03-01 00:00:00')");
		assertThat(count(factory, (cb, item) -> cb.equal(item.get("created"), LocalDateTime.parse("2024-03-01T00:00"))))
			.isOne();
		assertThat(count(factory, (cb, item) -> cb.between(item.<Instant>get("seen"), Instant.now().minus(MARGIN),
				Instant.now().plus(MARGIN))))
			.isOne();
		assertThat(
				count(factory, (cb, item) -> cb.lessThanOrEqualTo(item.<Timestamp>get("seen"), cb.currentTimestamp())))
			.isOne();
		assertThat(count(factory, (cb, item) -> cb.like(cb.upper(item.get("name")), "MÜ%"))).isOne();
	}

	@Test
	void defaultsAreNow(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		save(factory, (item) -> item.name = "a");
		assertThat(load(factory).created).isCloseTo(LocalDateTime.now(), within(MARGIN));
		assertThat(load(factory).seen).isCloseTo(Instant.now(), within(MARGIN));
	}

	@Test
	void refusesWhatTheColumnsCannotHold(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		assertRefused("22001", "name", () -> save(factory, (item) -> item.name = "x".repeat(21)));
		assertRefused("22003", "price", () -> save(factory, (item) -> item.price = new BigDecimal("12345678901.00")));
		assertRefused("22P02", "doc", () -> save(factory, (item) -> item.doc = "{oops"));
		save(factory, (item) -> item.qty = Integer.MAX_VALUE);
		assertRefused("22003", "qty", () -> execute(factory, "update Item set qty = qty + 1"));
		assertRefused("22008", "2024-02-30",
				() -> execute(factory, "update Item set due = cast('2024-02-30' as LocalDate)"));
		assertRefused("22P02", "maybe", () -> execute(factory, "update Item set active = cast('maybe' as Boolean)"));
		assertThat(load(factory).qty).isEqualTo(Integer.MAX_VALUE);
	}

	@Test
	void aKeyHasAllItsBits(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		save(factory, (item) -> item.id = Long.MAX_VALUE);
		assertThat(database.query("select id from item")).containsExactly(Long.toString(Long.MAX_VALUE));
	}

	@Test
	void refusesResultsThatDoNotExist(TestDatabase database) {
		SessionFactory factory = this.table.create(database);
		database.execute("insert into item (id, price, qty) values (1, 5.00, 0), (2, 5.00, 1)");
		assertRefused("22012", "zero", () -> execute(factory, "update Item set price = price / qty"));
		assertRefused("21000", "more than one row",
				() -> execute(factory, "delete from Item where qty = (select i.qty from Item i)"));
		assertThat(database.query("select price from item")).containsExactly("5.00", "5.00");
	}

	private static void assertRefused(String state, String named, ThrowingCallable action) {
		assertThatExceptionOfType(JDBCException.class).isThrownBy(action).satisfies((ex) -> {
			assertThat(ex.getSQLState()).isEqualTo(state);
			assertThat(ex.getSQLException().getMessage()).contains(named);
		});
	}

	private static void save(SessionFactory factory, Consumer<Item> values) {
		Item item = new Item();
		values.accept(item);
		factory.inTransaction((session) -> session.persist(item));
	}

	private static Item load(SessionFactory factory) {
		return factory.fromSession((session) -> session.find(Item.class, 1L));
	}

	private static void execute(SessionFactory factory, String hql) {
		factory.inTransaction((session) -> session.createMutationQuery(hql).executeUpdate());
	}

	private static int count(SessionFactory factory, BiFunction<CriteriaBuilder, Root<Item>, Predicate> condition) {
		CriteriaBuilder builder = factory.getCriteriaBuilder();
		CriteriaQuery<Item> query = builder.createQuery(Item.class);
		query.where(condition.apply(builder, query.from(Item.class)));
		return factory.fromSession((session) -> session.createQuery(query).getResultList().size());
	}

}
