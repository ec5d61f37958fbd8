package io.github.dqlite4j.types;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.Statement;
import java.sql.Types;
import java.util.Random;

import io.github.dqlite4j.testing.InProcessNode;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * A narrow column stores numeric values as doubles. Numbers that would lose digits are
 * rejected.
 */
@Tag("slow")
class NumericColumnTests {

	private static final BigDecimal LONG = new BigDecimal("12345678901234567890.12");

	@RegisterExtension
	static final InProcessNode node = new InProcessNode();

	private Connection connection;

	@BeforeEach
	void createTable() throws SQLException {
		this.connection = node.connect();
		execute("/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, a DECIMAL(30, 2), b TEXT, c DOUBLE, "
				+ "total AS (a) VIRTUAL, \"d \"\"e\" NUMERIC)");
		execute("INSERT INTO t (id, a) VALUES (1, 5)");
	}

	private void execute(String sql) throws SQLException {
		try (Statement statement = this.connection.createStatement()) {
			statement.execute(sql);
		}
	}

	private @Nullable BigDecimal read(String column) throws SQLException {
		try (Statement statement = this.connection.createStatement();
				ResultSet rows = statement.executeQuery("SELECT " + column + " FROM t ORDER BY id DESC LIMIT 1")) {
			return rows.next() ? rows.getBigDecimal(1) : null;
		}
	}

	private static BigDecimal anyDecimal(Random random) {
		return switch (random.nextInt(4)) {
			case 0 -> BigDecimal.valueOf(random.nextDouble() * Math.pow(10, random.nextInt(40) - 20));
			case 1 -> new BigDecimal(BigInteger.valueOf(random.nextLong()), 0);
			case 2 -> new BigDecimal(new BigInteger(10 + random.nextInt(60), random), random.nextInt(20));
			default -> new BigDecimal(new BigInteger(random.nextInt(200), random), random.nextInt(700) - 350);
		};
	}

	/**
	 * Digits beyond the declared scale may be lost.
	 */
	@ParameterizedTest
	@CsvSource({ "a,2", "[d \"e],400" })
	void storesOrRejectsEveryNumber(String column, int scale) throws SQLException {
		Random random = new Random(1);
		int kept = 0;
		int runs = 500;
		try (PreparedStatement update = this.connection.prepareStatement("UPDATE t SET " + column + " = ?")) {
			for (int i = 0; i < runs; i++) {
				BigDecimal value = anyDecimal(random);
				update.setBigDecimal(1, value);
				try {
					update.executeUpdate();
				}
				catch (SQLDataException ex) {
					continue;
				}
				assertThat(read(column).setScale(scale, RoundingMode.HALF_UP))
					.isEqualTo(value.setScale(scale, RoundingMode.HALF_UP));
				kept++;
			}
		}
		assertThat(kept).isBetween(runs / 10, runs * 9 / 10);
	}

	@Test
	void ignoresDigitsBeyondTheDeclaredScale() throws SQLException {
		try (PreparedStatement update = this.connection.prepareStatement("UPDATE t SET a = ?")) {
			update.setBigDecimal(1, new BigDecimal(19.99));
			update.executeUpdate();
			assertThat(read("a")).isEqualTo("19.99");
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "INSERT INTO t (b, a) VALUES ('x', ?)", "insert into t values (7, ?, 1, 2, 3)",
			"REPLACE INTO main.t (id, a) VALUES (1, 3), (2, ?)", "INSERT INTO t AS n (a) VALUES (:a) RETURNING id",
			"INSERT INTO \"t\" (c, [d \"e]) VALUES (abs(-1), ?1)", "UPDATE t SET b = 5, a = ? WHERE id = 1",
			"UPDATE OR FAIL main.t AS n SET `d \"e` = ?", "UPDATE t SET a=? RETURNING *",
			"WITH w AS (SELECT 1) UPDATE t SET A = @a FROM w",
			"INSERT INTO t (id) VALUES (1) ON CONFLICT (id) DO UPDATE SET a = $a WHERE true" })
	void rejectsTheNumberInEveryStatement(String sql) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			for (boolean asText : new boolean[] { false, true }) {
				statement.setObject(1, LONG, asText ? Types.VARCHAR : Types.DECIMAL);
				assertThatExceptionOfType(SQLDataException.class).isThrownBy(statement::execute)
					.withMessageNotContaining("12345678901234567890.12")
					.withMessageContaining(" of t.")
					.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("22003"));
			}
		}
		assertThat(read("a")).isEqualTo("5.00");
	}

	@Test
	void rejectsTheWholeBatch() throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement("INSERT INTO t (b, a) VALUES (?, ?)")) {
			for (BigDecimal value : new BigDecimal[] { BigDecimal.ONE, LONG }) {
				statement.setBigDecimal(1, LONG);
				statement.setBigDecimal(2, value);
				statement.addBatch();
			}
			assertThatExceptionOfType(SQLDataException.class).isThrownBy(statement::executeBatch);
		}
		assertThat(read("a")).isEqualTo("5.00");
	}

	@ParameterizedTest
	@ValueSource(strings = { "INSERT INTO t (id, b) VALUES (2, ?)", "UPDATE t SET b = ?",
			"INSERT INTO t VALUES (2, 5, ?, 5, 5)", "UPDATE t SET b = ?, a = 5 WHERE a <> 0" })
	void textColumnsStoreEveryDigit(String sql) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			statement.setBigDecimal(1, LONG);
			statement.executeUpdate();
		}
		assertThat(read("b")).isEqualTo(LONG);
	}

	@ParameterizedTest
	@ValueSource(strings = { "UPDATE t SET c = ?", "UPDATE t SET a = 6 WHERE b::numeric <> ?",
			"SELECT a FROM t WHERE a = ?", "INSERT INTO t (a) VALUES ((SELECT count(*) FROM t WHERE b::numeric = ?))",
			"DELETE FROM t WHERE a = ?" })
	void acceptsTheNumberForOtherColumnsAndConditions(String sql) throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement(sql)) {
			statement.setBigDecimal(1, LONG);
			statement.execute();
		}
	}

	@Test
	void noticesAColumnThatAnotherConnectionChanged() throws SQLException {
		try (PreparedStatement statement = this.connection.prepareStatement("UPDATE t SET b = ?");
				Connection other = node.connect();
				Statement alteration = other.createStatement()) {
			statement.setBigDecimal(1, LONG);
			statement.executeUpdate();
			alteration.execute("ALTER TABLE t DROP COLUMN b");
			alteration.execute("/* verbatim */ ALTER TABLE t ADD COLUMN b NUMERIC");
			assertThatExceptionOfType(SQLDataException.class).isThrownBy(statement::executeUpdate);
		}
	}

}
