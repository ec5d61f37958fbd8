package io.github.dqlite4j.hibernate;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TimeZone;
import java.util.UUID;

import io.github.dqlite4j.jdbc.internal.values.GeneratedSql;
import io.github.dqlite4j.testing.RestoresTimeZone;
import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import jakarta.persistence.Index;
import jakarta.persistence.Table;
import org.hibernate.SessionFactory;
import org.hibernate.annotations.JdbcTypeCode;
import org.hibernate.query.SelectionQuery;
import org.hibernate.resource.jdbc.spi.StatementInspector;
import org.hibernate.type.SqlTypes;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tables that follow the dialect or the manual of an earlier release keep their values
 * and their indexes.
 */
@ExtendWith(DqliteExtension.class)
@RestoresTimeZone
class ReleasedTableTests {

	private final List<String> statements = new ArrayList<>();

	@Test
	void decimalsInATextColumnAreNumbers(TestDatabase database) {
		database.execute("create table account (id integer primary key, price text, amount text, copy, serial text)");
		database.execute("insert into account (id, price, amount) values (1, '100.00', '100.00'), (2, '9.10', '9.10')");
		SessionFactory factory = build(database, DecimalTests.Account.class);
		assertThat(select(factory, "select id from account where amount > ?1", new BigDecimal("50")))
			.containsExactly(1L);
		assertThat(select(factory, "select id from account where price > ?1", new BigDecimal("50")))
			.containsExactly(1L);
		assertThat(select(factory, "select amount + ?1 from account order by amount", new BigDecimal("0.20")))
			.containsExactly(new BigDecimal("9.30"), new BigDecimal("100.20"));
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "text", "decimal_text(38,2)" })
	void usesAnIndexOnTheCastOfADecimal(String type, TestDatabase database) {
		database.execute("create table account (id integer primary key, price, amount " + type + ", copy, serial)");
		database.execute("create index by_amount on account (cast(amount as numeric))");
		database.execute("insert into account (id, amount) values (1, '100.00'), (2, '9.10')");
		SessionFactory factory = build(database, DecimalTests.Account.class);
		assertThat(select(factory, "select id from account where amount = ?1", new BigDecimal("9.1")))
			.containsExactly(2L);
		assertThat(plan(factory, new BigDecimal("9.1"))).contains("SEARCH", "by_amount");
	}

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "text", "decimal_text(38,0)" })
	void usesTheIndexOfALongInteger(String type, TestDatabase database) {
		database.execute("create table account (id integer primary key, price, amount, copy, serial " + type + ")");
		database.execute("create unique index by_serial on account (serial)");
		database.execute("insert into account (id, serial) values (1, '123456789012345678901234567890')");
		SessionFactory factory = build(database, DecimalTests.Account.class);
		BigInteger serial = new BigInteger("123456789012345678901234567890");
		assertThat(select(factory, "select id from account where serial = ?1", serial)).containsExactly(1L);
		assertThat(plan(factory, new BigDecimal(serial))).contains("SEARCH", "by_serial");
	}

	@Test
	void instantsStayInUtcBesideAColumnOfANewerRelease(TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		database.execute("create table Stay (id integer primary key, arrived /* no stored form */ timestamp)");
		database.execute("create index by_arrival on Stay (arrived)");
		SessionFactory factory = build(database, Stay.class);
		assertThat(database.query("select lower(type) from pragma_table_info('Stay') where name = 'departed'"))
			.containsExactly("timestamp with time zone");
		factory.inTransaction((session) -> {
			session.persist(new Stay());
			session.createMutationQuery("update Stay set arrived = departed").executeUpdate();
		});
		assertThat(database.query("/* verbatim */ select arrived from Stay"))
			.containsExactly("2024-03-01 12:00:00.000000000Z");
		assertThat(select(factory, "select id from Stay where arrived = departed")).containsExactly(1L);
		assertThat(select(factory, "select id from Stay where arrived < current_timestamp - 1 day"))
			.containsExactly(1L);
		assertThat(plan(factory)).contains("SEARCH", "by_arrival");
	}

	/**
	 * Spring Data derives the first two conditions from {@code findByNameStartingWith}
	 * and its twin that ignores case.
	 */
	@Tag("slow")
	@Test
	void usesTheIndexesOfAGeneratedTable(TestDatabase database) {
		Map<String, Object> settings = Map.of("hibernate.session_factory.statement_inspector",
				(StatementInspector) this::note);
		SessionFactory factory = database.build("update", settings, Offer.class);
		database.execute("create index by_upper on Offer (upper(name))");
		database.execute("insert into Offer (id, name, price) values (1, 'a_i', 100), (2, 'abi', 9.1)");
		Map<String, Object> conditions = Map.of("name like ?1 escape '\\'", "a\\_%",
				"upper(name) like upper(?1) escape '\\'", "A\\_i%", "name like concat(?1, '%i')", "ab", "price = ?1",
				new BigDecimal("9.1"), "price < ?1", BigDecimal.TEN);
		conditions.forEach((condition, value) -> {
			assertThat(select(factory, "select id from Offer where " + condition, value)).as(condition).hasSize(1);
			assertThat(plan(factory, value)).as(condition).contains("SEARCH o1_0").doesNotContain("SCAN o1_0");
		});
		for (String query : List.of("select max(price) from Offer",
				"select price from Offer order by price desc limit 1")) {
			assertThat(select(factory, query)).containsExactly(new BigDecimal("100.00"));
			assertThat(plan(factory)).as(query).contains("dqlite_sort_").doesNotContain("B-TREE");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "validate", "update" })
	void readsAndWritesTextsAndNarrowNumbers(String action, TestDatabase database) {
		// as Liquibase has declared int, uuid, jsonb and numeric in 80178aee
		database.execute("/* verbatim */ create table Entry (id INTEGER primary key, hits INTEGER, ref char(36), "
				+ "doc TEXT, total NUMBER(38, 2))");
		database.execute("/* verbatim */ insert into Entry values "
				+ "(1, 5000000000, 'a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11', '{\"a\": 1}', 19.9)");
		SessionFactory factory = database.build(action, Map.of(), Entry.class);
		Entry added = new Entry();
		factory.inTransaction((session) -> {
			Entry stored = session.find(Entry.class, 1L);
			assertThat(stored).extracting("hits", "ref", "doc", "total")
				.containsExactly(5_000_000_000L, UUID.fromString("a0eebc99-9c0b-4ef8-bb6d-6bb9bd380a11"),
						Map.of("a", 1), new BigDecimal("19.90"));
			stored.hits = action.equals("update") ? Long.MAX_VALUE : 7;
			session.persist(added);
		});
		assertThat(select(factory, "from Entry where ref = ?1", added.ref)).singleElement()
			.usingRecursiveComparison()
			.isEqualTo(added);
		assertThat(select(factory, "select hits from Entry where id = 1"))
			.containsExactly(action.equals("update") ? Long.MAX_VALUE : 7L);
	}

	private String note(String sql) {
		this.statements.add(sql);
		return sql;
	}

	private SessionFactory build(TestDatabase database, Class<?> entity) {
		StatementInspector inspector = this::note;
		return database.build("update", Map.of("hibernate.session_factory.statement_inspector", inspector), entity);
	}

	private static List<Object> select(SessionFactory factory, String hql, Object... values) {
		return factory.fromSession((session) -> {
			SelectionQuery<Object> query = session.createSelectionQuery(hql, Object.class);
			for (int i = 0; i < values.length; i++) {
				query.setParameter(i + 1, values[i]);
			}
			return query.list();
		});
	}

	private String plan(SessionFactory factory, Object... values) {
		String sql = "explain query plan " + this.statements.get(this.statements.size() - 1);
		return factory.fromSession((session) -> session.doReturningWork((connection) -> {
			// the driver accepts its operands only from Hibernate
			GeneratedSql.recognizeWith(() -> true);
			try (PreparedStatement statement = connection.prepareStatement(sql)) {
				for (int i = 0; i < values.length; i++) {
					statement.setObject(i + 1, values[i]);
				}
				StringBuilder plan = new StringBuilder();
				try (ResultSet steps = statement.executeQuery()) {
					while (steps.next()) {
						plan.append(steps.getString("detail")).append('\n');
					}
				}
				return plan.toString();
			}
			finally {
				GeneratedSql.recognizeWith(GeneratedStatements::isOneRunning);
			}
		}));
	}

	@Entity(name = "Entry")
	static class Entry {

		@Id
		long id = 2;

		long hits = 1;

		UUID ref = new UUID(1, 2);

		@JdbcTypeCode(SqlTypes.JSON)
		Map<String, Integer> doc = Map.of("b", 2);

		BigDecimal total = new BigDecimal("1.50");

	}

	@Entity(name = "Offer")
	@Table(indexes = { @Index(columnList = "name"), @Index(columnList = "price") })
	static class Offer {

		@Id
		long id;

		String name;

		BigDecimal price;

	}

	@Entity(name = "Stay")
	static class Stay {

		@Id
		long id = 1;

		Instant arrived;

		Instant departed = Instant.parse("2024-03-01T12:00:00Z");

	}

}
