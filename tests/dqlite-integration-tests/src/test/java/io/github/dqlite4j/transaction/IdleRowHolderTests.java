package io.github.dqlite4j.transaction;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.testing.IdleLimitNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that {@code idle-transaction-timeout} only ends a holder of rows that is in the
 * way.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class IdleRowHolderTests {

	@Test
	void onlyTheHolderThatBlocksAWriterIsEnded(@TempDir Path directory) throws Exception {
		try (IdleLimitNode node = new IdleLimitNode(directory)) {
			String url = node.url() + "?busyTimeout=4m";
			Sql.execute(url, "create table counter (id int primary key, n int)",
					"insert into counter values (1, 0), (2, 0), (3, 0)");
			try (Connection harmless = holding(url, 1); Connection blocking = holding(url, 2)) {
				Sql.execute(url, "update counter set n = n + 10 where id = 3");
				// this returns after the limit, for which the other holder has idled too
				Sql.execute(url, "update counter set n = n + 10 where id = 2");
				assertThatExceptionOfType(SQLException.class).isThrownBy(blocking::commit)
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25P03"));
				harmless.commit();
			}
			assertThat(Sql.rows(url, "select n from counter order by id")).containsExactly("1", "10", "10");
		}
	}

	/**
	 * Writes on another thread, or later transactions would be its inner ones.
	 */
	private static Connection holding(String url, int id) throws Exception {
		FutureTask<Connection> task = new FutureTask<>(() -> {
			Connection connection = DriverManager.getConnection(url);
			connection.setAutoCommit(false);
			Sql.execute(connection, "update counter set n = n + 1 where id = " + id);
			return connection;
		});
		new Thread(task).start();
		return task.get();
	}

}
