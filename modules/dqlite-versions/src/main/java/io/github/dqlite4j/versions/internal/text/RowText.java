package io.github.dqlite4j.versions.internal.text;

import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import org.jspecify.annotations.Nullable;

/**
 * Describes rows briefly.
 */
public final class RowText {

	private static final int MAX_COLUMNS = 6;

	private static final int MAX_LENGTH = 40;

	private RowText() {
	}

	/**
	 * Describe a row by its first columns, as in {@code (id = 1, name = 'Ada')}.
	 */
	public static String of(Map<String, @Nullable Object> row) {
		return "(" + cells(row) + ")";
	}

	/**
	 * Describe a conflict without its values, because applications log errors.
	 * @param columns the columns in which the sides differ
	 * @param ours the row on this branch, or {@code null} if it was deleted
	 * @param theirs the row that would come, or {@code null} if it would be deleted
	 */
	public static String ofConflict(String table, List<String> columns, @Nullable Map<String, @Nullable Object> ours,
			@Nullable Map<String, @Nullable Object> theirs) {
		if (ours != null && theirs != null) {
			return "a row of " + table + " differs in " + columns;
		}
		return "a row of " + table + ((ours != null) ? " was changed here, but would be deleted"
				: " was deleted here, but would be changed");
	}

	private static String cells(Map<String, @Nullable Object> row) {
		return row.keySet()
			.stream()
			.limit(MAX_COLUMNS)
			.map((column) -> column + " = " + value(row.get(column)))
			.collect(Collectors.joining(", ", "", (row.size() > MAX_COLUMNS) ? ", …" : ""));
	}

	private static String value(@Nullable Object value) {
		if (value instanceof byte[] bytes) {
			return "X'" + shortened(HexFormat.of().formatHex(bytes, 0, Math.min(bytes.length, MAX_LENGTH))) + "'";
		}
		return (value instanceof String text) ? "'" + shortened(text) + "'"
				: (value != null) ? value.toString() : "NULL";
	}

	private static String shortened(String text) {
		return (text.codePointCount(0, text.length()) > MAX_LENGTH)
				? text.substring(0, text.offsetByCodePoints(0, MAX_LENGTH)) + "…" : text;
	}

}
