package io.github.dqlite4j.sequence;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.sequence.Sequences.next;
import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for sequences on one connection.
 */
class SequenceTests {

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static final AtomicInteger databases = new AtomicInteger();

	private static String cluster = "";

	private Connection connection = null;

	private String url = "";

	@BeforeAll
	static void startNode() {
		cluster = "jdbc:dqlite://" + nodes.single().address() + "/sequences";
	}

	@BeforeEach
	void connect() throws SQLException {
		this.url = cluster + databases.incrementAndGet();
		this.connection = DriverManager.getConnection(this.url);
	}

	@AfterEach
	void disconnect() throws SQLException {
		this.connection.close();
	}

	@Test
	void startsAtOne() throws SQLException {
		execute(this.connection, "create sequence s");
		assertThat(next(this.connection, "s", 4)).containsExactly(1L, 2L, 3L, 4L);
	}

	@Test
	void countsInSteps() throws SQLException {
		execute(this.connection, "create sequence up start with 1 increment by 50",
				"create sequence down start -1 increment -2 minvalue -6");
		assertThat(next(this.connection, "up", 3)).containsExactly(1L, 51L, 101L);
		assertThat(next(this.connection, "down", 3)).containsExactly(-1L, -3L, -5L);
	}

	@ParameterizedTest
	@ValueSource(strings = { "select nextval('s')", "SELECT NextVal ( 'main.S' ) AS id", "select next value for s",
			"select next value for \"s\" as x from dual", "values next value for main.s", "values (nextval('\"s\"'))" })
	void supportsTheSyntaxOfOtherDatabases(String sql) throws SQLException {
		execute(this.connection, "create sequence s start 7");
		assertThat(number(this.connection, sql)).isEqualTo(7);
		try (Statement statement = this.connection.createStatement()) {
			assertThat(statement.execute(sql)).isTrue();
			ResultSet rows = statement.getResultSet();
			assertThat(rows.next()).isTrue();
			assertThat(rows.getInt(1)).isEqualTo(8);
			assertThat(rows.next()).isFalse();
		}
	}

