package io.github.dqlite4j.development;

import java.sql.SQLException;
import java.util.StringJoiner;

import org.sqlite.Function;
import org.sqlite.SQLiteConnection;

/**
 * The engine's function {@code dqlite_columns}, which returns the schema, table and
 * column name for each column of a result. SQLite's JDBC driver does not provide the
 * column name, so this class looks for a column with the same declared type and
 * preferably the same name.
 */
final class ResultColumns extends Function {

	private static final String COLUMN = """
			SELECT json_array(l.schema, l.name, x.name)
			FROM pragma_table_list(?1) l CROSS JOIN pragma_table_xinfo(l.name, l.schema) x
			ORDER BY l.schema = 'temp' DESC, upper(x.type) = ?2 DESC, x.name = ?3 COLLATE NOCASE DESC LIMIT 1""";

	private final SQLiteConnection connection;

	ResultColumns(SQLiteConnection connection) {
		this.connection = connection;
	}

	@Override
	protected void xFunc() throws SQLException {
		StringJoiner columns = new StringJoiner(",", "[", "]");
		try (SqliteStatement statement = new SqliteStatement(this.connection, value_text(0));
				SqliteStatement column = new SqliteStatement(this.connection, COLUMN)) {
			String[] tables = statement.tables();
			for (int i = 0; i < tables.length; i++) {
				boolean found = tables[i] != null
						&& column.run(tables[i], statement.declaredTypes()[i], statement.columnNames().get(i));
				columns.add(found ? (String) column.row()[0] : "null");
				column.reset();
			}
		}
		result(columns.toString());
	}

}
