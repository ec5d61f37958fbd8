package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.branches.TakenRows.Taken;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.merging.Merge;
import io.github.dqlite4j.versions.internal.merging.Sides;
import io.github.dqlite4j.versions.internal.storage.AlterationLog;
import io.github.dqlite4j.versions.internal.storage.CommitGraph;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MergedCommits;
import io.github.dqlite4j.versions.internal.storage.MergedTable;
import io.github.dqlite4j.versions.internal.storage.Origins;
import io.github.dqlite4j.versions.internal.storage.Parts;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.TableShape;
import org.jspecify.annotations.Nullable;

/**
 * Keeps the history of the rows that a branch takes over: the commits that they were made
 * in, and the commit that each comes from. All of it happens in the open transaction.
 *
 * @param ours the branch that has taken them over
 * @param states finds the states of other branches
 */
record MergedHistory(Repository ours, States states) {

	/**
	 * Keep the history after the commit of a merge.
	 * @param merged the commit that was merged
	 * @param missing the commits that have entered the log with it
	 * @param difference the changes that were merged
	 */
	void afterMerge(String merged, Set<String> missing, Difference difference) throws SQLException {
		Map<String, Map<String, MergedTable>> kept = keep(missing);
		State source = this.states.find(merged);
		if (source != null) {
			attribute(this.ours.log().lastPoint(), source, difference, lineFrom(merged, kept), List.of());
		}
	}

	/**
	 * Return the changes of a commit and its first parents, newest first, as far as they
	 * are at hand.
	 */
	private Map<String, Map<String, MergedTable>> lineFrom(String head, Map<String, Map<String, MergedTable>> kept)
			throws SQLException {
		Map<String, String> parents = this.ours.log().firstParents(kept.keySet());
		Map<String, Map<String, MergedTable>> line = new LinkedHashMap<>();
		for (String hash = head; hash != null && kept.containsKey(hash); hash = parents.get(hash)) {
			line.put(hash, kept.get(hash));
		}
		return line;
	}

	/**
	 * Keep the history after the commit of a merge whose rows were applied earlier.
	 */
	static void afterLateCommit(Branches branches, Repository ours, Commit merge) throws SQLException {
		CommitGraph graph = ours.log().graph();
		String merged = merge.parents().get(1);
		Set<String> missing = graph.ancestors(merged);
		missing.removeAll(graph.ancestors(merge.parents().get(0)));
		try (States states = new States(branches, ours)) {
			if (states.find(merged) != null) {
				new MergedHistory(ours, states).afterMerge(merged, missing,
						Incoming.since(states, graph, graph.bases(merge.parents().get(0), merged), merged)
							.difference());
			}
		}
	}

	/**
	 * Let the main branch store the commits of a branch that it has merged in format 1.
	 */
	static void keepBeforeDeleting(Branches branches, String name) throws SQLException {
		Set<String> commits = new HashSet<>(branches.read(Versions.MAIN, (main) -> main.log().mergedInFormat1()));
		commits.retainAll(branches.read(name,
				(other) -> commits.isEmpty() ? Set.<String>of() : other.log().graph().points().keySet()));
		if (!commits.isEmpty()) {
			new BranchChanges(branches, Versions.MAIN).change((main) -> {
				try (States states = new States(branches, main)) {
					return new MergedHistory(main, states).keep(commits);
				}
			});
		}
	}

	/**
	 * Let the rows of a cherry-pick keep their origins, unless its commit already names
	 * their author.
	 * @param picked the picked commit
	 * @param difference its changes
	 */
	void afterPick(String picked, Difference difference) throws SQLException {
		State source = this.states.find(picked);
		Commit original = (source != null) ? source.repository().log().find(picked) : null;
		if (source != null && original != null
				&& (original.parents().size() > 1 || !original.author().equals(this.ours.log().head().author()))) {
			attribute(this.ours.log().lastPoint(), source, difference, Map.of(), List.of());
		}
	}

