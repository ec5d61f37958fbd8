package io.github.dqlite4j.jdbc;

import java.lang.reflect.InvocationHandler;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.ResultSet;
import java.sql.RowIdLifetime;
import java.sql.SQLException;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.metadata.CatalogRows;
import org.jspecify.annotations.Nullable;

/**
 * Implements the methods of {@link DatabaseMetaData} that return constants. Constants
 * that are not listed here are {@code false}, 0 (no limit) or an empty string. All other
 * methods are in {@link DqliteDatabaseMetaData}.
 */
final class FixedMetaData implements InvocationHandler {

	/**
	 * The methods that return {@code true}. Several transactions can be open, but only
	 * one can write. Names keep their case, and are compared ignoring ASCII case. Not
	 * even the entry level of ANSI 92 is supported: there is no GRANT, and no comparison
	 * with ALL or ANY.
	 */
	private static final Set<String> TRUE = Set.of("allTablesAreSelectable", "doesMaxRowSizeIncludeBlobs",
			"locatorsUpdateCopy", "nullPlusNonNullIsNull", "nullsAreSortedLow", "storesMixedCaseIdentifiers",
			"storesMixedCaseQuotedIdentifiers", "supportsAlterTableWithAddColumn", "supportsAlterTableWithDropColumn",
			"supportsBatchUpdates", "supportsColumnAliasing", "supportsCoreSQLGrammar", "supportsCorrelatedSubqueries",
			"supportsDataDefinitionAndDataManipulationTransactions", "supportsExpressionsInOrderBy",
			"supportsFullOuterJoins", "supportsGetGeneratedKeys", "supportsGroupBy", "supportsGroupByBeyondSelect",
			"supportsGroupByUnrelated", "supportsIntegrityEnhancementFacility", "supportsLikeEscapeClause",
			"supportsLimitedOuterJoins", "supportsMinimumSQLGrammar", "supportsMultipleOpenResults",
			"supportsMultipleResultSets", "supportsMultipleTransactions", "supportsNonNullableColumns",
			"supportsOpenCursorsAcrossCommit", "supportsOpenCursorsAcrossRollback",
			"supportsOpenStatementsAcrossCommit", "supportsOpenStatementsAcrossRollback", "supportsOrderByUnrelated",
			"supportsOuterJoins", "supportsSavepoints", "supportsSubqueriesInComparisons", "supportsSubqueriesInExists",
			"supportsSubqueriesInIns", "supportsTableCorrelationNames", "supportsTransactions", "supportsUnion",
			"supportsUnionAll");

	/**
	 * The methods that return strings or numbers. Tools select their SQL dialect by the
	 * product name.
	 */
	private static final Map<String, Object> VALUES = new HashMap<>();

	static {
		VALUES.put("getDatabaseProductName", "SQLite");
		VALUES.put("getDriverName", "dqlite-jdbc");
		VALUES.put("getDriverVersion", ProductVersion.DRIVER.text());
		VALUES.put("getDriverMajorVersion", ProductVersion.DRIVER.major());
		VALUES.put("getDriverMinorVersion", ProductVersion.DRIVER.minor());
		VALUES.put("getJDBCMajorVersion", 4);
		VALUES.put("getJDBCMinorVersion", 3);
		VALUES.put("getSQLStateType", DatabaseMetaData.sqlStateSQL);
		VALUES.put("getDefaultTransactionIsolation", Connection.TRANSACTION_READ_COMMITTED);
		VALUES.put("getResultSetHoldability", ResultSet.HOLD_CURSORS_OVER_COMMIT);
		VALUES.put("getRowIdLifetime", RowIdLifetime.ROWID_UNSUPPORTED);
		VALUES.put("getIdentifierQuoteString", "\"");
		VALUES.put("getSearchStringEscape", "\\");
		VALUES.put("getExtraNameCharacters", "$");
		VALUES.put("getMaxColumnsInGroupBy", 2000);
		VALUES.put("getMaxColumnsInIndex", 2000);
		VALUES.put("getMaxColumnsInOrderBy", 2000);
		VALUES.put("getMaxColumnsInSelect", 2000);
		VALUES.put("getMaxColumnsInTable", 2000);
		VALUES.put("getMaxTablesInSelect", 64);
		VALUES.put("getMaxRowSize", 1_000_000_000);
		VALUES.put("getNumericFunctions", "ABS,ACOS,ASIN,ATAN,ATAN2,CEILING,COS,DEGREES,EXP,FLOOR,LOG,LOG10,PI,POWER,"
				+ "RADIANS,ROUND,SIGN,SIN,SQRT,TAN");
		VALUES.put("getStringFunctions",
				"ASCII,CHAR,CHAR_LENGTH,LCASE,LTRIM,OCTET_LENGTH,REPLACE,RTRIM,SOUNDEX,SUBSTRING,UCASE");
		VALUES.put("getSystemFunctions", "IFNULL");
		VALUES.put("getTimeDateFunctions", "CURDATE,CURTIME,NOW");
		VALUES.put("getSQLKeywords", """
				ABORT,ANALYZE,ATTACH,AUTOINCREMENT,CONFLICT,DATABASE,DETACH,DO,EXCLUSIVE,EXPLAIN,FAIL,GLOB,GROUPS,IF,\
				IGNORE,INDEX,INDEXED,INSTEAD,ISNULL,LIMIT,MATERIALIZED,NOTHING,NOTNULL,OFFSET,PLAN,PRAGMA,QUERY,RAISE,\
				REGEXP,REINDEX,RENAME,REPLACE,RETURNING,TEMP,VACUUM,VIRTUAL""");
	}

