package io.github.dqlite4j.spring.internal.data;

import java.sql.JDBCType;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.util.List;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.type.TemporalText;

import org.springframework.data.convert.ConverterBuilder;
import org.springframework.data.jdbc.core.mapping.JdbcValue;

/**
 * Converters between property types and the driver's types. The driver stores dates and
 * times by the rule of their column. By default Spring Data would convert most of them to
 * timestamps in the JVM's time zone, so an older column would get other values than it
 * has.
 */
public final class ValueConverters {

	/**
	 * Return all converters.
	 */
	public static final List<Object> ALL = List.of(asIs(LocalDate.class, JDBCType.DATE),
			asIs(LocalTime.class, JDBCType.TIME), asIs(LocalDateTime.class, JDBCType.TIMESTAMP),
			asIs(Instant.class, JDBCType.TIMESTAMP_WITH_TIMEZONE),
			asIs(OffsetDateTime.class, JDBCType.TIMESTAMP_WITH_TIMEZONE),
			asIs(ZonedDateTime.class, JDBCType.TIMESTAMP_WITH_TIMEZONE),
			text(LocalDate.class, (text) -> TemporalText.parse(text).requireDate()),
			text(LocalTime.class, LocalTime::parse),
			text(LocalDateTime.class, (text) -> TemporalText.parse(text).dateTime()),
			text(Instant.class, (text) -> TemporalText.parse(text).offsetDateTime().toInstant()),
			text(OffsetDateTime.class, (text) -> TemporalText.parse(text).offsetDateTime()),
			text(ZonedDateTime.class, (text) -> TemporalText.parse(text).offsetDateTime().toZonedDateTime()),
			text(OffsetTime.class, OffsetTime::parse),
			ConverterBuilder.reading(Time.class, LocalTime.class, Time::toLocalTime),
			ConverterBuilder.reading(Timestamp.class, LocalDateTime.class, Timestamp::toLocalDateTime),
			ConverterBuilder.reading(Timestamp.class, OffsetDateTime.class,
					(value) -> value.toInstant().atOffset(ZoneOffset.UTC)),
			ConverterBuilder.reading(Timestamp.class, ZonedDateTime.class,
					(value) -> value.toInstant().atZone(ZoneOffset.UTC)),
			ConverterBuilder.reading(Number.class, Boolean.class, (value) -> value.doubleValue() != 0),
			ConverterBuilder.reading(Number.class, Year.class, (value) -> Year.of(value.intValue())));

	private ValueConverters() {
	}

	private static <T> Object asIs(Class<T> type, JDBCType jdbcType) {
		return ConverterBuilder.writing(type, JdbcValue.class, (value) -> JdbcValue.of(value, jdbcType));
	}

	private static <T> Object text(Class<T> type, Function<String, T> parser) {
		return ConverterBuilder.reading(String.class, type, parser);
	}

}
