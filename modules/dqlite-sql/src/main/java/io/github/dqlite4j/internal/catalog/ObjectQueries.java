package io.github.dqlite4j.internal.catalog;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The queries for which tables, views, indexes and triggers exist, and how they are
 * defined.
 */
public final class ObjectQueries {

	/**
	 * Returns a row if an object has exactly the name of the parameter.
	 */
	public static final String EXISTS = "SELECT 1 FROM sqlite_schema WHERE name = ?";

	/**
	 * Selects a text for each row that {@code sqlite_stat1} has for the table of the
	 * parameter: the number of rows, how many share a value of the first column of the
	 * index, and the name of that column. Blanks separate them. It fails until there are
	 * any statistics.
	 */
	public static final String STATISTICS = """
			SELECT format('%d %d %s', stat, substr(stat, instr(stat || ' ', ' ')),
			(SELECT name FROM pragma_index_info(idx) WHERE seqno = 0)) FROM main.sqlite_stat1 WHERE tbl = ?""";

	/**
	 * Makes the engine notice a newer schema, and returns no row.
	 */
	public static final String RELOAD = "SELECT 1 FROM sqlite_master LIMIT 0";

	/**
	 * Selects the names of all objects, temporary ones too.
	 */
	public static final String NAMES = """
			SELECT name FROM sqlite_schema UNION SELECT name FROM sqlite_temp_schema""";

	/**
	 * Selects the name of each table and view, and the word {@code table} or
	 * {@code temporary}.
	 */
	public static final String TABLES_AND_VIEWS = """
			SELECT name, 'table' FROM main.sqlite_schema WHERE type IN ('table', 'view')
			UNION ALL SELECT name, 'temporary' FROM sqlite_temp_schema WHERE type IN ('table', 'view')""";

	/**
	 * Selects the definitions of table and index for each index whose WHERE may have a
	 * text literal.
	 */
	public static final String PARTIAL_INDEXES_WITH_TEXT = """
			SELECT t.sql, i.sql FROM sqlite_schema i JOIN sqlite_schema t ON t.name = i.tbl_name AND t.type = 'table'
			WHERE i.type = 'index' AND i.sql LIKE '%WHERE%''%'""";

	/**
	 * Selects the version of the schema, with schema, type and definition of the table of
	 * the parameter and of its indexes and triggers. Without such a table, one row has
	 * only the version. Its higher bits are left out, because they count statistics. The
	 * last column tells whether any table has a foreign key with old orphans.
	 */
	public static final String TABLE_WITH_VERSION = """
			SELECT schema_version & 32767, place, type, sql,
			EXISTS (SELECT 1 FROM sqlite_schema WHERE type = 'table' AND instr(sql, ' /* not valid */'))
			FROM pragma_schema_version LEFT JOIN (
			SELECT 'main' AS place, * FROM sqlite_schema UNION ALL SELECT 'temp', * FROM sqlite_temp_schema)
			ON tbl_name = ? COLLATE NOCASE AND (type <> 'trigger' OR name NOT GLOB 'vc_[0-9]*') AND sql IS NOT NULL""";

	/**
	 * Selects the names of the tables whose definition contains the parameter, in any
	 * case.
	 */
	public static final String TABLES_WITH_TEXT = "SELECT name FROM main.sqlite_schema WHERE type = 'table' AND instr(lower(sql), lower(?))";

	/**
	 * Selects name and definition of the lasting tables that are not virtual. More
	 * conditions can follow with AND.
	 */
	public static final String ORDINARY_TABLES = "SELECT name, sql FROM main.sqlite_schema WHERE type = 'table' AND rootpage > 0";

	/**
	 * Selects only the definitions of those tables.
	 */
	public static final String TABLE_DEFINITIONS = "SELECT sql FROM (" + ORDINARY_TABLES + ")";

	/**
	 * Selects the numbers of database and root page by which EXPLAIN names a table or
	 * index, with the schema and the table.
	 */
	public static final String ROOT_PAGES = "SELECT 0, rootpage, 'main', tbl_name FROM main.sqlite_schema "
			+ "UNION ALL SELECT 1, rootpage, 'temp', tbl_name FROM temp.sqlite_schema";

	private static final String INDEXES = """
			SELECT i.name FROM sqlite_schema t, pragma_index_list(t.name) i
			WHERE t.type = 'table' AND t.rootpage > 0 AND\s""";

	/**
	 * Selects the names of the indexes that have a WHERE.
	 */
	public static final String PARTIAL_INDEXES = INDEXES + "i.partial";

	/**
	 * Selects the names of the indexes on expressions or virtual columns.
	 */
	public static final String EXPRESSION_INDEXES = INDEXES + """
			EXISTS (SELECT 1 FROM pragma_index_info(i.name) k
			WHERE k.cid = -2 OR k.cid IN (SELECT cid FROM pragma_table_xinfo(t.name) WHERE hidden = 2))""";

	/**
	 * Selects the names of the lasting tables, virtual ones too.
	 */
	public static final String TABLE_NAMES = "SELECT name FROM sqlite_schema WHERE type = 'table'";

	/**
	 * The schemas that have an object of a name, in the order in which the engine looks.
	 */
	public static final String SCHEMAS_WITH_NAME = """
			SELECT 'temp' FROM sqlite_temp_schema WHERE name = ?1 COLLATE NOCASE
			UNION ALL SELECT 'main' FROM main.sqlite_schema WHERE name = ?1 COLLATE NOCASE""";

