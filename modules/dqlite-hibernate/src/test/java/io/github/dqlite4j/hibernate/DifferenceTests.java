package io.github.dqlite4j.hibernate;

import java.time.LocalDateTime;
import java.util.TimeZone;

import io.github.dqlite4j.testing.RestoresTimeZone;
import org.hibernate.SessionFactory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The documented differences from Hibernate on PostgreSQL.
 */
@Tag("slow")
@ExtendWith(DqliteExtension.class)
@RestoresTimeZone
class DifferenceTests {

	@Test
	void aLocalTimeThatAnEarlierReleaseHasGeneratedIsComparedInUtc(TestDatabase database) {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		SessionFactory factory = ItemTable.RELEASED.create(database);
		database.execute("insert into Item (id, created) values (1, '2024-03-01 12:00:00.000000000Z')");
		factory.inSession((session) -> assertThat(
				session.createSelectionQuery("select created from Item where created = ?1", LocalDateTime.class)
					.setParameter(1, LocalDateTime.parse("2024-03-01T12:00"))
					.list())
			.containsExactly(LocalDateTime.parse("2024-03-01T13:00")));
	}

}
