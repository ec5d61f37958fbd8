package io.github.dqlite4j.jdbc.metadata;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLSyntaxErrorException;
import java.util.List;
import java.util.stream.Collectors;

import io.github.dqlite4j.internal.catalog.MetadataQueries;
import io.github.dqlite4j.jdbc.internal.hook.CatalogAdditions;
import io.github.dqlite4j.jdbc.internal.schema.ArrayType;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.DeclaredId;
import io.github.dqlite4j.jdbc.internal.schema.EnumColumn;
import io.github.dqlite4j.jdbc.internal.schema.JsonColumns;
import io.github.dqlite4j.jdbc.internal.schema.KnownTypes;
import io.github.dqlite4j.jdbc.internal.schema.SqlType;
import io.github.dqlite4j.jdbc.internal.schema.WideDecimals;
import org.jspecify.annotations.Nullable;

/**
 * Queries the columns of tables, and the columns that identify a row.
 */
public final class CatalogColumns {

	/**
	 * Selects the declared columns. {@code hidden} is 1 for columns of virtual tables
	 * that are not part of {@code *}, and 2 or 3 for generated columns. A column is an
	 * alias of the rowid if it is declared as {@code INTEGER PRIMARY KEY} and its key has
	 * no index: {@code INTEGER
	 * PRIMARY KEY DESC} and {@code WITHOUT ROWID} tables have one.
	 */
	private static final String STORED = CatalogQuery.OBJECTS + MetadataQueries.TABLE_TEXTS
			+ """
					, stored as materialized (
						select o.name as table_name, o.schema as schema, o.kind as kind, x.cid as cid, x.name as name, <type> as type,
							iif(x.dflt_value glob '/[*] means *', substr(x.dflt_value, 10, instr(x.dflt_value, ' */ ') - 10), x.dflt_value) as default_value,
							 x.pk as pk, x.hidden as hidden, x."notnull" as not_null,
							upper(x.type) = 'INTEGER' and x.pk > 0 and not exists (
								select 1 from pragma_index_list(o.name, o.schema) i where i.origin = 'pk') as is_rowid,
							instr(x.type, '(') as open
						from objects o cross join pragma_table_xinfo(o.name, o.schema) x
						where o.readable and x.hidden <> 1""";

	private static final String DECLARED = STORED.replace("<type>", "trim(x.type)");

	/**
	 * The same with the declared type for a view's column that shows a key, which the
	 * engine calls {@code INTEGER}.
	 */
	private static final String DECLARED_IN_VIEWS = STORED.replace("<type>", """
			ifnull(iif(o.kind = 'view' and x.type = 'INTEGER', (
				select upper(substr(mark, 1, instr(mark, ' ') - 1)) from (
					select substr(t.sql, instr(t.sql, '%1$s') + length('%1$s')) as mark
					from json_each(dqlite_columns(format('select * from "%%w"."%%w"', o.schema, o.name))) c
						cross join texts t cross join pragma_table_info(t.name, t.schema) k
					where c.key = x.cid and t.schema = c.value ->> 0 and t.name = c.value ->> 1
						and instr(t.sql, '%1$s') and k.name = c.value ->> 2 and k.pk)), null), trim(x.type))"""
		.formatted(DeclaredId.KEY));

	/**
	 * Gives a rowid the type of its {@link DeclaredId}. The engine numbers one that has
	 * none, or is generated and has no sequence.
	 */
	private static final String KEYS = """
			), marked as materialized (
				select *, iif(is_rowid, (select substr(sql, instr(sql, '%1$s') + length('%1$s'), 12) from texts t
					where t.schema = stored.schema and t.name = table_name and instr(sql, '%1$s')), null) as mark
				from stored
			), declared as materialized (
				select table_name, schema, kind, cid, name, ifnull(upper(substr(mark, 1, instr(mark, ' ') - 1)), type) as type,
					default_value, pk, hidden, not_null, is_rowid, open, is_rowid and mark is null as is_wide,
					is_rowid and (mark is null or mark not glob '* [*]/*' and default_value is null) as is_numbered
				from marked
			"""
		.formatted(DeclaredId.KEY);