	/**
	 * Keep the history after a fast-forward. A step that repeats one commit needs
	 * nothing.
	 * @param steps the changes by the commits of the last points, in order
	 * @param missing the commits that have entered the log
	 */
	void afterFastForward(Map<String, Difference> steps, Set<String> missing) throws SQLException {
		CommitLog log = this.ours.log();
		Set<String> skipped = new HashSet<>(missing);
		Map<String, Long> points = new LinkedHashMap<>();
		long point = log.lastPoint() - steps.size();
		for (String hash : steps.keySet()) {
			points.put(hash, ++point);
			if (Long.valueOf(point).equals(log.pointAfterParent(hash)) && log.firstPoint(hash) == point
					&& !this.ours.merged().contains(hash)) {
				skipped.remove(hash);
			}
		}
		Collection<Map<String, MergedTable>> kept = keep(skipped).values();
		for (Map.Entry<String, Long> step : points.entrySet()) {
			State source = this.states.find(step.getKey());
			boolean jump = skipped.contains(step.getKey());
			if (source != null && (jump || mayHaveOrigins(source, step.getKey()))) {
				attribute(step.getValue(), source, Objects.requireNonNull(steps.get(step.getKey())), Map.of(),
						jump ? kept : List.of());
			}
		}
	}

	private static boolean mayHaveOrigins(State state, String hash) throws SQLException {
		Long point = state.repository().log().pointAfterParent(hash);
		return point == null || new Origins(state.repository().database()).existAt(point);
	}

	/**
	 * Store commits of the log, as far as a branch has their states.
	 * @return the changes of each
	 */
	Map<String, Map<String, MergedTable>> keep(Set<String> commits) throws SQLException {
		Map<String, Map<String, MergedTable>> kept = new LinkedHashMap<>();
		if (commits.isEmpty()) {
			return kept;
		}
		MergedCommits merged = this.ours.merged();
		MergedCommits.Views views = merged.views();
		for (Map.Entry<String, String> commit : this.ours.log().firstParents(commits).entrySet()) {
			String hash = commit.getKey();
			if (merged.contains(hash)) {
				kept.put(hash, merged.changes(hash));
				continue;
			}
			State state = this.states.find(hash);
			Map<String, MergedTable> changes = (state != null) ? changes(state.repository(), hash, commit.getValue())
					: null;
			if (state != null && changes != null) {
				merged.add(hash, commit.getValue(), changes.values(), views);
				for (MergedTable table : changes.values()) {
					addCommits(state, table.origins().values());
				}
				kept.put(hash, changes);
			}
		}
		merged.show(commits);
		return kept;
	}

	private static @Nullable Map<String, MergedTable> changes(Repository source, String hash, String parent)
			throws SQLException {
		Long made = source.log().pointAfterParent(hash);
		if (source.merged().contains(hash)) {
			return source.merged().changes(hash);
		}
		Long from = (made != null) ? Long.valueOf(made - 1) : source.log().point(parent);
		if (from == null) {
			return null;
		}
		long to = (made != null) ? made : source.log().requirePoint(hash);
		Difference difference = Difference.between(source, from, source, to, History.ALL_TABLES);
		Set<String> names = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		Stream.concat(difference.after().stream(), difference.before().stream())
			.filter((object) -> difference.redefined()
					&& difference.before().contains(object) != difference.after().contains(object))
			.forEach((object) -> names.add(object.table()));
		names.addAll(difference.rows().keySet());
		boolean origins = new Origins(source.database()).existAt(to);
		Map<String, MergedTable> changes = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		for (String name : names) {
			MergedTable table = source.history().change(name, from, to, difference.rows().get(name));
			if (origins) {
				LastChanges last = new LastChanges(new State(source, to, List.of()), name, Map.of());
				for (List<Taken> some : Parts.of(TakenRows.remaining(table.changes()))) {
					Map<List<@Nullable Object>, String> found = last.of(TakenRows.byKey(some));
					found.values().removeIf(hash::equals);
					table.origins().putAll(found);
				}
			}
			changes.put(name, table);
		}
		return changes;
	}

