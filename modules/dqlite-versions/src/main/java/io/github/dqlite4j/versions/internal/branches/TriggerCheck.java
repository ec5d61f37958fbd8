package io.github.dqlite4j.versions.internal.branches;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.internal.merging.Difference;
import io.github.dqlite4j.versions.internal.merging.Guard;
import io.github.dqlite4j.versions.internal.merging.GuardedReplay;
import io.github.dqlite4j.versions.internal.merging.PendingMerge.Operation;
import io.github.dqlite4j.versions.internal.merging.Sides;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import io.github.dqlite4j.versions.internal.storage.Staging;

/**
 * Lets the triggers that raise errors check a merge, revert or cherry-pick. It is created
 * when the rows that were uncommitted before have been committed.
 * <p>
 * A trigger counts if the branch has it before and after the operation. It sees only the
 * sum of the other side's writes, and might refuse that although it has allowed each: a
 * draft that was sent and then paid. So it is <em>trusted</em> with a change that it has
 * already seen on the other side, if the tables that it reads have not changed here.
 */
final class TriggerCheck {

	private final Repository ours;

	private final Difference theirs;

	private final Sides sides;

	private final long start;

	/**
	 * The guards of the tables that may change, as they are before the operation.
	 */
	private final List<Guard> guards = new ArrayList<>();

	private final List<Guard> trusted = new ArrayList<>();

	TriggerCheck(Repository ours, Incoming incoming, Sides sides, Operation operation) throws SQLException {
		this.ours = ours;
		this.theirs = incoming.difference();
		this.sides = sides;
		this.start = ours.log().lastPoint();
		Set<SchemaObject> before = ours.history().schema(this.start);
		this.guards.addAll(guardsAmong(before));
		// nobody has made the changes of a revert
		if (this.guards.isEmpty() || operation == Operation.REVERT) {
			return;
		}
		Map<String, String> relations = relations();
		Map<Set<String>, Boolean> unchanged = new HashMap<>();
		for (Guard guard : this.guards) {
			if (guard.isAmong(this.theirs.before()) && guard.isAmong(this.theirs.after())) {
				Set<String> read = guard.reads(relations);
				if (!unchanged.containsKey(read)) {
					unchanged.put(read, read.isEmpty()
							|| History.tables(before).keySet().containsAll(read) && haveRowsOfBase(read, incoming));
				}
				if (unchanged.getOrDefault(read, false)) {
					this.trusted.add(guard);
				}
			}
		}
		if (ours.log().head().hash().equals(incoming.base())) {
			this.guards.removeAll(this.trusted);
		}
	}

	private List<Guard> guardsAmong(Set<SchemaObject> definitions) {
		Set<String> tables = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		History.tables(definitions).keySet().stream().filter(this.theirs::affects).forEach(tables::add);
		return definitions.stream()
			.filter((object) -> tables.contains(object.table()))
			.flatMap((object) -> Stream.ofNullable(Guard.of(object)))
			.toList();
	}

	private Map<String, String> relations() throws SQLException {
		Map<String, String> relations = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		this.ours.database()
			.forEach((row) -> relations.put(row.getString(1), row.getString(2)),
					"SELECT name, iif(type = 'view', sql, '') FROM sqlite_schema WHERE type IN ('table', 'view')");
		return relations;
	}

	private boolean haveRowsOfBase(Set<String> tables, Incoming incoming) throws SQLException {
		return this.ours.tables(Staging.KNOWN).stream().noneMatch(tables::contains)
				&& incoming.sinceBase(this.ours.log().head().hash(), tables)
					.rows()
					.values()
					.stream()
					.allMatch((changes) -> changes.rows().isEmpty());
	}

	/**
	 * Reject the operation if a trigger forbids one of its changes.
	 * @param uncommitted the tables in which it has left changes uncommitted
	 */
	void require(Set<String> uncommitted) throws SQLException {
		if (!this.guards.isEmpty()) {
			WorkingStates.rolledBack(this.ours.database(), () -> {
				if (!uncommitted.isEmpty()) {
					this.ours.commit(List.copyOf(uncommitted), Set.of(), Draft.of(new Author("dqlite", ""), "Check"));
				}
				replay(this.ours.log().lastPoint()).run();
				return true;
			});
		}
	}

	private GuardedReplay replay(long end) throws SQLException {
		Set<SchemaObject> after = this.ours.history().schema(end);
		List<Guard> present = alike(guardsAmong(after), this.guards);
		Set<Guard> trusted = Set.copyOf(alike(present, this.trusted));
		Map<String, String> relations = relations();
		Set<String> read = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		present.forEach((guard) -> read.addAll(guard.reads(relations)));
		GuardedReplay replay = new GuardedReplay(this.ours.database(), this.theirs, this.sides);
		Map<String, RowChanges> made = this.ours.history()
			.changes(this.start, end, (table) -> read.contains(table) || !on(table, present).isEmpty());
		for (RowChanges changes : made.values()) {
			// a table with a new key has no rows in common with its former state
			if (changes.hasKey()) {
				replay.add(changes, on(changes.table(), present), trusted, read.contains(changes.table()));
			}
		}
		return replay;
	}

	/**
	 * Return those of some guards that were among others, perhaps with another text.
	 */
	private static List<Guard> alike(List<Guard> guards, List<Guard> earlier) {
		Set<SchemaObject> triggers = earlier.stream().map(Guard::trigger).collect(Collectors.toSet());
		return guards.stream().filter((guard) -> guard.isAmong(triggers)).toList();
	}

	private static List<Guard> on(String table, List<Guard> guards) {
		return guards.stream().filter((guard) -> guard.trigger().table().equalsIgnoreCase(table)).toList();
	}

}