	/**
	 * Has a row if a table has an index or a trigger. The parameters are its type, its
	 * name and that of the table.
	 */
	public static final String PART_OF_TABLE = """
			SELECT 1 FROM main.sqlite_schema WHERE type = ?1 AND tbl_name = ?3 COLLATE NOCASE
			AND lower(name) IN (lower(?2), lower(?3 || '.' || ?2))""";

	/**
	 * Has a row if a table has a column.
	 */
	public static final String COLUMN_WITH_NAME = "SELECT 1 FROM pragma_table_xinfo(?) WHERE name = ? COLLATE NOCASE";

	/**
	 * Has a row if an extension was created. It needs the table of definitions.
	 */
	public static final String EXTENSION_WITH_NAME = """
			SELECT 1 FROM main.dqlite_definition WHERE kind = 'extension' AND name = ? COLLATE NOCASE""";

	/**
	 * Has a row if a word occurs in any definition of the main database.
	 */
	public static final String DEFINITION_WITH_WORD = """
			SELECT 1 FROM main.sqlite_schema WHERE instr(lower(name || ' ' || ifnull(sql, '')), lower(?)) LIMIT 1""";

	/**
	 * The names and tables of the triggers that call a function of locks. A translated
	 * one has the function of PostgreSQL only in a label.
	 */
	public static final String TRIGGERS_WITH_LOCK = """
			SELECT name, tbl_name FROM (SELECT * FROM main.sqlite_schema UNION ALL SELECT * FROM sqlite_temp_schema)
			WHERE type = 'trigger' AND instr(lower(sql), ?1 || '(') AND (?1 GLOB 'dqlite_*' OR NOT instr(sql, 'dqlite_lock_'))""";

	private ObjectQueries() {
	}

	/**
	 * Select the name of a lasting object, or no row if there is none.
	 */
	public static String named(String name) {
		return "SELECT name FROM sqlite_schema WHERE name = " + Quoting.literal(name);
	}

	/**
	 * Select a row if a table, view or index has a name, in any case.
	 */
	public static String nameInUse(String schema, String name) {
		return "SELECT 1 FROM " + schema + ".sqlite_schema WHERE type <> 'trigger' AND name = " + Quoting.literal(name)
				+ " COLLATE NOCASE";
	}

	/**
	 * Select the definitions of the tables that may have AUTOINCREMENT.
	 */
	public static String tablesWithCounters(String schema) {
		return "SELECT sql FROM " + schema
				+ ".sqlite_schema WHERE type = 'table' AND instr(upper(sql), 'AUTOINCREMENT')";
	}

	/**
	 * Select type, name and definition of what a copy of a schema must create, tables
	 * first. A virtual table creates its shadow tables itself.
	 */
	public static String inOrderOfCreation(String schema) {
		return """
				SELECT type, name, sql FROM %1$s.sqlite_schema WHERE sql IS NOT NULL AND name NOT GLOB 'sqlite_*'
				AND name NOT IN (SELECT name FROM pragma_table_list WHERE schema = '%1$s' AND type = 'shadow')
				ORDER BY type <> 'table', rowid""".formatted(schema);
	}

	/**
	 * Return the condition that the definition of an object contains the value of an
	 * expression.
	 */
	public static String definitionContains(String name, String expression) {
		return "EXISTS (SELECT 1 FROM main.sqlite_schema WHERE name = " + Quoting.literal(name) + " AND instr(sql, "
				+ expression + "))";
	}

	/**
	 * Select the definition of a table.
	 */
	public static String tableDefinition(String schema, String table) {
		return "SELECT sql FROM " + schema + ".sqlite_schema WHERE type = 'table' AND name = " + Quoting.literal(table);
	}

	/**
	 * Replace the definition of a lasting table. This needs {@code writable_schema}.
	 */
	public static String redefineTable(String table, String definition) {
		return redefine("table", table, definition);
	}

	/**
	 * Like {@link #redefineTable}, for an object of any type.
	 */
	public static String redefine(String type, String name, String definition) {
		return "UPDATE main.sqlite_schema SET sql = " + Quoting.literal(definition) + " WHERE type = "
				+ Quoting.literal(type) + " AND name = " + Quoting.literal(name);
	}

	/**
	 * Give a lasting index another name. This needs {@code writable_schema}.
	 * @param definition its CREATE INDEX; empty for the index of a key, which has none
	 */
	public static String renameIndex(String index, String name, String definition) {
		return "UPDATE main.sqlite_schema SET name = " + Quoting.literal(name) + ", sql = "
				+ (definition.isEmpty() ? "NULL" : Quoting.literal(definition)) + " WHERE type = 'index' AND name = "
				+ Quoting.literal(index);
	}

	/**
	 * Select the rows for {@link SchemaObject#of} that meet a condition on {@code type},
	 * {@code name}, {@code tbl_name} and {@code sql}. Temporary objects come first,
	 * because they hide others of their names.
	 */
	public static String objects(String condition) {
		return """
				SELECT * FROM (
				SELECT 'temp' AS place, type, name, tbl_name, sql, rowid AS number FROM sqlite_temp_schema UNION ALL
				SELECT 'main', type, name, tbl_name, sql, rowid FROM sqlite_schema)
				WHERE sql IS NOT NULL AND %s ORDER BY place DESC, number""".formatted(condition);
	}

}
