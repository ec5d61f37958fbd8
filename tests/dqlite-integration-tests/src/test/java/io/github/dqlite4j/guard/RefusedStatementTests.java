package io.github.dqlite4j.guard;

import java.sql.BatchUpdateException;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.SQLNonTransientConnectionException;
import java.sql.Statement;

import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Statements that the driver refuses, however they are written and sent.
 * {@link UnsafeRequestTests} shows why.
 */
class RefusedStatementTests {

	@RegisterExtension
	static final GuardedNode node = new GuardedNode();

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '~', textBlock = """
			PRAGMA journal_mode=DELETE                       | write-ahead log
			pragma main.journal_mode(delete)                 | write-ahead log
			PRAGMA /* x */ "journal_mode" = 'off'            | write-ahead log
			pragma [main] . [journal_mode] = memory          | write-ahead log
			EXPLAIN PRAGMA journal_mode=DELETE               | EXPLAIN can execute
			EXPLAIN QUERY PLAN PRAGMA journal_mode=DELETE    | EXPLAIN can execute
			PRAGMA page_size=8192                            | page size
			PRAGMA page_size(512)                            | page size
			PRAGMA wal_checkpoint                            | checkpoints
			PRAGMA main.wal_checkpoint(TRUNCATE)             | checkpoints
			PRAGMA wal_autocheckpoint=1                      | checkpoints
			PRAGMA locking_mode=EXCLUSIVE                    | locks
			PRAGMA read_uncommitted=1                        | has not committed
			PRAGMA writable_schema=1                         | unusable
			PRAGMA writable_schema=RESET                     | unusable
			PRAGMA hard_heap_limit=100000                    | whole process
			PRAGMA soft_heap_limit(1)                        | whole process
			PRAGMA temp_store_directory='/tmp'               | whole process
			PRAGMA max_page_count=4                          | silently rolled back
			PRAGMA count_changes=1                           | crashes the node
			PRAGMA delete_database                           | under all connections
			PRAGMA optimize                                  | ANALYZE
			PRAGMA main.optimize(0x10002)                    | ANALYZE
			PRAGMA incremental_vacuum                        | VACUUM
			PRAGMA ignore_check_constraints=1                | can't restart
			SELECT optimize(t) FROM t                        | VALUES ('optimize')
			VACUUM INTO 'copy'                               | leader's machine
			EXPLAIN VACUUM                                   | EXPLAIN can execute
			ATTACH 'other' AS other                          | not replicated
			attach database ':memory:' as x                  | not replicated
			EXPLAIN ATTACH 'other' AS other                  | EXPLAIN can execute
			DETACH main                                      | not replicated
			""")
	void refusesTheStatement(String sql, String reason) throws SQLException {
		node.attempt((connection) -> {
			try (Statement statement = connection.createStatement()) {
				assertRefused(reason, () -> statement.execute(sql));
				assertRefused(reason, () -> statement.execute("/* first */ SELECT 1; -- then\n" + sql + "; SELECT 2"));
				statement.addBatch("INSERT INTO witness VALUES (100)");
				statement.addBatch(sql);
				assertThatExceptionOfType(BatchUpdateException.class).isThrownBy(statement::executeBatch);
				statement.executeUpdate("DELETE FROM witness WHERE id > 99");
			}
			assertRefused(reason, () -> {
				try (PreparedStatement statement = connection.prepareStatement(sql)) {
					statement.execute();
				}
			});
			connection.setAutoCommit(false);
			assertRefused(reason, () -> {
				try (Statement statement = connection.createStatement()) {
					statement.execute(sql);
				}
			});
			connection.commit();
		});
	}

	private static void assertRefused(String reason, ThrowingCallable call) {
		assertThatExceptionOfType(SQLFeatureNotSupportedException.class).isThrownBy(call)
			.withMessageContaining("is refused: ")
			.withMessageContaining(reason);
	}

	@ParameterizedTest
	@ValueSource(strings = { ":memory:", "", "file:x?mode=memory", "file:x%3Fmode=memory", "../x", "a%2Fb", ".", "a b",
			"x;y", "\u0000", "app-wal", "app-journal" })
	void refusesTheDatabaseName(String name) throws SQLException {
		node.attempt((connection) -> assertThatExceptionOfType(SQLNonTransientConnectionException.class)
			.isThrownBy(() -> node.connect(name))
			.withMessageContaining("can't be used: "));
	}

	@ParameterizedTest
	@ValueSource(strings = { "\u0000", "a\u0000b", "half \ud800 of a pair", "\udc00" })
	void refusesTextThatCannotBeEncoded(String text) throws SQLException {
		node.attempt((connection) -> {
			try (PreparedStatement insert = connection.prepareStatement("INSERT INTO witness SELECT 50 WHERE ? <> ''");
					Statement statement = connection.createStatement()) {
				insert.setString(1, text);
				for (int i = 0; i < 3; i++) {
					assertNotEncodable(insert::executeUpdate);
				}
				insert.addBatch();
				assertNotEncodable(insert::executeBatch);
				assertNotEncodable(
						() -> statement.executeUpdate("INSERT INTO witness SELECT 51 WHERE '" + text + "' <> ''"));
				assertNotEncodable(() -> statement.executeQuery("SELECT '" + text + "'"));
				try (PreparedStatement optional = connection
					.prepareStatement("SELECT id FROM witness WHERE ? IS NULL OR 'a' = '" + text + "'")) {
					optional.setString(1, null);
					assertNotEncodable(optional::executeQuery);
				}
				statement.executeUpdate("DELETE FROM witness WHERE id = 1");
				statement.executeUpdate("INSERT INTO witness VALUES (1)");
			}
		});
	}

	private static void assertNotEncodable(ThrowingCallable call) {
		assertThatExceptionOfType(SQLException.class).isThrownBy(call)
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("22021"));
	}

}
