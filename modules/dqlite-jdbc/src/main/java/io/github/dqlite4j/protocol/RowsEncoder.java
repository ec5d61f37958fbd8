package io.github.dqlite4j.protocol;

import java.io.UncheckedIOException;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * Encodes rows like the server, for results that the driver creates.
 */
public final class RowsEncoder {

	private static final int ROWS = 7;

	private static final long DONE = 0xffffffffffffffffL;

	private RowsEncoder() {
	}

	/**
	 * Return a batch with a complete result.
	 * @param columnNames the names of the columns
	 * @param rows the values of each row, with the types of {@link Parameters}
	 * @return the batch, which stays valid
	 */
	public static RowBatch encode(List<String> columnNames, List<@Nullable Object[]> rows) {
		FrameWriter writer = new FrameWriter(Integer.MAX_VALUE - 8);
		writer.begin();
		writer.putLong(columnNames.size());
		columnNames.forEach(writer::putText);
		for (Object[] row : rows) {
			for (int i = 0; i < row.length; i += 2) {
				int high = (i + 1 < row.length) ? Parameters.typeOf(row[i + 1]).code() : 0;
				writer.putByte(Parameters.typeOf(row[i]).code() | high << 4);
			}
			writer.pad();
			for (Object value : row) {
				Parameters.write(writer, value);
			}
		}
		writer.putLong(DONE);
		try {
			return RowBatch.first(writer.toFrame(ROWS));
		}
		catch (ProtocolException ex) {
			throw new UncheckedIOException(ex);
		}
	}

}
