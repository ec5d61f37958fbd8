package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a tagged state keeps its rows, by whatever statement they leave the table.
 */
@Tag("slow")
class LostRowTests {

	private static final String ROWS = "SELECT id, n FROM t %s ORDER BY id";

	private static final String INDEX = "CREATE UNIQUE INDEX u ON t (lower(n))";

	private static final String COMMIT = "CALL dolt_commit('-Am', 'work', '--allow-empty')";

	@RegisterExtension
	static final TestNode node = new TestNode();

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '"',
			textBlock = """
					id INTEGER PRIMARY KEY, n TEXT                             | (lower(n))                   | INSERT OR REPLACE INTO t VALUES (3, 'A')
					id INTEGER PRIMARY KEY, n TEXT                             | (lower(n) DESC)              | UPDATE OR REPLACE t SET n = 'A' WHERE id = 2
					id INTEGER PRIMARY KEY, n TEXT                             | (trim(n) COLLATE NOCASE)     | REPLACE INTO t SELECT 3, ' A'
					id INTEGER PRIMARY KEY, n TEXT                             | (lower(n)) WHERE t.id > 0    | REPLACE INTO t (n) VALUES ('A')
					id INTEGER PRIMARY KEY, n TEXT                             | (n COLLATE RTRIM)            | REPLACE INTO t VALUES (3, 'a ')
					id INTEGER PRIMARY KEY, n TEXT                             | (id % 2)                     | REPLACE INTO t (n) VALUES ('c')
					id INTEGER PRIMARY KEY, n TEXT                             | (nullif(id = '1' OR id = '3', 0)) | REPLACE INTO t VALUES (3, 'c')
					id INTEGER PRIMARY KEY, n TEXT, k INT DEFAULT 1            | (CASE WHEN k = '1' THEN n END) | REPLACE INTO t VALUES (3, 'a', 1)
					id INTEGER PRIMARY KEY, n TEXT COLLATE NOCASE              | (n = 'a')                    | REPLACE INTO t VALUES (3, 'A')
					id INTEGER PRIMARY KEY, n TEXT, k DEFAULT 1                | (CASE typeof(k) WHEN 'real' THEN 'a' ELSE n END) | UPDATE OR REPLACE t SET k = 1.0 WHERE id = 2
					id INT, n TEXT                                             | (lower(n))                   | REPLACE INTO t VALUES (3, 'A')
					id INTEGER PRIMARY KEY, n TEXT NOT NULL DEFAULT 'a' UNIQUE |                              | REPLACE INTO t VALUES (3, NULL)
					id INTEGER PRIMARY KEY, n TEXT NOT NULL DEFAULT 'A'        | (lower(n))                   | UPDATE OR REPLACE t SET n = NULL WHERE id = 2
					id INT PRIMARY KEY NOT NULL DEFAULT 1, n TEXT              |                              | REPLACE INTO t VALUES (NULL, 'c')
					id INT PRIMARY KEY, n TEXT NOT NULL ON CONFLICT REPLACE DEFAULT 'a' UNIQUE ON CONFLICT REPLACE | | INSERT INTO t VALUES (3, NULL)
					id INTEGER PRIMARY KEY, n TEXT, g AS (lower(n)) UNIQUE     |                              | UPDATE OR REPLACE t SET n = 'A' WHERE id = 2
					id INTEGER PRIMARY KEY, n TEXT, f AS (id % 2), g AS (f + 1) STORED UNIQUE |               | REPLACE INTO t (n) VALUES ('c')
					id INT, n TEXT COLLATE NOCASE PRIMARY KEY                  |                              | REPLACE INTO t VALUES (3, 'A')
					id INT PRIMARY KEY, n TEXT                                 |                              | REPLACE INTO t (rowid, id, n) VALUES (1, 3, 'c')
					id INT PRIMARY KEY, n TEXT                                 |                              | UPDATE OR REPLACE t SET rowid = 1 WHERE id = 2
					id INT, n TEXT                                             |                              | UPDATE OR REPLACE t SET rowid = 1 WHERE id = 2
					""")
	void replacedRowStaysInTheHistory(String columns, String index, String write) throws SQLException {
		Connection versioned = tag(
				"CREATE TABLE t (" + columns + ")" + ((index != null) ? "; CREATE UNIQUE INDEX u ON t " + index : ""));
		run(node.connect("?verbatim=true"), write);
		assertThat(query(versioned, ROWS.formatted(""))).doesNotContain("1 a");
		assertKept(versioned);
	}

	@ParameterizedTest
	@ValueSource(strings = { "INSERT OR REPLACE INTO t (id, n) VALUES (3, 'A')", "INSERT INTO entry VALUES ('A')",
			"UPDATE OR IGNORE t SET id = 1 WHERE id = 2", "REPLACE INTO parent VALUES (1, 0)",
			"REPLACE INTO parent VALUES (2, 1)", "DELETE FROM parent", "TRUNCATE parent CASCADE",
			"TRUNCATE t RESTART IDENTITY", "WITH d AS (DELETE FROM t RETURNING n) SELECT count(*) FROM d",
			"DO $$ BEGIN TRUNCATE t; END $$",
			"ALTER TABLE t ADD other INT DEFAULT 1 REFERENCES parent; REPLACE INTO t (id, n) VALUES (3, 'A')",
			"ALTER TABLE t ADD k INT; REPLACE INTO t (id, n) VALUES (3, 'A')",
			"ALTER INDEX u RENAME TO v; REPLACE INTO t (id, n) VALUES (3, 'A')",
			"ALTER TABLE t RENAME n TO m; REPLACE INTO t (id, m) VALUES (3, 'A'); ALTER TABLE t RENAME m TO n",
			"ALTER TABLE t RENAME TO s; REPLACE INTO s (id, n) VALUES (3, 'A'); ALTER TABLE s RENAME TO t",
			"CREATE TABLE child (cost NUMERIC REFERENCES t (cost)); DELETE FROM t",
			"PRAGMA recursive_triggers = ON; REPLACE INTO t (id, n) VALUES (3, 'A')" })
	void clientWithoutVersionsLosesNoRow(String sql) throws SQLException {
		Connection versioned = node.connect();
		run(versioned, "CREATE TABLE parent (id INT PRIMARY KEY, code INT UNIQUE)", "INSERT INTO parent VALUES (1, 1)",
				"""
						CREATE TABLE t (id INT PRIMARY KEY, n TEXT, cost NUMERIC UNIQUE,
						parent INT DEFAULT 1 REFERENCES parent ON DELETE CASCADE)""", INDEX,
				"CREATE TABLE entry (n TEXT)",
				"CREATE TRIGGER enter AFTER INSERT ON entry BEGIN REPLACE INTO t (id, n) VALUES (3, new.n); END");
		tag("SELECT 1");
		run(node.connect(""), sql);
		assertKept(versioned);
	}

	@ParameterizedTest
	@ValueSource(strings = { INDEX, "DO $$ BEGIN " + INDEX + "; END $$", "CALL dolt_merge('indexed')",
			"CALL dolt_merge('indexed', '--no-ff', '--no-commit')", "CALL dolt_cherry_pick('indexed')",
			"CALL dolt_reset('--hard', 'indexed')", "CALL dolt_merge('indexed'); CALL dolt_reset('--soft', 'v1')",
			"CALL dolt_merge('indexed'); DROP INDEX u; ALTER TABLE t RENAME n TO m; CALL dolt_reset('--hard')",
			"CALL dolt_merge('indexed'); DROP INDEX u; CREATE UNIQUE INDEX v ON t (id); CALL dolt_reset('--hard')",
			"CALL dolt_merge('indexed'); DROP INDEX u; CREATE UNIQUE INDEX v ON t (id); CALL dolt_checkout('t')" })
	void indexCountsHoweverItHasCome(String statements) throws SQLException {
		Connection versioned = tag("CREATE TABLE t (id INTEGER PRIMARY KEY, n TEXT)");
		run(versioned, "CALL dolt_branch('indexed')");
		run(node.connect("?branch=indexed"), INDEX, COMMIT);
		run(versioned, statements.startsWith("CALL") ? statements.split("; ") : new String[] { statements });
		run(node.connect(""), "REPLACE INTO t VALUES (3, 'A')");
		assertThat(query(versioned, ROWS.formatted(""))).containsExactly("2 b", "3 A");
		assertKept(versioned);
	}

	@Test
	void keyWithAnotherCollationThanItsColumnGetsNoVersions() {
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> tag("CREATE TABLE t (id INT, n TEXT, PRIMARY KEY (n COLLATE NOCASE))"))
			.withMessageContaining("another collation than the column n");
	}

	@Test
	void triggerThatChangesAKeyBeforeTheUpdateLosesNoRow() throws SQLException {
		Connection versioned = tag("""
				CREATE TABLE t (id INTEGER PRIMARY KEY, n TEXT, k INT DEFAULT 1, UNIQUE (n, k));
				CREATE TRIGGER first BEFORE UPDATE OF n ON t BEGIN UPDATE t SET k = 1 WHERE id = old.id; END""");
		run(node.connect("?verbatim=true"), "UPDATE t SET k = 2 WHERE id = 2",
				"UPDATE OR REPLACE t SET n = 'a' WHERE id = 2");
		assertThat(query(versioned, ROWS.formatted(""))).containsExactly("2 a");
		assertKept(versioned);
	}

	@Test
	void rowOutsideAPartialIndexIsNotCalculated() throws SQLException {
		Connection versioned = tag("""
				CREATE TABLE t (id INTEGER PRIMARY KEY, n TEXT);
				CREATE UNIQUE INDEX u ON t (json_extract(n, '$.a')) WHERE json_valid(n)""");
		run(node.connect("?verbatim=true"), "REPLACE INTO t VALUES (3, '{\"a\":1}'), (1, 'no JSON')");
		assertKept(versioned);
	}

	@ParameterizedTest
	@ValueSource(strings = { "CREATE TEMP TRIGGER stamp", "CREATE TEMPORARY TRIGGER IF NOT EXISTS stamp",
			"CREATE TRIGGER temp.stamp" })
	void temporaryTriggerThatWouldFireFirstIsRefused(String create) throws SQLException {
		Connection versioned = tag("CREATE TABLE t (id INTEGER PRIMARY KEY, n TEXT)");
		String action = " ON t BEGIN UPDATE t SET n = 'x' WHERE id = new.id; END";
		for (Connection connection : List.of(versioned, node.connect(""), node.connect("?verbatim=true"))) {
			assertThatExceptionOfType(SQLException.class)
				.isThrownBy(() -> run(connection, create + " AFTER INSERT" + action))
				.withMessageContaining("without TEMP")
				.returns("55000", SQLException::getSQLState);
		}
		run(versioned, create + " AFTER UPDATE" + action, "UPDATE t SET n = 'y'");
		assertKept(versioned);
	}

	@ParameterizedTest
	@ValueSource(strings = { "smallserial", "serial" })
	void tableThatAResetCreatesAgainGivesNoIdTwice(String type) throws SQLException {
		Connection versioned = node.connect();
		run(versioned, "CREATE TABLE t (id " + type + " PRIMARY KEY, n TEXT)", "INSERT INTO t (n) VALUES ('a')", COMMIT,
				"ALTER TABLE t ADD w INT", "INSERT INTO t (n) VALUES ('b'), ('c')", COMMIT,
				"CALL dolt_reset('--hard', 'HEAD~1')");
		assertThat(query(versioned, "INSERT INTO t (n) VALUES ('d') RETURNING id")).containsExactly("4");
	}

	private Connection tag(String definitions) throws SQLException {
		Connection versioned = node.connect();
		run(node.connect("?verbatim=true"), definitions, "INSERT INTO t (id, n) VALUES (1, 'a'), (2, 'b')");
		run(versioned, COMMIT, "CALL dolt_tag('v1')");
		return versioned;
	}

	private static void assertKept(Connection versioned) throws SQLException {
		assertThat(query(versioned, ROWS.formatted("AS OF 'v1'"))).containsExactly("1 a", "2 b");
		run(versioned, COMMIT);
		assertThat(query(versioned, ROWS.formatted("AS OF 'v1'"))).containsExactly("1 a", "2 b");
		run(versioned, "CALL dolt_reset('--hard', 'v1')");
		assertThat(query(versioned, ROWS.formatted(""))).containsExactly("1 a", "2 b");
	}

}
