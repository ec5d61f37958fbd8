package io.github.dqlite4j.internal.catalog;

import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The queries for what a write may set off: triggers, foreign keys and conflict clauses.
 */
public final class WriteEffectQueries {

	/**
	 * Selects table, ON DELETE and ON UPDATE of the foreign keys that refer to the table
	 * of the parameter.
	 */
	public static final String CHILDREN = """
			SELECT s.name, k.on_delete, k.on_update FROM (SELECT * FROM sqlite_schema UNION ALL
			SELECT * FROM sqlite_temp_schema) s, pragma_foreign_key_list(s.name) k
			WHERE s.type = 'table' AND k."table" = ? COLLATE NOCASE""";

	/**
	 * Selects the definitions of the application's triggers on the parameter, and its own
	 * if it is a view.
	 */
	public static final String TRIGGERS_AND_VIEW = """
			SELECT sql FROM (SELECT * FROM sqlite_schema UNION ALL SELECT * FROM sqlite_temp_schema)
			WHERE type IN ('trigger', 'view') AND tbl_name = ? COLLATE NOCASE AND name NOT GLOB 'vc_[0-9]*'""";

	/**
	 * Selects whether a constraint or trigger may roll back, and the version of the
	 * schema.
	 */
	public static final String MAY_ROLL_BACK = """
			SELECT EXISTS (SELECT 1 FROM (SELECT sql FROM sqlite_schema UNION ALL SELECT sql FROM sqlite_temp_schema)
				WHERE sql LIKE '%ROLLBACK%'), schema_version & 32767 FROM pragma_schema_version""";

	/**
	 * Selects the tables whose rows a foreign key deletes or changes.
	 */
	public static final String TABLES_CHANGED_BY_KEYS = """
			SELECT DISTINCT t.name FROM main.sqlite_schema t CROSS JOIN pragma_foreign_key_list(t.name) k
			WHERE t.type = 'table' AND (k.on_delete NOT IN ('NO ACTION', 'RESTRICT')
				OR k.on_update NOT IN ('NO ACTION', 'RESTRICT'))""";

	/**
	 * Selects type, name and definition of all views and triggers, except the triggers of
	 * versions, which only copy the changed row.
	 */
	public static final String VIEWS_AND_TRIGGERS = """
			SELECT type, name, sql FROM main.sqlite_schema
			WHERE type = 'view' OR type = 'trigger' AND name NOT GLOB 'vc_*'""";

	/**
	 * Selects the names of the aggregate functions, in upper case.
	 */
	public static final String AGGREGATES = "SELECT upper(name) FROM pragma_function_list WHERE type <> 's'";

	/**
	 * Returns whether a multi-row statement has the same effect as single rows. Triggers
	 * can make a difference. So can foreign keys, because they are checked at the end of
	 * a statement: a row may refer to another one of the same statement, or replace one
	 * that is referred to. Tables with triggers are therefore excluded, and so are
	 * referenced tables that refer to other tables or replace rows. The triggers of
	 * dqlite-versions, which store the previous versions of rows, work with any number of
	 * rows and are allowed. The parameters are the table name and whether the statement
	 * replaces rows.
	 */
	public static final String ROWS_ARE_INDEPENDENT = "WITH s(db, type, name, tbl_name, sql) AS ("
			+ "SELECT 'main', type, name, tbl_name, sql FROM main.sqlite_schema "
			+ "UNION ALL SELECT 'temp', type, name, tbl_name, sql FROM temp.sqlite_schema) "
			+ "SELECT EXISTS (SELECT 1 FROM s WHERE type = 'table' AND name = ?1 COLLATE NOCASE "
			+ "AND sql NOT LIKE 'CREATE VIRTUAL%') "
			+ "AND NOT EXISTS (SELECT 1 FROM s WHERE type = 'trigger' AND tbl_name = ?1 COLLATE NOCASE "
			+ "AND name NOT GLOB 'vc_[0-9]*') "
			+ "AND NOT ((?2 OR EXISTS (SELECT 1 FROM s WHERE type = 'table' AND name = ?1 COLLATE NOCASE "
			+ "AND (sql LIKE '%REFERENCES%' OR sql LIKE '%REPLACE%'))) "
			+ "AND EXISTS (SELECT 1 FROM s JOIN pragma_foreign_key_list(s.name, s.db) f "
			+ "ON f.\"table\" = ?1 COLLATE NOCASE WHERE s.type = 'table' AND s.sql LIKE '%REFERENCES%' "
			+ "AND instr(lower(s.sql), lower(?1)) > 0))";

	private WriteEffectQueries() {
	}

	/**
	 * Select a description of one violated foreign key, in the tables whose definition is
	 * LIKE the parameter.
	 */
	public static String firstViolation(String schema) {
		return """
				SELECT 'rows of ' || k."table" || ' refer to missing rows of ' || k.parent
				FROM %1$s.sqlite_schema s, pragma_foreign_key_check(s.name, '%1$s') k
				WHERE s.type = 'table' AND s.sql LIKE ? LIMIT 1""".formatted(schema);
	}

	/**
	 * Select name and definition of some tables, of their triggers, and of the tables
	 * that their writes change through foreign keys.
	 * @param ignored a literal whose text is left out of the definitions
	 */
	public static String definitionsAround(List<String> tables, String ignored) {
		String list = tables.stream().map(Quoting::literal).collect(Collectors.joining(", "));
		return "SELECT name, replace(sql, " + ignored + ", '') "
				+ "FROM (SELECT type, name, tbl_name, sql FROM main.sqlite_schema UNION ALL "
				+ "SELECT type, name, tbl_name, sql FROM temp.sqlite_schema) s WHERE type IN ('table', 'trigger') "
				+ "AND tbl_name COLLATE NOCASE IN (" + list + ") OR type = 'table' AND sql LIKE '%REFERENCES%' "
				+ "AND EXISTS (SELECT 1 FROM pragma_foreign_key_list(s.name) f WHERE f.\"table\" COLLATE NOCASE IN ("
				+ list + ") AND (f.on_update GLOB '[CS]*' OR f.on_delete GLOB '[CS]*')) ORDER BY name, sql";
	}

}
