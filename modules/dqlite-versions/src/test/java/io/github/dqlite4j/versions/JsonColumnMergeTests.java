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
 * Tests branches of which only one has a JSON column that keeps its text, or that has its
 * stored form.
 */
@Tag("slow")
class JsonColumnMergeTests {

	private static final String STORED = "/* verbatim */ SELECT quote(doc) FROM t ORDER BY id";

	@RegisterExtension
	static final TestNode node = new TestNode();

	@ParameterizedTest
	@CsvSource({ "main, text", "text, main" })
	void mergeConvertsTheRowsOfTheOtherSide(String ours, String theirs) throws SQLException {
		Connection main = converted();
		run(main, "CALL dolt_checkout('main')", "INSERT INTO t VALUES (4, '7', '7')", "CALL dolt_commit('-Am', 'row')",
				"CALL dolt_checkout('" + ours + "')", "CALL dolt_merge('" + theirs + "')");
		assertThat(query(main, STORED)).containsExactly("'0.5'", "'{\"a\": 1}'", "'19.90'", "'7'");
		assertThat(query(main, "SELECT typeof(other) FROM t WHERE id = 4")).containsExactly("integer");
		assertThat(query(main, "SELECT doc FROM t AS OF 'HEAD' WHERE doc = '19.9'")).containsExactly("19.90");
	}

	@Test
	void historyHasTheDocumentsOfBothForms() throws SQLException {
		Connection main = converted();
		assertThat(query(main, "SELECT to_doc FROM dolt_diff('main', 'text', 't') WHERE diff_type = 'added'"))
			.containsExactly("19.90");
		assertThat(query(main, "SELECT to_doc FROM dolt_diff_t WHERE to_id = 3")).containsExactly("19.90");
		assertThat(query(main, "SELECT count(*) FROM dolt_history_t WHERE doc = '0.50'")).containsExactly("2");
		run(main, "CALL dolt_reset('--hard', 'main')");
		assertThat(query(main, STORED)).containsExactly("0.5", "'{\"a\": 1}'");
	}

