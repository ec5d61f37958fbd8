package io.github.dqlite4j.flyway;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import org.flywaydb.core.api.migration.BaseJavaMigration;
import org.flywaydb.core.api.migration.Context;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.ExtendWith;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the guide's backfill in portions.
 */
@ExtendWith(TestDatabaseExtension.class)
class BackfillTests {

	private static final String PORTION = """
			UPDATE purchase SET total = price * quantity
			WHERE id IN (SELECT id FROM purchase WHERE id > ? ORDER BY id LIMIT 1000)
			RETURNING id""";

	@Test
	void othersWriteBetweenThePortions(TestDatabase database) throws IOException, SQLException {
		assertThat(Files.readString(Path.of("..", "..", "docs", "persistence.md")))
			.containsIgnoringWhitespaces(PORTION);
		database.script("V6__tables.sql", """
				create table purchase (id bigint primary key, price int, quantity int);
				insert into purchase select 7 * n, n, 2 from generate_series(1, 2500) s(n);
				create table seen (filled int)""").script("V7__total.sql", "alter table purchase add total int");
		database.configure().javaMigrations(new V8__Fill_total(database)).load().migrate();
		assertThat(database.query("select filled from seen order by rowid")).containsExactly("1000", "2000", "2500",
				"2500");
		assertThat(database.query("select count(*) from purchase where total = 2 * price")).containsExactly("2500");
		assertThat(database.applied()).endsWith("8 Fill total 1");
	}

	/**
	 * The migration of the guide, with a write of another connection after each portion.
	 */
	static class V8__Fill_total extends BaseJavaMigration {

		private final TestDatabase database;

		V8__Fill_total(TestDatabase database) {
			this.database = database;
		}

		@Override
		public boolean canExecuteInTransaction() {
			return false;
		}

		@Override
		public void migrate(Context context) throws SQLException {
			try (PreparedStatement portion = context.getConnection().prepareStatement(PORTION)) {
				long last = Long.MIN_VALUE;
				long before;
				do {
					before = last;
					portion.setLong(1, last);
					try (ResultSet ids = portion.executeQuery()) {
						while (ids.next()) {
							last = Math.max(last, ids.getLong(1));
						}
					}
					this.database.execute("insert into seen select count(total) from purchase");
				}
				while (last > before);
			}
		}

	}

}
