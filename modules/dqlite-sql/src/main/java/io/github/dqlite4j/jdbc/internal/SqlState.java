package io.github.dqlite4j.jdbc.internal;

/**
 * The SQLStates that we report or look for, ordered by code. The names are PostgreSQL's
 * condition names. The classes 07 and HY, which PostgreSQL lacks, report a wrong use of
 * JDBC.
 */
public final class SqlState {

	public static final String WARNING = "01000";

	public static final String WRONG_NUMBER_OF_PARAMETERS = "07001";

	public static final String NOT_A_QUERY = "07005";

	public static final String INVALID_DESCRIPTOR_INDEX = "07009";

	public static final String SQLCLIENT_UNABLE_TO_ESTABLISH_SQLCONNECTION = "08001";

	public static final String CONNECTION_DOES_NOT_EXIST = "08003";

	public static final String SQLSERVER_REJECTED_ESTABLISHMENT_OF_SQLCONNECTION = "08004";

	public static final String CONNECTION_FAILURE = "08006";

	public static final String TRANSACTION_RESOLUTION_UNKNOWN = "08007";

	public static final String PROTOCOL_VIOLATION = "08P01";

	/** Makes HikariCP close the connection. For SQL, use {@link #NOT_SUPPORTED}. */
	public static final String FEATURE_NOT_SUPPORTED = "0A000";

	/**
	 * SQL that is not supported. Frameworks translate it like 0A000, but pools keep the
	 * connection.
	 */
	public static final String NOT_SUPPORTED = "0A500";

	public static final String STRING_DATA_RIGHT_TRUNCATION = "22001";

	public static final String NULL_VALUE_NO_INDICATOR_PARAMETER = "22002";

	public static final String NUMERIC_VALUE_OUT_OF_RANGE = "22003";

	public static final String NULL_VALUE_NOT_ALLOWED = "22004";

	public static final String INVALID_DATETIME_FORMAT = "22007";

	public static final String DATETIME_FIELD_OVERFLOW = "22008";

	public static final String SEQUENCE_GENERATOR_LIMIT_EXCEEDED = "2200H";

	public static final String SUBSTRING_ERROR = "22011";

	public static final String DIVISION_BY_ZERO = "22012";

	public static final String INVALID_PRECEDING_OR_FOLLOWING_SIZE = "22013";

	public static final String INVALID_ARGUMENT_FOR_NTILE_FUNCTION = "22014";

	public static final String INVALID_ARGUMENT_FOR_NTH_VALUE_FUNCTION = "22016";

	public static final String INVALID_ARGUMENT_FOR_LOG = "2201E";

	public static final String INVALID_ARGUMENT_FOR_POWER_FUNCTION = "2201F";

	public static final String INVALID_CHARACTER_VALUE_FOR_CAST = "22018";

	public static final String INVALID_REGULAR_EXPRESSION = "2201B";

	public static final String INVALID_ROW_COUNT_IN_LIMIT_CLAUSE = "2201W";

	public static final String INVALID_ROW_COUNT_IN_RESULT_OFFSET_CLAUSE = "2201X";

	public static final String CHARACTER_NOT_IN_REPERTOIRE = "22021";

	public static final String INVALID_PARAMETER_VALUE = "22023";

	public static final String INVALID_ESCAPE_SEQUENCE = "22025";

	public static final String STRING_DATA_LENGTH_MISMATCH = "22026";

	public static final String ARRAY_SUBSCRIPT_ERROR = "2202E";

	public static final String DUPLICATE_JSON_OBJECT_KEY_VALUE = "22030";

	public static final String SQL_JSON_OBJECT_NOT_FOUND = "2203C";

	public static final String INVALID_TEXT_REPRESENTATION = "22P02";

	public static final String BAD_COPY_FILE_FORMAT = "22P04";

	public static final String UNTRANSLATABLE_CHARACTER = "22P05";

	public static final String INTEGRITY_CONSTRAINT_VIOLATION = "23000";

	public static final String NOT_NULL_VIOLATION = "23502";

	public static final String FOREIGN_KEY_VIOLATION = "23503";

