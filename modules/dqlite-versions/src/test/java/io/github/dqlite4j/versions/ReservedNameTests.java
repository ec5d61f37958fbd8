package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for tables of an application whose names begin like those of system tables.
 */
@Tag("slow")
class ReservedNameTests {

	private static final String COMMIT = "CALL dolt_commit('-Am', 'work', '--allow-empty')";

	private static final String MERGE = "CALL dolt_merge('f')";

	@RegisterExtension
	static final TestNode node = new TestNode();

	@ParameterizedTest
	@CsvSource({ "vc_fund, ''", "dolt_orders, WITHOUT ROWID" })
	void rowsAreNotLeftBehind(String table, String options) throws SQLException {
		Connection main = node.connect();
		run(main, "CREATE TABLE " + table + " (id INTEGER PRIMARY KEY) " + options, COMMIT, "CALL dolt_branch('f')");
		String insert = "INSERT INTO " + table + " VALUES (1)";
		run(node.connect("?branch=f"), insert);
		assertThatThrownBy(() -> run(main, "CALL dolt_branch('-d', 'f')")).hasMessageContaining("not merged");
		assertThatThrownBy(() -> run(main, MERGE)).hasMessageContaining("has changed the tables [" + table + "]");
		run(main, insert, MERGE, "CALL dolt_branch('-d', 'f')");
	}

	@Test
	void newTableIsMergedOnceItIsRenamed() throws SQLException {
		Connection main = node.connect();
		run(main, COMMIT, "CALL dolt_branch('f')");
		Connection branch = node.connect("?branch=f");
		run(branch, "CREATE TABLE vc_fund (id INTEGER PRIMARY KEY)", "INSERT INTO vc_fund VALUES (1)", COMMIT);
		assertThatThrownBy(() -> run(main, MERGE)).hasMessageContaining("[vc_fund]");
		run(branch, "ALTER TABLE vc_fund RENAME TO fund", COMMIT);
		run(main, MERGE);
		assertThat(query(main, "SELECT id FROM fund")).containsExactly("1");
	}

	@ParameterizedTest
	@CsvSource({ "true", "false" })
	void changesOnMainDoNotStopAMerge(boolean withoutDigest) throws SQLException {
		Connection main = node.connect();
		run(main, "CREATE TABLE vc_fund (id)", "CREATE TABLE t (id)", COMMIT, "CALL dolt_branch('f')",
				"INSERT INTO vc_fund VALUES (1)");
		run(node.connect("?branch=f"), "DELETE FROM vc_virtual_start WHERE " + withoutDigest,
				"INSERT INTO t VALUES (2)", COMMIT);
		run(main, MERGE);
		assertThat(query(main, "SELECT id FROM vc_fund UNION ALL SELECT id FROM t")).containsExactly("1", "2");
	}

	@Test
	void tablesWithNamesLikeOursOutliveConflictsAndPruning() throws SQLException {
		List<String> names = List.of("vc_q_2024", "dolt_history_notes", "dolt_conflicts_old", "vc_m_1", "vc_h_2024",
				"vc_d_9", "vc_w_5", "vc_merge_table", "dolt_constraint_violations_2024");
		Connection main = withConflict(names);
		assertThatThrownBy(() -> run(main, MERGE)).isInstanceOf(MergeConflictException.class);
		run(main, "CALL dolt_conflicts_resolve('--theirs')", "CALL dolt_branch('-D', 'f')",
				"CALL dolt_gc('2999-01-01')");
		for (String name : names) {
			assertThat(query(main, "SELECT * FROM " + name)).as(name).containsExactly("1");
		}
		assertThat(query(main, "SHOW TABLES")).hasSize(names.size() + 1).containsAll(names);
	}

	@ParameterizedTest
	@CsvSource({ "vc_contested", "vc_merge", "dolt_conflicts_t" })
	void conflictsDoNotTakeTheNameOfATable(String name) throws SQLException {
		Connection main = withConflict(List.of(name));
		assertThatThrownBy(() -> run(main, MERGE)).hasMessageContainingAll("'" + name + "'", "Rename");
		run(main, "ALTER TABLE " + name + " RENAME TO mine");
		assertThatThrownBy(() -> run(main, MERGE)).isInstanceOf(MergeConflictException.class);
		assertThat(query(main, "SELECT * FROM mine")).containsExactly("1");
	}

	@ParameterizedTest
	@CsvSource({ "vc_head", "dolt_log", "vc_commit", "vc_live", "vc_format" })
	void firstCommitAsksForATableToBeRenamed(String name) throws SQLException {
		Connection plain = node.connect("");
		run(plain, "CREATE TABLE " + name + " (id INT)", "INSERT INTO " + name + " VALUES (1)");
		assertThatThrownBy(() -> run(node.connect(), COMMIT)).hasMessageContainingAll("'" + name + "'", "Rename");
		run(plain, "ALTER TABLE " + name + " RENAME TO mine");
		Connection main = node.connect();
		run(main, COMMIT);
		assertThat(query(main, "SELECT * FROM mine AS OF 'HEAD'")).containsExactly("1");
	}

	@ParameterizedTest
	@CsvSource({ "vc_head", "vc_commit", "\"vc_point\"" })
	void nameOfASystemTableGetsNoAdviceToDropIt(String name) throws SQLException {
		Connection main = node.connect();
		run(main, "CREATE TABLE t (id INT PRIMARY KEY)", COMMIT);
		assertThatThrownBy(() -> run(main, "CREATE TABLE " + name + " (id INT)"))
			.hasMessageContaining("choose another one")
			.hasMessageNotContaining("drop");
	}

	private static Connection withConflict(List<String> names) throws SQLException {
		Connection main = node.connect();
		for (String name : names) {
			run(main, "CREATE TABLE " + name + " (id INT)", "INSERT INTO " + name + " VALUES (1)",
					"CALL dolt_commit('--skip-empty', '-Am', 'work')",
					"INSERT INTO dolt_ignore VALUES ('" + name + "', 1)");
		}
		run(main, "CREATE TABLE t (id INT PRIMARY KEY, a INT)", "INSERT INTO t VALUES (1, 1)", COMMIT,
				"CALL dolt_branch('f')", "UPDATE t SET a = 2", COMMIT);
		run(node.connect("?branch=f"), "UPDATE t SET a = 3", COMMIT);
		return main;
	}

	@Test
	void commitWarnsOnceAboutWhatItLeavesOut() {
		List<String> warnings = TestNode.loggedBy(() -> run(node.connect(),
				"CREATE TABLE t (id INTEGER PRIMARY KEY, a UNIQUE)", "CREATE INDEX vc_by_a ON t (a)",
				"CREATE TABLE vc_deal (a UNIQUE)", "CREATE VIEW dolt_report AS SELECT 1", "CREATE TABLE vc_cache (a)",
				"INSERT INTO dolt_ignore VALUES ('vc_cache', 1)", COMMIT, COMMIT));
		assertThat(warnings).extracting((warning) -> warning.split(" has no versions")[0])
			.containsExactlyInAnyOrder("'vc_by_a'", "'vc_deal'", "'dolt_report'");
	}

}
