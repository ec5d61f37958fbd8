package io.github.dqlite4j.tool.backup;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.sqlite.RowReader;
import io.github.dqlite4j.tool.backup.internal.RowBatches;
import org.jspecify.annotations.Nullable;

/**
 * A row of a file, as it is stored.
 *
 * @param values the values as Java objects
 * @param asBytes for each value, whether it is text that must be sent as bytes
 * @param bytes about how large the row is
 */
record SourceRow(@Nullable Object[] values, boolean[] asBytes, long bytes) {

	/**
	 * Convert the values of a {@link RowReader}.
	 * @param utf8 whether the file stores text as UTF-8
	 */
	static SourceRow of(@Nullable Object[] stored, boolean utf8) {
		@Nullable Object[] values = stored.clone();
		boolean[] asBytes = new boolean[values.length];
		for (int i = 0; i < values.length; i++) {
			if (values[i] instanceof RowReader.Text text) {
				String decoded = text.toString();
				asBytes[i] = utf8 && !canBeSentAsText(decoded);
				values[i] = asBytes[i] ? text.bytes() : decoded;
			}
		}
		return new SourceRow(values, asBytes, RowBatches.sizeOf(stored));
	}

	/**
	 * Set the parameters of a statement to the values of rows, one row after the other.
	 */
	static PreparedStatement bind(PreparedStatement statement, List<SourceRow> rows) throws SQLException {
		int index = 1;
		for (SourceRow row : rows) {
			for (Object value : row.values()) {
				statement.setObject(index++, value);
			}
		}
		return statement;
	}

	/**
	 * Text with U+0000 can't be sent as text, and invalid UTF-8 was decoded to U+FFFD.
	 */
	private static boolean canBeSentAsText(String text) {
		return text.indexOf('\0') < 0 && text.indexOf('\uFFFD') < 0;
	}

	/**
	 * Return some values, or none if one is NULL. Blobs are wrapped, so that equal keys
	 * are equal lists.
	 */
	List<Object> key(List<Integer> positions) {
		List<Object> key = new ArrayList<>();
		for (int position : positions) {
			Object value = this.values[position];
			if (value == null) {
				return List.of();
			}
			if (value instanceof byte[] raw) {
				value = this.asBytes[position] ? new String(raw, StandardCharsets.UTF_8) : ByteBuffer.wrap(raw);
			}
			key.add(value);
		}
		return key;
	}

}
