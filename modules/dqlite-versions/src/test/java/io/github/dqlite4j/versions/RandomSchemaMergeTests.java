package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for repeated merges between two branches that both change rows and columns.
 */
@Tag("slow")
class RandomSchemaMergeTests {

	private static final int ROUNDS = 6;

	private static final Author AUTHOR = new Author("random", "");

	@RegisterExtension
	static final TestNode node = new TestNode();

	private Random random = new Random();

	private int columns;

	/**
	 * The original name of each renamed column.
	 */
	private final Map<String, String> renamed = new HashMap<>();

	@Test
	void rowsWithDifferentColumnsAreMerged() {
		runHistories(6);
	}

	private void runHistories(int count) {
		node.repeat(count, (random) -> {
			this.random = random;
			run();
		});
	}

	private void run() throws SQLException {
		this.renamed.clear();
		Connection main = node.connect();
		TestNode.run(main, "/* verbatim */ CREATE TABLE item (id INTEGER PRIMARY KEY, a, b, d)",
				"INSERT INTO item VALUES (1, 0, 0, 0), (2, 0, 0, 0), (3, 0, 0, 0), (4, 0, 0, 0)",
				"CALL dolt_commit('-Am', 'begin')", "CALL dolt_branch('branch')");
		Connection branch = node.connect("?branch=branch");
		Table base = read(main);
		for (int i = 0; i < ROUNDS; i++) {
			boolean forth = this.random.nextBoolean();
			Connection ours = forth ? main : branch;
			Connection theirs = forth ? branch : main;
			String column = redefine(ours, node.connect(""), main, "");
			redefine(theirs, node.connect(""), main, column);
			edit(ours);
			edit(theirs);
			Table own = read(ours);
			Table their = read(theirs);
			ours.unwrap(Versions.class).commit(AUTHOR, "ours");
			theirs.unwrap(Versions.class).commit(AUTHOR, "theirs");
			Table expected = Table.merge(base, own, their);
			try {
				ours.unwrap(Versions.class).merge(forth ? "branch" : "main", MergeOptions.DEFAULT);
				assertThat(read(ours)).isEqualTo(expected);
			}
			catch (MergeConflictException ex) {
				assertThat(expected).as(ex.getMessage()).isNull();
				assertThat(read(ours)).isEqualTo(own);
				ours.unwrap(Versions.class)
					.merge(forth ? "branch" : "main", MergeOptions.DEFAULT.withResolver(ConflictResolver.THEIRS));
			}
			// both branches are equal now, and the next merge starts from this state
			theirs.unwrap(Versions.class).merge(forth ? "main" : "branch", MergeOptions.DEFAULT);
			base = read(ours);
			assertThat(read(theirs)).isEqualTo(base);
		}
	}

	/**
	 * Add, drop or rename a column.
	 * @param other the original name of the column that the other side has changed
	 * @return the original name of the changed column, or an empty string
	 */
	private String redefine(Connection connection, Connection plain, Connection main, String other)
			throws SQLException {
		List<String> present = columns(connection);
		int kind = this.random.nextInt(5);
		String column = present.get((kind == 0) ? 0 : 1 + this.random.nextInt(present.size() - 1));
		String original = this.renamed.getOrDefault(column, column);
		if (kind == 1) {
			TestNode.run(connection, "ALTER TABLE item ADD COLUMN c" + ++this.columns);
		}
		if (kind == 1 || kind == 4 || original.equals(other) || kind == 2 && present.size() < 4) {
			return "";
		}
		if (kind == 2) {
			TestNode.run(connection, "ALTER TABLE item DROP COLUMN " + column);
		}
		else {
			String name = "c" + ++this.columns;
			this.renamed.put(name, original);
			TestNode.run((connection == main && this.random.nextBoolean()) ? plain : connection,
					"ALTER TABLE item RENAME COLUMN " + column + " TO " + name);
		}
		return original;
	}

