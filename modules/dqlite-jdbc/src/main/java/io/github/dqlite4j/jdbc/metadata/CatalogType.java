package io.github.dqlite4j.jdbc.metadata;

import java.math.BigDecimal;
import java.sql.Connection;
import java.sql.DatabaseMetaData;
import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Timestamp;
import java.sql.Types;
import java.util.Arrays;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Collectors;

import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Maps declared types to JDBC types. The engine stores any value in any column and
 * derives a preferred storage class, the affinity, from the type name. Names that are not
 * listed here are mapped by affinity.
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
	NUMERIC(Kind.EXACT, Types.NUMERIC, 15, "NUMERIC", "NUMBER"),

	DECIMAL(Kind.EXACT, Types.DECIMAL, 15, "DECIMAL", "DEC"),

	DATE(Kind.DATE, Types.DATE, 10, "DATE"),

	TIME(Kind.TIME, Types.TIME, 15, "TIME", "TIME WITHOUT TIME ZONE"),

	TIME_WITH_TIMEZONE(Kind.TIME, Types.TIME_WITH_TIMEZONE, 21, "TIME WITH TIME ZONE", "TIMETZ"),

	TIMESTAMP(Kind.TIME, Types.TIMESTAMP, 26, "TIMESTAMP", "DATETIME", "TIMESTAMP WITHOUT TIME ZONE", "DATETIME2",
			"SMALLDATETIME"),

	TIMESTAMP_WITH_TIMEZONE(Kind.TIME, Types.TIMESTAMP_WITH_TIMEZONE, 32, "TIMESTAMP WITH TIME ZONE", "TIMESTAMPTZ",
			"TIMESTAMP WITH LOCAL TIME ZONE", "DATETIMEOFFSET"),

	CHAR(Kind.TEXT, Types.CHAR, CatalogType.MAX_LENGTH, "CHAR", "CHARACTER", "BPCHAR"),

	NCHAR(Kind.TEXT, Types.NCHAR, CatalogType.MAX_LENGTH, "NCHAR", "NATIONAL CHARACTER", "NATIVE CHARACTER"),

	VARCHAR(Kind.TEXT, Types.VARCHAR, CatalogType.MAX_LENGTH, "VARCHAR", "TEXT", "CHARACTER VARYING", "CHAR VARYING",
			"VARYING CHARACTER", "VARCHAR2", "TINYTEXT", "MEDIUMTEXT", "STRING", "CITEXT", "VARCHAR_IGNORECASE", "JSON",
			"JSONB", "INET", "CIDR", "MACADDR"),

	NVARCHAR(Kind.TEXT, Types.NVARCHAR, CatalogType.MAX_LENGTH, "NVARCHAR", "NATIONAL CHARACTER VARYING", "NVARCHAR2"),

	LONGVARCHAR(Kind.TEXT, Types.LONGVARCHAR, CatalogType.MAX_LENGTH, "LONGVARCHAR", "CLOB", "CHARACTER LARGE OBJECT",
			"LONGTEXT", "NCLOB", "LONGNVARCHAR", "LONG VARCHAR"),

	BINARY(Kind.BYTES, Types.BINARY, CatalogType.MAX_LENGTH, "BINARY"),

	VARBINARY(Kind.BYTES, Types.VARBINARY, CatalogType.MAX_LENGTH, "VARBINARY", "BINARY VARYING", "BYTEA", "RAW"),

	LONGVARBINARY(Kind.BYTES, Types.LONGVARBINARY, CatalogType.MAX_LENGTH, "LONGVARBINARY", "LONG VARBINARY"),

	BLOB(Kind.BYTES, Types.BLOB, CatalogType.MAX_LENGTH, "BLOB", "BINARY LARGE OBJECT", "TINYBLOB", "MEDIUMBLOB",
			"LONGBLOB"),

	/**
	 * For any value: {@code ANY} and columns without a type hold all storage classes, and
	 * a {@code UUID} can be text or bytes.
	 */
	OTHER(Kind.OTHER, Types.OTHER, CatalogType.MAX_LENGTH, "ANY", "UUID", "");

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
		return Arrays.stream(values()).filter((type) -> type.names.contains(name)).findFirst().orElse(null);
	}

	/**
	 * Return the type of a value without a declaration.
	 * @return the type; {@link #OTHER} for NULL
	 */
	public static CatalogType of(ValueType value) {
		return switch (value) {
			case INTEGER -> BIGINT;
			case FLOAT -> DOUBLE;
			case TEXT -> VARCHAR;
			case BLOB -> VARBINARY;
			case NULL -> OTHER;
			case UNIXTIME, ISO8601 -> TIMESTAMP;
			case BOOLEAN -> BOOLEAN;
		};
	}

	/**
	 * Return whether a value matches this type.
	 */
	public boolean mayHold(ValueType value) {
		return switch (value) {
			case NULL -> true;
			case INTEGER -> isInteger() || isExact() || this.kind == Kind.BOOLEAN;
			case FLOAT -> isExact() || this.kind == Kind.DOUBLE;
			case TEXT -> isCharacter() || isTemporal();
			case BLOB -> isBinary();
			case ISO8601, UNIXTIME -> isTemporal();
			case BOOLEAN -> this == BOOLEAN;
		};
	}

	/**
	 * Return the class that {@code getObject} returns for values of this type.
	 */
	public Class<?> javaType() {
		return switch (this.kind) {
			case BOOLEAN -> Boolean.class;
			case INTEGER -> (this == BIGINT) ? Long.class : Integer.class;
			case DOUBLE -> Double.class;
			case EXACT -> BigDecimal.class;
			case DATE -> Date.class;
			case TIME -> (this == TIMESTAMP || this == TIMESTAMP_WITH_TIMEZONE) ? Timestamp.class : String.class;
			case TEXT -> String.class;
			case BYTES -> byte[].class;
			case OTHER -> Object.class;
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
	List<String> names() {
		return this.names;
	}

	boolean isInteger() {
		return this.kind == Kind.INTEGER;
	}

	boolean isExact() {
		return this.kind == Kind.EXACT;
	}

	public boolean isNumeric() {
		return isInteger() || isExact() || this.kind == Kind.DOUBLE;
	}

	boolean isTimeOfDay() {
		return this.kind == Kind.TIME;
	}

	boolean isTemporal() {
		return isTimeOfDay() || this == DATE;
	}

	public boolean isCharacter() {
		return this.kind == Kind.TEXT;
	}

	boolean isBinary() {
		return this.kind == Kind.BYTES;
	}

	/**
	 * Return SQL that computes the JDBC type code from {@code base}, a declared type in
	 * upper case without its size. Unknown names are mapped by the affinity rules of
	 * SQLite, in their order.
	 */
	static String numberSql() {
		return "case "
				+ Arrays.stream(values())
					.map((type) -> "when base in ("
							+ type.names().stream().map((name) -> "'" + name + "'").collect(Collectors.joining(", "))
							+ ") then " + type.jdbcType())
					.collect(Collectors.joining(" "))
				+ affinity("INT", CatalogType.INTEGER) + affinity("CHAR", CatalogType.VARCHAR)
				+ affinity("CLOB", CatalogType.LONGVARCHAR) + affinity("TEXT", CatalogType.VARCHAR)
				+ affinity("BLOB", CatalogType.BLOB) + affinity("REAL", CatalogType.DOUBLE)
				+ affinity("FLOA", CatalogType.DOUBLE) + affinity("DOUB", CatalogType.DOUBLE) + " else "
				+ CatalogType.NUMERIC.jdbcType() + " end";
	}

	/**
	 * Return SQL that computes the default size from {@code jdbc_type}.
	 */
	static String precisionSql() {
		return "case jdbc_type " + Arrays.stream(values())
			.map((type) -> "when " + type.jdbcType() + " then " + type.precision())
			.collect(Collectors.joining(" ")) + " end";
	}

	/**
	 * Return an SQL condition that {@code jdbc_type} is one of several types.
	 */
	static String anySql(Predicate<CatalogType> types) {
		return Arrays.stream(values())
			.filter(types)
			.map((type) -> Integer.toString(type.jdbcType()))
			.collect(Collectors.joining(", ", "jdbc_type in (", ")"));
	}

	private static String affinity(String part, CatalogType type) {
		return " when instr(base, '" + part + "') > 0 then " + type.jdbcType();
	}

	/**
	 * Return the types that any column can have. This excludes {@code SERIAL} and similar
	 * types, which only a primary key can have.
	 */
	public static ResultSet describe(Connection connection) throws SQLException {
		CatalogRows rows = new CatalogRows("TYPE_NAME", "DATA_TYPE", "PRECISION", "LITERAL_PREFIX", "LITERAL_SUFFIX",
				"CREATE_PARAMS", "NULLABLE", "CASE_SENSITIVE", "SEARCHABLE", "UNSIGNED_ATTRIBUTE", "FIXED_PREC_SCALE",
				"AUTO_INCREMENT", "LOCAL_TYPE_NAME", "MINIMUM_SCALE", "MAXIMUM_SCALE", "SQL_DATA_TYPE",
				"SQL_DATETIME_SUB", "NUM_PREC_RADIX");
		Arrays.stream(values())
			.forEach((type) -> type.names()
				.stream()
				.filter((name) -> !name.isEmpty() && !name.endsWith("SERIAL"))
				.forEach((name) -> add(rows, type, name)));
		return rows.toResultSet(connection, "DATA_TYPE");
	}

	private static void add(CatalogRows rows, CatalogType type, String name) {
		String prefix = prefix(type);
		rows.add(name, type.jdbcType(), type.precision(), prefix, (prefix != null) ? "'" : null, parameters(type),
				DatabaseMetaData.typeNullable, type.isCharacter(), DatabaseMetaData.typeSearchable, !type.isNumeric(),
				false, name.equals("INTEGER"), null, 0, type.isExact() ? type.precision() : 0, null, null,
				type.isNumeric() ? 10 : null);
	}

	private static @Nullable String prefix(CatalogType type) {
		if (type.isBinary()) {
			return "x'";
		}
		return (type.isCharacter() || type.isTemporal()) ? "'" : null;
	}

	private static @Nullable String parameters(CatalogType type) {
		if (type.isExact()) {
			return "precision,scale";
		}
		return (type.isCharacter() || type.isBinary()) ? "length" : null;
	}

	/**
	 * The kind of the values.
	 */
	private enum Kind {

		BOOLEAN, INTEGER, DOUBLE, EXACT, DATE, TIME, TEXT, BYTES, OTHER

	}

}
