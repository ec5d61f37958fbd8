package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.ResultSet;

import org.jspecify.annotations.Nullable;

/**
 * One result of an execution: rows or an update count.
 *
 * @param rows the rows, or {@code null} for an update count
 * @param updateCount the number of changed rows; -1 for rows
 * @param warning what the application should know about the statement, if anything
 */
public record Result(@Nullable ResultSet rows, long updateCount, @Nullable String warning) {

	/**
	 * What follows the last result.
	 */
	public static final Result END = new Result(null, -1, null);

	static final Result NO_CHANGES = new Result(null, 0, null);

	static Result of(ResultSet rows) {
		return new Result(rows, -1, null);
	}

	static Result of(long updateCount) {
		return new Result(null, updateCount, null);
	}

}
