package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.routines.DoBlock;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.Versions;
import io.github.dqlite4j.versions.internal.merging.MigrationTrace.Hit;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.TableShape;

/**
 * Finds the changes of one side that matter to a script which only one side has. It makes
 * no difference whether the other side has never run the script, or has undone it.
 *
 * @param database the database of the merge
 * @param request what is asked for
 * @param timeline the commits around it
 * @param migrating the side that has run or undone scripts since the merge base
 * @param writing the other side
 * @param writingHere whether that is the current branch
 */
record MissedChanges(Database database, MigrationRule.Request request, MigrationRule.Timeline timeline,
		MigratingSide migrating, MigratingSide writing, boolean writingHere) {

	/**
	 * Return the changes that the side's own scripts have not seen.
	 * @param ignored tables whose changes the merge leaves behind
	 */
	List<Hit> beforeScripts(Set<String> ignored) throws SQLException {
		List<MigrationRecord> own = new ArrayList<>(this.migrating.records());
		own.removeAll(this.migrating.sharedWith(this.writing));
		Set<String> accessed = this.migrating.accessedTables();
		if (own.isEmpty() || accessed.isEmpty()) {
			return List.of();
		}
		Difference changes = this.writing.changes();
		MigrationTrace trace = new MigrationTrace(this.database, changes.before(),
				(table, changed) -> this.writingHere ? changed || !changes.changes(table)
						: !changes.changes(table) && !this.migrating.changes().changes(table));
		trace.add(changes, (table) -> accessed.contains(table) && !ignored.contains(table));
		removeSharedRows(trace);
		String start = own.get(0).parent();
		if (this.timeline.has(start)) {
			addOwnChanges(trace, this.timeline.sinceBase(start, accessed));
		}
		if (this.writingHere && this.request.branch().equals(Versions.MAIN)) {
			addUnversioned(trace, accessed);
		}
		for (Alteration entry : ownEntries()) {
			for (MigrationRecord record : MigrationRecord.among(List.of(entry))) {
				if (own.contains(record)) {
					trace.follow(record);
				}
			}
			if (!entry.isMigration() && !this.migrating.isRecorded(entry)
					&& entry.change().kind() != ColumnChange.Kind.DROP_TABLE) {
				trace.alter(own.get(0).script(), entry.table(), entry.change());
			}
		}
		return confirmed(trace, own, this.migrating.records(), Set.of());
	}

	/**
	 * Return the changes that were made after the scripts that the side has undone, and
	 * that these would alter if they ran again.
	 */
	List<Hit> afterUndoneScripts() throws SQLException {
		List<MigrationRecord> undone = MigrationRecord.undoneAmong(ownEntries());
		UndoneScripts scripts = new UndoneScripts(undone, this.migrating.changes().after());
		List<MigrationRecord> lasting = scripts.lasting();
		if (MigrationRecord.writtenBy(MigrationRecord.steps(lasting)).isEmpty()) {
			return List.of();
		}
		MigrationTrace trace = new MigrationTrace(this.database, this.migrating.changes().after(),
				(table, changed) -> false);
		scripts.add(trace, this.writing.changes(), MigratingSide.accessedTables(lasting, List.of()),
				new RenamedColumns(this.database));
		addOwnChanges(trace, this.migrating.changes());
		for (MigrationRecord record : lasting) {
			trace.follow(record);
		}
		return confirmed(trace, undone, MigrationRecord.undoneAmong(this.migrating.log()), scripts.passing());
	}

	/**
	 * Refuse what {@link LastingChanges} finds for the scripts that the side has undone.
	 */
	void requireRepeatableScripts() throws SQLException {
		List<MigrationRecord> undone = MigrationRecord.undoneAmong(ownEntries());
		if (!undone.isEmpty()) {
			new LastingChanges(this.database, undone).requireRepeatable(this.request.branch(), this.request.rehearsal(),
					this.timeline.parent(undone.get(0).commit()));
		}
	}

	private List<Alteration> ownEntries() {
		return Alteration.without(this.migrating.log(), this.writing.log());
	}

	/**
	 * A new row that both sides have is no difference.
	 */
	private void removeSharedRows(MigrationTrace trace) {
		for (RowChanges all : this.migrating.changes().rows().values()) {
			trace.table(all.table()).rows.removeIf(
					(row) -> row.from == null && row.to != null && all.hasKey() && !all.key().contains(TableShape.ROWID)
							&& Optional.ofNullable(all.rows().get(all.keyOf(row.to)))
								.filter((same) -> RowChanges.areEqual(same.to(), row.to))
								.isPresent());
		}
	}

	/**
	 * The scripts see what their own side has changed before in the same rows.
	 */
	private static void addOwnChanges(MigrationTrace trace, Difference changes) {
		for (RowChanges earlier : changes.rows().values()) {
			for (TracedRow row : trace.table(earlier.table()).rows) {
				RowChange edit = (row.from != null) ? earlier.rows().get(earlier.keyOf(row.from)) : null;
				Decisions.orEmpty((edit != null) ? edit.to() : null).forEach((column, value) -> {
					if (row.to == null || !row.differsIn(List.of(column))) {
						row.states().forEach((state) -> state.replace(column, value));
					}
				});
			}
		}
	}

	/**
	 * A table without versions is empty on a branch, so a script there has seen none of
	 * its rows.
	 */
	private void addUnversioned(MigrationTrace trace, Set<String> accessed) throws SQLException {
		for (String table : this.database.strings(Repository.UNVERSIONED_TABLES)) {
			trace.table(table).untraced |= accessed.contains(table)
					&& this.database.exists("SELECT 1 FROM " + Database.quote(table));
		}
	}

	/**
	 * Return what a trace has found, unless a rehearsal shows that it does not matter.
	 * @param scripts the scripts of the trace
	 * @param all those of their side
	 * @param ignored the tables and columns that are not compared
	 */
	private List<Hit> confirmed(MigrationTrace trace, List<MigrationRecord> scripts, List<MigrationRecord> all,
			Set<String> ignored) throws SQLException {
		List<Hit> hits = new ArrayList<>(trace.hits().values().stream().flatMap(List::stream).toList());
		for (String commit : scripts.stream().map(MigrationRecord::commit).distinct().toList()) {
			List<MigrationRecord> together = scripts.stream().filter((each) -> each.commit().equals(commit)).toList();
			Predicate<Hit> ofCommit = (hit) -> together.stream().anyMatch((each) -> each.script().equals(hit.script()));
			if (hits.stream().anyMatch(ofCommit)) {
				if (!orderDoesNotMatter(together, MigratingSide.statements(together, all), ignored)) {
					return hits;
				}
				hits.removeIf(ofCommit);
			}
		}
		return hits;
	}

	/**
	 * Return whether the changes and then the scripts give the same rows as the scripts
	 * and then the changes.
	 */
	private boolean orderDoesNotMatter(List<MigrationRecord> scripts, List<String> statements, Set<String> ignored)
			throws SQLException {
		Rehearsal rehearsal = this.request.rehearsal();
		String after = scripts.get(0).commit();
		String before = this.timeline.parent(after);
		if (rehearsal == null || before == null) {
			return false;
		}
		Set<String> tables = MigrationRecord.writtenBy(MigrationRecord.steps(scripts));
		MigrationRecord.steps(scripts).forEach((step) -> tables.add(step.table()));
		for (String statement : statements) {
			// with the changes, a block may reach statements that its record lacks
			tables.addAll(DoBlock.objectsOf(statement));
		}
		tables.removeIf(ignored::contains);
		Set<String> repeated = new TableDigests(tables, ignored).repeatedBy(rehearsal, statements, before, after,
				this.writing.head());
		return repeated != null && repeated.containsAll(tables);
	}

}
