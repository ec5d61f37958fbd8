package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.versions.TestNode.query;
import static io.github.dqlite4j.versions.TestNode.run;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.catchThrowable;

/**
 * Compares the verdicts on foreign keys with {@code PRAGMA foreign_key_check}. Each
 * operation leads to a state that the test has seen before, in which the pragma has told
 * the violations. All rows are written without foreign keys, so that some are there from
 * the start.
 */
@Tag("slow")
class RandomForeignKeyTests {

	private static final List<String> TYPES = List.of("INTEGER", "TEXT", "TEXT COLLATE NOCASE", "TEXT COLLATE RTRIM",
			"REAL", "NUMERIC", "BLOB");

	private static final List<String> VALUES = List.of("1", "2", "'1'", "'01'", "1.0", "'a'", "'A'", "'a '", "x'61'");

	private static final List<String> CHILDREN = List.of("child", "bare", "keyless", "ignored", "parent");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private int accepted;

	private int refused;

	@Test
	void refusesWhatThePragmaFindsNew() {
		node.repeat(40, this::compare);
		assertThat(this.accepted).isPositive();
		assertThat(this.refused).isPositive();
	}

	private void compare(Random random) throws SQLException {
		Connection main = node.connect("?versions=true&abortOnError=false");
		run(main, "PRAGMA foreign_keys = OFF", "CALL dolt_commit('--allow-empty', '-m', 'Begin')",
				"INSERT INTO dolt_ignore VALUES ('ignored', 1)");
		create(main, random);
		for (int i = 0; i < 30; i++) {
			write(main, random, (i < 10) ? "parent" : any(random, CHILDREN));
		}
		run(main, "CALL dolt_commit('-Am', 'Start')");
		for (int round = 0; round < 4; round++) {
			Map<String, Long> first = violations(main);
			run(main, "CALL dolt_branch('b" + round + "')");
			int operation = random.nextInt(6);
			if (operation < 3) {
				change(main, random);
				if (operation > 0) {
					run(main, "CALL dolt_commit('--allow-empty', '-Am', 'Change')");
				}
				check(main, List.of("dolt_reset('--hard')", "dolt_reset('--hard', 'HEAD~1')", "dolt_revert('HEAD')")
					.get(operation), first);
			}
			else {
				Connection branch = node.connect("?branch=b" + round);
				run(branch, "PRAGMA foreign_keys = OFF");
				long seed = random.nextLong();
				change(branch, new Random(seed));
				run(branch, "CALL dolt_commit('--allow-empty', '-Am', 'Change')");
				run(main, "BEGIN");
				change(main, new Random(seed));
				Map<String, Long> merged = violations(main);
				run(main, "ROLLBACK");
				check(main, List.of("dolt_merge(", "dolt_merge('--no-ff', '--no-commit', ", "dolt_cherry_pick(")
					.get(operation - 3) + "'b" + round + "')", merged);
			}
			run(main, "CALL dolt_commit('--allow-empty', '-Am', 'Round')");
		}
	}

	private static void create(Connection connection, Random random) throws SQLException {
		String a = any(random, TYPES);
		String b = any(random, TYPES);
		int kind = random.nextInt(6);
		String keys = List
			.of("PRIMARY KEY (id)", "PRIMARY KEY (id), UNIQUE (a)", "PRIMARY KEY (id), UNIQUE (b, a)",
					"g " + a + " AS (a) UNIQUE, PRIMARY KEY (id)", "UNIQUE (id), PRIMARY KEY (a)",
					"UNIQUE (id), PRIMARY KEY (a, b)")
			.get(kind);
		String reference = "FOREIGN KEY " + List
			.of("(x) REFERENCES parent", "(x) REFERENCES Parent (A)", "(x, y) REFERENCES parent (a, b)",
					"(x) REFERENCES parent (g)", "(x) REFERENCES parent", "(x, y) REFERENCES parent")
			.get(kind);
		for (String table : CHILDREN) {
			String columns = "x " + (random.nextBoolean() ? a : any(random, TYPES)) + ", y "
					+ (random.nextBoolean() ? b : any(random, TYPES)) + ", ";
			run(connection, SqlParser.asStored("CREATE TABLE " + table + " (id INTEGER, " + columns + switch (table) {
				case "parent" -> "a " + a + ", b " + b + ", " + keys + ((kind < 4) ? ", " + reference : "") + ")";
				case "bare" -> "PRIMARY KEY (id), " + reference + ") WITHOUT ROWID";
				case "keyless" -> reference + ")";
				default -> "PRIMARY KEY (id), FOREIGN KEY (y) REFERENCES parent (id), " + reference + ")";
			}));
			if (random.nextBoolean()) {
				run(connection, SqlParser.asStored("CREATE INDEX by_" + table + " ON " + table + " (x, y)"));
			}
		}
	}

	/**
	 * A merge gives the rows of a table without a key other row IDs, so they stay.
	 */
	private static void change(Connection connection, Random random) throws SQLException {
		for (int i = random.nextInt(3); i >= 0; i--) {
			write(connection, random, any(random, List.of("parent", "parent", "parent", "child", "bare")));
		}
	}

	private static void write(Connection connection, Random random, String table) throws SQLException {
		int id = 1 + random.nextInt(6);
		String x = (random.nextInt(4) == 0) ? "NULL" : any(random, VALUES);
		String values = id + ", " + x + ", " + any(random, VALUES)
				+ (table.equals("parent") ? ", " + any(random, VALUES) + ", " + any(random, VALUES) : "");
		String sql = (random.nextInt(4) == 0) ? "DELETE FROM " + table + " WHERE id = " + id
				: "INSERT OR REPLACE INTO " + table + " VALUES (" + values + ")";
		try {
			run(connection, SqlParser.asStored(sql));
		}
		catch (SQLException ex) {
			// a key that is the row ID only takes numbers
			assertThat(ex.getMessage()).contains("mismatch");
		}
	}

	private void check(Connection main, String call, Map<String, Long> afterwards) throws SQLException {
		Map<String, Long> before = violations(main);
		TreeSet<String> added = new TreeSet<>(afterwards.keySet());
		added.removeIf((reference) -> afterwards.getOrDefault(reference, 0L) <= before.getOrDefault(reference, 0L));
		Throwable failure = catchThrowable(() -> run(main, "CALL " + call));
		if (failure != null && String.valueOf(failure.getMessage()).contains("UNIQUE constraint failed: parent.g")) {
			// rows can't exchange the values of a unique generated column
			return;
		}
		if (added.isEmpty()) {
			if (failure != null) {
				assertThat(failure).as(call).hasMessageStartingWith("Nothing to commit");
			}
			assertThat(violations(main)).as(call).isEqualTo(afterwards);
			this.accepted++;
		}
		else {
			assertThat(failure).as("%s adds %s", call, added)
				.hasMessageContaining(
						"others refer to: " + added.stream().limit(10).collect(Collectors.joining(", ")) + ". Correct");
			this.refused++;
		}
	}

	private static Map<String, Long> violations(Connection connection) throws SQLException {
		List<String> rows = query(connection, SqlParser.asStored(
				"SELECT \"table\" || coalesce(' ' || rowid, '') || ' refers to ' || parent FROM pragma_foreign_key_check"));
		return rows.stream().collect(Collectors.groupingBy((row) -> row, TreeMap::new, Collectors.counting()));
	}

	private static String any(Random random, List<String> choices) {
		return choices.get(random.nextInt(choices.size()));
	}

}
