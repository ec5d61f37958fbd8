package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.function.Supplier;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.SqlExceptions;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Base class for the cursor of a result set.
 */
abstract class ResultCursor {

	private final DqliteStatement statement;

	private final List<String> columnNames;

	private volatile boolean closed;

	private @Nullable Map<String, Integer> columnByLabel;

	private ValueType @Nullable [] firstTypes;

	ResultCursor(DqliteStatement statement, List<String> columnNames) {
		this.statement = statement;
		this.columnNames = columnNames;
	}

	/**
	 * Move to the next row.
	 * @return {@code false} after the last row
	 */
	abstract boolean next() throws SQLException;

	/**
	 * Return the batch that is positioned on the current row.
	 * @return the batch, or {@code null} if there is no current row
	 */
	abstract @Nullable RowBatch current();

	/**
	 * Return the first row. It may have to be read ahead.
	 * @return the batch, or {@code null} if there is no row
	 */
	abstract @Nullable RowBatch firstRow() throws SQLException;

	/**
	 * Return the index of the current row.
	 * @return the index, starting at 1; 0 if there is no current row
	 */
	abstract int rowNumber();

	abstract boolean isBeforeFirst() throws SQLException;

	abstract boolean isAfterLast() throws SQLException;

	/**
	 * Return whether all rows were received.
	 */
	abstract boolean isReceived();

	/**
	 * Discard the remaining rows, to free the connection.
	 */
	abstract void release() throws SQLException;

	final DqliteStatement statement() throws SQLException {
		requireOpen();
		return this.statement;
	}

	final DqliteConnection connection() {
		return this.statement.connection();
	}

	final List<String> columnNames() {
		return this.columnNames;
	}

	/**
	 * Return the types of the values in the first row.
	 * @return the types; all NULL if there is no row
	 */
	final ValueType[] typesOfFirstRow() throws SQLException {
		requireOpen();
		ValueType[] types = this.firstTypes;
		if (types == null) {
			RowBatch row = firstRow();
			types = new ValueType[this.columnNames.size()];
			for (int i = 0; i < types.length; i++) {
				types[i] = (row != null) ? row.type(i) : ValueType.NULL;
			}
			this.firstTypes = types;
		}
		return types;
	}

	/**
	 * Return the batch with the current row.
	 * @param column the column index, starting at 1
	 * @return the batch
	 * @throws SQLException if there is no current row or no such column
	 */
	final RowBatch row(int column) throws SQLException {
		requireOpen();
		RowBatch row = current();
		if (row == null) {
			throw SqlExceptions.state("There is no current row: call next() first and check that it returns true",
					SqlState.INVALID_CURSOR_STATE);
		}
		if (column < 1 || column > this.columnNames.size()) {
			throw SqlExceptions.state("There is no column " + column + ": the result has " + this.columnNames.size(),
					SqlState.INVALID_DESCRIPTOR_INDEX);
		}
		return row;
	}

	final int findColumn(String label, Supplier<List<String>> labels) throws SQLException {
		requireOpen();
		Map<String, Integer> columns = this.columnByLabel;
		if (columns == null) {
			columns = new HashMap<>();
			List<String> shown = labels.get();
			for (int i = shown.size(); i > 0; i--) {
				columns.put(shown.get(i - 1).toLowerCase(Locale.ROOT), i);
			}
			// a column is also found by SQLite's label, which is the text of its
			// expression
			for (int i = 0; shown != this.columnNames && i < shown.size(); i++) {
				columns.putIfAbsent(this.columnNames.get(i).toLowerCase(Locale.ROOT), i + 1);
			}
			this.columnByLabel = columns;
		}
		Integer column = columns.get(label.toLowerCase(Locale.ROOT));
		if (column == null) {
			throw SqlExceptions.state("There is no column '" + label + "': the result has " + labels.get(),
					SqlState.UNDEFINED_COLUMN);
		}
		return column;
	}

	final boolean isClosed() {
		return this.closed;
	}

	final void requireOpen() throws SQLException {
		if (this.closed) {
			throw SqlExceptions.state("The result set is closed", SqlState.INVALID_CURSOR_STATE);
		}
	}

	/**
	 * Close the cursor after its connection was closed, without sending a request.
	 */
	final void abandon() {
		this.closed = true;
	}

	final void close() throws SQLException {
		if (this.closed) {
			return;
		}
		this.closed = true;
		try {
			release();
		}
		finally {
			this.statement.closed(this);
		}
	}

}
