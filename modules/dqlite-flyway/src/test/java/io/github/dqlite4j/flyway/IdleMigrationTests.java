package io.github.dqlite4j.flyway;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.testing.IdleLimitNode;
import io.github.dqlite4j.testing.Sql;
import org.flywaydb.core.api.MigrationVersion;
import org.flywaydb.core.api.migration.Context;
import org.flywaydb.core.api.migration.JavaMigration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the node does not take a migration for an idle transaction.
 */
@Timeout(120)
@Tag("slow")
@Tag("boot-4.0")
class IdleMigrationTests {

	@Test
	void migrationMayComputeWhileOthersWait(@TempDir Path directory) throws Exception {
		try (IdleLimitNode node = new IdleLimitNode(directory.resolve("node"));
				Connection connection = node.connect()) {
			TestDatabase database = new TestDatabase(node.url(), directory);
			database.configure()
				.dataSource(IdleLimitNode.lending(connection))
				.javaMigrations(new Computation(node))
				.load()
				.migrate();
			assertThat(database.query("select * from result")).containsExactly("42");
			node.assertMayNotIdle(connection);
		}
	}

	private record Computation(IdleLimitNode node) implements JavaMigration {

		@Override
		public void migrate(Context context) throws SQLException {
			Sql.execute(context.getConnection(), "create table result (a)");
			this.node.waitForTheLockInVain();
			Sql.execute(context.getConnection(), "insert into result values (42)");
		}

		@Override
		public MigrationVersion getVersion() {
			return MigrationVersion.fromVersion("1");
		}

		@Override
		public String getDescription() {
			return "compute";
		}

		@Override
		public Integer getChecksum() {
			return null;
		}

		@Override
		public boolean canExecuteInTransaction() {
			return true;
		}

	}

}
