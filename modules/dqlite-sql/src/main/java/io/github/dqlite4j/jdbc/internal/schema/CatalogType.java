package io.github.dqlite4j.jdbc.internal.schema;

import java.math.BigDecimal;
import java.sql.Array;
import java.sql.Date;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.Arrays;
import java.util.List;
import java.util.UUID;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The one table of the names of types, with the kind of their values and their JDBC
 * types. The engine stores any value in any column and derives a preferred storage class,
 * the affinity, from the type name. Names that are not listed here are mapped by
 * affinity.
 */
public enum CatalogType {

	BIT(Kind.BOOLEAN, Types.BIT, 1, "BIT"),

	BOOLEAN(Kind.BOOLEAN, Types.BOOLEAN, 1, "BOOLEAN", "BOOL"),

	TINYINT(Kind.INTEGER, Types.TINYINT, 3, "TINYINT", "INT1"),

	SMALLINT(Kind.INTEGER, Types.SMALLINT, 5, "SMALLINT", "INT2", "SMALLSERIAL"),

	INTEGER(Kind.INTEGER, Types.INTEGER, 10, "INTEGER", "INT", "INT4", "MEDIUMINT", "SERIAL", "YEAR"),

	BIGINT(Kind.INTEGER, Types.BIGINT, 19, "BIGINT", "INT8", "LONG", "UNSIGNED BIG INT", "BIGINT UNSIGNED",
			"BIGSERIAL"),

	/**
	 * Also for {@code REAL}: the engine only has doubles.
	 */
	DOUBLE(Kind.DOUBLE, Types.DOUBLE, 15, "DOUBLE", "REAL", "DOUBLE PRECISION", "FLOAT8", "FLOAT4"),

	FLOAT(Kind.DOUBLE, Types.FLOAT, 15, "FLOAT"),

	/**
	 * Without a size, it has the precision of the engine's non-integer numbers.
	 */
	NUMERIC(Kind.DECIMAL, Types.NUMERIC, 15, "NUMERIC", "NUMBER"),

	DECIMAL(Kind.DECIMAL, Types.DECIMAL, 15, "DECIMAL", "DEC"),

	DATE(Kind.DATE, Types.DATE, 10, "DATE"),

	TIME(Kind.TIME, Types.TIME, 15, "TIME", "TIME WITHOUT TIME ZONE"),

	TIME_WITH_TIMEZONE(Kind.UNKNOWN, Types.TIME_WITH_TIMEZONE, 21, "TIME WITH TIME ZONE", "TIMETZ"),

	TIMESTAMP(Kind.TIMESTAMP, Types.TIMESTAMP, 26, "TIMESTAMP", "DATETIME", "TIMESTAMP WITHOUT TIME ZONE", "DATETIME2",
			"SMALLDATETIME"),

	TIMESTAMP_WITH_TIMEZONE(Kind.INSTANT, Types.TIMESTAMP_WITH_TIMEZONE, 32, "TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ",
			"TIMESTAMP WITH LOCAL TIME ZONE", "DATETIMEOFFSET"),

	CHAR(Kind.TEXT, Types.CHAR, CatalogType.MAX_LENGTH, "CHAR", "CHARACTER", "BPCHAR"),

	NCHAR(Kind.TEXT, Types.NCHAR, CatalogType.MAX_LENGTH, "NCHAR", "NATIONAL CHARACTER", "NATIVE CHARACTER"),

	VARCHAR(Kind.TEXT, Types.VARCHAR, CatalogType.MAX_LENGTH, "VARCHAR", "TEXT", "CHARACTER VARYING", "CHAR VARYING",
			"VARYING CHARACTER", "VARCHAR2", "TINYTEXT", "MEDIUMTEXT", "STRING", "CITEXT", "VARCHAR_IGNORECASE", "INET",
			"CIDR", "MACADDR"),

	JSON(Kind.JSON, Types.VARCHAR, CatalogType.MAX_LENGTH, "JSON", "JSONB"),

	NVARCHAR(Kind.TEXT, Types.NVARCHAR, CatalogType.MAX_LENGTH, "NVARCHAR", "NATIONAL CHARACTER VARYING", "NVARCHAR2"),

	LONGVARCHAR(Kind.TEXT, Types.LONGVARCHAR, CatalogType.MAX_LENGTH, "LONGVARCHAR", "CLOB", "CHARACTER LARGE OBJECT",
			"LONGTEXT", "NCLOB", "LONGNVARCHAR", "LONG VARCHAR"),

	BINARY(Kind.BINARY, Types.BINARY, CatalogType.MAX_LENGTH, "BINARY"),

