package io.github.dqlite4j.flyway;

import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for enums and trigger functions, which the driver keeps in a table.
 */
@ExtendWith(TestDatabaseExtension.class)
@Tag("slow")
@Tag("boot-4.0")
class RememberedDefinitionTests {

	@Test
	void laterScriptsKnowThemUntilClean(TestDatabase database) throws SQLException {
		database.script("V1__types.sql", """
				create type mood as enum ('sad');
				create function touch() returns trigger as $$
				begin
					new.changed = now();
					return new;
				end;
				$$ language plpgsql;""").script("V2__table.sql", """
				create table t (a mood, changed timestamp);
				create trigger touch before update on t for each row execute function touch();
				alter type mood add value 'happy';
				insert into t (a) values ('sad');
				update t set a = 'happy';""");
		for (int round = 0; round < 2; round++) {
			assertThat(database.flyway().migrate().migrationsExecuted).isEqualTo(2);
			assertThat(database.query("select a from t where changed is not null")).containsExactly("happy");
			database.flyway().clean();
			assertThat(database.objects()).isEmpty();
		}
	}

	@Test
	void theirTableDoesNotNeedABaseline(TestDatabase database) throws SQLException {
		database.execute("create schema shop; create extension pgcrypto; create type mood as enum ('sad'); "
				+ "create sequence s; drop sequence s");
		assertThat(database.script("V1__table.sql", "create table t (a mood)").flyway().migrate().migrationsExecuted)
			.isOne();
	}

}
