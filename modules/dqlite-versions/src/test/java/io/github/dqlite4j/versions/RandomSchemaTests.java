package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for random changes of table definitions between commits, some of them by a client
 * without support for versions.
 */
@Tag("slow")
class RandomSchemaTests {

	private static final int STEPS = 40;

	private static final Author AUTHOR = new Author("random", "");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Random random = new Random();

	private int names;

	@Test
	void earlierStatesCanBeReadAndRestored() {
		runHistories(3);
	}

	@Test
	void earlierStatesCanBeReadAndRestoredInMoreHistories() {
		runHistories(8);
	}

	private void runHistories(int count) {
		node.repeat(count, (random) -> {
			this.random = random;
			run(node.connect(), node.connect(""));
		});
	}

	private void run(Connection connection, Connection plain) throws SQLException {
		Versions versions = connection.unwrap(Versions.class);
		Map<String, Map<String, List<String>>> states = new LinkedHashMap<>();
		for (int i = 0; i < STEPS; i++) {
			switch (this.random.nextInt(8)) {
				case 0, 1 -> {
					versions.commit(AUTHOR, "edit");
					assertThat(versions.status()).isEmpty();
					states.put(versions.resolve("HEAD").hash(), tables(connection));
				}
				case 2 -> {
					if (!states.isEmpty()) {
						versions.commit(AUTHOR, "before");
						states.put(versions.resolve("HEAD").hash(), tables(connection));
						String target = pick(new ArrayList<>(states.keySet()));
						edit(connection, plain);
						versions.commit(AUTHOR, "lost");
						edit(connection, plain);
						versions.reset(target);
						dropNewTables(connection, versions);
						assertThat(tables(connection)).isEqualTo(states.get(target));
					}
				}
				default -> edit(connection, plain);
			}
		}
		for (Map.Entry<String, Map<String, List<String>>> state : states.entrySet()) {
			assertThat(past(connection, state.getKey(), state.getValue())).isEqualTo(state.getValue());
		}
		if (!states.isEmpty()) {
			String last = new ArrayList<>(states.keySet()).get(states.size() - 1);
			branch(versions, this.random.nextBoolean() ? last : pick(new ArrayList<>(states.keySet())), states);
		}
	}

	/**
	 * Check that a new branch has the state of its commit, and its own history
	 * afterwards.
	 */
	private void branch(Versions versions, String commit, Map<String, Map<String, List<String>>> states)
			throws SQLException {
		versions.createBranch("copy", commit);
		try (Connection copy = versions.connect("copy", null)) {
			assertThat(tables(copy)).isEqualTo(states.get(commit));
			assertThat(copy.unwrap(Versions.class).status()).isEmpty();
			for (int i = 0; i < 5; i++) {
				edit(copy, copy);
			}
			copy.unwrap(Versions.class).commit(AUTHOR, "copy");
			assertThat(past(copy, commit, states.get(commit))).isEqualTo(states.get(commit));
		}
	}

	/**
	 * Drop the tables that were never committed, because a reset keeps them.
	 */
	private static void dropNewTables(Connection connection, Versions versions) throws SQLException {
		for (TableStatus table : versions.status()) {
			assertThat(table.status()).isEqualTo("new table");
			TestNode.run(connection, "DROP TABLE " + table.table());
		}
	}

	private <T> T pick(List<T> values) {
		return values.get(this.random.nextInt(values.size()));
	}

	private static List<String> names(Connection connection) throws SQLException {
		return TestNode.query(connection,
				"SELECT name FROM sqlite_schema WHERE type = 'table' AND name GLOB 't[0-9]*'");
	}

	private static List<String> columns(Connection connection, String table) throws SQLException {
		// the connection notices changes of others when it reads the schema
		return TestNode.query(connection,
				"SELECT p.name FROM sqlite_schema s JOIN pragma_table_info(s.name) p WHERE s.name = '" + table + "'");
	}

