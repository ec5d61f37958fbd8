package io.github.dqlite4j.tool.backup;

import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * A table of another database.
 *
 * @param name the name
 * @param columns the columns
 * @param primaryKey the columns of the primary key
 * @param foreignKeys the foreign keys in SQL
 */
record ForeignTable(String name, List<ForeignColumn> columns, List<String> primaryKey, List<String> foreignKeys) {

	/**
	 * Return the same table with another column in place of the one with its name.
	 */
	ForeignTable with(ForeignColumn column) {
		return new ForeignTable(this.name,
				this.columns.stream().map((each) -> each.name().equals(column.name()) ? column : each).toList(),
				this.primaryKey, this.foreignKeys);
	}

	boolean isRowId(ForeignColumn column) {
		return column.isInteger() && this.primaryKey.equals(List.of(column.name()));
	}

	/**
	 * Return whether the engine numbers the rows in a column.
	 */
	boolean isCounter(ForeignColumn column) {
		return isRowId(column) && column.origin() == ForeignColumn.Origin.COUNTED;
	}

	/**
	 * Return the columns whose values are copied.
	 */
	List<ForeignColumn> storedColumns() {
		return this.columns.stream().filter((column) -> column.origin() != ForeignColumn.Origin.COMPUTED).toList();
	}

	boolean hasColumn(String name) {
		return this.columns.stream().anyMatch((column) -> column.name().equals(name));
	}

	String createSql() {
		List<String> parts = new ArrayList<>();
		boolean rowId = false;
		for (ForeignColumn column : this.columns) {
			boolean key = isRowId(column);
			rowId |= key;
			String type = isCounter(column) ? "INTEGER PRIMARY KEY AUTOINCREMENT"
					: key ? "BIGINT PRIMARY KEY"
							+ ((column.expression() != null) ? " DEFAULT " + column.expression() : "")
							: column.declaration();
			parts.add(quote(column.name()) + " " + type);
		}
		if (!this.primaryKey.isEmpty() && !rowId) {
			parts.add("PRIMARY KEY " + names(this.primaryKey));
		}
		return "CREATE TABLE " + quote(this.name) + " (\n\t" + String.join(",\n\t", parts) + "\n)";
	}

	String insertSql() {
		return "INSERT INTO " + quote(this.name) + " VALUES ("
				+ String.join(", ", Collections.nCopies(storedColumns().size(), "?")) + ")";
	}

	static String names(List<String> names) {
		return names.stream().map(ForeignTable::quote).collect(Collectors.joining(", ", "(", ")"));
	}

	/**
	 * Quote a name for SQL. H2 reports unquoted names in upper case, so they are
	 * converted to lower case. SQLite ignores case but displays the name as declared.
	 */
	static String quote(String name) {
		return Quoting.name(declared(name));
	}

	static String declared(String name) {
		return name.equals(name.toUpperCase(Locale.ROOT)) ? name.toLowerCase(Locale.ROOT) : name;
	}

}
