package io.github.dqlite4j.hibernate;

import java.sql.SQLException;
import java.util.Map;

import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for {@code pg_advisory_xact_lock} in a native query.
 */
@ExtendWith(DqliteExtension.class)
class AdvisoryLockTests {

	private static final String LOCK = "select pg_advisory_xact_lock(1)";

	@Test
	void lockIsHeldUntilTheCommit(TestDatabase database) throws SQLException {
		String other = database.url().replaceFirst("\\?.*", "") + "?busyTimeout=0";
		database.build("none", Map.of()).inTransaction((session) -> {
			session.createNativeQuery("select pg_advisory_xact_lock(:key)", Object.class)
				.setParameter("key", 1L)
				.getSingleResult();
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.rows(other, LOCK))
				.withMessageContaining("busyTimeout");
		});
		assertThat(Sql.rows(other, LOCK)).hasSize(1);
	}

}
