package io.github.dqlite4j.jdbc;

import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.RowIdLifetime;
import java.sql.SQLException;
import java.util.Collections;
import java.util.List;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.functions.JdbcEscapes;
import io.github.dqlite4j.jdbc.metadata.CatalogColumns;
import io.github.dqlite4j.jdbc.metadata.CatalogIndexes;
import io.github.dqlite4j.jdbc.metadata.CatalogKeys;
import io.github.dqlite4j.jdbc.metadata.CatalogQuery;
import io.github.dqlite4j.jdbc.metadata.CatalogRows;
import org.jspecify.annotations.Nullable;

/**
 * Describes the schema and the engine. Nothing is cached. There are no catalogs, and
 * schemas are only listed once there is one besides {@code public}. Tools are not asked
 * to write them, because a name is unique without.
 */
final class DqliteDatabaseMetaData implements DatabaseMetaData, DqliteWrapper {

	private static final int UNLIMITED = 0;

	private static final int MAX_LENGTH = 1_000_000_000;

	private static final int MAX_COLUMNS = 2000;

	private static final int MAX_JOINED_TABLES = 64;

	private static final String TABLES = """
			o.type as TABLE_TYPE, null as REMARKS,
				null as TYPE_CAT, null as TYPE_SCHEM, null as TYPE_NAME, null as SELF_REFERENCING_COL_NAME,
				null as REF_GENERATION
			from (""";

	private static final String FUNCTIONS = """
			select distinct null as FUNCTION_CAT, null as FUNCTION_SCHEM, f.name as FUNCTION_NAME, null as REMARKS,
				%d as FUNCTION_TYPE, f.name as SPECIFIC_NAME
			from pragma_function_list f where f.name glob '[a-z_]*'""".formatted(functionNoTable);

	private final DqliteConnection connection;

	DqliteDatabaseMetaData(DqliteConnection connection) {
		this.connection = connection;
	}

	@Override
	public Connection getConnection() {
		return this.connection;
	}

	@Override
	public String getURL() {
		return this.connection.url();
	}

	@Override
	public @Nullable String getUserName() {
		// dqlite has no users
		return null;
	}

	@Override
	public boolean isReadOnly() throws SQLException {
		return this.connection.isReadOnly();
	}

	@Override
	public String getDatabaseProductName() {
		// tools select their SQL dialect by this name
		return "SQLite";
	}

	@Override
	public String getDatabaseProductVersion() throws SQLException {
		try (ResultSet result = new CatalogQuery("select sqlite_version()").execute(this.connection)) {
			result.next();
			return result.getString(1);
		}
	}

	@Override
	public int getDatabaseMajorVersion() throws SQLException {
		return new ProductVersion(getDatabaseProductVersion()).major();
	}

	@Override
	public int getDatabaseMinorVersion() throws SQLException {
		return new ProductVersion(getDatabaseProductVersion()).minor();
	}

	@Override
	public String getDriverName() {
		return "dqlite-jdbc";
	}

	@Override
	public String getDriverVersion() {
		return ProductVersion.DRIVER.text();
	}

	@Override
	public int getDriverMajorVersion() {
		return ProductVersion.DRIVER.major();
	}

	@Override
	public int getDriverMinorVersion() {
		return ProductVersion.DRIVER.minor();
	}

	@Override
	public ResultSet getTables(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String tableNamePattern, String @Nullable [] types) throws SQLException {
		CatalogQuery query = new CatalogQuery(CatalogQuery.OBJECTS).selectTable("o.name")
			.append(TABLES)
			.append(this.connection.catalogAdditions(tableNamePattern).objects())
			.append(") o where 1")
			.inSchema("o.name", catalog, schemaPattern)
			.like("o.name", tableNamePattern);
		if (types != null) {
			query.append(" and o.type in (" + String.join(", ", Collections.nCopies(types.length, "?")) + ")");
			for (String type : types) {
				query.parameter(type);
			}
		}
		return query.append(" order by TABLE_TYPE, TABLE_SCHEM, TABLE_NAME").execute(this.connection);
	}

	@Override
	public ResultSet getTableTypes() throws SQLException {
		CatalogRows rows = new CatalogRows("TABLE_TYPE");
		List.of("LOCAL TEMPORARY", "SYSTEM TABLE", "SYSTEM VIEW", "TABLE", "VIEW").forEach(rows::add);
		return rows.toResultSet(this.connection);
	}