	/**
	 * Store the origins of the rows that a point has taken over. A row with a value that
	 * the other branch does not have is the work of whoever has resolved its conflict.
	 * @param line the last commits of the source, which save asking it
	 * @param passed further commits whose rows get their origins, even if they have
	 * changed them back
	 */
	private void attribute(long point, State source, Difference difference, Map<String, Map<String, MergedTable>> line,
			Collection<Map<String, MergedTable>> passed) throws SQLException {
		Map<String, RowChanges> applied = this.ours.history().changes(point - 1, point, History.ALL_TABLES);
		for (SchemaObject table : this.ours.history().tables(point).values()) {
			List<Iterable<Taken>> taken = new ArrayList<>();
			RowChanges own = applied.get(table.name());
			RowChanges offered = difference.rows().get(table.name());
			if (own != null && offered != null) {
				taken.add(TakenRows.match(own, offered));
			}
			for (Map<String, MergedTable> commit : passed) {
				MergedTable changed = commit.get(table.name());
				if (changed != null && changed.changes().hasKey()
						&& !changed.changes().key().contains(TableShape.ROWID)) {
					taken.add(TakenRows.remaining(changed.changes()));
				}
			}
			if (!taken.isEmpty() && table.history() > 0) {
				LastChanges last = new LastChanges(source, table.name(), line);
				for (Iterable<Taken> rows : taken) {
					attribute(table, point, source, last, rows);
				}
			}
		}
	}

	/**
	 * Store the origins of some rows. One that has an origin at the point keeps it.
	 */
	private void attribute(SchemaObject table, long point, State source, LastChanges last, Iterable<Taken> rows)
			throws SQLException {
		for (List<Taken> some : Parts.of(rows)) {
			Map<List<@Nullable Object>, String> origins = last.of(TakenRows.byKey(some));
			String hash = source.path().isEmpty() ? source.repository().log().hashAt(source.point())
					: source.path().get(source.path().size() - 1);
			List<String> hashes = some.stream().map((row) -> origins.getOrDefault(row.key(), hash)).toList();
			addCommits(source, hashes);
			new Origins(this.ours.database()).add(table, point, some.stream().map(Taken::row).toList(), hashes);
		}
	}

	/**
	 * Add the commits that origins name. Picked ones are not in the log.
	 */
	private void addCommits(State source, Collection<String> hashes) throws SQLException {
		if (source.repository() != this.ours && !hashes.isEmpty()) {
			this.ours.log().addAll(source.repository().log(), hashes.stream().collect(Collectors.toSet()));
		}
	}

	/**
	 * Reset a branch to a commit. To reach a merged one, it goes back to the base and
	 * applies the stored changes.
	 */
	static void reset(Repository repository, String hash) throws SQLException {
		State state = State.require(repository, hash);
		repository.reset(repository.log().hashAt(state.point()));
		if (state.path().isEmpty()) {
			return;
		}
		List<Difference> steps = state.steps();
		for (int i = 0; i < steps.size(); i++) {
			State next = new State(repository, state.point(), state.path().subList(0, i + 1));
			AlterationLog log = repository.alterations();
			Merge.follow(repository, steps.get(i), Sides.following((table) -> MergedRows.read(next, table),
					log.between(repository.log().head().hash(), log, state.path().get(i))));
			repository.log().addPoint(state.path().get(i), Instant.now());
			restoreOrigins(repository, state.path().get(i));
		}
		repository.log().markLivePoints();
	}

	private static void restoreOrigins(Repository repository, String hash) throws SQLException {
		long point = repository.log().lastPoint();
		for (MergedTable table : repository.merged().changes(hash).values()) {
			SchemaObject object = table.origins().isEmpty() ? null
					: repository.history().tables(point).get(table.changes().table());
			if (object != null) {
				for (List<Taken> some : Parts.of(TakenRows.remaining(table.changes()))) {
					some.removeIf((row) -> !table.origins().containsKey(row.key()));
					new Origins(repository.database()).add(object, point, some.stream().map(Taken::row).toList(),
							some.stream().map((row) -> table.origins().get(row.key())).toList());
				}
			}
		}
	}

}
