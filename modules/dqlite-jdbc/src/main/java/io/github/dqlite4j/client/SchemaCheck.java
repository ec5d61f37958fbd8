package io.github.dqlite4j.client;

import java.util.regex.Pattern;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;

/**
 * Makes the engine check whether its copy of the schema is up to date. The engine only
 * notices that another session has changed the tables when it executes a statement, after
 * it has compiled it. So some valid statements are rejected, and in an older engine a
 * {@code *} returns the old names with the new values. Executing any statement that reads
 * the schema avoids this for later statements.
 * <p>
 * The check is prepared when a session is opened and sent in the same round trip as the
 * statement.
 */
final class SchemaCheck {

	/**
	 * The identifier of the first prepared statement of a session.
	 */
	private static final int STATEMENT_ID = 0;

	private static final String SQL = ObjectQueries.RELOAD;

	/**
	 * SQLite's messages for a number or a name of columns that does not fit.
	 */
	private static final Pattern OUTDATED_SCHEMA = Pattern
		.compile(String.join("|", "table .+ has \\d+ columns but \\d+ values were supplied",
				"SELECTs to the left and right of [A-Z ]+ do not have the same number of result columns",
				"table .+ has \\d+ values for \\d+ columns", "expected \\d+ columns for .+ but got \\d+",
				"\\w+ (ORDER|GROUP) BY term (out of range|does not match).+", "cannot join using column .+",
				"sub-select returns \\d+ columns - expected \\d+", "row value misused"), Pattern.DOTALL);

	private SchemaCheck() {
	}

	/**
	 * Return the request that prepares the check. It must be the first prepare request of
	 * a connection.
	 */
	static Request prepare() {
		return Request.prepare(SQL);
	}

	/**
	 * Return the check, which returns no rows.
	 */
	static Request request() {
		return Request.query(STATEMENT_ID, Parameters.NONE);
	}

	/**
	 * Return whether a statement may have failed to compile because of an outdated
	 * schema. For a missing table or column, the engine checks the schema itself.
	 */
	static boolean mayBeOutdated(long code, String message) {
		return code == 1 && OUTDATED_SCHEMA.matcher(message).matches();
	}

}
