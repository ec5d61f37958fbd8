package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that {@code pg_advisory_xact_lock} excludes other instances. Connections with
 * different URLs share no queue, so only the node can keep them apart.
 */
@Timeout(120)
class AdvisoryLockTests extends NestedConnections {

	private static final String LOCK = "SELECT pg_advisory_xact_lock(hashtext('job'))";

	private static final String READ = "SELECT a FROM t WHERE id = 1";

	@ParameterizedTest
	@ValueSource(ints = { Connection.TRANSACTION_READ_COMMITTED, Connection.TRANSACTION_REPEATABLE_READ,
			Connection.TRANSACTION_SERIALIZABLE })
	void lockIsHeldUntilTheTransactionEnds(int isolation) throws SQLException {
		this.outer.setTransactionIsolation(isolation);
		for (String end : List.of("COMMIT", "ROLLBACK")) {
			execute(this.outer, READ, LOCK, LOCK);
			assertRestart(this::lockAtOnce);
			execute(this.outer, end);
			assertThat(lockAtOnce()).containsExactly("");
		}
	}

	@Test
	void lockIsHeldAcrossAnInnerTransaction() throws SQLException {
		execute(this.outer, LOCK);
		audit();
		assertRestart(this::lockAtOnce);
		execute(this.outer, READ);
		assertRestart(this::lockAtOnce);
		this.outer.commit();
		assertThat(lockAtOnce()).hasSize(1);
	}

	@Test
	void innerTransactionDoesNotShareTheLock() throws SQLException {
		this.inner.setAutoCommit(false);
		execute(this.outer, LOCK);
		assertThatThrownBy(() -> execute(this.inner, LOCK)).hasMessageContaining("already holds one");
		this.inner.rollback();
		audit();
		assertThatThrownBy(() -> execute(this.inner, LOCK)).hasMessageContaining("already holds one");
		this.inner.rollback();
		execute(this.outer, LOCK, "COMMIT", "UPDATE t SET a = 1");
		execute(this.inner, LOCK, "COMMIT");
		this.outer.commit();
		assertThat(number(this.stranger, READ)).isOne();
	}

	@Test
	void lockInFromIsHeld() throws SQLException {
		execute(this.outer, "SELECT 1 FROM pg_advisory_xact_lock(1, 2)");
		assertRestart(this::lockAtOnce);
	}

	@Test
	void outdatedSnapshotDoesNotGetTheLock() throws SQLException {
		this.outer.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
		execute(this.outer, READ);
		execute(this.stranger, "UPDATE t SET a = 0");
		assertRestart(() -> execute(this.outer, LOCK));
	}

	@Test
	void snapshotDoesNotGetALockThatIsHeld() throws SQLException {
		execute(this.outer, LOCK);
		assertRestart(() -> execute(impatient(), "BEGIN DEFERRED", READ, LOCK));
	}

	@Test
	void readOnlyTransactionIsRefused() throws SQLException {
		this.outer.setReadOnly(true);
		assertThatThrownBy(() -> execute(this.outer, LOCK)).hasMessageContaining("read-only");
	}

	@Test
	void nextHolderSeesTheCommitOfTheFormer() throws Exception {
		List<Callable<Boolean>> instances = new ArrayList<>();
		for (String name : List.of("a", "b", "c")) {
			instances.add(() -> addTen(this.url + "&applicationName=" + name));
		}
		ExecutorService executor = Executors.newFixedThreadPool(instances.size());
		try {
			for (Future<Boolean> instance : executor.invokeAll(instances)) {
				instance.get();
			}
		}
		finally {
			executor.shutdownNow();
		}
		assertThat(number(this.stranger, READ)).isEqualTo(40);
	}

	private static boolean addTen(String url) throws SQLException {
		try (Connection connection = DriverManager.getConnection(url)) {
			connection.setAutoCommit(false);
			for (int i = 0; i < 10; i++) {
				execute(connection, READ, LOCK);
				execute(connection, "UPDATE t SET a = " + (number(connection, READ) + 1));
				connection.commit();
			}
		}
		return true;
	}

	private List<String> lockAtOnce() throws SQLException {
		return rows(impatient(), LOCK);
	}

	private String impatient() {
		return this.url.replaceFirst("=\\d+ms", "=0");
	}

}
