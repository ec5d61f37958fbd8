package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.definitions.changes.ColumnChange;
import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.RowsDigest;
import org.jspecify.annotations.Nullable;

/**
 * Notices when other clients write to a table between the transactions of the scripts, or
 * between these and their commit. It takes a digest of the uncommitted rows at the end of
 * a transaction, and compares it in the next one that names the table. So its work grows
 * with the changes, and not with the tables.
 * <p>
 * A transaction can end without that digest: it has changed too many rows, or Java code
 * has committed it. The table is then {@link MigrationRecord#EXPOSED}, and a revert finds
 * the rows of others by running the scripts again. That misses a write which a later
 * statement has overwritten, so such a statement makes the table
 * {@link MigrationRecord#MIXED}.
 */
final class ScriptChanges {

	private static final String NO_ROWS = new RowsDigest().toString();

	/**
	 * How many rows are read for digests between the statements of one script. Without a
	 * limit, a backfill in batches would read all earlier batches after each one.
	 */
	private static final long MAX_REREAD = 20_000;

	private final Database database;

	private final Map<String, String> digests = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The tables that were uncommitted before the script.
	 */
	private final Set<String> uncommitted = names();

	/**
	 * The tables that the script has named. For DDL, these are all its words.
	 */
	private final Set<String> named = names();

	/**
	 * Those that the present transaction has named.
	 */
	private final Set<String> locked = names();

	/**
	 * Those that it has named since their last digest.
	 */
	private final Set<String> outdated = names();

	/**
	 * Those that were outdated at the end of a transaction.
	 */
	private final Set<String> exposed = names();

	/**
	 * The columns that this script and the one before have added. A revert discards their
	 * values anyway.
	 */
	private final Set<String> added = names();

	private long rereadable = MAX_REREAD;

	private boolean interrupted;

	/**
	 * Begin a script.
	 * @param earlier the script before it, unless that is committed
	 * @param uncommitted the tables that have changes now
	 */
	ScriptChanges(Database database, @Nullable MigrationRecord earlier, Collection<String> uncommitted) {
		this.database = database;
		this.uncommitted.addAll(uncommitted);
		if (earlier != null) {
			this.digests.putAll(earlier.changes());
			for (MigrationRecord.Step step : earlier.steps()) {
				if (step.change() != null) {
					followAddedColumns(step.table(), step.change());
				}
			}
		}
	}

	private static Set<String> names() {
		return new TreeSet<>(String.CASE_INSENSITIVE_ORDER);
	}

	/**
	 * Note that a transaction of the script has ended, so that others can write.
	 */
	void interrupt() {
		this.interrupted = true;
		this.exposed.addAll(this.outdated);
		this.outdated.clear();
		this.locked.clear();
	}

	boolean isInterrupted() {
		return this.interrupted;
	}

	/**
	 * Check the tables that a statement may change, in its transaction.
	 */
	void before(SqlStatement statement, List<DataAccess> accesses) throws SQLException {
		Set<String> tables = names();
		for (DataAccess access : accesses) {
			tables.add(access.table());
			tables.addAll(access.sideEffects());
			access.sideEffects().forEach(this::overwrite);
			if (mayOverwrite(access)) {
				overwrite(access.table());
			}
		}
		if (accesses.isEmpty()) {
			SqlTokens.all(statement.sql()).forEach((token) -> tables.add(token.name()));
		}
		this.named.addAll(tables);
		this.outdated.addAll(tables);
		tables.removeIf((table) -> !this.locked.add(table) || !this.interrupted && !this.uncommitted.contains(table));
		check(tables);
	}

	/**
	 * An insert that reads its own table may replace a row of others, or take it for its
	 * own.
	 */
	private boolean mayOverwrite(DataAccess access) {
		return switch (access.kind()) {
			case QUERY -> false;
			case DELETE -> true;
			case UPDATE -> !access.assigned().stream().allMatch((column) -> isAdded(access.table(), column));
			case INSERT, COPY ->
				access.reads().stream().anyMatch((read) -> read.table().equalsIgnoreCase(access.table()));
		};
	}

	/**
	 * Note what a statement has done to the definition of a table.
	 */
	void altered(String table, ColumnChange change) {
		if (change.kind() == ColumnChange.Kind.RENAME_TABLE) {
			if (!MigrationRecord.isDigest(expected(table))) {
				this.digests.merge(change.to(), expected(table),
						(former, mark) -> former.equals(MigrationRecord.MIXED) ? former : mark);
			}
		}
		else if (Set.of(ColumnChange.Kind.DROP, ColumnChange.Kind.DROP_TABLE, ColumnChange.Kind.CONVERT)
			.contains(change.kind()) && !isAdded(table, change.column())) {
			overwrite(table);
		}
		followAddedColumns(table, change);
	}

