package io.github.dqlite4j.jdbc.sql;

import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for rejecting statements that must not reach the engine.
 */
class StatementGuardTests {

	private static void check(String sql) throws SQLException {
		List<SqlStatement> statements = SqlParser.parse(sql);
		assertThat(statements).as(sql).hasSize(1);
		StatementGuard.check(statements.get(0));
	}

	private static void assertRefused(String sql) {
		assertThatExceptionOfType(SQLFeatureNotSupportedException.class).isThrownBy(() -> check(sql))
			.withMessageStartingWith("'")
			.withMessageContaining("' is refused: ")
			.satisfies((ex) -> assertThat(ex.getSQLState()).as("pools close the connection after 0A000").isNull());
	}

	@ParameterizedTest
	@ValueSource(strings = { "PRAGMA page_size=1024", "PRAGMA page_size(1024)", "PRAGMA wal_checkpoint",
			"PRAGMA wal_checkpoint(TRUNCATE)", "PRAGMA wal_checkpoint=FULL", "PRAGMA wal_autocheckpoint",
			"PRAGMA wal_autocheckpoint=1", "PRAGMA locking_mode=EXCLUSIVE", "PRAGMA locking_mode",
			"PRAGMA read_uncommitted=1", "PRAGMA optimize", "PRAGMA main.optimize(0x10002)",
			"PRAGMA incremental_vacuum", "PRAGMA incremental_vacuum(5)", "PRAGMA ignore_check_constraints=1",
			"PRAGMA delete_database", "SELECT optimize(t) FROM t", "SELECT 1, Optimize ( t ) FROM t",
			"PRAGMA journal_mode=DELETE", "PRAGMA journal_mode(memory)", "PRAGMA journal_mode='off'",
			"PRAGMA journal_mode=\"delete\"", "ATTACH 'x' AS y", "ATTACH DATABASE ':memory:' AS y", "DETACH y",
			"EXPLAIN PRAGMA page_size=1024", "EXPLAIN QUERY PLAN PRAGMA wal_checkpoint", "EXPLAIN VACUUM",
			"EXPLAIN ATTACH 'x' AS y", "PRAGMA count_changes=1", "PRAGMA main.count_changes(on)",
			"EXPLAIN PRAGMA user_version", "EXPLAIN QUERY PLAN DETACH y" })
	void dangerousStatementsAreRejected(String sql) {
		assertRefused(sql);
	}

	@ParameterizedTest
	@ValueSource(strings = { "pragma PAGE_SIZE = 1024", "PRAGMA/**/page_size/**/=/**/1024",
			"PRAGMA -- page_size\n main.page_size = 1024", "PRAGMA main . page_size = 1024",
			"PRAGMA \"main\".page_size=1024", "PRAGMA \"main\".\"page_size\"=1024", "PRAGMA 'main'.'page_size'=1024",
			"PRAGMA [main].[page_size](1024)", "PRAGMA `main`.`PAGE_SIZE`=1024", "PRAGMA temp.\"Page_Size\" = 1024",
			"\ufeffPRAGMA page_size=1024", " ;; /* x */ ; PRAGMA page_size=1024 ; ; -- end", "PRAGMA\tpage_size\n=1024",
			"PRAGMA \"wal_checkpoint\"", "PRAGMA \"main\".wal_checkpoint", "PRAGMA[wal_checkpoint]",
			"PRAGMA'wal_checkpoint'", "PRAGMA \"journal_mode\" = delete", "PRAGMA wal.journal_mode(delete)",
			"PRAGMA journal_mode = /* WAL */ delete", "PRAGMA journal_mode = delete -- WAL", "explain/**/pragma x",
			"EXPLAIN /* QUERY PLAN */ PRAGMA page_size=1", "explain query\nplan\tvacuum", "attach/**/'x' as y" })
	void disguisedStatementsAreRejected(String sql) {
		assertRefused(sql);
	}

	@ParameterizedTest
	@ValueSource(strings = { "SELECT 1", "PRAGMA page_size", "PRAGMA main.\"page_size\"", "PRAGMA count_changes",
			"PRAGMA foreign_keys=OFF", "PRAGMA foreign_keys", "PRAGMA user_version=7", "PRAGMA table_info(page_size)",
			"PRAGMA table_info('wal_checkpoint')", "PRAGMA integrity_check", "SELECT 'PRAGMA page_size=1024'",
			"INSERT INTO attach VALUES (1)", "SELECT 1 -- PRAGMA page_size=1024", "EXPLAIN SELECT 1",
			"EXPLAIN QUERY PLAN SELECT 1", "EXPLAIN WITH a AS (SELECT 1) SELECT * FROM a", "EXPLAIN VALUES (1)",
			"EXPLAIN SELECT * FROM vacuum", "CREATE TABLE vacuum (attach, pragma)", "BEGIN", "COMMIT",
			"INSERT INTO t VALUES ('x') -- RETURNING id", "VACUUM", "vacuum main",
			"INSERT INTO t VALUES (1) RETURNING id", "WITH a AS (SELECT 1) DELETE FROM t RETURNING b",
			"EXPLAIN INSERT INTO pragma VALUES (1)", "EXPLAIN CREATE TABLE t (a)", "PRAGMA journal_mode",
			"PRAGMA journal_mode=WAL", "PRAGMA synchronous=NORMAL", "SELECT optimize FROM t",
			"INSERT INTO t(t) VALUES ('optimize')" })
	void otherStatementsAreAllowed(String sql) throws SQLException {
		check(sql);
	}

	@Test
	void messagesHaveAReasonAndARemedy() {
		assertMessage("PRAGMA optimize",
				"'PRAGMA optimize' is refused: it can write without the write lock, which blocks "
						+ "all writers; run ANALYZE instead");
		assertMessage("ATTACH '" + "x".repeat(200) + "' AS y", "'ATTACH '" + "x".repeat(92)
				+ "…' is refused: changes to an attached database are not replicated; open a second data source "
				+ "instead");
	}

	private static void assertMessage(String sql, String message) {
		assertThatExceptionOfType(SQLFeatureNotSupportedException.class).isThrownBy(() -> check(sql))
			.withMessage(message);
	}

}