	public static final String UNIQUE_VIOLATION = "23505";

	public static final String CHECK_VIOLATION = "23514";

	public static final String INVALID_CURSOR_STATE = "24000";

	public static final String INVALID_TRANSACTION_STATE = "25000";

	public static final String ACTIVE_SQL_TRANSACTION = "25001";

	public static final String READ_ONLY_SQL_TRANSACTION = "25006";

	public static final String NO_ACTIVE_SQL_TRANSACTION = "25P01";

	public static final String IN_FAILED_SQL_TRANSACTION = "25P02";

	public static final String IDLE_IN_TRANSACTION_SESSION_TIMEOUT = "25P03";

	public static final String DEPENDENT_OBJECTS_STILL_EXIST = "2BP01";

	public static final String FUNCTION_EXECUTED_NO_RETURN_STATEMENT = "2F005";

	public static final String INVALID_SAVEPOINT_SPECIFICATION = "3B001";

	public static final String INVALID_CATALOG_NAME = "3D000";

	public static final String SERIALIZATION_FAILURE = "40001";

	public static final String DEADLOCK_DETECTED = "40P01";

	public static final String SYNTAX_ERROR_OR_ACCESS_RULE_VIOLATION = "42000";

	public static final String INSUFFICIENT_PRIVILEGE = "42501";

	public static final String SYNTAX_ERROR = "42601";

	public static final String INVALID_NAME = "42602";

	public static final String DUPLICATE_COLUMN = "42701";

	public static final String AMBIGUOUS_COLUMN = "42702";

	public static final String UNDEFINED_COLUMN = "42703";

	public static final String UNDEFINED_OBJECT = "42704";

	public static final String DUPLICATE_OBJECT = "42710";

	public static final String DUPLICATE_ALIAS = "42712";

	public static final String DUPLICATE_FUNCTION = "42723";

	public static final String AMBIGUOUS_FUNCTION = "42725";

	public static final String GROUPING_ERROR = "42803";

	public static final String DATATYPE_MISMATCH = "42804";

	public static final String WRONG_OBJECT_TYPE = "42809";

	public static final String INVALID_FOREIGN_KEY = "42830";

	public static final String CANNOT_COERCE = "42846";

	public static final String UNDEFINED_FUNCTION = "42883";

	public static final String GENERATED_ALWAYS = "428C9";

	public static final String UNDEFINED_TABLE = "42P01";

	public static final String DUPLICATE_TABLE = "42P07";

	public static final String AMBIGUOUS_ALIAS = "42P09";

	public static final String INVALID_COLUMN_REFERENCE = "42P10";

	public static final String INVALID_TABLE_DEFINITION = "42P16";

	public static final String INVALID_OBJECT_DEFINITION = "42P17";

	public static final String WINDOWING_ERROR = "42P20";

	public static final String INSUFFICIENT_RESOURCES = "53000";

	public static final String DISK_FULL = "53100";

	public static final String TOO_MANY_CONNECTIONS = "53300";

	public static final String PROGRAM_LIMIT_EXCEEDED = "54000";

	public static final String STATEMENT_TOO_COMPLEX = "54001";

	public static final String OBJECT_NOT_IN_PREREQUISITE_STATE = "55000";

	/**
	 * A row is locked, and the statement has said not to wait, or not so long.
	 */
	public static final String LOCK_NOT_AVAILABLE = "55P03";

	public static final String OBJECT_IN_USE = "55006";

	public static final String QUERY_CANCELED = "57014";

	public static final String ADMIN_SHUTDOWN = "57P01";

	public static final String SYSTEM_ERROR = "58000";

	public static final String GENERAL_ERROR = "HY000";

	public static final String FUNCTION_SEQUENCE_ERROR = "HY010";

	public static final String INVALID_ATTRIBUTE_VALUE = "HY024";

	public static final String RAISE_EXCEPTION = "P0001";

	public static final String NO_DATA_FOUND = "P0002";

	public static final String TOO_MANY_ROWS = "P0003";

	public static final String INTERNAL_ERROR = "XX000";

	public static final String DATA_CORRUPTED = "XX001";

	private SqlState() {
	}

}