	@Override
	public ResultSet getPseudoColumns(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String tableNamePattern, @Nullable String columnNamePattern) throws SQLException {
		return CatalogColumns.pseudoColumns(this.connection, catalog, schemaPattern, tableNamePattern,
				columnNamePattern);
	}

	@Override
	public ResultSet getColumns(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String tableNamePattern, @Nullable String columnNamePattern) throws SQLException {
		return CatalogColumns.columns(this.connection, this.connection.catalogAdditions(tableNamePattern), catalog,
				schemaPattern, tableNamePattern, columnNamePattern);
	}

	@Override
	public ResultSet getBestRowIdentifier(@Nullable String catalog, @Nullable String schema, String table, int scope,
			boolean nullable) throws SQLException {
		return CatalogColumns.rowIdentifier(this.connection, catalog, schema, table, scope, nullable);
	}

	@Override
	public ResultSet getPrimaryKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
			throws SQLException {
		return CatalogKeys.primaryKeys(this.connection, catalog, schema, table);
	}

	@Override
	public ResultSet getImportedKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
			throws SQLException {
		return CatalogKeys.importedKeys(this.connection, catalog, schema, table);
	}

	@Override
	public ResultSet getExportedKeys(@Nullable String catalog, @Nullable String schema, @Nullable String table)
			throws SQLException {
		return CatalogKeys.exportedKeys(this.connection, catalog, schema, table);
	}

	@Override
	public ResultSet getCrossReference(@Nullable String parentCatalog, @Nullable String parentSchema,
			@Nullable String parentTable, @Nullable String foreignCatalog, @Nullable String foreignSchema,
			@Nullable String foreignTable) throws SQLException {
		return CatalogKeys.crossReference(this.connection, parentCatalog, parentSchema, parentTable, foreignCatalog,
				foreignSchema, foreignTable);
	}

	@Override
	public ResultSet getIndexInfo(@Nullable String catalog, @Nullable String schema, @Nullable String table,
			boolean unique, boolean approximate) throws SQLException {
		return CatalogIndexes.indexes(this.connection, catalog, schema, table, unique);
	}

	@Override
	public ResultSet getTypeInfo() throws SQLException {
		return CatalogColumns.types(this.connection);
	}

	@Override
	public ResultSet getFunctions(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String functionNamePattern) throws SQLException {
		CatalogQuery query = new CatalogQuery(FUNCTIONS).like("f.name", functionNamePattern);
		if ((catalog != null && !catalog.isEmpty())
				|| (schemaPattern != null && !schemaPattern.isEmpty() && !schemaPattern.equals("%"))) {
			query.append(" and 0");
		}
		return query.append(" order by FUNCTION_NAME").execute(this.connection);
	}

	@Override
	public ResultSet getCatalogs() throws SQLException {
		return noRows("TABLE_CAT");
	}

	@Override
	public ResultSet getSchemas() throws SQLException {
		return getSchemas(null, null);
	}

	@Override
	public ResultSet getSchemas(@Nullable String catalog, @Nullable String schemaPattern) throws SQLException {
		Set<String> names = this.connection.searchPath().schemas().names();
		if (names.isEmpty() || catalog != null && !catalog.isEmpty()) {
			return noRows("TABLE_SCHEM", "TABLE_CATALOG");
		}
		CatalogQuery query = new CatalogQuery(
				"select column1 as TABLE_SCHEM, null as TABLE_CATALOG from (values ('public')");
		names.forEach((name) -> query.append(", (?)").parameter(name));
		return query.append(") where 1").like("column1", schemaPattern).append(" order by 1").execute(this.connection);
	}

	@Override
	public ResultSet getProcedures(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String procedureNamePattern) throws SQLException {
		return noRows("PROCEDURE_CAT", "PROCEDURE_SCHEM", "PROCEDURE_NAME", "RESERVED1", "RESERVED2", "RESERVED3",
				"REMARKS", "PROCEDURE_TYPE", "SPECIFIC_NAME");
	}

