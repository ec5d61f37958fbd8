package io.github.dqlite4j.hibernate.type;

import java.sql.Date;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneId;
import java.time.temporal.Temporal;
import java.util.Map;
import java.util.TimeZone;

import io.github.dqlite4j.jdbc.internal.values.Difference;
import jakarta.persistence.TemporalType;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.descriptor.jdbc.internal.JdbcLiteralFormatterTemporal;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * Base class of date and time types. The driver accepts and returns them as
 * {@code java.time} values and stores them as ISO text.
 * <p>
 * Local values are never converted to {@link java.sql.Timestamp}, which would change
 * times that do not exist in the JVM's time zone because of daylight saving time.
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
	 * Other dialects shift even local values to the zone of the setting. Doing so now
	 * would change the meaning of stored values.
	 */
	static void warnOfOtherZone(WrapperOptions options) {
		TimeZone zone = options.getJdbcTimeZone();
		if (zone != null && !zone.hasSameRules(TimeZone.getDefault())) {
			Difference.UNSHIFTED.appliesTo("hibernate.jdbc.time_zone");
		}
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
