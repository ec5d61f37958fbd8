package io.github.dqlite4j.tool.migration;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

import io.github.dqlite4j.jdbc.internal.schema.Table;
import io.github.dqlite4j.jdbc.internal.syntax.Definition;
import io.github.dqlite4j.jdbc.internal.syntax.StatementParser;
import io.github.dqlite4j.jdbc.internal.translation.model.Catalog;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import org.jspecify.annotations.Nullable;

/**
 * The tables, views and enums of a database, on a cluster or in a SQLite file.
 */
final class StoredCatalog implements Catalog {

	private final Map<String, String> tables;

	private final Map<String, String> types;

	StoredCatalog(Connection connection) throws SQLException {
		this.tables = read(connection, "SELECT name, sql FROM sqlite_schema WHERE type IN ('table', 'view')");
		this.types = this.tables.containsKey("dqlite_definition")
				? read(connection, "SELECT name, definition FROM dqlite_definition WHERE kind = 'type'") : Map.of();
	}

	private static Map<String, String> read(Connection connection, String query) throws SQLException {
		Map<String, String> definitions = new TreeMap<>(String.CASE_INSENSITIVE_ORDER);
		try (Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery(SqlParser.asStored(query))) {
			while (rows.next()) {
				definitions.put(rows.getString(1), rows.getString(2));
			}
		}
		return definitions;
	}

	@Override
	public @Nullable Table table(@Nullable String schema, String name) throws SQLException {
		String definition = this.tables.get(name);
		return (definition != null) ? new Table(definition, List.of()) : null;
	}

	@Override
	public List<String> labels(String type) throws SQLException {
		String definition = this.types.get(type);
		return (definition != null && StatementParser.parse(definition) instanceof Definition.CreateType created
				&& created.labels() != null) ? created.labels() : List.of();
	}

}
