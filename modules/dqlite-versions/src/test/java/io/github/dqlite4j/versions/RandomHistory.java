package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A random history. The rows and the parents of each commit are recorded to compare them
 * with the results.
 */
final class RandomHistory {

	private static final int STEPS = 40;

	private static final List<String> VALUES = List.of("NULL", "1", "2", "'1'", "''", "'x'", "'X'", "1.5", "X'31'",
			"'it''s'", "-9223372036854775808");

	private final Random random;

	private final Connector connector;

	private final Map<String, Connection> branches = new LinkedHashMap<>();

	private final Map<String, Snapshot> snapshots = new HashMap<>();

	private final Map<String, List<String>> parents = new HashMap<>();

	/**
	 * For each commit, the commits on which each row may be blamed.
	 */
	private final Map<String, Map<String, Set<String>>> origins = new HashMap<>();

	private int created;

	RandomHistory(Random random, Connector connector, Connection main) {
		this.random = random;
		this.connector = connector;
		this.branches.put("main", main);
	}

	void run() throws SQLException {
		Connection main = connection("main");
		TestNode.run(main, "/* verbatim */ CREATE TABLE item (id INTEGER PRIMARY KEY, code TEXT UNIQUE, a, b)",
				"CREATE TABLE pair (x TEXT, y, v, PRIMARY KEY (x, y)) WITHOUT ROWID");
		edit(main);
		commit("main");
		for (int i = 0; i < STEPS; i++) {
			String branch = pick(List.copyOf(this.branches.keySet()));
			switch (this.random.nextInt(16)) {
				case 0, 1, 2 -> commit(branch);
				case 3 -> createBranch(branch);
				case 4, 5, 6 -> merge(branch, pick(List.copyOf(this.branches.keySet())));
				case 7 -> reset(branch);
				case 8 -> revert(branch);
				case 9 -> deleteBranch(branch);
				default -> edit(connection(branch));
			}
		}
		for (String branch : List.copyOf(this.branches.keySet())) {
			commit(branch);
			compareAuthors(branch);
		}
		for (String branch : List.copyOf(this.branches.keySet())) {
			if (this.random.nextBoolean()) {
				deleteBranch(branch);
			}
		}
		for (String branch : this.branches.keySet()) {
			compareEarlierStates(branch);
			compareViews(branch);
		}
	}

	private Connection connection(String branch) {
		return Objects.requireNonNull(this.branches.get(branch));
	}

	private static Versions versions(Connection connection) throws SQLException {
		return connection.unwrap(Versions.class);
	}

	private <T> T pick(List<T> values) {
		return values.get(this.random.nextInt(values.size()));
	}

	private void edit(Connection connection) throws SQLException {
		try (Statement statement = connection.createStatement()) {
			for (int i = 0; i < 4; i++) {
				try {
					statement.execute(change());
				}
				catch (SQLException ex) {
					// a constraint was violated, and nothing was changed
					assertThat(ex.getSQLState()).startsWith("23");
				}
			}
		}
	}

	private String change() {
		int id = this.random.nextInt(8);
		int other = this.random.nextInt(8);
		String code = pick(List.of("NULL", "'p'", "'q'", "'r'", "'s'"));
		String value = pick(VALUES);
		String x = pick(List.of("'k'", "'l'", "'K'"));
		return switch (this.random.nextInt(14)) {
			case 0, 1 -> "INSERT INTO item VALUES (%d, %s, %s, 0)".formatted(id, code, value);
			case 2 -> "INSERT OR REPLACE INTO item VALUES (%d, %s, %s, 0)".formatted(id, code, value);
			case 3 -> "INSERT OR IGNORE INTO item VALUES (%d, %s, %s, 0)".formatted(id, code, value);
			case 4 -> "INSERT INTO item VALUES (%d, %s, %s, 0) ON CONFLICT DO UPDATE SET b = excluded.a".formatted(id,
					code, value);
			case 5 -> "UPDATE item SET a = %s WHERE id = %d".formatted(value, id);
			case 6 -> "UPDATE item SET b = %s WHERE id > %d".formatted(value, id);
			case 7 -> "UPDATE item SET id = %d WHERE id = %d".formatted(other, id);
			case 8 -> "UPDATE OR REPLACE item SET id = %d, code = %s WHERE id = %d".formatted(other, code, id);
			case 9 -> "DELETE FROM item WHERE id = " + id;
			case 10 -> "INSERT OR REPLACE INTO pair VALUES (%s, %d, %s)".formatted(x, id % 3, value);
			case 11 -> "UPDATE OR REPLACE pair SET y = %d, v = %s WHERE y = %d".formatted(other % 3, value, id % 3);
			case 12 -> "DELETE FROM pair WHERE x = " + x;
			default -> "INSERT INTO item (code, a) VALUES (%s, %s)".formatted(code, value);
		};
	}