	private void followAddedColumns(String table, ColumnChange change) {
		if (change.kind() == ColumnChange.Kind.ADD) {
			this.added.add(UndoneScripts.name(table, change.column()));
		}
		else if (change.kind() == ColumnChange.Kind.RENAME || change.kind() == ColumnChange.Kind.RENAME_TABLE) {
			// an older column may have one of their names now
			this.added.clear();
		}
	}

	private boolean isAdded(String table, String column) {
		return this.added.contains(UndoneScripts.name(table, column));
	}

	private void overwrite(String table) {
		if (expected(table).equals(MigrationRecord.EXPOSED)) {
			this.digests.put(table, MigrationRecord.MIXED);
		}
	}

	/**
	 * Take the digests after a statement whose transaction may end before the script.
	 */
	void after() throws SQLException {
		this.outdated.removeIf((table) -> !MigrationRecord.isDigest(expected(table)));
		Map<String, String> changed = changedRows(this.outdated);
		for (String table : List.copyOf(this.outdated)) {
			String digest = digestIfFew(changed.get(table));
			if (digest != null) {
				this.outdated.remove(table);
				this.digests.put(table, digest);
				this.digests.remove(table, NO_ROWS);
			}
		}
	}

	/**
	 * Mark tables as mixed unless they have just the rows that the scripts have left.
	 */
	void check(Collection<String> tables) throws SQLException {
		List<String> known = tables.stream().filter((table) -> MigrationRecord.isDigest(expected(table))).toList();
		Map<String, String> changed = changedRows(known);
		for (String table : known) {
			if (!expected(table).equals(digest(changed.get(table)))) {
				this.digests.put(table, MigrationRecord.MIXED);
			}
		}
	}

	/**
	 * End a script.
	 * @param tables those that have uncommitted changes now
	 */
	void end(Collection<String> tables) throws SQLException {
		Map<String, String> changed = changedRows(tables);
		for (String table : tables) {
			if (this.named.contains(table) || !this.uncommitted.contains(table)) {
				this.digests.put(table, atEnd(table, changed.get(table)));
			}
		}
	}

	/**
	 * If a table has changed since its last digest, that may also be the work of a
	 * statement that does not name it, such as {@code ALTER TYPE}.
	 */
	private String atEnd(String table, @Nullable String rows) throws SQLException {
		String expected = expected(table);
		if (!MigrationRecord.isDigest(expected)) {
			return expected;
		}
		if (!this.interrupted || this.locked.contains(table)) {
			return digest(rows);
		}
		return expected.equals(digest(rows)) ? expected : MigrationRecord.EXPOSED;
	}

	/**
	 * Return the last digest of a table, or the mark in its place.
	 */
	private String expected(String table) {
		String digest = this.digests.getOrDefault(table, NO_ROWS);
		return (this.exposed.contains(table) && MigrationRecord.isDigest(digest)) ? MigrationRecord.EXPOSED : digest;
	}

	Map<String, String> digests() {
		return this.digests;
	}

	/**
	 * Return where to read the uncommitted rows of those names that are tables with
	 * versions. A table without a history is new or rebuilt, so all its rows count.
	 */
	private Map<String, String> changedRows(Collection<String> names) throws SQLException {
		Map<String, String> sources = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		if (!names.isEmpty()) {
			this.database.forEach(
					(row) -> sources.put(row.getString(1),
							(row.getInt(2) != 0) ? "vc_u_" + row.getInt(2) : row.getString(1)),
					"SELECT name, history FROM vc_live WHERE type = 'table'");
		}
		return sources;
	}

	private @Nullable String digestIfFew(@Nullable String rows) throws SQLException {
		long count = (rows == null) ? 0 : Objects.requireNonNull(this.database.value(Long.class,
				"SELECT count(*) FROM (SELECT 1 FROM " + Database.quote(rows) + " LIMIT ?)", this.rereadable + 1));
		if (count > this.rereadable) {
			// counting has its price too, but smaller tables still get a digest
			this.rereadable /= 2;
			return null;
		}
		this.rereadable -= count;
		return digest(rows);
	}

	private String digest(@Nullable String rows) throws SQLException {
		return (rows == null) ? NO_ROWS
				: RowsDigest.of(this.database, rows, this.database.query((row) -> Database.quote(row.getString(1)),
						"SELECT name FROM pragma_table_info(?) ORDER BY cid", rows));
	}

}
