package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Predicate;

import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.storage.CommitLog;
import io.github.dqlite4j.versions.internal.storage.MergedTable;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * The state of a commit in the database of a branch: that of a point, and the stored
 * changes of the merged commits that follow it, if any.
 *
 * @param repository the branch
 * @param point the number of the point
 * @param path the hashes of the merged commits, in order
 */
record State(Repository repository, long point, List<String> path) {

	/**
	 * Return the state of a commit, or {@code null} if a branch does not have it.
	 */
	static @Nullable State of(Repository repository, String hash) throws SQLException {
		Long point = repository.log().point(hash);
		if (point != null) {
			return new State(repository, point, List.of());
		}
		Long base = repository.merged().base(hash);
		return (base != null) ? new State(repository, base, repository.merged().path(hash)) : null;
	}

	static State require(Repository repository, String hash) throws SQLException {
		State state = of(repository, hash);
		if (state == null) {
			throw CommitLog.noState(hash);
		}
		return state;
	}

	/**
	 * Read the changes of each merged commit, by table.
	 */
	List<Map<String, MergedTable>> changes() throws SQLException {
		List<Map<String, MergedTable>> changes = new ArrayList<>();
		for (String hash : this.path) {
			changes.add(this.repository.merged().changes(hash));
		}
		return changes;
	}

	/**
	 * Return the difference of each merged commit.
	 */
	List<Difference> steps() throws SQLException {
		List<Difference> steps = new ArrayList<>();
		List<Collection<@Nullable Object>> renamed = new RenamedColumns(this.repository.database()).all();
		Set<SchemaObject> before = this.repository.history().schema(this.point);
		for (Map<String, MergedTable> commit : changes()) {
			Set<SchemaObject> after = schemaAfter(before, commit);
			Map<String, RowChanges> rows = new LinkedHashMap<>();
			commit.forEach((name, table) -> {
				if (!table.before().isEmpty() || !table.after().isEmpty()) {
					rows.put(name, table.changes());
				}
			});
			steps.add(new Difference(before, after, after != before, rows, renamed));
			before = after;
		}
		return steps;
	}

	/**
	 * Return the definitions.
	 * @param commits the {@link #changes()}
	 */
	Set<SchemaObject> schema(List<Map<String, MergedTable>> commits) throws SQLException {
		Set<SchemaObject> schema = this.repository.history().schema(this.point);
		for (Map<String, MergedTable> commit : commits) {
			schema = schemaAfter(schema, commit);
		}
		return schema;
	}

	/**
	 * Return the definitions after a merged commit, which are the same set unless it has
	 * changed one.
	 */
	static Set<SchemaObject> schemaAfter(Set<SchemaObject> before, Map<String, MergedTable> commit) {
		if (commit.values().stream().noneMatch(MergedTable::redefined)) {
			return before;
		}
		Set<SchemaObject> after = new LinkedHashSet<>(before);
		after.removeIf((object) -> commit.containsKey(object.table()));
		commit.values().forEach((table) -> after.addAll(table.definitions()));
		return after;
	}

	/**
	 * Return the difference between this state and another one.
	 */
	Difference to(State other, Predicate<String> tables) throws SQLException {
		int shared = 0;
		while (shared < Math.min(this.path.size(), other.path.size())
				&& this.path.get(shared).equals(other.path.get(shared))) {
			shared++;
		}
		List<Difference> parts = new ArrayList<>();
		if (shared < this.path.size()) {
			steps().stream().skip(shared).forEach((step) -> parts.add(0, step.inverse()));
		}
		if (shared == 0) {
			parts.add(Difference.between(this.repository, this.point, other.repository, other.point, tables));
		}
		if (shared < other.path.size()) {
			other.steps().stream().skip(shared).forEach(parts::add);
		}
		if (parts.isEmpty()) {
			Difference last = steps().get(shared - 1);
			return new Difference(last.after(), last.after(), false, new LinkedHashMap<>(), last.renamed());
		}
		Difference difference = parts.get(0);
		for (Difference next : parts.subList(1, parts.size())) {
			difference = difference.followedBy(next, new RenamedColumns(other.repository.database()));
		}
		return difference;
	}

}
