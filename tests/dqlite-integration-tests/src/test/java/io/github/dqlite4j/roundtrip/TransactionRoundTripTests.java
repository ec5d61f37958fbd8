package io.github.dqlite4j.roundtrip;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;

import com.zaxxer.hikari.HikariConfig;
import com.zaxxer.hikari.HikariDataSource;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Round trips of transactions, also as used by Spring and a connection pool.
 */
class TransactionRoundTripTests extends AbstractRoundTripTests {

	private static final String ALIVE_BYPASS = "com.zaxxer.hikari.aliveBypassWindowMs";

	@Test
	void readOnlyTransaction() throws Exception {
		this.connection.setReadOnly(true);
		this.connection.setAutoCommit(false);
		assertThat(this.proxy.roundTrips(() -> {
			for (int i = 0; i < 10; i++) {
				assertThat(count(this.connection, "select id from t where id = " + i)).isLessThan(2);
				this.proxy.delayNextResponse();
				this.connection.commit();
			}
		})).isEqualTo(10);
	}

	@Test
	void tellingTheNodeTheTimeCostsNone() throws Exception {
		this.connection.setReadOnly(true);
		this.connection.setAutoCommit(false);
		// the question for the time, and two queries
		assertThat(this.proxy.roundTrips(() -> {
			count(this.connection, "select now()");
			this.proxy.delayNextResponse();
			this.connection.commit();
			count(this.connection, "select 1");
		})).isEqualTo(3);
	}

	@Test
	void rolledBackReadOnlyTransaction() throws Exception {
		this.connection.setReadOnly(true);
		this.connection.setAutoCommit(false);
		assertThat(this.proxy.roundTrips(() -> {
			for (int i = 0; i < 10; i++) {
				count(this.connection, "select id from t where id = " + i);
				this.proxy.delayNextResponse();
				this.connection.rollback();
			}
		})).isEqualTo(10);
	}

	@Test
	void readOnlyTransactionWithSeveralReads() throws Exception {
		this.connection.setReadOnly(true);
		this.connection.setAutoCommit(false);
		assertThat(this.proxy.roundTrips(() -> {
			count(this.connection, "select 1");
			count(this.connection, "select 2");
			count(this.connection, "select 3");
			this.proxy.delayNextResponse();
			this.connection.commit();
		})).isEqualTo(3);
	}

	@Test
	void writeTransaction() throws Exception {
		this.connection.setAutoCommit(false);
		assertThat(this.proxy.roundTrips(() -> {
			for (int i = 0; i < 5; i++) {
				execute("insert into t (name) values ('" + i + "')");
			}
			this.connection.commit();
		})).isEqualTo(5 + 1);
	}

