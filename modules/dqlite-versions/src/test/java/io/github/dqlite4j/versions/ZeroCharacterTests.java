package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for stored texts with U+0000, which the driver can't read as text.
 */
class ZeroCharacterTests {

	private static final String ZERO = "CAST(x'610062' AS TEXT)";

	private static final String ROWS = "SELECT id, hex(v) FROM t ORDER BY id";

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void commitsAndBranchesKeepTheTextAndAMergeDoesNotCutIt() throws SQLException {
		Connection main = node.connect();
		run(main, "CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)", "INSERT INTO t VALUES (1, " + ZERO + ")",
				"CALL dolt_commit('-Am', 'first')", "CALL dolt_branch('f')", "INSERT INTO t VALUES (2, 'a')",
				"CALL dolt_commit('-Am', 'second')");
		Connection branch = node.connect("?branch=f");
		run(branch, "INSERT INTO t VALUES (3, 'b')", "CALL dolt_commit('-Am', 'third')");
		run(main, "CALL dolt_merge('f')");
		assertThat(query(main, ROWS)).containsExactly("1 610062", "2 61", "3 62");
		run(branch, "INSERT INTO t VALUES (4, " + ZERO + ")", "CALL dolt_commit('-Am', 'fourth')");
		assertThatExceptionOfType(SQLException.class).isThrownBy(() -> run(main, "CALL dolt_merge('f')"))
			.withMessageContaining("U+0000")
			.satisfies((ex) -> assertThat(ex.getSQLState()).isEqualTo("22021"));
		assertThat(query(main, ROWS)).containsExactly("1 610062", "2 61", "3 62");
		assertThat(query(branch, ROWS)).containsExactly("1 610062", "3 62", "4 610062");
	}

}
