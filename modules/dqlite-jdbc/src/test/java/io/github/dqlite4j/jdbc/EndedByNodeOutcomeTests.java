package io.github.dqlite4j.jdbc;

import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.ScriptedServer;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for requests that the node has ended on purpose, at each point of a transaction.
 * They are reported with the node's text and never repeated, and the connection goes on.
 */
class EndedByNodeOutcomeTests extends ScriptedTests {

	private static final String TEXT = "the reason of the node";

	static Stream<Arguments> failures() {
		return Stream.of(Arguments.of(25865, "25P03"), Arguments.of(26121, "40001"), Arguments.of(26377, "57P01"),
				Arguments.of(26633, "57014"), Arguments.of(25869, "53100"), Arguments.of(26125, "53100"));
	}

	@ParameterizedTest
	@MethodSource("failures")
	void outsideATransaction(int code, String state) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		for (String sql : List.of("SELECT a", "INSERT INTO t VALUES (1)")) {
			server.on(sql, Answer.failure(code, TEXT));
			assertFails(code, state, () -> execute(connection, sql));
			assertThat(server.count(sql)).isOne();
		}
		assertGoesOn(connection);
	}

	@ParameterizedTest
	@MethodSource("failures")
	void insideATransaction(int code, String state) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		for (boolean batch : List.of(false, true)) {
			execute(connection, "INSERT INTO t VALUES (1)");
			server.on("UPDATE", Answer.failure(code, TEXT));
			try (PreparedStatement update = connection.prepareStatement("UPDATE t SET a = 1")) {
				update.addBatch();
				assertFails(code, state, batch ? update::executeBatch : update::executeUpdate);
			}
			assertThatExceptionOfType(SQLException.class).isThrownBy(connection::commit);
			connection.rollback();
		}
		assertThat(server.count("UPDATE")).isEqualTo(2);
		assertThat(server.count("COMMIT")).isZero();
		assertGoesOn(connection);
	}

	@ParameterizedTest
	@MethodSource("failures")
	void atTheEndOfATransaction(int code, String state) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("COMMIT", Answer.failure(code, TEXT));
		assertFails(code, state, connection::commit);
		assertThat(server.count("COMMIT")).isOne();
		execute(connection, "INSERT INTO t VALUES (2)");
		server.on("ROLLBACK", Answer.failure(code, TEXT));
		connection.rollback();
		assertGoesOn(connection);
	}

	@Test
	void savepointDoesNotHideThatTheTransactionMustBeRepeated() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		Savepoint savepoint = connection.setSavepoint();
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("ROLLBACK TO", Fault.CUT.answer());
		connection.rollback(savepoint);
		connection.releaseSavepoint(savepoint);
		assertOutcome("25P02 SQLTransactionRollbackException", () -> execute(connection, "INSERT INTO t VALUES (2)"));
		assertOutcome("40001 SQLTransactionRollbackException", connection::commit);
		assertThat(server.count("COMMIT")).isZero();
	}

	@Test
	void lackOfMemoryIsNoDamage() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		server.on("SELECT a", Answer.failure(7, TEXT));
		assertFails(7, "53100", () -> execute(connection, "SELECT a"));
	}

	private static void assertFails(int code, String state, ThrowingCallable action) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(action).withMessageContaining(TEXT).satisfies((ex) -> {
			assertThat(ex.getSQLState()).isEqualTo(state);
			assertThat(ex.getErrorCode()).isEqualTo(code);
		});
	}

	private static void assertGoesOn(DqliteConnection connection) throws Exception {
		assertWriteQueueIsFree(connection);
		execute(connection, "INSERT INTO t VALUES (3)");
		connection.setAutoCommit(true);
		assertThat(read(connection, "SELECT b")).containsExactly(1L);
	}

}
