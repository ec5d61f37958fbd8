package io.github.dqlite4j.jdbc;

import java.sql.Types;
import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.schema.ResultType;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import org.jspecify.annotations.Nullable;

/**
 * The type of a result column as PostgreSQL's driver reports it. The types of other
 * databases count as their nearest relative: {@code DATETIME} is a {@code timestamp}, and
 * {@code BLOB} a {@code bytea}.
 */
enum PostgresType {

	BOOL(Types.BIT), INT2(Types.SMALLINT), INT4(Types.INTEGER), INT8(Types.BIGINT), FLOAT4(Types.REAL),
	FLOAT8(Types.DOUBLE), NUMERIC(Types.NUMERIC), TEXT(Types.VARCHAR), VARCHAR(Types.VARCHAR), BPCHAR(Types.CHAR),
	BYTEA(Types.BINARY), DATE(Types.DATE), TIME(Types.TIME), TIMESTAMP(Types.TIMESTAMP), TIMESTAMPTZ(Types.TIMESTAMP),
	INTERVAL(Types.OTHER), UUID(Types.OTHER), JSON(Types.OTHER), JSONB(Types.OTHER), INET(Types.OTHER),
	CIDR(Types.OTHER);

	private final int jdbcType;

	PostgresType(int jdbcType) {
		this.jdbcType = jdbcType;
	}

	/**
	 * Return the type of a column, or {@code null} if it keeps its declared one, as an
	 * enum or an array does.
	 * @param type what its values are read as
	 * @param declaredName the name of its declared type without a size; empty if it is
	 * calculated
	 * @param known what the translation knows of it
	 */
	static @Nullable PostgresType of(CatalogType type, String declaredName, ResultType known) {
		String name = declaredName.toUpperCase(Locale.ROOT);
		return switch (type) {
			case BIT, BOOLEAN -> BOOL;
			case TINYINT, SMALLINT -> INT2;
			case INTEGER -> INT4;
			case BIGINT -> INT8;
			case DOUBLE, FLOAT -> known.singlePrecision() ? FLOAT4 : FLOAT8;
			case NUMERIC, DECIMAL -> NUMERIC;
			case DATE -> DATE;
			case TIME -> TIME;
			case TIMESTAMP -> TIMESTAMP;
			case TIMESTAMP_WITH_TIMEZONE -> TIMESTAMPTZ;
			case CHAR, NCHAR -> BPCHAR;
			case VARCHAR, NVARCHAR, LONGVARCHAR, JSON -> ofText(name, known);
			case VARBINARY, BYTEA, LONGVARBINARY, BLOB -> name.equals("OID") ? null : BYTEA;
			case UUID -> UUID;
			case TIME_WITH_TIMEZONE, BINARY, ARRAY, OTHER -> null;
		};
	}

	private static @Nullable PostgresType ofText(String name, ResultType known) {
		Kind kind = known.type().kind();
		if (kind == Kind.JSON) {
			return name.startsWith("JSON") && !name.startsWith("JSONB") ? JSON : JSONB;
		}
		return switch (name) {
			case "" -> (kind == Kind.INTERVAL) ? INTERVAL : TEXT;
			case "INET", "CIDR" -> valueOf(name);
			case "CITEXT", "MACADDR", "XML", "ENUM" -> null;
			default -> !known.labels().isEmpty() ? null : name.contains("VAR") ? VARCHAR : TEXT;
		};
	}

	int jdbcType() {
		return this.jdbcType;
	}

	/**
	 * Return the name, such as {@code int4}.
	 * @param generated whether the column generates its values
	 */
	String typeName(boolean generated) {
		return switch (this) {
			case INT2 -> generated ? "smallserial" : "int2";
			case INT4 -> generated ? "serial" : "int4";
			case INT8 -> generated ? "bigserial" : "int8";
			default -> name().toLowerCase(Locale.ROOT);
		};
	}

}
