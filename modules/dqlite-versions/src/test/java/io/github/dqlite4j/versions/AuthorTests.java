package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that blame and history name those who have changed the rows, and that all commits
 * of the log can be read.
 */
@Tag("slow")
class AuthorTests {

	private static final String BLAME = "SELECT id, committer FROM dolt_blame_t ORDER BY id";

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	@BeforeEach
	void createTable() throws SQLException {
		this.main = node.connect();
		commit(this.main, "Eve", "CREATE TABLE t (id INTEGER PRIMARY KEY, a INT, b TEXT)",
				"INSERT INTO t VALUES (1, 1, 'x'), (2, 2, 'y')");
	}

	private static String commit(Connection connection, String author, String... changes) throws SQLException {
		run(connection, changes);
		return connection.unwrap(Versions.class).commit(new Author(author, ""), "By " + author).orElseThrow().hash();
	}

	private Connection branch() throws SQLException {
		run(this.main, "CALL dolt_branch('f')");
		return node.connect("?branch=f");
	}

	private void mergeAndDelete(String... options) throws SQLException {
		run(this.main, "CALL dolt_merge('f'" + String.join("", options) + ")", "CALL dolt_branch('-d', 'f')");
	}

	@Test
	void commitsOfADeletedBranchKeepTheirRowsAndAuthors() throws SQLException {
		Connection branch = branch();
		String ann = commit(branch, "Ann", "UPDATE t SET a = 10 WHERE id = 1", "INSERT INTO t VALUES (3, 3, X'00')");
		String bob = commit(branch, "Bob", "DELETE FROM t WHERE id = 2", "CREATE TABLE u (v)",
				"INSERT INTO u VALUES (1.5)");
		commit(this.main, "Cy", "INSERT INTO t VALUES (4, 4, 'z')");
		mergeAndDelete();
		assertThat(query(this.main, BLAME)).containsExactly("1 Ann", "3 Ann", "4 Cy");
		assertThat(query(this.main, "SELECT committer FROM dolt_blame_u")).containsExactly("Bob");
		assertThat(query(this.main, "SELECT committer, a FROM dolt_history_t WHERE id = 1"))
			.containsExactlyInAnyOrder("Eve 1", "Cy 1", "Ann 10", "Bob 10", "dqlite 10");
		assertThat(query(this.main, "SELECT from_a, to_a FROM dolt_diff_t WHERE to_commit = '" + ann + "' ORDER BY id"))
			.containsExactly("1 10", "null 3");
		assertThat(query(this.main, "SELECT id, a FROM t AS OF '" + ann + "' WHERE a > '1' ORDER BY id"))
			.containsExactly("1 10", "2 2", "3 3");
		assertThat(query(node.connect("?at=" + bob), "SELECT id, v FROM t, u ORDER BY id")).containsExactly("1 1.5",
				"3 1.5");
		assertThat(query(this.main, "SELECT from_id FROM dolt_diff('" + ann + "', '" + bob + "', 't')"))
			.containsExactly("2");
		run(this.main, "CALL dolt_branch('again', '" + ann + "')", "CALL dolt_revert('" + ann + "')");
		assertThat(query(node.connect("?branch=again"), BLAME)).containsExactly("1 Ann", "2 Eve", "3 Ann");
		assertThat(query(this.main, "SELECT id, a FROM t")).containsExactly("1 1", "4 4");
	}

	@Test
	void commitsOfADeletedBranchHaveTheirOwnColumns() throws SQLException {
		Connection branch = branch();
		List<List<String>> changes = List.of(
				List.of("ALTER TABLE t ADD COLUMN c INT DEFAULT 7", "UPDATE t SET c = 8 WHERE id = 1"),
				List.of("ALTER TABLE t RENAME COLUMN a TO d"), List.of("ALTER TABLE t DROP COLUMN b"),
				rebuild("id INTEGER PRIMARY KEY, d TEXT, c INT"), rebuild("id INT, d TEXT, c INT"),
				List.of("DELETE FROM t WHERE id = 1"));
		Map<String, List<String>> states = new LinkedHashMap<>();
		for (List<String> change : changes) {
			states.put(commit(branch, "Ann", change.toArray(String[]::new)),
					query(branch, "SELECT * FROM t ORDER BY id"));
		}
		mergeAndDelete(", '--no-ff'");
		for (Map.Entry<String, List<String>> state : states.entrySet()) {
			assertThat(query(this.main, "SELECT * FROM t AS OF '" + state.getKey() + "' ORDER BY id"))
				.isEqualTo(state.getValue());
		}
	}

	private static List<String> rebuild(String columns) {
		return List.of("CREATE TABLE next (" + columns + ")", "INSERT INTO next SELECT * FROM t", "DROP TABLE t",
				"ALTER TABLE next RENAME TO t");
	}

