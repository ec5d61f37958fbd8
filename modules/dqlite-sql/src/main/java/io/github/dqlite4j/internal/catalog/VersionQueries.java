package io.github.dqlite4j.internal.catalog;

/**
 * The queries for whether a database has versions, and what has a history.
 */
public final class VersionQueries {

	private static final String OWN_TRIGGERS = """
			FROM main.sqlite_schema WHERE type = 'trigger' AND name GLOB 'vc_[0-9]*'
			AND instr(sql, 'INSERT INTO vc_d_')""";

	private static final String WITH_HISTORY = "(SELECT DISTINCT tbl_name " + OWN_TRIGGERS + ")";

	/**
	 * Returns a row if the database has versions.
	 */
	public static final String HAS_VERSIONS = ObjectQueries.named("dolt_log")
			+ " AND sql GLOB 'CREATE VIEW dolt_log AS*vc_head*'";

	/**
	 * Selects table and name of each trigger that keeps a history.
	 */
	public static final String TRIGGERS = "SELECT tbl_name, name " + OWN_TRIGGERS;

	/**
	 * Selects table and declared type of each column with a history.
	 */
	public static final String COLUMN_TYPES = "SELECT t.tbl_name, c.type FROM " + WITH_HISTORY
			+ " t CROSS JOIN pragma_table_xinfo(t.tbl_name, 'main') c";

	/**
	 * Selects the tables whose history knows their rows by their row IDs.
	 */
	public static final String TABLES_WITHOUT_KEY = """
			SELECT name FROM vc_schema WHERE gone IS NULL AND history > 0 AND columns LIKE '["_rowid_"%'""";

	private VersionQueries() {
	}

	/**
	 * Select the name of each table with a history and of each other table or view that
	 * meets a condition, and whether a temporary one hides it.
	 */
	public static String tables(String condition) {
		return """
				SELECT name, name COLLATE NOCASE IN (SELECT name FROM sqlite_temp_schema WHERE type IN ('table', 'view'))
				FROM main.sqlite_schema WHERE type IN ('table', 'view') AND (name IN %s OR %s)"""
			.formatted(WITH_HISTORY, condition);
	}

}
