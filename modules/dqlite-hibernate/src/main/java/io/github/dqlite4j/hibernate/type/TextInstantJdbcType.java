package io.github.dqlite4j.hibernate.type;

import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Instant;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;

import jakarta.persistence.TemporalType;
import org.hibernate.query.sqm.CastType;
import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

import io.github.dqlite4j.jdbc.internal.schema.CalendarTime;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.schema.TypedText;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * Instants, stored in UTC as {@code yyyy-MM-dd HH:mm:ss.fffffffffZ}.
 */
// Hibernate's SPI still uses jakarta.persistence.TemporalType
@SuppressWarnings("deprecation")
public final class TextInstantJdbcType extends DqliteTemporalJdbcType<OffsetDateTime> {

	/** The singleton. */
	public static final TextInstantJdbcType INSTANCE = new TextInstantJdbcType();

	private static final long serialVersionUID = 1L;

	private TextInstantJdbcType() {
		// HQL assigns current_timestamp only to attributes with its JDBC type
		super(SqlTypes.TIMESTAMP, OffsetDateTime.class, TemporalType.TIMESTAMP);
	}

	@Override
	public int getDefaultSqlTypeCode() {
		return SqlTypes.TIMESTAMP_UTC;
	}

	/**
	 * A native query returns an {@code Instant}, as on PostgreSQL.
	 */
	@Override
	public JavaType<?> getRecommendedJavaType(Integer precision, Integer scale, TypeConfiguration typeConfiguration) {
		return typeConfiguration.getJavaTypeRegistry().resolveDescriptor(Instant.class);
	}

	@Override
	public CastType getCastType() {
		return CastType.OFFSET_TIMESTAMP;
	}

	@Override
	protected <X> OffsetDateTime toJdbc(JavaType<X> javaType, X value, WrapperOptions options) {
		return javaType.unwrap(value, Instant.class, options).atOffset(ZoneOffset.UTC);
	}

	@Override
	protected <X> X fromJdbc(JavaType<X> javaType, OffsetDateTime value, WrapperOptions options) {
		return javaType.wrap(value.toInstant(), options);
	}

	/**
	 * In a column without a zone, the instant counts as its time in UTC, which is how it
	 * is read. The driver would take an {@code OffsetDateTime} for a local time.
	 */
	@Override
	protected void set(PreparedStatement statement, int index, OffsetDateTime value) throws SQLException {
		Instant instant = value.toInstant();
		if (value.getYear() < 0 || value.getYear() > 9999) {
			statement.setObject(index, instant);
			return;
		}
		Instant sent = CalendarTime.sent(instant);
		statement.setObject(index, new TypedText(Kind.INSTANT, TemporalText.of(instant), null,
				sent.equals(instant) ? null : new TypedText(Kind.INSTANT, TemporalText.of(sent), null)));
	}

	@Override
	protected @Nullable OffsetDateTime get(ResultSet resultSet, int index, WrapperOptions options) throws SQLException {
		OffsetDateTime stored = super.get(resultSet, index, options);
		return (stored == null || !CalendarTime.isEarly(stored.toInstant())) ? stored
				: rule(resultSet, index).choose(stored::toInstant, () -> CalendarTime.received(stored.toInstant()))
					.atOffset(ZoneOffset.UTC);
	}

}
