package io.github.dqlite4j.roundtrip;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTransientException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a batch does not repeat the questions of an earlier one about the schema,
 * unless that has changed.
 */
class RepeatedBatchTests extends AbstractRoundTripTests {

	private static final int MULTI_ROW = 32;

	@BeforeEach
	void runEarlierBatch() throws SQLException {
		this.connection.setAutoCommit(false);
		insertAll(MULTI_ROW);
		execute("delete from t");
		this.connection.commit();
	}

	@Test
	void asksNothingAboutTheSchema() throws Exception {
		assertThat(fewestRoundTrips(10)).as("BEGIN, the rows").isEqualTo(2);
		assertThat(fewestRoundTrips(MULTI_ROW)).as("BEGIN with the rows").isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "other connection", "own", "temporary" })
	void commitsNothingAfterANewTriggerHasRolledBack(String origin) throws SQLException {
		createTrigger(origin, "select raise(rollback, 'refused') where new.name = 'n3'");
		assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(() -> insertAll(10))
			.withMessageContaining("refused");
		this.connection.rollback();
		assertThat(count(this.connection, "select id from t")).isZero();
	}

	@ParameterizedTest
	@ValueSource(strings = { "other connection", "own", "temporary" })
	void insertsSingleRowsForANewTrigger(String origin) throws SQLException {
		createTrigger(origin, "select 1");
		insertAll(MULTI_ROW);
		assertThat(count(this.connection, "select 1 where changes() = 1")).isOne();
		assertThat(count(this.connection, "select id from t")).isEqualTo(MULTI_ROW);
	}

	@Test
	void reportsAnOutdatedSnapshot() throws SQLException {
		this.connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
		count(this.connection, "select id from t");
		Sql.execute(url() + "&applicationName=other", "insert into t (name) values ('other')");
		assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(() -> insertAll(MULTI_ROW))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
		this.connection.rollback();
		assertThat(count(this.connection, "select id from t")).isOne();
	}

	@Test
	void canBeRepeatedAfterALockTimeout() throws Exception {
		execute("pragma busy_timeout = 50");
		try (Connection other = DriverManager.getConnection(node.url())) {
			FutureTask<Boolean> lock = new FutureTask<>(() -> other.createStatement().execute("begin immediate"));
			new Thread(lock).start();
			lock.get();
			assertThatExceptionOfType(SQLTransientException.class).isThrownBy(() -> insertAll(MULTI_ROW));
			Sql.execute(other, "commit");
		}
		this.connection.rollback();
		insertAll(MULTI_ROW);
		this.connection.commit();
		assertThat(count(this.connection, "select id from t")).isEqualTo(MULTI_ROW);
	}

	private void createTrigger(String origin, String body) throws SQLException {
		String trigger = "trigger added before insert on t begin " + body + "; end";
		if (origin.equals("other connection")) {
			Sql.execute(url() + "&applicationName=other", "create " + trigger);
		}
		else {
			execute((origin.equals("temporary") ? "create temp " : "create ") + trigger);
			this.connection.commit();
		}
	}

	private long fewestRoundTrips(int size) throws Exception {
		List<Long> counts = new ArrayList<>();
		for (int i = 0; i < 5; i++) {
			counts.add(this.proxy.roundTrips(() -> insertAll(size)));
			this.connection.commit();
		}
		return Collections.min(counts);
	}

	private void insertAll(int size) throws SQLException {
		try (PreparedStatement insert = this.connection.prepareStatement("insert into t (name) values (?)")) {
			addBatch(insert, size);
			insert.executeBatch();
		}
	}

}
