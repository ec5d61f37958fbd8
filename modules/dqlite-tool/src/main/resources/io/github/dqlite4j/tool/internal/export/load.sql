-- Data for PostgreSQL, written by dqlite export.
-- Run the application's migrations first. Then, as the owner of the tables:
--   psql -X -d DATABASE -f FILE
-- Add -v replace=on to delete the rows that the tables already have.
\set ON_ERROR_STOP on
\set ON_ERROR_ROLLBACK off
\set QUIET on
\if :{?replace}
\else
\set replace off
\endif
-- The last line closes this block, so psql fails if the file is cut off.
\if true
SET client_encoding = 'UTF8';
BEGIN;
SET LOCAL standard_conforming_strings = on;
SET LOCAL array_nulls = on;
SET LOCAL xmloption = content;
SET LOCAL timezone = 'UTC';
SET LOCAL statement_timeout = 0;
SET LOCAL client_min_messages = notice;

-- Until dqlite_finish deletes this row, no commit succeeds, not even that of psql --single-transaction.
CREATE TEMP TABLE dqlite_unfinished (id int PRIMARY KEY,
	missing int CONSTRAINT the_file_is_cut_off REFERENCES dqlite_unfinished INITIALLY DEFERRED);
INSERT INTO dqlite_unfinished VALUES (1, 2);

CREATE TEMP TABLE dqlite_tables (name text PRIMARY KEY, target regclass UNIQUE);
CREATE TEMP TABLE dqlite_columns (name text, place bigint, target name, type regtype, modifier int);
CREATE TEMP TABLE dqlite_handled (target regclass);
CREATE TEMP TABLE dqlite_undo (place serial, command text);

-- The sequence behind each identity, serial column or default.
CREATE TEMP TABLE dqlite_generators AS
SELECT attrelid::regclass AS target, attname, atttypid, seqrelid::regclass AS generator, seqincrement
FROM (SELECT refobjid, refobjsubid, objid FROM pg_depend WHERE classid = 'pg_class'::regclass AND deptype = 'i'
	UNION SELECT adrelid, adnum, refobjid FROM pg_attrdef d JOIN pg_depend ON classid = d.tableoid AND objid = d.oid
	WHERE refclassid = 'pg_class'::regclass) AS used (attrelid, attnum, seqrelid)
JOIN pg_sequence USING (seqrelid) JOIN pg_attribute USING (attrelid, attnum);

-- dqlite ignores the case of names, and its public may be another schema here.
CREATE FUNCTION pg_temp.dqlite_find(space name, wanted name, kinds "char"[]) RETURNS regclass LANGUAGE sql AS $$
	SELECT c.oid::regclass FROM pg_class c JOIN pg_namespace n ON n.oid = relnamespace
	WHERE lower(relname) = lower(wanted) AND relkind = ANY (kinds) AND relpersistence <> 't'
		AND (lower(nspname COLLATE "default") = space OR space = 'public' AND nspname = ANY (current_schemas(false)))
	ORDER BY array_position(current_schemas(false), nspname), relname <> wanted, relname <> lower(wanted) LIMIT 1
$$;

CREATE PROCEDURE pg_temp.dqlite_table(space text, source text, columns name[]) LANGUAGE plpgsql AS $$
DECLARE
	relation regclass := pg_temp.dqlite_find(space, source, '{r,p}');
	attribute record;
