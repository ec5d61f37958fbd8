package io.github.dqlite4j.versions.internal.storage;

/**
 * The changed tables that a commit includes.
 */
public enum Staging {

	/**
	 * The staged tables.
	 */
	ADDED("staged"),

	/**
	 * The staged tables and all that were committed before.
	 */
	KNOWN("staged OR status <> 'new table'"),

	/**
	 * All changed tables.
	 */
	ALL("1");

	private final String condition;

	Staging(String condition) {
		this.condition = condition;
	}

	/**
	 * Return the query for the names of the tables.
	 */
	public String query() {
		return "SELECT table_name FROM dolt_status WHERE status <> 'conflict' AND (" + this.condition + ")";
	}

}
