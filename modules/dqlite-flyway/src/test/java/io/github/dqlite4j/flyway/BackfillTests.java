package io.github.dqlite4j.flyway;

import java.sql.SQLException;

import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the guide's backfill in portions.
 */
@ExtendWith(TestDatabaseExtension.class)
class BackfillTests {

	@Test
	void eachPortionCommitsAndAFailedRunCanBeRepeated(TestDatabase database) throws SQLException {
		database.script("V6__table.sql", """
				create table purchase (id bigint primary key, price int, quantity int);
				insert into purchase select 7 * n, n, 2 from generate_series(1, 2500) s(n);
				update purchase set quantity = -2 where price = 2400""")
			.script("V7__total.sql", "alter table purchase add total int check (total > 0)");
		Flyway flyway = database.configure().javaMigrations(new V8__Fill_total()).load();
		assertThatExceptionOfType(FlywayException.class).isThrownBy(flyway::migrate);
		assertThat(database.query("select count(total) from purchase")).containsExactly("2000");
		database.execute("update purchase set quantity = 2 where price = 2400");
		flyway.repair();
		flyway.migrate();
		assertThat(database.query("select count(*) from purchase where total = 2 * price")).containsExactly("2500");
		assertThat(database.applied()).endsWith("8 Fill total 1");
	}

}
