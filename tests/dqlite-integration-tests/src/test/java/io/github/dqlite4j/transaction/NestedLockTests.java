package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.SQLIntegrityConstraintViolationException;
import java.sql.SQLTransactionRollbackException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * The locks of a transaction hold while it is aside, or it fails.
 */
@Timeout(120)
@Tag("slow")
class NestedLockTests extends NestedConnections {

	@ParameterizedTest
	@ValueSource(strings = { "SELECT a FROM t FOR UPDATE", "BEGIN IMMEDIATE" })
	void lockIsHeldWhileAside(String lock) throws SQLException {
		String impatient = this.url.replaceFirst("=\\d+ms", "=0");
		execute(this.outer, lock);
		assertRestart(() -> execute(impatient, "DELETE FROM t"));
		audit();
		assertRestart(() -> execute(impatient, "DELETE FROM t"));
		execute(this.outer, "SELECT 1");
		assertRestart(() -> execute(impatient, "DELETE FROM t"));
	}

	@Test
	void innerSnapshotIsNotOutdatedByTheReservation() throws SQLException {
		execute(this.outer, "INSERT INTO audit (text) VALUES ('outer')");
		this.inner.setAutoCommit(false);
		this.inner.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
		assertThat(number(this.inner, "SELECT count(*) FROM audit")).isZero();
		assertRestart(() -> execute(this.url.replaceFirst("=\\d+ms", "=0"), "DELETE FROM t"));
		audit();
		this.inner.commit();
		this.outer.commit();
		assertThat(number(this.stranger, "SELECT count(*) FROM audit")).isEqualTo(2);
	}

	@ParameterizedTest
	@CsvSource({ "locked row, 80", "mutex, 80", "unique key, 20" })
	void locksHoldAcrossInnerTransactions(String guard, long expected) throws Exception {
		ExecutorService executor = Executors.newFixedThreadPool(4);
		try {
			List<Future<Boolean>> threads = new ArrayList<>();
			for (int i = 0; i < 4; i++) {
				String own = this.url + "&applicationName=process" + i % 2;
				threads.add(executor.submit(() -> count(own, guard)));
			}
			for (Future<Boolean> thread : threads) {
				thread.get();
			}
		}
		finally {
			executor.shutdownNow();
		}
		assertThat(number(this.stranger, "SELECT a - 20 FROM t WHERE id = 2")).isEqualTo(expected);
	}

	private static boolean count(String url, String guard) throws SQLException {
		String read = "SELECT a FROM t WHERE id = 2";
		try (Connection first = DriverManager.getConnection(url);
				Connection second = DriverManager.getConnection(url)) {
			first.setAutoCommit(false);
			for (int i = 0; i < 20; i++) {
				try {
					if (guard.equals("locked row")) {
						execute(first, "SELECT a FROM t WHERE id = 1 FOR UPDATE");
						execute(second, "UPDATE t SET a = " + (number(second, read) + 1) + " WHERE id = 2");
					}
					else if (guard.equals("mutex")) {
						execute(first, "UPDATE t SET id = id WHERE id = 1");
						long value = number(first, read);
						execute(second, "INSERT INTO audit (text) VALUES (random())");
						execute(first, "UPDATE t SET a = " + (value + 1) + " WHERE id = 2");
					}
					else {
						execute(first, "INSERT INTO audit (text) VALUES ('message " + i + "')");
						execute(second, "UPDATE t SET a = a + 1 WHERE id = 2");
					}
					first.commit();
				}
				catch (SQLIntegrityConstraintViolationException ex) {
					first.rollback();
				}
			}
		}
		return true;
	}

	@Test
	void outerThatIsAsideFailsAfterAChangeOfLeader() throws Exception {
		ClusterProcesses cluster = nodes.cluster();
		try (Connection first = DriverManager.getConnection(url(cluster, "db"))) {
			execute(first, "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, a)", "BEGIN",
					"INSERT INTO t (a) VALUES ('outer')");
			execute(url(cluster, "db"), "INSERT INTO t (a) VALUES ('inner')");
			NodeProcess leader = cluster.leader();
			leader.kill();
			cluster.awaitOtherLeader(leader);
			assertRestart(() -> execute(url(cluster, "db"), "INSERT INTO t (a) VALUES ('unprotected')"));
			assertRestart(first::commit);
			assertThat(rows(first, "SELECT * FROM t")).containsExactly("2|inner");
		}
	}

	@Test
	void outerThatIsAsideDuringATransferRollsBackButDoesNotCommit() throws Exception {
		ClusterProcesses cluster = nodes.cluster();
		try (Connection first = DriverManager.getConnection(url(cluster, "db"));
				Connection second = DriverManager.getConnection(url(cluster, "other"))) {
			execute(first, "CREATE TABLE t (a)", "BEGIN", "SELECT a FROM t FOR UPDATE");
			execute(url(cluster, "db"), "INSERT INTO t VALUES ('inner')");
			execute(second, "CREATE TABLE t (a)", "BEGIN", "SELECT a FROM t FOR UPDATE");
			execute(url(cluster, "other"), "INSERT INTO t VALUES ('inner')");
			NodeProcess leader = cluster.leader();
			cluster.transferLeadershipTo(cluster.others(leader).get(0));
			cluster.awaitOtherLeader(leader);
			first.rollback();
			assertThat(rows(first, "SELECT a FROM t")).containsExactly("inner");
			assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(second::commit)
				.withMessageContaining("can be repeated")
				.withMessageContaining("because the leader has changed meanwhile");
		}
	}

	@Test
	void writerThatHasLostItsLeaderRollsBackButAllowsNoInnerWrite() throws Exception {
		ClusterProcesses cluster = nodes.cluster();
		try (Connection first = DriverManager.getConnection(url(cluster, "db"));
				Connection second = DriverManager.getConnection(url(cluster, "other"))) {
			execute(first, "CREATE TABLE t (a)", "BEGIN", "SELECT a FROM t FOR UPDATE");
			execute(second, "CREATE TABLE t (a)", "BEGIN", "SELECT a FROM t FOR UPDATE");
			NodeProcess leader = cluster.leader();
			leader.kill();
			cluster.awaitOtherLeader(leader);
			second.rollback();
			assertRestart(() -> execute(url(cluster, "db"), "INSERT INTO t VALUES (1)"));
			assertRestart(first::commit);
			assertThat(number(first, "SELECT count(*) FROM t")).isZero();
		}
	}

	private static String url(ClusterProcesses cluster, String database) {
		return cluster.url(database) + "?rowLocks=false";
	}

}