	@Override
	public ResultSet getProcedureColumns(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String procedureNamePattern, @Nullable String columnNamePattern) throws SQLException {
		return noRows("PROCEDURE_CAT", "PROCEDURE_SCHEM", "PROCEDURE_NAME", "COLUMN_NAME", "COLUMN_TYPE", "DATA_TYPE",
				"TYPE_NAME", "PRECISION", "LENGTH", "SCALE", "RADIX", "NULLABLE", "REMARKS", "COLUMN_DEF",
				"SQL_DATA_TYPE", "SQL_DATETIME_SUB", "CHAR_OCTET_LENGTH", "ORDINAL_POSITION", "IS_NULLABLE",
				"SPECIFIC_NAME");
	}

	@Override
	public ResultSet getFunctionColumns(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String functionNamePattern, @Nullable String columnNamePattern) throws SQLException {
		return noRows("FUNCTION_CAT", "FUNCTION_SCHEM", "FUNCTION_NAME", "COLUMN_NAME", "COLUMN_TYPE", "DATA_TYPE",
				"TYPE_NAME", "PRECISION", "LENGTH", "SCALE", "RADIX", "NULLABLE", "REMARKS", "CHAR_OCTET_LENGTH",
				"ORDINAL_POSITION", "IS_NULLABLE", "SPECIFIC_NAME");
	}

	@Override
	public ResultSet getTablePrivileges(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String tableNamePattern) throws SQLException {
		return noRows("TABLE_CAT", "TABLE_SCHEM", "TABLE_NAME", "GRANTOR", "GRANTEE", "PRIVILEGE", "IS_GRANTABLE");
	}

	@Override
	public ResultSet getColumnPrivileges(@Nullable String catalog, @Nullable String schema, @Nullable String table,
			@Nullable String columnNamePattern) throws SQLException {
		return noRows("TABLE_CAT", "TABLE_SCHEM", "TABLE_NAME", "COLUMN_NAME", "GRANTOR", "GRANTEE", "PRIVILEGE",
				"IS_GRANTABLE");
	}

	@Override
	public ResultSet getVersionColumns(@Nullable String catalog, @Nullable String schema, @Nullable String table)
			throws SQLException {
		return noRows("SCOPE", "COLUMN_NAME", "DATA_TYPE", "TYPE_NAME", "COLUMN_SIZE", "BUFFER_LENGTH",
				"DECIMAL_DIGITS", "PSEUDO_COLUMN");
	}

	@Override
	public ResultSet getUDTs(@Nullable String catalog, @Nullable String schemaPattern, @Nullable String typeNamePattern,
			int @Nullable [] types) throws SQLException {
		return noRows("TYPE_CAT", "TYPE_SCHEM", "TYPE_NAME", "CLASS_NAME", "DATA_TYPE", "REMARKS", "BASE_TYPE");
	}

	@Override
	public ResultSet getSuperTypes(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String typeNamePattern) throws SQLException {
		return noRows("TYPE_CAT", "TYPE_SCHEM", "TYPE_NAME", "SUPERTYPE_CAT", "SUPERTYPE_SCHEM", "SUPERTYPE_NAME");
	}

	@Override
	public ResultSet getSuperTables(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String tableNamePattern) throws SQLException {
		return noRows("TABLE_CAT", "TABLE_SCHEM", "TABLE_NAME", "SUPERTABLE_NAME");
	}

	@Override
	public ResultSet getAttributes(@Nullable String catalog, @Nullable String schemaPattern,
			@Nullable String typeNamePattern, @Nullable String attributeNamePattern) throws SQLException {
		return noRows("TYPE_CAT", "TYPE_SCHEM", "TYPE_NAME", "ATTR_NAME", "DATA_TYPE", "ATTR_TYPE_NAME", "ATTR_SIZE",
				"DECIMAL_DIGITS", "NUM_PREC_RADIX", "NULLABLE", "REMARKS", "ATTR_DEF", "SQL_DATA_TYPE",
				"SQL_DATETIME_SUB", "CHAR_OCTET_LENGTH", "ORDINAL_POSITION", "IS_NULLABLE", "SCOPE_CATALOG",
				"SCOPE_SCHEMA", "SCOPE_TABLE", "SOURCE_DATA_TYPE");
	}

	@Override
	public ResultSet getClientInfoProperties() throws SQLException {
		return noRows("NAME", "MAX_LEN", "DEFAULT_VALUE", "DESCRIPTION");
	}

	@Override
	public boolean supportsTransactions() {
		return true;
	}

