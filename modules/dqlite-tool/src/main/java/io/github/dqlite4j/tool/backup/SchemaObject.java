package io.github.dqlite4j.tool.backup;

/**
 * An object in the schema.
 *
 * @param kind the kind of the object
 * @param name its name
 * @param table the table that it belongs to
 * @param sql its CREATE statement
 */
public record SchemaObject(Kind kind, String name, String table, String sql) {

	/**
	 * The kinds of objects in a schema.
	 */
	public enum Kind {

		TABLE,

		VIRTUAL_TABLE,

		/**
		 * A table that a virtual table creates for its own data.
		 */
		SHADOW_TABLE,

		INDEX,

		VIEW,

		TRIGGER

	}

}
