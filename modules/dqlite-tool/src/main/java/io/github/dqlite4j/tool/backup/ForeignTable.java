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
	 * Return the same table with text instead of numbers in a column.
	 */
	ForeignTable withTextFor(ForeignColumn column) {
		return new ForeignTable(this.name,
				this.columns.stream().map((each) -> (each == column) ? each.asText() : each).toList(), this.primaryKey,
				this.foreignKeys);
	}

	boolean hasColumn(String name) {
		return this.columns.stream().anyMatch((column) -> column.name().equals(name));
	}

	String createSql() {
		List<String> parts = new ArrayList<>();
		boolean rowId = false;
		for (ForeignColumn column : this.columns) {
			boolean key = column.isInteger() && this.primaryKey.equals(List.of(column.name()));
			rowId |= key;
			parts.add(quote(column.name()) + " " + (key
					? "INTEGER PRIMARY KEY" + (column.generated() ? " AUTOINCREMENT" : "") : column.declaration()));
		}
		if (!this.primaryKey.isEmpty() && !rowId) {
			parts.add("PRIMARY KEY " + names(this.primaryKey));
		}
		parts.addAll(this.foreignKeys);
		return "CREATE TABLE " + quote(this.name) + " (\n\t" + String.join(",\n\t", parts) + "\n)";
	}

	String insertSql() {
		return "INSERT INTO " + quote(this.name) + " VALUES ("
				+ String.join(", ", Collections.nCopies(this.columns.size(), "?")) + ")";
	}

	/**
	 * Return the defaults that can't be converted.
	 */
	List<String> omissions() {
		return this.columns.stream()
			.filter((column) -> column.defaultValue() != null && !column.generated()
					&& column.declaredDefault() == null)
			.map((column) -> "DEFAULT of " + this.name + "." + column.name() + ": " + column.defaultValue())
			.toList();
	}

	static String names(List<String> names) {
		return names.stream().map(ForeignTable::quote).collect(Collectors.joining(", ", "(", ")"));
	}

	/**
	 * Quote a name for SQL. H2 reports unquoted names in upper case, so they are
	 * converted to lower case. SQLite ignores case but displays the name as declared.
	 */
	static String quote(String name) {
		return Quoting.name(name.equals(name.toUpperCase(Locale.ROOT)) ? name.toLowerCase(Locale.ROOT) : name);
	}

}
