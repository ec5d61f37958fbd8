package io.github.dqlite4j.jdbc.internal.schema;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The rows that a copy of a schema needs, because they define its enums, functions and
 * sequences.
 */
public final class DefiningRows {

	/**
	 * The tables that have them.
	 */
	public static final List<String> TABLES = List.of("dqlite_definition", "dqlite_sequence");

	private DefiningRows() {
	}

	/**
	 * Return the statements that copy the rows of a lasting table; none unless it is one
	 * of the {@link #TABLES}.
	 */
	public static List<String> inserts(String table, Schemas.Rows original) throws SQLException {
		if (!TABLES.contains(table)) {
			return List.of();
		}
		String values = original.of("SELECT name FROM pragma_table_info('" + table + "', 'main')")
			.stream()
			.map((column) -> "quote(" + Quoting.identifier(column.get(0)) + ")")
			.collect(Collectors.joining(", "));
		return original.of("SELECT " + values + " FROM main." + table)
			.stream()
			.map((row) -> "INSERT INTO main." + table + " VALUES (" + String.join(", ", row) + ")")
			.toList();
	}

}
