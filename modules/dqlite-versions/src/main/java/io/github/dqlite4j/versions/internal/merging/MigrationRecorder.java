package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.hook.MigrationObserver;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.Draft;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord.Step;
import io.github.dqlite4j.versions.internal.storage.Repository;
import io.github.dqlite4j.versions.internal.storage.Row;
import io.github.dqlite4j.versions.internal.storage.RowsDigest;
import io.github.dqlite4j.versions.internal.storage.Staging;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link MigrationRecord} for each script of Flyway or Liquibase. A script ends
 * when the library enters it in its history, so the record is in the same transaction.
 */
public final class MigrationRecorder implements MigrationObserver {

	/**
	 * Further statements of a script are recorded without their WHERE, which makes most
	 * of them equal.
	 */
	private static final int MAX_FILTERED = 1000;

	/**
	 * The driver's table of sequences, whose rows differ from run to run of the same DDL.
	 */
	static final String SEQUENCES = "dqlite_sequence";

	private final Database database;

	private final Repository repository;

	private final Database.Work<Boolean> hasBranches;

	private final List<Step> steps = new ArrayList<>();

	/**
	 * The steps since the last alteration that need not be recorded twice.
	 */
	private final Set<Step> repeatable = new HashSet<>();

	private final Map<String, List<String>> columns = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	private @Nullable Boolean recording;

	/**
	 * The last commit before the first write of the script, or {@code null} until then.
	 */
	private @Nullable String parent;

	private boolean branched;

	private long lastRank;

	/**
	 * Create a recorder.
	 * @param hasBranches tells whether there is a branch besides the main one
	 */
	public MigrationRecorder(Database database, Database.Work<Boolean> hasBranches) {
		this.database = database;
		this.repository = new Repository(database);
		this.hasBranches = hasBranches;
	}

	/**
	 * A new database has no rows that another branch could change, and is set up at full
	 * speed.
	 */
	@Override
	public boolean isRecording() throws SQLException {
		if (this.recording == null) {
			this.recording = Repository.isInitialized(this.database) && this.database.exists("SELECT 1 FROM vc_schema");
		}
		return this.recording;
	}

	/**
	 * Liquibase also rolls back after the queries of preconditions, which still count.
	 */
	@Override
	public void rolledBack() {
		if (this.parent != null) {
			clear();
		}
	}

	private void clear() {
		this.parent = null;
		this.steps.clear();
		this.repeatable.clear();
	}

	@Override
	public void before(SqlStatement statement, List<DataAccess> accesses) throws SQLException {
		String table = accesses.isEmpty() ? "" : accesses.get(0).table();
		if (Migration.fits(columns(table))) {
			this.lastRank = last(table).rank();
		}
		else if (this.parent == null && statement.kind().writes() && !isOfLibrary(table)) {
			this.branched = this.hasBranches.run();
			this.parent = this.database.atomically(this::begin);
		}
	}

	/**
	 * If another branch runs the script too, a merge has to tell its rows from those that
	 * the application had not committed. So these get a commit of their own.
	 */
	private String begin() throws SQLException {
		Repository.open(this.database).alterations().discardOutdated();
		MigrationRecord earlier = this.repository.alterations().lastUncommittedMigration();
		if (this.branched && earlier == null && new MergeState(this.database).pending() == null) {
			this.repository.commitBefore(Draft.of(new Author("dqlite", ""), "Migrations"),
					uncommittedTables()::contains);
		}
		for (String table : uncommittedTables()) {
			if (!this.branched || earlier == null || !digest(table).equals(earlier.digests().get(table))) {
				this.steps.add(0, new Step(table, null, null));
			}
		}
		return this.repository.log().head().hash();
	}

	@Override
	public void after(List<DataAccess> accesses) throws SQLException {
		for (DataAccess access : accesses) {
			boolean query = access.kind() == DataAccess.Kind.QUERY;
			if (Migration.fits(columns(access.table()))) {
				end(access.table(), last(access.table()));
			}
			else if (query ? readsApplicationTable(access) : !isOfLibrary(access.table())) {
				boolean filtered = this.steps.size() < MAX_FILTERED && !access.reads().isEmpty();
				Step step = new Step(access.table(), filtered ? access : access.unfiltered(), null);
				if (filtered || this.repeatable.add(step)) {
					this.steps.add(step);
				}
			}
		}
	}

	/**
	 * Note what a statement of the script has done to the definition of a table.
	 */
	public void altered(String table, ColumnChange change) {
		if (this.parent != null) {
			this.steps.add(new Step(table, null, change));
			this.repeatable.clear();
		}
	}

	/**
	 * The libraries also write their history for leases, checksums and tags, which end no
	 * script.
	 */
	private void end(String history, Migration last) throws SQLException {
		if (last.rank() > this.lastRank) {
			store(history, last);
		}
		if (last.rank() != this.lastRank) {
			clear();
		}
	}

	private void store(String history, Migration last) throws SQLException {
		List<String> uncommitted = (this.parent != null) ? uncommittedTables() : List.of();
		if (uncommitted.contains(SEQUENCES)) {
			this.steps.add(new Step(SEQUENCES,
					new DataAccess(DataAccess.Kind.INSERT, SEQUENCES, List.of(), List.of(), List.of()), null));
		}
		if (!this.steps.isEmpty()) {
			String head = this.repository.log().head().hash();
			Map<String, String> digests = new TreeMap<>();
			for (String table : (this.branched && head.equals(this.parent)) ? uncommitted : List.<String>of()) {
				digests.put(table, digest(table));
			}
			MigrationRecord record = new MigrationRecord(last.name(), last.checksum(), last.label(),
					Objects.requireNonNullElse(this.parent, head), "", this.steps, digests);
			this.repository.alterations().add(List.of(record.toEntry(history)));
		}
	}

	private Migration last(String history) throws SQLException {
		List<String> names = columns(history);
		return this.database
			.query((row) -> new Migration(Row.read(row, names, 1)),
					"SELECT " + Database.quote(names) + " FROM " + Database.quote(history))
			.stream()
			.filter((row) -> row.rank() > 0)
			.max(Comparator.comparing(Migration::rank))
			.orElse(new Migration(Map.of()));
	}

	private List<String> uncommittedTables() throws SQLException {
		List<String> tables = new ArrayList<>();
		for (String table : this.repository.tables(Staging.ALL)) {
			if (!isOfLibrary(table)) {
				tables.add(table);
			}
		}
		return tables;
	}

	private String digest(String table) throws SQLException {
		this.columns.remove(table);
		return columns(table).isEmpty() ? ""
				: RowsDigest.of(this.database, table, columns(table).stream().map(Database::quote).toList());
	}

	private boolean readsApplicationTable(DataAccess query) throws SQLException {
		return query.reads().size() > 1 || !query.reads().isEmpty() && !isOfLibrary(query.reads().get(0).table());
	}

	private boolean isOfLibrary(String table) throws SQLException {
		return Migration.fits(columns(table)) || columns(table).stream().anyMatch("lockgranted"::equalsIgnoreCase);
	}

	/**
	 * Return the stored columns of a table; none for a view.
	 */
	private List<String> columns(String table) throws SQLException {
		List<String> names = table.isEmpty() ? List.of() : this.columns.get(table);
		if (names == null) {
			names = this.database.exists("SELECT 1 FROM sqlite_schema WHERE type = 'table' AND name = ? COLLATE NOCASE",
					table) ? this.database.strings("SELECT name FROM pragma_table_info(?) ORDER BY cid", table)
							: List.of();
			this.columns.put(table, names);
		}
		return names;
	}

}