	@Test
	void longFastForwardKeepsEveryAuthor() throws SQLException {
		Connection branch = branch();
		List<String> expected = new ArrayList<>(List.of("1 Eve", "2 Eve"));
		for (int id = 3; id < 26; id++) {
			commit(branch, "user" + id, "INSERT INTO t (id) VALUES (" + id + ")");
			expected.add(id + " user" + id);
		}
		mergeAndDelete();
		assertThat(query(this.main, BLAME)).isEqualTo(expected);
		assertThat(query(this.main,
				"SELECT id, committer FROM dolt_diff_t JOIN dolt_log ON commit_hash = to_commit ORDER BY id"))
			.isEqualTo(expected);
		assertThat(query(this.main, "SELECT count(*) FROM t AS OF 'HEAD~22'")).containsExactly("3");
	}

	@Test
	void conflictIsBlamedOnWhoeverChoseANewValue() throws SQLException {
		commit(branch(), "Ann", "UPDATE t SET a = 10", "INSERT INTO t VALUES (3, 10, 'z')");
		commit(this.main, "Bob", "UPDATE t SET a = 20", "INSERT INTO t VALUES (3, 20, 'z')");
		this.main.unwrap(Versions.class)
			.merge("f", MergeOptions.DEFAULT.withAuthor(new Author("Max", ""))
				.withResolver((conflict) -> Map.of("a", 10 * (Long) conflict.ours().get("id"))));
		assertThat(query(this.main, BLAME)).containsExactly("1 Ann", "2 Bob", "3 Max");
	}

	@Test
	void pickedAndLateCommitsKeepTheirAuthors() throws SQLException {
		Connection branch = branch();
		commit(branch, "Ann", "UPDATE t SET a = 10 WHERE id = 1");
		String bob = commit(branch, "Bob", "UPDATE t SET a = 20 WHERE id = 2");
		this.main.unwrap(Versions.class).cherryPick(new Author("Max", ""), bob);
		assertThat(query(this.main, BLAME)).containsExactly("1 Eve", "2 Bob");
		run(this.main, "CALL dolt_merge('f', '--no-commit')", "CALL dolt_commit('-am', 'Merge')",
				"CALL dolt_branch('-d', 'f')");
		assertThat(query(this.main, BLAME)).containsExactly("1 Ann", "2 Bob");
		assertThat(query(this.main, "SELECT a FROM t AS OF 'HEAD^2~1' ORDER BY id")).containsExactly("10", "2");
	}

	@Test
	void uncommittedRowIsBlamedOnNobody() throws SQLException {
		run(this.main, "INSERT INTO t VALUES (3, 3, 'z')");
		assertThat(query(this.main, BLAME)).containsExactly("1 Eve", "2 Eve");
	}

	@ParameterizedTest
	@ValueSource(strings = { "NUMERIC(10,2)", "TEXT", "REAL" })
	void historyContinuesAcrossANewType(String type) throws SQLException {
		String ann = commit(this.main, "Ann", "UPDATE t SET a = 5 WHERE id = 1");
		commit(this.main, "Max", rebuild("id INTEGER PRIMARY KEY, a " + type + ", b TEXT").toArray(String[]::new));
		assertThat(query(this.main, BLAME)).containsExactly("1 Ann", "2 Eve");
		assertThat(query(this.main, "SELECT committer, CAST(a AS INT) FROM dolt_history_t WHERE id = 1"))
			.containsExactlyInAnyOrder("Eve 1", "Ann 5", "Max 5");
		assertThat(query(this.main, "SELECT typeof(a) FROM t AS OF '" + ann + "' WHERE a = '5'"))
			.containsExactly("integer");
		run(this.main, "CALL dolt_reset('--hard', 'HEAD~2')");
		assertThat(query(this.main, "SELECT quote(a), committer FROM t JOIN dolt_blame_t USING (id)"))
			.containsExactly("1 Eve", "2 Eve");
	}

	@Test
	void blameContinuesAcrossANewTypeOfTheKey() throws SQLException {
		commit(this.main, "Ann", "UPDATE t SET a = 5 WHERE id = 1");
		commit(this.main, "Max", rebuild("id TEXT PRIMARY KEY, a INT, b TEXT").toArray(String[]::new));
		assertThat(query(this.main, BLAME)).containsExactly("1 Ann", "2 Eve");
	}

