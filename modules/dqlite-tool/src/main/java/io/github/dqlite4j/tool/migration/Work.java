package io.github.dqlite4j.tool.migration;

/**
 * What a statement does to a table, for a time that grows with its rows. The heavier
 * kinds come first.
 */
enum Work {

	REBUILDS("rebuilds %s"),

	REWRITES("writes all rows of %s"),

	FILLS_UP("may write all rows of %s that are older than the column"),

	SORTS("sorts all rows of %s"),

	EMPTIES("frees all pages of %s"),

	SCANS("goes through all rows of %s"),

	SEARCHES("goes through the matching rows of %s");

	private final String description;

	Work(String description) {
		this.description = description;
	}

	/**
	 * Return whether the pages that it writes grow with the table, whatever the
	 * statement.
	 */
	boolean writesPages() {
		return compareTo(SORTS) <= 0;
	}

	String on(String table) {
		return this.description.formatted(table);
	}

}
