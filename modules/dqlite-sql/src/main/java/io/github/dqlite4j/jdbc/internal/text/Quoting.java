package io.github.dqlite4j.jdbc.internal.text;

/**
 * Writes names and strings as SQL.
 */
public final class Quoting {

	private Quoting() {
	}

	/**
	 * Return a name in double quotes. In an expression, SQLite takes it for a string if
	 * there is no such column.
	 */
	public static String name(String name) {
		return '"' + name.replace("\"", "\"\"") + '"';
	}

	/**
	 * Return a name in backticks, which SQLite never takes for a string.
	 */
	public static String identifier(String name) {
		return '`' + name.replace("`", "``") + '`';
	}

	/**
	 * Return a string literal.
	 */
	public static String literal(String text) {
		return '\'' + text.replace("'", "''") + '\'';
	}

}
