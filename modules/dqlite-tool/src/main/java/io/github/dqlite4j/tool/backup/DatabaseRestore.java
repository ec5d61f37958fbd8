package io.github.dqlite4j.tool.backup;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.OptionalLong;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;

import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.tool.backup.SchemaObject.Kind;
import io.github.dqlite4j.tool.backup.internal.RowBatches;
import io.github.dqlite4j.tool.cli.CommandFailure;
import io.github.dqlite4j.tool.cli.Progress;

/**
 * Copies a SQLite file into a database of the cluster with SQL statements, in
 * transactions of limited size. Tables and views come first, then rows, then indexes and
 * triggers. If the cluster refuses an index as one transaction, or would hold it in
 * memory, the indexes of large tables come before the rows. That is much slower, since
 * each row may then change another page of each index.
 */
final class DatabaseRestore {

	private final SourceFile source;

	private final RestoreTarget target;

	private final Progress progress;

	private final String activity;

	private final Consumer<String> violations;

	private long copied;

	DatabaseRestore(SourceFile source, RestoreTarget target, Progress progress, String activity,
			Consumer<String> violations) {
		this.activity = activity;
		this.violations = violations;
		this.source = source;
		this.target = target;
		this.progress = progress;
	}

	/**
	 * Copy everything. The target is marked as unfinished until
	 * {@link RestoreTarget#finish()} is called.
	 * @param largeTransactions tells whether a transaction may be larger than memory
	 * @return the number of copied objects
	 * @throws SQLException if the cluster or the file can't be used, or the engine
	 * rejects the content of the file
	 */
	RestoreResult run(BooleanSupplier largeTransactions) throws SQLException {
		this.progress.showTime(this.activity + ": count the rows");
		List<SchemaObject> objects = this.source.objects();
		List<SchemaObject> indexes = ofKind(objects, Kind.INDEX);
		List<TableCopy> copies = new ArrayList<>();
		Set<String> indexedFirst = new HashSet<>();
		Set<String> large = new HashSet<>();
		for (SchemaObject object : objects) {
			if (object.kind() == Kind.TABLE || object.kind() == Kind.SHADOW_TABLE) {
				TableCopy copy = new TableCopy(this.source, this.target, object, this.violations);
				copies.add(copy);
				if (copy.needsIndexesFirst()) {
					indexedFirst.add(object.name());
				}
				else if (indexes.stream().anyMatch((index) -> index.table().equals(object.name()))
						&& copy.hasLargeIndexes()) {
					large.add(object.name());
				}
			}
		}
		List<SourceTable> tables = copies.stream().map(TableCopy::table).toList();
		boolean filled = !large.isEmpty() && largeTransactions.getAsBoolean()
				&& fill(objects, copies, indexedFirst, large);
		if (!filled) {
			indexedFirst.addAll(large);
			fill(objects, copies, indexedFirst, Set.of());
		}
		this.progress.showTime(this.activity + ": compare with the file");
		create(ofKind(objects, Kind.TRIGGER));
		copyStatistics();
		copyNumbers();
		verify(tables);
		return new RestoreResult((int) tables.stream().filter((table) -> !table.shadow()).count(), this.copied,
				indexes.size() + ofKind(objects, Kind.VIEW).size() + ofKind(objects, Kind.TRIGGER).size(),
				compareViolations(tables));
	}

	/**
	 * Replace the content of the target by the tables, views, rows and indexes.
	 * @param indexedFirst the tables whose indexes come before their rows
	 * @param attempted the tables whose indexes may be refused as too large
	 * @return {@code false} if one of those was refused
	 */
	private boolean fill(List<SchemaObject> objects, List<TableCopy> copies, Set<String> indexedFirst,
			Set<String> attempted) throws SQLException {
		List<SchemaObject> indexes = ofKind(objects, Kind.INDEX);
		this.progress.showTime(this.activity + ": delete the old tables");
		clear(this.target);
		createTables(objects);
		create(indexes.stream().filter((index) -> indexedFirst.contains(index.table())).toList());
		this.copied = 0;
		copyRows(copies);
		copyCounters();
		for (SchemaObject index : indexes) {
			if (!indexedFirst.contains(index.table())) {
				this.progress.showTime(this.activity + " index " + index.name());
				try {
					create(List.of(index));
				}
				catch (SQLException ex) {
					if (attempted.contains(index.table()) && TableCopy.TOO_LARGE.equals(ex.getSQLState())) {
						return false;
					}
					throw ex;
				}
			}
		}
		return true;
	}

	private static List<SchemaObject> ofKind(List<SchemaObject> objects, Kind kind) {
		return objects.stream().filter((object) -> object.kind() == kind).toList();
	}

	private void createTables(List<SchemaObject> objects) throws SQLException {
		create(ofKind(objects, Kind.TABLE));
		// a full-text index may take its columns from a view
		create(ofKind(objects, Kind.VIEW));
		create(ofKind(objects, Kind.VIRTUAL_TABLE));
		// some are only created on demand, and others only have the name of one
		List<String> existing = this.target.names("table");
		create(ofKind(objects, Kind.SHADOW_TABLE).stream()
			.filter((table) -> !existing.contains(table.name()))
			.toList());
	}

	/**
	 * Delete everything in a database that nothing is restored to, and free its memory.
	 * @param name the source of the restore
	 */
	static void discard(RestoreTarget target, String name) throws SQLException {
		if (!target.names("%").isEmpty() || target.unfinished() != null) {
			target.begin(name);
			clear(target);
			target.finish();
			target.shrink();
		}
	}

