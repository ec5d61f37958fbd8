package io.github.dqlite4j.versions.internal.storage;

import java.sql.ResultSet;
import java.sql.SQLException;

/**
 * The definition of a table, index, view or trigger.
 *
 * @param type the type
 * @param name the name
 * @param table the table that it belongs to, or its own name for a table or view
 * @param sql the CREATE statement
 * @param history the number of the table's history, or 0 if it has none at present
 */
public record SchemaObject(String type, String name, String table, String sql, int history) {

	/**
	 * Read a row of {@code vc_live} or {@code vc_schema}.
	 */
	public static SchemaObject read(ResultSet row) throws SQLException {
		return new SchemaObject(row.getString(1), row.getString(2), row.getString(3), row.getString(4), row.getInt(5));
	}

	/**
	 * Return whether this is a table.
	 */
	public boolean isTable() {
		return this.type.equals("table");
	}

	/**
	 * Return the definition alone, which is the same in all databases.
	 */
	public SchemaObject withoutHistory() {
		return new SchemaObject(this.type, this.name, this.table, this.sql, 0);
	}

	/**
	 * Return another definition of the same object.
	 */
	public SchemaObject withSql(String other) {
		return new SchemaObject(this.type, this.name, this.table, other, 0);
	}

	String drop() {
		return "DROP " + this.type + " IF EXISTS " + Database.quote(this.name);
	}

}