	private void edit(Connection connection) throws SQLException {
		List<String> present = columns(connection);
		String key = present.get(0);
		for (int i = 0; i < 2; i++) {
			String column = present.get(1 + this.random.nextInt(present.size() - 1));
			int id = 1 + this.random.nextInt(7);
			int value = this.random.nextInt(3);
			TestNode.run(connection, switch (this.random.nextInt(6)) {
				case 0 -> "DELETE FROM item WHERE " + key + " = " + id;
				case 1, 2 ->
					"INSERT OR IGNORE INTO item (" + key + ", " + column + ") VALUES (" + id + ", " + value + ")";
				default -> "UPDATE item SET " + column + " = " + value + " WHERE " + key + " = " + id;
			});
		}
	}

	/**
	 * Return the columns, the key first.
	 */
	private static List<String> columns(Connection connection) throws SQLException {
		return TestNode.query(connection, "SELECT name FROM pragma_table_info('item') ORDER BY cid");
	}

	private Table read(Connection connection) throws SQLException {
		Map<String, String> names = new HashMap<>();
		columns(connection).forEach((name) -> names.put(name, this.renamed.getOrDefault(name, name)));
		Map<Integer, Map<String, Object>> rows = new TreeMap<>();
		try (Statement statement = connection.createStatement();
				ResultSet results = statement.executeQuery("SELECT * FROM item")) {
			while (results.next()) {
				Map<String, Object> row = new HashMap<>();
				for (Map.Entry<String, String> column : names.entrySet()) {
					row.put(column.getValue(), results.getObject(column.getKey()));
				}
				rows.put(results.getInt(1), row);
			}
		}
		return new Table(new HashSet<>(names.values()), rows);
	}

	/**
	 * The columns and rows of the table. Renamed columns have their original names.
	 */
	private record Table(Set<String> columns, Map<Integer, Map<String, Object>> rows) {

		static @Nullable Table merge(Table base, Table ours, Table theirs) {
			Set<String> columns = new HashSet<>(ours.columns);
			columns.addAll(theirs.columns);
			columns.removeIf((column) -> base.columns.contains(column)
					&& !(ours.columns.contains(column) && theirs.columns.contains(column)));
			Set<String> shared = new HashSet<>(base.columns);
			shared.retainAll(columns);
			Map<Integer, Map<String, Object>> merged = new TreeMap<>();
			Set<Integer> ids = new HashSet<>(ours.rows.keySet());
			ids.addAll(theirs.rows.keySet());
			for (int id : ids) {
				Map<String, Object> before = base.rows.get(id);
				Map<String, Object> own = ours.rows.get(id);
				Map<String, Object> their = theirs.rows.get(id);
				if (own == null || their == null) {
					Map<String, Object> only = (own != null) ? own : their;
					if (before == null) {
						merged.put(id, row(columns, only));
					}
					else if (shared.stream()
						.anyMatch((column) -> !Objects.equals(before.get(column), only.get(column)))) {
						return null;
					}
					continue;
				}
				Map<String, Object> row = new HashMap<>();
				for (String column : columns) {
					Object one = own.get(column);
					Object other = their.get(column);
					Object former = (before != null) ? before.get(column) : null;
					if (!ours.columns.contains(column) || !theirs.columns.contains(column)) {
						row.put(column, ours.columns.contains(column) ? one : other);
					}
					else if (Objects.equals(one, other) || before != null && Objects.equals(other, former)) {
						row.put(column, one);
					}
					else if (before != null && Objects.equals(one, former)) {
						row.put(column, other);
					}
					else {
						return null;
					}
				}
				merged.put(id, row);
			}
			return new Table(columns, merged);
		}

		private static Map<String, Object> row(Set<String> columns, Map<String, Object> values) {
			Map<String, Object> row = new HashMap<>();
			columns.forEach((column) -> row.put(column, values.get(column)));
			return row;
		}

	}

}
