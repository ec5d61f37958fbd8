package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.TableDiff;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import org.jspecify.annotations.Nullable;

/**
 * Compares states and lines of commits. It changes nothing.
 *
 * @param present the current branch, as the connection sees it
 * @param branch its name
 * @param branches all branches
 */
public record Review(Repository present, String branch, Branches branches) {

	private Commit resolve(String ref) throws SQLException {
		return new References(this.present, this.branch, this.branches).resolve(ref);
	}

	/**
	 * Compare two commits, {@code STAGED} or {@code WORKING}.
	 */
	public Comparison compare(String from, String to) throws SQLException {
		Side before = side(from);
		Side after = side(to);
		if (before.commit() != null && after.commit() != null) {
			try (States states = new States(this.branches, this.present)) {
				return new Comparison(before, after, states.difference(before.hash(), after.hash()));
			}
		}
		return new Comparison(before, after,
				new WorkingStates(this.present, this.branch, this.branches).difference(before.hash(), after.hash()));
	}

	private Side side(String ref) throws SQLException {
		String state = ref.toUpperCase(Locale.ROOT);
		boolean uncommitted = ref.equals(WorkingStates.WORKING) || WorkingStates.isState(state)
				&& new References(this.present, this.branch, this.branches).find(ref) == null;
		return uncommitted ? new Side(state, null) : new Side(ref, resolve(ref));
	}

	/**
	 * Compare the ends of {@code a..b}, or the merge base and the end of {@code a...b}.
	 */
	public Comparison compare(String range) throws SQLException {
		Range parsed = Range.parse(range);
		if (parsed == null) {
			throw new SQLException(
					"'" + range + "' is not a range: use main...branch for the changes of a branch "
							+ "since the merge base, or a..b for the difference of two commits",
					SqlState.INVALID_PARAMETER_VALUE);
		}
		if (!parsed.sinceBase()) {
			return compare(parsed.from(), parsed.to());
		}
		Side after = side(parsed.to());
		String end = (after.commit() != null) ? after.hash() : resolve("HEAD").hash();
		CommitGraph graph = graph();
		Set<String> bases = graph.bases(resolve(parsed.from()).hash(), end);
		if (bases.isEmpty()) {
			throw new SQLException(parsed.from() + " and " + parsed.to() + " have no common commit",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		String base = bases.iterator().next();
		if (after.commit() == null) {
			return compare(base, parsed.to());
		}
		try (States states = new States(this.branches, this.present)) {
			return new Comparison(side(base), after, Incoming.since(states, graph, bases, end).difference());
		}
	}

	/**
	 * Return a query for {@code dolt_diff_…} of a table, if it lacks this view because
	 * its definition is not committed.
	 */
	public Optional<String> missingDiffView(String table) throws SQLException {
		boolean missing = this.present.database().exists("""
				SELECT 1 WHERE NOT EXISTS (SELECT 1 FROM sqlite_schema WHERE name = 'dolt_diff_' || ?1 COLLATE NOCASE)
				AND EXISTS (SELECT 1 FROM vc_live WHERE type = 'table' AND name = ?1 COLLATE NOCASE)""", table);
		return missing ? Optional.of(new WorkingStates(this.present, this.branch, this.branches).diffView(table))
				: Optional.empty();
	}

	/**
	 * Return the commits of all branches, with those of an open transaction.
	 */
	private CommitGraph graph() throws SQLException {
		return this.present.log().graph().with(this.branches.graph());
	}

	/**
	 * Return commits, newest first, as {@code git log} selects them.
	 * @param revisions references to commits whose history is included, the same with
	 * {@code ^} before them to exclude it, or ranges
	 */
	public List<Commit> log(List<String> revisions) throws SQLException {
		CommitGraph graph = graph();
		Set<String> included = new HashSet<>();
		Set<String> excluded = new HashSet<>();
		for (String revision : revisions) {
			Range range = revision.startsWith("^") ? null : Range.parse(revision);
			if (revision.startsWith("^")) {
				excluded.addAll(graph.ancestors(resolve(revision.substring(1)).hash()));
			}
			else if (range == null) {
				included.addAll(graph.ancestors(resolve(revision).hash()));
			}
			else {
				Set<String> left = graph.ancestors(resolve(range.from()).hash());
				Set<String> right = graph.ancestors(resolve(range.to()).hash());
				included.addAll(left);
				included.addAll(right);
				left.stream().filter((hash) -> !range.sinceBase() || right.contains(hash)).forEach(excluded::add);
			}
		}
		included.removeAll(excluded);
		Map<Commit, Long> heights = new HashMap<>(this.present.log().heights(included));
		if (heights.size() < included.size()) {
			this.branches.readAll((other) -> other.log().heights(included)).values().forEach(heights::putAll);
		}
		Comparator<Map.Entry<Commit, Long>> oldestFirst = Map.Entry.<Commit, Long>comparingByValue()
			.thenComparing((commit) -> commit.getKey().date());
		return heights.entrySet().stream().sorted(oldestFirst.reversed()).map(Map.Entry::getKey).toList();
	}

	/**
	 * Two references with dots between them. One that is left out is {@code HEAD}.
	 */
	private record Range(String from, String to, boolean sinceBase) {

		static @Nullable Range parse(String text) {
			int dots = text.indexOf("..");
			if (dots < 0) {
				return null;
			}
			boolean three = text.startsWith("...", dots);
			String from = text.substring(0, dots);
			String to = text.substring(dots + (three ? 3 : 2));
			return new Range(from.isEmpty() ? "HEAD" : from, to.isEmpty() ? "HEAD" : to, three);
		}

	}

	/**
	 * One of the compared states.
	 *
	 * @param name the reference to it
	 * @param commit its commit, or {@code null} for {@code STAGED} and {@code WORKING}
	 */
	public record Side(String name, @Nullable Commit commit) {

		String hash() {
			return (this.commit != null) ? this.commit.hash() : this.name;
		}

	}

	/**
	 * The result of a comparison.
	 *
	 * @param from the first state
	 * @param to the second state
	 * @param difference what differs
	 */
	public record Comparison(Side from, Side to, Difference difference) {

		/**
		 * Return the rows that differ, grouped by table.
		 */
		public List<RowChange> rows() {
			return this.difference.changes();
		}

		/**
		 * Return the tables that differ, ordered by name.
		 */
		public List<TableDiff> tables() {
			Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
			this.difference.after().forEach((object) -> names.add(object.table()));
			this.difference.before().forEach((object) -> names.add(object.table()));
			List<TableDiff> tables = new ArrayList<>();
			for (String name : names) {
				Set<String> before = Difference.definitions(this.difference.before(), name);
				Set<String> after = Difference.definitions(this.difference.after(), name);
				RowChanges rows = this.difference.rows().get(name);
				boolean data = rows != null && !rows.rows().isEmpty();
				if (data || !before.equals(after)) {
					String type = before.isEmpty() ? "added" : after.isEmpty() ? "dropped" : "modified";
					tables.add(new TableDiff(name, type, data, !before.equals(after)));
				}
			}
			return tables;
		}

	}

}
