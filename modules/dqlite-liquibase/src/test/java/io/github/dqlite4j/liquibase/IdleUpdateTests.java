package io.github.dqlite4j.liquibase;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;

import io.github.dqlite4j.testing.IdleLimitNode;
import liquibase.Liquibase;
import liquibase.database.Database;
import liquibase.database.jvm.JdbcConnection;
import liquibase.resource.DirectoryResourceAccessor;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that the node does not take an update for an idle transaction.
 */
@Tag("slow")
@Timeout(120)
class IdleUpdateTests {

	private static IdleLimitNode node;

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void changeMayComputeWhileOthersWait(boolean oneTransaction, @TempDir Path directory) throws Exception {
		try (IdleLimitNode started = new IdleLimitNode(directory.resolve("node"));
				Connection connection = started.connect()) {
			node = started;
			Path changeLog = Files.createDirectory(directory.resolve("log"));
			TestDatabase database = new TestDatabase(node.url(), changeLog)
				.changeSet("id: 1\nrunInTransaction: " + oneTransaction, "- sql: {sql: 'create table result (a)'}\n")
				.changeSet("id: 2", "- sql: {sql: 'insert into result values (41)'}\n- customChange: {class: '"
						+ Computation.class.getName() + "'}\n- sql: {sql: 'update result set a = a + 1'}\n");
			try (Liquibase liquibase = new Liquibase(TestDatabase.CHANGE_LOG, new DirectoryResourceAccessor(changeLog),
					new JdbcConnection(IdleLimitNode.lending(connection).getConnection()))) {
				liquibase.update("");
			}
			assertThat(database.query("select * from result")).containsExactly("42");
			node.assertMayNotIdle(connection);
		}
	}

	public static class Computation extends Interruption {

		@Override
		public void execute(Database database) {
			node.waitForTheLockInVain();
		}

	}

}