	@Test
	void nameOfADroppedColumnCanBeUsedAgain() throws SQLException {
		String first = commit(this.main, "Ann", "UPDATE t SET a = NULL WHERE id = 1");
		commit(this.main, "Max", "ALTER TABLE t DROP COLUMN a");
		commit(this.main, "Max", "ALTER TABLE t ADD COLUMN a TEXT DEFAULT 'new'");
		commit(this.main, "Max", "ALTER TABLE t DROP COLUMN a");
		String renamed = commit(this.main, "Max", "ALTER TABLE t RENAME COLUMN b TO a");
		assertThat(query(this.main, "SELECT id FROM dolt_diff_t WHERE to_commit = '" + renamed + "'")).isEmpty();
		assertThat(query(this.main, "SELECT * FROM t AS OF '" + first + "' ORDER BY id")).containsExactly("1 null x",
				"2 2 y");
		run(this.main, "CALL dolt_reset('--hard', '" + first + "')");
		assertThat(query(this.main, "SELECT * FROM t")).containsExactly("1 null x", "2 2 y");
		assertThat(query(this.main, BLAME)).containsExactly("1 Ann", "2 Eve");
	}

	@Test
	void exchangedNamesCanBeDiscarded() throws SQLException {
		commit(this.main, "Ann", "UPDATE t SET a = 5 WHERE id = 1");
		run(this.main, "ALTER TABLE t RENAME COLUMN a TO c", "ALTER TABLE t RENAME COLUMN b TO a",
				"ALTER TABLE t RENAME COLUMN c TO b", "CALL dolt_reset('--hard')");
		assertThat(query(this.main, "SELECT a, b FROM dolt_history_t WHERE id = 1")).containsExactlyInAnyOrder("1 x",
				"5 x");
	}

	@Test
	void newNamesAndIndexesCopyNoRows() throws SQLException {
		for (String change : List.of("ALTER TABLE t RENAME COLUMN a TO c", "CREATE UNIQUE INDEX b ON t (b)",
				"ALTER TABLE t RENAME TO u")) {
			run(this.main, change);
			assertThat(query(this.main, "SELECT * FROM vc_d_1")).as(change).isEmpty();
		}
		commit(this.main, "Max", "INSERT OR REPLACE INTO u VALUES (3, 3, 'y')");
		assertThat(query(this.main, "SELECT id, committer FROM dolt_blame_u")).containsExactlyInAnyOrder("1 Eve",
				"3 Max");
		assertThat(query(this.main, "SELECT committer, c FROM dolt_history_u WHERE id = 2")).containsExactly("Eve 2");
		run(this.main, "CALL dolt_reset('--hard', 'HEAD~1')");
		assertThat(query(this.main, "SELECT id, a, committer FROM t JOIN dolt_blame_t USING (id)"))
			.containsExactly("1 1 Eve", "2 2 Eve");
	}

	@Test
	void newColumnIsShownBeforeItsCommit() throws SQLException {
		run(this.main, "ALTER TABLE t ADD COLUMN day DATE", "UPDATE t SET day = '2018-09-08' WHERE id = 1");
		assertThat(query(this.main, "SELECT from_day, to_day FROM dolt_diff_t WHERE to_commit = 'WORKING'"))
			.containsExactly("null 2018-09-08");
	}

	@Test
	void historyOfARowReadsOnlyThePointsOfEachChange() throws SQLException {
		assertThat(query(this.main, "EXPLAIN QUERY PLAN SELECT * FROM dolt_history_t WHERE id = 1"))
			.anyMatch((step) -> step.endsWith("SEARCH p USING INTEGER PRIMARY KEY (rowid>? AND rowid<?)"))
			.noneMatch((step) -> step.contains("SEARCH h USING INDEX vc_x_1 (id=? AND vc_gen>?)")
					|| step.contains("base>?"));
	}

	@Test
	void typesOfTheDriverAreCommittedWithTheirTables() throws SQLException {
		run(this.main, "CREATE TYPE mood AS ENUM ('sad', 'glad')", "ALTER TABLE t ADD COLUMN mood mood",
				"CALL dolt_commit('-am', 'mood')");
		Connection branch = branch();
		commit(branch, "Ann", "ALTER TYPE mood ADD VALUE 'calm'", "ALTER TABLE t ALTER COLUMN a TYPE TEXT");
		mergeAndDelete(", '--no-ff'");
		run(this.main, "CREATE TABLE u (mood mood)", "INSERT INTO u VALUES ('calm')", "UPDATE t SET mood = 'calm'");
		assertThat(query(this.main, BLAME)).containsExactly("1 Eve", "2 Eve");
	}

	@Test
	void newerFormatIsRefused() throws SQLException {
		run(this.main, "UPDATE vc_format SET number = number + 1", "UPDATE t SET a = 9");
		for (String sql : List.of("CALL dolt_commit('-am', 'x')", "CALL dolt_reset('--hard')", "CALL dolt_branch('f')",
				"DROP TABLE t", BLAME)) {
			assertThatExceptionOfType(SQLException.class).as(sql)
				.isThrownBy(() -> run(this.main, sql))
				.withMessageContaining("have the format 3, but this dqlite-versions only knows the formats up to 2");
		}
		assertThat(query(this.main, "SELECT a FROM t")).containsExactly("9", "9");
	}

}