	private void commit(String branch) throws SQLException {
		Connection connection = connection(branch);
		Snapshot present = Snapshot.read(connection, "");
		String head = head(branch);
		boolean changed = !present.equals(this.snapshots.get(head));
		assertThat(versions(connection).status().isEmpty()).isEqualTo(!changed);
		assertThat(versions(connection).commit(new Author("random", ""), "edit").isPresent()).isEqualTo(changed);
		if (changed) {
			record(branch, present, head);
		}
		assertThat(versions(connection).status()).isEmpty();
	}

	private void record(String branch, Snapshot state, String... parents) throws SQLException {
		remember(head(branch), state, List.of(parents));
	}

	/**
	 * Remember a commit. A row comes from the first parent that has it. Otherwise, it
	 * comes from the commit itself, or from the merged branch.
	 */
	private void remember(String commit, Snapshot state, List<String> parents) {
		Snapshot before = this.snapshots.getOrDefault(parents.get(0), new Snapshot(Map.of()));
		Map<String, Set<String>> origins = new HashMap<>();
		state.rows().forEach((key, row) -> {
			String parent = row.equals(before.rows().get(key)) ? parents.get(0)
					: (parents.size() > 1) ? parents.get(1) : null;
			origins.put(key, new HashSet<>((parent != null) ? this.origins.get(parent).get(key) : Set.of(commit)));
		});
		this.origins.put(commit, origins);
		this.snapshots.put(commit, state);
		this.parents.put(commit, parents);
	}

	/**
	 * After a fast-forward, a row that has stayed the same may keep its origin.
	 */
	private void keepOrigins(String own, String their) {
		Set<String> missing = ancestors(their);
		missing.removeAll(ancestors(own));
		for (String commit : missing) {
			this.origins.get(commit).forEach((key, origins) -> {
				if (snapshot(commit).rows().get(key).equals(snapshot(own).rows().get(key))) {
					origins.addAll(this.origins.get(own).get(key));
				}
			});
		}
	}

	private void compareAuthors(String branch) throws SQLException {
		Map<String, Set<String>> expected = this.origins.get(head(branch));
		List<String> blamed = TestNode.query(connection(branch), """
				SELECT 'item ' || quote(id) || '|' || "commit" FROM dolt_blame_item
				UNION ALL SELECT 'pair ' || quote(x) || ' ' || quote(y) || '|' || "commit" FROM dolt_blame_pair""");
		assertThat(blamed).hasSameSizeAs(expected.keySet());
		for (String row : blamed) {
			String[] cells = row.split("\\|");
			assertThat(cells[1]).as("The origin of %s on %s", cells[0], branch).isIn(expected.get(cells[0]));
		}
	}

	/**
	 * Compare the rows and the changes that the views show for each commit of the log.
	 */
	private void compareViews(String branch) throws SQLException {
		List<String> rows = new ArrayList<>();
		List<String> changes = new ArrayList<>();
		for (Commit commit : versions(connection(branch)).log()) {
			if (!commit.parents().isEmpty()) {
				Map<String, List<String>> after = snapshot(commit.hash()).table("item");
				Map<String, List<String>> before = this.snapshots
					.getOrDefault(commit.parents().get(0), new Snapshot(Map.of()))
					.table("item");
				after.forEach((key, row) -> rows.add(commit.hash() + " " + key + " " + String.join(" ", row)));
				Stream.concat(before.keySet().stream(), after.keySet().stream())
					.distinct()
					.filter((key) -> !Objects.equals(before.get(key), after.get(key)))
					.forEach((key) -> changes
						.add(commit.hash() + " " + key + " " + before.containsKey(key) + " " + after.containsKey(key)));
			}
		}
		assertThat(TestNode.query(connection(branch),
				"SELECT commit_hash, 'item', id, quote(code), quote(a), quote(b) FROM dolt_history_item"))
			.containsExactlyInAnyOrderElementsOf(rows);
		assertThat(TestNode.query(connection(branch), """
				SELECT to_commit, 'item', id, iif(from_id IS NULL, 'false', 'true'), iif(to_id IS NULL, 'false', 'true')
				FROM dolt_diff_item""")).containsExactlyInAnyOrderElementsOf(changes);
	}

	private void deleteBranch(String branch) throws SQLException {
		if (!branch.equals("main")) {
			this.branches.remove(branch).close();
			versions(connection("main")).deleteBranch(branch);
		}
	}

	private String head(String branch) throws SQLException {
		return versions(connection(branch)).resolve("HEAD").hash();
	}

	private void createBranch(String source) throws SQLException {
		if (this.branches.size() < 4) {
			String name = "b" + ++this.created;
			versions(connection(source)).createBranch(name, "HEAD");
			this.branches.put(name, this.connector.connect(name));
			assertThat(Snapshot.read(connection(name), "")).isEqualTo(this.snapshots.get(head(source)));
		}
	}