	@Override
	public int getDefaultTransactionIsolation() {
		return Connection.TRANSACTION_READ_COMMITTED;
	}

	@Override
	public boolean supportsTransactionIsolationLevel(int level) {
		return DqliteConnection.ISOLATION_LEVELS.contains(level);
	}

	@Override
	public boolean supportsMultipleTransactions() {
		// several can be open, but only one can write
		return true;
	}

	@Override
	public boolean supportsDataDefinitionAndDataManipulationTransactions() {
		return true;
	}

	@Override
	public boolean supportsDataManipulationTransactionsOnly() {
		return false;
	}

	@Override
	public boolean dataDefinitionCausesTransactionCommit() {
		return false;
	}

	@Override
	public boolean dataDefinitionIgnoredInTransactions() {
		return false;
	}

	@Override
	public boolean autoCommitFailureClosesAllResultSets() {
		return false;
	}

	@Override
	public boolean supportsSavepoints() {
		return true;
	}

	@Override
	public boolean supportsBatchUpdates() {
		return true;
	}

	@Override
	public boolean supportsGetGeneratedKeys() {
		return true;
	}

	@Override
	public boolean generatedKeyAlwaysReturned() {
		return false;
	}

	@Override
	public boolean supportsStatementPooling() {
		return false;
	}

	@Override
	public boolean supportsResultSetType(int type) {
		return type == ResultSet.TYPE_FORWARD_ONLY || type == ResultSet.TYPE_SCROLL_INSENSITIVE;
	}

	@Override
	public boolean supportsResultSetConcurrency(int type, int concurrency) {
		return supportsResultSetType(type) && concurrency == ResultSet.CONCUR_READ_ONLY;
	}

	@Override
	public boolean supportsResultSetHoldability(int holdability) {
		return holdability == ResultSet.HOLD_CURSORS_OVER_COMMIT;
	}

	@Override
	public int getResultSetHoldability() {
		return ResultSet.HOLD_CURSORS_OVER_COMMIT;
	}

	@Override
	public boolean supportsOpenCursorsAcrossCommit() {
		return true;
	}

	@Override
	public boolean supportsOpenCursorsAcrossRollback() {
		return true;
	}

	@Override
	public boolean supportsOpenStatementsAcrossCommit() {
		return true;
	}

	@Override
	public boolean supportsOpenStatementsAcrossRollback() {
		return true;
	}

	@Override
	public boolean supportsMultipleResultSets() {
		return true;
	}

	@Override
	public boolean supportsMultipleOpenResults() {
		return true;
	}

	@Override
	public boolean ownUpdatesAreVisible(int type) {
		return false;
	}

	@Override
	public boolean ownDeletesAreVisible(int type) {
		return false;
	}

	@Override
	public boolean ownInsertsAreVisible(int type) {
		return false;
	}

	@Override
	public boolean othersUpdatesAreVisible(int type) {
		return false;
	}

	@Override
	public boolean othersDeletesAreVisible(int type) {
		return false;
	}

	@Override
	public boolean othersInsertsAreVisible(int type) {
		return false;
	}

	@Override
	public boolean updatesAreDetected(int type) {
		return false;
	}

	@Override
	public boolean deletesAreDetected(int type) {
		return false;
	}

	@Override
	public boolean insertsAreDetected(int type) {
		return false;
	}

	@Override
	public boolean usesLocalFiles() {
		return false;
	}

	@Override
	public boolean usesLocalFilePerTable() {
		return false;
	}

	@Override
	public boolean locatorsUpdateCopy() {
		return true;
	}

	@Override
	public int getSQLStateType() {
		return sqlStateSQL;
	}

	@Override
	public RowIdLifetime getRowIdLifetime() {
		return RowIdLifetime.ROWID_UNSUPPORTED;
	}

	@Override
	public int getJDBCMajorVersion() {
		return 4;
	}

	@Override
	public int getJDBCMinorVersion() {
		return 3;
	}

	@Override
	public boolean nullsAreSortedHigh() {
		return !this.connection.options().verbatim();
	}

	@Override
	public boolean nullsAreSortedLow() {
		return !nullsAreSortedHigh();
	}

	@Override
	public boolean nullsAreSortedAtStart() {
		return false;
	}

