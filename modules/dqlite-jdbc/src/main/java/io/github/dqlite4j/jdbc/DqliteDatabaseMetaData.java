package io.github.dqlite4j.jdbc;

import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;

import io.github.dqlite4j.jdbc.metadata.CatalogColumns;
import io.github.dqlite4j.jdbc.metadata.CatalogIndexes;
import io.github.dqlite4j.jdbc.metadata.CatalogKeys;
import io.github.dqlite4j.jdbc.metadata.CatalogQuery;
import io.github.dqlite4j.jdbc.metadata.CatalogRows;
import io.github.dqlite4j.jdbc.metadata.CatalogType;
import org.jspecify.annotations.Nullable;

/**
 * Describes the schema and the engine. Constant values are listed in
 * {@link FixedMetaData}. Nothing is cached. There are no catalogs and schemas: the engine
 * has the qualifier {@code main}, but rejects it in places where tools would use it, such
 * as {@code REFERENCES main.t}.
 */
interface DqliteDatabaseMetaData extends CatalogColumns, CatalogKeys, CatalogIndexes, DqliteWrapper {

	String TABLES = CatalogQuery.OBJECTS + """
			select null as TABLE_CAT, null as TABLE_SCHEM, o.name as TABLE_NAME, o.type as TABLE_TYPE, null as REMARKS,
				null as TYPE_CAT, null as TYPE_SCHEM, null as TYPE_NAME, null as SELF_REFERENCING_COL_NAME,
				null as REF_GENERATION
			from objects o where 1""";

	String FUNCTIONS = """
			select distinct null as FUNCTION_CAT, null as FUNCTION_SCHEM, f.name as FUNCTION_NAME, null as REMARKS,
				%d as FUNCTION_TYPE, f.name as SPECIFIC_NAME
			from pragma_function_list f where f.name glob '[a-z_]*'""".formatted(DatabaseMetaData.functionNoTable);

	@Override
	default boolean isReadOnly() throws SQLException {
		return getConnection().isReadOnly();
	}

	@Override
	default @Nullable String getUserName() {
		// dqlite has no users
		return null;
	}

	@Override
	default String getDatabaseProductVersion() throws SQLException {
		try (ResultSet result = new CatalogQuery("select sqlite_version()").execute(getConnection())) {
			result.next();
			return result.getString(1);
		}
	}

	@Override
	default int getDatabaseMajorVersion() throws SQLException {
		return new ProductVersion(getDatabaseProductVersion()).major();
	}

	@Override
	default int getDatabaseMinorVersion() throws SQLException {
		return new ProductVersion(getDatabaseProductVersion()).minor();
	}

	@Override
	default ResultSet getTables(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String tableNamePattern, String @Nullable [] types) throws SQLException {
		CatalogQuery query = new CatalogQuery(TABLES).inSchema("o", catalog, schemaPattern)
			.like("o.name", tableNamePattern);
		if (types != null) {
			query.append(" and o.type in (" + String.join(", ", Collections.nCopies(types.length, "?")) + ")");
			for (String type : types) {
				query.parameter(type);
			}
		}
		return query.append(" order by TABLE_TYPE, TABLE_NAME").execute(getConnection());
	}

	@Override
	default ResultSet getTableTypes() throws SQLException {
		CatalogRows rows = new CatalogRows("TABLE_TYPE");
		List.of("LOCAL TEMPORARY", "SYSTEM TABLE", "TABLE", "VIEW").forEach(rows::add);
		return rows.toResultSet(getConnection());
	}

	@Override
	default ResultSet getTypeInfo() throws SQLException {
		return CatalogType.describe(getConnection());
	}

	@Override
	default ResultSet getFunctions(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String functionNamePattern) throws SQLException {
		CatalogQuery query = new CatalogQuery(FUNCTIONS).like("f.name", functionNamePattern);
		if ((catalog != null && !catalog.isEmpty())
				|| (schemaPattern != null && !schemaPattern.isEmpty() && !schemaPattern.equals("%"))) {
			query.append(" and 0");
		}
		return query.append(" order by FUNCTION_NAME").execute(getConnection());
	}

	@Override
	default boolean supportsTransactionIsolationLevel(int level) {
		return DqliteConnection.ISOLATION_LEVELS.contains(level);
	}

	@Override
	default boolean supportsResultSetType(int type) {
		return type == ResultSet.TYPE_FORWARD_ONLY || type == ResultSet.TYPE_SCROLL_INSENSITIVE;
	}

	@Override
	default boolean supportsResultSetConcurrency(int type, int concurrency) {
		return supportsResultSetType(type) && concurrency == ResultSet.CONCUR_READ_ONLY;
	}

	@Override
	default boolean supportsResultSetHoldability(int holdability) {
		return holdability == ResultSet.HOLD_CURSORS_OVER_COMMIT;
	}

}
