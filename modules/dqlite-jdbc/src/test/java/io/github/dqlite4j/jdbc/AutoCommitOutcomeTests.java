package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.Arrays;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.Reply;
import io.github.dqlite4j.client.ScriptedServer;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for failures in auto-commit mode: a statement is repeated only if it was
 * certainly not executed.
 */
class AutoCommitOutcomeTests extends ScriptedTests {

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER        | OK                                              | 2
			NO_DATABASE       | OK                                              | 2
			BUSY              | OK                                              | 2
			LEADERSHIP_LOST   | 08007 SQLNonTransientConnectionException        | 1
			DISK_FULL         | 08007 SQLNonTransientConnectionException        | 1
			IO_ERROR          | 08007 SQLNonTransientConnectionException        | 1
			CUT               | 08007 SQLNonTransientConnectionException        | 1
			CUT_IN_ANSWER     | 08007 SQLNonTransientConnectionException        | 1
			SILENCE           | 08007 SQLNonTransientConnectionException        | 1
			SILENCE_IN_ANSWER | 08007 SQLNonTransientConnectionException        | 1
			DRIP              | 08007 SQLNonTransientConnectionException        | 1
			MALFORMED         | 08007 SQLNonTransientConnectionException        | 1
			OTHER_ANSWER      | 08007 SQLNonTransientConnectionException        | 1
			STALE_SNAPSHOT    | 40001 SQLTransactionRollbackException           | 1
			FULL              | 53100 SQLNonTransientException                  | 1
			INTERRUPTED       | OK                                              | 2
			NOT_RUN           | OK                                              | 2
			NO_TABLE          | 42P01 SQLSyntaxErrorException                   | 1
			UNIQUE            | 23505 SQLIntegrityConstraintViolationException  | 1
			FOREIGN_KEY       | 23503 SQLIntegrityConstraintViolationException  | 1
			""")
	void writeIsRepeatedOnlyIfItWasNotExecuted(Fault fault, String outcome, long executions) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, fault);
		server.on("INSERT", fault.answer());
		assertOutcome(outcome, () -> execute(connection, "INSERT INTO t VALUES (1)"));
		assertThat(server.count("INSERT")).isEqualTo(executions);
		assertWriteQueueIsFree(connection);
		execute(connection, "INSERT INTO t VALUES (2)");
		assertThat(server.count("INSERT")).isEqualTo(executions + 1);
		assertThat(server.count("BEGIN")).isZero();
		awaitClosed(server, 1);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER        | OK                                     | 2
			NO_DATABASE       | OK                                     | 2
			LEADERSHIP_LOST   | OK                                     | 2
			DISK_FULL         | OK                                     | 2
			IO_ERROR          | OK                                     | 2
			BUSY              | OK                                     | 2
			CUT               | OK                                     | 2
			CUT_IN_ANSWER     | OK                                     | 2
			SILENCE           | 57014 SQLTimeoutException              | 1
			SILENCE_IN_ANSWER | 57014 SQLTimeoutException              | 1
			DRIP              | 57014 SQLTimeoutException              | 1
			MALFORMED         | 08006 SQLRecoverableException          | 1
			OTHER_ANSWER      | 08006 SQLRecoverableException          | 1
			STALE_SNAPSHOT    | 40001 SQLTransactionRollbackException  | 1
			FULL              | 53100 SQLNonTransientException         | 1
			INTERRUPTED       | OK                                     | 2
			NOT_RUN           | OK                                     | 2
			NO_TABLE          | 42P01 SQLSyntaxErrorException          | 1
			""")
	void readIsRepeatedAfterATemporaryFailure(Fault fault, String outcome, long executions) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, fault);
		server.on("SELECT a", fault.answer());
		assertOutcome(outcome, () -> assertThat(read(connection, "SELECT a")).containsExactly(1L));
		assertThat(server.count("SELECT a")).isEqualTo(executions);
		assertThat(read(connection, "SELECT a")).containsExactly(1L);
		awaitClosed(server, 1);
	}

	@Test
	void messageOfAnUnknownOutcomeHasARemedy() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		server.on("INSERT", Fault.LEADERSHIP_LOST.answer());
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(connection, "INSERT INTO t VALUES (1)"))
			.withMessage("The outcome of the write is unknown: disk I/O error, and the node gives no receipts."
					+ " It may have been applied. " + "Do not simply repeat it: check the data first")
			.satisfies((ex) -> assertThat(ex.getErrorCode()).isEqualTo(10506));
	}

	@Test
	void writeIsRepeatedAfterABrokenPrepare() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("PREPARE INSERT", Fault.CUT.answer());
		execute(connection, "INSERT INTO t VALUES (1)");
		assertThat(server.count("INSERT")).isEqualTo(2);
		assertThat(server.count("PREPARE INSERT")).isEqualTo(2);
	}

	@Test
	void timeoutOfPrepareIsNotAnUnknownOutcome() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, Fault.SILENCE);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on("PREPARE INSERT", Fault.SILENCE.answer());
		assertOutcome("57014 SQLTimeoutException", () -> execute(connection, "INSERT INTO t VALUES (1)"));
		assertThat(server.count("INSERT")).isEqualTo(1);
		assertWriteQueueIsFree(connection);
	}

	@Test
	void brokenIdleConnectionIsReplacedBeforeAWrite() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		DqliteConnection other = connect(server);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.cutAll();
		read(other, "SELECT a");
		execute(connection, "INSERT INTO t VALUES (2)");
		assertThat(server.count("INSERT INTO t VALUES (2)")).isEqualTo(1);
	}

	@Test
	void lockedWriteFailsAfterTheBusyTimeout() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, "&busyTimeout=60ms");
		server.always("INSERT", Fault.BUSY.answer());
		assertThatExceptionOfType(SQLTransactionRollbackException.class)
			.isThrownBy(() -> execute(connection, "INSERT INTO t VALUES (1)"))
			.withMessage("The database is locked: other writers held the write lock for longer than the "
					+ "busyTimeout of 60 ms; nothing was executed: database is locked. Shorten the transactions "
					+ "that write, or raise busyTimeout (spring.datasource.dqlite.busy-timeout)")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"))
			.satisfies((ex) -> assertThat(ex.getErrorCode()).isEqualTo(5));
		assertWriteQueueIsFree(connection);
	}

	/**
	 * The pauses of the search add up to more than the busy timeout.
	 */
	@ParameterizedTest
	@CsvSource({ "INSERT, true", "BEGIN IMMEDIATE, false" })
	void searchForALeaderDoesNotCountTowardsTheBusyTimeout(String subject, boolean autoCommit) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, "&busyTimeout=300ms");
		connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
		connection.setAutoCommit(autoCommit);
		Answer[] nobody = new Answer[8];
		Arrays.fill(nobody, Answer.of(Reply.leader(0, "")));
		server.on(subject, Fault.BUSY.answer(), Fault.NOT_LEADER.answer(), Fault.BUSY.answer()).on("LEADER", nobody);
		execute(connection, "INSERT INTO t VALUES (1)");
		assertThat(server.count(subject)).isEqualTo(4);
		assertThat(server.count("LEADER")).isGreaterThan(nobody.length);
	}

	@Test
	void queuedWriterAlsoWaitsForTheLeader() throws Exception {
		ScriptedServer server = server();
		DqliteConnection first = connect(server, "&busyTimeout=100ms");
		DqliteConnection second = connect(server, "&busyTimeout=100ms");
		CountDownLatch elected = new CountDownLatch(1);
		byte[] nobody = Reply.leader(0, "");
		byte[] itself = Reply.leader(1, server.address().toString());
		server.on("INSERT", Fault.NOT_LEADER.answer())
			.always("LEADER", (call) -> call.send((elected.getCount() > 0) ? nobody : itself));
		ExecutorService executor = Executors.newFixedThreadPool(2);
		try {
			Future<?> looking = executor.submit(() -> insert(first));
			Awaiting.until("the first writer searches for the leader", () -> server.count("LEADER") > 2);
			Future<?> queuing = executor.submit(() -> insert(second));
			assertThatExceptionOfType(TimeoutException.class)
				.isThrownBy(() -> queuing.get(SHORT_MILLIS, TimeUnit.MILLISECONDS));
			elected.countDown();
			looking.get(1, TimeUnit.MINUTES);
			queuing.get(1, TimeUnit.MINUTES);
		}
		finally {
			elected.countDown();
			executor.shutdownNow();
		}
		assertThat(server.count("INSERT")).isEqualTo(3);
	}

	private static Void insert(DqliteConnection connection) throws SQLException {
		execute(connection, "INSERT INTO t VALUES (1)");
		return null;
	}

	@Test
	void busyTimeoutOfZeroDoesNotWait() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, "&busyTimeout=0");
		server.always("INSERT", Fault.BUSY.answer());
		assertOutcome("40001 SQLTransactionRollbackException", () -> execute(connection, "INSERT INTO t VALUES (1)"));
		assertThat(server.count("INSERT")).isEqualTo(1);
		server.reset();
		execute(connection, "INSERT INTO t VALUES (1)");
	}

	@Test
	void retriesArePacedWhenEveryStatementBreaks() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, "");
		server.always("SELECT a", Fault.CUT.answer());
		try (Statement statement = connection.createStatement()) {
			statement.setQueryTimeout(1);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> statement.executeQuery("SELECT a"));
		}
		assertThat(server.count("SELECT a")).isBetween(1L, 210L);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER      | OK                                              | 2
			NOT_RUN         | OK                                              | 2
			BUSY            | OK                                              | 2
			LEADERSHIP_LOST | 08007 SQLNonTransientConnectionException        | 1
			CUT             | 08007 SQLNonTransientConnectionException        | 1
			UNIQUE          | 23505 SQLIntegrityConstraintViolationException  | 1
			""")
	void returningIsRepeatedOnlyIfItWasNotExecuted(Fault fault, String outcome, long executions) throws Exception {
		assertReturning(fault.answer(), outcome, executions);
	}

	/**
	 * The engine sends the rows before it commits.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER      | OK                                              | 2
			LEADERSHIP_LOST | 08007 SQLNonTransientConnectionException        | 1
			CUT             | 08007 SQLNonTransientConnectionException        | 1
			""")
	void failureAfterTheReturnedRowsIsReported(Fault fault, String outcome, long executions) throws Exception {
		assertReturning((call) -> {
			call.send(Reply.rows(false, "a", 7));
			fault.answer().run(call);
		}, outcome, executions);
	}

	private void assertReturning(Answer answer, String outcome, long executions) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		server.on("INSERT", answer);
		assertOutcome(outcome,
				() -> assertThat(read(connection, "INSERT INTO t VALUES (1) RETURNING a")).containsExactly(1L));
		assertThat(server.count("INSERT")).isEqualTo(executions);
		assertThat(server.count("BEGIN")).isZero();
		assertWriteQueueIsFree(connection);
		execute(connection, "INSERT INTO t VALUES (2)");
		assertThat(server.statements()).last().isEqualTo("EXEC_SQL INSERT INTO t VALUES (2)");
	}

}
