package io.github.dqlite4j.versions.internal.storage;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;

import io.github.dqlite4j.versions.TestNode;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link HistoryPruner}.
 */
@Tag("slow")
class HistoryPrunerTests {

	private static final String COMMIT = "CALL dolt_commit('-Am', 'changed', '--allow-empty')";

	private static final String BLAME = """
			SELECT id::text, "commit" FROM dolt_blame_item UNION ALL SELECT x || y, "commit" FROM dolt_blame_pair ORDER BY 1""";

	@RegisterExtension
	static final TestNode node = new TestNode();

	/**
	 * Each portion has a new pruner, as it would after a failure.
	 */
	@Test
	void eachPortionLeavesTheRemainingStatesAndTheBlameAsTheyWere() {
		node.repeat(3, (random) -> {
			Connection connection = node.connect();
			createHistory(connection, random);
			Repository repository = Repository.open(new Database(node.connect("")));
			long target = repository.log().lastPoint() - random.nextInt(3);
			Map<String, List<String>> states = states(connection);
			List<String> blame = query(connection, BLAME);
			int portions = 0;
			for (boolean done = false; !done; portions++) {
				done = new HistoryPruner(repository).deletePortion(target, 1 + random.nextInt(6));
				assertThat(states).containsAllEntriesOf(states(connection));
				assertThat(query(connection, BLAME)).isEqualTo(blame);
			}
			assertThat(portions).isGreaterThan(3);
			assertThat(query(connection, "SELECT min(gen) FROM vc_point")).containsExactly(Long.toString(target));
			for (int history = 1; history <= 4; history++) {
				assertThat(query(connection,
						"""
								SELECT 1 FROM vc_h_%1$s WHERE vc_gen <= %2$s
								UNION ALL SELECT 2 FROM vc_m_%1$s WHERE vc_run NOT IN (SELECT run FROM vc_merged WHERE base >= %2$s)
								UNION ALL SELECT 3 FROM vc_origin WHERE gen <= %2$s GROUP BY history, key HAVING count(*) > 1"""
							.formatted(history, target)))
					.isEmpty();
			}
		});
	}

	private static void createHistory(Connection connection, Random random) throws SQLException {
		run(connection, "CREATE TABLE item (id INTEGER PRIMARY KEY, v)", "CREATE TABLE keyless (v)",
				"CREATE TABLE pair (x TEXT COLLATE NOCASE, y INTEGER, v, PRIMARY KEY (x, y))",
				"CREATE TABLE dropped (id INTEGER PRIMARY KEY)", "INSERT INTO dropped VALUES (1), (2), (3)");
		change(connection, random);
		run(connection, "DROP TABLE dropped", "INSERT INTO keyless VALUES (1), (1), (2)", COMMIT);
		for (int step = 0; step < 7; step++) {
			change(connection, random);
			switch (random.nextInt(6)) {
				case 0 -> run(connection, "CALL dolt_reset('--hard', 'HEAD~1')");
				case 1 -> run(connection, "ALTER TABLE item ADD COLUMN w INTEGER DEFAULT 1", COMMIT,
						"ALTER TABLE item DROP COLUMN w", COMMIT);
				case 2, 3 -> {
					run(connection, "CALL dolt_branch('b" + step + "')");
					try (Connection branch = node.connect("?branch=b" + step)) {
						for (int i = 0; i < 3; i++) {
							change(branch, random);
						}
					}
					if (random.nextBoolean()) {
						change(connection, random);
					}
					run(connection, "CALL dolt_merge('b" + step + "', '--theirs')",
							"CALL dolt_branch('-D', 'b" + step + "')");
				}
				default -> run(connection, "UPDATE keyless SET v = v + 1", COMMIT);
			}
		}
		run(connection, "UPDATE pair SET x = upper(x) WHERE y < 2", COMMIT);
	}

	private static void change(Connection connection, Random random) throws SQLException {
		for (int i = random.nextInt(5); i >= 0; i--) {
			run(connection, "REPLACE INTO item VALUES (%s, %s)".formatted(random.nextInt(20), random.nextInt()),
					"REPLACE INTO pair VALUES ('%s', %s, %s)".formatted(random.nextBoolean() ? "a" : "b",
							random.nextInt(8), random.nextInt()));
		}
		run(connection, "DELETE FROM item WHERE id = " + random.nextInt(20), COMMIT);
	}

	private static Map<String, List<String>> states(Connection connection) throws SQLException {
		Map<String, List<String>> states = new HashMap<>();
		for (String hash : query(connection, """
				SELECT hash FROM vc_point JOIN vc_commit USING (hash) WHERE parent IS NOT NULL
				UNION SELECT hash FROM vc_merged""")) {
			List<String> rows = new ArrayList<>();
			for (String table : List.of("item", "pair", "keyless")) {
				rows.addAll(query(connection, "SELECT * FROM " + table + " AS OF '" + hash + "'"));
			}
			states.put(hash, rows.stream().sorted().toList());
		}
		return states;
	}

}