	/**
	 * Return the rows of all tables, by their names and columns.
	 */
	private static Map<String, List<String>> tables(Connection connection) throws SQLException {
		Map<String, List<String>> tables = new TreeMap<>();
		for (String name : names(connection)) {
			String columns = String.join(",", columns(connection, name));
			tables.put(name + ":" + columns, rows(connection, name, columns, ""));
		}
		return tables;
	}

	private static Map<String, List<String>> past(Connection connection, String commit,
			Map<String, List<String>> expected) throws SQLException {
		Map<String, List<String>> tables = new TreeMap<>();
		for (String table : expected.keySet()) {
			String[] parts = table.split(":");
			tables.put(table, rows(connection, parts[0], parts[1], " AS OF '" + commit + "'"));
		}
		return tables;
	}

	private static List<String> rows(Connection connection, String table, String columns, String suffix)
			throws SQLException {
		String values = "quote(" + columns.replace(",", ")||'|'||quote(") + ")";
		return TestNode.query(connection, "SELECT " + values + " FROM " + table + suffix + " ORDER BY 1");
	}

	private void edit(Connection connection, Connection plain) throws SQLException {
		// notices changes of others before a rename
		names(plain);
		List<String> tables = names(connection);
		if (tables.isEmpty() || this.random.nextInt(12) == 0) {
			String table = (this.random.nextInt(3) == 0) ? "t0" : "t" + ++this.names;
			if (!tables.contains(table)) {
				execute(connection, "CREATE TABLE " + table + pick(List.of(" (id INTEGER PRIMARY KEY, a, b TEXT)",
						" (id TEXT PRIMARY KEY, a, b)", " (a, b)", " (x, y, a, PRIMARY KEY (y, x)) WITHOUT ROWID")));
			}
			return;
		}
		String table = pick(tables);
		List<String> columns = columns(connection, table);
		String column = pick(columns);
		// other clients only make changes that keep the history
		Connection either = this.random.nextBoolean() ? connection : plain;
		switch (this.random.nextInt(20)) {
			case 0 -> execute(either, "ALTER TABLE " + table + " ADD COLUMN c" + ++this.names);
			case 1 -> execute(either, "ALTER TABLE " + table + " ADD COLUMN c" + ++this.names + " INTEGER DEFAULT 7");
			case 2 -> execute(either, "ALTER TABLE " + table + " RENAME COLUMN " + column + " TO c" + ++this.names);
			case 3 -> execute(either, "ALTER TABLE " + table + " RENAME TO t" + ++this.names);
			case 4 -> execute(connection, "ALTER TABLE " + table + " DROP COLUMN " + column);
			case 5 -> execute(connection, "DROP TABLE " + table);
			case 6 -> execute(connection, "CREATE TABLE tmp AS SELECT * FROM " + table, "DROP TABLE " + table,
					"ALTER TABLE tmp RENAME TO " + table);
			case 7 -> execute(either, "CREATE INDEX i" + ++this.names + " ON " + table + " (" + column + ")");
			case 8, 9 -> execute(connection, "DELETE FROM " + table + " WHERE " + hasSomeValue(column));
			case 10, 11, 12 -> execute(either, "UPDATE OR REPLACE " + table + " SET " + column + " = "
					+ this.random.nextInt(4) + " WHERE " + hasSomeValue(pick(columns)));
			default -> {
				List<String> values = new ArrayList<>();
				columns.forEach((name) -> values.add(Integer.toString(this.random.nextInt(4))));
				execute(either, "INSERT OR REPLACE INTO " + table + " VALUES (" + String.join(", ", values) + ")");
			}
		}
	}

	private String hasSomeValue(String column) {
		return "CAST(" + column + " AS TEXT) = '" + this.random.nextInt(4) + "'";
	}

	/**
	 * Run statements. The engine may reject one of them, for example if it drops a column
	 * of a key.
	 */
	private static void execute(Connection connection, String... statements) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			for (String sql : statements) {
				statement.execute(sql);
			}
		}
		catch (SQLException ex) {
			assertThat(ex.getMessage()).containsAnyOf("PRIMARY KEY", "UNIQUE", "the last column", "after drop column",
					"needs it", "NOT NULL");
		}
	}

}
