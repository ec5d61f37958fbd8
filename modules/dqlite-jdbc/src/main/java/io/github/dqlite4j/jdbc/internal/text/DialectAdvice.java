package io.github.dqlite4j.jdbc.internal.text;

/**
 * The words of advice for statements of PostgreSQL, MySQL or H2.
 */
public final class DialectAdvice {

	/**
	 * What comes before an advice.
	 */
	public static final String PREFIX = "In dqlite (SQLite) ";

	/**
	 * The advice for a script that may be MySQL's.
	 */
	public static final String MYSQL_SCRIPTS = "For scripts of MySQL, set spring.datasource.dqlite.mysql-scripts=true, or give the tool --mysql";

	private DialectAdvice() {
	}

}
