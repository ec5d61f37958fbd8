package io.github.dqlite4j.jdbc;

import java.sql.SQLException;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * A forward-only cursor. It reads directly from the connection, with one batch of rows in
 * memory.
 */
final class ForwardCursor extends ResultCursor {

	private final RowStream rows;

	private final long maxRows;

	/**
	 * The number of the current row; 0 before the first and after the last one.
	 */
	private int rowNumber;

	private boolean afterLast;

	/**
	 * Whether there is a first row, if it was read ahead of {@link #next()}.
	 */
	private @Nullable Boolean ahead;

	ForwardCursor(DqliteStatement statement, RowStream rows, long maxRows) {
		super(statement, rows.columnNames());
		this.rows = rows;
		this.maxRows = maxRows;
	}

	@Override
	boolean next() throws SQLException {
		requireOpen();
		boolean found = !this.afterLast && (this.maxRows == 0 || this.rowNumber < this.maxRows)
				&& ((this.ahead != null) ? this.ahead : advance());
		this.ahead = null;
		this.afterLast = !found;
		this.rowNumber = found ? this.rowNumber + 1 : 0;
		return found;
	}

	private boolean advance() throws SQLException {
		try {
			return connection().reading(this.rows::next);
		}
		catch (SQLException ex) {
			if (!isClosed()) {
				statement().failed(ex);
			}
			throw ex;
		}
	}

	private void readAhead() throws SQLException {
		if (this.rowNumber == 0 && !this.afterLast && this.ahead == null) {
			this.ahead = advance();
		}
	}

	@Override
	@Nullable RowBatch current() {
		return (this.rowNumber > 0) ? this.rows.row() : null;
	}

	@Override
	@Nullable RowBatch firstRow() throws SQLException {
		readAhead();
		return (this.rowNumber > 0 || Boolean.TRUE.equals(this.ahead)) ? this.rows.row() : null;
	}

	@Override
	int rowNumber() {
		return this.rowNumber;
	}

	@Override
	boolean isBeforeFirst() throws SQLException {
		requireOpen();
		readAhead();
		return Boolean.TRUE.equals(this.ahead);
	}

	@Override
	boolean isAfterLast() throws SQLException {
		requireOpen();
		return this.afterLast;
	}

	@Override
	boolean isReceived() {
		return this.rows.isReceived();
	}

	@Override
	void release() throws SQLException {
		connection().reading(() -> {
			this.rows.close();
			connection().runner().resultClosed();
			return true;
		});
	}

}