	@Test
	void acceptsAColumnAlias() throws SQLException {
		execute(this.connection, "create sequence s");
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("select nextval('s') as id")) {
			assertThat(rows.next()).isTrue();
			assertThat(rows.getLong("id")).isEqualTo(1);
		}
	}

	@Test
	void reportsAMissingSequence() throws SQLException {
		assertMissing("no_table_yet");
		execute(this.connection, "create sequence s");
		assertMissing("other");
		this.connection.setAutoCommit(false);
		assertMissing("inside");
		this.connection.rollback();
		assertThat(next(this.connection, "s")).isEqualTo(1);
	}

	private void assertMissing(String sequence) {
		assertThatExceptionOfType(SQLSyntaxErrorException.class).isThrownBy(() -> next(this.connection, sequence))
			.withMessageContaining('"' + sequence + '"')
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("42P01"));
	}

	@Test
	void rollbackDoesNotReturnValues() throws SQLException {
		execute(this.connection, "create sequence s", "create table t (id integer primary key)");
		this.connection.setAutoCommit(false);
		execute(this.connection, "insert into t values (100)");
		assertThat(next(this.connection, "s", 2)).containsExactly(1L, 2L);
		this.connection.rollback();
		assertThat(next(this.connection, "s")).isEqualTo(3);
	}

	@Test
	void definitionIsTransactional() throws SQLException {
		this.connection.setAutoCommit(false);
		execute(this.connection, "create sequence s start 5");
		assertThat(next(this.connection, "s", 2)).containsExactly(5L, 6L);
		this.connection.rollback();
		assertMissing("s");
		this.connection.rollback();
		execute(this.connection, "create sequence s start 5");
		assertThat(next(this.connection, "s")).as("not the counter of the one rolled back").isEqualTo(5);
		this.connection.commit();
		try (Connection other = DriverManager.getConnection(this.url)) {
			assertThat(next(other, "s")).isEqualTo(6);
		}
	}

	@Test
	void rollbackToASavepointRestoresTheValue() throws SQLException {
		execute(this.connection, "create sequence s");
		next(this.connection, "s", 3);
		this.connection.setAutoCommit(false);
		var savepoint = this.connection.setSavepoint();
		execute(this.connection, "alter sequence s restart with 100");
		assertThat(next(this.connection, "s")).isEqualTo(100);
		this.connection.rollback(savepoint);
		assertThat(next(this.connection, "s")).isEqualTo(4);
	}

	@Test
	void startsAgainWhenItIsRecreated() throws SQLException {
		execute(this.connection, "create sequence s");
		next(this.connection, "s", 3);
		execute(this.connection, "drop sequence s", "create sequence s");
		assertThat(next(this.connection, "s")).isEqualTo(1);
	}

	@Test
	void reportsAMissingCounter() throws SQLException {
		execute(this.connection, "create sequence s", "create table t (id integer primary key)",
				"insert into t values (25)", "update dqlite_sequence set generation = 'that_was_not_restored'");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> next(this.connection, "s"))
			.withMessageContaining("ALTER SEQUENCE \"s\" RESTART WITH")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("55000"));
		execute(this.connection, "alter sequence s restart with (select coalesce(max(id), 0) + 1 from t)");
		assertThat(next(this.connection, "s", 2)).containsExactly(26L, 27L);
	}

	@Test
	void definitionsCanBeDropped() throws SQLException {
		execute(this.connection, "create sequence s");
		next(this.connection, "s", 3);
		execute(this.connection, "drop table dqlite_sequence");
		assertMissing("s");
		execute(this.connection, "create sequence s start 2");
		assertThat(next(this.connection, "s")).isEqualTo(2);
	}

	@Test
	void restarts() throws SQLException {
		execute(this.connection, "create sequence s start with 10", "create table t (id integer primary key)",
				"insert into t values (41)");
		next(this.connection, "s", 3);
		execute(this.connection, "alter sequence s restart");
		assertThat(next(this.connection, "s")).isEqualTo(10);
		execute(this.connection, "alter sequence s restart with (select max(id) + 1 from t)");
		assertThat(next(this.connection, "s")).isEqualTo(42);
		try (PreparedStatement alter = this.connection.prepareStatement("alter sequence s restart with ?")) {
			alter.setLong(1, 77);
			assertThat(alter.executeUpdate()).isZero();
		}
		assertThat(next(this.connection, "s")).isEqualTo(77);
		execute(this.connection, "alter sequence s restart 5 increment by 10");
		assertThat(next(this.connection, "s", 2)).containsExactly(5L, 15L);
	}

	@Test
	void canChangeItsIncrement() throws SQLException {
		execute(this.connection, "create sequence s");
		next(this.connection, "s", 3);
		execute(this.connection, "alter sequence s increment by 50");
		assertThat(next(this.connection, "s", 2)).containsExactly(53L, 103L);
	}

	@Test
	void takesEachValueFromItsParameter() throws SQLException {
		execute(this.connection, "create sequence s");
		try (PreparedStatement alter = this.connection
			.prepareStatement("alter sequence s start with ? increment by (? + 1) restart with ?")) {
			alter.setLong(1, 5);
			alter.setLong(2, 9);
			alter.setString(3, "70");
			alter.executeUpdate();
		}
		assertThat(next(this.connection, "s", 2)).containsExactly(70L, 80L);
		execute(this.connection, "alter sequence s restart");
		assertThat(next(this.connection, "s")).isEqualTo(5);
	}

	@Test
	void canBeRenamed() throws SQLException {
		execute(this.connection, "create sequence s", "create sequence t");
		next(this.connection, "s", 3);
		execute(this.connection, "alter sequence s rename to \"new name\"", "alter sequence t rename to T",
				"alter sequence if exists s rename to t");
		assertThat(next(this.connection, "\"new name\"")).isEqualTo(4);
		assertMissing("s");
		assertFails("42P07", "alter sequence t rename to \"NEW name\"");
	}

	@Test
	void doesNotMistakeTheBeginningOfANameForTheName() throws SQLException {
		execute(this.connection, "create sequence s");
		assertFails("42602", "select nextval('s-2')");
	}

	@Test
	void currvalIsTheLastValueOfTheConnection() throws SQLException {
		execute(this.connection, "create sequence s");
		assertFails("55000", "select currval('s')");
		assertFails("42P01", "select currval('other')");
		next(this.connection, "s", 3);
		try (Connection other = DriverManager.getConnection(this.url)) {
			assertThat(next(other, "s")).isEqualTo(4);
		}
		assertThat(number(this.connection, "select currval('s')")).isEqualTo(3);
		assertThat(number(this.connection, "values current value for s")).isEqualTo(3);
	}

	@Test
	void supportsIfExists() throws SQLException {
		execute(this.connection, "drop sequence if exists s", "alter sequence if exists s restart",
				"create sequence s start 3", "create sequence if not exists S start 9");
		assertThat(next(this.connection, "s")).isEqualTo(3);
		assertFails("42P07", "create sequence S");
		assertFails("42P01", "drop sequence other");
		assertFails("42P01", "alter sequence other restart");
	}

	@ParameterizedTest
	@ValueSource(strings = { "create sequence", "create sequence s start with 'x'", "create sequence s owned by t",
			"create sequence s maxvalue", "create sequence s start with x", "create sequence s start with 1.5",
			"drop sequence s t", "create sequence s start with 99999999999999999999",
			"alter sequence s restart with (select null)", "alter sequence s rename to t cycle" })
	void rejectsInvalidDefinitions(String sql) {
		assertFails("42601", sql);
	}

	@Test
	void acceptsTheOptionsOfOtherDatabases() throws SQLException {
		execute(this.connection,
				"create sequence public.s as integer start with 5 increment by 1 no minvalue no maxvalue "
						+ "cache 1 no cycle",
				"create sequence t minvalue -7 maxvalue 9999999999999999999999999999 start +9 nocache nocycle no order");
		assertThat(next(this.connection, "s", 2)).containsExactly(5L, 6L);
		assertThat(next(this.connection, "t")).isEqualTo(9);
		assertFails("22023", "create sequence u increment by 0");
	}

	private void assertFails(String state, String sql) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(this.connection, sql))
			.satisfies((ex) -> assertThat(ex.getSQLState()).as(ex.getMessage()).isEqualTo(state));
	}

	@Test
	void acceptsColumnsNamedLikeTheFunctions() throws SQLException {
		execute(this.connection, "create table t (nextval integer, next integer)", "insert into t values (5, 6)");
		assertThat(number(this.connection, "select nextval from t")).isEqualTo(5);
		assertThat(number(this.connection, "select next value from t")).isEqualTo(6);
	}

	@Test
	void worksInAReadOnlyTransaction() throws SQLException {
		execute(this.connection, "create sequence s");
		try (Connection other = DriverManager.getConnection(this.url)) {
			other.setReadOnly(true);
			other.setAutoCommit(false);
			assertThat(next(other, "s")).isEqualTo(1);
			assertThat(number(other, "select count(*) from sqlite_schema")).isPositive();
			assertThat(next(other, "s")).isEqualTo(2);
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> execute(other, "create sequence t"))
				.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25006"));
			execute(this.connection, "create table beside (id integer)");
			other.rollback();
		}
	}

	@Test
	void doesNotTakeTheWriteLock() throws SQLException {
		execute(this.connection, "create sequence s", "create table t (id integer primary key)");
		try (Connection writer = DriverManager.getConnection(this.url + "?busyTimeout=0")) {
			writer.setAutoCommit(false);
			execute(writer, "lock table t", "insert into t values (1)");
			this.connection.setAutoCommit(false);
			assertThat(next(this.connection, "s")).isEqualTo(1);
			assertThat(next(writer, "s")).isEqualTo(2);
			this.connection.commit();
			writer.commit();
		}
	}

	@Test
	void isHiddenFromTheListOfTables() throws SQLException {
		execute(this.connection, "create sequence s");
		try (ResultSet tables = this.connection.getMetaData().getTables(null, null, "%", new String[] { "TABLE" })) {
			assertThat(tables.next()).isFalse();
		}
	}

	@Test
	void databaseOfTheCountersIsReserved() {
		String reserved = this.url.replaceFirst("/(sequences\\d+)$", "/.sequences-$1");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> DriverManager.getConnection(reserved))
			.withMessageContaining("reserved");
	}

}