	@Override
	public boolean nullsAreSortedAtEnd() {
		return false;
	}

	@Override
	public boolean supportsAlterTableWithAddColumn() {
		return true;
	}

	@Override
	public boolean supportsAlterTableWithDropColumn() {
		return true;
	}

	@Override
	public boolean supportsColumnAliasing() {
		return true;
	}

	@Override
	public boolean nullPlusNonNullIsNull() {
		return true;
	}

	@Override
	public boolean supportsConvert() {
		return false;
	}

	@Override
	public boolean supportsConvert(int fromType, int toType) {
		return false;
	}

	@Override
	public boolean supportsTableCorrelationNames() {
		return true;
	}

	@Override
	public boolean supportsDifferentTableCorrelationNames() {
		return false;
	}

	@Override
	public boolean supportsExpressionsInOrderBy() {
		return true;
	}

	@Override
	public boolean supportsOrderByUnrelated() {
		return true;
	}

	@Override
	public boolean supportsGroupBy() {
		return true;
	}

	@Override
	public boolean supportsGroupByUnrelated() {
		return true;
	}

	@Override
	public boolean supportsGroupByBeyondSelect() {
		return true;
	}

	@Override
	public boolean supportsLikeEscapeClause() {
		return true;
	}

	@Override
	public boolean supportsNonNullableColumns() {
		return true;
	}

	@Override
	public boolean supportsMinimumSQLGrammar() {
		return true;
	}

	@Override
	public boolean supportsCoreSQLGrammar() {
		return true;
	}

	@Override
	public boolean supportsExtendedSQLGrammar() {
		return false;
	}

	@Override
	public boolean supportsANSI92EntryLevelSQL() {
		// there is no GRANT and no comparison with ALL or ANY
		return false;
	}

	@Override
	public boolean supportsANSI92IntermediateSQL() {
		return false;
	}

	@Override
	public boolean supportsANSI92FullSQL() {
		return false;
	}

	@Override
	public boolean supportsIntegrityEnhancementFacility() {
		return true;
	}

	@Override
	public boolean supportsOuterJoins() {
		return true;
	}

	@Override
	public boolean supportsFullOuterJoins() {
		return true;
	}

	@Override
	public boolean supportsLimitedOuterJoins() {
		return true;
	}

	@Override
	public boolean supportsPositionedDelete() {
		return false;
	}

	@Override
	public boolean supportsPositionedUpdate() {
		return false;
	}

	@Override
	public boolean supportsSelectForUpdate() {
		return false;
	}

	@Override
	public boolean supportsStoredProcedures() {
		return false;
	}

	@Override
	public boolean supportsStoredFunctionsUsingCallSyntax() {
		return false;
	}

	@Override
	public boolean supportsNamedParameters() {
		return false;
	}

	@Override
	public boolean allProceduresAreCallable() {
		return false;
	}

	@Override
	public boolean allTablesAreSelectable() {
		return true;
	}

	@Override
	public boolean supportsSubqueriesInComparisons() {
		return true;
	}

	@Override
	public boolean supportsSubqueriesInExists() {
		return true;
	}

	@Override
	public boolean supportsSubqueriesInIns() {
		return true;
	}

	@Override
	public boolean supportsSubqueriesInQuantifieds() {
		return false;
	}

	@Override
	public boolean supportsCorrelatedSubqueries() {
		return true;
	}

	@Override
	public boolean supportsUnion() {
		return true;
	}

	@Override
	public boolean supportsUnionAll() {
		return true;
	}

	@Override
	public boolean supportsMixedCaseIdentifiers() {
		return false;
	}

	@Override
	public boolean storesUpperCaseIdentifiers() {
		return false;
	}

	@Override
	public boolean storesLowerCaseIdentifiers() {
		return false;
	}

	@Override
	public boolean storesMixedCaseIdentifiers() {
		// names keep their case, and are compared ignoring ASCII case
		return true;
	}

	@Override
	public boolean supportsMixedCaseQuotedIdentifiers() {
		return false;
	}

	@Override
	public boolean storesUpperCaseQuotedIdentifiers() {
		return false;
	}

	@Override
	public boolean storesLowerCaseQuotedIdentifiers() {
		return false;
	}

	@Override
	public boolean storesMixedCaseQuotedIdentifiers() {
		return true;
	}

