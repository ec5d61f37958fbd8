package io.github.dqlite4j.versions;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.junit.jupiter.api.Tag;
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
 * Tests that branches and merges widen only the decimals that a migration widens.
 */
@Tag("slow")
class WideDecimalMergeTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void mergeWidensTheRowsOfTheOtherSideAndLeavesOtherColumns() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "/* verbatim */ CREATE TABLE t (id BIGINT PRIMARY KEY, a NUMERIC(38,2), b NUMERIC)",
				"INSERT INTO t VALUES (1, 1.5, 1.5)", "CALL dolt_commit('-Am', 'narrow')",
				"CALL dolt_checkout('-b', 'wide')",
				"ALTER TABLE t ALTER a TYPE NUMERIC(38,2), ADD c NUMERIC DEFAULT 1.50",
				"INSERT INTO t VALUES (2, 12345678901234567890.1, 2, 2)", "CALL dolt_commit('-Am', 'widen')",
				"CALL dolt_checkout('main')", "INSERT INTO t VALUES (3, 9, 3)", "CALL dolt_commit('-Am', 'row')",
				"CALL dolt_merge('wide')");
		assertThat(query(main, "/* verbatim */ SELECT concat_ws(' ', quote(a), quote(b), quote(c)) FROM t ORDER BY id"))
			.containsExactly("'1.50' 1.5 '1.50'", "'12345678901234567890.10' 2 '2'", "'9.00' 3 '1.50'");
		assertThat(query(main, "SELECT id FROM t AS OF 'HEAD' ORDER BY a")).containsExactly("1", "3", "2");
	}

	@Test
	void historyComparesRowsFromBeforeAndAfterWidening() throws SQLException {
		Connection main = retyped("NUMERIC(10,2)", "NUMERIC(30,2)");
		run(main, "UPDATE s SET p = 12345678901234567890.12 WHERE id = 1");
		assertThat(query(main, "SELECT p FROM dolt_history_s WHERE p > 50")).containsExactly("100.00", "100.00");
		assertThat(query(main, "SELECT p::text FROM dolt_history_s h ORDER BY h.p")).containsExactly("9.25", "9.25",
				"100.00", "100.00");
		assertThat(
				query(main, "SELECT jsonb_build_array(min(p), max(p), count(DISTINCT p), sum(p)) FROM dolt_history_s"))
			.containsExactly("[9.25, 100.00, 2, 218.50]");
		assertThat(query(main, "SELECT to_p - from_p FROM dolt_diff_s WHERE to_p > from_p"))
			.containsExactly("12345678901234567880.87");
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', value = { "NUMERIC(10,2)|NUMERIC(30,0)", "FLOAT8|NUMERIC(30,0)",
			"NUMERIC|NUMERIC(30,0)", "NUMERIC|NUMERIC(10,0)", "NUMERIC(30,2)|BIGINT" })
	void historyKeepsTheDigitsOfEachType(String before, String after) throws SQLException {
		Connection main = retyped(before, after);
		assertThat(query(main, "SELECT p FROM dolt_history_s WHERE p < 50 ORDER BY p")).containsExactly("9", "9.25");
		assertThat(query(main, "SELECT jsonb_build_array(from_p, to_p) FROM dolt_diff_s WHERE to_p <> from_p"))
			.containsExactly("[9.25, 9]");
		run(main, "ALTER TABLE s RENAME p TO q", "CALL dolt_commit('-Am', 'rename')");
		assertThat(query(main, "SELECT max(q) FROM dolt_history_s WHERE q < 50")).containsExactly("9.25");
	}

	@Test
	void readsTheMarkOfDecimalsInFormat4() throws Exception {
		Connection main = retyped("NUMERIC(30,2)", "BIGINT");
		try (Connection plain = DriverManager
			.getConnection(main.getMetaData().getURL().split("\\?")[0] + "?verbatim=true")) {
			run(plain, SqlParser.asStored("DROP VIEW dolt_history_s"),
					Files.readString(Path.of("src/test/resources/format-4-decimals.sql")));
		}
		assertThat(query(main, "SELECT p FROM dolt_history_s WHERE p < 50 ORDER BY p")).containsExactly("9", "9.25");
	}

	@Test
	void historyStillShowsAnEarlierText() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE s (id INT PRIMARY KEY, p TEXT)", "INSERT INTO s VALUES (1, 'none')",
				"CALL dolt_commit('-Am', 'text')", "ALTER TABLE s ALTER p TYPE INT USING 1",
				"CALL dolt_commit('-Am', 'int')", "ALTER TABLE s ALTER p TYPE NUMERIC",
				"CALL dolt_commit('-Am', 'wide')");
		assertThat(query(main, "SELECT p FROM dolt_history_s")).containsExactlyInAnyOrder("none", "1", "1");
	}

	@Test
	void twoSpellingsOfANewKeyMergeOnceOneIsDeleted() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE p (k NUMERIC PRIMARY KEY)", "CALL dolt_commit('-Am', 'table')",
				"CALL dolt_checkout('-b', 'other')", "INSERT INTO p VALUES (5.0)", "CALL dolt_commit('-Am', 'one')",
				"CALL dolt_checkout('main')", "INSERT INTO p VALUES (5.00)", "CALL dolt_commit('-Am', 'two')");
		assertThatThrownBy(() -> run(main, "CALL dolt_merge('other')")).hasMessageContainingAll("'5.0'", "'5.00'");
		run(main, "DELETE FROM p", "CALL dolt_commit('-Am', 'none')", "CALL dolt_merge('other')");
		assertThat(query(main, "SELECT k FROM p")).containsExactly("5.0");
	}

	private static Connection retyped(String before, String after) throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE s (id INT PRIMARY KEY, p " + before + ")", "INSERT INTO s VALUES (1, 9.25), (2, 100)",
				"CALL dolt_commit('-Am', 'before')", "ALTER TABLE s ALTER p TYPE " + after,
				"CALL dolt_commit('-Am', 'after')");
		return main;
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', textBlock = """
			UPDATE t SET n = 2 | UPDATE t SET n = 1.50 | 2
			UPDATE t SET n = 1.50 | UPDATE t SET n = 2 | 2
			UPDATE t SET n = 2.0 | UPDATE t SET n = 2.00 | 2.00
			UPDATE t SET n = 1.500 | SELECT 1 | 1.500
			DELETE FROM t | UPDATE t SET n = 1.50 | ''
			UPDATE t SET n = 1.50 | DELETE FROM t | ''
			""")
	void equalDecimalsDoNotConflict(String onBranch, String onMain, String merged) throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE t (id INT PRIMARY KEY, n NUMERIC)", "INSERT INTO t VALUES (1, 1.5)",
				"CALL dolt_commit('-Am', 'row')", "CALL dolt_checkout('-b', 'other')", onBranch,
				"CALL dolt_commit('-Am', 'other')", "CALL dolt_checkout('main')", onMain, "CALL dolt_merge('other')");
		assertThat(String.join("", query(main, "SELECT n FROM t"))).isEqualTo(merged);
	}

	@Test
	void mergedKeysGoByValue() throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE p (k NUMERIC PRIMARY KEY, u NUMERIC UNIQUE)",
				"CREATE TABLE c (id BIGINT PRIMARY KEY, k NUMERIC REFERENCES p)", "CALL dolt_commit('-Am', 'tables')",
				"CALL dolt_checkout('-b', 'other')", "INSERT INTO p VALUES (1.0, 5.0)",
				"INSERT INTO c VALUES (1, 1.00)", "CALL dolt_commit('-Am', 'one')", "CALL dolt_checkout('main')",
				"INSERT INTO p VALUES (2, 5.00)", "CALL dolt_commit('-Am', 'two')");
		assertThatThrownBy(() -> run(main, "CALL dolt_merge('other')")).isInstanceOf(SQLException.class)
			.hasMessageContaining("u = '5.00'");
		run(main, "UPDATE p SET u = 6", "CALL dolt_commit('-Am', 'apart')", "CALL dolt_merge('other')");
		assertThat(query(main, "SELECT u FROM p JOIN c USING (k)")).containsExactly("5.0");
	}

	@ParameterizedTest
	@ValueSource(strings = { "ALTER TABLE c ADD FOREIGN KEY (k) REFERENCES p",
			"ALTER TABLE c ADD other NUMERIC DEFAULT 1.50 REFERENCES p",
			"CREATE TABLE d (id BIGINT PRIMARY KEY, k NUMERIC REFERENCES p)" })
	void aNewForeignKeyRespellsCommittedRows(String sql) throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE p (k NUMERIC PRIMARY KEY)", "CREATE TABLE c (id BIGINT PRIMARY KEY, k NUMERIC)",
				"INSERT INTO p VALUES (1.50)", "INSERT INTO c VALUES (1, 1.500)", "CALL dolt_commit('-Am', 'rows')",
				"CALL dolt_branch('other')", sql);
		assertThat(query(main, "SELECT k FROM p AS OF 'HEAD'")).containsExactly("1.50");
		assertThat(query(main, "SELECT table_name FROM dolt_status")).contains("p");
		run(main, "CALL dolt_commit('-Am', 'key')");
		assertThat(query(main, "SELECT k FROM p")).containsExactly("1.5");
		assertThat(query(main, "SELECT k FROM p AS OF 'HEAD~1'")).containsExactly("1.50");
		run(main, "CALL dolt_checkout('other')", "INSERT INTO p VALUES (2)", "CALL dolt_commit('-Am', 'row')",
				"CALL dolt_merge('main')");
		assertThat(query(main, "SELECT k FROM p ORDER BY k")).containsExactly("1.5", "2");
	}

	@Test
	void aMergeRepeatsANarrowConversionAsItWas() throws SQLException {
		Connection main = node.connect();
		run(main, "CREATE TABLE t (id BIGINT PRIMARY KEY, a TEXT)", "CALL dolt_commit('-Am', 'text')",
				"CALL dolt_checkout('-b', 'narrow')",
				"ALTER TABLE t ALTER a TYPE " + WideDecimals.notWidened("NUMERIC(38,2)"),
				"CALL dolt_commit('-Am', 'convert')", "CALL dolt_checkout('main')",
				"INSERT INTO t VALUES (1, '12345678901234567890.12')", "CALL dolt_commit('-Am', 'long')");
		assertThatThrownBy(() -> run(main, "CALL dolt_merge('narrow')")).hasMessageContaining("15 digits");
		run(main, "UPDATE t SET a = '1.499'", "CALL dolt_commit('-Am', 'short')", "CALL dolt_merge('narrow')");
		assertThat(query(main, "/* verbatim */ SELECT quote(a) FROM t")).containsExactly("1.5");
	}

}