	@Test
	void scriptOfDefinitions() throws Exception {
		this.connection.close();
		this.connection = DriverManager.getConnection(url() + "&abortOnError=false");
		this.connection.setAutoCommit(false);
		execute("create table earlier (id)");
		assertThat(
				this.proxy.roundTrips(() -> execute("create table a (id); create table d (id); create table e (id)")))
			.isOne();
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> execute("create table b (id); create table a (id); create table c (id)"))
			.withMessageContaining("table a already exists");
		assertThat(count(this.connection, "select name from sqlite_schema where name in ('a', 'b', 'c')"))
			.as("a, and b before the failure")
			.isEqualTo(2);
	}

	@Test
	void emptyTransaction() throws Exception {
		assertThat(this.proxy.roundTrips(() -> {
			this.connection.setAutoCommit(false);
			this.connection.commit();
			this.connection.rollback();
			this.connection.setAutoCommit(true);
		})).isZero();
	}

	@Test
	void batch() throws Exception {
		try (PreparedStatement update = this.connection.prepareStatement("update t set name = ? where id = 1")) {
			addBatch(update, 1_000);
			assertThat(this.proxy.roundTrips(update::executeBatch)).isLessThan(1_000 / 20);
			assertThat(this.proxy.mostUnderWay()).as("concurrent requests").isBetween(32, 64);
		}
	}

	@Test
	void batchOfInserts() throws Exception {
		try (PreparedStatement insert = this.connection.prepareStatement("insert into t (name) values (?)")) {
			addBatch(insert, 1_000);
			assertThat(this.proxy.roundTrips(insert::executeBatch)).isLessThan(20);
		}
		assertThat(count(this.connection, "select id from t")).isEqualTo(1_003);
	}

	@Test
	void batchInATransaction() throws Exception {
		this.connection.setAutoCommit(false);
		try (PreparedStatement insert = this.connection.prepareStatement("insert into t (name) values (?)")) {
			addBatch(insert, 10);
			assertThat(this.proxy.roundTrips(() -> {
				insert.executeBatch();
				this.connection.commit();
			})).as("BEGIN, check for ROLLBACK clauses, prepare, execute all, COMMIT").isEqualTo(5);
		}
	}

	@Test
	void batchOfOneWriteBringsItsBegin() throws Exception {
		this.connection.setAutoCommit(false);
		try (PreparedStatement insert = this.connection.prepareStatement("insert into t (id) values (5000)")) {
			insert.addBatch();
			assertThat(this.proxy.roundTrips(() -> {
				assertThat(insert.executeBatch()).containsExactly(1);
				this.connection.commit();
			})).isEqualTo(2);
		}
	}

	@Test
	void pooledConnection() throws Exception {
		withPool((pool) -> assertThat(this.proxy.roundTrips(() -> {
			for (int i = 0; i < 10; i++) {
				try (Connection borrowed = pool.getConnection()) {
					borrowed.setReadOnly(i % 2 == 0);
					borrowed.setAutoCommit(i % 3 == 0);
				}
			}
		})).isZero());
	}

	@Test
	void readOnlyTransactionOfSpring() throws Exception {
		withPool((pool) -> assertThat(this.proxy.roundTrips(() -> {
			for (int i = 0; i < 10; i++) {
				try (Connection borrowed = pool.getConnection()) {
					borrowed.setReadOnly(true);
					borrowed.setAutoCommit(false);
					assertThat(count(borrowed, "select id from t where id = " + i)).isLessThan(2);
					this.proxy.delayNextResponse();
					borrowed.commit();
					borrowed.setAutoCommit(true);
					borrowed.setReadOnly(false);
				}
			}
		})).isEqualTo(10));
	}

	@Test
	void writeTransactionOfSpring() throws Exception {
		withPool((pool) -> assertThat(this.proxy.roundTrips(() -> {
			try (Connection borrowed = pool.getConnection()) {
				borrowed.setAutoCommit(false);
				borrowed.createStatement().executeUpdate("insert into t (name) values ('s')");
				borrowed.commit();
				borrowed.setAutoCommit(true);
			}
		})).isEqualTo(2));
	}

	/**
	 * The pool must not test connections, which it would do after half a second on a busy
	 * machine.
	 */
	private void withPool(PoolAction action) throws Exception {
		HikariConfig config = new HikariConfig();
		config.setJdbcUrl(url());
		config.setMaximumPoolSize(1);
		System.setProperty(ALIVE_BYPASS, "600000");
		try (HikariDataSource pool = new HikariDataSource(config)) {
			warmUp(pool);
			action.run(pool);
		}
		finally {
			System.clearProperty(ALIVE_BYPASS);
		}
	}

	private static void warmUp(HikariDataSource pool) throws SQLException {
		try (Connection borrowed = pool.getConnection()) {
			assertThat(count(borrowed, "select count(*) from t")).isOne();
			// the first write of a session also says how it locks
			Sql.execute(borrowed, "update t set name = 'a' where id = 1");
		}
	}

	@FunctionalInterface
	private interface PoolAction {

		void run(HikariDataSource pool) throws Exception;

	}

}
