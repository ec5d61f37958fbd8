package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Savepoint;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicInteger;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a transaction that goes on after an error, with and without
 * {@code abortOnError}.
 */
class CaughtErrorTests {

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private static final AtomicInteger tests = new AtomicInteger();

	private static final String DEPOSIT = "update account set n = n + 50 where id = 2";

	/**
	 * A JVM warns only once of each text.
	 */
	private final String alias = "caught_" + tests.incrementAndGet() + "_";

	private final String overdraw = "update account as " + this.alias + " set n = n - 4711 where id = 1";

	private final Logger logger = (Logger) LoggerFactory.getLogger("io.github.dqlite4j.sql");

	private final ListAppender<ILoggingEvent> log = new ListAppender<>();

	@BeforeEach
	void createAccounts() throws SQLException {
		Sql.execute(node.connect(), "create table account (id int primary key, n int check (n >= 0), code varchar(2))",
				"insert into account (id, n) values (1, 10), (2, 10)");
		this.log.list = new CopyOnWriteArrayList<>();
		this.log.start();
		this.logger.addAppender(this.log);
	}

	@AfterEach
	void stopListening() {
		this.logger.detachAppender(this.log);
	}

	@Test
	void commitKeepsTheRestAndWarnsOnce() throws SQLException {
		Connection connection = begin(false);
		for (int i = 0; i < 2; i++) {
			overdraw(connection);
			Sql.execute(connection, DEPOSIT);
			connection.commit();
		}
		assertThat(balances()).containsExactly("10", "110");
		assertThat(warnings()).singleElement()
			.asString()
			.contains("23514", "abortOnError=false", "spring.datasource.dqlite.abort-on-error")
			.doesNotContain("4711");
	}

	@Test
	void rollbackToALaterSavepointDoesNotHideTheError() throws SQLException {
		Connection connection = begin(false);
		Sql.execute(connection, DEPOSIT, "savepoint a");
		overdraw(connection);
		Sql.execute(connection, "savepoint a", "rollback to A", "commit");
		assertThat(warnings()).hasSize(1);
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void rollbackEndsTheError(boolean aborts) throws SQLException {
		Connection connection = begin(aborts);
		overdraw(connection);
		connection.rollback();
		Savepoint savepoint = connection.setSavepoint();
		overdraw(connection);
		connection.rollback(savepoint);
		Sql.execute(connection, DEPOSIT, "savepoint a");
		overdraw(connection);
		Sql.execute(connection, "rollback to a; " + DEPOSIT);
		connection.setAutoCommit(true);
		overdraw(connection);
		Sql.execute(connection, "begin", DEPOSIT, "commit");
		assertThat(balances()).containsExactly("10", "160");
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void commitOfNothingIsQuietAsInPostgreSql(boolean aborts) throws SQLException {
		Connection connection = begin(aborts);
		Sql.execute(connection, DEPOSIT, "commit", "delete from account where id = 3");
		overdraw(connection);
		connection.commit();
		Sql.execute(connection, DEPOSIT, "commit");
		assertThat(warnings()).isEmpty();
	}

	@ParameterizedTest
	@ValueSource(strings = { "update account set n = -1", "select * from missing", "update account set code = 'long'",
			"alter table account add check (n < 0)", "create table a (n int); create table a (n int)",
			"release missing" })
	void anyErrorAbortsTheTransaction(String sql) throws SQLException {
		Connection connection = begin(true);
		for (String first : List.of("rollback", DEPOSIT)) {
			Sql.execute(connection, first);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> Sql.execute(connection, sql));
			assertFails("25P02", () -> Sql.execute(connection, DEPOSIT));
			assertFails("25P02", () -> Sql.execute(connection, "select 1"));
			assertFails("25P02", connection::setSavepoint);
			assertFails("25P02", connection::commit);
			assertThat(Sql.rows(connection, "select n from account")).containsExactly("10", "10");
		}
	}

	@Test
	void errorAfterSomeRowsAbortsTheTransaction() throws SQLException {
		Connection connection = begin(true);
		Sql.execute(connection, DEPOSIT);
		assertFails("22012", () -> Sql.rows(connection, "select 1 / (5000 - i) from generate_series(1, 5000) i"));
		assertFails("25P02", () -> connection.setAutoCommit(true));
		assertThat(balances()).containsExactly("10", "10");
	}

	@Test
	void failedBatchIsNotCommitted() throws SQLException {
		Connection connection = begin(true);
		try (PreparedStatement insert = connection.prepareStatement("insert into account (id) values (?)")) {
			for (int id : new int[] { 5, 6, 6, 7 }) {
				insert.setInt(1, id);
				insert.addBatch();
			}
			assertFails("23505", insert::executeBatch);
		}
		assertFails("25P02", () -> Sql.execute(connection, "commit"));
		assertThat(balances()).containsExactly("10", "10");
	}

	@Test
	void errorsThatTheDriverHandlesDoNotCount() throws SQLException {
		Connection connection = begin(true);
		Sql.execute(connection, DEPOSIT, "commit");
		Sql.execute(node.connect(), "alter table account add note text");
		Sql.execute(connection, DEPOSIT,
				"do $$ begin " + this.overdraw + "; exception when check_violation then null; end $$", "commit");
		assertThat(balances()).containsExactly("10", "110");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", "?rowLocks=false" })
	void abortedTransactionStepsAsideAndReturnsToItsSavepoint(String options) throws SQLException {
		Connection outer = begin(options);
		Sql.execute(outer, "create table link (a int references account, b int references account)", "commit", DEPOSIT,
				"savepoint a");
		assertFails("23503", () -> Sql.execute(outer, "insert into link values (1, 9)"));
		Connection inner = begin(options);
		assertFails("23503", () -> Sql.execute(inner, "insert into link values (9, 1)"));
		Sql.execute(inner, "rollback", "insert into account (id, n) values (3, 3)", "commit");
		assertFails("25P02", () -> Sql.execute(outer, DEPOSIT));
		Sql.execute(outer, "rollback to a", "commit");
		assertThat(balances()).containsExactly("10", "60", "3");
	}

	@Test
	void nextBorrowerDoesNotInheritTheError() throws SQLException {
		Connection connection = begin(true);
		connection.beginRequest();
		assertFails("22001", () -> Sql.execute(connection, "update account set code = 'long'"));
		connection.endRequest();
		Sql.execute(connection, DEPOSIT, "commit");
		assertThat(balances()).containsExactly("10", "60");
	}

	private void overdraw(Connection connection) {
		assertFails("23514", () -> Sql.execute(connection, this.overdraw));
	}

	private List<String> warnings() {
		return this.log.list.stream()
			.map(ILoggingEvent::getFormattedMessage)
			.filter((line) -> line.startsWith("A transaction") && line.contains(this.alias))
			.toList();
	}

	private static Connection begin(boolean aborts) throws SQLException {
		return begin(aborts ? "" : "?abortOnError=false");
	}

	private static Connection begin(String options) throws SQLException {
		Connection connection = node.connect(options);
		connection.setAutoCommit(false);
		return connection;
	}

	private static List<String> balances() throws SQLException {
		return Sql.rows(node.connect(), "select n from account order by id");
	}

	private static void assertFails(String state, ThrowingCallable call) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(call)
			.extracting(SQLException::getSQLState)
			.isEqualTo(state);
	}

}
