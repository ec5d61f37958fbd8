package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

import io.github.dqlite4j.client.internal.DataUsage;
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
import io.github.dqlite4j.versions.internal.storage.RowsDigest;
import io.github.dqlite4j.versions.internal.storage.SchemaObject;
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
	 * How many bytes of old rows are committed before a script if there are no branches.
	 * They count towards the size of the script's transaction.
	 */
	private static final long MAX_COMMITTED_FIRST = 4_000_000;

	/**
	 * The driver's table of sequences, whose rows differ from run to run of the same DDL.
	 */
	static final String SEQUENCES = "dqlite_sequence";

	private static final Set<String> DEFINING = Set.of("CREATE", "ALTER", "DROP", "RENAME");

	private final Database database;

	private final Repository repository;

	private final Database.Work<Boolean> hasBranches;

	private final List<Step> steps = new ArrayList<>();

	/**
	 * The steps since the last alteration that need not be recorded twice.
	 */
	private final Set<Step> repeatable = new HashSet<>();

	private final LibraryTables library;

	private ScriptText text = new ScriptText();

	private ScriptChanges changes;

	private @Nullable Boolean recording;

	/**
	 * The last commit before the first write of the script, or {@code null} until then.
	 */
	private @Nullable String parent;

	private boolean branched;

	private long lastRank;

	/**
	 * Whether a script has had several transactions. After one such change set, Liquibase
	 * commits in all further ones too.
	 */
	private boolean commitsInScripts;

	/**
	 * Create a recorder.
	 * @param hasBranches tells whether there is a branch besides the main one
	 */
	public MigrationRecorder(Database database, Database.Work<Boolean> hasBranches) {
		this.database = database;
		this.repository = new Repository(database);
		this.hasBranches = hasBranches;
		this.library = new LibraryTables(this.repository);
		this.changes = new ScriptChanges(database, null, List.of());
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

	@Override
	public void committed() {
		if (this.parent != null) {
			this.changes.interrupt();
			this.commitsInScripts = true;
		}
	}

	private void clear() {
		this.parent = null;
		this.text = new ScriptText();
		this.steps.clear();
		this.repeatable.clear();
	}

	/**
	 * A write outside a transaction gets one of its own, so that nobody writes between it
	 * and the looks at its tables.
	 */
	@Override
	public <T> T observe(SqlStatement statement, List<DataAccess> accesses, boolean nested, Action<T> action)
			throws SQLException {
		Database.Work<T> recorded = () -> {
			T result = action.run();
			record(statement, accesses, nested);
			return result;
		};
		String table = accesses.isEmpty() ? "" : accesses.get(0).table();
		if (this.library.isHistory(table)) {
			this.lastRank = this.library.last(table).rank();
		}
		if (!statement.kind().writes() || this.library.contains(table)) {
			return recorded.run();
		}
		begin();
		Database.Work<T> checked = () -> {
			this.changes.before(statement, accesses);
			T result = recorded.run();
			if (this.commitsInScripts || this.database.isAutoCommit()) {
				this.changes.after();
			}
			return result;
		};
		if (!this.database.commitsEachStatement()) {
			return checked.run();
		}
		committed();
		// VACUUM can't run in a transaction, and the statements of DO are seen one by one
		boolean mayChangeTables = !accesses.isEmpty()
				|| statement.words().stream().limit(1).anyMatch(DEFINING::contains);
		return mayChangeTables ? this.database.owningItsTables(checked) : recorded.run();
	}

	private String begin() throws SQLException {
		if (this.parent == null) {
			this.branched = this.hasBranches.run();
			this.parent = this.database.atomically(this::separateFromOthers);
		}
		return this.parent;
	}

	/**
	 * The rows that the application has not committed get a commit of their own, so that
	 * a revert of the script leaves them alone, and a merge can tell them from its
	 * results. What stays uncommitted is noted.
	 */
	private String separateFromOthers() throws SQLException {
		Repository.open(this.database).alterations().discardOutdated();
		MigrationRecord earlier = this.repository.alterations().lastUncommittedMigration();
		if (earlier == null && new MergeState(this.database).pending() == null) {
			Set<String> tables = committedFirst();
			if (!tables.isEmpty()) {
				this.database.strings(DataUsage.MAINTENANCE);
				this.repository.commitBefore(Draft.of(new Author("dqlite", ""), "Migrations"), tables::contains);
			}
		}
		List<String> uncommitted = this.library.uncommittedOthers();
		for (String table : uncommitted) {
			if (!this.branched || earlier == null || !digest(table).equals(earlier.digests().get(table))) {
				this.steps.add(0, new Step(table, null, null));
			}
		}
		this.changes = new ScriptChanges(this.database, earlier, uncommitted);
		return this.repository.log().head().hash();
	}

	private Set<String> committedFirst() throws SQLException {
		Set<String> tables = new HashSet<>(this.library.uncommittedOthers());
		long room = MAX_COMMITTED_FIRST;
		for (SchemaObject table : this.branched ? Set.<SchemaObject>of() : this.repository.schema().live()) {
			long size = (table.history() != 0 && tables.contains(table.name()))
					? this.database.size("vc_d_" + table.history()) : 0;
			if (size > room) {
				tables.remove(table.name());
			}
			else {
				room -= size;
			}
		}
		return tables;
	}

	private void record(SqlStatement statement, List<DataAccess> accesses, boolean nested) throws SQLException {
		boolean ofScript = accesses.isEmpty() && statement.kind().writes();
		for (DataAccess access : accesses) {
			boolean query = access.kind() == DataAccess.Kind.QUERY;
			if (this.library.isHistory(access.table())) {
				end(access.table(), this.library.last(access.table()));
			}
			else if (query ? readsApplicationTable(access) : !this.library.contains(access.table())) {
				ofScript = true;
				boolean filtered = this.steps.size() < MAX_FILTERED && !access.reads().isEmpty();
				Step step = new Step(access.table(), filtered ? access : access.unfiltered(), null);
				if (filtered || this.repeatable.add(step)) {
					this.steps.add(step);
				}
			}
		}
		if (ofScript && !nested) {
			this.text.add(statement);
		}
	}

	/**
	 * Note what a statement of the script has done to the definition of a table.
	 */
	public void altered(String table, ColumnChange change) {
		if (this.parent != null) {
			this.steps.add(new Step(table, null, change));
			this.repeatable.clear();
			this.changes.altered(table, change);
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
		String before = begin();
		List<String> uncommitted = this.library.uncommittedOthers();
		boolean counts = uncommitted.contains(SEQUENCES);
		if (counts) {
			this.steps.add(new Step(SEQUENCES,
					new DataAccess(DataAccess.Kind.INSERT, SEQUENCES, List.of(), List.of(), List.of()), null));
		}
		Map<String, String> digests = new TreeMap<>();
		if (this.branched && !this.changes.isInterrupted() && this.repository.log().head().hash().equals(before)) {
			for (String table : uncommitted) {
				digests.put(table, digest(table));
			}
		}
		this.changes.end(uncommitted);
		MigrationRecord record = new MigrationRecord(last.name(), last.checksum(), last.label(), before, "", this.steps,
				digests, counts ? List.of() : this.text.statements(), this.changes.digests());
		this.repository.alterations().add(List.of(record.toEntry(history)));
	}

	private String digest(String table) throws SQLException {
		List<String> columns = this.database.columns(table);
		return columns.isEmpty() ? ""
				: RowsDigest.of(this.database, table, columns.stream().map(Database::quote).toList());
	}

	private boolean readsApplicationTable(DataAccess query) throws SQLException {
		return query.reads().size() > 1
				|| !query.reads().isEmpty() && !this.library.contains(query.reads().get(0).table());
	}

}
