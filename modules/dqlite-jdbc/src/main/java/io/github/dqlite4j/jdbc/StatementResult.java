package io.github.dqlite4j.jdbc;

import org.jspecify.annotations.Nullable;

/**
 * One result of an execution: rows or an update count.
 *
 * @param rows the rows, or {@code null} for an update count
 * @param updateCount the number of changed rows; -1 for rows
 */
record StatementResult(@Nullable DqliteResultSet rows, long updateCount) {

	static StatementResult of(DqliteResultSet rows) {
		return new StatementResult(rows, -1);
	}

	static StatementResult of(long updateCount) {
		return new StatementResult(null, updateCount);
	}

}
