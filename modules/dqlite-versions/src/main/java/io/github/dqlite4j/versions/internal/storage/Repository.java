package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Collection;
import java.util.HashSet;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.Commit;
import io.github.dqlite4j.versions.TableStatus;

/**
 * The versions of a branch, in its database.
 */
public final class Repository {

	public static final String UNVERSIONED_TABLES = """
			SELECT name FROM sqlite_schema WHERE type = 'table' AND name NOT GLOB 'sqlite_*' AND name NOT GLOB 'vc_*'
			AND name NOT GLOB 'dolt_*' AND name NOT IN (SELECT name FROM vc_live UNION ALL SELECT name FROM vc_virtual)""";

	private static final String UNFINISHED = "SELECT 1 FROM dolt_status UNION ALL SELECT 1 FROM vc_staged";

	private final Database database;

	private final History history;

	private final TrackedSchema schema;

	private final CommitLog log;

	/**
	 * Create an instance for a database that already has versions.
	 */
	public Repository(Database database) {
		this.database = database;
		this.history = new History(database);
		this.schema = new TrackedSchema(database);
		this.log = new CommitLog(database);
	}

	/**
	 * Open the versions of a database. If it has none, create them with a first commit
	 * without tables.
	 */
	public static Repository open(Database database) throws SQLException {
		Repository repository = new Repository(database);
		int format = StoredFormat.of(database);
		if (format == StoredFormat.NONE) {
			repository.initialize();
		}
		else if (!database.isReadOnly() && (format < StoredFormat.CURRENT || StoredFormat.hasEarlierViews(database))) {
			database.atomically(repository::upgrade);
		}
		return repository;
	}

	private boolean upgrade() throws SQLException {
		StoredFormat.addTables(this.database);
		this.schema.renewViews();
		return true;
	}

	/**
	 * Return whether a database has versions.
	 * @throws SQLException if their format is newer than this module
	 */
	public static boolean isInitialized(Database database) throws SQLException {
		return StoredFormat.of(database) != StoredFormat.NONE;
	}

	private void initialize() throws SQLException {
		boolean begun = this.database.begin();
		String end = "ROLLBACK";
		try {
			// another client may do the same
			this.database.run(VersionTables.FIRST);
			boolean initialized = isInitialized(this.database);
			if (!initialized
					&& this.database.exists("SELECT 1 FROM sqlite_schema WHERE name = 'vc_live' AND type = 'view'")) {
				this.database.define(VersionTables.UPGRADE);
				upgrade();
			}
			else if (!initialized) {
				this.database.define(VersionTables.CREATE);
				upgrade();
				// the draft of the next commit may already exist
				this.log.insert(Draft.of(new Author("dqlite", ""), "Initialize data repository")
					.at(Instant.now().minusSeconds(1)));
			}
			end = "COMMIT";
		}
		catch (SQLException ex) {
			throw OwnTables.explained(ex);
		}
		finally {
			if (begun) {
				this.database.run(end);
			}
		}
	}

	/**
	 * Return the database of the branch.
	 */
	public Database database() {
		return this.database;
	}

	/**
	 * Return the earlier states.
	 */
	public History history() {
		return this.history;
	}

	/**
	 * Return the present tables.
	 */
	public TrackedSchema schema() {
		return this.schema;
	}

	/**
	 * Return the commits.
	 */
	public CommitLog log() {
		return this.log;
	}

	/**
	 * Return the uncommitted changes in tables that were committed before.
	 */
	public List<RowChanges> uncommitted() throws SQLException {
		List<RowChanges> changes = new ArrayList<>();
		for (SchemaObject table : this.schema.live()) {
			if (table.history() != 0) {
				changes.add(this.history.uncommitted(table));
			}
		}
		return changes;
	}

	/**
	 * Return the tables with uncommitted changes.
	 */
	public List<TableStatus> status() throws SQLException {
		return this.database.query((row) -> new TableStatus(row.getString(1), row.getBoolean(2), row.getString(3)),
				"SELECT * FROM dolt_status");
	}

