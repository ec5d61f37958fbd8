package io.github.dqlite4j.failover;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;
import java.util.concurrent.CompletableFuture;

import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The answer to the rollback of a transaction with the write lock is lost, so nothing
 * confirms the commits that it has read.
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
			assertReportsTheLoss(first::close);
			try (Connection next = pool.getConnection()) {
				Sql.execute(next, "INSERT INTO t VALUES ('next')");
			}
			assertThat(Sql.rows(this.direct, "SELECT a FROM t")).containsExactly("next");
		}
	}

	@Test
	void closeReportsItAndFreesTheLock() throws SQLException {
		Connection connection = DriverManager.getConnection(this.url);
		Sql.execute(connection, "BEGIN", "SELECT a FROM t FOR UPDATE");
		assertReportsTheLoss(connection::close);
		assertThat(connection.isClosed()).isTrue();
		connection.close();
		Sql.execute(this.url, "INSERT INTO t VALUES ('next')");
	}

	@Test
	void closeReportsNothingIfTheLeaderIsFineAndRowsAreArriving() throws SQLException {
		try (Connection connection = DriverManager.getConnection(this.url)) {
			Sql.execute(connection, "BEGIN", "INSERT INTO t VALUES ('left')");
			Statement statement = connection.createStatement();
			ResultSet endless = statement
				.executeQuery("WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT i FROM n");
			assertThat(endless.next()).isTrue();
		}
		assertThat(Sql.rows(this.direct, "DELETE FROM t RETURNING a")).isEmpty();
	}

	private void assertReportsTheLoss(ThrowingCallable ending) {
		this.proxy.loseResponses();
		CompletableFuture<Void> healed = CompletableFuture.runAsync(this.proxy::awaitLoss).thenRun(this.proxy::heal);
		assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(ending)
			.withMessageContaining("Do not act on it");
		healed.join();
	}

}
