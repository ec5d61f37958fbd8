package io.github.dqlite4j.sequence;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A rollback frees no generated ID, and what sets a counter keeps its meaning.
 */
class GivenIdTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static final String TABLE = "create table t (id bigserial primary key, n int unique)";

	private static final String INSERT = "insert into t default values returning id";

	private static final AtomicInteger databases = new AtomicInteger();

	private static String cluster = "";

	private Connection connection;

	private Connection other;

	@BeforeAll
	static void startNode() {
		cluster = "jdbc:dqlite://" + nodes.single().address() + "/given";
	}

	private void connect(boolean rowLocks) throws SQLException {
		String url = cluster + databases.incrementAndGet() + "?rowLocks=" + rowLocks;
		this.connection = DriverManager.getConnection(url);
		this.other = DriverManager.getConnection(url);
		execute(this.connection, TABLE);
		this.connection.setAutoCommit(false);
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.connection.close();
		this.other.close();
	}

	private long insert() throws SQLException {
		return number(this.connection, INSERT);
	}

	private void rollBackThreeIds() throws SQLException {
		execute(this.connection, "insert into t (n) values (1), (2), (3)");
		this.connection.rollback();
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void rollbackKeepsItsIds(boolean rowLocks) throws SQLException {
		connect(rowLocks);
		rollBackThreeIds();
		assertThat(number(this.other, INSERT)).isEqualTo(4);
		execute(this.connection, "savepoint s");
		assertThat(insert()).isEqualTo(5);
		execute(this.connection, "rollback to s");
		assertThat(insert()).isEqualTo(6);
		assertThat(number(this.connection, "select currval('t_id_seq')")).isEqualTo(6);
		this.connection.close();
		assertThat(number(this.other, INSERT)).isEqualTo(7);
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void nextvalSharesTheCounter(boolean rowLocks) throws SQLException {
		connect(rowLocks);
		rollBackThreeIds();
		assertThat(number(this.connection, "select nextval('t_id_seq')")).isEqualTo(4);
		this.connection.rollback();
		assertThat(insert()).isEqualTo(5);
	}

	@Test
	void idsOfATriggerAreKept() throws SQLException {
		connect(true);
		execute(this.other, "create table u (n int)",
				"/* verbatim */ create trigger copy after insert on u begin insert into t (n) values (new.n); end");
		execute(this.connection, "insert into u values (1)");
		this.connection.rollback();
		assertThat(insert()).isEqualTo(2);
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void failedRowUsesItsIdAndOwnIdsDoNotCount() throws SQLException {
		connect(true);
		execute(this.other, "insert into t (n) values (1)");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> execute(this.other, "insert into t (n) values (1)"));
		execute(this.connection, "insert into t (id) values (1000)");
		this.connection.rollback();
		assertThat(insert()).isEqualTo(3);
	}

	@ParameterizedTest
	@ValueSource(strings = { "truncate t restart identity", "alter sequence t_id_seq restart",
			"alter table t alter column id restart with 1", "drop table t; " + TABLE,
			"/* verbatim */ delete from sqlite_sequence" })
	void restartIsObeyedAndRolledBack(String restart) throws SQLException {
		connect(true);
		rollBackThreeIds();
		execute(this.connection, restart);
		assertThat(insert()).isOne();
		this.connection.rollback();
		execute(this.connection, "savepoint s", restart, "rollback to s");
		assertThat(insert()).isEqualTo(4);
		this.connection.rollback();
		execute(this.connection, "savepoint s", restart, "release s", "savepoint u", "rollback to u");
		this.connection.commit();
		assertThat(insert()).isOne();
	}

	@ParameterizedTest
	@ValueSource(strings = { "select setval('t_id_seq', 1)", "/* verbatim */ update sqlite_sequence set seq = 1",
			"/* verbatim */ delete from sqlite_sequence where name = 't'" })
	void counterCanBeSetBelowItsIds(String setting) throws SQLException {
		connect(true);
		execute(this.other, "insert into t default values");
		rollBackThreeIds();
		execute(this.other, setting);
		assertThat(insert()).isEqualTo(2);
	}

	@Test
	void newTableBeginsWithOneAfterItsNamesakeWasRolledBack() throws SQLException {
		connect(true);
		for (int i = 0; i < 2; i++) {
			execute(this.connection, "create table u (id serial primary key)");
			assertThat(number(this.connection, "insert into u default values returning id")).isOne();
			this.connection.rollback();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "truncate t", "alter table t alter column n type text",
			"alter table t rename to u; alter table u rename to t",
			"alter table t rename to u; " + TABLE + "; drop table t; alter table u rename to t",
			"alter sequence t_id_seq maxvalue 1000" })
	void otherChangesKeepTheCounter(String change) throws SQLException {
		connect(true);
		rollBackThreeIds();
		execute(this.other, change);
		assertThat(insert()).isEqualTo(4);
	}

	@Test
	void transactionStepsAsideWithTheIdsThatItHasSkippedTo() throws SQLException {
		connect(false);
		rollBackThreeIds();
		assertThat(insert()).isEqualTo(4);
		execute(this.connection, "savepoint s", "insert into t default values", "rollback to s");
		assertThat(insert()).isEqualTo(6);
		execute(this.connection, "savepoint s", "insert into t default values", "rollback to s");
		assertThat(number(this.other, INSERT)).isEqualTo(8);
		assertThat(insert()).isEqualTo(9);
		assertThat(number(this.other, INSERT)).isEqualTo(10);
		this.connection.commit();
		assertThat(rows(this.other, "select id from t order by id")).isEqualTo(List.of("4", "6", "8", "9", "10"));
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void lastIdOfABigintIsGivenOnce() throws SQLException {
		connect(true);
		execute(this.other, "alter sequence t_id_seq restart with " + Long.MAX_VALUE);
		assertThat(insert()).isEqualTo(Long.MAX_VALUE);
		this.connection.rollback();
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> number(this.other, INSERT))
			.withMessageContaining("The IDs of table \"t\" have reached their maximum")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("2200H"));
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> number(this.other, "select nextval('t_id_seq')"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("2200H"));
	}

}
