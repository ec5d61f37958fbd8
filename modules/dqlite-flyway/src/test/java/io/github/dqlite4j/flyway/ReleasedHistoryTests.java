package io.github.dqlite4j.flyway;

import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.testing.Sql;
import org.flywaydb.core.Flyway;
import org.flywaydb.core.api.FlywayException;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the dumps of databases that 80178aee has migrated without a setting, with
 * scripts that PostgreSQL refuses. They are never written again.
 */
@ExtendWith(TestDatabaseExtension.class)
@Tag("slow")
class ReleasedHistoryTests {

	private static final Path FIXTURES = Path.of("src/test/resources/80178aee");

	@ParameterizedTest
	@CsvSource({ "default-schema, shop, public, shop", "created-schema, , shop, public" })
	void historyIsValidAndLaterScriptsRun(String name, String defaultSchema, String wrong, String right,
			TestDatabase database) throws Exception {
		Sql.execute(database.url() + "?verbatim=true", Files.readString(FIXTURES.resolve(name + ".sql")));
		Flyway flyway = database.configure()
			.locations("filesystem:" + FIXTURES.resolve(name), "filesystem:" + database.directory())
			.defaultSchema(defaultSchema)
			.load();
		flyway.validate();
		assertThat(flyway.migrate().migrationsExecuted).isZero();

		String script = "alter table %1$s.item add qty int; insert into %1$s.item (name, total) values ('pen', 1.5)";
		database.script("V2__more.sql", script.formatted(wrong));
		assertThatExceptionOfType(FlywayException.class).isThrownBy(flyway::migrate)
			.withMessageContaining("only " + right + ".item: write that name");
		database.script("V2__more.sql", script.formatted(right));
		assertThat(flyway.migrate().migrationsExecuted).isOne();
		assertThat(database.query("select name, total from item join names using (name) order by id"))
			.containsExactly("too long|19.90", "pen|1.50");
	}

}
