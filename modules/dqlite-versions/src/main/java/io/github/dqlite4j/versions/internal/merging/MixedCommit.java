package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.merging.MigrationTrace.Hit;
import io.github.dqlite4j.versions.internal.storage.Alteration;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
import org.jspecify.annotations.Nullable;

/**
 * Finds the rows that the commit of a migration has taken in from the application, which
 * its revert would undo too.
 *
 * @param commit the commit
 * @param undoing the side that takes it back
 * @param timeline reads its tables
 */
record MixedCommit(Commit commit, MigratingSide undoing, MigrationRule.Timeline timeline) {

	/**
	 * The starter's commits claim to have only migrations. Whoever commits by hand may
	 * mean to add other changes.
	 */
	private static final Set<Author> OF_STARTER = Set.of(new Author("Flyway", ""), new Author("Liquibase", ""));

	/**
	 * Return the changes of each table that has such rows, with deletions of rows first.
	 * If the scripts have written to the table too, theirs are among them.
	 */
	List<Hit> hits(@Nullable Rehearsal rehearsal) throws SQLException {
		Difference revert = this.undoing.changes();
		if (this.commit.parents().size() != 1 || !revert.changesMigrations()) {
			return List.of();
		}
		List<MigrationRecord> records = MigrationRecord.undoneAmong(this.undoing.log());
		List<Hit> hits = new ArrayList<>();
		for (RowChanges rows : revert.rows().values()) {
			if (!rows.rows().isEmpty() && isOfApplication(rows)
					&& (records.isEmpty() ? mayBeMixed(rows) : isMixed(rows.table(), records))) {
				rows.inverse()
					.rows()
					.values()
					.forEach((row) -> hits.add(new Hit(this.commit.message(), rows.table(), row, false, false)));
			}
		}
		Map<String, String> changes = records.isEmpty() ? Map.of() : records.get(records.size() - 1).changes();
		Set<String> exposed = hits.stream()
			.map(Hit::table)
			.filter((table) -> MigrationRecord.EXPOSED.equals(changes.get(table)))
			.collect(Collectors.toSet());
		if (!exposed.isEmpty() && rehearsal != null) {
			Set<String> repeated = repeated(rehearsal, MigratingSide.statements(records), exposed);
			hits.removeIf((hit) -> repeated.contains(hit.table()));
		}
		hits.sort(Comparator.comparing((hit) -> Objects.requireNonNull(hit.change()).from() != null));
		for (String table : writtenTables(records)) {
			if (MigrationRecord.MIXED.equals(changes.get(table))
					&& hits.stream().noneMatch((hit) -> hit.table().equalsIgnoreCase(table))) {
				// no row differs if the scripts have only deleted a new row of others
				hits.add(new Hit(this.commit.message(), table, null, false, false));
			}
		}
		return hits;
	}

	/**
	 * Return the tables from before the scripts that these have written to or dropped.
	 */
	private Set<String> writtenTables(List<MigrationRecord> records) {
		List<MigrationRecord.Step> steps = MigrationRecord.steps(records);
		Set<String> tables = MigrationRecord.writtenBy(steps);
		steps.stream()
			.filter((step) -> step.is(ColumnChange.Kind.DROP_TABLE))
			.forEach((step) -> tables.add(step.table()));
		Map<String, SchemaObject> before = History.tables(this.undoing.changes().after());
		tables.removeIf((table) -> !before.containsKey(table));
		return tables;
	}

	/**
	 * Return the tables for which the scripts alone give the rows of the commit.
	 */
	private Set<String> repeated(Rehearsal rehearsal, List<String> statements, Set<String> tables) throws SQLException {
		String before = this.timeline.parent(this.commit.hash());
		Set<String> repeated = (before != null)
				? new TableDigests(tables, Set.of()).repeatedBy(rehearsal, statements, before, this.commit.hash(), null)
				: null;
		return (repeated != null) ? repeated : Set.of();
	}

	private static boolean isOfApplication(RowChanges rows) {
		return !LibraryTables.fits(rows.columns())
				&& !Set.of(MigrationRecorder.SEQUENCES, Alteration.TYPES).contains(rows.table());
	}

	private boolean isMixed(String table, List<MigrationRecord> records) throws SQLException {
		MigrationRecord last = records.get(records.size() - 1);
		String changes = last.changes().get(table);
		if (changes != null) {
			return !MigrationRecord.isDigest(changes);
		}
		// each further script of a commit notes the tables of the earlier ones
		MigrationRecord.Step first = MigrationRecord.steps(records)
			.stream()
			.filter((step) -> step.table().equalsIgnoreCase(table)
					|| step.access() != null && step.access().sideEffects().contains(table)
					|| step.change() != null && step.change().to().equalsIgnoreCase(table))
			.findFirst()
			.orElse(null);
		if (first != null && first.isOfOthers()) {
			return true;
		}
		return OF_STARTER.contains(this.commit.author()) && (first == null || differs(table, last));
	}

	private boolean differs(String table, MigrationRecord record) throws SQLException {
		String digest = record.digests().get(table);
		TableContent content = (digest != null) ? this.timeline.tables(this.commit.hash()).read(table) : null;
		return content != null && !content.digest().equals(digest);
	}

	/**
	 * Without a record, only new tables and the logged alterations are certain to be the
	 * work of a script. The first commit has all that was there before versions.
	 */
	private boolean mayBeMixed(RowChanges rows) {
		Map<String, SchemaObject> before = History.tables(this.undoing.changes().after());
		if (!OF_STARTER.contains(this.commit.author()) || before.isEmpty()) {
			return OF_STARTER.contains(this.commit.author());
		}
		Set<String> converted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		this.undoing.log()
			.stream()
			.filter((entry) -> entry.table().equalsIgnoreCase(rows.table()))
			.forEach((entry) -> converted.add(entry.original().column()));
		return before.containsKey(rows.table())
				&& History.tables(this.undoing.changes().before()).containsKey(rows.table())
				&& rows.rows().values().stream().anyMatch((row) -> differsBeyond(row, converted));
	}

	private static boolean differsBeyond(RowChange row, Set<String> converted) {
		Map<String, @Nullable Object> from = row.from();
		Map<String, @Nullable Object> to = row.to();
		return from == null || to == null
				|| from.keySet()
					.stream()
					.anyMatch((column) -> !converted.contains(column) && to.containsKey(column)
							&& !Objects.deepEquals(from.get(column), to.get(column)));
	}

}