	private void reset(String branch) throws SQLException {
		List<Commit> log = versions(connection(branch)).log();
		String target = this.random.nextBoolean() ? log.get(0).hash()
				: pick(log.stream().filter((commit) -> !commit.parents().isEmpty()).toList()).hash();
		versions(connection(branch)).reset(target);
		compareAuthors(branch);
		assertThat(head(branch)).isEqualTo(target);
		assertThat(Snapshot.read(connection(branch), "")).isEqualTo(this.snapshots.get(target));
	}

	private void revert(String branch) throws SQLException {
		commit(branch);
		Commit commit = versions(connection(branch)).resolve("HEAD");
		Snapshot before = this.snapshots.get(commit.parents().get(0));
		if (before != null && !before.equals(this.snapshots.get(commit.hash()))) {
			versions(connection(branch)).revert(new Author("random", ""), "HEAD");
			record(branch, before, commit.hash());
			assertThat(Snapshot.read(connection(branch), "")).isEqualTo(before);
		}
	}

	/**
	 * Merge two branches. Uncommitted changes are committed first, but only in the tables
	 * that the other branch has changed.
	 */
	private void merge(String ours, String theirs) throws SQLException {
		if (this.random.nextBoolean()) {
			commit(ours);
		}
		String own = head(ours);
		String their = head(theirs);
		Snapshot present = Snapshot.read(connection(ours), "");
		Snapshot base = base(own, their);
		Snapshot expected = (base != null) ? Snapshot.merge(base, present, snapshot(their)) : null;
		try {
			MergeResult result = versions(connection(ours)).merge(theirs, MergeOptions.DEFAULT);
			Snapshot merged = Snapshot.read(connection(ours), "");
			if (base != null) {
				assertThat(merged).isEqualTo(expected);
			}
			if (result.kind() == MergeResult.Kind.MERGED) {
				String parent = result.head().parents().get(0);
				Snapshot before = Snapshot.read(connection(ours), " AS OF '" + parent + "'");
				if (base != null) {
					assertThat(before).isEqualTo(snapshot(own).with(present, base, snapshot(their)));
				}
				assertThat(parent.equals(own)).isEqualTo(before.equals(snapshot(own)));
				if (!parent.equals(own)) {
					remember(parent, before, List.of(own));
				}
				record(ours, Snapshot.read(connection(ours), " AS OF 'HEAD'"), parent, their);
			}
			else if (result.kind() == MergeResult.Kind.FAST_FORWARD) {
				keepOrigins(own, their);
			}
		}
		catch (SQLException ex) {
			assertThat(ex.getSQLState()).startsWith("23");
			assertThat(expected == null || !expected.isValid()).as("conflict: " + ex.getMessage()).isTrue();
			assertThat(head(ours)).isEqualTo(own);
			assertThat(Snapshot.read(connection(ours), "")).isEqualTo(present);
		}
		assertThat(versions(connection(ours)).status().isEmpty())
			.isEqualTo(Snapshot.read(connection(ours), "").equals(snapshot(head(ours))));
	}

	/**
	 * Return the state that a merge starts from: the merge base, or the merge of several
	 * ones.
	 * @return the state, or {@code null} if several merge bases have a conflict
	 */
	private @Nullable Snapshot base(String own, String their) {
		List<String> bases = List.copyOf(bases(own, their));
		Snapshot merged = snapshot(bases.get(0));
		for (String base : bases.subList(1, bases.size())) {
			Set<String> shared = bases(bases.get(0), base);
			merged = (merged != null && shared.size() == 1)
					? Snapshot.merge(snapshot(shared.iterator().next()), merged, snapshot(base)) : null;
		}
		return merged;
	}

	private Set<String> bases(String own, String their) {
		Set<String> shared = ancestors(own);
		shared.retainAll(ancestors(their));
		Set<String> bases = new HashSet<>(shared);
		shared.forEach((commit) -> bases.removeAll(this.parents.getOrDefault(commit, List.of())));
		return bases;
	}

	private Snapshot snapshot(String commit) {
		return Objects.requireNonNull(this.snapshots.get(commit));
	}

	private Set<String> ancestors(String commit) {
		Set<String> found = new HashSet<>(Set.of(commit));
		this.parents.getOrDefault(commit, List.of()).forEach((parent) -> found.addAll(ancestors(parent)));
		return found;
	}

	private void compareEarlierStates(String branch) throws SQLException {
		for (Commit commit : versions(connection(branch)).log()) {
			Snapshot expected = this.snapshots.get(commit.hash());
			if (expected != null) {
				assertThat(Snapshot.read(connection(branch), " AS OF '" + commit.hash() + "'")).isEqualTo(expected);
			}
		}
	}

	/**
	 * Connects to a branch.
	 */
	@FunctionalInterface
	interface Connector {

		Connection connect(String branch) throws SQLException;

	}

}
