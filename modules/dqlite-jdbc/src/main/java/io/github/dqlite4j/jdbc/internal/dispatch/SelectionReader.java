package io.github.dqlite4j.jdbc.internal.dispatch;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.HexFormat;
import java.util.List;
import java.util.Objects;
import java.util.UUID;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.definitions.steps.Selection;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.translation.Translation;
import org.jspecify.annotations.Nullable;

/**
 * Reads the rows of a query in a DO block, before any further statement can change them.
 */
final class SelectionReader {

	/**
	 * About what the heap needs for a value besides its characters.
	 */
	private static final int BYTES_PER_VALUE = 64;

	private SelectionReader() {
	}

	/**
	 * Read rows.
	 * @param limit the most rows to read
	 * @param maxBytes the memory that several rows may take
	 */
	static Selection read(ResultSet results, Translation query, int limit, int maxBytes) throws SQLException {
		List<String> names = new ArrayList<>();
		List<ResultType> types = new ArrayList<>();
		for (int i = 0; i < results.getMetaData().getColumnCount(); i++) {
			types.add(query.values(i));
			names.add(Objects.requireNonNullElse(query.values(i).label(), results.getMetaData().getColumnLabel(i + 1)));
		}
		List<List<@Nullable Object>> rows = new ArrayList<>();
		long bytes = 0;
		while (rows.size() < limit && results.next()) {
			List<@Nullable Object> row = new ArrayList<>(types.size());
			for (ResultType type : types) {
				Object value = value(results, row.size() + 1, type.type().kind());
				bytes += BYTES_PER_VALUE + ((value instanceof String text) ? text.length() : 0);
				row.add(value);
			}
			if (bytes > maxBytes && !rows.isEmpty()) {
				throw SqlErrors.state("The rows of a loop exceed maxBufferedResult=" + maxBytes
						+ ". The driver keeps them for the DO block: select fewer rows or columns, or raise that option. "
						+ "Nothing was changed", SqlState.PROGRAM_LIMIT_EXCEEDED);
			}
			rows.add(row);
		}
		return new Selection(names, types, rows);
	}

	private static @Nullable Object value(ResultSet results, int column, Kind kind) throws SQLException {
		Object value = results.getObject(column);
		if (value == null) {
			return null;
		}
		if (value instanceof byte[] bytes && kind != Kind.UUID) {
			return "\\x" + HexFormat.of().formatHex(bytes);
		}
		return switch (kind) {
			case BOOLEAN -> results.getBoolean(column) ? "t" : "f";
			case DECIMAL -> results.getBigDecimal(column).toPlainString();
			case UUID -> results.getObject(column, UUID.class).toString();
			// a real must keep the digits by which its row is found
			case DOUBLE ->
				(value instanceof Float) ? Double.toString(results.getDouble(column)) : results.getString(column);
			case UNKNOWN -> (value instanceof Number) ? value : results.getString(column);
			default -> results.getString(column);
		};
	}

}
