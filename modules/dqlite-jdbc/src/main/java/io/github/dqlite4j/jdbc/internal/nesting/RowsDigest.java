package io.github.dqlite4j.jdbc.internal.nesting;

import java.util.function.Consumer;

import io.github.dqlite4j.protocol.ProtocolException;
import io.github.dqlite4j.protocol.RowBatch;

/**
 * A checksum of the rows of a result, taken as its batches arrive.
 */
final class RowsDigest implements Consumer<RowBatch> {

	private long sum;

	private long rows;

	private boolean complete;

	@Override
	public void accept(RowBatch batch) {
		RowBatch cursor = batch.rest();
		try {
			while (cursor.next()) {
				this.sum = cursor.checksum(this.sum);
				this.rows++;
			}
			this.complete = cursor.isLast();
		}
		catch (ProtocolException ex) {
			// the reader of the rows gets the failure
			this.complete = false;
		}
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