	@Override
	public String getIdentifierQuoteString() {
		return "\"";
	}

	@Override
	public String getSQLKeywords() {
		return """
				ABORT,ANALYZE,ATTACH,AUTOINCREMENT,CONFLICT,DATABASE,DETACH,DO,EXCLUSIVE,EXPLAIN,FAIL,GLOB,GROUPS,IF,\
				IGNORE,INDEX,INDEXED,INSTEAD,ISNULL,LIMIT,MATERIALIZED,NOTHING,NOTNULL,OFFSET,PLAN,PRAGMA,QUERY,RAISE,\
				REGEXP,REINDEX,RENAME,REPLACE,RETURNING,TEMP,VACUUM,VIRTUAL""";
	}

	@Override
	public String getNumericFunctions() {
		return JdbcEscapes.numericFunctions();
	}

	@Override
	public String getStringFunctions() {
		return JdbcEscapes.stringFunctions();
	}

	@Override
	public String getSystemFunctions() {
		return JdbcEscapes.systemFunctions();
	}

	@Override
	public String getTimeDateFunctions() {
		return JdbcEscapes.timeDateFunctions();
	}

	@Override
	public String getSearchStringEscape() {
		return "\\";
	}

	@Override
	public String getExtraNameCharacters() {
		return "$";
	}

	@Override
	public String getSchemaTerm() {
		return "";
	}

	@Override
	public String getProcedureTerm() {
		return "";
	}

	@Override
	public String getCatalogTerm() {
		return "";
	}

	@Override
	public String getCatalogSeparator() {
		return "";
	}

	@Override
	public boolean isCatalogAtStart() {
		return false;
	}

	@Override
	public boolean supportsSchemasInDataManipulation() {
		return false;
	}

	@Override
	public boolean supportsSchemasInProcedureCalls() {
		return false;
	}

	@Override
	public boolean supportsSchemasInTableDefinitions() {
		return false;
	}

	@Override
	public boolean supportsSchemasInIndexDefinitions() {
		return false;
	}

	@Override
	public boolean supportsSchemasInPrivilegeDefinitions() {
		return false;
	}

	@Override
	public boolean supportsCatalogsInDataManipulation() {
		return false;
	}

	@Override
	public boolean supportsCatalogsInProcedureCalls() {
		return false;
	}

	@Override
	public boolean supportsCatalogsInTableDefinitions() {
		return false;
	}

	@Override
	public boolean supportsCatalogsInIndexDefinitions() {
		return false;
	}

	@Override
	public boolean supportsCatalogsInPrivilegeDefinitions() {
		return false;
	}

	@Override
	public int getMaxBinaryLiteralLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxCharLiteralLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxColumnNameLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxColumnsInGroupBy() {
		return MAX_COLUMNS;
	}

	@Override
	public int getMaxColumnsInIndex() {
		return MAX_COLUMNS;
	}

	@Override
	public int getMaxColumnsInOrderBy() {
		return MAX_COLUMNS;
	}

	@Override
	public int getMaxColumnsInSelect() {
		return MAX_COLUMNS;
	}

	@Override
	public int getMaxColumnsInTable() {
		return MAX_COLUMNS;
	}

	@Override
	public int getMaxConnections() {
		return UNLIMITED;
	}

	@Override
	public int getMaxCursorNameLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxIndexLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxSchemaNameLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxProcedureNameLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxCatalogNameLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxRowSize() {
		return MAX_LENGTH;
	}

	@Override
	public boolean doesMaxRowSizeIncludeBlobs() {
		return true;
	}

	@Override
	public int getMaxStatementLength() {
		// the option maxMessageSize is reached before any limit of the engine
		return UNLIMITED;
	}

	@Override
	public int getMaxStatements() {
		return UNLIMITED;
	}

	@Override
	public int getMaxTableNameLength() {
		return UNLIMITED;
	}

	@Override
	public int getMaxTablesInSelect() {
		return MAX_JOINED_TABLES;
	}

	@Override
	public int getMaxUserNameLength() {
		return UNLIMITED;
	}

	@Override
	public String toString() {
		return getURL();
	}

	/**
	 * Return the empty result for a feature that the engine does not have.
	 */
	private ResultSet noRows(String... columns) throws SQLException {
		return new CatalogRows(columns).toResultSet(this.connection);
	}

}