	private static final String TYPED = KEYS
			+ """
					), split as materialized (
						select *, case when type glob '%1$s "*"' then replace(substr(type, %2$d, length(type) - %2$d), '%3$s', '')
								when type = '%1$s' then 'ENUM' when type in ('OID_BLOB', 'XML_TEXT') then substr(type, 1, 3)
								when rtrim(type, '(0123456789)') in (%12$s) then substr(type, 1, instr(type, '%13$s') - 1)
								when %6$s then '_' || lower(substr(iif(open, substr(type, 1, open - 1), type), %7$d))
							when instr(type, '%9$s') then 'numeric'
							when type in ('%10$s', '%8$s%10$s') then 'json' when type in ('%11$s', '%8$s%11$s') then 'jsonb'
							when type glob '%8$s*' then substr(iif(open, rtrim(substr(type, 1, open - 1)), type), length('%8$s') + 1)
							when open then rtrim(substr(type, 1, open - 1)) else type end as type_name,
							iif(open, rtrim(substr(type, open + 1), ') '), '') as arguments
						from declared
					), based as materialized (
						select *, case when type glob '%1$s*' or type = 'XML_TEXT' then 'TEXT' when type = 'OID_BLOB' then 'BLOB'
							when rtrim(type, '(0123456789)') in (%12$s) and type_name <> 'BIT' then 'ANY'
							else upper(replace(type_name, '  ', ' ')) end as base, instr(arguments, ',') as comma from split
					), typed as (
						select *, iif(is_wide, %4$d, %5$s) as jdbc_type,
							cast(iif(comma, substr(arguments, 1, comma - 1), nullif(arguments, '')) as integer) as size,
							cast(iif(comma, substr(arguments, comma + 1), null) as integer) as scale
						from based
					)
					"""
				.formatted(EnumColumn.TYPE, EnumColumn.TYPE.length() + 3, EnumColumn.BREAK,
						CatalogType.BIGINT.jdbcType(), CatalogTypes.numberSql(), CatalogTypes.IS_ARRAY,
						ArrayType.PREFIX.length() + 1, SqlType.COPIED, WideDecimals.TYPE, JsonColumns.JSON,
						JsonColumns.JSONB,
						KnownTypes.KEPT.stream()
							.map((name) -> "'" + name + KnownTypes.UNCONVERTED + "'")
							.collect(Collectors.joining(", ")),
						KnownTypes.UNCONVERTED);

	private static final String WIDE = "instr(typed.type, '" + WideDecimals.TYPE + "')";

	private static final String SIZE = "iif(size is null or "
			+ CatalogTypes.anySql((type) -> !type.isExact() && !type.isCharacter() && !type.isBinary()) + ", " + "iif("
			+ WIDE + ", 0, " + CatalogTypes.precisionSql() + "), size)";

	private static final String DIGITS = "case when " + CatalogTypes.anySql(CatalogType::isInteger) + " then 0 when "
			+ CatalogTypes.anySql(CatalogType::isExact) + " then iif(size is null, null, ifnull(scale, 0)) when "
			+ CatalogTypes.anySql(CatalogType::isTimeOfDay) + " then ifnull(size, 6) end";

	private static final String COLUMNS = """
			name as COLUMN_NAME,
				jdbc_type as DATA_TYPE, ifnull(nullif(type_name, ''), 'ANY') as TYPE_NAME, %1$s as COLUMN_SIZE,
				null as BUFFER_LENGTH,
				%2$s as DECIMAL_DIGITS, iif(%3$s, 10, null) as NUM_PREC_RADIX,
				not (not_null or is_rowid) as NULLABLE, null as REMARKS,
				iif(%5$s, trim(default_value, ''''), default_value) as COLUMN_DEF,
				null as SQL_DATA_TYPE, null as SQL_DATETIME_SUB, iif(%4$s, %1$s, null) as CHAR_OCTET_LENGTH,
				cid + 1 as ORDINAL_POSITION, iif(not_null or is_rowid, 'NO', 'YES') as IS_NULLABLE,
				null as SCOPE_CATALOG, null as SCOPE_SCHEMA, null as SCOPE_TABLE, null as SOURCE_DATA_TYPE,
				iif(is_numbered, 'YES', 'NO') as IS_AUTOINCREMENT, iif(hidden, 'YES', 'NO') as IS_GENERATEDCOLUMN
			from typed order by TABLE_NAME, ORDINAL_POSITION""".formatted(SIZE, DIGITS,
			CatalogTypes.anySql(CatalogType::isNumeric),
			CatalogTypes.anySql((type) -> type.isCharacter() || type.isBinary()), WIDE);

	private static final String DESCRIPTION = """
			select table_name, name, jdbc_type, type_name, %s, %s, not (not_null or is_rowid), is_numbered, hidden"""
		.formatted(SIZE, DIGITS);

	private static final String ORIGINS = " from json_each(dqlite_columns(?1)) c left join typed on schema = c.value ->> 0 "
			+ "and table_name = c.value ->> 1 and name = c.value ->> 2 order by c.key";

	private static final String ROW_IDENTIFIER = """
			, keyed as (
				select name as column_name, jdbc_type, type_name, %1$s as column_size, %2$s as digits, %3$d as pseudo,
					not_null or is_rowid as not_null, pk as position
				from typed where pk > 0
				union all
				select 'rowid', -5, 'INTEGER', 19, 0, %4$d, 1, 0 from objects o
				where o.kind <> 'view' and not o.without_rowid and not exists (
					select 1 from pragma_table_info(o.name, o.schema) i where i.pk > 0)""".formatted(SIZE, DIGITS,
			DatabaseMetaData.bestRowNotPseudo, DatabaseMetaData.bestRowPseudo);

