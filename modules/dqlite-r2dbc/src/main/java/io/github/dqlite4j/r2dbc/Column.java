package io.github.dqlite4j.r2dbc;

import java.sql.JDBCType;
import java.sql.ResultSetMetaData;
import java.sql.SQLException;
import java.sql.Types;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.util.Locale;
import java.util.Set;

import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.r2dbc.spi.ColumnMetadata;
import io.r2dbc.spi.Nullability;
import io.r2dbc.spi.R2dbcType;
import io.r2dbc.spi.Type;
import org.jspecify.annotations.Nullable;

/**
 * A column of a result, as the JDBC driver describes it.
 */
record Column(String name, Type type, int precision, int scale, boolean nullable) implements ColumnMetadata {

	private static final Type UNKNOWN = new Unknown();

	private static final Set<String> READ_AS_TEXT = Set.of("json", "jsonb", "interval", "inet", "cidr");

	static Column of(ResultSetMetaData metadata, int number) throws SQLException {
		return new Column(metadata.getColumnLabel(number),
				type(metadata.getColumnType(number), metadata.getColumnTypeName(number)), metadata.getPrecision(number),
				metadata.getScale(number), metadata.isNullable(number) == ResultSetMetaData.columnNullable);
	}

	/**
	 * Return the type for a name such as {@code _int4}.
	 */
	private static Type array(String name) {
		ElementType element = ElementType.valueOf(name.substring(1).toUpperCase(Locale.ROOT));
		return new ArrayOf(name, switch (element) {
			case DATE -> LocalDate.class;
			case TIME -> LocalTime.class;
			case TIMESTAMP -> LocalDateTime.class;
			case TIMESTAMPTZ -> OffsetDateTime.class;
			default -> element.javaType();
		});
	}

	private static Type type(int jdbcType, String name) {
		return switch (jdbcType) {
			case Types.ARRAY -> array(name);
			case Types.BIT, Types.BOOLEAN -> R2dbcType.BOOLEAN;
			case Types.TINYINT -> R2dbcType.TINYINT;
			case Types.SMALLINT -> R2dbcType.SMALLINT;
			case Types.INTEGER -> R2dbcType.INTEGER;
			case Types.BIGINT -> R2dbcType.BIGINT;
			case Types.REAL -> R2dbcType.REAL;
			case Types.FLOAT -> R2dbcType.FLOAT;
			case Types.DOUBLE -> R2dbcType.DOUBLE;
			case Types.NUMERIC -> R2dbcType.NUMERIC;
			case Types.DECIMAL -> R2dbcType.DECIMAL;
			case Types.DATE -> R2dbcType.DATE;
			case Types.TIME -> R2dbcType.TIME;
			case Types.TIME_WITH_TIMEZONE -> R2dbcType.TIME_WITH_TIME_ZONE;
			case Types.TIMESTAMP ->
				name.equals("timestamptz") ? R2dbcType.TIMESTAMP_WITH_TIME_ZONE : R2dbcType.TIMESTAMP;
			case Types.TIMESTAMP_WITH_TIMEZONE -> R2dbcType.TIMESTAMP_WITH_TIME_ZONE;
			case Types.CHAR -> R2dbcType.CHAR;
			case Types.NCHAR -> R2dbcType.NCHAR;
			case Types.VARCHAR -> R2dbcType.VARCHAR;
			case Types.NVARCHAR -> R2dbcType.NVARCHAR;
			case Types.LONGVARCHAR -> R2dbcType.CLOB;
			case Types.BINARY -> name.equals("bytea") ? R2dbcType.VARBINARY : R2dbcType.BINARY;
			case Types.VARBINARY -> R2dbcType.VARBINARY;
			case Types.LONGVARBINARY, Types.BLOB -> R2dbcType.BLOB;
			case Types.OTHER -> READ_AS_TEXT.contains(name) ? R2dbcType.VARCHAR : UNKNOWN;
			default -> UNKNOWN;
		};
	}

	static JDBCType jdbcType(R2dbcType type) {
		return switch (type) {
			case TIME_WITH_TIME_ZONE -> JDBCType.TIME_WITH_TIMEZONE;
			case TIMESTAMP_WITH_TIME_ZONE -> JDBCType.TIMESTAMP_WITH_TIMEZONE;
			case COLLECTION -> JDBCType.ARRAY;
			default -> JDBCType.valueOf(type.name());
		};
	}

	@Override
	public String getName() {
		return this.name;
	}

	@Override
	public Type getType() {
		return this.type;
	}

	@Override
	public Class<?> getJavaType() {
		return this.type.getJavaType();
	}

	@Override
	public @Nullable Integer getPrecision() {
		return (this.precision > 0) ? this.precision : null;
	}

	@Override
	public @Nullable Integer getScale() {
		return Number.class.isAssignableFrom(getJavaType()) ? this.scale : null;
	}

	@Override
	public Nullability getNullability() {
		return this.nullable ? Nullability.NULLABLE : Nullability.UNKNOWN;
	}

	private record Unknown() implements Type {

		@Override
		public Class<?> getJavaType() {
			return Object.class;
		}

		@Override
		public String getName() {
			return "ANY";
		}

	}

	private record ArrayOf(String name, Class<?> element) implements Type {

		@Override
		public Class<?> getJavaType() {
			return this.element.arrayType();
		}

		@Override
		public String getName() {
			return this.name;
		}

	}

}