	VARBINARY(Kind.BINARY, Types.VARBINARY, CatalogType.MAX_LENGTH, "VARBINARY", "BINARY VARYING", "RAW"),

	BYTEA(Kind.BYTEA, Types.VARBINARY, CatalogType.MAX_LENGTH, "BYTEA"),

	LONGVARBINARY(Kind.BINARY, Types.LONGVARBINARY, CatalogType.MAX_LENGTH, "LONGVARBINARY", "LONG VARBINARY"),

	BLOB(Kind.BINARY, Types.BLOB, CatalogType.MAX_LENGTH, "BLOB", "BINARY LARGE OBJECT", "TINYBLOB", "MEDIUMBLOB",
			"LONGBLOB"),

	/**
	 * An array. Its names are those of {@link ArrayType}.
	 */
	ARRAY(Kind.ARRAY, Types.ARRAY, CatalogType.MAX_LENGTH),

	/**
	 * {@code ANY} and columns without a type hold all storage classes.
	 */
	OTHER(Kind.UNKNOWN, Types.OTHER, CatalogType.MAX_LENGTH, "ANY", ""),

	/**
	 * Can be text or bytes.
	 */
	UUID(Kind.UUID, Types.OTHER, CatalogType.MAX_LENGTH, "UUID");

	/**
	 * The maximum length of a text or blob in bytes (SQLITE_MAX_LENGTH).
	 */
	private static final int MAX_LENGTH = 1_000_000_000;

	private final Kind kind;

	private final int jdbcType;

	private final int precision;

	private final List<String> names;

	CatalogType(Kind kind, int jdbcType, int precision, String... names) {
		this.kind = kind;
		this.jdbcType = jdbcType;
		this.precision = precision;
		this.names = List.of(names);
	}

	/**
	 * Return the type with a JDBC type code.
	 * @param jdbcType a code from {@link #jdbcType}
	 */
	public static CatalogType of(int jdbcType) {
		return Arrays.stream(values()).filter((type) -> type.jdbcType == jdbcType).findFirst().orElse(OTHER);
	}

	/**
	 * Return the type with a name.
	 * @param name the name in upper case, without a size
	 * @return the type, or {@code null} if the name is not listed
	 */
	public static @Nullable CatalogType named(String name) {
		String plain = SqlType.withoutCopied(name);
		return Arrays.stream(values()).filter((type) -> type.names.contains(plain)).findFirst().orElse(null);
	}

	/**
	 * Return the class that {@code getObject} returns for values of this type.
	 */
	public Class<?> javaType() {
		return switch (this.kind) {
			case BOOLEAN -> Boolean.class;
			case INTEGER -> (this == BIGINT) ? Long.class : Integer.class;
			case DOUBLE -> Double.class;
			case DECIMAL -> BigDecimal.class;
			case UUID -> java.util.UUID.class;
			case DATE -> Date.class;
			case ARRAY -> Array.class;
			case TIMESTAMP, INSTANT -> Timestamp.class;
			default -> (isCharacter() || isTimeOfDay()) ? String.class : isBinary() ? byte[].class : Object.class;
		};
	}

	/**
	 * Return the constant of {@link Types}.
	 */
	public int jdbcType() {
		return this.jdbcType;
	}

	/**
	 * Return the default size of a column in digits, characters or bytes.
	 */
	public int precision() {
		return this.precision;
	}

	/**
	 * Return the names in upper case, the most common one first.
	 */
	public List<String> names() {
		return this.names;
	}

	/**
	 * Return the kind of its values.
	 */
	public Kind kind() {
		return this.kind;
	}

	/**
	 * Return whether the values are whole numbers.
	 */
	public boolean isInteger() {
		return this.kind == Kind.INTEGER;
	}

	/**
	 * Return whether the values are decimals.
	 */
	public boolean isExact() {
		return this.kind == Kind.DECIMAL;
	}

	/**
	 * Return whether the values are numbers.
	 */
	public boolean isNumeric() {
		return isInteger() || isExact() || this.kind == Kind.DOUBLE;
	}

	/**
	 * Return whether the values are times of day, with or without a date.
	 */
	public boolean isTimeOfDay() {
		return isTemporal() && this != DATE;
	}

	/**
	 * Return whether the values are dates or times.
	 */
	public boolean isTemporal() {
		return this.kind.isTemporal() || this == TIME_WITH_TIMEZONE;
	}

	/**
	 * Return whether the values are read as texts.
	 */
	public boolean isCharacter() {
		return this.kind == Kind.TEXT || this.kind == Kind.JSON;
	}

	/**
	 * Return whether the values are bytes.
	 */
	public boolean isBinary() {
		return this.kind == Kind.BINARY || this.kind == Kind.BYTEA;
	}

}
