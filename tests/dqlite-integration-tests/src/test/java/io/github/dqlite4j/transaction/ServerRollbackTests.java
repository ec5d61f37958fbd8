package io.github.dqlite4j.transaction;

import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.sql.Statement;

import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.MethodSource;

import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.junit.jupiter.params.provider.Arguments.arguments;

/**
 * The server rolls back a transaction because of an error and doesn't report it, so later
 * statements would commit immediately. The driver must reject them.
 */
@Tag("slow")
class ServerRollbackTests {

	private static final String TABLE = "CREATE TABLE t (a PRIMARY KEY)";

	private static final String COUNT = "SELECT count(*) FROM t";

	private static final String RAISE = "BEFORE INSERT ON t WHEN new.a = 13 BEGIN SELECT RAISE(ROLLBACK, 'no'); END";

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static String address;

	private static int databases;

	private Connection connection;

	private Connection observer;

	@BeforeAll
	static void startNode() {
		address = nodes.single().address();
	}

	@BeforeEach
	void connect() throws SQLException {
		String url = "jdbc:dqlite://" + address + "/db" + databases++;
		// otherwise each error would end the transaction
		this.connection = DriverManager.getConnection(url + "?abortOnError=false");
		this.observer = DriverManager.getConnection(url);
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.connection.close();
		this.observer.close();
	}

	/**
	 * Schemas and statements that cause a rollback for the value 13.
	 */
	static Arguments[] rollbacks() {
		return new Arguments[] {
				arguments(TABLE + "; INSERT INTO t VALUES (13)", "INSERT OR ROLLBACK INTO t VALUES (?)"),
				arguments("CREATE TABLE t (a PRIMARY KEY ON CONFLICT ROLLBACK); INSERT INTO t VALUES (13)",
						"INSERT INTO t VALUES (?)"),
				arguments("CREATE TABLE t (a NOT NULL ON CONFLICT ROLLBACK)", "INSERT INTO t VALUES (nullif(?, 13))"),
				arguments(TABLE + "; CREATE TRIGGER r " + RAISE, "INSERT INTO t VALUES (?)"),
				arguments(TABLE + "; CREATE TEMP TRIGGER r " + RAISE, "INSERT INTO t VALUES (?)"),
				arguments(
						TABLE + "; CREATE VIEW v AS SELECT a FROM t; CREATE TRIGGER r INSTEAD OF INSERT ON v BEGIN "
								+ "SELECT RAISE(ROLLBACK, 'no') WHERE new.a = 13; INSERT INTO t VALUES (new.a); END",
						"INSERT INTO v VALUES (?)") };
	}

