package io.github.dqlite4j.failover;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.ProxiedCluster;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Requests whose response is lost, while the node stays out of reach. Only if the request
 * may have changed data, its outcome is reported as unknown.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class LostResponseTests {

	private static final String UNKNOWN = "08007";

	private static final String TIMED_OUT = "57014";

	/**
	 * The timeout for responses that are lost.
	 */
	private static final int LOST_MILLIS = 500;

	/**
	 * The timeout for all other responses.
	 */
	private static final int AMPLE_MILLIS = 30_000;

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static ProxiedCluster node;

	private static CuttingProxy proxy;

	private static int databases;

	private Connection connection;

	private Connection other;

	@BeforeAll
	static void startNode() throws Exception {
		node = new ProxiedCluster(nodes, 1);
		proxy = node.proxyOf(node.cluster().nodes().get(0));
	}

	@AfterAll
	static void stopProxy() throws Exception {
		node.close();
	}

	@BeforeEach
	void connect() throws SQLException {
		String url = node.cluster().url("db" + databases++) + "?readTimeout=" + AMPLE_MILLIS + "ms";
		this.connection = DriverManager.getConnection(url);
		this.other = DriverManager.getConnection(url);
		execute(this.connection, "CREATE TABLE t (a)");
		// the driver reads the definition and asks for row locks now, so that the next
		// request is the statement
		execute(this.connection, "SELECT a FROM t", "DELETE FROM t WHERE a = 0");
	}

	@AfterEach
	void disconnect() throws SQLException {
		proxy.heal();
		this.connection.close();
		this.other.close();
	}

	private static void cut(boolean executed) {
		if (executed) {
			proxy.loseResponses();
		}
		else {
			proxy.loseRequests();
		}
	}

	private void fails(String state, ThrowingCallable call) throws SQLException {
		setReadTimeout(LOST_MILLIS);
		assertThatExceptionOfType(SQLException.class).isThrownBy(call)
			.satisfies((ex) -> assertThat(ex.getSQLState()).as("%s", ex).isEqualTo(state));
		setReadTimeout(AMPLE_MILLIS);
	}

	private void setReadTimeout(int millis) throws SQLException {
		this.connection.setNetworkTimeout(null, millis);
		this.other.setNetworkTimeout(null, millis);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void writeIsInDoubt(boolean executed) throws SQLException {
		cut(executed);
		fails(UNKNOWN, () -> execute(this.connection, "INSERT INTO t VALUES (1)"));
		proxy.heal();
		awaitCount(executed ? 1 : 0);
		execute(this.connection, "INSERT INTO t VALUES (2)");
		assertThat(count()).isEqualTo(executed ? 2 : 1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void preparedWriteIsInDoubt(boolean executed) throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO t VALUES (?)")) {
			for (int i = 0; i < 3; i++) {
				insert.setInt(1, i);
				insert.executeUpdate();
			}
			cut(executed);
			fails(UNKNOWN, insert::executeUpdate);
			proxy.heal();
			awaitCount(executed ? 4 : 3);
			assertThat(insert.executeUpdate()).isOne();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void commitIsInDoubt(boolean executed) throws SQLException {
		this.connection.setAutoCommit(false);
		execute(this.connection, "INSERT INTO t VALUES (1)");
		cut(executed);
		fails(UNKNOWN, this.connection::commit);
		proxy.heal();
		awaitCount(executed ? 1 : 0);
		execute(this.connection, "INSERT INTO t VALUES (2)");
		this.connection.commit();
		assertThat(count()).isEqualTo(executed ? 2 : 1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void writeWithReturningIsNotCommittedWithoutItsRows(boolean executed) throws SQLException {
		cut(executed);
		// the driver has not heard whether its BEGIN has succeeded
		fails(UNKNOWN, () -> number(this.connection, "INSERT INTO t VALUES (1) RETURNING a"));
		proxy.heal();
		execute(this.connection, "INSERT INTO t VALUES (2)");
		assertThat(count()).isOne();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void writeInATransactionRollsItBack(boolean executed) throws SQLException {
		this.connection.setAutoCommit(false);
		execute(this.connection, "INSERT INTO t VALUES (1)");
		cut(executed);
		fails(TIMED_OUT, () -> execute(this.connection, "INSERT INTO t VALUES (2)"));
		proxy.heal();
		fails("25P02", () -> execute(this.connection, "INSERT INTO t VALUES (3)"));
		fails("40001", this.connection::commit);
		assertThat(count()).isZero();
		execute(this.connection, "INSERT INTO t VALUES (4)");
		this.connection.commit();
		assertThat(count()).isOne();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void batchInATransactionRollsItBack(boolean executed) throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("INSERT INTO t VALUES (?)")) {
			this.connection.setAutoCommit(false);
			execute(this.connection, "INSERT INTO t VALUES (0)");
			for (int i = 0; i < 500; i++) {
				insert.setInt(1, i);
				insert.addBatch();
			}
			cut(executed);
			fails(TIMED_OUT, insert::executeBatch);
			proxy.heal();
			this.connection.rollback();
			assertThat(count()).isZero();
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void beginIsRepeated(boolean executed) throws Exception {
		this.connection.setAutoCommit(false);
		cut(executed);
		afterReconnecting(() -> execute(this.connection, "INSERT INTO t VALUES (1)"));
		this.connection.commit();
		assertThat(count()).isOne();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void readTimesOut(boolean executed) throws SQLException {
		cut(executed);
		fails(TIMED_OUT, this::count);
		proxy.heal();
		assertThat(count()).isZero();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void readIsRepeatedOnANewConnection(boolean executed) throws Exception {
		cut(executed);
		afterReconnecting(this::count);
	}

	@Test
	void writeIsNotSentOnABrokenConnection() throws SQLException {
		proxy.loseRequests();
		fails(TIMED_OUT, this::count);
		proxy.heal();
		execute(this.connection, "INSERT INTO t VALUES (1)");
		assertThat(count()).isOne();
	}

	/**
	 * Start something, wait until the proxy has dropped data, and reconnect.
	 */
	private static void afterReconnecting(ThrowingRunnable work) throws Exception {
		ExecutorService executor = Executors.newSingleThreadExecutor();
		try {
			Future<?> future = executor.submit(() -> {
				work.run();
				return null;
			});
			proxy.awaitLoss();
			proxy.heal();
			future.get(Awaiting.DEADLINE.toSeconds(), TimeUnit.SECONDS);
		}
		finally {
			executor.shutdownNow();
		}
	}

	/**
	 * A slow node may still execute a write when the client has given up.
	 */
	private void awaitCount(int expected) throws SQLException {
		Awaiting.until("the write is executed", () -> count() >= expected);
		assertThat(count()).isEqualTo(expected);
	}

	private long count() throws SQLException {
		return number(this.other, "SELECT count(*) FROM t");
	}

	@FunctionalInterface
	private interface ThrowingRunnable {

		void run() throws Exception;

	}

}
