package io.github.dqlite4j.chaos.fuzz;

import java.sql.Connection;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;

/**
 * Something that has columns.
 *
 * @param sql its name, or the text of a query
 * @param type {@code table}, {@code view}, {@code virtual} or {@code query}
 * @param columns its columns
 */
record Relation(String sql, String type, List<Column> columns) {

	/**
	 * Read what a database has now, so that the generator needs no model of what its
	 * statements do.
	 */
	static List<Relation> allOf(Connection connection) throws SQLException {
		List<Relation> relations = new ArrayList<>();
		try (Statement names = connection.createStatement();
				ResultSet rows = names.executeQuery("/* verbatim */ select name, type from pragma_table_list "
						+ "where name glob '[tvf][0-9]*' and name not glob '*_*' order by name")) {
			while (rows.next()) {
				relations.add(new Relation(rows.getString(1), rows.getString(2), new ArrayList<>()));
			}
		}
		relations.removeIf((relation) -> !relation.readColumns(connection));
		return relations;
	}

	private boolean readColumns(Connection connection) {
		try (Statement statement = connection.createStatement();
				ResultSet rows = statement.executeQuery(
						"/* verbatim */ select name, type, hidden, pk from pragma_table_xinfo('" + this.sql + "')")) {
			while (rows.next()) {
				if (rows.getInt(3) != 1) {
					String name = rows.getString(1);
					this.columns.add(new Column(name.matches("\\w+") ? name : '"' + name.replace("\"", "\"\"") + '"',
							Kind.declared(rows.getString(2)), rows.getInt(3) == 0, rows.getInt(4) > 0));
				}
			}
			return !this.columns.isEmpty();
		}
		catch (SQLException ex) {
			// a view whose table is gone
			return false;
		}
	}

	boolean is(String other) {
		return this.type.equals(other);
	}

	/**
	 * Return the columns as a statement refers to them.
	 */
	List<Column> as(String alias) {
		return this.columns.stream()
			.map((column) -> new Column(alias + "." + column.sql(), column.kind(), column.writable(), column.key()))
			.toList();
	}

	List<String> names() {
		return this.columns.stream().map(Column::sql).toList();
	}

	/**
	 * A column.
	 *
	 * @param sql its name, which may be qualified
	 * @param kind what it is likely to hold
	 * @param writable whether it is not generated
	 * @param key whether it is in the primary key
	 */
	record Column(String sql, Kind kind, boolean writable, boolean key) {

		Column(String sql, Kind kind) {
			this(sql, kind, true, false);
		}

	}

}
