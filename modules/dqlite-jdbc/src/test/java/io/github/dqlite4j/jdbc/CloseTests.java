package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.ScriptedServer;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for closing a connection that is in use.
 */
@Tag("slow")
class CloseTests extends ScriptedTests {

	/**
	 * The closing thread does not wait for the timeouts of the statement.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "SELECT 8", "INSERT INTO t VALUES (1)" })
	void closeAbortsTheStatementOfAnotherThread(String sql) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, "&readTimeout=10m");
		server.always(sql, Answer.stall());
		CompletableFuture<String> state = CompletableFuture.supplyAsync(() -> {
			try {
				execute(connection, sql);
				return "completed";
			}
			catch (SQLException ex) {
				return ex.getSQLState();
			}
		});
		Awaiting.until("the statement is running", () -> server.count(sql) == 1);
		connection.close();
		assertThat(state.get(20, TimeUnit.SECONDS)).isEqualTo(sql.startsWith("INSERT") ? "08007" : "08003");
		assertThat(connection.isClosed()).isTrue();
		awaitClosed(server, 0);
		assertWriteQueueIsFree(connection);
	}

	@Test
	void closeDoesNotWaitLongForTheEndOfAReadOnlyTransaction() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, "&readTimeout=10m");
		server.always("COMMIT", Answer.stall());
		connection.setReadOnly(true);
		connection.setAutoCommit(false);
		read(connection, "SELECT 8");
		connection.commit();
		connection.close();
		awaitClosed(server, 0);
	}

}