BEGIN
	IF relation IS NULL THEN
		RAISE 'The table %.% does not exist', space, source USING HINT = 'Run the migrations first, put its schema on the '
			'search path, or export again with --exclude.';
	END IF;
	IF EXISTS (SELECT FROM pg_inherits JOIN pg_class c ON c.oid = inhparent WHERE c.oid = relation AND relkind = 'r') THEN
		RAISE 'Other tables inherit from %, so rows could be doubled', relation
			USING HINT = 'Use ALTER TABLE ... NO INHERIT first, or export again with --exclude.';
	END IF;
	INSERT INTO dqlite_tables VALUES (source, relation);
	FOR i IN 1..cardinality(columns) LOOP
		SELECT attname, atttypid, atttypmod, attgenerated INTO attribute FROM pg_attribute
		WHERE attrelid = relation AND attnum > 0 AND lower(attname) = lower(columns[i]) ORDER BY attname <> columns[i];
		IF NOT FOUND THEN
			RAISE 'The table % has no column %', relation, columns[i] USING HINT = 'Run the same migrations as on dqlite.';
		END IF;
		INSERT INTO dqlite_columns SELECT source, i, attribute.attname, attribute.atttypid, attribute.atttypmod
		WHERE attribute.attgenerated = '';
	END LOOP;
	FOR attribute IN SELECT attname FROM pg_attribute WHERE attrelid = relation AND attnum > 0 AND NOT attisdropped
			AND attgenerated = '' AND attname NOT IN (SELECT target FROM dqlite_columns WHERE name = source) LOOP
		RAISE WARNING 'The export has no column %.%, so it gets its default', relation, attribute.attname;
	END LOOP;
END $$;

-- A migration that has run on one side only would change the rows twice, or never.
CREATE PROCEDURE pg_temp.dqlite_history(space text, source text, tool text, query text, exported text[]) LANGUAGE plpgsql AS $$
DECLARE
	relation regclass := pg_temp.dqlite_find(space, source, '{r}');
	applied text[];
	newest numeric[];
	expected numeric[];
	gap record;
BEGIN
	IF relation IS NULL THEN
		RAISE WARNING 'There is no table %.%, so % would run its migrations again', space, source, tool;
		RETURN;
	END IF;
	INSERT INTO dqlite_handled VALUES (relation);
	EXECUTE format('SELECT ARRAY(' || query || ')::text[]', relation) INTO applied;
	IF tool = 'Flyway' THEN
		newest := (SELECT max(string_to_array(version, '.')::numeric[]) FROM unnest(applied) version);
		expected := (SELECT max(string_to_array(version, '.')::numeric[]) FROM unnest(exported) version);
		IF newest IS DISTINCT FROM expected THEN
			RAISE 'The export is of version %, but % is at version %', array_to_string(expected, '.'), relation,
				array_to_string(newest, '.') USING HINT = 'Migrate both to the same version. If they have different scripts, '
				'export again with --exclude for this table.';
		END IF;
		-- a history that begins with a baseline does not list the versions before it
		FOR gap IN WITH versions AS (
				SELECT string_to_array(v, '.')::numeric[] AS version, 'here' AS side FROM unnest(applied) v
				UNION SELECT string_to_array(v, '.')::numeric[], 'on dqlite' FROM unnest(exported) v)
			SELECT version < ANY (SELECT min(version) FROM versions GROUP BY side) AS early,
				string_agg(array_to_string(version, '.') || ' only ' || side, ', ' ORDER BY version) AS list
			FROM (SELECT version, min(side) AS side FROM versions GROUP BY version HAVING count(*) = 1) lone GROUP BY 1
		LOOP
			IF NOT gap.early THEN
				RAISE 'The migrations in % differ: %', relation, gap.list USING HINT = 'Apply the missing ones with Flyway''s '
					'outOfOrder. If the databases have different scripts, export again with --exclude for this table.';
			END IF;
			RAISE WARNING 'A baseline in % is assumed to cover these migrations: %', relation, gap.list;
		END LOOP;
	ELSIF NOT (applied @> exported AND exported @> applied) THEN
		RAISE WARNING 'The change sets differ. Only on dqlite: %. Only here, and not applied to the loaded rows: %',
			ARRAY(SELECT unnest(exported) EXCEPT SELECT unnest(applied)), ARRAY(SELECT unnest(applied) EXCEPT SELECT unnest(exported));
	END IF;
END $$;

