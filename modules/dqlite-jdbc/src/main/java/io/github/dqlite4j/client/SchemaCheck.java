package io.github.dqlite4j.client;

import java.util.regex.Pattern;

import io.github.dqlite4j.internal.catalog.ObjectQueries;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Makes the engine check whether its copy of the schema is up to date. The engine only
 * notices that another session has changed the tables when it executes a statement, after
 * it has compiled it and sent the column names. A {@code *} then returns the old names
 * with the new values, and some valid statements are rejected. Executing any statement
 * that reads the schema avoids this for later statements.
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

	private static final Pattern OUTDATED_SCHEMA = Pattern.compile(
			"table .+ has \\d+ columns but \\d+ values were "
					+ "supplied|SELECTs to the left and right of [A-Z ]+ do not have the same number of result columns",
			Pattern.DOTALL);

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
	static boolean mayBeOutdated(Response.Failure failure) {
		return failure.code() == 1 && OUTDATED_SCHEMA.matcher(failure.message()).matches();
	}

}