	@ParameterizedTest
	@CsvSource({ "main, text", "text, main" })
	void scriptThatHasRunInBothFormsMerges(String ours, String theirs) throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE t (id BIGINT PRIMARY KEY)", "CALL dolt_commit('-Am', 'table')",
				"CALL dolt_branch('text')");
		for (String type : List.of("jsonb", "JSON_Text")) {
			String row = type.equals("jsonb") ? " VALUES (1, '0.5')" : " VALUES (2, '19.90')";
			run(main, "/* verbatim */ ALTER TABLE t ADD doc " + type,
					"/* verbatim */ CREATE TABLE u (id BIGINT PRIMARY KEY, doc " + type + ")", "INSERT INTO t" + row,
					"INSERT INTO u" + row, "CALL dolt_commit('-Am', 'script')", "CALL dolt_checkout('text')");
		}
		run(main, "CALL dolt_checkout('" + ours + "')", "CALL dolt_merge('" + theirs + "')");
		assertThat(query(main, STORED)).containsExactly("'0.5'", "'19.90'");
		assertThat(query(main, STORED.replace(" t ", " u "))).containsExactly("'0.5'", "'19.90'");
		assertThat(query(main, "SELECT table_name FROM dolt_status")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource({ "main, form", "form, main" })
	void mergeGivesTheRowsOfTheOtherSideTheirForm(String ours, String theirs) throws SQLException {
		Connection main = withForm();
		run(main, "CALL dolt_checkout('main')", "INSERT INTO t VALUES (3, '[1e1,2]')", "CALL dolt_commit('-Am', 'row')",
				"CALL dolt_checkout('" + ours + "')", "CALL dolt_merge('" + theirs + "')");
		assertThat(query(main, STORED)).containsExactly("'{\"a\": 2, \"b\": 1}'", "'[10, 2]'");
	}

	@Test
	void earlierCommitsKeepTheirTextsAndAreComparedByValue() throws SQLException {
		Connection main = withForm();
		String test = " = '{\"a\": 2, \"b\": 1}'";
		assertThat(query(main, "SELECT doc FROM t AS OF 'main' WHERE doc" + test)).containsExactly("{\"b\":1,\"a\":2}");
		assertThat(query(main, "SELECT doc FROM dolt_history_t WHERE doc" + test)).contains("{\"b\":1,\"a\":2}",
				"{\"a\": 2, \"b\": 1}");
		assertThat(query(main, "SELECT from_id FROM dolt_diff('main', 'form', 't') WHERE from_doc" + test))
			.containsExactly("1");
	}

	@Test
	void revertOfAnEarlierCommitStoresTheForm() throws SQLException {
		Connection main = withForm();
		run(main, "CALL dolt_revert('main')");
		assertThat(query(main, STORED)).containsExactly("'{\"a\": 2, \"b\": 1}'", "'[1, 2]'");
	}

	@ParameterizedTest
	@CsvSource({ "main, form", "form, main" })
	void scriptThatHasRunWithAndWithoutTheFormMergesOnceBothHaveIt(String ours, String theirs) throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE t (id BIGINT PRIMARY KEY)", "CALL dolt_commit('-Am', 'table')",
				"CALL dolt_branch('form')");
		for (String type : List.of("/* no stored form */ jsonb", "jsonb")) {
			String row = type.equals("jsonb") ? " VALUES (2, '[2,2]')" : " VALUES (1, '[1,1]')";
			run(main, "ALTER TABLE t ADD doc " + type, "CREATE TABLE u (id BIGINT PRIMARY KEY, doc " + type + ")",
					"INSERT INTO t" + row, "INSERT INTO u" + row, "CALL dolt_commit('-Am', 'script')",
					"CALL dolt_checkout('form')");
		}
		assertThatThrownBy(() -> run(main, "CALL dolt_merge('main')")).hasMessageContaining("same definition");
		run(main, "CALL dolt_checkout('main')", "ALTER TABLE t ALTER doc TYPE jsonb",
				"ALTER TABLE u ALTER doc TYPE jsonb", "CALL dolt_commit('-Am', 'convert')");
		run(main, "CALL dolt_checkout('" + ours + "')", "CALL dolt_merge('" + theirs + "')");
		for (String table : List.of("t", "u")) {
			assertThat(query(main, "SELECT id FROM " + table + " WHERE doc IN ('[1, 1]', '[2, 2]') ORDER BY id"))
				.containsExactly("1", "2");
		}
	}

	@Test
	void anotherScaleInAKeyIsAChange() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE t (id BIGINT PRIMARY KEY, doc jsonb UNIQUE)", "INSERT INTO t VALUES (1, '1.0')",
				"CALL dolt_commit('-Am', 'row')", "UPDATE t SET doc = '1.00'", "CALL dolt_commit('-Am', 'scale')");
		assertThat(query(main, "SELECT from_doc::text || ' ' || to_doc::text FROM dolt_diff('HEAD~1', 'HEAD', 't')"))
			.containsExactly("1.0 1.00");
	}

	/**
	 * Convert a column on the branch {@code form}, after a commit that has deleted a row.
	 */
	private static Connection withForm() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "/* verbatim */ CREATE TABLE t (id BIGINT PRIMARY KEY, doc JSON_Text)",
				"INSERT INTO t VALUES (1, '{\"b\":1,\"a\":2}'), (2, '[1,2]')", "CALL dolt_commit('-Am', 'old')",
				"DELETE FROM t WHERE id = 2", "CALL dolt_commit('-Am', 'delete')", "CALL dolt_checkout('-b', 'form')",
				"ALTER TABLE t ALTER doc TYPE jsonb", "CALL dolt_commit('-Am', 'convert')");
		return main;
	}

	private static Connection converted() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "/* verbatim */ CREATE TABLE t (id BIGINT PRIMARY KEY, doc JSONB, other JSONB)",
				"INSERT INTO t (id, doc) VALUES (1, '0.5'), (2, '{\"a\": 1}')", "CALL dolt_commit('-Am', 'old')",
				"CALL dolt_checkout('-b', 'text')", "ALTER TABLE t ALTER doc TYPE jsonb",
				"INSERT INTO t (id, doc) VALUES (3, '19.90')", "CALL dolt_commit('-Am', 'convert')");
		return main;
	}

}
