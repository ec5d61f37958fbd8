package io.github.dqlite4j.jdbc.internal.replay;

import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.RowBatch;
import org.jspecify.annotations.Nullable;

/**
 * A checksum of the rows of a result, taken as its batches arrive.
 */
public final class RowsDigest implements Consumer<RowBatch> {

	/**
	 * The most bytes of a value that is kept. Keys and times are shorter.
	 */
	private static final int MAX_KEPT = 64;

	private final int rowsToKeep;

	private List<String> labels = List.of();

	private final List<@Nullable Object[]> kept = new ArrayList<>();

	private long sum;

	private long rows;

	private boolean complete;

	/**
	 * Create a checksum.
	 * @param rowsToKeep of how many rows to keep the short values, among which are the
	 * generated keys of a write
	 */
	RowsDigest(int rowsToKeep) {
		this.rowsToKeep = rowsToKeep;
	}

	@Override
	public void accept(RowBatch batch) {
		RowBatch cursor = batch.rest();
		try {
			while (cursor.next()) {
				this.sum = cursor.checksum(this.sum);
				if (this.rows++ < this.rowsToKeep) {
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
		this.kept.add(values);
	}

	public List<String> labels() {
		return this.labels;
	}

	/**
	 * Return a value, or {@code null} if it was not kept.
	 */
	public @Nullable Object value(int row, int column) {
		return (row < this.kept.size() && column >= 0) ? this.kept.get(row)[column] : null;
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
