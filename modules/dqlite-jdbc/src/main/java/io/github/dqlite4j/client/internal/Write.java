package io.github.dqlite4j.client.internal;

import java.util.List;

import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;

/**
 * One of several writes that are sent together.
 *
 * @param sql a statement that returns no rows
 * @param parameters its values
 * @param rows how many rows it must change, or {@link #ANY_ROWS}
 */
public record Write(String sql, Parameters parameters, int rows) {

	/**
	 * Accepts each update count.
	 */
	public static final int ANY_ROWS = -1;

	/**
	 * The most that are sent together. Their answers must fit into the buffers of the
	 * connection while it still sends.
	 */
	public static final int MAX_TOGETHER = 128;

	private static final int MAX_LENGTH = 256 * 1024;

	/**
	 * Return whether writes with these values are few and small enough to be sent
	 * together.
	 */
	public static boolean fitTogether(List<Parameters> values) {
		return values.size() <= MAX_TOGETHER && values.stream().mapToLong(Parameters::length).sum() <= MAX_LENGTH;
	}

	/**
	 * Return whether a response is the expected one.
	 */
	public boolean accepts(Response response) {
		return response instanceof Response.Result result
				&& (this.rows == ANY_ROWS || result.rowsAffected() == this.rows);
	}

}