	/**
	 * Stage a table for the next commit.
	 */
	public void add(String table) throws SQLException {
		String name = this.database.value(String.class, """
				SELECT table_name FROM dolt_status WHERE table_name = ?1 COLLATE NOCASE
				UNION ALL SELECT name FROM vc_live WHERE name = ?1 COLLATE NOCASE""", table);
		if (name == null) {
			throw new SQLException("There is no table '" + table + "' with versions",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		this.database.update("INSERT OR IGNORE INTO vc_staged VALUES (?)", name);
	}

	/**
	 * Stage tables for the next commit.
	 */
	public void add(Staging staging) throws SQLException {
		this.database.update("INSERT OR IGNORE INTO vc_staged " + staging.query());
	}

	/**
	 * Unstage a table, and return 1 if it was staged.
	 */
	public int unstage(String table) throws SQLException {
		return this.database.update("DELETE FROM vc_staged WHERE name = ? COLLATE NOCASE", table);
	}

	/**
	 * Unstage all tables.
	 */
	public void unstage() throws SQLException {
		this.database.run("DELETE FROM vc_staged");
	}

	/**
	 * Discard the history of tables that were dropped by clients without this module, or
	 * have lost rows with a damaged page. It is incomplete, and its views may fail.
	 */
	public void discardBrokenHistory() throws SQLException {
		if (this.database
			.exists("""
					SELECT 1 FROM sqlite_schema WHERE name GLOB 'vc_w_*' AND instr(sql, ' FROM vc_d_') AND substr(name, 6) NOT IN
					(SELECT substr(name, 4, length(name) - 5) FROM sqlite_schema WHERE name GLOB 'vc_*_d')""")) {
			this.database.atomically(() -> {
				this.schema.detectChanges();
				new Attachments(this.database).dropUnused();
				return true;
			});
		}
	}

	/**
	 * Return the commits of merged branches.
	 */
	public MergedCommits merged() {
		return new MergedCommits(this.database);
	}

	/**
	 * Return how commits have changed columns.
	 */
	public AlterationLog alterations() {
		return new AlterationLog(this.database);
	}

	/**
	 * Return whether the state of a commit can be read in this database.
	 */
	public boolean hasState(String hash) throws SQLException {
		return this.log.point(hash) != null || merged().contains(hash);
	}

	/**
	 * Save the rows of a table before its definition changes.
	 */
	public void detach(String table) throws SQLException {
		discardBrokenHistory();
		for (SchemaObject object : this.schema.live()) {
			if (object.history() != 0 && object.name().equalsIgnoreCase(table)) {
				Capacity.of(this.database)
					.require("The old state of table " + table, this.database.size(object.name()),
							this.database.size());
				this.database.atomically(() -> {
					new Attachments(this.database).detach(object);
					return true;
				});
			}
		}
	}

	/**
	 * Make a commit, in the current transaction if there is one. Otherwise it begins with
	 * its {@link LargeChanges}.
	 * @return the commit, or an empty {@code Optional} if there is nothing to commit
	 */
	public Optional<Commit> commit(Staging staging, Draft draft) throws SQLException {
		LargeChanges large = LargeChanges.find(this.database);
		Database.Work<Optional<Commit>> work = () -> {
			// deleted rows must be committed before their history can be removed
			this.database.strings(DataUsage.MAINTENANCE);
			Commit made = this.log.find(draft.hash());
			if (made != null) {
				return Optional.of(made);
			}
			Set<String> redefined = this.schema.detectChanges();
			new ReservedNames(this.database).warn();
			List<String> tables = large.moveAndLockAll(this.schema, this.log, staging);
			tables.addAll(tables(staging));
			Optional<Commit> added = commit(tables, redefined, Set.of(), draft);
			unstage();
			return added;
		};
		return large.isEmpty() ? this.database.atomically(work) : this.database.owningItsTables(work);
	}

	/**
	 * Commit some tables, in the open transaction.
	 * @param rowsLeft those of them whose changed rows stay uncommitted, unless they are
	 * new or rebuilt
	 */
	public void commit(List<String> tables, Set<String> rowsLeft, Draft draft) throws SQLException {
		this.database.strings(DataUsage.MAINTENANCE);
		Set<String> redefined = this.schema.detectChanges();
		new ReservedNames(this.database).warn();
		commit(tables, redefined, rowsLeft, draft);
		unstageCommitted();
	}

	private void unstageCommitted() throws SQLException {
		this.database.run("DELETE FROM vc_staged WHERE name NOT IN (SELECT table_name FROM dolt_status)");
	}

	private Optional<Commit> commit(List<String> chosen, Set<String> redefined, Set<String> rowsLeft, Draft draft)
			throws SQLException {
		if (chosen.isEmpty() && !draft.allowsEmpty()) {
			return Optional.empty();
		}
		Set<String> tables = new LinkedHashSet<>(chosen);
		if (chosen.stream().anyMatch(redefined::contains)) {
			// definitions may use the driver's types and functions
			tables.addAll(this.database.strings("SELECT table_name FROM dolt_status WHERE table_name GLOB 'dqlite_*'"));
		}
		if (!redefined.isEmpty()) {
			tables.addAll(this.schema.withOtherNames(tables));
		}
		if (!redefined.isEmpty() || tables.contains(Alteration.TYPES)
				|| alterations().lastUncommittedMigration() != null) {
			alterations().discardOutdated();
			alterations().commit(draft.hash(), (table) -> tables.stream().anyMatch(table::equalsIgnoreCase));
		}
		this.schema.record(this.log.lastPoint() + 1, tables, redefined, rowsLeft);
		return Optional.of(insert(draft));
	}

	/**
	 * Commit what is uncommitted in the tables that a difference will change, so that it
	 * can be applied while the application writes, and in redefined tables.
	 * @param draft the draft of the commit that will contain the difference
	 * @param affected whether the difference changes a table
	 * @return whether there was anything to commit
	 */
	public boolean commitBefore(Draft draft, Predicate<String> affected) throws SQLException {
		if (tables(Staging.KNOWN).isEmpty()) {
			return false;
		}
		Set<String> redefined = this.schema.detectChanges();
		List<String> tables = tables(Staging.KNOWN).stream()
			.filter((table) -> affected.test(table) || redefined.contains(table))
			.toList();
		String message = "Changes before \"" + draft.message() + '"';
		// anybody may have written these rows
		Draft earlier = Draft.of(new Author("dqlite", ""), message).at(draft.date());
		boolean committed = commit(tables, redefined, Set.of(), earlier).isPresent();
		unstageCommitted();
		return committed;
	}

	/**
	 * Add a commit for the recorded state of a merge.
	 */
	public Commit add(Draft draft) throws SQLException {
		alterations().commit(draft.hash(), (table) -> true);
		return insert(draft);
	}

	private Commit insert(Draft draft) throws SQLException {
		return draft.after(Objects.requireNonNull(this.log.insert(draft)));
	}

	/**
	 * Return the names of the tables that a commit would include.
	 */
	public List<String> tables(Staging staging) throws SQLException {
		return this.database.strings(staging.query());
	}

	/**
	 * Let a copy of a database start from a commit. Tables without versions are emptied,
	 * and tables that were never committed are dropped.
	 */
	public void startFrom(String hash, Database.Work<?> reset) throws SQLException {
		List<String> unversioned = this.database.strings(UNVERSIONED_TABLES);
		if (this.log.head().hash().equals(hash) && unversioned.isEmpty() && !this.database.exists(UNFINISHED)) {
			return;
		}
		this.database.run("PRAGMA foreign_keys=OFF");
		this.database.atomically(() -> {
			for (String table : unversioned) {
				this.database.run("DELETE FROM " + Database.quote(table));
			}
			reset.run();
			dropNew(Set.of());
			return true;
		});
	}

	/**
	 * Reset all tables to a commit, and discard uncommitted changes. If it is not the
	 * last point, a new one is added, so that the reset can be undone.
	 */
	public void reset(String hash) throws SQLException {
		long point = this.log.requirePoint(hash);
		long last = this.log.lastPoint();
		unstage();
		Set<SchemaObject> target = this.history.schema(point);
		Set<String> tables = this.schema.committedTables(target);
		Set<String> redefined = install(target, tables, point);
		if (point == last) {
			this.schema.reattach(last, tables);
		}
		else {
			Set<String> changed = new HashSet<>(redefined);
			changed.addAll(tables(Staging.KNOWN));
			this.schema.record(last + 1, changed, redefined);
			this.log.addPoint(hash, Instant.now());
			this.log.markLivePoints();
			new Origins(this.database).restore(point, last + 1);
		}
	}

	private Set<String> install(Set<SchemaObject> target, Set<String> tables, long point) throws SQLException {
		alterations().discard((table) -> tables.stream().anyMatch(table::equalsIgnoreCase));
		return this.schema.install(target, tables, point, Set.of(), false, () -> {
			this.schema.restoreRows(point, tables);
			return true;
		});
	}

	/**
	 * Discard the uncommitted changes of a table.
	 */
	public void restore(String table) throws SQLException {
		long last = this.log.lastPoint();
		Set<SchemaObject> target = this.history.schema(last);
		target.removeIf((object) -> !object.table().equalsIgnoreCase(table));
		Set<String> tables = target.stream().map(SchemaObject::table).collect(Collectors.toSet());
		install(target, tables, last);
		this.schema.reattach(last, tables);
		unstage(table);
	}

	/**
	 * Drop tables and views that were never committed.
	 * @param names their names, or an empty collection for all
	 */
	public void dropNew(Collection<String> names) throws SQLException {
		Set<String> found = status().stream()
			.filter((table) -> table.status().equals("new table"))
			.map(TableStatus::table)
			.filter((table) -> names.isEmpty() || names.stream().anyMatch(table::equalsIgnoreCase))
			.collect(Collectors.toSet());
		for (SchemaObject object : this.schema.live()) {
			if (found.contains(object.name())) {
				this.database.run(object.drop());
			}
		}
	}

}
