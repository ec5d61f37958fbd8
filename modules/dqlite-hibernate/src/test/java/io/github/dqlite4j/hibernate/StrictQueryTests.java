package io.github.dqlite4j.hibernate;

import java.time.LocalDate;
import java.time.LocalTime;
import java.util.List;
import java.util.Map;
import java.util.UUID;

import org.hibernate.SessionFactory;
import org.hibernate.dialect.NullOrdering;
import org.hibernate.engine.spi.SessionFactoryImplementor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Queries have the order and the classes of PostgreSQL.
 */
@ExtendWith(DqliteExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class StrictQueryTests {

	@Test
	void nullIsAboveAllValues(TestDatabase database) {
		SessionFactory factory = ItemTable.WRITTEN.create(database);
		assertThat(factory.unwrap(SessionFactoryImplementor.class).getJdbcServices().getDialect().getNullOrdering())
			.isEqualTo(NullOrdering.GREATEST);
		checkOrder(database, factory);
	}

	@Test
	void aDialectWithoutMetadataKeepsThePlaceOfNull(TestDatabase database) {
		ItemTable.WRITTEN.create(database);
		checkOrder(database, database.build("none", Map.of("hibernate.dialect", new DqliteDialect()), Item.class));
	}

	@ParameterizedTest
	@EnumSource
	void nativeQueriesReturnTheClassesOfTheirTypes(ItemTable table, TestDatabase database) {
		SessionFactory factory = table.create(database);
		Item item = new Item();
		item.due = LocalDate.parse("2024-03-01");
		item.opens = LocalTime.parse("09:00");
		item.created = item.due.atTime(item.opens);
		item.ref = UUID.randomUUID();
		factory.inTransaction((session) -> session.persist(item));
		Object[] row = factory.fromSession((session) -> session.createNativeQuery(
				"select exists (select 1 from Item), max(created), max(due), max(opens), ref from Item group by ref",
				Object[].class)
			.getSingleResult());
		assertThat(row).containsExactly(true, item.created, item.due, item.opens, item.ref);
	}

	private static void checkOrder(TestDatabase database, SessionFactory factory) {
		database.execute("insert into Item (id, due) values (1, '2024-03-01'), (2, null)");
		for (String order : List.of("asc", "asc nulls last", "desc nulls last")) {
			assertThat(ids(factory, order)).as(order).containsExactly(1L, 2L);
		}
		for (String order : List.of("desc", "desc nulls first", "asc nulls first")) {
			assertThat(ids(factory, order)).as(order).containsExactly(2L, 1L);
		}
	}

	private static List<Long> ids(SessionFactory factory, String order) {
		return factory.fromSession(
				(session) -> session.createSelectionQuery("select id from Item order by due " + order, Long.class)
					.list());
	}

}
