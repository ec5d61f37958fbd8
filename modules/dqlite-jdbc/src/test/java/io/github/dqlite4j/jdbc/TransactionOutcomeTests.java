package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.ScriptedServer;
import io.github.dqlite4j.jdbc.internal.replay.Recording;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for failures of BEGIN, statements, COMMIT and ROLLBACK: their errors, their
 * retries, and that nothing is committed by accident.
 */
@Tag("slow")
class TransactionOutcomeTests extends ScriptedTests {

	private static final String START = Recording.START_SQL;

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER        | OK                                     | 2
			NO_DATABASE       | OK                                     | 2
			LEADERSHIP_LOST   | OK                                     | 2
			DISK_FULL         | OK                                     | 2
			BUSY              | OK                                     | 2
			CUT               | OK                                     | 2
			CUT_IN_ANSWER     | OK                                     | 2
			SILENCE           | 57014 SQLTimeoutException              | 1
			DRIP              | 57014 SQLTimeoutException              | 1
			MALFORMED         | 08006 SQLRecoverableException          | 1
			STALE_SNAPSHOT    | 40001 SQLTransactionRollbackException  | 1
			FULL              | 53100 SQLNonTransientException         | 1
			""")
	void beginIsRepeated(Fault fault, String outcome, long times) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, fault);
		connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
		connection.setAutoCommit(false);
		server.on("BEGIN IMMEDIATE", fault.answer());
		assertOutcome(outcome, () -> execute(connection, "INSERT INTO t VALUES (1)"));
		assertThat(server.count("BEGIN")).isEqualTo(times);
		assertThat(server.count("INSERT")).isEqualTo(outcome.equals("OK") ? 1 : 0);
		connection.rollback();
		assertWriteQueueIsFree(connection);
		assertThat(read(connection, "SELECT a")).containsExactly(1L);
		awaitClosed(server, 1);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER        | OK                                             | 2 | 2
			INTERRUPTED       | OK                                             | 2 | 2
			LEADERSHIP_LOST   | OK                                             | 2 | 2
			CUT               | OK                                             | 2 | 2
			CUT_IN_ANSWER     | OK                                             | 2 | 2
			BUSY              | OK                                             | 1 | 2
			STALE_SNAPSHOT    | 40001 SQLTransactionRollbackException          | 1 | 1
			FULL              | 53100 SQLNonTransientException                 | 1 | 1
			NO_TABLE          | 42P01 SQLSyntaxErrorException                  | 1 | 1
			""")
	void firstWriteIsRepeatedWithItsBegin(Fault fault, String outcome, long begins, long writes) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		server.on("INSERT", fault.answer());
		assertOutcome(outcome, () -> execute(connection, "INSERT INTO t VALUES (1)"));
		assertThat(server.count(START)).isEqualTo(begins);
		assertThat(server.count("INSERT")).isEqualTo(writes);
		connection.rollback();
		assertWriteQueueIsFree(connection);
		awaitClosed(server, 1);
	}

	/**
	 * The engine first rejects the statement because of an outdated schema, and then
	 * because another session is writing.
	 */
	@Test
	void busyFirstWriteWithAnOutdatedSchemaStaysInItsTransaction() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		server.on("INSERT", Answer.failure(1, "table t has 2 columns but 1 values were supplied"), Fault.BUSY.answer());
		server.on("BEGIN IMMEDIATE", Fault.BUSY.answer());
		execute(connection, "INSERT INTO t VALUES (1)");
		connection.commit();
		assertThat(server.executed().stream().filter((sql) -> !sql.startsWith("SELECT"))).containsExactly(START,
				"INSERT INTO t VALUES (1)", "ROLLBACK", START, "INSERT INTO t VALUES (1)", "INSERT INTO t VALUES (1)",
				"COMMIT");
	}

	@Test
	void firstWriteOutsideOfItsTransactionIsNotRepeated() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		server.on(START, Fault.FULL.answer());
		assertOutcome("08007 SQLNonTransientConnectionException",
				() -> execute(connection, "INSERT INTO t VALUES (1)"));
		assertThat(server.count("INSERT")).isEqualTo(1);
		assertWriteQueueIsFree(connection);
	}

	@Test
	void changeOfLeaderBeforeTheFirstWriteIsTransparent() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		assertThat(read(connection, "SELECT a")).containsExactly(1L);
		server.on("SELECT", Fault.NOT_LEADER.answer());
		assertThat(read(connection, "SELECT b")).containsExactly(1L);
		connection.commit();
		assertThat(server.executed()).containsExactly("SELECT a", "SELECT b", "SELECT b");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER        | 40001 SQLTransactionRollbackException
			NO_DATABASE       | 40001 SQLTransactionRollbackException
			LEADERSHIP_LOST   | 40001 SQLTransactionRollbackException
			DISK_FULL         | 40001 SQLTransactionRollbackException
			STALE_SNAPSHOT    | 40001 SQLTransactionRollbackException
			FULL              | 53100 SQLNonTransientException
			INTERRUPTED       | 40001 SQLTransactionRollbackException
			NOT_RUN           | 40001 SQLTransactionRollbackException
			CUT               | 40001 SQLTransactionRollbackException
			CUT_IN_ANSWER     | 40001 SQLTransactionRollbackException
			MALFORMED         | 08006 SQLRecoverableException
			OTHER_ANSWER      | 08006 SQLRecoverableException
			SILENCE           | 57014 SQLTimeoutException
			SILENCE_IN_ANSWER | 57014 SQLTimeoutException
			DRIP              | 57014 SQLTimeoutException
			""")
	void onlyRollbackIsAllowedAfterTheTransactionEnded(Fault fault, String outcome) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, fault);
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("INSERT INTO t VALUES (2)", fault.answer());
		assertOutcome(outcome, () -> execute(connection, "INSERT INTO t VALUES (2)"));
		assertThat(server.count("INSERT INTO t VALUES (2)")).isEqualTo(1);
		server.clearLog();
		String refused = outcome.startsWith("40001") ? "25P02 SQLTransactionRollbackException" : "25P02 SQLException";
		assertOutcome(refused, () -> execute(connection, "INSERT INTO t VALUES (3)"));
		assertOutcome(refused, () -> read(connection, "SELECT a"));
		assertOutcome("40001 SQLTransactionRollbackException", connection::commit);
		assertThat(server.count("INSERT") + server.count("SELECT a") + server.count("COMMIT")).isZero();
		assertWriteQueueIsFree(connection);
		execute(connection, "INSERT INTO t VALUES (4)");
		connection.commit();
		assertThat(server.count("INSERT INTO t VALUES (4)")).isEqualTo(1);
		assertThat(server.count("COMMIT")).isEqualTo(1);
		awaitClosed(server, 1);
	}

	@ParameterizedTest
	@EnumSource(names = { "NO_TABLE", "UNIQUE", "FOREIGN_KEY" })
	void failedStatementKeepsTheTransactionOpen(Fault fault) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, "&busyTimeout=20s&abortOnError=false");
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("INSERT INTO t VALUES (2)", fault.answer())
			.on("BEGIN;", Answer.failure(1, "cannot start a transaction within a transaction"));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(connection, "INSERT INTO t VALUES (2)"));
		execute(connection, "INSERT INTO t VALUES (3)");
		connection.commit();
		assertThat(server.executed().stream().filter((sql) -> !sql.equals("BEGIN") && !sql.contains("sqlite_schema")))
			.containsExactly(START, "INSERT INTO t VALUES (1)", "INSERT INTO t VALUES (2)", "INSERT INTO t VALUES (3)",
					"COMMIT");
	}

	@Test
	void transactionThatLosesItsLeaderAfterAViolationCanBeRetried() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("INSERT INTO t VALUES (2)", Fault.UNIQUE.answer()).on("BEGIN;", Answer.cut());
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(connection, "INSERT INTO t VALUES (2)"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("23505"));
		assertThatExceptionOfType(SQLTransactionRollbackException.class)
			.isThrownBy(() -> execute(connection, "INSERT INTO t VALUES (3)"));
	}

	@Test
	void rollbackByAConstraintIsDetected() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		execute(connection, "INSERT OR ROLLBACK INTO t VALUES (1)");
		server.on("INSERT OR ROLLBACK INTO t VALUES (2)", Fault.UNIQUE.answer());
		assertOutcome("23505 SQLIntegrityConstraintViolationException",
				() -> execute(connection, "INSERT OR ROLLBACK INTO t VALUES (2)"));
		assertOutcome("25P02 SQLException", () -> execute(connection, "INSERT INTO t VALUES (3)"));
		connection.rollback();
		assertThat(server.count("INSERT INTO t VALUES (3)")).isZero();
		assertWriteQueueIsFree(connection);
	}

	@Test
	void busyStatementInATransactionIsRepeated() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		server.on("INSERT", Fault.BUSY.answer(), Fault.BUSY.answer());
		execute(connection, "INSERT INTO t VALUES (1)");
		connection.commit();
		assertThat(server.count("INSERT")).isEqualTo(3);
		assertThat(server.count(START)).isEqualTo(1);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER        | 40001 SQLTransactionRollbackException           | 1
			NO_DATABASE       | 40001 SQLTransactionRollbackException           | 1
			INTERRUPTED       | 40001 SQLTransactionRollbackException           | 1
			LEADERSHIP_LOST   | 08007 SQLNonTransientConnectionException        | 1
			DISK_FULL         | 08007 SQLNonTransientConnectionException        | 1
			IO_ERROR          | 08007 SQLNonTransientConnectionException        | 1
			CUT               | 08007 SQLNonTransientConnectionException        | 1
			CUT_IN_ANSWER     | 08007 SQLNonTransientConnectionException        | 1
			MALFORMED         | 08007 SQLNonTransientConnectionException        | 1
			OTHER_ANSWER      | 08007 SQLNonTransientConnectionException        | 1
			SILENCE           | 08007 SQLNonTransientConnectionException        | 1
			SILENCE_IN_ANSWER | 08007 SQLNonTransientConnectionException        | 1
			DRIP              | 08007 SQLNonTransientConnectionException        | 1
			FULL              | 53100 SQLNonTransientException                  | 1
			FOREIGN_KEY       | 23503 SQLIntegrityConstraintViolationException  | 1
			STALE_SNAPSHOT    | 40001 SQLTransactionRollbackException           | 1
			BUSY              | OK                                              | 2
			""")
	void commitIsRepeatedOnlyIfTheDatabaseWasLocked(Fault fault, String outcome, long times) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, fault);
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("COMMIT", fault.answer());
		assertOutcome(outcome, connection::commit);
		assertThat(server.count("COMMIT")).isEqualTo(times);
		assertThat(server.count("INSERT")).isEqualTo(1);
		assertWriteQueueIsFree(connection);
		server.clearLog();
		execute(connection, "INSERT INTO t VALUES (2)");
		connection.commit();
		assertThat(server.executed()).containsExactly(START, "INSERT INTO t VALUES (2)", "COMMIT");
		awaitClosed(server, 1);
	}

	@Test
	void lockedCommitIsRolledBack() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, "&busyTimeout=30ms");
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.always("COMMIT", Fault.BUSY.answer());
		assertOutcome("40001 SQLTransactionRollbackException", connection::commit);
		assertThat(server.count("ROLLBACK")).isEqualTo(1);
		assertWriteQueueIsFree(connection);
	}

	@Test
	void commitOnABrokenConnectionIsNotAnUnknownOutcome() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		connection.cancel();
		assertOutcome("57014 SQLTimeoutException", connection::commit);
		assertThat(server.count("COMMIT")).isZero();
		assertWriteQueueIsFree(connection);
	}

	@ParameterizedTest
	@EnumSource
	void rollbackAlwaysSucceeds(Fault fault) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, fault);
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("ROLLBACK", fault.answer());
		connection.rollback();
		assertThat(server.count("ROLLBACK")).isEqualTo(1);
		assertWriteQueueIsFree(connection);
		execute(connection, "INSERT INTO t VALUES (2)");
		connection.commit();
		assertThat(server.executed()).endsWith(START, "INSERT INTO t VALUES (2)", "COMMIT");
		awaitClosed(server, 1);
	}

	@Test
	void savepointInAFailedTransactionIsRejected() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		connection.setSavepoint("a");
		server.on("INSERT", Fault.NOT_LEADER.answer());
		assertOutcome("40001 SQLTransactionRollbackException", () -> execute(connection, "INSERT INTO t VALUES (1)"));
		assertOutcome("25P02 SQLTransactionRollbackException", () -> connection.setSavepoint("b"));
		connection.rollback();
	}

	@Test
	void secondTransactionOfTheSameThreadFailsAtOnceAfterALargeOne() throws Exception {
		ScriptedServer server = server();
		server.on("INSERT", Answer.result(1, Recording.MAX_ROWS + 1));
		DqliteConnection outer = connect(server);
		DqliteConnection inner = connect(server);
		outer.setAutoCommit(false);
		execute(outer, "INSERT INTO t VALUES (1)");
		assertOutcome("25001 SQLNonTransientException", () -> execute(inner, "INSERT INTO t VALUES (2)"));
		assertThat(read(inner, "SELECT a")).containsExactly(1L);
		outer.commit();
		execute(inner, "INSERT INTO t VALUES (2)");
	}

}
