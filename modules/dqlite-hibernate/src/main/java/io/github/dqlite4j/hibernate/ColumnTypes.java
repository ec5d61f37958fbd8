package io.github.dqlite4j.hibernate;

import java.sql.Types;

import org.hibernate.type.SqlTypes;

/**
 * The names of column types.
 * <p>
 * SQLite has no column types, only affinities, which it derives from the declared name:
 * {@code INT} means integer, {@code CHAR} and {@code TEXT} text, {@code REAL} and
 * {@code DOUB} double, {@code BLOB} no conversion, and anything else numeric. Dates and
 * times never look like numbers and keep their usual names. Other text types need a name
 * that contains {@code TEXT}, such as {@code uuid_text}.
 */
final class ColumnTypes {

	static final String BOOLEAN = "boolean";

	static final String INTEGER = "integer";

	static final String BIGINT = "bigint";

	static final String REAL = "real";

	static final String TEXT = "text";

	static final String NUMERIC = "numeric";

	static final String BLOB = "blob";

	static final String DATE = "date";

	static final String TIME = "time";

	static final String TIMESTAMP = "timestamp";

	static final String UUID = "uuid_text";

	static final String JSON = "jsonb";

	private ColumnTypes() {
	}

	/**
	 * Return the type name for a column.
	 * @param typeCode the code of {@link Types} or {@link SqlTypes}
	 * @return the name, with Hibernate's placeholders for length
	 * @throws IllegalArgumentException if there is no column type for the code
	 */
	static String columnType(int typeCode) {
		return switch (typeCode) {
			case SqlTypes.BOOLEAN, SqlTypes.BIT -> BOOLEAN;
			case SqlTypes.TINYINT -> "tinyint";
			case SqlTypes.SMALLINT -> "smallint";
			case SqlTypes.INTEGER -> INTEGER;
			case SqlTypes.BIGINT -> BIGINT;
			case SqlTypes.REAL -> REAL;
			case SqlTypes.FLOAT, SqlTypes.DOUBLE -> "double precision";
			case SqlTypes.NUMERIC, SqlTypes.DECIMAL -> NUMERIC;
			case SqlTypes.DATE -> DATE;
			case SqlTypes.TIME, SqlTypes.TIME_WITH_TIMEZONE, SqlTypes.TIME_UTC -> TIME;
			case SqlTypes.TIMESTAMP -> TIMESTAMP;
			case SqlTypes.TIMESTAMP_WITH_TIMEZONE, SqlTypes.TIMESTAMP_UTC -> "timestamp with time zone";
			case SqlTypes.CHAR, SqlTypes.NCHAR -> "char($l)";
			case SqlTypes.VARCHAR, SqlTypes.NVARCHAR -> "varchar($l)";
			case SqlTypes.CLOB, SqlTypes.NCLOB, SqlTypes.LONG32VARCHAR, SqlTypes.LONG32NVARCHAR -> TEXT;
			case SqlTypes.BINARY, SqlTypes.VARBINARY, SqlTypes.BLOB, SqlTypes.LONG32VARBINARY -> BLOB;
			default -> throw new IllegalArgumentException("dqlite has no column type for the type code " + typeCode);
		};
	}

	/**
	 * Return the type name for {@code cast}, which selects an affinity.
	 * @param typeCode the code of {@link Types} or {@link SqlTypes}
	 * @return the name
	 * @throws IllegalArgumentException if there is no column type for the code
	 */
	static String castType(int typeCode) {
		return switch (typeCode) {
			case SqlTypes.BOOLEAN, SqlTypes.BIT -> INTEGER;
			case SqlTypes.TINYINT, SqlTypes.SMALLINT, SqlTypes.INTEGER, SqlTypes.BIGINT -> columnType(typeCode);
			case SqlTypes.REAL, SqlTypes.FLOAT, SqlTypes.DOUBLE -> "double precision";
			case SqlTypes.NUMERIC, SqlTypes.DECIMAL -> NUMERIC;
			case SqlTypes.BINARY, SqlTypes.VARBINARY, SqlTypes.BLOB, SqlTypes.LONG32VARBINARY -> BLOB;
			default -> TEXT;
		};
	}

}
