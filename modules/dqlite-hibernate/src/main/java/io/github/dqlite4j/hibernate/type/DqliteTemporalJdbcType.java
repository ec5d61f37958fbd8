package io.github.dqlite4j.hibernate.type;

import java.sql.Date;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.Map;
import java.util.TimeZone;

import jakarta.persistence.TemporalType;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.descriptor.jdbc.internal.JdbcLiteralFormatterTemporal;
import org.hibernate.type.spi.TypeConfiguration;

import io.github.dqlite4j.jdbc.internal.execution.ResultTimes;
import io.github.dqlite4j.jdbc.internal.schema.TimeRule;

/**
 * Base class of date and time types. The driver accepts and returns them as
 * {@code java.time} values and stores them as ISO text.
 * <p>
 * On PostgreSQL, Hibernate converts each value to a {@link Timestamp} or {@link Time},
 * and so shifts even a local one to {@code hibernate.jdbc.time_zone}. An older column
 * holds local values as they are. Only the driver knows a column's {@link TimeRule}, so a
 * value is bound in both forms, and read by the rule that its result has.
 *
 * @param <V> the {@code java.time} class that the driver accepts and returns
 */
// Hibernate's SPI still uses jakarta.persistence.TemporalType
@SuppressWarnings("deprecation")
abstract class DqliteTemporalJdbcType<V extends Temporal> extends DqliteJdbcType<V> {

	private static final long serialVersionUID = 1L;

	private static final Map<Class<?>, Class<?>> JDBC_CLASSES = Map.of(LocalDate.class, Date.class, LocalTime.class,
			Time.class, LocalDateTime.class, Timestamp.class);

	private final TemporalType precision;

	private final Class<V> recommended;

	DqliteTemporalJdbcType(int typeCode, Class<V> valueClass, TemporalType precision) {
		super(typeCode, valueClass);
		this.precision = precision;
		this.recommended = valueClass;
	}

	@Override
	public JavaType<?> getRecommendedJavaType(Integer precision, Integer scale, TypeConfiguration typeConfiguration) {
		boolean ofJdbc = typeConfiguration.getCurrentBaseSqlTypeIndicators().preferJdbcDatetimeTypes();
		Class<?> type = ofJdbc ? JDBC_CLASSES.getOrDefault(this.recommended, this.recommended) : this.recommended;
		return typeConfiguration.getJavaTypeRegistry().resolveDescriptor(type);
	}

	@Override
	public <T> JdbcLiteralFormatter<T> getJdbcLiteralFormatter(JavaType<T> javaType) {
		return new JdbcLiteralFormatterTemporal<>(javaType, this.precision);
	}

	/**
	 * Return what the times of a result column mean.
	 */
	static TimeRule rule(ResultSet resultSet, int index) throws SQLException {
		return resultSet.unwrap(ResultTimes.class).timeRule(index);
	}

	/**
	 * Like {@link #zone}, as the calendar of PostgreSQL's driver has it.
	 */
	static TimeZone calendarZone(WrapperOptions options) {
		TimeZone zone = options.getJdbcTimeZone();
		return (zone != null) ? zone : TimeZone.getDefault();
	}

	/**
	 * Return the time zone in which local values are stored.
	 * @param options the session's options
	 * @return the time zone in {@code hibernate.jdbc.time_zone}, or else that of the JVM
	 */
	static ZoneId zone(WrapperOptions options) {
		TimeZone zone = options.getJdbcTimeZone();
		return (zone != null) ? zone.toZoneId() : ZoneId.systemDefault();
	}

}
