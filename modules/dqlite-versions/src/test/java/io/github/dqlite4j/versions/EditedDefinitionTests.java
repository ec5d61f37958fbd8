package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that a definition which keeps the values is committed, merged and undone without
 * copying rows.
 */
@org.junit.jupiter.api.Tag("slow")
class EditedDefinitionTests {

	private static final String START = """
			CREATE TYPE mood AS ENUM ('sad', 'ok');
			CREATE TABLE p (id INT PRIMARY KEY);
			CREATE TABLE t (id INTEGER PRIMARY KEY, name VARCHAR(5), code INT UNIQUE, n SMALLINT, m mood,
			price NUMERIC(4, 1), p_id INT, note TEXT);
			INSERT INTO p VALUES (1);
			INSERT INTO t SELECT i, 'n', i, 1, 'ok', 1.5, 1, repeat('x', 1000) FROM generate_series(1, 2000) i;
			ALTER TABLE t ADD late INT DEFAULT 5""";

	private static final String COMMIT = "CALL dolt_commit('-Am', 'work')";

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection main;

	private Connection branch;

	@BeforeEach
	void createTables() throws SQLException {
		this.main = node.connect("?versions=true");
		run(this.main, START, COMMIT, "CALL dolt_tag('start')", "CALL dolt_branch('f')");
		this.branch = node.connect("?branch=f");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ALTER TABLE t ALTER name TYPE VARCHAR(50)", "ALTER TABLE t ALTER n TYPE BIGINT",
			"ALTER TABLE t ALTER name TYPE TEXT USING name::TEXT", "ALTER TABLE t ALTER price TYPE NUMERIC(9, 1)",
			"ALTER TABLE t ALTER late SET DEFAULT 7", "ALTER TABLE t ALTER n SET NOT NULL",
			"ALTER TABLE t ADD FOREIGN KEY (p_id) REFERENCES p", "ALTER TABLE t ADD CHECK (n > 0)",
			"ALTER TYPE mood ADD VALUE 'glad'", "ALTER TABLE t RENAME CONSTRAINT t_code_key TO one_code" })
	void editIsMergedRevertedAndResetInPlace(String edit) throws SQLException {
		String before = definition(this.main);
		long pages = pages(this.main);
		run(this.branch, "UPDATE t SET name = 'f' WHERE id = 1", edit, "UPDATE t SET n = 2 WHERE id = 2");
		assertThat(query(this.branch, "SELECT count(*) FROM vc_d_" + history())).containsExactly("2");
		run(this.branch, COMMIT);
		run(this.main, "UPDATE t SET name = 'main' WHERE id = 2", "INSERT INTO t (id, n) VALUES (5000, 1)", COMMIT,
				"CALL dolt_merge('f')");
		assertThat(definition(this.main)).isEqualTo(definition(this.branch)).isNotEqualTo(before);
		assertThat(rows()).containsExactly("1 f 1 5", "2 main 2 5", "5000 null 1 5");

		run(this.main, "CALL dolt_revert('f')");
		assertThat(definition(this.main)).isEqualTo(before);
		assertThat(rows()).containsExactly("1 n 1 5", "2 main 1 5", "5000 null 1 5");

		run(this.main, "CALL dolt_reset('--hard', 'HEAD~1')", edit.contains("SET DEFAULT") ? edit : "SELECT 1",
				"CALL dolt_reset('--hard', 'start')");
		assertThat(definition(this.main)).isEqualTo(before);
		assertThat(rows()).containsExactly("1 n 1 5", "2 n 1 5");
		assertThat(query(this.main, "SELECT * FROM dolt_status")).isEmpty();
		assertThat(query(this.main, "PRAGMA integrity_check")).containsExactly("ok");
		assertThat(pages(this.main)).as("a copy of t has 500 pages").isLessThan(pages + 250);
	}

	@Test
	void droppedKeyIsMergedInPlace() throws SQLException {
		long pages = pages(this.main);
		run(this.branch, "ALTER TABLE t DROP CONSTRAINT t_code_key", "UPDATE t SET code = 1 WHERE id = 2", COMMIT);
		run(this.main, "INSERT INTO t (id) VALUES (5000)", COMMIT, "CALL dolt_merge('f')");
		assertThat(query(this.main, "SELECT id FROM t WHERE code = 1 ORDER BY id")).containsExactly("1", "2");
		assertThat(pages(this.main)).isLessThan(pages + 250);
		run(this.main, "CALL dolt_revert('f')");
		assertThatThrownBy(() -> run(this.main, "UPDATE t SET code = 1")).hasMessageContaining("t_code_key");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '!', quoteCharacter = '"', textBlock = """
			ALTER TABLE t ALTER name TYPE TEXT ! name = 'longer'
			ALTER TABLE t ALTER n TYPE INT ! n = -32769
			ALTER TABLE t ALTER price TYPE NUMERIC(9, 1) ! price = 1000
			ALTER TYPE mood ADD VALUE 'glad' ! m = 'glad'
			ALTER TABLE t DROP CONSTRAINT t_code_key ! code = 1
			""")
	void laterValueThatNeedsTheEditStopsItsRevertAndAMergeIntoIt(String edit, String value) throws SQLException {
		run(this.main, edit, COMMIT, "CALL dolt_tag('edit')", "CALL dolt_branch('later')");
		Connection later = node.connect("?branch=later");
		run(later, "UPDATE t SET " + value + " WHERE id = 2", COMMIT);
		assertThatThrownBy(() -> run(later, "CALL dolt_revert('edit')")).hasMessageContaining("Nothing was changed");
		run(this.main, "CALL dolt_revert('edit')");
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('later')"))
			.hasMessageContaining("Nothing was changed");
	}

	@Test
	void rowsThatViolateAnIncomingCheckStopTheMerge() throws SQLException {
		run(this.branch, "ALTER TABLE t ADD CHECK (n > 0)", COMMIT);
		run(this.main, "UPDATE t SET n = 0 WHERE id = 7", COMMIT);
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('f')"))
			.isInstanceOf(ConstraintViolationException.class);
	}

	@Test
	void refusalNamesTheMergedRowsOfAllConstraintsAndChangesNothing() throws SQLException {
		run(this.branch, "UPDATE t SET p_id = id", "ALTER TABLE t ADD CHECK (n > 0), ADD UNIQUE (p_id)",
				"UPDATE t SET n = 3 WHERE id = 9", COMMIT);
		run(this.main, "UPDATE t SET n = 0 WHERE id IN (7, 8)", "INSERT INTO t (id, p_id) VALUES (5000, 20)", COMMIT);
		String before = definition(this.main);
		assertThatThrownBy(() -> run(this.main, "CALL dolt_merge('f')")).isInstanceOfSatisfying(
				ConstraintViolationException.class,
				(ex) -> assertThat(ex.violations())
					.map((each) -> each.type() + " " + each.row().get("id") + " " + each.row().get("p_id"))
					.containsExactlyInAnyOrder("check constraint 7 7", "check constraint 8 8", "unique index 20 20",
							"unique index 5000 20"));
		assertThat(definition(this.main)).isEqualTo(before);
		assertThat(query(this.main, "SELECT count(*) FROM t WHERE p_id = 1")).containsExactly("2000");
		run(this.main, "UPDATE t SET n = 1 WHERE n = 0", "DELETE FROM t WHERE id = 5000", COMMIT,
				"CALL dolt_merge('f')");
		assertThat(definition(this.main)).isEqualTo(definition(this.branch));
		assertThat(query(this.main, "PRAGMA integrity_check")).containsExactly("ok");
	}

	@Test
	void valueThatWasTooLongBeforeAnEditDoesNotStopItsRevert() throws SQLException {
		run(this.main, "/* verbatim */ UPDATE t SET name = 'too long' WHERE id = 1", COMMIT,
				"ALTER TABLE t ALTER name TYPE TEXT", COMMIT, "CALL dolt_tag('edit')",
				"UPDATE t SET n = 2 WHERE id = 2", COMMIT, "CALL dolt_revert('edit')");
		assertThat(rows()).containsExactly("1 too long 1 5", "2 n 2 5");
	}

	private String history() throws SQLException {
		return query(this.main, "SELECT history FROM vc_live WHERE name = 't'").get(0);
	}

	private List<String> rows() throws SQLException {
		return query(this.main, "SELECT id, name, n, late FROM t WHERE id IN (1, 2, 5000) ORDER BY id");
	}

	private static String definition(Connection connection) throws SQLException {
		return query(connection, "SELECT sql FROM vc_live WHERE name = 't'").get(0);
	}

	private static long pages(Connection connection) throws SQLException {
		return Long.parseLong(query(connection, "PRAGMA page_count").get(0));
	}

}
