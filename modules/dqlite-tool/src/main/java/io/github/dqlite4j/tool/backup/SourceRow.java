package io.github.dqlite4j.tool.backup;

import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import org.jspecify.annotations.Nullable;

/**
 * A row of a file, as it is stored.
 *
 * @param values the values as Java objects
 * @param asBytes for each value, whether it is text that must be sent as bytes
 * @param bytes about how large the row is
 */
record SourceRow(@Nullable Object[] values, boolean[] asBytes, long bytes) {

	private static final int VALUE_SIZE = 8;

	/**
	 * Read the current row of a result.
	 * @param utf8 whether the file stores text as UTF-8
	 */
	static SourceRow read(ResultSet source, int width, boolean utf8) throws SQLException {
		@Nullable Object[] values = new Object[width];
		boolean[] asBytes = new boolean[width];
		long bytes = (long) VALUE_SIZE * width;
		for (int i = 0; i < width; i++) {
			Object value = source.getObject(i + 1);
			if (value instanceof String text) {
				bytes += text.length();
				asBytes[i] = utf8 && !canBeSentAsText(text);
			}
			else if (value instanceof byte[] blob) {
				bytes += blob.length;
			}
			values[i] = asBytes[i] ? source.getBytes(i + 1) : value;
		}
		return new SourceRow(values, asBytes, bytes);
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
