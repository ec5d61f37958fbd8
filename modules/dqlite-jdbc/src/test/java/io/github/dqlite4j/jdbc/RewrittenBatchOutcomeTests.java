package io.github.dqlite4j.jdbc;

import java.sql.BatchUpdateException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.ScriptedServer;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for batches of three statements with 128 rows each, of which the second fails.
 */
class RewrittenBatchOutcomeTests extends ScriptedTests {

	private static final String INSERT = "INSERT INTO t VALUES (?)";

	private static final int ROWS = 128;

	private static final int SIZE = 3 * ROWS;

	private static final Answer INSERTED = Answer.result(ROWS, ROWS);

	private static int[] run(DqliteConnection connection) throws SQLException {
		try (PreparedStatement statement = connection.prepareStatement(INSERT)) {
			for (int i = 0; i < SIZE; i++) {
				statement.setInt(1, i);
				statement.addBatch();
			}
			return statement.executeBatch();
		}
	}

	private ScriptedServer scripted() throws Exception {
		return server().always("SELECT EXISTS", Answer.rows(0)).always("WITH s", Answer.rows(1));
	}

	@Test
	void batchIsOneTransactionWithFewStatements() throws Exception {
		ScriptedServer server = scripted().on(INSERT, INSERTED, INSERTED, INSERTED);
		assertThat(run(connect(server))).hasSize(SIZE).containsOnly(1);
		assertThat(server.count(INSERT)).isEqualTo(3);
		assertThat(server.count("ROLLBACK")).isZero();
		assertThat(server.executed()).startsWith("BEGIN IMMEDIATE").last().isEqualTo("COMMIT");
	}

	@ParameterizedTest
	@CsvSource({ "NOT_LEADER,40001", "LEADERSHIP_LOST,40001", "STALE_SNAPSHOT,40001", "FULL,53100" })
	void failureThatEndsTheTransactionIsNotRepeated(Fault fault, String state) throws Exception {
		ScriptedServer server = scripted().on(INSERT, INSERTED, fault.answer(), INSERTED);
		DqliteConnection connection = connect(server);
		assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(() -> run(connection))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo(state))
			.satisfies((ex) -> assertThat(ex.getUpdateCounts()).hasSize(SIZE).containsOnly(Statement.EXECUTE_FAILED))
			.withMessageStartingWith("Execution 129 of 384 in the batch failed: ");
		assertThat(server.count(INSERT)).isEqualTo(3);
		assertThat(server.count("COMMIT")).isZero();
		assertWriteQueueIsFree(connection);
	}

	@ParameterizedTest
	@CsvSource({ "CUT,40001", "MALFORMED,08006", "SILENCE,57014", "DRIP,57014" })
	void brokenConnectionRollsTheBatchBack(Fault fault, String state) throws Exception {
		ScriptedServer server = scripted().on(INSERT, INSERTED, fault.answer());
		DqliteConnection connection = connect(server, fault);
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(connection))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo(state));
		assertThat(server.count("COMMIT")).isZero();
		assertThat(server.count(INSERT)).isLessThanOrEqualTo(3);
		assertWriteQueueIsFree(connection);
		awaitClosed(server, 0);
	}

	@Test
	void rowsAreInsertedOneByOneAfterAFailure() throws Exception {
		ScriptedServer server = scripted().on(INSERT, INSERTED, Fault.UNIQUE.answer(), INSERTED)
			.on("BEGIN;", Answer.failure(1, "cannot start a transaction within a transaction"));
		assertThat(run(connect(server))).hasSize(SIZE).containsOnly(1);
		assertThat(server.count("ROLLBACK TO")).isEqualTo(1);
		assertThat(server.count("RELEASE")).isEqualTo(1);
		assertThat(server.count(INSERT)).isEqualTo(3 + SIZE);
		assertThat(server.count("COMMIT")).isEqualTo(1);
	}

	@Test
	void rowsAreInsertedOneByOneIfOneWasSkipped() throws Exception {
		ScriptedServer server = scripted().on(INSERT, INSERTED, Answer.result(ROWS, ROWS - 1), INSERTED);
		assertThat(run(connect(server))).hasSize(SIZE).containsOnly(1);
		assertThat(server.count("ROLLBACK TO")).isEqualTo(1);
		assertThat(server.count(INSERT)).isEqualTo(3 + SIZE);
	}

}
