package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.InProcessNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the end of statements without TLS, and for the end of waits for the write
 * lock.
 */
class StatementEndTests extends AbstractStatementEndTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	@Override
	String url() {
		return node.url() + "?";
	}

	@Test
	void cancelAfterTheLastRowLeavesTheTransaction() throws SQLException {
		execute(this.connection, "BEGIN", "INSERT INTO t VALUES (1)");
		Statement statement = this.connection.createStatement();
		statement.executeQuery("SELECT a FROM t");
		statement.cancel();
		execute(this.connection, "COMMIT");
		assertThat(rows(this.connection, "SELECT a FROM t")).containsExactly("1");
	}

	@Test
	void lockTimeoutNamesAnotherClient() throws Exception {
		execute(connect("applicationName=billing"), "BEGIN IMMEDIATE", "INSERT INTO t VALUES ('secret')");
		Statement statement = connect("busyTimeout=100ms").createStatement();
		// ends first if the node is not told how long to wait
		statement.setQueryTimeout(2);
		SQLException failure = failureOf(start(() -> statement.execute("INSERT INTO t VALUES (1)")));
		assertThat(failure.getSQLState()).isEqualTo("40001");
		assertThat((Throwable) failure).hasMessageContaining("busyTimeout of 100 ms")
			.hasMessageContaining("(billing, process " + ProcessHandle.current().pid())
			.hasMessageContaining("INSERT INTO t VALUES (?)");
	}

	@Test
	void lockTimeoutNamesAThreadOfThisProcess() throws Exception {
		Connection waiter = connect("busyTimeout=50ms");
		execute(connect("busyTimeout=50ms"), "BEGIN IMMEDIATE");
		SQLException failure = failureOf(start(() -> waiter.createStatement().execute("INSERT INTO t VALUES (1)")));
		assertThat(failure.getSQLState()).isEqualTo("40001");
		assertThat((Throwable) failure)
			.hasMessageContaining("the thread '" + Thread.currentThread().getName() + "' uses that connection");
	}

	@Tag("slow")
	@Test
	void waitsInTheQueueAndOnTheNodeAddUpToTheBusyTimeout() throws Exception {
		Statement statement = connect("busyTimeout=3200ms").createStatement();
		execute(connect("busyTimeout=3200ms"), "BEGIN IMMEDIATE");
		statement.setQueryTimeout(5);
		SQLException failure = failureOf(start(() -> statement.execute("INSERT INTO t VALUES (1)")));
		assertThat(failure.getSQLState()).as(failure::toString).isEqualTo("40001");
		assertThat((Throwable) failure).hasMessageContaining("locked by connection")
			.hasMessageContaining("in this process, the thread '" + Thread.currentThread().getName() + "'");
	}

	@Tag("slow")
	@ParameterizedTest
	@CsvSource({ "'',false", "'',true", "applicationName=other,false", "applicationName=other,true" })
	void queryTimeoutEndsTheWaitForTheLock(String holder, boolean batch) throws Exception {
		execute(connect(holder), "BEGIN IMMEDIATE");
		PreparedStatement statement = this.connection.prepareStatement("INSERT INTO t VALUES (1)");
		statement.setQueryTimeout(1);
		statement.addBatch();
		assertCancelled(start(() -> batch ? statement.executeBatch() : statement.execute()));
	}

	@Tag("slow")
	@Test
	void timeoutAppliesToAWholeBatch() throws Exception {
		Statement statement = this.connection.createStatement();
		statement.setQueryTimeout(1);
		for (int i = 0; i < 300; i++) {
			statement.addBatch("INSERT INTO t " + NUMBERS + "SELECT count(*) FROM (SELECT i FROM n LIMIT 300000)");
		}
		assertCancelled(start(statement::executeBatch));
		assertEndedWithoutRows();
	}

	@Test
	void endedTransactionDoesNotBlockTheWritersOfItsProcess() throws Exception {
		Connection forgotten = connect("");
		execute(forgotten, "BEGIN IMMEDIATE", "INSERT INTO t VALUES (1.5), (x'00'), ('a''b') -- note");
		OpenConnection holder = listed().stream().filter(OpenConnection::holdsWriteLock).findAny().orElseThrow();
		assertThat(holder.state()).isEqualTo("idle in transaction");
		assertThat(holder.statement()).isEqualTo("INSERT INTO t VALUES (?), (?), (?)");
		assertThat(administration().endConnection(NodeAddress.parse(node.address()), holder.id())).isTrue();
		Awaiting.until("the lock is free", () -> listed().stream().noneMatch(OpenConnection::holdsWriteLock));
		start(() -> this.connection.createStatement().execute("INSERT INTO t VALUES (2)")).get();
		assertThat(failureOf(start(() -> forgotten.createStatement().execute("COMMIT"))).getSQLState())
			.isEqualTo("57P01");
		assertThat(rows(this.connection, "SELECT a FROM t")).containsExactly("2");
	}

	@Test
	void noFunctionTakesOrReturnsPointers() throws SQLException {
		for (String call : new String[] { "fts3_tokenizer(?1)", "fts3_tokenizer('copy', fts3_tokenizer(?1))" }) {
			PreparedStatement statement = this.connection.prepareStatement("SELECT " + call);
			statement.setString(1, "simple");
			assertThatExceptionOfType(SQLException.class).isThrownBy(statement::executeQuery)
				.withMessageContaining("fts3_tokenizer");
		}
		execute(this.connection, "CREATE VIRTUAL TABLE f USING fts4(b, tokenize=porter)",
				"INSERT INTO f VALUES ('running')");
		assertThat(rows(this.connection, "SELECT b FROM f WHERE b MATCH 'run'")).containsExactly("running");
	}

}