	private static final String ROWIDS = """
			'rowid' as COLUMN_NAME,
				-5 as DATA_TYPE, 19 as COLUMN_SIZE, 0 as DECIMAL_DIGITS, 10 as NUM_PREC_RADIX,
				'NO_USAGE_RESTRICTIONS' as COLUMN_USAGE, null as REMARKS, null as CHAR_OCTET_LENGTH, 'NO' as IS_NULLABLE
			from objects o
			where o.kind <> 'view' and o.readable and not o.without_rowid and not exists (
				select 1 from pragma_table_xinfo(o.name, o.schema) x where x.name = 'rowid' collate nocase)""";

	private CatalogColumns() {
	}

	/**
	 * Return the types that a column can have.
	 */
	public static ResultSet types(Connection connection) throws SQLException {
		return CatalogTypes.describe(connection);
	}

	public static ResultSet columns(Connection connection, CatalogAdditions additions, @Nullable String catalog,
			@Nullable String schemaPattern, @Nullable String tablePattern, @Nullable String columnPattern)
			throws SQLException {
		try {
			return columns(DECLARED_IN_VIEWS, additions, catalog, schemaPattern, tablePattern, columnPattern)
				.execute(connection);
		}
		catch (SQLSyntaxErrorException ex) {
			// another engine can't tell where the columns of a view come from
			return columns(DECLARED, additions, catalog, schemaPattern, tablePattern, columnPattern)
				.execute(connection);
		}
	}

	private static CatalogQuery columns(String declared, CatalogAdditions additions, @Nullable String catalog,
			@Nullable String schemaPattern, @Nullable String tablePattern, @Nullable String columnPattern) {
		return new CatalogQuery(declared).inSchema("o.name", catalog, schemaPattern)
			.like("o.name", tablePattern)
			.like("x.name", columnPattern)
			.append(" union all select table_name, schema, 'view', cid, name, type, null, 0, 0, 0, 0, instr(type, '(') from ("
					+ additions.columns() + ") o where 1")
			.inSchema("o.table_name", catalog, schemaPattern)
			.like("o.table_name", tablePattern)
			.like("o.name", columnPattern)
			.append(TYPED)
			.selectTable("typed.table_name")
			.append(COLUMNS);
	}

	/**
	 * Return the rowid of each table that has one, unless a column takes its name.
	 */
	public static ResultSet pseudoColumns(Connection connection, @Nullable String catalog,
			@Nullable String schemaPattern, @Nullable String tablePattern, @Nullable String columnPattern)
			throws SQLException {
		return new CatalogQuery(CatalogQuery.OBJECTS).selectTable("o.name")
			.append(ROWIDS)
			.inSchema("o.name", catalog, schemaPattern)
			.like("o.name", tablePattern)
			.like("'rowid'", columnPattern)
			.append(" order by TABLE_NAME")
			.execute(connection);
	}

	/**
	 * Find the table columns of a result's columns.
	 * @param connection the connection to use
	 * @param sql the query of the result
	 * @return the table column of each result column; {@code null} for an expression
	 * @throws SQLException if the engine does not support it, because it was not built by
	 * this project
	 */
	public static List<@Nullable CatalogColumn> origins(Connection connection, String sql) throws SQLException {
		return new CatalogQuery(DECLARED)
			.append(" and o.name in (select value ->> 1 from json_each(dqlite_columns(?1)))")
			.parameter(sql)
			.append(TYPED)
			.append(DESCRIPTION)
			.append(ORIGINS)
			.list(connection, (row) -> (row.getString(1) != null) ? CatalogColumn.read(row) : null);
	}

	/**
	 * Return the primary key, or the rowid if there is none. Unlike a key, a rowid can
	 * change when the database is rebuilt.
	 */
	public static ResultSet rowIdentifier(Connection connection, @Nullable String catalog, @Nullable String schema,
			String table, int scope, boolean nullable) throws SQLException {
		return new CatalogQuery(DECLARED).inSchema("o.name", catalog, schema)
			.named("o.name", table)
			.append(TYPED)
			.append(ROW_IDENTIFIER)
			.inSchema("o.name", catalog, schema)
			.named("o.name", table)
			.append("""
					)
					select iif(pseudo = 2, 1, 2) as SCOPE, column_name as COLUMN_NAME, jdbc_type as DATA_TYPE,
						type_name as TYPE_NAME, column_size as COLUMN_SIZE, null as BUFFER_LENGTH,
						digits as DECIMAL_DIGITS, pseudo as PSEUDO_COLUMN
					from keyed where (? or not_null) and iif(pseudo = 2, 1, 2) >= ? order by SCOPE, position""")
			.parameter(nullable ? 1 : 0)
			.parameter(scope)
			.execute(connection);
	}

}
