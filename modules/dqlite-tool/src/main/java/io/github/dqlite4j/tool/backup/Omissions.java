package io.github.dqlite4j.tool.backup;

import java.util.Map;

/**
 * The queries for the objects of another database that a copy does not even try. Each
 * takes the name of the schema, and returns the name of an object and the consequence.
 */
final class Omissions {

	private static final String POSTGRESQL = """
			WITH own AS (SELECT oid FROM pg_namespace WHERE nspname = ?),
			foreign_made AS (SELECT objid FROM pg_depend WHERE deptype IN ('e', 'i')),
			rel AS (SELECT * FROM pg_class WHERE relnamespace IN (TABLE own))
			SELECT 'ROW LEVEL SECURITY of ' || relname, 'every connection sees all rows' FROM rel WHERE relrowsecurity
			UNION ALL SELECT 'POLICY ' || polname || ' of ' || relname, 'filter the rows in the application'
			FROM pg_policy JOIN rel ON rel.oid = polrelid
			UNION ALL SELECT 'MATERIALIZED VIEW ' || relname, 'create a view or a table' FROM rel WHERE relkind = 'm'
			UNION ALL SELECT 'FOREIGN TABLE ' || relname, 'its rows are in another server' FROM rel WHERE relkind = 'f'
			UNION ALL SELECT CASE relkind WHEN 'p' THEN 'PARTITIONS of ' ELSE 'INHERITANCE from ' END || relname,
			'the table holds all rows, and each child is a separate table with a copy of its own'
			FROM rel WHERE relkind IN ('r', 'p') AND oid IN (SELECT inhparent FROM pg_inherits)
			UNION ALL SELECT CASE prokind WHEN 'p' THEN 'PROCEDURE ' WHEN 'a' THEN 'AGGREGATE ' ELSE 'FUNCTION ' END
			|| oid::regprocedure, 'move its code into the application' FROM pg_proc
			WHERE pronamespace IN (TABLE own) AND oid NOT IN (TABLE foreign_made)
			AND oid NOT IN (SELECT tgfoid FROM pg_trigger JOIN rel ON rel.oid = tgrelid WHERE tgenabled <> 'D')
			UNION ALL SELECT 'TRIGGER ' || tgname || ' of ' || relname, 'it is disabled'
			FROM pg_trigger JOIN rel ON rel.oid = tgrelid WHERE tgenabled = 'D' AND NOT tgisinternal
			UNION ALL SELECT 'EVENT TRIGGER ' || evtname, 'no code runs when the schema changes' FROM pg_event_trigger
			UNION ALL SELECT 'RULE ' || rulename || ' of ' || relname, 'use a trigger'
			FROM pg_rewrite JOIN rel ON rel.oid = ev_class WHERE rulename <> '_RETURN'
			UNION ALL SELECT 'CONSTRAINT ' || conname || ' of ' || relname, pg_get_constraintdef(c.oid) || ' is not checked'
			FROM pg_constraint c JOIN rel ON rel.oid = conrelid WHERE contype = 'x'
			UNION ALL SELECT 'DEFERRABLE of ' || conname, 'the key is checked at once'
			FROM pg_constraint JOIN rel ON rel.oid = conrelid WHERE contype IN ('p', 'u') AND condeferrable
			UNION ALL SELECT 'NULLS NOT DISTINCT of ' || relname, 'the index accepts several NULLs'
			FROM rel WHERE relkind = 'i' AND pg_get_indexdef(oid) LIKE '% NULLS NOT DISTINCT%'
			UNION ALL SELECT 'COLLATE of ' || relname || '.' || attname, 'texts are compared by code point'
			FROM pg_attribute JOIN rel ON rel.oid = attrelid JOIN pg_collation c ON c.oid = attcollation
			WHERE relkind IN ('r', 'p') AND collname NOT IN ('default', 'C', 'POSIX')
			UNION ALL SELECT CASE typtype WHEN 'd' THEN 'DOMAIN ' ELSE 'TYPE ' END || typname,
			'its columns keep their values, but not its rules' FROM pg_type
			WHERE typnamespace IN (TABLE own) AND oid NOT IN (TABLE foreign_made) AND typtype <> 'e'
			UNION ALL SELECT 'EXTENSION ' || extname, 'most of its functions and types do not exist here'
			FROM pg_extension WHERE extname <> 'plpgsql'
			UNION ALL SELECT 'SCHEMA ' || nspname, 'to copy it, list all schemas in the URL, as in currentSchema=public,' || nspname
				FROM pg_namespace WHERE nspname <> ALL (current_schemas(false)) AND nspname !~ '^(pg_|information_schema$)'
			AND oid IN (SELECT relnamespace FROM pg_class UNION SELECT pronamespace FROM pg_proc)
			UNION ALL SELECT 'GRANT', 'there are no users' WHERE EXISTS (SELECT FROM rel WHERE relacl IS NOT NULL)
			UNION ALL SELECT 'COMMENT', 'comments are not stored'
			WHERE EXISTS (SELECT FROM pg_description JOIN rel ON rel.oid = objoid AND classoid = 'pg_class'::regclass)
			ORDER BY 1""";

	private static final String STANDARD = """
			SELECT concat(kind, ' ', name), 'move its code into the application' FROM (
			SELECT routine_schema AS owner, routine_type AS kind, routine_name AS name FROM information_schema.routines
			UNION SELECT trigger_schema, 'TRIGGER', trigger_name FROM information_schema.triggers) code
			WHERE owner = ? ORDER BY 1""";

	/**
	 * The query for each product name.
	 */
	static final Map<String, String> QUERIES = Map.of("PostgreSQL", POSTGRESQL, "H2", STANDARD, "MySQL", STANDARD,
			"MariaDB", STANDARD);

	private Omissions() {
	}

}
