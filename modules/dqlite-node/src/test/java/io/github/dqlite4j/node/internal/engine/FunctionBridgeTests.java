package io.github.dqlite4j.node.internal.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.List;
import java.util.stream.IntStream;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.values.JavaFunction;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.catchException;

/**
 * Tests for the engine's calls of functions in Java.
 */
class FunctionBridgeTests {

	private static final FunctionBridge bridge = new FunctionBridge(List.of(
			new JavaFunction("same", 1, (x) -> x.value(0)), new JavaFunction("second", 2, 1, (x) -> x.valueOrNull(1)),
			new JavaFunction("fickle", 1,
					(x) -> (FunctionBridgeTests.mood != null) ? fail(FunctionBridgeTests.mood) : x.value(0)),
			new JavaFunction("fails", 1, (x) -> fail(x.text(0)))));

	/**
	 * How the function {@code fickle} fails at present, or {@code null}.
	 */
	private static volatile String mood;

	private static NativeNode node;

	private static String url;

	private static Connection connection;

	@BeforeAll
	static void start(@TempDir Path directory) throws Exception {
		String address = FreePort.address();
		node = NativeNode.create(EngineLoader.shared().load(null), 1, address, directory, bridge);
		node.bind(address);
		node.start();
		url = "jdbc:dqlite://" + address + "/functions?verbatim=true";
		connection = DriverManager.getConnection(url);
	}

	@AfterAll
	static void stop() throws SQLException {
		connection.close();
		node.close();
	}

	@ParameterizedTest
	@ValueSource(strings = { "NULL", "-9223372036854775808", "0.1", "9e999", "''", "'é😀'", "'a' || char(0) || 'b'",
			"x''", "x'00ff'", "zeroblob(4096)", "zeroblob(4097)", "printf('%.*c', 300000, 'é')" })
	void valueComesBack(String value) throws SQLException {
		assertThat(Sql.number(connection,
				"SELECT same(v) IS v AND second(1, v) IS v AND typeof(same(v)) = typeof(v) AND second(NULL, v) IS NULL"
						+ " FROM (SELECT " + value + " AS v)"))
			.isOne();
	}

	@ParameterizedTest
	@CsvSource({ "refusal, 22023", "long refusal, 22023", "bug, XX000", "type, XX000", "recursion, 54001",
			"memory, 54000", "error, 53000" })
	void failureDoesNotEndTheNode(String kind, String state) throws SQLException {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> Sql.rows(connection, "SELECT fails('" + kind + "')"))
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo(state));
		assertThat(Sql.number(connection, "SELECT same(7)")).isEqualTo(7);
	}

	/**
	 * SQLite keeps no journal for the DELETE of one row, because the terms of its indexes
	 * have been calculated before.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "bug", "recursion", "memory", "error" })
	void failureBetweenTwoIndexesLeavesNoHalfOfARow(String kind) throws SQLException {
		Sql.execute(connection, "DROP TABLE IF EXISTS t", "CREATE TABLE t (id INTEGER PRIMARY KEY, n)",
				"CREATE INDEX ahead ON t (n)", "CREATE INDEX calculated ON t (fickle(n))",
				"CREATE INDEX behind ON t (-n)", "INSERT INTO t VALUES (1, 1)");
		try (Connection lenient = DriverManager.getConnection(url + "&abortOnError=false")) {
			lenient.setAutoCommit(false);
			Sql.execute(lenient, "INSERT INTO t VALUES (2, 2)");
			mood = kind;
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> Sql.execute(lenient, "DELETE FROM t WHERE id = 1"));
			mood = null;
			catchException(lenient::commit);
		}
		assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
	}

	@Test
	void threadsCallAtOnce() {
		String sum = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 1000)"
				+ " SELECT sum(length(same(printf('%.*c', 5000 + ?, 'x') || substr(i, 1, 1)))) FROM n";
		IntStream.range(0, 8).parallel().forEach((extra) -> {
			try (Connection own = DriverManager.getConnection(url);
					PreparedStatement query = own.prepareStatement(sum)) {
				query.setInt(1, extra);
				ResultSet rows = query.executeQuery();
				rows.next();
				assertThat(rows.getLong(1)).isEqualTo(1000L * (5001 + extra));
			}
			catch (SQLException ex) {
				throw new IllegalStateException(ex);
			}
		});
	}

	/**
	 * A function fails on the thread of Raft, which runs a write that has been quick.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "CREATE INDEX quick_same ON quick (same(n))",
			"ALTER TABLE quick ADD m CHECK (same(n) >= 0 OR m)", "ALTER TABLE quick ADD m AS (same(n)) NOT NULL",
			"CREATE TRIGGER quick_same AFTER INSERT ON quick BEGIN SELECT same(new.n); END" })
	void definitionKeepsAQuickWriteFromTheThreadOfRaft(String definition) throws SQLException {
		Sql.execute(connection, "DROP TABLE IF EXISTS quick", "CREATE TABLE quick (n)");
		connection.setAutoCommit(false);
		try (PreparedStatement insert = connection.prepareStatement("INSERT INTO quick (n) VALUES (?)")) {
			for (int n = 0; n < 200; n++) {
				if (n == 100) {
					Sql.execute(connection, definition);
				}
				insert.setInt(1, n);
				insert.executeUpdate();
			}
		}
		finally {
			connection.setAutoCommit(true);
		}
		assertThat(Sql.number(connection, "SELECT count(*) FROM quick")).isEqualTo(200);
		assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
	}

	private static Object fail(String kind) throws SQLException {
		return switch (kind) {
			case "refusal" -> throw SqlErrors.data("No", "22023");
			case "long refusal" -> throw SqlErrors.data("No".repeat(3000), "22023");
			case "bug" -> throw new IllegalStateException();
			case "type" -> List.of();
			case "recursion" -> fail(kind);
			case "memory" -> new byte[Integer.MAX_VALUE];
			default -> throw new NoClassDefFoundError();
		};
	}

}
