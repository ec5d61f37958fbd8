package io.github.dqlite4j.jdbc.internal.text;

/**
 * The words of advice for statements of PostgreSQL, MySQL or H2.
 */
public final class DialectAdvice {

	private static final String PREFIX = "In dqlite (SQLite), ";

	/**
	 * The advice for a script that may be MySQL's.
	 */
	public static final String MYSQL_SCRIPTS = "For scripts of MySQL, set spring.datasource.dqlite.mysql-scripts=true, or give the tool --mysql";

	private DialectAdvice() {
	}

	/**
	 * Return the sentence for an advice.
	 * @param remedy what completes it, such as "write SET" or "there are no users"
	 */
	public static String sentence(String remedy) {
		return PREFIX + remedy;
	}

	/**
	 * Return whether a message has such a sentence.
	 */
	public static boolean isIn(String message) {
		return message.contains(PREFIX);
	}

}
