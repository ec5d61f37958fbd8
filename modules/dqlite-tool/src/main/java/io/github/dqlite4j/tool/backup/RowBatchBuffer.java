package io.github.dqlite4j.tool.backup;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * Rows of a table that are written in one transaction. They are kept until it is
 * committed. Their number and size are limited, because a transaction is one entry of the
 * replicated log and blocks others while it is sent.
 */
final class RowBatchBuffer {

	private static final int MAX_ROWS = 5_000;

	private static final long MAX_BYTES = 4L * 1024 * 1024;

	private static final int BATCH_ROWS = 500;

	private final SourceTable table;

	private final int width;

	private final boolean utf8;

	private final List<SourceRow> rows = new ArrayList<>();

	private long bytes;

	RowBatchBuffer(SourceTable table, boolean utf8) {
		this.table = table;
		this.width = table.values().size();
		this.utf8 = utf8;
	}

	boolean isFull() {
		return this.rows.size() >= MAX_ROWS || this.bytes >= MAX_BYTES;
	}

	int size() {
		return this.rows.size();
	}

	void clear() {
		this.rows.clear();
		this.bytes = 0;
	}

	/**
	 * Add the current row of a result.
	 */
	void add(ResultSet source) throws SQLException {
		SourceRow row = SourceRow.read(source, this.width, this.utf8);
		this.rows.add(row);
		this.bytes += row.bytes();
	}

	/**
	 * Write some of the rows.
	 * @param from the index of the first one
	 * @param to the index after the last one
	 */
	void writeTo(Connection connection, int from, int to) throws SQLException {
		int start = from;
		while (start < to) {
			boolean[] form = this.rows.get(start).asBytes();
			int end = start;
			while (end < to && end - start < BATCH_ROWS && Arrays.equals(this.rows.get(end).asBytes(), form)) {
				end++;
			}
			write(connection, form, this.rows.subList(start, end));
			start = end;
		}
	}

	private void write(Connection connection, boolean[] form, List<SourceRow> batch) throws SQLException {
		try (PreparedStatement insert = RestoreTarget.prepare(connection, this.table.insertSql(form))) {
			for (SourceRow row : batch) {
				for (int i = 0; i < this.width; i++) {
					insert.setObject(i + 1, row.values()[i]);
				}
				insert.addBatch();
			}
			insert.executeBatch();
		}
	}

}
