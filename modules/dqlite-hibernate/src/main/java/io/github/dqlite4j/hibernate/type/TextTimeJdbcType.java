package io.github.dqlite4j.hibernate.type;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Types;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalTime;

import jakarta.persistence.TemporalType;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * Times of day, stored as {@code HH:mm:ss.fffffffff}.
 */
// Hibernate's SPI still uses jakarta.persistence.TemporalType
@SuppressWarnings("deprecation")
public final class TextTimeJdbcType extends DqliteTemporalJdbcType<LocalTime> {

	/** The singleton. */
	public static final TextTimeJdbcType INSTANCE = new TextTimeJdbcType();

	private static final long serialVersionUID = 1L;

	private TextTimeJdbcType() {
		super(Types.TIME, LocalTime.class, TemporalType.TIME);
	}

	@Override
	protected <X> LocalTime toJdbc(JavaType<X> javaType, X value, WrapperOptions options) {
		if (value instanceof LocalTime time) {
			return time;
		}
		return sent(javaType, value, options);
	}

	private static <X> LocalTime sent(JavaType<X> javaType, X value, WrapperOptions options) {
		long millis = javaType.unwrap(value, Time.class, options).getTime();
		return Instant.ofEpochMilli(millis).atZone(zone(options)).toLocalTime();
	}

	@Override
	protected <X> void bind(PreparedStatement statement, int index, JavaType<X> javaType, X value,
			WrapperOptions options) throws SQLException {
		statement.setObject(index, new TypedText(Kind.TIME, TemporalText.of(toJdbc(javaType, value, options)), null,
				new TypedText(Kind.TIME, TemporalText.of(sent(javaType, value, options)), null)));
	}

	@Override
	protected <X> @Nullable X extract(ResultSet resultSet, int index, JavaType<X> javaType, WrapperOptions options)
			throws SQLException {
		LocalTime value = get(resultSet, index, options);
		return (value == null) ? null : rule(resultSet, index).choose(() -> fromJdbc(javaType, value, options),
				() -> received(javaType, value, options));
	}

	@Override
	protected <X> X fromJdbc(JavaType<X> javaType, LocalTime value, WrapperOptions options) {
		if (javaType.getJavaTypeClass() == LocalTime.class) {
			return javaType.wrap(value, options);
		}
		return received(javaType, value, options);
	}

	private static <X> X received(JavaType<X> javaType, LocalTime value, WrapperOptions options) {
		Instant instant = value.atDate(LocalDate.EPOCH).atZone(zone(options)).toInstant();
		return javaType.wrap(new Time(instant.toEpochMilli()), options);
	}

}
