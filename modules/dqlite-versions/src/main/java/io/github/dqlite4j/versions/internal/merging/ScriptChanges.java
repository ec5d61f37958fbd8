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
	 * The tables that were uncommitted before the script, and that it has not named yet.
	 */
	private final Set<String> untouched = new TreeSet<>(String.CASE_INSENSITIVE_ORDER);

	/**
	 * Begin a script.
	 * @param earlier the {@link MigrationRecord#changes} of the scripts before it
	 * @param uncommitted the tables that have changes now
	 */
	ScriptChanges(Database database, Map<String, String> earlier, Collection<String> uncommitted) {
		this.database = database;
		this.digests.putAll(earlier);
		this.untouched.addAll(uncommitted);
	}

	/**
	 * Check the tables that a statement may change.
	 */
	void before(SqlStatement statement, List<DataAccess> accesses) throws SQLException {
		if (this.untouched.isEmpty()) {
			return;
		}
		List<String> names = new ArrayList<>();
		accesses.forEach((access) -> names.addAll(access.sideEffects()));
		if (accesses.isEmpty()) {
			SqlTokens.all(statement.sql()).forEach((token) -> names.add(token.name()));
		}
		accesses.forEach((access) -> names.add(access.table()));
		for (String name : names) {
			if (this.untouched.remove(name)) {
				check(name);
			}
		}
	}

	/**
	 * Mark a table as mixed unless it has just the rows that the scripts have left.
	 */
	void check(String table) throws SQLException {
		String expected = this.digests.getOrDefault(table, NO_ROWS);
		if (!expected.equals(MigrationRecord.MIXED) && !expected.equals(digest(table))) {
			this.digests.put(table, MigrationRecord.MIXED);
		}
	}

	/**
	 * End a script.
	 * @param uncommitted the tables that have changes now
	 * @param interrupted whether others could write between its statements
	 */
	void end(Collection<String> uncommitted, boolean interrupted) throws SQLException {
		for (String table : uncommitted) {
			if (!this.untouched.contains(table) && !MigrationRecord.MIXED.equals(this.digests.get(table))) {
				this.digests.put(table, interrupted ? MigrationRecord.MIXED : digest(table));
			}
		}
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
