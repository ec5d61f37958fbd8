package io.github.dqlite4j.hibernate;

/**
 * SQL that converts a {@code like} pattern to a {@code glob} pattern when the query runs.
 * {@code like} is case-sensitive in JPQL but not in SQLite, whereas {@code glob} is.
 */
final class GlobExpression {

	private GlobExpression() {
	}

	/**
	 * Return the SQL before a pattern without an escape character.
	 * @return the beginning of nested {@code replace} calls
	 */
	static String prefix() {
		return "replace(".repeat(5);
	}

	/**
	 * Return the SQL after a pattern without an escape character.
	 * @return the end of the calls started by {@link #prefix()}
	 */
	static String suffix() {
		return ",'[','[[]'),'*','[*]'),'?','[?]'),'%','*'),'_','?')";
	}

	/**
	 * Return the SQL before a pattern with an escape character.
	 * @return the beginning of nested {@code replace} calls
	 */
	static String escapedPrefix() {
		return "replace(".repeat(12);
	}

	/**
	 * Return the SQL after a pattern with an escape character. Escaped wildcards and
	 * escape characters are replaced with control characters while the rest is converted.
	 * Any other escaped character is used literally.
	 * @param escape SQL for the escape character
	 * @return the end of the calls started by {@link #escapedPrefix()}
	 */
	static String escapedSuffix(String escape) {
		return "," + escape + "||" + escape + ",char(1))," + escape + "||'%',char(2))," + escape + "||'_',char(3)),"
				+ escape + ",'')" + suffix() + ",char(3),'_'),char(2),'%'),char(1),case when " + escape
				+ " in ('*','?','[') then '['||" + escape + "||']' else " + escape + " end)";
	}

}
