package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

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
	public static final String OBJECTS = """
			with objects(name, schema, kind, without_rowid, readable, type) as (
				select l.name, l.schema, l.type, l.wr, l.ncol > 0,
					case when l.type = 'shadow' or l.name glob 'sqlite_*' or l.name IN ('dqlite_sequence', 'dqlite_definition')
						then 'SYSTEM TABLE'
						when l.type = 'view' then 'VIEW'
						when l.schema = 'temp' then 'LOCAL TEMPORARY'
						else 'TABLE' end
				from pragma_table_list l
				where l.schema in ('main', 'temp') and not (l.schema = 'main' and exists (
					select 1 from sqlite_temp_schema t
					where t.type in ('table', 'view') and t.name = l.name collate nocase)))
			""";

	private final StringBuilder sql;

	private final List<Object> parameters = new ArrayList<>();

	public CatalogQuery(String sql) {
		this.sql = new StringBuilder(sql);
	}

	public CatalogQuery append(String part) {
		this.sql.append(part);
		return this;
	}

	public CatalogQuery parameter(Object value) {
		this.parameters.add(value);
		return this;
	}

	/**
	 * Filter by catalog and schema. There are none, so the result is empty for anything
	 * but {@code null}, an empty string and a pattern that matches the engine's
	 * qualifiers {@code main} or {@code temp}.
	 */
	public CatalogQuery inSchema(String alias, @Nullable String catalog, @Nullable String schema) {
		if (catalog != null && !catalog.isEmpty()) {
			append(" and 0");
		}
		return (schema == null || schema.isEmpty()) ? this : like(alias + ".schema", schema);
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
		PreparedStatement statement = connection.unwrap(CatalogConnection.class)
			.prepareCatalogQuery(this.sql.toString(), this.parameters.size());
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

	/**
	 * Reads the current row of a result.
	 *
	 * @param <T> the type of the row
	 */
	interface RowReader<T> {

		T read(ResultSet result) throws SQLException;

	}

}
