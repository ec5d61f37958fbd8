package io.github.dqlite4j.versions;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests that a merge obeys what an INSERT obeys, and no more.
 */
class MergeConstraintTests {

	private static final String TABLE = "CREATE TABLE t (id INT PRIMARY KEY, name VARCHAR(5), n INT DEFAULT 1, p NUMERIC(4,2));";

	private static final String OLD_INDEX = SqlParser.verbatim("CREATE UNIQUE INDEX u ON t (lower(name))");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Connection diverge(String start, String onBranch, String onMain) throws SQLException {
		Connection main = node.connect("?versions=true");
		run(main, TABLE, start, "CALL dolt_commit('-Am', 'start')", "CALL dolt_branch('f')", onMain);
		run(node.connect("?branch=f"), onBranch, "CALL dolt_commit('-Am', 'work')");
		return main;
	}

	@ParameterizedTest
	@ValueSource(strings = { "(lower(name))", "(n, upper(name)) WHERE n > 0", "(lower(name::text) DESC)",
			"(lower(trim(name)))", "((name::citext))", "(p) NULLS NOT DISTINCT" })
	void uniqueKeyHolds(String key) throws SQLException {
		String insert = "INSERT INTO t (id, name) VALUES (1, 'Émile')";
		Connection main = diverge("CREATE UNIQUE INDEX u ON t " + key, insert,
				"INSERT INTO t (id, name) VALUES (2, 'émile')");
		assertIsRefusedUntilMended(main, insert);
	}

	@Test
	void olderUniqueKeyHolds() throws SQLException {
		String insert = "INSERT INTO t (id, name) VALUES (1, 'Émile')";
		assertIsRefusedUntilMended(diverge(OLD_INDEX, insert, "INSERT INTO t (id, name) VALUES (2, 'émile')"), insert);
	}

	private static void assertIsRefusedUntilMended(Connection main, String insert) throws SQLException {
		for (String sql : List.of(insert, "CALL dolt_merge('f')", "CALL dolt_cherry_pick('f', '--force')")) {
			assertThatThrownBy(() -> run(main, sql), sql).hasFieldOrPropertyWithValue("SQLState", "23505");
		}
		assertThat(main.unwrap(Versions.class).previewMerge("f").violations()).hasSize(2);
		run(main, "UPDATE t SET name = 'Zoë', p = 1", "CALL dolt_merge('f')");
		assertThat(query(main, "SELECT name FROM t ORDER BY id")).containsExactly("Émile", "Zoë");
	}

	@Test
	void pairThatWasThereBeforeStopsNoMerge() throws SQLException {
		Connection main = diverge(OLD_INDEX, "INSERT INTO t (id) VALUES (3)",
				SqlParser.verbatim("INSERT INTO t (id, name) VALUES (1, 'É'), (2, 'é')"));
		run(main, "CALL dolt_merge('f')");
		assertThat(query(main, "SELECT id FROM t")).hasSize(3);
	}

	@Test
	void valuesOfAResolverAreCheckedAndRounded() throws SQLException {
		Connection main = diverge("INSERT INTO t (id) VALUES (1)", "UPDATE t SET p = 1", "UPDATE t SET p = 2");
		assertThatThrownBy(() -> resolve(main, "name", "much too long"))
			.hasFieldOrPropertyWithValue("SQLState", "22001")
			.hasMessageContaining("t.name");
		assertThatThrownBy(() -> resolve(main, "n", 1L << 40)).hasFieldOrPropertyWithValue("SQLState", "22003");
		resolve(main, "p", new BigDecimal("1.505"));
		assertThat(query(main, "SELECT id FROM t WHERE p = 1.51")).containsExactly("1");
	}

	private static void resolve(Connection main, String column, Object value) throws SQLException {
		main.unwrap(Versions.class).merge("f", MergeOptions.DEFAULT.withResolver((conflict) -> Map.of(column, value)));
	}

	@Test
	void tableWithATriggerAndASequenceStopsNoMerge() throws SQLException {
		Connection main = diverge("""
				CREATE SEQUENCE s; CREATE TABLE bill (id BIGINT DEFAULT nextval('s')); CREATE TABLE a (id INT);
				CREATE TRIGGER noted AFTER INSERT ON bill BEGIN SELECT 1; END""", "ALTER TABLE a ADD x INT",
				"ALTER TABLE t ADD y INT");
		run(main, "CALL dolt_merge('f')");
		assertThat(query(main, "SELECT count(x + y) FROM a, t")).containsExactly("0");
	}

}