-- Empties the tables, and suspends what would change or refuse rows. Only a superuser can disable a foreign key, so each is
-- dropped and added again, which also checks it.
CREATE PROCEDURE pg_temp.dqlite_prepare(replacing boolean) LANGUAGE plpgsql AS $$
DECLARE
	relations regclass[] := ARRAY(SELECT target FROM dqlite_tables UNION SELECT relid FROM dqlite_tables, pg_partition_tree(target));
	relation regclass;
	step record;
	present bigint;
	filled text[];
BEGIN
	FOR step IN SELECT target, relid FROM dqlite_tables, pg_partition_ancestors(target)
			WHERE relid <> target AND relid IN (SELECT target FROM dqlite_tables) LOOP
		RAISE 'The export has both % and its partition %, so rows could be doubled', step.relid, step.target
			USING HINT = 'Export again with --exclude for the partitions.';
	END LOOP;
	INSERT INTO dqlite_handled SELECT unnest(relations);
	FOR step IN
		SELECT 1 AS phase, oid, format('ALTER TABLE %s DROP CONSTRAINT %I', conrelid::regclass, conname) AS suspend,
			format('ALTER TABLE %1$s ADD CONSTRAINT %2$I %3$s; COMMENT ON CONSTRAINT %2$I ON %1$s IS %4$L', conrelid::regclass,
				conname, pg_get_constraintdef(oid), obj_description(oid, 'pg_constraint')) AS resume
		FROM pg_constraint WHERE conparentid = 0 AND conislocal AND (contype = 'f' OR contype = 'c' AND NOT convalidated)
			AND (conrelid = ANY (relations) OR confrelid = ANY (relations))
		UNION ALL
		SELECT 2, oid, format('ALTER TABLE ONLY %s DISABLE %s %I', owner::regclass, kind, name),
			format('ALTER TABLE ONLY %s ENABLE %s %s %I', owner::regclass, CASE enabled WHEN 'A' THEN 'ALWAYS' END, kind, name)
		FROM (SELECT oid, tgrelid, 'TRIGGER', tgname, tgenabled FROM pg_trigger WHERE NOT tgisinternal OR tgconstraint = 0
			UNION ALL SELECT oid, ev_class, 'RULE', rulename, ev_enabled FROM pg_rewrite) AS code (oid, owner, kind, name, enabled)
		WHERE owner = ANY (relations) AND enabled IN ('O', 'A')
		UNION ALL
		SELECT 3, oid, format('ALTER TABLE %s NO FORCE ROW LEVEL SECURITY', oid::regclass),
			format('ALTER TABLE %s FORCE ROW LEVEL SECURITY', oid::regclass)
		FROM pg_class WHERE oid = ANY (relations) AND relforcerowsecurity
		ORDER BY 1, 2
	LOOP
		EXECUTE step.suspend;
		INSERT INTO dqlite_undo (command) VALUES (step.resume);
	END LOOP;
	FOR relation IN SELECT target FROM dqlite_tables ORDER BY name LOOP
		EXECUTE format('LOCK TABLE %s', relation);
		EXECUTE format('SELECT count(*) FROM %s', relation) INTO present;
		IF present > 0 THEN
			filled := filled || format('%s (%s)', relation, present);
			-- other tables may share them, and deleting many in one transaction runs out of locks
			FOR step IN SELECT attname FROM pg_attribute JOIN pg_type t ON t.oid = atttypid
					WHERE replacing AND attrelid = relation AND attnum > 0 AND 'oid'::regtype IN (t.oid, typbasetype) LOOP
				RAISE WARNING 'The earlier large objects of %.% stay in the database', relation, step.attname
					USING HINT = 'Load into a new database, or run vacuumlo, which deletes all that no oid column refers to.';
			END LOOP;
			EXECUTE format('TRUNCATE %s', relation);
		END IF;
	END LOOP;
	IF filled IS NOT NULL AND NOT replacing THEN
		RAISE 'These tables already have rows: %', array_to_string(filled, ', ')
			USING HINT = 'If the migrations have inserted them, run psql with -v replace=on, which deletes them.';
	END IF;
END $$;

