package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the history of tables that the driver rebuilds or empties.
 */
class RebuiltTableTests {

	private static final String[] CHILD = { "CREATE TABLE c (t_id INT REFERENCES t ON DELETE CASCADE, n INT)",
			"INSERT INTO c VALUES (1, 5), (2, 6)" };

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Tag("slow")
	@ParameterizedTest
	@ValueSource(strings = { "ALTER TABLE t ALTER a TYPE TEXT USING a * 10",
			"ALTER TABLE t ADD u UUID DEFAULT gen_random_uuid()", "ALTER TABLE t ADD x INT UNIQUE",
			"ALTER TABLE t CHANGE b title VARCHAR(9) FIRST", "ALTER TABLE t ADD FOREIGN KEY (a) REFERENCES t, DROP b",
			"ALTER TABLE c ADD PRIMARY KEY (n)", "ALTER TABLE c RENAME t_id TO parent", "TRUNCATE t CASCADE",
			"DROP TABLE t CASCADE; CREATE TABLE t (z INT)" })
	void everyCommitKeepsItsRows(String change) throws SQLException {
		Shop shop = Shop.create(node, CHILD);
		shop.commit("UPDATE t SET b = 'second' WHERE id = 2");
		List<List<String>> second = content(shop, "");
		shop.commit(change);
		List<List<String>> third = content(shop, "");
		shop.commit("DELETE FROM c; DELETE FROM t; INSERT INTO t DEFAULT VALUES");
		assertThat(content(shop, " AS OF 'HEAD~1'")).isEqualTo(third);
		assertThat(content(shop, " AS OF 'HEAD~2'")).isEqualTo(second);
		assertThat(content(shop, " AS OF 'HEAD~3'")).containsExactly(List.of("1 1 one", "2 2 two"),
				List.of("1 5", "2 6"));
		shop.run("CALL dolt_reset('--hard', 'HEAD~2')");
		assertThat(content(shop, "")).isEqualTo(second);
	}

	private static List<List<String>> content(Shop shop, String when) throws SQLException {
		return List.of(shop.query("SELECT * FROM t" + when + " ORDER BY 1"),
				shop.query("SELECT * FROM c" + when + " ORDER BY 1"));
	}

	@Test
	void aConnectionWithoutVersionsChangesNoValues() throws SQLException {
		Shop shop = Shop.create(node, CHILD);
		Connection plain = node.connect("");
		assertThatExceptionOfType(SQLException.class)
			.isThrownBy(() -> TestNode.run(plain, "ALTER TABLE t ALTER a TYPE INT USING a * 10"))
			.withMessageContaining("versions=true");
		TestNode.run(plain, "ALTER TABLE t ADD CHECK (a > 0)", "TRUNCATE t CASCADE");
		shop.run("CALL dolt_reset('--hard')");
		assertThat(content(shop, "")).containsExactly(List.of("1 1 one", "2 2 two"), List.of("1 5", "2 6"));
	}

	@Test
	void aChangeInsideABlockKeepsTheHistory() throws SQLException {
		everyCommitKeepsItsRows("DO $$ BEGIN BEGIN ALTER TABLE t DROP b; ALTER TABLE t ADD a INT; "
				+ "EXCEPTION WHEN duplicate_column THEN NULL; END; ALTER TABLE t ALTER a TYPE TEXT USING a * 10; END $$");
	}

}
