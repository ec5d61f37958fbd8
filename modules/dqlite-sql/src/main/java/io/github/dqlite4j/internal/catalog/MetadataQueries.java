package io.github.dqlite4j.internal.catalog;

/**
 * The parts of the queries of {@code DatabaseMetaData} that read the schema table.
 */
public final class MetadataQueries {

	/**
	 * Begins a query with {@code objects}: the tables and views with their JDBC types. A
	 * temporary one hides another of its name.
	 */
	public static final String OBJECTS = """
			with objects(name, schema, kind, without_rowid, readable, type) as (
				select l.name, l.schema, l.type, l.wr, l.ncol > 0,
					case when l.type = 'shadow' or l.name glob 'sqlite_*' or l.name IN ('dqlite_sequence', 'dqlite_definition', 'vc_dqlite_event')
						then 'SYSTEM TABLE'
						when l.type = 'view' then 'VIEW'
						when l.schema = 'temp' then 'LOCAL TEMPORARY'
						else 'TABLE' end
				from pragma_table_list l
				where l.schema in ('main', 'temp') and not (l.schema = 'main' and exists (
					select 1 from sqlite_temp_schema t
					where t.type in ('table', 'view') and t.name = l.name collate nocase)))
			""";

	/**
	 * Follows {@link #OBJECTS}, and selects the columns of each index with the definition
	 * that declares it.
	 */
	public static final String INDEX_COLUMNS = """
			, texts as (
				select type, name, sql, 'main' as schema from sqlite_schema union all
				select type, name, sql, 'temp' from sqlite_temp_schema
			)
			select o.name, i.name, i."unique", i.origin = 'c', x.name, x."desc",
				(select t.sql from texts t where t.schema = o.schema and t.type = iif(i.origin = 'c', 'index', 'table')
					and t.name = iif(i.origin = 'c', i.name, o.name))
			from objects o
				cross join pragma_index_list(o.name, o.schema) i
				cross join pragma_index_xinfo(i.name, o.schema) x
			where o.kind <> 'view' and x.key""";

	/**
	 * Follows {@link #OBJECTS}, and adds {@code texts}: the definitions of the tables.
	 */
	public static final String TABLE_TEXTS = """
			, texts as (
				select name, sql, 'main' as schema from sqlite_schema where type = 'table' union all
				select name, sql, 'temp' from sqlite_temp_schema where type = 'table'
			)""";

	/**
	 * The condition that the column {@code name} names an object that meets another one.
	 */
	public static final String NAMES_ONE = "(name IN (select name from sqlite_schema where %s))";

	private MetadataQueries() {
	}

}
