package io.github.dqlite4j.jdbc;

import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.RowStream;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * A scrollable cursor over rows in memory, which are kept in encoded form.
 */
final class ScrollCursor extends ResultCursor {

	private final List<Position> rows;

	/**
	 * The index of the current row; 0 before the first row, and the number of rows plus
	 * one after the last.
	 */
	private int rowNumber;

	private @Nullable RowBatch current;

	ScrollCursor(DqliteStatement statement, RowStream rows, long maxRows) throws SQLException {
		super(statement, rows.columnNames());
		this.rows = connection().reading(() -> {
			List<Position> positions = new ArrayList<>();
			for (RowBatch batch : rows.readAll()) {
				while ((maxRows == 0 || positions.size() < maxRows) && batch.next()) {
					positions.add(new Position(batch, batch.mark()));
				}
			}
			return positions;
		});
	}

	/**
	 * Move to a row.
	 * @param number the index of the row; other values move before the first or after the
	 * last row
	 * @return whether the row exists
	 */
	boolean moveTo(long number) throws SQLException {
		requireOpen();
		this.rowNumber = (int) Math.max(0, Math.min(number, this.rows.size() + 1L));
		this.current = at(this.rowNumber);
		return this.current != null;
	}

	private @Nullable RowBatch at(int number) throws SQLException {
		if (number < 1 || number > this.rows.size()) {
			return null;
		}
		Position position = this.rows.get(number - 1);
		connection().reading(() -> {
			position.batch().moveTo(position.mark());
			return true;
		});
		return position.batch();
	}

	int size() {
		return this.rows.size();
	}

	/**
	 * Return the current position.
	 * @return the index of the row; 0 before the first row, and the number of rows plus
	 * one after the last
	 */
	int place() {
		return this.rowNumber;
	}

	@Override
	boolean next() throws SQLException {
		return moveTo(this.rowNumber + 1L);
	}

	@Override
	@Nullable RowBatch current() {
		return this.current;
	}

	@Override
	@Nullable RowBatch firstRow() throws SQLException {
		RowBatch first = at(1);
		this.current = at(this.rowNumber);
		return (this.current != null) ? this.current : first;
	}

	@Override
	int rowNumber() {
		return (this.current != null) ? this.rowNumber : 0;
	}

	@Override
	boolean isBeforeFirst() throws SQLException {
		requireOpen();
		return this.rowNumber == 0 && !this.rows.isEmpty();
	}

	@Override
	boolean isAfterLast() throws SQLException {
		requireOpen();
		return this.rowNumber > this.rows.size() && !this.rows.isEmpty();
	}

	@Override
	boolean isReceived() {
		return true;
	}

	@Override
	void release() {
		this.rows.clear();
	}

	/**
	 * The position of a row.
	 *
	 * @param batch the batch with the row
	 * @param mark its mark in the batch
	 */
	private record Position(RowBatch batch, int mark) {

	}

}
