package io.github.dqlite4j.failover;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Savepoint;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The answer to the rollback of a transaction with the write lock is lost. The end of its
 * session rolls back too, so nothing fails.
 */
class FailedRollbackTests {

	private final String direct = SharedNode.createDatabase();

	@AutoClose
	private CuttingProxy proxy;

	private String url;

	@BeforeEach
	void startProxy() throws IOException, SQLException {
		String node = DqliteUrl.parse(this.direct).nodes().get(0).toString();
		this.proxy = new CuttingProxy(node);
		this.url = this.direct.replace(node, this.proxy.address()) + "?allowedNodes=";
		Sql.execute(this.direct, "CREATE TABLE t (a)");
	}

	/**
	 * Without the starter, HikariCP does not call {@link Connection#endRequest()}.
	 */
	@Test
	void writesOfTheNextBorrowerAreCommitted() throws SQLException {
		try (HikariDataSource pool = new HikariDataSource()) {
			pool.setJdbcUrl(this.url + "&replay=false");
			pool.setMaximumPoolSize(1);
			Connection first = pool.getConnection();
			first.setAutoCommit(false);
			Sql.execute(first, "INSERT INTO t VALUES ('left')");
			loseNextAnswer();
			first.close();
			try (Connection next = pool.getConnection()) {
				Sql.execute(next, "INSERT INTO t VALUES ('next')");
			}
			assertThat(Sql.rows(this.direct, "SELECT a FROM t")).containsExactly("next");
		}
	}

	@Test
	void rollbackSucceedsAndFreesTheLock() throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			connection.setAutoCommit(false);
			Sql.execute(connection, "LOCK TABLE t", "INSERT INTO t VALUES ('left')");
			loseNextAnswer();
			connection.rollback();
			Sql.execute(this.direct, "INSERT INTO t VALUES ('next')");
			assertThat(Sql.rows(connection, "SELECT a FROM t")).containsExactly("next");
		}
	}

	/**
	 * The rollback to the savepoint keeps the loss to itself, so the application still
	 * relies on its lock.
	 */
	@Test
	void lossThatWasNotReportedFailsInnerWritesAndTheCommit() throws SQLException {
		try (Connection outer = DriverManager.getConnection(this.url);
				Connection inner = DriverManager.getConnection(this.url)) {
			outer.setAutoCommit(false);
			Sql.execute(outer, "LOCK TABLE t", "INSERT INTO t VALUES ('outer')");
			Savepoint savepoint = outer.setSavepoint();
			loseNextAnswer();
			outer.rollback(savepoint);
			assertThatExceptionOfType(SQLTransactionRollbackException.class)
				.isThrownBy(() -> Sql.execute(inner, "INSERT INTO t VALUES ('inner')"))
				.withMessageContaining("has lost its lock");
			assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(outer::commit);
		}
		assertThat(Sql.rows(this.direct, "SELECT a FROM t")).isEmpty();
	}

	@Test
	void closeFreesTheLockWhileRowsAreArriving() throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			Sql.execute(connection, "BEGIN", "LOCK TABLE t", "INSERT INTO t VALUES ('left')");
			Statement statement = connection.createStatement();
			ResultSet endless = statement
				.executeQuery("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n");
			assertThat(endless.next()).isTrue();
		}
		assertThat(Sql.rows(this.direct, "DELETE FROM t RETURNING a")).isEmpty();
	}

	private void loseNextAnswer() {
		this.proxy.loseResponses();
		CompletableFuture.runAsync(this.proxy::awaitLoss).thenRun(this.proxy::heal);
	}

}
