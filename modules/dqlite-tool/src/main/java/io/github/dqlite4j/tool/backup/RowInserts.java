package io.github.dqlite4j.tool.backup;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.Arrays;
import java.util.List;

/**
 * Sends rows of a file as INSERTs of several rows each, which saves both sides the work
 * of a request for each row. The driver would not join the rows of a table with a foreign
 * key, since it can't know that a restore has switched these off.
 */
final class RowInserts {

	private static final int MAX_ROWS = 128;

	/**
	 * Larger statements would be no faster. A value counts as eight bytes at least, so
	 * this also keeps them far below SQLite's limit of 32,766 parameters.
	 */
	private static final long MAX_BYTES = 32 * 1024;

	private RowInserts() {
	}

	/**
	 * Insert rows in their order.
	 */
	static void write(Connection connection, SourceTable table, List<SourceRow> rows) throws SQLException {
		int start = 0;
		while (start < rows.size()) {
			boolean[] form = rows.get(start).asBytes();
			int end = start;
			while (end < rows.size() && Arrays.equals(rows.get(end).asBytes(), form)) {
				end++;
			}
			writeAlike(connection, table, rows.subList(start, end));
			start = end;
		}
	}

	/**
	 * The number of rows in a statement is a power of two, so that the node prepares few
	 * statements.
	 */
	private static void writeAlike(Connection connection, SourceTable table, List<SourceRow> rows) throws SQLException {
		long largest = rows.stream().mapToLong(SourceRow::bytes).max().orElseThrow();
		int most = Math.clamp(MAX_BYTES / largest, 1, MAX_ROWS);
		List<SourceRow> rest = rows;
		while (!rest.isEmpty()) {
			int together = Integer.highestOneBit(Math.min(most, rest.size()));
			int count = rest.size() - rest.size() % together;
			writeBatch(connection, table, rest.subList(0, count), together);
			rest = rest.subList(count, rest.size());
		}
	}

	private static void writeBatch(Connection connection, SourceTable table, List<SourceRow> rows, int together)
			throws SQLException {
		try (PreparedStatement insert = RestoreTarget.prepare(connection,
				table.insertSql(rows.getFirst().asBytes(), together))) {
			for (int start = 0; start < rows.size(); start += together) {
				SourceRow.bind(insert, rows.subList(start, start + together)).addBatch();
			}
			insert.executeBatch();
		}
	}

}
