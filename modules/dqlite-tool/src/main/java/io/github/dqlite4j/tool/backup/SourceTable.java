package io.github.dqlite4j.tool.backup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import java.util.stream.IntStream;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * A table to copy.
 *
 * @param name the name of the table
 * @param columns the columns whose values are copied
 * @param conversions expressions that replace quoted columns
 * @param rowId a name for the rowid that is not the name of a column, or {@code null} if
 * there is none
 * @param rows the number of rows
 * @param shadow whether a virtual table stores its data in this table, which then already
 * contains rows
 */
record SourceTable(String name, List<String> columns, Map<String, String> conversions, @Nullable String rowId,
		long rows, boolean shadow) {

	/**
	 * Begins the INSERT of rows that were accepted before. A CHECK does not judge them by
	 * today's clock or by another time zone.
	 */
	static final String RECHECKED_INSERT = "INSERT /* recheck */ ";

	/**
	 * Return the expressions to copy. The rowid comes first and is kept, because an FTS
	 * index or the application may refer to it.
	 */
	List<String> values() {
		List<String> values = new ArrayList<>();
		if (this.rowId != null) {
			values.add(this.rowId);
		}
		this.columns.forEach((column) -> values.add(Quoting.name(column)));
		return values;
	}

	/**
	 * Return this table with more columns to copy.
	 */
	SourceTable with(List<String> more) {
		List<String> all = new ArrayList<>(this.columns);
		all.addAll(more);
		return new SourceTable(this.name, all, this.conversions, this.rowId, this.rows, this.shadow);
	}

	/**
	 * Return the index of a column, or -1 if it is not copied.
	 */
	int position(String column) {
		return IntStream.range(0, this.columns.size())
			.filter((i) -> this.columns.get(i).equalsIgnoreCase(column))
			.findFirst()
			.orElse(-1);
	}

	String selectSql() {
		return values().stream()
			.map((value) -> this.conversions.getOrDefault(value, value))
			.collect(Collectors.joining(", ", "SELECT ", " FROM " + Quoting.name(this.name)));
	}

	/**
	 * Return the statement that writes some rows.
	 * @param castToText for each value, whether it is text that is sent as bytes
	 */
	String insertSql(boolean[] castToText, int rows) {
		List<String> placeholders = new ArrayList<>();
		for (boolean cast : castToText) {
			placeholders.add(cast ? "CAST(? AS TEXT)" : "?");
		}
		String row = placeholders.stream().collect(Collectors.joining(", ", "(", ")"));
		return RECHECKED_INSERT + "INTO " + Quoting.name(this.name)
				+ values().stream().collect(Collectors.joining(", ", " (", ")")) + " VALUES "
				+ String.join(", ", Collections.nCopies(rows, row));
	}

}
