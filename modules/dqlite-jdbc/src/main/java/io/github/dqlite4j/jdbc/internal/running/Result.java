package io.github.dqlite4j.jdbc.internal.running;

import java.sql.ResultSet;

import org.jspecify.annotations.Nullable;

/**
 * One result of an execution: rows or an update count.
 *
 * @param rows the rows, or {@code null} for an update count
 * @param updateCount the number of changed rows; -1 for rows
 */
public record Result(@Nullable ResultSet rows, long updateCount) {

	/**
	 * What follows the last result.
	 */
	public static final Result END = new Result(null, -1);

	static final Result NO_CHANGES = new Result(null, 0);

	static Result of(ResultSet rows) {
		return new Result(rows, -1);
	}

	static Result of(long updateCount) {
		return new Result(null, updateCount);
	}

}
