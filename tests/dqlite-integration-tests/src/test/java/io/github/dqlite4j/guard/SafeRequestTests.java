package io.github.dqlite4j.guard;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLDataException;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.sql.Statement;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.jdbc.DqliteUrl;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.testing.Sql.number;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Requests that would crash or block a node if the driver sent them as they are.
 */
@Tag("slow")
class SafeRequestTests {

	private static final String ROWS = "INSERT INTO %s WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n "
			+ "WHERE i < 20000) SELECT i, randomblob(1000) FROM n";

	@RegisterExtension
	static final GuardedNode node = new GuardedNode();

	@ParameterizedTest
	@ValueSource(strings = { "INSERT INTO t VALUES (7) RETURNING a",
			"insert into t values (7) /* x */ returning a -- y", "REPLACE INTO t VALUES (7) RETURNING a",
			"UPDATE t SET a = 7 WHERE a = 1 RETURNING a",
			"WITH n(i) AS (SELECT 7) INSERT INTO t SELECT i FROM n RETURNING a",
			"INSERT INTO t VALUES (7) ON CONFLICT DO NOTHING RETURNING a", "INSERT INTO t SELECT 7 RETURNING *" })
	void returningClauseIsReplicated(String sql) throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.executeUpdate("CREATE TABLE t (a)");
				statement.executeUpdate("INSERT INTO t VALUES (1)");
				assertSeven(statement.executeQuery(sql));
				assertThat(statement.execute(sql.replace("= 1", "= 7"))).isTrue();
				assertSeven(statement.getResultSet());
				statement.executeUpdate("INSERT INTO t VALUES (2)");
				connection.setAutoCommit(false);
				assertSeven(statement.executeQuery(sql.replace("= 1", "= 7")));
				connection.commit();
				connection.setAutoCommit(true);
			}
			try (PreparedStatement prepared = connection.prepareStatement(sql.replace("= 1", "= 7"))) {
				for (int i = 0; i < 3; i++) {
					assertSeven(prepared.executeQuery());
				}
				assertThatExceptionOfType(SQLException.class).isThrownBy(prepared::executeUpdate)
					.withMessageContaining("executeUpdate can't run a statement that returns rows");
				prepared.addBatch();
				assertThatExceptionOfType(SQLException.class).isThrownBy(prepared::executeBatch)
					.withMessageContaining("executeUpdate can't run a statement that returns rows");
			}
			assertThat(number(connection, "SELECT count(*) FROM t WHERE a = 7")).isPositive();
		});
	}

	private static void assertSeven(ResultSet rows) throws SQLException {
		try (rows) {
			assertThat(rows.next()).isTrue();
			assertThat(rows.getInt("a")).isEqualTo(7);
		}
	}

	@Test
	void returnedRowsNeedNotBeRead() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.executeUpdate("CREATE TABLE t (a)");
				statement.executeQuery(
						"INSERT INTO t WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 9000) "
								+ "SELECT i FROM n RETURNING a, 'some text'")
					.next();
			}
			assertThat(number(connection, "SELECT count(*) FROM t")).isEqualTo(9000);
		});
	}

	/**
	 * The second client does not know yet what the first one has changed.
	 */
	@Test
	void triggersCanBeDefinedByTwoClients() throws SQLException {
		String definition = "t0 AFTER UPDATE ON t BEGIN SELECT 1; END";
		node.attempt((connection) -> {
			try (Connection other = DriverManager.getConnection(connection.getMetaData().getURL());
					Statement first = connection.createStatement();
					Statement second = other.createStatement()) {
				first.execute("CREATE TABLE t (a)");
				assertThat(number(other, "SELECT count(*) FROM t")).isZero();
				first.execute("CREATE TRIGGER " + definition);
				second.execute("DROP TRIGGER IF EXISTS t0");
				assertThat(number(connection, "SELECT count(*) FROM t")).isZero();
				first.execute("CREATE TRIGGER " + definition);
				assertThat(number(other, "SELECT count(*) FROM t")).isZero();
				first.execute("DROP TRIGGER t0");
				other.setAutoCommit(false);
				second.execute("CREATE TRIGGER IF NOT EXISTS " + definition);
				other.commit();
				first.execute("DROP TRIGGER t0");
			}
		});
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void readsThatWriteDoNotBlockTheNode() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.execute("CREATE VIRTUAL TABLE f USING fts4 (x)");
				statement.execute("INSERT INTO f VALUES ('a')");
				statement.execute("INSERT INTO f VALUES ('b')");
				statement.execute("CREATE VIEW v AS SELECT optimize(f) FROM f");
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> number(connection, "SELECT * FROM v"))
					.withMessageContaining("locked");
				assertThat(statement.executeUpdate("INSERT INTO f VALUES ('c')")).isOne();
			}
		});
	}

	@Test
	void closedConnectionReleasesTheWriteLock() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.execute("CREATE VIRTUAL TABLE f USING fts4 (x)");
				try (Connection other = DriverManager.getConnection(connection.getMetaData().getURL())) {
					for (int i = 0; i < 2; i++) {
						assertThat(number(other, "SELECT count(*) FROM pragma_quick_check")).isOne();
					}
					statement.execute("CREATE TABLE t (a UNIQUE)");
					other.setAutoCommit(false);
					other.createStatement().executeUpdate("INSERT INTO t VALUES (1)");
				}
				assertThat(statement.executeUpdate("INSERT INTO t VALUES (1)")).isOne();
			}
		});
	}

	@Test
	void shrunkDatabaseCanBeCopied(@TempDir Path directory) throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.execute("CREATE TABLE t (a, b)");
				statement.execute(ROWS.formatted("t"));
				statement.execute("DROP TABLE t");
				statement.execute("VACUUM");
				Cluster cluster = new Cluster(DqliteUrl.parse(connection.getMetaData().getURL()));
				for (int i = 0; i < 5; i++) {
					new DatabaseBackup(cluster, BackupListener.NONE).run(directory.resolve(i + ".db"));
				}
			}
			catch (IOException ex) {
				throw new UncheckedIOException(ex);
			}
		});
	}

	/**
	 * The engine used to write beyond its buffer, depending on the number of columns and
	 * the length of their names.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 1, 11 })
	void readsRowsWithManyColumns(int nameLength) throws SQLException {
		node.attempt((connection) -> {
			for (int columns = 30; columns < 2000; columns += (columns < 250) ? 3 : 250) {
				String sql = wideSelect(columns, nameLength);
				try (Connection fresh = DriverManager.getConnection(connection.getMetaData().getURL());
						Statement statement = fresh.createStatement()) {
					if (columns * (nameLength + 9) < 4000) {
						for (int i = 0; i < 2; i++) {
							assertThat(sumOfLastColumn(statement, sql, columns)).isEqualTo(3L * columns);
						}
					}
				}
			}
		});
	}

	private static long sumOfLastColumn(Statement statement, String sql, int columns) throws SQLException {
		long sum = 0;
		try (ResultSet rows = statement.executeQuery(sql)) {
			while (rows.next()) {
				sum += rows.getInt(columns);
			}
		}
		return sum;
	}

	static String wideSelect(int columns, int nameLength) {
		return IntStream.rangeClosed(1, columns)
			.mapToObj((i) -> i + " AS " + "c".repeat(nameLength) + i)
			.collect(Collectors.joining(", ", "SELECT ", " FROM (SELECT 1 UNION ALL SELECT 2 UNION ALL SELECT 3)"));
	}

	@Test
	void reportsTooLongColumnNames() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> statement.executeQuery(wideSelect(1900, 150)).next())
					.withStackTraceContaining("select fewer columns or use shorter names");
			}
			assertThat(number(connection, "SELECT 1")).isOne();
		});
	}

	@Test
	void executesAScriptByStatement() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.execute("CREATE TABLE t (a); INSERT INTO t VALUES (1), (2) ; -- x\n SELECT a FROM t; ;");
				assertThat(statement.getMoreResults()).isFalse();
				assertThat(statement.getUpdateCount()).isEqualTo(2);
				assertThat(statement.getMoreResults()).isTrue();
				assertThat(statement.executeUpdate("INSERT INTO t VALUES (3) ; /* x */ -- y")).isOne();
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> statement.execute("INSERT INTO t VALUES (4); oops; INSERT INTO t VALUES (5)"));
				assertThat(number(connection, "SELECT max(a) FROM t")).isEqualTo(3);
			}
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> connection.prepareStatement("INSERT INTO t VALUES (?); INSERT INTO t VALUES (?)"))
				.withMessageContaining("accepts one statement, but the text has 2");
		});
	}

	@ParameterizedTest
	@ValueSource(strings = { "", " ", ";", "-- nothing", "/* nothing", ";;/**/;" })
	void acceptsTextWithoutAStatement(String sql) throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				assertThat(statement.execute(sql)).isFalse();
				assertThat(statement.executeUpdate(sql)).isZero();
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> statement.executeQuery(sql));
			}
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> connection.prepareStatement(sql));
		});
	}

	@Test
	void updateCountsAndKeysAreOfTheLastStatement() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.executeUpdate("/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, a)");
				assertThat(statement.executeUpdate("INSERT INTO t (a) VALUES (1), (2), (3)")).isEqualTo(3);
				assertThat(statement.executeUpdate("CREATE TABLE u (a)")).isZero();
				assertThat(statement.executeUpdate("PRAGMA user_version = 5")).isZero();
				assertThat(statement.executeUpdate("UPDATE t SET a = 0 WHERE a > 99")).isZero();
				try (ResultSet keys = statement.getGeneratedKeys()) {
					assertThat(keys.next()).isFalse();
				}
				assertThat(statement.executeUpdate("DELETE FROM t")).isEqualTo(3);
			}
		});
	}

	@ParameterizedTest
	@ValueSource(ints = { 255, 256, 32_766 })
	void acceptsAsManyParametersAsSqlite(int count) throws SQLException {
		node.attempt((connection) -> {
			String sql = "SELECT 7 IN (" + "?, ".repeat(count - 1) + "?) AS found";
			try (PreparedStatement statement = connection.prepareStatement(sql)) {
				for (int i = 1; i <= count; i++) {
					statement.setInt(i, (i == count) ? 7 : 1);
				}
				try (ResultSet rows = statement.executeQuery()) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getBoolean(1)).isTrue();
				}
			}
		});
	}

	@Test
	void reportsAMissingParameter() throws SQLException {
		node.attempt((connection) -> {
			try (PreparedStatement statement = connection.prepareStatement("SELECT ?, ?3")) {
				statement.setInt(1, 1);
				statement.setInt(3, 3);
				assertThatExceptionOfType(SQLException.class).isThrownBy(statement::executeQuery)
					.withMessageContaining("parameter 2 of 3 has no value");
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> statement.setInt(4, 4));
			}
		});
	}

	@Test
	void readsInvalidUtf8() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement();
					ResultSet rows = statement.executeQuery("SELECT CAST(x'61ff62' AS TEXT), 1")) {
				assertThat(rows.next()).isTrue();
				assertThat(rows.getString(1)).isEqualTo("a\ufffdb");
				assertThat(rows.getInt(2)).isOne();
			}
		});
	}

	/**
	 * The engine sends these errors after the columns that it has already written.
	 */
	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~',
			textBlock = """
					SELECT json('{'), 1 AS a_long_name                        | malformed JSON (1)
					SELECT 1, 'x' UNION ALL SELECT abs(-9223372036854775808), 'y' | integer overflow (1). In dqlite (SQLite), the result has more than 64 bits: cast the argument of sum or abs to numeric
					""")
	void reportsErrorsOfARunningQuery(String sql, String message) throws SQLException {
		node.attempt((connection) -> {
			for (boolean autoCommit : new boolean[] { true, false }) {
				connection.setAutoCommit(autoCommit);
				assertThatExceptionOfType(SQLDataException.class).isThrownBy(() -> number(connection, sql))
					.withMessage(message);
				if (!autoCommit) {
					connection.rollback();
				}
				assertThat(number(connection, "SELECT 1")).isOne();
			}
			connection.commit();
		});
	}

	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development",
			disabledReason = "its SQLite has the function and refuses to run it")
	void extensionsCannotBeLoaded() throws SQLException {
		node.attempt((connection) -> assertThatExceptionOfType(SQLSyntaxErrorException.class)
			.isThrownBy(() -> number(connection, "SELECT load_extension('x')"))
			.withMessage(
					"no such function: load_extension (1). In dqlite (SQLite), use one of docs/functions.md, or calculate in the application"));
	}

	@Test
	void returnsRowsBeforeAnError() throws SQLException {
		node.attempt((connection) -> {
			String sql = "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 90000) "
					+ "SELECT i, json(iif(i = 80000, '{', '1')) FROM n";
			try (Statement statement = connection.createStatement(); ResultSet rows = statement.executeQuery(sql)) {
				while (rows.getRow() < 70000) {
					assertThat(rows.next()).isTrue();
				}
				assertThatExceptionOfType(SQLException.class).isThrownBy(() -> {
					while (rows.next()) {
						assertThat(rows.getInt(1)).isLessThan(80000);
					}
				}).withMessageContaining("malformed JSON");
			}
			assertThat(number(connection, "SELECT 1")).isOne();
		});
	}

	/**
	 * With all these settings the node keeps running, and the database can be read and
	 * written, also after a restart.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "encoding='UTF-16le'", "auto_vacuum=FULL", "auto_vacuum=INCREMENTAL", "cache_size=-10",
			"cache_spill=1", "temp_store=MEMORY", "temp_store=FILE", "mmap_size=1000000000", "secure_delete=1",
			"recursive_triggers=1", "legacy_alter_table=1", "legacy_file_format=1", "journal_size_limit=0", "threads=4",
			"cell_size_check=1", "checkpoint_fullfsync=1", "fullfsync=1", "reverse_unordered_selects=1",
			"trusted_schema=0", "query_only=1", "defer_foreign_keys=1", "foreign_keys=0", "full_column_names=1",
			"short_column_names=0", "empty_result_callbacks=1", "case_sensitive_like=1", "analysis_limit=10",
			"busy_timeout=1000", "synchronous=FULL", "synchronous=OFF", "journal_mode=WAL", "journal_mode",
			"shrink_memory", "user_version=7", "application_id=7", "schema_version=900", "automatic_index=0",
			"data_version", "integrity_check", "freelist_count", "page_count", "compile_options", "database_list",
			"no_such_pragma=1" })
	void acceptsHarmlessSettings(String pragma) throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.execute("PRAGMA " + pragma);
				statement.execute("PRAGMA query_only=0");
				statement.executeUpdate("CREATE TABLE t (a TEXT)");
				statement.executeUpdate("INSERT INTO t VALUES ('ä'), (zeroblob(50000))");
				statement.executeUpdate("DELETE FROM t WHERE typeof(a) = 'blob'");
				assertThat(statement.execute("SELECT a FROM t")).isTrue();
				try (ResultSet rows = statement.getResultSet()) {
					assertThat(rows.next()).isTrue();
					assertThat(rows.getString(1)).isEqualTo("ä");
				}
			}
			assertThat(number(connection, "SELECT count(*) FROM t")).isOne();
			try (Connection other = DriverManager.getConnection(connection.getMetaData().getURL());
					Statement statement = other.createStatement()) {
				statement.executeUpdate("INSERT INTO t VALUES ('b')");
				assertThat(number(other, "SELECT count(*) FROM t")).isEqualTo(2);
				assertThat(number(other, "SELECT count(*) FROM pragma_integrity_check WHERE integrity_check = 'ok'"))
					.isOne();
			}
		});
	}

	/**
	 * The page cache is too small for the changes.
	 */
	@Test
	void commitsALargeTransaction() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.executeUpdate("/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, a)");
				connection.setAutoCommit(false);
				statement.executeUpdate(ROWS.formatted("t"));
				statement.executeUpdate("UPDATE t SET a = randomblob(1000)");
				connection.commit();
				statement.executeUpdate("UPDATE t SET a = 1");
				connection.rollback();
				connection.setAutoCommit(true);
				assertThat(number(connection, "SELECT sum(length(a)) FROM t")).isEqualTo(20_000_000);
			}
		});
	}

	@Test
	void usesALargeTemporaryTable() throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.executeUpdate("/* verbatim */ CREATE TEMP TABLE t (id INTEGER PRIMARY KEY, a)");
				statement.executeUpdate(ROWS.formatted("t"));
				statement.executeUpdate("UPDATE t SET a = randomblob(1000)");
				statement.executeUpdate("CREATE INDEX temp.i ON t (a)");
				assertThat(number(connection, "SELECT count(*) FROM (SELECT DISTINCT a FROM t ORDER BY a DESC)"))
					.isEqualTo(20_000);
				statement.executeUpdate("DELETE FROM t WHERE id > 10");
				statement.executeUpdate("DROP TABLE t");
			}
		});
	}

	/**
	 * SQLite would count these rows with one nested expression for each.
	 */
	@Test
	@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
	void countsALongListOfValues() throws SQLException {
		String values = IntStream.range(0, 300_000).mapToObj((i) -> "(" + i + ")").collect(Collectors.joining(","));
		node.attempt((connection) -> assertThat(
				number(connection, "SELECT count(*) FROM (SELECT column1 FROM (VALUES " + values + "))"))
			.isEqualTo(300_000));
	}

}
