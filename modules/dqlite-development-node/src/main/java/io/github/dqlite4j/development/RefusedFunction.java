package io.github.dqlite4j.development;

import java.sql.SQLException;

import org.sqlite.Function;
import org.sqlite.SQLiteConnection;

/**
 * Takes the place of a function that the engine does not have. SQLite's JDBC driver can't
 * remove one.
 */
final class RefusedFunction extends Function {

	/**
	 * The driver adds SQLITE_UTF16 to the flags, which makes this SQLITE_ANY. A function
	 * for UTF-16 alone would not replace the one for UTF-8.
	 */
	private static final int ANY_ENCODING = 1;

	private final String name;

	private RefusedFunction(String name) {
		this.name = name;
	}

	/**
	 * Refuse {@code fts3_tokenizer}, which takes and returns addresses of native memory.
	 */
	static void refusePointers(SQLiteConnection connection) throws SQLException {
		String name = "fts3_tokenizer";
		Function.create(connection, name, new RefusedFunction(name), 1, ANY_ENCODING);
		Function.create(connection, name, new RefusedFunction(name), 2, ANY_ENCODING);
	}

	@Override
	protected void xFunc() throws SQLException {
		error("no such function: " + this.name);
	}

}
