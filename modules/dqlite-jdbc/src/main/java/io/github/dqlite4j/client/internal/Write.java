package io.github.dqlite4j.client.internal;

import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;

/**
 * One of several writes that are sent together.
 *
 * @param sql a statement that returns no rows
 * @param parameters its values
 * @param oneRow whether it must change exactly one row
 */
public record Write(String sql, Parameters parameters, boolean oneRow) {

	/**
	 * Return whether a response is the expected one.
	 */
	public boolean accepts(Response response) {
		return response instanceof Response.Result result && (!this.oneRow || result.rowsAffected() == 1);
	}

}
