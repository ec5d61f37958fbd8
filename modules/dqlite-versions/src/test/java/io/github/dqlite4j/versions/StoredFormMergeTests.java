package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests branches of which only one has given a {@code char(n)}, a {@code real} and an
 * {@code inet} their forms.
 */
@Tag("slow")
class StoredFormMergeTests {

	private static final String STORED = "/* verbatim */ SELECT quote(code) || ' ' || x || ' ' || ip FROM t ORDER BY id";

	@RegisterExtension
	static final TestNode node = new TestNode();

	@ParameterizedTest
	@CsvSource({ "main, form", "form, main" })
	void mergeGivesTheRowsOfTheOtherSideTheirForm(String ours, String theirs) throws SQLException {
		Connection main = converted();
		run(main, "CALL dolt_checkout('main')", "INSERT INTO t VALUES (3, 'c ', 16777217, '0::03')",
				"CALL dolt_commit('-Am', 'row')", "CALL dolt_checkout('" + ours + "')",
				"CALL dolt_merge('" + theirs + "')");
		assertThat(query(main, STORED)).containsExactly("'a' 16777216.0 ::1", "'c' 16777216.0 ::3");
	}

	@Test
	void revertOfAnEarlierCommitStoresTheForm() throws SQLException {
		Connection main = converted();
		run(main, "CALL dolt_revert('main')");
		assertThat(query(main, STORED)).containsExactly("'a' 16777216.0 ::1", "'b' 16777216.0 ::2");
	}

	@Test
	void earlierCommitsKeepTheirValues() throws SQLException {
		Connection main = converted();
		assertThat(query(main, "SELECT code || ip FROM t AS OF 'main'")).containsExactly("a 0::01");
		assertThat(query(main, "SELECT code FROM t AS OF 'form'")).containsExactly("a  ");
		assertThat(query(main, "SELECT DISTINCT code FROM dolt_history_t WHERE code = 'a'"))
			.containsExactlyInAnyOrder("a ", "a");
	}

	/**
	 * Convert the columns on the branch {@code form}, after a commit that has deleted a
	 * row.
	 */
	private static Connection converted() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "/* verbatim */ CREATE TABLE t (id BIGINT PRIMARY KEY, code char(3), x real, ip inet)",
				"INSERT INTO t VALUES (1, 'a ', 16777217, '0::01'), (2, 'b ', 16777217, '0::02')",
				"CALL dolt_commit('-Am', 'old')", "DELETE FROM t WHERE id = 2", "CALL dolt_commit('-Am', 'delete')",
				"CALL dolt_checkout('-b', 'form')",
				"ALTER TABLE t ALTER code TYPE char(3), ALTER x TYPE real USING x::real, ALTER ip TYPE inet",
				"CALL dolt_commit('-Am', 'convert')");
		return main;
	}

}
