package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests branches of which one has created a collation.
 */
@Tag("slow")
class CollationMergeTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@ParameterizedTest
	@CsvSource({ "main, sorted", "sorted, main" })
	void mergeBringsTheCollationWithItsColumns(String ours, String theirs) throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, "CREATE TABLE t (id BIGINT PRIMARY KEY, a TEXT)", "CALL dolt_commit('-Am', 'table')",
				"CALL dolt_checkout('-b', 'sorted')", "CREATE COLLATION german (provider = icu, locale = 'de')",
				"ALTER TABLE t ADD b TEXT COLLATE german DEFAULT 'b'",
				"ALTER TABLE t ALTER a TYPE VARCHAR(9) COLLATE german", "CREATE INDEX i ON t (b COLLATE german)",
				"CALL dolt_commit('-Am', 'collation')", "CALL dolt_checkout('main')", "INSERT INTO t VALUES (1, 'a')",
				"CALL dolt_commit('-Am', 'row')", "CALL dolt_checkout('" + ours + "')",
				"CALL dolt_merge('" + theirs + "')", "ALTER TABLE t ADD c TEXT COLLATE german DEFAULT 'c'");
		assertThat(query(main, "SELECT a || b || c FROM t")).containsExactly("abc");
	}

}
