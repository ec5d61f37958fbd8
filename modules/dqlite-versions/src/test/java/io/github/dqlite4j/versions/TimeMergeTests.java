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
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that a time keeps its meaning in branches and merges: it is either converted, or
 * its column stays without the mark.
 */
@Tag("slow")
class TimeMergeTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@ParameterizedTest
	@CsvSource({ "main, older", "older, main" })
	void mergeConvertsTheRowsOfTheOtherSide(String target, String source) throws SQLException {
		Connection connection = node.connect("?versions=true");
		run(connection, "/* verbatim */ CREATE TABLE t (id INT PRIMARY KEY, made TIMESTAMP(9))",
				"INSERT INTO t VALUES (1, '2024-06-01 12:00')", "CALL dolt_commit('-Am', 'older')",
				"CALL dolt_tag('v1')", "CALL dolt_branch('older')",
				"ALTER TABLE t ALTER made TYPE /* stored form */ TIMESTAMP(9) "
						+ "USING made AT TIME ZONE 'Europe/Berlin' AT TIME ZONE 'UTC'",
				"CALL dolt_commit('-Am', 'converted')", "CALL dolt_checkout('older')",
				"INSERT INTO t VALUES (2, '2024-06-02 12:00')", "ALTER TABLE t ADD later TIMESTAMP",
				"UPDATE t SET later = '2024-06-03 12:00'", "CREATE TABLE u (id INT PRIMARY KEY, made TIMESTAMP)",
				"CALL dolt_commit('-Am', 'more')", "CALL dolt_checkout('" + target + "')",
				"CALL dolt_merge('" + source + "')");
		assertThat(query(connection, "SELECT made::text || ' ' || later::text FROM t ORDER BY id"))
			.containsExactly("2024-06-01 10:00:00 2024-06-03 12:00:00", "2024-06-02 10:00:00 2024-06-03 12:00:00");
		assertThat(query(connection, "SELECT sql FROM sqlite_schema WHERE name IN ('t', 'u')").toString())
			.containsOnlyOnce("stored form")
			.contains("made /* stored form */");
		assertThat(query(connection, "SELECT made::text FROM t AS OF 'v1'")).containsExactly("2024-06-01 12:00:00");
		assertThatThrownBy(() -> run(connection, "INSERT INTO t (id, made) SELECT 9, made FROM t AS OF 'v1'"))
			.hasMessageContaining("could shift them");
	}

	@Test
	void tablesOfVersionsDoNotMakeADatabaseAnOlderOne() throws SQLException {
		Connection connection = node.connect("?versions=true");
		run(connection, "CREATE TABLE s (id INT PRIMARY KEY)", "CALL dolt_commit('-Am', 'first')",
				"CREATE TABLE t (id INT PRIMARY KEY, made TIMESTAMP)");
		assertThat(query(connection, "SELECT name FROM sqlite_schema WHERE sql LIKE '%stored form%'"))
			.containsExactly("t");
		run(connection, "INSERT INTO t SELECT 1, date FROM dolt_log LIMIT 1");
		assertThat(query(connection,
				"SELECT DISTINCT id FROM t, dolt_log WHERE abs(extract(epoch FROM made - date)) < 0.000002"))
			.containsExactly("1");
	}

}
