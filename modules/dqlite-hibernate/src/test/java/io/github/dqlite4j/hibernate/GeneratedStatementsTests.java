package io.github.dqlite4j.hibernate;

import java.util.Map;

import jakarta.persistence.Entity;
import jakarta.persistence.Id;
import org.hibernate.JDBCException;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The dialect takes times apart as texts, which the driver refuses from anybody else.
 */
@Tag("slow")
@ExtendWith(DqliteExtension.class)
class GeneratedStatementsTests {

	@Test
	void onlyTheDialectMayMixTypes(TestDatabase database) {
		SessionFactory factory = ItemTable.GENERATED.create(database);
		database.execute("insert into Item (id, created) values (1, '2026-03-01 09:00')");
		factory.inSession((session) -> assertThat(
				session.createSelectionQuery("select id from Item where created + 1 second > created", Long.class)
					.list())
			.containsExactly(1L));
		assertRefused("42883", () -> factory.inSession(
				(session) -> session.createNativeQuery("select substr(created, 1, 4) from Item", Object.class).list()));
	}

	@Test
	void aNumberThatIsMappedToAColumnOfTextsIsNotCompared(TestDatabase database) {
		database.execute("create table Parcel (id bigint primary key, code varchar(9))");
		SessionFactory factory = database.build("none", Map.of(), Parcel.class);
		assertRefused("42883", () -> factory
			.inTransaction((session) -> session.createMutationQuery("delete Parcel where code > 50").executeUpdate()));
	}

	@Test
	void anUngroupedAttributeIsRefused(TestDatabase database) {
		SessionFactory factory = ItemTable.GENERATED.create(database);
		assertRefused("42803",
				() -> factory.inSession(
						(session) -> session.createSelectionQuery("select name from Item group by price", String.class)
							.list()));
	}

	private static void assertRefused(String state, Runnable query) {
		assertThatExceptionOfType(JDBCException.class).isThrownBy(query::run)
			.extracting(JDBCException::getSQLState)
			.isEqualTo(state);
	}

	@Entity(name = "Parcel")
	static class Parcel {

		@Id
		long id;

		int code;

	}

}
