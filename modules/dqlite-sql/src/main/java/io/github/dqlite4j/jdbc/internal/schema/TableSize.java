package io.github.dqlite4j.jdbc.internal.schema;

import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

import org.jspecify.annotations.Nullable;

/**
 * What the planner's statistics say about a table. They may be outdated, so only the
 * speed of a statement may depend on them.
 *
 * @param rows the number of its rows
 * @param rowsPerValue how many share a value, for each column with which an index begins
 */
public record TableSize(long rows, Map<String, Long> rowsPerValue) {

	/**
	 * Read the lines of {@code ObjectQueries.STATISTICS}.
	 * @return {@code null} if there are none
	 */
	public static @Nullable TableSize parse(List<String> lines) {
		long rows = 0;
		Map<String, Long> rowsPerValue = new TreeMap<>();
		for (String line : lines) {
			String[] parts = line.split(" ", 3);
			rows = Math.max(rows, Long.parseLong(parts[0]));
			if (Long.parseLong(parts[1]) > 0) {
				rowsPerValue.merge(parts[2].toLowerCase(Locale.ROOT), Long.parseLong(parts[1]), Math::max);
			}
		}
		return (rows > 0) ? new TableSize(rows, rowsPerValue) : null;
	}

	/**
	 * Return whether an index on a column was measured.
	 */
	public boolean hasFigure(Table.Column column) {
		return this.rowsPerValue.containsKey(column.name().toLowerCase(Locale.ROOT));
	}

	/**
	 * Return how many rows share a value of a column; all if that is not known.
	 */
	public long rowsPerValue(Table.Column column) {
		return this.rowsPerValue.getOrDefault(column.name().toLowerCase(Locale.ROOT), this.rows);
	}

}
