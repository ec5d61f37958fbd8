package io.github.dqlite4j.versions.internal.storage;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

import io.github.dqlite4j.jdbc.internal.schema.SystemTables;

/**
 * Finds what an application has named like a system table, for example {@code vc_fund}.
 * It has no versions, because {@link VersionTables#LIVE}, which clients of all releases
 * share, leaves out the whole prefix.
 *
 * @param database the database of the branch
 */
record ReservedNames(Database database) {

	private static final Logger logger = LoggerFactory.getLogger(ReservedNames.class);

	private static final Set<String> reported = ConcurrentHashMap.newKeySet();

	/**
	 * The triggers that record the changes of a table have names such as {@code vc_7_d}.
	 */
	private static final String CANDIDATES = """
			SELECT name, sql FROM sqlite_schema WHERE (name GLOB 'vc_*' OR name GLOB 'dolt_*' AND name = tbl_name)
			AND NOT (type = 'trigger' AND instr(sql, 'INSERT INTO vc_d_'))
			AND tbl_name NOT IN (SELECT name FROM sqlite_schema WHERE %s) AND\s""".formatted(SystemTables.CONDITION);

	/**
	 * Return the definitions of such tables by their names.
	 */
	Map<String, String> tables() throws SQLException {
		return definitions("type = 'table' AND name NOT IN (SELECT name FROM vc_virtual)");
	}

	/**
	 * Log each such table, view, index and trigger once, unless its table is excluded on
	 * purpose.
	 */
	void warn() throws SQLException {
		for (String name : definitions(
				"NOT EXISTS (SELECT 1 FROM dolt_ignore WHERE ignored AND tbl_name GLOB replace(pattern, '%', '*'))")
			.keySet()) {
			if (reported.add(name)) {
				logger.warn(
						"'{}' has no versions, because names that begin with vc_ or dolt_ are reserved. Commits, resets "
								+ "and merges leave it out. Rename it, or add its table to dolt_ignore",
						name);
			}
		}
	}

	private Map<String, String> definitions(String condition) throws SQLException {
		Map<String, String> definitions = new HashMap<>();
		this.database.forEach((row) -> definitions.put(row.getString(1), row.getString(2)), CANDIDATES + condition);
		return definitions;
	}

}