-- [[1,2],[3,null]] becomes {{"1","2"},{"3",NULL}}.
CREATE FUNCTION pg_temp.dqlite_array(elements json, type regtype) RETURNS text LANGUAGE plpgsql AS $$
BEGIN
	IF type = 'bytea[]'::regtype AND json_array_length(elements) > 0 THEN
		RAISE 'The JSON % does not say how its bytes are encoded', left(elements::text, 60)
			USING HINT = 'Give the column the type json, and convert it after the load.';
	END IF;
	RETURN (SELECT concat('{', string_agg(CASE json_typeof(element) WHEN 'null' THEN 'NULL'
			WHEN 'array' THEN pg_temp.dqlite_array(element, type)
			ELSE '"' || replace(replace(element #>> '{}', '\', '\\'), '"', '\"') || '"' END, ',' ORDER BY place), '}')
		FROM json_array_elements(elements) WITH ORDINALITY AS e (element, place));
END $$;

-- Returns the expression that gives a field the type of its column. A field that begins with \x is bytes, any other is text.
-- The cast names no length and no domain: it would cut a long text, which the assignment refuses.
CREATE FUNCTION pg_temp.dqlite_cast(field text, type regtype, modifier int) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
	base pg_type := (SELECT t FROM pg_type t WHERE oid = type);
	as_text text := format($f$CASE WHEN %1$s ^@ '\x' THEN convert_from(%1$s::bytea, 'UTF8') ELSE %1$s END$f$, field);
	as_bytes text := format($f$CASE WHEN %1$s ^@ '\x' THEN %1$s::bytea ELSE convert_to(%1$s, 'UTF8') END$f$, field);
BEGIN
	IF base.typtype = 'd' THEN
		RETURN pg_temp.dqlite_cast(field, base.typbasetype, base.typtypmod);
	END IF;
	RETURN format('CAST(' || CASE CASE base.typcategory WHEN 'A' THEN '[]' ELSE type::text END
		WHEN '[]' THEN $f$CASE WHEN %1$s LIKE '[%%]' THEN pg_temp.dqlite_array(%1$s::json, %4$L) ELSE %1$s END$f$
		WHEN 'bytea' THEN '%3$s'
		WHEN 'oid' THEN 'lo_from_bytea(0, %3$s)'
		WHEN 'uuid' THEN $f$CASE WHEN %1$s ^@ '\x' AND length(%1$s) = 34 THEN substr(%1$s, 3) ELSE %2$s END$f$
		WHEN 'inet' THEN $f$CASE WHEN %1$s ~ '^\\x.{8}$' THEN ('0.0.0.0'::inet + substr(%1$s, 2)::bit(32)::bigint)::text
			WHEN %1$s ~ '^\\x.{32}$' THEN regexp_replace(substr(%1$s, 3), '(.{4})(?=.)', '\1:', 'g') ELSE %2$s END$f$
		-- Hibernate stores a Duration in nanoseconds
		WHEN 'interval' THEN $f$CASE WHEN %1$s ~ '^-?\d+$' THEN %1$s::numeric * 1e-9 || ' seconds' ELSE %1$s END$f$
		WHEN 'money' THEN $f$CASE WHEN %1$s ~ '^[-\d.E]+$' THEN %1$s::numeric::money ELSE %1$s::money END$f$
		-- SQLite stores 0011 as 11
		WHEN 'bit' THEN $f$repeat('0', %5$s - length(%1$s)) || %1$s$f$
		ELSE '%2$s' END || ' AS %4$s)', field, as_text, as_bytes, format_type(type, -1), modifier);
END $$;

-- The values v that have another meaning, or lose a part, in a column of these types. A hint gets the table and the column.
CREATE TEMP TABLE dqlite_assumptions (types regtype[], condition text, assumption text, hint text);
INSERT INTO dqlite_assumptions VALUES
	('{interval}', $$v ~ '^-?0*[1-9]\d*$' AND NOT in_array$$, 'a whole number was taken as nanoseconds, as Hibernate stores a Duration',
		$$If it means seconds, append ' seconds' to it on dqlite, and export again.$$),
	('{interval}', $$v ~ '^-?0*[1-9]\d*$' AND in_array$$, 'a whole number was taken as seconds', NULL),
	('{timestamp}', $$v ~ ':[\d.]+ ?Z'$$, 'the offset was dropped, which leaves UTC, as Hibernate expects for an Instant',
		$$Plain JDBC writes the JVM's local time here. To convert all rows: UPDATE %1$s SET %2$I = %2$I AT TIME ZONE 'UTC' AT TIME ZONE '<zone>'$$),
	('{timestamp,time}', $$v ~ ':[\d.]+ ?[-+]\d'$$, 'the offset was dropped, and the time was not shifted',
		'To keep the instant, declare the column WITH TIME ZONE, and load again.'),
	('{timestamptz}', $$v ~ '\d' AND v !~ ':[\d.]+ ?[-+Z]'$$, 'a time without an offset was taken as UTC',
		$$If all rows have local times: UPDATE %1$s SET %2$I = %2$I AT TIME ZONE 'UTC' AT TIME ZONE '<zone>'$$),
	('{timetz}', $$v ~ '^[\d:.]+$'$$, 'a time without an offset was taken as UTC', 'Otherwise add the offset on dqlite, and export again.'),
	-- Hibernate passes an OffsetTime through java.sql.Time, which shifts it by the JVM's offset of 1970
	('{timetz,time}', $$v ~ 'Z$'$$, 'the time stays in UTC, which Hibernate reads as the same OffsetTime only if the JVM runs in UTC',
		$$For Hibernate in another zone: UPDATE %1$s SET %2$I = %2$I - (timestamptz 'epoch' AT TIME ZONE '<zone>' - timestamp 'epoch')$$),
	('{date}', $$v ~ '[ T](?=\d\d:)[0:.]*[1-9]'$$, 'the time of day was dropped', 'To keep it, declare the column TIMESTAMP, and load again.'),
	('{numeric}', $$modifier >= 0 AND v::numeric <> pg_catalog.numeric(v::numeric, modifier)$$, 'the number was rounded',
		'To keep its digits, raise the scale of the column, and load again.'),
	('{oid}', $$v ~ '^\d+$'$$, 'a number was taken as the content of a large object', 'If it is an ID, declare the column BIGINT, and load again.');

-- Warns of each assumption about a column. The expression field gives its values from dqlite_rows.
CREATE PROCEDURE pg_temp.dqlite_warn(relation regclass, target name, field text, type regtype, modifier int, in_array boolean)
	LANGUAGE plpgsql AS $$
DECLARE
	base pg_type := (SELECT t FROM pg_type t WHERE oid = type);
	rule record;
	met record;
BEGIN
	IF base.typtype = 'd' THEN
		CALL pg_temp.dqlite_warn(relation, target, field, base.typbasetype, base.typtypmod, in_array);
	ELSIF base.typcategory = 'A' AND NOT in_array AND base.typelem <> 'oid'::regtype THEN
		CALL pg_temp.dqlite_warn(relation, target, format('unnest(%s)', pg_temp.dqlite_cast(field, 'text[]', -1)), base.typelem, modifier, true);
	END IF;
	FOR rule IN SELECT * FROM dqlite_assumptions WHERE type = ANY (types) LOOP
		EXECUTE format('SELECT count(*), min(left(v, 60)) FROM (SELECT %s, $1, $2 FROM dqlite_rows) f (v, modifier, in_array) '
			|| $f$WHERE CASE WHEN NOT v ^@ '\x' THEN %s END$f$, field, rule.condition) INTO met USING modifier, in_array;
		IF met.count > 0 THEN
			RAISE WARNING 'In %.% (values: %, such as %), %', relation, target, met.count, met.min, rule.assumption USING HINT =
				CASE WHEN in_array THEN 'If that is wrong, correct the elements on dqlite, and export again.'
				ELSE format(rule.hint, relation, target) END;
		END IF;
	END LOOP;
END $$;

-- PostgreSQL's error names no column or row. So this tries each column alone, and then the rows of the one that fails.
CREATE FUNCTION pg_temp.dqlite_misfit(source text, relation regclass) RETURNS text LANGUAGE plpgsql AS $$
DECLARE
	key text := (SELECT string_agg(format('%L || left(c%s, 60)', target || ' = ', place), $f$ || ', ' || $f$ ORDER BY place)
		FROM dqlite_columns JOIN pg_attribute ON attname = target JOIN pg_index ON indrelid = attrelid AND attnum = ANY (indkey)
		WHERE name = source AND attrelid = relation AND indisprimary);
	col record;
	tried record;
	probe text;
BEGIN
	FOR col IN SELECT * FROM dqlite_columns WHERE name = source AND type <> 'oid'::regtype ORDER BY place LOOP
		EXECUTE format('CREATE TEMP TABLE dqlite_probe (v %s)', format_type(col.type, col.modifier));
		probe := format('INSERT INTO dqlite_probe SELECT %s FROM dqlite_rows', pg_temp.dqlite_cast('c' || col.place, col.type, col.modifier));
		BEGIN
			EXECUTE probe;
		EXCEPTION WHEN data_exception THEN
			BEGIN
				FOR tried IN EXECUTE format('SELECT ctid, %s AS label FROM dqlite_rows', coalesce(key, $f$'row ' || row_number() OVER ()$f$)) LOOP
					EXECUTE probe || ' WHERE ctid = $1' USING tried.ctid;
				END LOOP;
			EXCEPTION WHEN data_exception THEN
				RETURN format('%s.%s, first at %s: %s', relation, col.target, tried.label, SQLERRM);
			END;
		END;
		DROP TABLE dqlite_probe;
	END LOOP;
	RETURN NULL;
END $$;

-- Moves the rows of one table from dqlite_rows to their place.
CREATE PROCEDURE pg_temp.dqlite_load(source text, expected bigint) LANGUAGE plpgsql AS $$
DECLARE
	relation regclass := (SELECT target FROM dqlite_tables WHERE name = source);
	loaded bigint;
	deferred text;
	col record;
BEGIN
	EXECUTE (SELECT format('INSERT INTO %s (%s) OVERRIDING SYSTEM VALUE SELECT %s FROM dqlite_rows', relation,
			string_agg(quote_ident(target), ', ' ORDER BY place),
			string_agg(pg_temp.dqlite_cast('c' || place, type, modifier), ', ' ORDER BY place))
		FROM dqlite_columns WHERE name = source);
	GET DIAGNOSTICS loaded = ROW_COUNT;
	IF loaded <> expected THEN
		RAISE 'The file has % rows of % instead of %', loaded, relation, expected USING HINT = 'Export it again.';
	END IF;
	-- ALTER TABLE fails while a check is pending
	FOR deferred IN SELECT format('%s.%I', connamespace::regnamespace, conname) FROM pg_constraint
			WHERE conrelid = relation AND condeferred LOOP
		EXECUTE format('SET CONSTRAINTS %s IMMEDIATE', deferred);
	END LOOP;
	FOR col IN SELECT * FROM dqlite_columns WHERE name = source ORDER BY place LOOP
		CALL pg_temp.dqlite_warn(relation, col.target, 'c' || col.place, col.type, col.modifier, false);
	END LOOP;
	TRUNCATE dqlite_rows;
	EXECUTE format('ANALYZE %s', relation);
	RAISE NOTICE '%: % rows', relation, loaded;
EXCEPTION WHEN data_exception THEN
	RAISE 'A value does not fit %', coalesce(pg_temp.dqlite_misfit(source, relation), format('the table %s: %s', relation, SQLERRM))
		USING ERRCODE = SQLSTATE,
		HINT = 'Change the type of its column, or correct it and export again. dqlite check lists rows that do not fit their types.';
END $$;

-- A rollback undoes setval only after a RESTART in the same transaction.
CREATE PROCEDURE pg_temp.dqlite_setval(relation regclass, value bigint, taken boolean) LANGUAGE plpgsql AS $$
BEGIN
	EXECUTE format('ALTER SEQUENCE %s RESTART', relation);
	PERFORM setval(relation, value, taken);
END $$;

-- The sequence of a serial column may have another name here, so a column that uses it is asked first.
CREATE PROCEDURE pg_temp.dqlite_sequence(space text, source text, of_table text, of_column name, step bigint, value bigint,
	taken boolean) LANGUAGE plpgsql AS $$
DECLARE
	relation regclass := coalesce((SELECT generator FROM dqlite_generators JOIN dqlite_tables USING (target)
		WHERE name = of_table AND lower(attname) = lower(of_column)), pg_temp.dqlite_find(space, source, '{S}'));
BEGIN
	IF relation IS NULL THEN
		RAISE 'The sequence %.% does not exist', space, source USING HINT = 'Create it, or export again with --exclude.';
	END IF;
	IF step <> (SELECT seqincrement FROM pg_sequence WHERE seqrelid = relation) THEN
		RAISE 'The sequence % has another increment here, so blocks of IDs could overlap', relation
			USING HINT = format('Run ALTER SEQUENCE %s INCREMENT BY %s.', relation, step);
	END IF;
	CALL pg_temp.dqlite_setval(relation, value, taken);
	INSERT INTO dqlite_handled VALUES (relation);
END $$;

-- Moves the sequence of a key past the IDs that dqlite has counted, also those of deleted rows. Tables may share it.
CREATE PROCEDURE pg_temp.dqlite_identity(source text, key name, counter bigint) LANGUAGE plpgsql AS $$
DECLARE
	used record;
	value bigint;
BEGIN
	FOR used IN SELECT * FROM dqlite_generators JOIN dqlite_tables USING (target) WHERE name = source AND lower(attname) = lower(key) LOOP
		EXECUTE format(CASE WHEN used.seqincrement > 0
			THEN 'SELECT id FROM (SELECT greatest(max(%I), nullif($1, 0)) AS id FROM %s) ids, %s WHERE id >= last_value'
			ELSE 'SELECT id FROM (SELECT min(%I) AS id FROM %s) ids, %s WHERE id <= last_value' END,
			used.attname, used.target, used.generator) INTO value USING counter;
		IF value IS NOT NULL THEN
			CALL pg_temp.dqlite_setval(used.generator, value, true);
		END IF;
		INSERT INTO dqlite_handled VALUES (used.generator);
	END LOOP;
END $$;

CREATE PROCEDURE pg_temp.dqlite_finish() LANGUAGE plpgsql AS $$
DECLARE
	step record;
BEGIN
	FOR step IN SELECT name, attname FROM dqlite_generators JOIN dqlite_tables USING (target)
			WHERE generator NOT IN (TABLE dqlite_handled) AND atttypid = ANY ('{int2,int4,int8,numeric}'::regtype[]) LOOP
		CALL pg_temp.dqlite_identity(step.name, step.attname, 0);
	END LOOP;
	FOR step IN SELECT command FROM dqlite_undo ORDER BY place LOOP
		EXECUTE step.command;
	END LOOP;
	FOR step IN SELECT type, identity FROM pg_class c, pg_identify_object(c.tableoid, c.oid, 0)
			WHERE relkind IN ('r', 'p', 'm', 'S') AND oid NOT IN (TABLE dqlite_handled) AND relname <> 'databasechangeloglock'
			AND relnamespace IN (SELECT relnamespace FROM pg_class JOIN dqlite_tables ON oid = target) ORDER BY 1, 2 LOOP
		RAISE WARNING 'The export has no % %, so it stays as it is', step.type, step.identity;
	END LOOP;
	DELETE FROM dqlite_unfinished;
END $$;

