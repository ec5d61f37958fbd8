package io.github.dqlite4j.jdbc.internal.text;

/**
 * The words of advice for statements of PostgreSQL, MySQL or H2.
 */
public final class ForeignSql {

	/**
	 * What comes before an advice.
	 */
	public static final String PREFIX = "In dqlite (SQLite) ";

	private ForeignSql() {
	}

}
