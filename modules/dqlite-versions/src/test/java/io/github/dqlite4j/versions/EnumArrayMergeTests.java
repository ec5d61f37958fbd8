package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that arrays of an enum keep their labels in merges and earlier states.
 */
@Tag("slow")
class EnumArrayMergeTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void aNewArrayGetsTheLabelOfTheOtherSide() throws SQLException {
		Connection main = diverged("ADD VALUE 'fine'");
		run(main, "CALL dolt_merge('other')", "INSERT INTO t VALUES (2, '{fine}')", "CALL dolt_commit('-Am', 'row')");
		assertThat(query(main, "SELECT e FROM t AS OF 'HEAD', unnest(g) e ORDER BY e")).containsExactly("sad", "ok",
				"fine");
		assertThat(query(main, "SELECT max(e) FROM dolt_history_t, unnest(g) e")).containsExactly("fine");
	}

	@Test
	void aNewLabelMergesWithTheRowsOfTheOtherSide() throws SQLException {
		Connection main = diverged("ADD VALUE 'fine'");
		run(main, "CALL dolt_merge('other')", "CALL dolt_checkout('-b', 'more')", "ALTER TYPE mood ADD VALUE 'glad'",
				"INSERT INTO t VALUES (2, '{glad}')", "CALL dolt_commit('-Am', 'label')", "CALL dolt_checkout('main')",
				"INSERT INTO t VALUES (3, '{fine}')", "CALL dolt_commit('-Am', 'row')", "CALL dolt_merge('more')");
		assertThat(query(main, "SELECT g[1] FROM t ORDER BY 1")).containsExactly("ok", "fine", "glad");
		assertThat(query(main, "SELECT max(e) FROM unnest((SELECT array_agg(g[1]) FROM t)) e")).containsExactly("glad");
	}

	@Test
	void aRenamedLabelIsAConflict() throws SQLException {
		Connection main = diverged("RENAME VALUE 'ok' TO 'fine'");
		assertThatThrownBy(() -> run(main, "CALL dolt_merge('other')")).hasMessageContaining("renamed a label");
	}

	private static Connection diverged(String change) throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TYPE mood AS ENUM ('sad', 'ok')", "CALL dolt_commit('-Am', 'type')",
				"CALL dolt_checkout('-b', 'other')", "CREATE TABLE t (id INT PRIMARY KEY, g mood ARRAY)",
				"INSERT INTO t VALUES (1, '{ok,sad}')", "CALL dolt_commit('-Am', 'table')",
				"CALL dolt_checkout('main')", "ALTER TYPE mood " + change, "CALL dolt_commit('-Am', 'label')");
		return main;
	}

}
