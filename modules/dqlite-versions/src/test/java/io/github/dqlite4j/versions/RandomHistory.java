package io.github.dqlite4j.versions;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.HashMap;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Random;
import java.util.Set;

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

	RandomHistory(Random random, Connector connector, Connection main) {
		this.random = random;
		this.connector = connector;
		this.branches.put("main", main);
	}

	void run() throws SQLException {
		Connection main = connection("main");
		TestNode.run(main, "CREATE TABLE item (id INTEGER PRIMARY KEY, code TEXT UNIQUE, a, b)",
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
				default -> edit(connection(branch));
			}
		}
		for (String branch : this.branches.keySet()) {
			compareEarlierStates(branch);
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
		this.snapshots.put(head(branch), state);
		this.parents.put(head(branch), List.of(parents));
	}

	private String head(String branch) throws SQLException {
		return versions(connection(branch)).resolve("HEAD").hash();
	}

	private void createBranch(String source) throws SQLException {
		if (this.branches.size() < 4) {
			String name = "b" + this.branches.size();
			versions(connection(source)).createBranch(name, "HEAD");
			this.branches.put(name, this.connector.connect(name));
			assertThat(Snapshot.read(connection(name), "")).isEqualTo(this.snapshots.get(head(source)));
		}
	}

	private void reset(String branch) throws SQLException {
		List<Commit> log = versions(connection(branch)).log();
		String target = this.random.nextBoolean() ? log.get(0).hash()
				: pick(log.stream().filter((commit) -> !commit.parents().isEmpty()).toList()).hash();
		try {
			versions(connection(branch)).reset(target);
		}
		catch (SQLException ex) {
			// this branch never had the state
			assertThat(ex.getMessage()).contains("is not available");
			return;
		}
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
				this.snapshots.put(parent, before);
				this.parents.putIfAbsent(parent, List.of(own));
				record(ours, Snapshot.read(connection(ours), " AS OF 'HEAD'"), parent, their);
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
