package io.github.dqlite4j.functions;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.List;
import java.util.TimeZone;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.RestoresTimeZone;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the zone and the time that a CHECK or trigger gets from the connection that
 * writes.
 */
@RestoresTimeZone
class SessionClockTests {

	private static final String NOON_IS_ONE = "CHECK (dqlite_is_recheck() OR"
			+ " dqlite_shift('2026-01-01 12:00:00Z', dqlite_session_zone(), 'local') LIKE '% 13:%')";

	private static final int CLOCK = 114;

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	@BeforeEach
	void createTables() throws SQLException {
		TimeZone.setDefault(TimeZone.getTimeZone("Europe/Berlin"));
		this.connection = node.connect();
		verbatim("CREATE TABLE berlin (n INT " + NOON_IS_ONE + ")", "CREATE TABLE parent (id INTEGER PRIMARY KEY)",
				"CREATE TABLE child (id INTEGER PRIMARY KEY REFERENCES parent ON DELETE CASCADE, at TEXT)",
				"CREATE TABLE seen (at TEXT)",
				"CREATE TRIGGER added AFTER INSERT ON child BEGIN INSERT INTO seen VALUES (dqlite_transaction_time()); END",
				"CREATE TRIGGER gone AFTER DELETE ON child BEGIN INSERT INTO seen VALUES (dqlite_transaction_time()); END",
				"INSERT INTO parent VALUES (1), (2), (3)");
	}

	@Test
	void checkGetsTheZoneOfTheWriter() throws SQLException {
		Sql.execute(this.connection, "insert into berlin values (1)");
		verbatim("INSERT INTO berlin VALUES (2)");
		TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
		assertThat(stateOf("INSERT INTO berlin VALUES (3)")).isEqualTo("23514");
	}

	@Test
	void writerWithoutAZoneGetsAnError() throws Exception {
		try (RawClient client = new RawClient(node.address()).open(node.database())) {
			assertThat(client.exec("INSERT INTO berlin VALUES (1)")).contains("[55000]", "time zone");
			assertThat(client.exec("INSERT /* recheck */ INTO berlin VALUES (1)")).doesNotContain("failure");
			assertThat(client.values("PRAGMA integrity_check")).containsExactly("ok");
		}
	}

	@Test
	void malformedClockCountsAsUnknown() throws Exception {
		try (RawClient client = new RawClient(node.address()).open(node.database())) {
			for (long wrong : List.of(-1L, Long.MAX_VALUE, Long.MIN_VALUE)) {
				client.send(CLOCK, RawClient.words(1_000_001, 8, 7));
				assertThat(client.values("SELECT dqlite_transaction_time(), length(dqlite_session_zone())"))
					.containsExactly("1970-01-01 00:00:01.000001000Z", 8L);
				client.send(CLOCK, RawClient.words(wrong, wrong, 7));
				assertThat(client.values("SELECT dqlite_transaction_time() = dqlite_now()")).containsExactly(1L);
				assertThat(client.query("SELECT dqlite_session_zone()")).contains("[55000]");
			}
		}
	}

	@Test
	void oldRowsAreNotJudgedAgain() throws SQLException {
		Sql.execute(this.connection, "insert into berlin values (1)");
		TimeZone.setDefault(TimeZone.getTimeZone("Asia/Tokyo"));
		for (String check : List.of("pragma integrity_check", "pragma quick_check(berlin)",
				"select * from pragma_integrity_check")) {
			assertThat(Sql.rows(this.connection, check)).containsExactly("ok");
		}
		verbatim("INSERT /* recheck */ INTO berlin SELECT n FROM berlin", "UPDATE /* recheck */ berlin SET n = 2");
		assertThat(stateOf("INSERT INTO berlin SELECT length('INSERT /* recheck */ integrity_check')"))
			.isEqualTo("23514");
	}

	@Test
	void triggerGetsTheTimeOfTheTransaction() throws SQLException {
		this.connection.setAutoCommit(false);
		Sql.execute(this.connection, "select now()", "insert into child (id) values (1)", "delete from parent");
		assertSeenNow(2);
	}

	@Test
	void nowIsTheTimeThatATriggerHasGotBefore() throws SQLException {
		this.connection.setAutoCommit(false);
		Sql.execute(this.connection, "insert into child (id) values (1)");
		try (PreparedStatement insert = this.connection.prepareStatement("insert into child (id) values (?)")) {
			for (int id = 2; id <= 3; id++) {
				insert.setInt(1, id);
				insert.addBatch();
			}
			insert.executeBatch();
		}
		assertSeenNow(3);
	}

	@Test
	void eachTransactionHasItsOwnTime() throws SQLException {
		this.connection.setAutoCommit(false);
		for (String first : List.of("select now()", "select 1")) {
			Sql.execute(this.connection, first, "insert into child (id) values (1)", "delete from child");
			this.connection.commit();
		}
		Sql.execute(this.connection, "select now()");
		this.connection.setAutoCommit(true);
		Sql.execute(this.connection, "insert into child (id) values (1)", "delete from child");
		assertThat(Sql.rows(this.connection, "select count(*) from seen group by at order by at")).containsExactly("2",
				"2", "1", "1");
	}

	@Test
	void statementAloneHasOneTimeWithItsTriggers() throws SQLException {
		verbatim("INSERT INTO child VALUES (1, dqlite_now())",
				"INSERT INTO child VALUES (2, dqlite_now()) RETURNING id");
		assertThat(Sql.rows(this.connection, "select at from seen order by rowid")).doesNotHaveDuplicates()
			.isEqualTo(Sql.rows(this.connection, "select at from child order by id"));
	}

	@Test
	void noneGetsIntoAnIndexOrAGeneratedColumn() {
		for (String name : List.of("now", "statement_time", "transaction_time", "session_zone", "is_recheck")) {
			for (String definition : List.of("CREATE INDEX i ON seen (at || dqlite_%s())",
					"CREATE INDEX i ON seen (at) WHERE at > dqlite_%s()",
					"CREATE TABLE g (a, b AS (dqlite_%s()) STORED)")) {
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> verbatim(definition.formatted(name)))
					.withMessageMatching("(?s).*(non-deterministic|unsafe use).*");
			}
		}
	}

	private void assertSeenNow(int rows) throws SQLException {
		assertThat(Sql.number(this.connection, "select count(*) from seen")).isEqualTo(rows);
		assertThat(Sql.number(this.connection, "select count(*) from seen where cast(at as timestamptz) = now()"))
			.isEqualTo(rows);
	}

	private String stateOf(String sql) {
		return assertThatExceptionOfType(SQLException.class).isThrownBy(() -> verbatim(sql)).actual().getSQLState();
	}

	private void verbatim(String... statements) throws SQLException {
		for (String sql : statements) {
			Sql.execute(this.connection, SqlParser.verbatim(sql));
		}
	}

}
