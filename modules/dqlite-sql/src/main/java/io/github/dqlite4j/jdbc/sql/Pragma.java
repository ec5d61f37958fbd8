package io.github.dqlite4j.jdbc.sql;

import java.util.Set;

/**
 * A PRAGMA.
 *
 * @param name the name in upper case, without a schema
 * @param hasValue whether it has a value or an argument
 */
public record Pragma(String name, boolean hasValue) {

	/**
	 * PRAGMAs that return rows although they have an argument.
	 */
	private static final Set<String> QUERIES_WITH_ARGUMENT = Set.of("TABLE_INFO", "TABLE_XINFO", "TABLE_LIST",
			"INDEX_LIST", "INDEX_INFO", "INDEX_XINFO", "FOREIGN_KEY_LIST", "FOREIGN_KEY_CHECK", "INTEGRITY_CHECK",
			"QUICK_CHECK", "SECURE_DELETE", "JOURNAL_SIZE_LIMIT", "MAX_PAGE_COUNT", "MMAP_SIZE", "ANALYSIS_LIMIT",
			"THREADS", "SOFT_HEAP_LIMIT", "HARD_HEAP_LIMIT", "JOURNAL_MODE");

	/**
	 * PRAGMAs that return no rows although they have no value.
	 */
	private static final Set<String> ACTIONS = Set.of("SHRINK_MEMORY", "CASE_SENSITIVE_LIKE");

	/**
	 * PRAGMAs that change the database or affect later writes of the transaction.
	 */
	private static final Set<String> WRITES = Set.of("USER_VERSION", "APPLICATION_ID", "SCHEMA_VERSION", "AUTO_VACUUM",
			"DEFER_FOREIGN_KEYS");

	/**
	 * PRAGMAs that change a setting of the connection and return its new value.
	 */
	private static final Set<String> ANSWERED_SETTINGS = Set.of("SECURE_DELETE", "JOURNAL_SIZE_LIMIT", "MMAP_SIZE",
			"ANALYSIS_LIMIT", "THREADS");

	/**
	 * Return whether the PRAGMA changes a setting of the connection.
	 */
	public boolean isSetting() {
		return this.hasValue && (kind() == StatementKind.PRAGMA_SETTING || ANSWERED_SETTINGS.contains(this.name));
	}

	StatementKind kind() {
		boolean action = ACTIONS.contains(this.name);
		if (!action && (!this.hasValue || QUERIES_WITH_ARGUMENT.contains(this.name))) {
			return StatementKind.PRAGMA_QUERY;
		}
		return WRITES.contains(this.name) ? StatementKind.PRAGMA_WRITE : StatementKind.PRAGMA_SETTING;
	}

}
