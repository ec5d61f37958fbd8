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
			UNION ALL SELECT CASE typtype WHEN 'd' THEN 'DOMAIN ' ELSE 'TYPE ' END || typname,
			'its columns keep their values, but not its rules' FROM pg_type
			WHERE typnamespace IN (TABLE own) AND oid NOT IN (TABLE foreign_made) AND typtype <> 'e'
			UNION ALL SELECT 'TYPE of ' || relname || '.' || attname, 'its values are copied, but not the rules of ' || typname
				FROM pg_attribute JOIN rel ON rel.oid = attrelid JOIN pg_type t ON t.oid = atttypid
				WHERE relkind IN ('r', 'p') AND attnum > 0 AND typtype IN ('b', 'r', 'm') AND typcategory NOT IN ('A', 'B', 'S')
				AND typname !~ '^(int[248]|float[48]|numeric|date|time|timestamp(tz)?|uuid|jsonb?|bytea|oid|inet|cidr|macaddr)$'
			UNION ALL SELECT 'GENERATED ALWAYS of ' || relname || '.' || attname, 'the column accepts given values'
				FROM pg_attribute JOIN rel ON rel.oid = attrelid WHERE attidentity = 'a'
			UNION ALL SELECT 'INCREMENT of ' || conrelid::regclass, 'the key counts by 1'
				FROM pg_sequence JOIN rel ON rel.oid = seqrelid JOIN pg_depend ON objid = seqrelid
				JOIN pg_constraint ON conrelid = refobjid AND contype = 'p' AND conkey = ARRAY[refobjsubid::int2]
				WHERE seqincrement <> 1
			UNION ALL SELECT 'MATCH FULL of ' || conname, 'a key that is partly NULL is accepted'
				FROM pg_constraint JOIN rel ON rel.oid = conrelid WHERE confmatchtype = 'f' AND cardinality(conkey) > 1
			UNION ALL SELECT 'COLUMNS of ON DELETE of ' || conname, 'all columns of the key are set'
				FROM pg_constraint c JOIN rel ON rel.oid = conrelid WHERE pg_get_constraintdef(c.oid) ~ 'DELETE SET [A-Z]+ [(]'
			UNION ALL SELECT upper(o.type) || ' ' || o.identity, 'there are no such objects' FROM (
				SELECT tableoid, oid FROM pg_operator UNION ALL SELECT tableoid, oid FROM pg_cast
				UNION ALL SELECT tableoid, oid FROM pg_collation UNION ALL SELECT tableoid, oid FROM pg_ts_config
				UNION ALL SELECT tableoid, oid FROM pg_publication UNION ALL SELECT tableoid, oid FROM pg_foreign_server
				) made (catalog, id), pg_identify_object(catalog, id, 0) o WHERE id >= 16384 AND id NOT IN (TABLE foreign_made)
				AND coalesce(o.schema::regnamespace::oid IN (TABLE own), true)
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

	private static final String H2 = """
			SELECT concat(kind, ' ', name), 'move its code or its rules into the application' FROM (
				SELECT routine_schema AS owner, routine_type AS kind, routine_name AS name FROM information_schema.routines
				UNION SELECT trigger_schema, 'TRIGGER', trigger_name FROM information_schema.triggers
				UNION SELECT domain_schema, 'DOMAIN', domain_name FROM information_schema.domains
				UNION SELECT constant_schema, 'CONSTANT', constant_name FROM information_schema.constants
				UNION SELECT synonym_schema, 'SYNONYM', synonym_name FROM information_schema.synonyms
				UNION SELECT table_schema, 'ON UPDATE of', concat(table_name, '.', column_name)
					FROM information_schema.columns WHERE column_on_update IS NOT NULL) code WHERE owner = ?1
			UNION SELECT concat('SCHEMA ', table_schema), 'only the current schema is copied' FROM information_schema.tables
				WHERE upper(table_schema) NOT IN (upper(?1), 'INFORMATION_SCHEMA', 'PG_CATALOG') ORDER BY 1""";

	/**
	 * The query for each product name.
	 */
	static final Map<String, String> QUERIES = Map.of("PostgreSQL", POSTGRESQL, "H2", H2, "MySQL", STANDARD, "MariaDB",
			STANDARD);

	private Omissions() {
	}

}
