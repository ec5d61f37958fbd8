package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ScriptedServer;
import io.github.dqlite4j.client.WriteQueue;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for writers that waited in the write queue before their first request.
 */
@Tag("slow")
class QueuedWriteOutcomeTests extends ScriptedTests {

	private static final String INSERT = "INSERT INTO t VALUES (1)";

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			NOT_LEADER        | OK                                              | 2
			NO_DATABASE       | OK                                              | 2
			BUSY              | OK                                              | 2
			NO_TABLE          | 42P01 SQLSyntaxErrorException                   | 1
			LEADERSHIP_LOST   | 08007 SQLNonTransientConnectionException        | 1
			DISK_FULL         | 08007 SQLNonTransientConnectionException        | 1
			CUT               | 08007 SQLNonTransientConnectionException        | 1
			CUT_IN_ANSWER     | 08007 SQLNonTransientConnectionException        | 1
			SILENCE           | 08007 SQLNonTransientConnectionException        | 1
			MALFORMED         | 08007 SQLNonTransientConnectionException        | 1
			OTHER_ANSWER      | 08007 SQLNonTransientConnectionException        | 1
			STALE_SNAPSHOT    | 40001 SQLTransactionRollbackException           | 1
			FULL              | 53100 SQLNonTransientException                  | 1
			UNIQUE            | 23505 SQLIntegrityConstraintViolationException  | 1
			""")
	void queuedWriteIsRepeatedOnlyIfItWasNotExecuted(Fault fault, String outcome, long executions) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server, fault);
		prepare(connection, server);
		server.on("INSERT", fault.answer());
		assertOutcome(outcome, () -> runBehindAnother(connection, () -> execute(connection, INSERT)));
		assertThat(server.count("EXEC INSERT") + server.count("INSERT")).isEqualTo(executions);
		assertWriteQueueIsFree(connection);
		execute(connection, INSERT);
		awaitClosed(server, 1);
	}

	@Test
	void connectionBrokenInTheQueueIsReplaced() throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		DqliteConnection other = connect(server);
		prepare(connection, server);
		runBehindAnother(connection, () -> execute(connection, INSERT), () -> {
			server.cutAll();
			read(other, "SELECT a");
		});
		assertThat(server.count("INSERT")).isEqualTo(1);
	}

	@ParameterizedTest
	@EnumSource
	void cancelledWriterLeavesTheQueue(Ending ending) throws Exception {
		ScriptedServer server = server();
		DqliteConnection connection = connect(server);
		DqliteConnection other = connect(server);
		prepare(connection, server);
		Statement statement = connection.createStatement();
		CompletableFuture<String> outcome = new CompletableFuture<>();
		runBehindAnother(other, () -> execute(other, INSERT), () -> {
			Thread writer = new Thread(() -> {
				try {
					statement.execute("INSERT INTO t VALUES (2)");
					outcome.complete("OK");
				}
				catch (SQLException ex) {
					outcome.complete(ex.getSQLState());
				}
			});
			writer.start();
			Awaiting.until("the writer waits", () -> writer.getState() == Thread.State.TIMED_WAITING);
			ending.run(connection, statement);
			assertThat(outcome.get(60, TimeUnit.SECONDS)).isEqualTo(ending.state);
		});
		assertThat(server.executed()).containsOnlyOnce(INSERT).doesNotContain("INSERT INTO t VALUES (2)");
		assertWriteQueueIsFree(other);
	}

	/**
	 * The ways to end the wait of another thread.
	 */
	private enum Ending {

		CANCEL("57014") {

			@Override
			void run(DqliteConnection connection, Statement statement) throws SQLException {
				statement.cancel();
			}

		},

		CLOSE("08006") {

			@Override
			void run(DqliteConnection connection, Statement statement) throws SQLException {
				connection.close();
			}

		},

		ABORT("08006") {

			@Override
			void run(DqliteConnection connection, Statement statement) throws SQLException {
				connection.abort(Runnable::run);
			}

		};

		private final String state;

		Ending(String state) {
			this.state = state;
		}

		abstract void run(DqliteConnection connection, Statement statement) throws SQLException;

	}

	private static void prepare(DqliteConnection connection, ScriptedServer server) throws Exception {
		execute(connection, INSERT);
		execute(connection, INSERT);
		assertThat(server.statements()).last().isEqualTo("EXEC " + INSERT);
		server.clearLog();
	}

	private static void runBehindAnother(DqliteConnection connection, Action writer) throws Exception {
		runBehindAnother(connection, writer, () -> {
		});
	}

	/**
	 * Run a writer behind another one, which then releases the permit.
	 */
	private static void runBehindAnother(DqliteConnection connection, Action writer, Action meanwhile)
			throws Exception {
		CompletableFuture<Void> outcome = new CompletableFuture<>();
		Thread thread = new Thread(() -> {
			try {
				writer.run();
				outcome.complete(null);
			}
			catch (Exception ex) {
				outcome.completeExceptionally(ex);
			}
		});
		try (WriteQueue.Permit permit = Cluster.shared(connection.options()).writeQueue().acquire(Deadline.NEVER)) {
			thread.start();
			Awaiting.until("the writer waits", () -> thread.getState() == Thread.State.TIMED_WAITING);
			meanwhile.run();
		}
		try {
			outcome.get(60, TimeUnit.SECONDS);
		}
		catch (ExecutionException ex) {
			throw (Exception) ex.getCause();
		}
	}

	/**
	 * The action of a writer.
	 */
	@FunctionalInterface
	private interface Action {

		void run() throws Exception;

	}

}