	/**
	 * Delete everything in a database.
	 * @param target the database with the unfinished restore
	 */
	private static void clear(RestoreTarget target) throws SQLException {
		for (String name : target.names("trigger")) {
			drop(target, "trigger", name);
		}
		// this also drops their shadow tables, and may need their content
		for (String name : target
			.texts("SELECT name FROM sqlite_schema WHERE type = 'table' AND sql LIKE 'CREATE VIRTUAL%'")) {
			dropVirtual(target, name);
		}
		for (String type : List.of("view", "table")) {
			for (String name : target.names(type)) {
				drop(target, type, name);
			}
		}
	}

	/**
	 * DROP TABLE fails if the module can't open the table. The table has no pages of its
	 * own, so it is enough to remove its definition; its shadow tables become plain ones.
	 */
	private static void dropVirtual(RestoreTarget target, String name) throws SQLException {
		try {
			drop(target, "table", name);
		}
		catch (SQLException ex) {
			if (FailureOutcome.of(ex) != FailureOutcome.REJECTED) {
				throw ex;
			}
			target.inTransaction((connection) -> {
				RestoreTarget.set(connection, "writable_schema = ON");
				RestoreTarget.execute(connection,
						"DELETE FROM sqlite_schema WHERE type = 'table' AND name = " + Quoting.literal(name));
				RestoreTarget.set(connection, "writable_schema = RESET");
			});
		}
	}

	private static void drop(RestoreTarget target, String type, String name) throws SQLException {
		target.inTransaction(
				(connection) -> RestoreTarget.execute(connection, "DROP " + type + " " + Quoting.name(name)));
	}

	private void create(List<SchemaObject> objects) throws SQLException {
		if (objects.isEmpty()) {
			return;
		}
		this.target.inTransaction((connection) -> {
			for (SchemaObject object : objects) {
				try {
					RestoreTarget.execute(connection, object.sql());
				}
				catch (SQLException ex) {
					throw named("The " + object.kind().name().toLowerCase(Locale.ROOT).replace('_', ' ') + " '"
							+ object.name() + "' can't be created", ex);
				}
			}
		});
	}

	private void copyRows(List<TableCopy> copies) throws SQLException {
		long total = copies.stream().mapToLong((copy) -> copy.table().rows()).sum();
		for (TableCopy copy : copies) {
			String name = copy.table().name();
			try {
				copy.run((rows) -> {
					this.copied += rows;
					this.progress.show(this.activity + " " + name, this.copied, total, "rows");
				});
			}
			catch (SQLException ex) {
				throw named("Rows can't be written to the table '" + name + "'", ex);
			}
		}
	}

	/**
	 * Restore the last keys of AUTOINCREMENT, including those of deleted rows.
	 */
	private void copyCounters() throws SQLException {
		// the file keeps this table after the last one with AUTOINCREMENT was dropped
		if (this.source.hasTable("sqlite_sequence")
				&& this.target.number("SELECT count(*) FROM sqlite_schema WHERE name = 'sqlite_sequence'") > 0) {
			copyInternal("sqlite_sequence", List.of("name", "seq"));
		}
	}

	private void copyStatistics() throws SQLException {
		if (this.source.hasTable("sqlite_stat1")) {
			this.target.inTransaction((connection) -> RestoreTarget.execute(connection, "ANALYZE sqlite_schema"));
			copyInternal("sqlite_stat1", List.of("tbl", "idx", "stat"));
		}
	}

	private void copyInternal(String name, List<String> columns) throws SQLException {
		SourceTable table = new SourceTable(name, columns, Map.of(), null, 0, false);
		List<SourceRow> rows = new ArrayList<>();
		try (RowBatches<SourceRow> batches = TableCopy.batchesOf(this.source, table)) {
			batches.forEach(rows::addAll);
		}
		this.target.inTransaction((connection) -> {
			RestoreTarget.execute(connection, "DELETE FROM " + name);
			RowInserts.write(connection, table, rows);
		});
	}

	private void copyNumbers() throws SQLException {
		long userVersion = this.source.number("PRAGMA user_version");
		long applicationId = this.source.number("PRAGMA application_id");
		this.target.inTransaction((connection) -> {
			RestoreTarget.execute(connection, "PRAGMA user_version = " + userVersion);
			RestoreTarget.execute(connection, "PRAGMA application_id = " + applicationId);
		});
	}

	private void verify(List<SourceTable> tables) throws SQLException {
		for (SourceTable table : tables) {
			long there = this.target.number("SELECT count(*) FROM " + Quoting.name(table.name()));
			if (there != table.rows()) {
				throw new CommandFailure("The table '" + table.name() + "' has " + there
						+ " rows after the restore, but " + table.rows()
						+ " in the file. Another client writes to the database: stop it and run the restore again.");
			}
		}
	}

	private long compareViolations(List<SourceTable> tables) throws SQLException {
		long before = 0;
		long after = 0;
		for (SourceTable table : tables) {
			// SQLite can't check a foreign key to columns that are not unique
			String count = "SELECT count(*) FROM pragma_foreign_key_check(" + Quoting.literal(table.name()) + ")";
			OptionalLong inFile = this.source.numberIfComputable(count);
			if (inFile.isPresent()) {
				before += inFile.getAsLong();
				after += this.target.number(count);
			}
		}
		if (before != after) {
			throw new CommandFailure(after + " rows violate a foreign key after the restore, but " + before
					+ " in the file. Another client writes to the database: stop it and run the restore again.");
		}
		return after;
	}

	/**
	 * Add the location, and keep the codes that decide whether to retry.
	 */
	private static SQLException named(String where, SQLException ex) {
		return new SQLException(where + ": " + ex.getMessage(), ex.getSQLState(), ex.getErrorCode(), ex);
	}

}
