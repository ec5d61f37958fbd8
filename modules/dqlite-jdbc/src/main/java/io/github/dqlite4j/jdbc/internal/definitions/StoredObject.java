package io.github.dqlite4j.jdbc.internal.definitions;

import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.schema.SchemaSession;
import org.jspecify.annotations.Nullable;

/**
 * A table, index, view or trigger of the database.
 *
 * @param type its sort, as {@code sqlite_schema} names it
 * @param name its name
 * @param table the name of its table
 * @param sql its definition
 */
record StoredObject(String type, String name, String table, String sql) {

	private static final String SELECT = "SELECT type, name, tbl_name, sql FROM (SELECT * FROM sqlite_temp_schema "
			+ "UNION ALL SELECT * FROM main.sqlite_schema) WHERE ";

	/**
	 * Return the objects that meet a condition on the columns of {@code sqlite_schema}.
	 */
	static List<StoredObject> where(SchemaSession session, String condition, Object... parameters) throws SQLException {
		return session.rows(SELECT + condition, parameters)
			.stream()
			.map((row) -> new StoredObject(row.get(0), row.get(1), row.get(2), row.get(3)))
			.toList();
	}

	/**
	 * Return the table, index or view with a name, or {@code null}.
	 */
	static @Nullable StoredObject named(SchemaSession session, String name) throws SQLException {
		List<StoredObject> found = where(session, "type <> 'trigger' AND name = ? COLLATE NOCASE", name);
		return found.isEmpty() ? null : found.get(0);
	}

	/**
	 * Return a name that no object has: the given one, or else with a number behind it.
	 */
	static String freeName(SchemaSession session, String wanted) throws SQLException {
		String name = wanted;
		for (int number = 1; !where(session, "name = ? COLLATE NOCASE", name).isEmpty(); number++) {
			name = wanted + number;
		}
		return name;
	}

}
