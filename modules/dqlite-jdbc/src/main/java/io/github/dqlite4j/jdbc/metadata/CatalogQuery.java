package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

import io.github.dqlite4j.internal.catalog.MetadataQueries;
import io.github.dqlite4j.jdbc.internal.schema.Schemas;
import io.github.dqlite4j.jdbc.internal.schema.SearchPath;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.sql.GlobPattern;
import org.jspecify.annotations.Nullable;

/**
 * Builds a query of the schema with its parameters. The statement is closed together with
 * its result.
 */
public final class CatalogQuery {

	/**
	 * All tables and views that an unqualified name can refer to: a temporary table hides
	 * one of the database. {@code pragma_table_list} exists since SQLite 3.37. A view
	 * whose tables were dropped has no columns, because reading them would fail.
	 * <p>
	 * Use {@code cross join} for functions that take the name from here. It fixes the
	 * order: SQLite 3.40 may otherwise call a function before it has the name, and find
	 * nothing.
	 */
	public static final String OBJECTS = MetadataQueries.OBJECTS;

	/**
	 * The text. Some parts depend on the schemas of the database.
	 */
	private final List<Part> parts = new ArrayList<>();

	private @Nullable SearchPath path;

	private final List<Object> parameters = new ArrayList<>();

	public CatalogQuery(String sql) {
		append(sql);
	}

	public CatalogQuery append(String part) {
		this.parts.add((connection) -> part);
		return this;
	}

	/**
	 * Begin a query with the catalog, schema and name of a table. The schema is NULL in a
	 * database that only has {@code public}.
	 */
	public CatalogQuery selectTable(String name) {
		append("select null as TABLE_CAT, ");
		this.parts.add((connection) -> path(connection).schemas().names().isEmpty() ? "null"
				: path(connection).schemas().sql(Schemas.Kind.TABLE, name));
		return append(" as TABLE_SCHEM, " + name + " as TABLE_NAME, ");
	}

	private SearchPath path(CatalogConnection connection) throws SQLException {
		this.path = (this.path != null) ? this.path : connection.searchPath();
		return this.path;
	}

	public CatalogQuery parameter(Object value) {
		this.parameters.add(value);
		return this;
	}

	/**
	 * Filter the objects {@code o} by catalog and schema. There are no catalogs. The
	 * engine's qualifiers {@code main} and {@code temp} match too.
	 * @param table an expression for the name of the table
	 */
	public CatalogQuery inSchema(String table, @Nullable String catalog, @Nullable String schema) {
		if (catalog != null && !catalog.isEmpty()) {
			append(" and 0");
		}
		if (schema != null && !schema.isEmpty() && !schema.equals("%")) {
			String matches = " glob " + Quoting.literal(GlobPattern.of(schema.toLowerCase(Locale.ROOT), '\\'));
			this.parts.add((connection) -> {
				String actual = path(connection).schemas().sql(Schemas.Kind.TABLE, table);
				boolean alsoPublic = path(connection).meansPublic(schema.replace("\\", "").toLowerCase(Locale.ROOT));
				return " and (o.schema" + matches + " or " + actual + matches
						+ (alsoPublic ? " or " + actual + " = 'public')" : ")");
			});
		}
		return this;
	}

	/**
	 * Filter by a pattern, ignoring ASCII case like the engine; {@code null} matches
	 * everything.
	 */
	public CatalogQuery like(String expression, @Nullable String pattern) {
		if (pattern == null || pattern.equals("%")) {
			return this;
		}
		return append(" and lower(" + expression + ") glob lower(?)").parameter(GlobPattern.of(pattern, '\\'));
	}

	/**
	 * Filter by name; {@code null} matches everything.
	 */
	CatalogQuery named(String expression, @Nullable String name) {
		return (name == null) ? this : append(" and " + expression + " = ? collate nocase").parameter(name);
	}

	public ResultSet execute(Connection connection) throws SQLException {
		CatalogConnection catalog = connection.unwrap(CatalogConnection.class);
		StringBuilder sql = new StringBuilder();
		for (Part part : this.parts) {
			sql.append(part.text(catalog));
		}
		PreparedStatement statement = catalog.prepareCatalogQuery(sql.toString(), this.parameters.size());
		try {
			for (int i = 0; i < this.parameters.size(); i++) {
				statement.setObject(i + 1, this.parameters.get(i));
			}
			statement.closeOnCompletion();
			return statement.executeQuery();
		}
		catch (SQLException | RuntimeException ex) {
			try {
				statement.close();
			}
			catch (SQLException closing) {
				ex.addSuppressed(closing);
			}
			throw ex;
		}
	}

	<T> List<T> list(Connection connection, RowReader<T> reader) throws SQLException {
		List<T> rows = new ArrayList<>();
		try (ResultSet result = execute(connection)) {
			while (result.next()) {
				rows.add(reader.read(result));
			}
		}
		return rows;
	}

	private interface Part {

		String text(CatalogConnection connection) throws SQLException;

	}

	/**
	 * Reads the current row of a result.
	 *
	 * @param <T> the type of the row
	 */
	interface RowReader<T> {

		T read(ResultSet result) throws SQLException;

	}

}
