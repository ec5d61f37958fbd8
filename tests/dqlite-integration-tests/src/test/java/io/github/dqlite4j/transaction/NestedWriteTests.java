package io.github.dqlite4j.transaction;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.testing.Nodes;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A thread writes on two connections, like REQUIRES_NEW in a transaction.
 */
@Timeout(120)
class NestedWriteTests {

	/** Longer than a test may take, so that it fails if a write waits. */
	private static final Duration BUSY_TIMEOUT = Duration.ofHours(1);

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String address;

	private static int databases;

	private Connection outer;

	private Connection inner;

	@BeforeAll
	static void startNode() {
		address = nodes.single().address();
	}

	@BeforeEach
	void connect() throws SQLException {
		String url = "jdbc:dqlite://" + address + "/db" + databases++ + "?busyTimeout=" + BUSY_TIMEOUT.toMillis()
				+ "ms";
		this.outer = DriverManager.getConnection(url);
		this.inner = DriverManager.getConnection(url);
		execute(this.outer, "CREATE TABLE t (a)");
		this.outer.setAutoCommit(false);
		execute(this.outer, "INSERT INTO t VALUES (1)");
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.inner.close();
		this.outer.close();
	}

	@Test
	void innerTransactionFailsAtOnce() throws SQLException {
		this.inner.setAutoCommit(false);
		assertFailsAtOnce(() -> execute(this.inner, "INSERT INTO t VALUES (2)"));
		this.inner.rollback();
	}

	@Test
	void innerTransactionFailsAtOnceAfterARead() throws SQLException {
		execute(this.inner, "BEGIN DEFERRED");
		assertThat(number(this.inner, "SELECT count(*) FROM t")).isZero();
		assertFailsAtOnce(() -> execute(this.inner, "INSERT INTO t VALUES (2)"));
		execute(this.inner, "ROLLBACK");
	}

	private static void assertFailsAtOnce(ThrowingCallable call) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(call)
			.withMessageContaining("REQUIRES_NEW")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25001"));
	}

	@Test
	void innerWriteFailsAtOnceAndBothConnectionsStayUsable() throws SQLException {
		assertFailsAtOnce(() -> execute(this.inner, "INSERT INTO t VALUES (2)"));
		assertThat(number(this.inner, "SELECT count(*) FROM t")).isZero();
		execute(this.outer, "INSERT INTO t VALUES (3)");
		this.outer.commit();
		execute(this.inner, "INSERT INTO t VALUES (4)");
		assertThat(number(this.inner, "SELECT count(*) FROM t")).isEqualTo(3);
	}

	@Test
	void anotherThreadWaits() throws Exception {
		ExecutorService executor = Executors.newSingleThreadExecutor();
		try {
			Future<?> write = executor.submit(() -> {
				execute(this.inner, "INSERT INTO t VALUES (2)");
				return null;
			});
			execute(this.outer, "INSERT INTO t VALUES (3)");
			this.outer.commit();
			write.get(BUSY_TIMEOUT.toSeconds(), TimeUnit.SECONDS);
			assertThat(number(this.outer, "SELECT count(*) FROM t")).isEqualTo(3);
		}
		finally {
			executor.shutdownNow();
		}
	}

}
