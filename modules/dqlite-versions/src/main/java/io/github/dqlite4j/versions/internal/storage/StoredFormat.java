package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.List;
import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;

/**
 * The number of the format in which a branch stores its versions. Format 1 has no number.
 * Format 2 only adds tables and changes views, so that clients of format 1 keep working
 * during an upgrade.
 */
public final class StoredFormat {

	/**
	 * The format that this module writes.
	 */
	public static final int CURRENT = 2;

	/**
	 * In place of a format, for a database without versions.
	 */
	public static final int NONE = 0;

	private static final List<String> FORMAT_2 = List.of(
			"CREATE TABLE vc_format (number INTEGER NOT NULL, upgraded INTEGER NOT NULL)",
			"INSERT INTO vc_format SELECT 2, EXISTS (SELECT 1 FROM vc_commit)", "DROP VIEW vc_live", VersionTables.LIVE,
			"CREATE TABLE vc_id_range (name TEXT PRIMARY KEY, first INTEGER NOT NULL, last INTEGER NOT NULL) WITHOUT ROWID",
			"CREATE TABLE IF NOT EXISTS dolt_settings (name TEXT PRIMARY KEY CHECK (name IN ('size_limit')), value TEXT NOT NULL) WITHOUT ROWID",
			"CREATE TABLE vc_virtual_start (name TEXT PRIMARY KEY, digest TEXT NOT NULL) WITHOUT ROWID",
			// lends its types to the columns of earlier states
			"CREATE TABLE vc_type (\"INTEGER\" INTEGER, \"REAL\" REAL, \"TEXT\" TEXT, \"NUMERIC\" vc_value, \"BLOB\")",
			"""
					CREATE TABLE vc_origin (history INTEGER NOT NULL, key TEXT NOT NULL, gen INTEGER NOT NULL,
						hash TEXT NOT NULL, PRIMARY KEY (history, key, gen)) WITHOUT ROWID""", """
					CREATE TABLE vc_merged (seq INTEGER PRIMARY KEY, hash TEXT NOT NULL UNIQUE, run INTEGER NOT NULL,
						base INTEGER NOT NULL, live INTEGER NOT NULL)""",
			"CREATE INDEX vc_merged_run ON vc_merged (run)", "CREATE INDEX vc_merged_base ON vc_merged (base)", """
					CREATE TABLE vc_merged_table (seq INTEGER NOT NULL, name TEXT NOT NULL, part INTEGER NOT NULL,
						data INTEGER NOT NULL, definition INTEGER NOT NULL, content BLOB NOT NULL,
						PRIMARY KEY (seq, name, part))""");

	private StoredFormat() {
	}

	/**
	 * Return the format of a database, or 0 if it has no versions.
	 * @throws SQLException if the format is newer than this module
	 */
	public static int of(Database database) throws SQLException {
		List<String> names = database.strings(
				"SELECT name FROM sqlite_schema WHERE name IN ('vc_live', 'vc_conflict') OR name = 'vc_format' AND "
						+ SystemTables.CONDITION);
		boolean complete = names.containsAll(List.of("vc_live", "vc_conflict"));
		if (!names.contains("vc_format")) {
			return complete ? 1 : NONE;
		}
		int number = Objects.requireNonNullElse(database.value(Integer.class, "SELECT max(number) FROM vc_format"),
				CURRENT);
		if (number > CURRENT) {
			throw new SQLException(
					"The versions of this database have the format " + number
							+ ", but this dqlite-versions only knows the formats up to " + CURRENT
							+ ". Nothing was changed: upgrade the application",
					SqlState.OBJECT_NOT_IN_PREREQUISITE_STATE);
		}
		return complete ? number : NONE;
	}

	/**
	 * Return whether a client of format 1 has written the views of a table.
	 */
	static boolean hasEarlierViews(Database database) throws SQLException {
		return database.exists("""
				SELECT 1 FROM sqlite_schema WHERE type = 'view' AND name GLOB 'dolt_blame_*'
				AND instr(sql, 'vc_h_') AND NOT instr(sql, 'vc_origin')""");
	}

	/**
	 * Return the histories with a trigger that does not {@link HistoryTable#HOLD hold}
	 * its images, or does not search {@link HistoryTable#ALL_KEYS all keys}. A client
	 * before format 7 writes these whenever it changes a definition, so no number could
	 * say that there are none.
	 */
	public static List<Integer> withEarlierTriggers(Database database) throws SQLException {
		return database.query((row) -> row.getInt(1), """
				SELECT DISTINCT CAST(substr(name, 4) AS INTEGER) FROM sqlite_schema WHERE type = 'trigger'
				AND name GLOB 'vc_[0-9]*_[duvbi]' AND instr(sql, 'INSERT INTO vc_d_')
				AND (NOT instr(sql, ?) OR name GLOB '*b' AND NOT instr(sql, ?))""", HistoryTable.HOLD,
				HistoryTable.ALL_KEYS);
	}

	/**
	 * Add the tables of the current format, in the open transaction.
	 */
	static void addTables(Database database) throws SQLException {
		if (of(database) < CURRENT) {
			database.define(FORMAT_2);
		}
	}

}
