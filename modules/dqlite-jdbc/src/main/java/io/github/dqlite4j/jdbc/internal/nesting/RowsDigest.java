package io.github.dqlite4j.jdbc.internal.nesting;

import java.util.List;
import java.util.function.Consumer;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * A checksum of the rows of a result, taken as its batches arrive.
 */
final class RowsDigest implements Consumer<RowBatch> {

	/**
	 * The most bytes of a value that is kept. Keys and times are shorter.
	 */
	private static final int MAX_KEPT = 64;

	private final boolean keepsFirstRow;

	private List<String> labels = List.of();

	private @Nullable Object @Nullable [] firstRow;

	private long sum;

	private long rows;

	private boolean complete;

	/**
	 * Create a checksum.
	 * @param keepsFirstRow whether to keep the short values of the first row, among which
	 * are the generated keys of a write
	 */
	RowsDigest(boolean keepsFirstRow) {
		this.keepsFirstRow = keepsFirstRow;
	}

	@Override
	public void accept(RowBatch batch) {
		RowBatch cursor = batch.rest();
		try {
			while (cursor.next()) {
				this.sum = cursor.checksum(this.sum);
				if (this.rows++ == 0 && this.keepsFirstRow) {
					keep(cursor);
				}
			}
			this.complete = cursor.isLast();
		}
		catch (ProtocolException ex) {
			// the reader of the rows gets the failure
			this.complete = false;
		}
	}

	private void keep(RowBatch row) {
		this.labels = row.columnNames();
		@Nullable Object[] values = new Object[this.labels.size()];
		for (int i = 0; i < values.length; i++) {
			values[i] = switch (row.type(i)) {
				case INTEGER -> row.getLong(i);
				case TEXT, ISO8601 -> (row.getLength(i) <= MAX_KEPT) ? row.getText(i) : null;
				case BLOB -> (row.getLength(i) <= MAX_KEPT) ? row.getBytes(i) : null;
				default -> null;
			};
		}
		this.firstRow = values;
	}

	List<String> labels() {
		return this.labels;
	}

	/**
	 * Return a value of the first row, or {@code null} if it was not kept.
	 */
	@Nullable Object firstValue(int column) {
		return (this.firstRow != null && column >= 0) ? this.firstRow[column] : null;
	}

	long rows() {
		return this.rows;
	}

	boolean isComplete() {
		return this.complete;
	}

	boolean matches(RowsDigest other) {
		return this.sum == other.sum && this.rows == other.rows;
	}

}
