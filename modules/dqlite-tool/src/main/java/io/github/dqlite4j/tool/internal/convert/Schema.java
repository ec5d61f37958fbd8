package io.github.dqlite4j.tool.internal.convert;

import java.sql.SQLException;
import java.util.List;
import java.util.stream.Stream;

import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.internal.catalog.SchemaObject;
import io.github.dqlite4j.jdbc.internal.schema.DefiningRows;
import io.github.dqlite4j.jdbc.internal.schema.SystemTables;
import io.github.dqlite4j.jdbc.internal.schema.Table;

/**
 * The tables, views, indexes and triggers of a database at one moment, without those of
 * versions and events.
 *
 * @param objects the objects in the order of their creation
 */
record Schema(List<SchemaObject> objects) {

	private static final String OBJECTS = """
			SELECT 'main', type, name, tbl_name, sql FROM sqlite_schema WHERE sql IS NOT NULL AND name NOT GLOB 'sqlite_*'
			AND name NOT IN (SELECT name FROM pragma_table_list WHERE schema = 'main' AND type = 'shadow')
			AND tbl_name NOT IN (SELECT name FROM sqlite_schema WHERE %s) ORDER BY rowid"""
		.formatted(SystemTables.CONDITION);

	static Schema read(Statements database) throws SQLException {
		return new Schema(database.rows(OBJECTS)
			.stream()
			.map(SchemaObject::of)
			.filter((object) -> !object.isOfVersions())
			.toList());
	}

	/**
	 * Return the tables of the application that are not virtual.
	 */
	List<SchemaObject> tables() {
		return this.objects.stream()
			.filter((object) -> object.isPlainTable() && !DefiningRows.TABLES.contains(object.name()))
			.toList();
	}

	/**
	 * Return the indexes or the triggers of a table or view.
	 */
	List<SchemaObject> attached(String type, String table) {
		return this.objects.stream()
			.filter((object) -> object.is(type) && object.table().equalsIgnoreCase(table))
			.toList();
	}

	/**
	 * Return the object with the type and the name of another, or {@code null}.
	 */
	@Nullable SchemaObject like(SchemaObject other) {
		return this.objects.stream()
			.filter((object) -> object.is(other.type()) && object.name().equalsIgnoreCase(other.name()))
			.findFirst()
			.orElse(null);
	}

	/**
	 * Return whether it has an object with just this definition.
	 */
	boolean has(SchemaObject other) {
		SchemaObject own = like(other);
		return own != null && own.sql().equals(other.sql());
	}

	Table model(SchemaObject table) throws SQLException {
		return new Table(table.sql(),
				Stream.concat(attached("index", table.name()).stream(), attached("trigger", table.name()).stream())
					.map(SchemaObject::sql)
					.toList());
	}

}
