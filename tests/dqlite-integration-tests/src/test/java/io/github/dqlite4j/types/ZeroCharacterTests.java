package io.github.dqlite4j.types;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.testing.SharedNode;
import io.github.dqlite4j.testing.Sql;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the edit {@code whole-texts}: U+0000 would end a text in the protocol.
 */
class ZeroCharacterTests {

	private static final String ZERO = "CAST(x'610062' AS TEXT)";

	private static final String ROLLED_BACK = "The write was rolled back, with its transaction";

	private static final String MANY = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 3000) ";

	/**
	 * Fills several batches before the last row.
	 */
	private static final String LONG_TEXT = "CASE i WHEN 3000 THEN " + ZERO + " ELSE hex(zeroblob(200)) END";

	private final String url = SharedNode.createDatabase();

	private Connection connection;

	@BeforeEach
	void connect() throws SQLException {
		this.connection = DriverManager.getConnection(this.url);
		Sql.execute(this.connection, "CREATE TABLE t (id INTEGER PRIMARY KEY AUTOINCREMENT, v TEXT, at TIMESTAMP)");
	}

	@AfterEach
	void close() throws SQLException {
		this.connection.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "'a' || char(0) || 'b'", "chr(0)", ZERO, "json_extract('\"a\\u0000b\"', '$')",
			"'a' || char(0)" })
	void refusesAComputedText(String text) throws SQLException {
		assertRefused(() -> Sql.rows(this.connection, "SELECT 1, 'x', " + text), "Column 3 ", "CAST(x AS BLOB)");
		assertThat(Sql.rows(this.connection, "SELECT 'next'")).containsExactly("next");
	}

	@Test
	void storedTextCanBeReadAsBytesAndMended() throws SQLException {
		Sql.execute(this.connection, "/* verbatim */ INSERT INTO t VALUES (1, " + ZERO + ", " + ZERO + ")");
		assertRefused(() -> Sql.rows(this.connection, "SELECT v FROM t"), "Column 1 ");
		assertRefused(() -> Sql.rows(this.connection, "SELECT " + "id, ".repeat(17) + "at FROM t"), "Column 18 ");
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("SELECT CAST(v AS BLOB) FROM t")) {
			assertThat(rows.next()).isTrue();
			assertThat(rows.getBytes(1)).containsExactly('a', 0, 'b');
		}
		assertThat(Sql.rows(this.connection, "SELECT id FROM t WHERE instr(CAST(v AS BLOB), x'00') > 0"))
			.containsExactly("1");
		Sql.execute(this.connection, "UPDATE t SET v = 'ab' WHERE id = 1");
		assertThat(Sql.rows(this.connection, "SELECT v FROM t")).containsExactly("ab");
	}

	/**
	 * The engine runs a query that was quick the last time on the thread of Raft.
	 */
	@Test
	void refusesInAStatementThatIsUsedRepeatedly() throws SQLException {
		Sql.execute(this.connection, "INSERT INTO t (id, v) VALUES (1, 'sound'), (2, " + ZERO + ")");
		try (PreparedStatement select = this.connection.prepareStatement("SELECT v FROM t WHERE id = ?")) {
			for (int i = 1; i <= 50; i++) {
				select.setInt(1, 1);
				try (ResultSet rows = select.executeQuery()) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getString(1)).isEqualTo("sound");
				}
				if (i % 10 == 0) {
					select.setInt(1, 2);
					assertRefused(select::executeQuery, "Column 1 ");
				}
			}
		}
	}

	@Test
	void refusesInTheMiddleOfAResult() throws SQLException {
		AtomicInteger read = new AtomicInteger();
		try (Statement statement = this.connection.createStatement()) {
			statement.setFetchSize(10);
			ResultSet rows = statement.executeQuery(MANY + "SELECT " + LONG_TEXT + " FROM n");
			assertRefused(() -> {
				while (rows.next()) {
					assertThat(rows.getString(1)).hasSize(400);
					read.incrementAndGet();
				}
			}, "Column 1 ");
		}
		assertThat(read).hasPositiveValue();
		assertThat(Sql.number(this.connection, "SELECT 7")).isEqualTo(7);
	}

	@ParameterizedTest
	@ValueSource(strings = { "INSERT INTO t (v) VALUES ('a') RETURNING v || char(0)",
			MANY + "INSERT INTO t (id, v) SELECT i, " + LONG_TEXT + " FROM n RETURNING v" })
	void writeThatReturnsSuchATextIsNotApplied(String write) throws SQLException {
		assertRefused(() -> Sql.rows(this.connection, write), ROLLED_BACK);
		Sql.execute(this.url, "INSERT INTO t (v) VALUES ('other')");
		assertThat(Sql.rows(this.connection, "SELECT v FROM t")).containsExactly("other");
	}

	@Test
	void writeThatReturnsSuchATextFailsItsTransaction() throws SQLException {
		this.connection.setAutoCommit(false);
		Sql.execute(this.connection, "INSERT INTO t (v) VALUES ('first')");
		assertRefused(() -> Sql.rows(this.connection, "INSERT INTO t (v) VALUES (" + ZERO + ") RETURNING v"),
				ROLLED_BACK);
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.execute(this.connection, "INSERT INTO t (v) VALUES ('later')"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("25P02"));
		this.connection.rollback();
		assertThat(Sql.rows(this.connection, "SELECT v FROM t")).isEmpty();
	}

	@Test
	void refusedQueryLeavesATransactionThatGoesOnAfterErrors() throws SQLException {
		this.connection.close();
		this.connection = DriverManager.getConnection(this.url + "?abortOnError=false");
		this.connection.setAutoCommit(false);
		Sql.execute(this.connection, "INSERT INTO t (v) VALUES ('first')");
		assertRefused(() -> Sql.rows(this.connection, "SELECT v || char(0) FROM t"), "Column 1 ");
		Sql.execute(this.connection, "INSERT INTO t (v) VALUES ('second')");
		this.connection.commit();
		assertThat(Sql.rows(this.url, "SELECT v FROM t")).containsExactly("first", "second");
	}

	private static void assertRefused(ThrowingCallable call, String... words) {
		assertThatExceptionOfType(SQLDataException.class).isThrownBy(call)
			.withMessageContaining("U+0000")
			.withMessageContainingAll(words)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("22021"));
	}

}
