package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collections;
import java.util.HashMap;
import java.util.IdentityHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange.Kind;
import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChanges;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.versions.RowChange;
import io.github.dqlite4j.versions.internal.storage.History;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord.Step;
import io.github.dqlite4j.versions.internal.storage.RenamedColumns;
import io.github.dqlite4j.versions.internal.storage.RowChanges;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;

/**
 * The scripts that one side has taken back, or lacks although the merge base has them.
 * The other side's changes were made after these scripts. They fit a state without them
 * if the scripts, run again, would leave them as they are.
 * <p>
 * What goes away with a script does not count. After
 * {@code ADD slug; UPDATE t SET slug = upper(name)}, a new row may have any slug.
 */
final class UndoneScripts {

	private final List<MigrationRecord> records;

	/**
	 * The tables of the side that lacks the scripts.
	 */
	private final Map<String, SchemaObject> tables;

	private final List<Step> steps;

	/**
	 * The tables, and the columns with their tables, that go away without having had an
	 * effect on others.
	 */
	private final Set<String> passing = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<Step> passingSteps = Collections.newSetFromMap(new IdentityHashMap<>());

	UndoneScripts(List<MigrationRecord> records, Set<SchemaObject> definitions) {
		this.records = records;
		this.tables = History.tables(definitions);
		this.steps = MigrationRecord.steps(records);
		findPassingSteps();
	}

	/**
	 * Go backwards, so that it is known whether a later step uses what one has written.
	 */
	private void findPassingSteps() {
		Set<String> used = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		Set<String> dropped = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		boolean writes = false;
		for (int i = this.steps.size() - 1; i >= 0; i--) {
			Step step = this.steps.get(i);
			DataAccess access = step.access();
			ColumnChange change = step.change();
			if (access != null) {
				List<String> reads = reads(access);
				List<String> targets = newTargets(access);
				if ((access.kind() == DataAccess.Kind.QUERY) ? !writes : !targets.isEmpty()
						&& targets.stream().noneMatch(used::contains) && reads.stream().noneMatch(dropped::contains)) {
					this.passingSteps.add(step);
					this.passing.addAll(targets);
				}
				else {
					writes = true;
					used.addAll(reads);
				}
			}
			else if (change != null && !step.is(Kind.ADD)) {
				String name = (step.is(Kind.DROP_TABLE) || step.is(Kind.RENAME_TABLE)) ? step.table()
						: name(step.table(), change.column());
				((step.is(Kind.DROP) || step.is(Kind.DROP_TABLE)) ? dropped : used).add(name);
				change.inputNames().forEach((input) -> used.add(name(step.table(), input)));
			}
		}
		this.passing.removeIf(used::contains);
	}

	private static List<String> reads(DataAccess access) {
		List<String> names = new ArrayList<>();
		for (DataAccess.Read read : access.reads()) {
			names.add(read.table());
			read.allColumns().forEach((column) -> names.add(name(read.table(), column)));
		}
		return names;
	}

	/**
	 * Return what a statement writes to, or nothing unless the scripts have created all
	 * of it.
	 */
	private List<String> newTargets(DataAccess access) {
		String table = access.table();
		if (access.kind() == DataAccess.Kind.QUERY || !access.sideEffects().isEmpty()) {
			return List.of();
		}
		if (!this.tables.containsKey(formerName(table))) {
			return List.of(table);
		}
		boolean added = access.kind() == DataAccess.Kind.UPDATE && access.assigned()
			.stream()
			.allMatch((column) -> changes(Kind.ADD).anyMatch((change) -> change.getKey().equalsIgnoreCase(table)
					&& change.getValue().column().equalsIgnoreCase(column)));
		return added ? access.assigned().stream().map((column) -> name(table, column)).toList() : List.of();
	}

	private Stream<Map.Entry<String, ColumnChange>> changes(Kind kind) {
		return this.steps.stream()
			.filter((step) -> step.is(kind))
			.map((step) -> Map.entry(step.table(), Objects.requireNonNull(step.change())));
	}

	/**
	 * Return how {@link #passing()} names a column.
	 */
	static String name(String table, String column) {
		return table + "." + column;
	}

	private String formerName(String table) {
		String name = table;
		for (int i = this.steps.size() - 1; i >= 0 && !this.tables.containsKey(name); i--) {
			ColumnChange change = this.steps.get(i).change();
			if (change != null && change.kind() == Kind.RENAME_TABLE && change.to().equalsIgnoreCase(name)) {
				name = change.from();
			}
		}
		return name;
	}

	Set<String> passing() {
		return this.passing;
	}

	/**
	 * Return the records with only the steps whose effects would last.
	 */
	List<MigrationRecord> lasting() {
		return this.records.stream()
			.map((record) -> record
				.withSteps(record.steps().stream().filter((step) -> !this.passingSteps.contains(step)).toList()))
			.toList();
	}

	/**
	 * Give a trace changed rows as the scripts would find them again. Their values are
	 * unknown in the columns that the scripts have converted or dropped.
	 * @param later the changes after the scripts
	 */
	void add(MigrationTrace trace, Difference later, Set<String> accessed, RenamedColumns renamed) throws SQLException {
		Set<String> converted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
		changes(Kind.CONVERT)
			.forEach((each) -> converted.add(name(formerName(each.getKey()), each.getValue().column())));
		for (RowChanges rows : later.rows().values()) {
			SchemaObject table = this.tables.get(formerName(rows.table()));
			if (table == null || !accessed.contains(rows.table()) && !accessed.contains(table.name())) {
				continue;
			}
			List<String> columns = ColumnChanges.creating(table.sql()).stream().map(ColumnChange::column).toList();
			Map<String, String> names = new HashMap<>(renamed.in(table.name(), columns));
			names.putAll(renamed.in(rows.table(), columns));
			for (RowChange change : rows.rows().values()) {
				TracedRow row = new TracedRow(change, change.from(), change.to());
				row.states().forEach((state) -> names.forEach((present, former) -> {
					if (state.containsKey(present)) {
						state.put(former, state.remove(present));
					}
				}));
				row.states().forEach((state) -> state.keySet().removeIf((column) -> !columns.contains(column)));
				for (String column : columns) {
					boolean missing = row.states().noneMatch((state) -> state.containsKey(column));
					if (missing || converted.contains(name(table.name(), column))) {
						boolean same = missing || !row.differsIn(List.of(column));
						Unknown value = TracedRow.unknown();
						row.states().forEach((state) -> state.put(column, same ? value : TracedRow.unknown()));
					}
				}
				trace.table(table.name()).rows.add(row);
			}
		}
	}

}