	/**
	 * The columns of empty results, for features that the engine does not have.
	 */
	private static final Map<String, String[]> COLUMNS = """
			getCatalogs TABLE_CAT
			getSchemas TABLE_SCHEM TABLE_CATALOG
			getClientInfoProperties NAME MAX_LEN DEFAULT_VALUE DESCRIPTION
			getTablePrivileges TABLE_CAT TABLE_SCHEM TABLE_NAME GRANTOR GRANTEE PRIVILEGE IS_GRANTABLE
			getColumnPrivileges TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME GRANTOR GRANTEE PRIVILEGE IS_GRANTABLE
			getVersionColumns SCOPE COLUMN_NAME DATA_TYPE TYPE_NAME COLUMN_SIZE BUFFER_LENGTH DECIMAL_DIGITS \
			PSEUDO_COLUMN
			getPseudoColumns TABLE_CAT TABLE_SCHEM TABLE_NAME COLUMN_NAME DATA_TYPE COLUMN_SIZE DECIMAL_DIGITS \
			NUM_PREC_RADIX COLUMN_USAGE REMARKS CHAR_OCTET_LENGTH IS_NULLABLE
			getProcedures PROCEDURE_CAT PROCEDURE_SCHEM PROCEDURE_NAME RESERVED1 RESERVED2 RESERVED3 REMARKS \
			PROCEDURE_TYPE SPECIFIC_NAME
			getProcedureColumns PROCEDURE_CAT PROCEDURE_SCHEM PROCEDURE_NAME COLUMN_NAME COLUMN_TYPE DATA_TYPE TYPE_NAME \
			PRECISION LENGTH SCALE RADIX NULLABLE REMARKS COLUMN_DEF SQL_DATA_TYPE SQL_DATETIME_SUB CHAR_OCTET_LENGTH \
			ORDINAL_POSITION IS_NULLABLE SPECIFIC_NAME
			getFunctionColumns FUNCTION_CAT FUNCTION_SCHEM FUNCTION_NAME COLUMN_NAME COLUMN_TYPE DATA_TYPE TYPE_NAME \
			PRECISION LENGTH SCALE RADIX NULLABLE REMARKS CHAR_OCTET_LENGTH ORDINAL_POSITION IS_NULLABLE SPECIFIC_NAME
			getUDTs TYPE_CAT TYPE_SCHEM TYPE_NAME CLASS_NAME DATA_TYPE REMARKS BASE_TYPE
			getSuperTypes TYPE_CAT TYPE_SCHEM TYPE_NAME SUPERTYPE_CAT SUPERTYPE_SCHEM SUPERTYPE_NAME
			getSuperTables TABLE_CAT TABLE_SCHEM TABLE_NAME SUPERTABLE_NAME
			getAttributes TYPE_CAT TYPE_SCHEM TYPE_NAME ATTR_NAME DATA_TYPE ATTR_TYPE_NAME ATTR_SIZE DECIMAL_DIGITS \
			NUM_PREC_RADIX NULLABLE REMARKS ATTR_DEF SQL_DATA_TYPE SQL_DATETIME_SUB CHAR_OCTET_LENGTH ORDINAL_POSITION \
			IS_NULLABLE SCOPE_CATALOG SCOPE_SCHEMA SCOPE_TABLE SOURCE_DATA_TYPE"""
		.lines()
		.collect(Collectors.toMap((line) -> line.substring(0, line.indexOf(' ')),
				(line) -> line.substring(line.indexOf(' ') + 1).split(" ")));

	private final DqliteConnection connection;

	private FixedMetaData(DqliteConnection connection) {
		this.connection = connection;
	}

	static DatabaseMetaData of(DqliteConnection connection) {
		return (DatabaseMetaData) Proxy.newProxyInstance(FixedMetaData.class.getClassLoader(),
				new Class<?>[] { DqliteDatabaseMetaData.class }, new FixedMetaData(connection));
	}

	@Override
	public @Nullable Object invoke(Object proxy, Method method, @Nullable Object @Nullable [] arguments)
			throws Throwable {
		if (method.isDefault()) {
			return InvocationHandler.invokeDefault(proxy, method, arguments);
		}
		return switch (method.getName()) {
			case "getConnection" -> this.connection;
			case "getURL", "toString" -> DqliteUrl.format(this.connection.options());
			case "hashCode" -> System.identityHashCode(proxy);
			case "equals" -> arguments != null && proxy == arguments[0];
			default -> answer(method.getName(), method.getReturnType());
		};
	}

	private Object answer(String name, Class<?> type) throws SQLException {
		if (type == boolean.class) {
			return TRUE.contains(name);
		}
		if (type == ResultSet.class) {
			return new CatalogRows(COLUMNS.get(name)).toResultSet(this.connection);
		}
		return VALUES.getOrDefault(name, (type == String.class) ? "" : 0);
	}

}