	@ParameterizedTest
	@MethodSource("rollbacks")
	void rejectsLaterStatements(String schema, String insert) throws SQLException {
		long before = prepare(schema);
		try (PreparedStatement statement = this.connection.prepareStatement(insert)) {
			for (int i = 0; i < 3; i++) {
				insert(statement, 1);
				insert(statement, 2);
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> insert(statement, 13));
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> insert(statement, 3))
					.withMessageContaining("must be rolled back")
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25P02"));
				assertThatExceptionOfType(SQLTransactionRollbackException.class).isThrownBy(this.connection::commit);
				assertThat(number(this.observer, COUNT)).isEqualTo(before);
			}
			insert(statement, 4);
			this.connection.commit();
			assertThat(number(this.observer, COUNT)).isEqualTo(before + 1);
		}
	}

	@ParameterizedTest
	@MethodSource("rollbacks")
	void rejectsLaterRowsOfABatch(String schema, String insert) throws SQLException {
		long before = prepare(schema);
		for (boolean autoCommit : new boolean[] { false, true }) {
			this.connection.setAutoCommit(autoCommit);
			try (PreparedStatement statement = this.connection.prepareStatement(insert)) {
				for (int value = 1; value < 200; value++) {
					statement.setInt(1, value);
					statement.addBatch();
				}
				assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(statement::executeBatch);
				if (!autoCommit) {
					assertThatExceptionOfType(SQLException.class).isThrownBy(() -> insert(statement, 1000));
					this.connection.rollback();
				}
			}
			assertThat(number(this.observer, COUNT)).isEqualTo(before);
		}
	}

	@ParameterizedTest
	@MethodSource("rollbacks")
	void rejectsLaterStatementsOfABatch(String schema, String insert) throws SQLException {
		long before = prepare(schema);
		for (boolean autoCommit : new boolean[] { false, true }) {
			this.connection.setAutoCommit(autoCommit);
			try (Statement statement = this.connection.createStatement()) {
				for (int value : new int[] { 1, 2, 13, 3, 4 }) {
					statement.addBatch(insert.replace("?", Integer.toString(value)));
				}
				assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(statement::executeBatch);
				if (!autoCommit) {
					this.connection.rollback();
				}
			}
			assertThat(number(this.observer, COUNT)).isEqualTo(before);
		}
	}

	@ParameterizedTest
	@MethodSource("rollbacks")
	void rejectsLaterStatementsOfAScript(String schema, String insert) throws SQLException {
		long before = prepare(schema);
		String failing = insert.replace("?", "13");
		String harmless = insert.replace("?", "5");
		try (Statement statement = this.connection.createStatement()) {
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.execute(harmless + ";" + failing + ";" + insert.replace("?", "6")));
			this.connection.rollback();
			assertThat(number(this.observer, COUNT)).isEqualTo(before);
			this.connection.setAutoCommit(true);
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.execute("BEGIN; " + harmless + ";" + failing));
			assertThat(number(this.connection, COUNT)).isEqualTo(before);
			statement.execute("ROLLBACK");
			assertThat(number(this.observer, COUNT)).isEqualTo(before);
		}
	}

	@ParameterizedTest
	@MethodSource("rollbacks")
	void rejectsStatementsAfterAFailedReturningClause(String schema, String insert) throws SQLException {
		long before = prepare(schema);
		try (Statement statement = this.connection.createStatement()) {
			statement.executeUpdate(insert.replace("?", "5"));
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.executeQuery(insert.replace("?", "13") + " RETURNING a").next());
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.executeUpdate(insert.replace("?", "6")));
			this.connection.rollback();
			assertThat(number(this.observer, COUNT)).isEqualTo(before);
		}
	}

	/**
	 * The engine rejects the write but keeps the transaction, which can never write
	 * again.
	 */
	@Test
	void rejectsStatementsAfterAStaleSnapshot() throws SQLException {
		long before = prepare(TABLE);
		this.connection.setAutoCommit(true);
		try (Statement statement = this.connection.createStatement();
				Statement others = this.observer.createStatement()) {
			statement.execute("BEGIN DEFERRED");
			assertThat(number(this.connection, COUNT)).isEqualTo(before);
			others.executeUpdate("INSERT INTO t VALUES (1)");
			assertThatExceptionOfType(SQLTransactionRollbackException.class)
				.isThrownBy(() -> statement.executeUpdate("INSERT INTO t VALUES (2)"))
				.satisfies((ex) -> assertThat(ex.getErrorCode()).isEqualTo(517))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("40001"));
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> statement.executeUpdate("INSERT INTO t VALUES (3)"))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25P02"));
			statement.execute("ROLLBACK");
			assertThat(number(this.observer, COUNT)).isEqualTo(before + 1);
			statement.executeUpdate("INSERT INTO t VALUES (4)");
			assertThat(number(this.observer, COUNT)).isEqualTo(before + 2);
		}
	}

	private long prepare(String schema) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(schema);
		}
		this.connection.setAutoCommit(false);
		return number(this.observer, COUNT);
	}

	private static void insert(PreparedStatement statement, int value) throws SQLException {
		statement.setInt(1, value);
		statement.executeUpdate();
	}

}
