package io.github.dqlite4j.versions.internal.merging;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;

import io.github.dqlite4j.jdbc.internal.schema.DataAccess;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import io.github.dqlite4j.versions.internal.storage.Database;
import io.github.dqlite4j.versions.internal.storage.MigrationRecord;
import io.github.dqlite4j.versions.internal.storage.RowsDigest;

/**
 * Notices when other clients write to a table between a script and its commit, or between
 * two scripts. It compares digests of the uncommitted rows, so its work grows with the
 * changes, and not with the tables.
 */
final class ScriptChanges {

	private static final String NO_ROWS = new RowsDigest().toString();

	private final Database database;

	private final Map<String, String> digests = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * The tables that were uncommitted before the script.
	 */
	private final Set<String> uncommitted = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private final Set<String> named = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	private boolean interrupted;

	/**
	 * Begin a script.
	 * @param earlier the {@link MigrationRecord#changes} of the scripts before it
	 * @param uncommitted the tables that have changes now
	 */
	ScriptChanges(Database database, Map<String, String> earlier, Collection<String> uncommitted) {
		this.database = database;
		this.digests.putAll(earlier);
		this.uncommitted.addAll(uncommitted);
	}

	/**
	 * Note that a transaction of the script has ended, so that others can write.
	 */
	void interrupt() {
		this.interrupted = true;
	}

	boolean isInterrupted() {
		return this.interrupted;
	}

	/**
	 * Check the tables that a statement may change.
	 */
	void before(SqlStatement statement, List<DataAccess> accesses) throws SQLException {
		List<String> names = new ArrayList<>();
		accesses.forEach((access) -> names.addAll(access.sideEffects()));
		if (accesses.isEmpty()) {
			SqlTokens.all(statement.sql()).forEach((token) -> names.add(token.name()));
		}
		accesses.forEach((access) -> names.add(access.table()));
		for (String name : names) {
			if (this.named.add(name) && (this.interrupted || this.uncommitted.contains(name))) {
				check(name);
			}
		}
	}

	/**
	 * Mark a table as mixed unless it has just the rows that the scripts have left.
	 */
	void check(String table) throws SQLException {
		String expected = this.digests.getOrDefault(table, NO_ROWS);
		if (isDigest(expected) && !expected.equals(digest(table))) {
			this.digests.put(table, MigrationRecord.MIXED);
		}
	}

	/**
	 * End a script.
	 * @param changed the tables that have uncommitted changes now
	 */
	void end(Collection<String> changed) throws SQLException {
		for (String table : changed) {
			if ((this.named.contains(table) || !this.uncommitted.contains(table))
					&& isDigest(this.digests.getOrDefault(table, NO_ROWS))) {
				this.digests.put(table, this.interrupted ? MigrationRecord.EXPOSED : digest(table));
			}
		}
	}

	private static boolean isDigest(String changes) {
		return !changes.equals(MigrationRecord.MIXED) && !changes.equals(MigrationRecord.EXPOSED);
	}

	Map<String, String> digests() {
		return this.digests;
	}

	/**
	 * A table without a history is new or rebuilt, so all its rows count.
	 */
	private String digest(String table) throws SQLException {
		Integer history = this.database.value(Integer.class,
				"SELECT history FROM vc_live WHERE type = 'table' AND name = ? COLLATE NOCASE", table);
		if (history == null) {
			return NO_ROWS;
		}
		String rows = (history != 0) ? "vc_u_" + history : table;
		return RowsDigest.of(this.database, rows, this.database.query((row) -> Database.quote(row.getString(1)),
				"SELECT name FROM pragma_table_info(?) ORDER BY cid", rows));
	}

}
