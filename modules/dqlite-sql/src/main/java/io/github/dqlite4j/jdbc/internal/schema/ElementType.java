package io.github.dqlite4j.jdbc.internal.schema;

import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.UUID;

import org.jspecify.annotations.Nullable;

/**
 * The types that an array can have as its elements, under PostgreSQL's names. These names
 * are stored.
 */
public enum ElementType {

	BOOL(Types.BIT, Boolean.class),

	INT2(Types.SMALLINT, Short.class),

	INT4(Types.INTEGER, Integer.class),

	INT8(Types.BIGINT, Long.class),

	FLOAT4(Types.REAL, Float.class),

	FLOAT8(Types.DOUBLE, Double.class),

	NUMERIC(Types.NUMERIC, BigDecimal.class),

	TEXT(Types.VARCHAR, String.class),

	VARCHAR(Types.VARCHAR, String.class),

	UUID(Types.OTHER, java.util.UUID.class),

	DATE(Types.DATE, Date.class, LocalDate.class),

	TIME(Types.TIME, Time.class, LocalTime.class),

	TIMESTAMP(Types.TIMESTAMP, Timestamp.class, LocalDateTime.class),

	TIMESTAMPTZ(Types.TIMESTAMP, Timestamp.class, Instant.class, OffsetDateTime.class, ZonedDateTime.class);

	private final int jdbcType;

	private final List<Class<?>> classes;

	ElementType(int jdbcType, Class<?>... classes) {
		this.jdbcType = jdbcType;
		this.classes = List.of(classes);
	}

	/**
	 * Return the type with a name in upper case, or {@code null} if no array can have it.
	 */
	static @Nullable ElementType named(String name) {
		return switch (name) {
			case "BOOL", "BOOLEAN" -> BOOL;
			case "INT2", "SMALLINT", "TINYINT" -> INT2;
			case "INT4", "INT", "INTEGER" -> INT4;
			case "INT8", "BIGINT" -> INT8;
			case "FLOAT4", "REAL" -> FLOAT4;
			case "FLOAT8", "FLOAT", "DOUBLE", "DOUBLE PRECISION" -> FLOAT8;
			case "NUMERIC", "DECIMAL" -> NUMERIC;
			case "TEXT" -> TEXT;
			case "VARCHAR", "CHARACTER VARYING" -> VARCHAR;
			case "UUID" -> UUID;
			case "DATE" -> DATE;
			case "TIME", "TIME WITHOUT TIME ZONE" -> TIME;
			case "TIMESTAMP", "TIMESTAMP WITHOUT TIME ZONE" -> TIMESTAMP;
			case "TIMESTAMPTZ", "TIMESTAMP WITH TIME ZONE", "TIMESTAMP_WITH_TIMEZONE" -> TIMESTAMPTZ;
			default -> null;
		};
	}

	/**
	 * Return the type for the values of a class, or {@code null} if there is none.
	 */
	public static @Nullable ElementType of(Class<?> type) {
		Class<?> boxed = MethodType.methodType(type).wrap().returnType();
		return Arrays.stream(values()).filter((each) -> each.classes.contains(boxed)).findFirst().orElse(null);
	}

	/**
	 * Return the widest type for the values of a kind, or {@code null} if there is none.
	 */
	public static @Nullable ElementType of(SqlType.Kind kind) {
		return switch (kind) {
			case BOOLEAN -> BOOL;
			case INTEGER -> INT8;
			case DECIMAL -> NUMERIC;
			case DOUBLE -> FLOAT8;
			case TEXT, NULL -> TEXT;
			case UUID -> UUID;
			case DATE -> DATE;
			case TIME -> TIME;
			case TIMESTAMP, MOMENT -> TIMESTAMP;
			case INSTANT -> TIMESTAMPTZ;
			default -> null;
		};
	}

	/**
	 * Return the constant of {@link Types} that PostgreSQL's driver reports.
	 */
	public int jdbcType() {
		return this.jdbcType;
	}

	/**
	 * Return the class that PostgreSQL's driver returns.
	 */
	public Class<?> javaType() {
		return this.classes.get(0);
	}

	/**
	 * Return the name in lower case.
	 */
	public String typeName() {
		return name().toLowerCase(Locale.ROOT);
	}

}
