package io.github.dqlite4j.jdbc;

import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.Answer;
import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.Reply;
import io.github.dqlite4j.client.ScriptedServer;
import io.github.dqlite4j.client.WriteQueue;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.StatementKind;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the requests that take a sequence value, and their failures.
 */
class SequenceExchangeTests extends ScriptedTests {

	private static final String GENERATION = "0123456789abcdef0123456789abcdef";

	private static final String DEFINITION = "SELECT name, generation";

	private static final String ADVANCE = "INSERT OR REPLACE INTO counter_" + GENERATION;

	private static final String NEXT = "select nextval('s')";

	private ScriptedServer serverWithSequence() throws Exception {
		ScriptedServer server = server();
		server.always(DEFINITION,
				Answer.of(Reply.row("s", GENERATION, 1L, 1L, 1L, Long.MIN_VALUE, Long.MAX_VALUE, 0L)));
		return server;
	}

	@Test
	void valueTakesTwoRoundTripsAndNoTransaction() throws Exception {
		ScriptedServer server = serverWithSequence();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		server.always(ADVANCE, Answer.result(17, 1));
		assertThat(read(connection, NEXT)).containsExactly(17L);
		assertThat(read(connection, NEXT)).containsExactly(17L);
		server.clearLog();
		assertThat(read(connection, NEXT)).containsExactly(17L);
		assertThat(server.log()).hasSize(2);
		assertThat(server.executed()).element(0).asString().startsWith(DEFINITION);
		assertThat(server.executed()).element(1).asString().startsWith(ADVANCE);
	}

	@ParameterizedTest
	@EnumSource(
			names = { "NOT_LEADER", "NO_DATABASE", "LEADERSHIP_LOST", "INTERRUPTED", "BUSY", "CUT", "CUT_IN_ANSWER" })
	void nextValueIsTakenAfterALostResponse(Fault fault) throws Exception {
		ScriptedServer server = serverWithSequence();
		DqliteConnection connection = connect(server, "&busyTimeout=20s");
		connection.setAutoCommit(false);
		execute(connection, "INSERT INTO t VALUES (1)");
		server.on(ADVANCE, fault.answer(), Answer.result(8, 1));
		assertThat(read(connection, NEXT)).containsExactly(8L);
		assertThat(server.count(ADVANCE)).isEqualTo(2);
		connection.commit();
		assertThat(server.count("INSERT INTO t")).isEqualTo(1);
		assertThat(server.executed()).as("the transaction continued").endsWith("COMMIT");
	}

	@Test
	void valueDoesNotNeedTheWriteQueueOfTheDatabase() throws Exception {
		ScriptedServer server = serverWithSequence();
		DqliteConnection connection = connect(server);
		server.always(ADVANCE, Answer.result(5, 1));
		try (WriteQueue.Permit permit = Cluster.shared(connection.options())
			.writeQueue()
			.acquire(Deadline.after(Duration.ofSeconds(1)))) {
			assertThat(read(connection, NEXT)).containsExactly(5L);
		}
	}

	@Test
	void counterConnectionIsSharedAndClosedWithItsLastUser() throws Exception {
		ScriptedServer server = serverWithSequence();
		DqliteConnection first = connect(server);
		DqliteConnection second = connect(server);
		server.always(ADVANCE, Answer.result(5, 1));
		read(first, NEXT);
		read(second, NEXT);
		assertThat(server.openConnections()).isEqualTo(3);
		first.close();
		read(second, NEXT);
		awaitClosed(server, 2);
		second.close();
		awaitClosed(server, 0);
	}

	@Test
	void definitionIsReadUnderTheWriteLockBeforeItIsChanged() throws Exception {
		ScriptedServer server = serverWithSequence();
		DqliteConnection connection = connect(server);
		connection.setAutoCommit(false);
		server.clearLog();
		execute(connection, "alter sequence s");
		assertThat(server.executed()).startsWith("SAVEPOINT dqlite4j_start", "BEGIN IMMEDIATE");
		assertThat(server.executed()).element(2).asString().startsWith(DEFINITION);
	}

	@Test
	void missingCounterIsReported() throws Exception {
		ScriptedServer server = serverWithSequence();
		DqliteConnection connection = connect(server);
		server.always(ADVANCE, Answer.failure(1, "no such table: counter_" + GENERATION));
		assertOutcome("55000 SQLNonTransientException", () -> read(connection, NEXT));
	}

	@Test
	void waitForBusyCountersEndsWithTheBusyTimeout() throws Exception {
		ScriptedServer server = serverWithSequence();
		DqliteConnection connection = connect(server, "&busyTimeout=300ms");
		server.always(ADVANCE, Answer.failure(5, "database is locked"));
		assertOutcome("40001 SQLTransactionRollbackException", () -> read(connection, NEXT));
		assertThat(server.count(ADVANCE)).isGreaterThan(1);
	}

	@ParameterizedTest
	@ValueSource(strings = { "select nextval('s')", "select next value for s", "values next value for s",
			"values (nextval('s'))", "select nextval(?)", "select /* a */ NEXTVAL('\"s\"') as x from dual",
			"select currval('s')", "select current value for s" })
	void sequenceQueriesAreRecognized(String sql) {
		assertThat(SqlParser.parse(sql)).extracting(SqlStatement::kind).containsExactly(StatementKind.SEQUENCE_QUERY);
	}

	@ParameterizedTest
	@ValueSource(strings = { "select nextval", "select nextval('s') + 1", "select nextval('s'), nextval('s')",
			"select nextval('s') from t", "select nextval from t", "select next value from t", "select nextval(s)",
			"values (nextval('s')), (2)", "select (select nextval('s')) x, 1", "select current value from t" })
	void otherStatementsAreSentToTheEngine(String sql) {
		assertThat(SqlParser.parse(sql)).extracting(SqlStatement::kind).containsExactly(StatementKind.QUERY);
	}

	@Test
	void sequenceDefinitionsAreRecognized() {
		assertThat(SqlParser.parse("create sequence s; alter sequence s restart; drop sequence if exists s; "
				+ "create table sequence (id int); drop table sequence"))
			.extracting(SqlStatement::kind)
			.isEqualTo(List.of(StatementKind.SEQUENCE_DEFINITION, StatementKind.SEQUENCE_DEFINITION,
					StatementKind.SEQUENCE_DEFINITION, StatementKind.DEFINITION, StatementKind.DEFINITION));
	}

}
