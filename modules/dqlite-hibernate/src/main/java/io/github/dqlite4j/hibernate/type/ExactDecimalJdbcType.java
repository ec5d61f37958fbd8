package io.github.dqlite4j.hibernate.type;

import java.math.BigDecimal;
import java.math.MathContext;
import java.math.RoundingMode;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.values.Decimals;
import org.hibernate.dialect.Dialect;
import org.hibernate.sql.ast.spi.SqlAppender;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.jdbc.AdjustableJdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.descriptor.jdbc.JdbcType;
import org.hibernate.type.descriptor.jdbc.JdbcTypeIndicators;
import org.hibernate.type.spi.TypeConfiguration;
import org.jspecify.annotations.Nullable;

/**
 * Decimals that are read exactly as they were written, with both
 * {@linkplain DecimalStorage storages}.
 * <p>
 * They are bound as text, which a numeric column converts to a number. Numbers have no
 * trailing zeros, so these are restored from the scale of the attribute, even if the
 * column declares none. What the driver calculates is text, and has its own scale.
 */
public final class ExactDecimalJdbcType extends DqliteJdbcType<BigDecimal> implements AdjustableJdbcType {

	private static final long serialVersionUID = 1L;

	private final DecimalStorage storage;

	private final int scale;

	/**
	 * Create the type for columns with unknown precision.
	 * @param typeCode {@link java.sql.Types#NUMERIC} or {@link java.sql.Types#DECIMAL}
	 */
	public ExactDecimalJdbcType(int typeCode) {
		this(typeCode, DecimalStorage.TEXT, 0);
	}

	private ExactDecimalJdbcType(int typeCode, DecimalStorage storage, int scale) {
		super(typeCode, BigDecimal.class);
		this.storage = storage;
		this.scale = scale;
	}

	/**
	 * Return the storage of columns with this type.
	 * @return the storage
	 */
	public DecimalStorage getStorage() {
		return this.storage;
	}

	@Override
	public JdbcType resolveIndicatedType(JdbcTypeIndicators indicators, JavaType<?> domainJtd) {
		Integer columnPrecision = known(indicators.getColumnPrecision(), JdbcTypeIndicators.NO_COLUMN_PRECISION);
		Integer columnScale = known(indicators.getColumnScale(), JdbcTypeIndicators.NO_COLUMN_SCALE);
		if (columnPrecision == null && columnScale == null) {
			return this;
		}
		return new ExactDecimalJdbcType(getJdbcTypeCode(), DecimalStorage.of(columnPrecision, columnScale),
				(columnScale != null) ? columnScale : 0);
	}

	private static @Nullable Integer known(int value, int unknown) {
		return (value != unknown) ? Integer.valueOf(value) : null;
	}

	@Override
	public JavaType<?> getRecommendedJavaType(Integer precision, Integer scale, TypeConfiguration typeConfiguration) {
		return typeConfiguration.getJavaTypeRegistry().resolveDescriptor(BigDecimal.class);
	}

	@Override
	public <T> JdbcLiteralFormatter<T> getJdbcLiteralFormatter(JavaType<T> javaType) {
		return (appender, value, dialect, options) -> appendLiteral(appender, dialect,
				toJdbc(javaType, value, options));
	}

	private static void appendLiteral(SqlAppender appender, Dialect dialect, BigDecimal value) {
		if (value.precision() <= Decimals.DOUBLE_DIGITS) {
			appender.appendSql(value.toPlainString());
		}
		else {
			dialect.appendLiteral(appender, value.toPlainString());
		}
	}

	@Override
	protected <X> BigDecimal toJdbc(JavaType<X> javaType, X value, WrapperOptions options) {
		return javaType.unwrap(value, BigDecimal.class, options);
	}

	@Override
	protected <X> X fromJdbc(JavaType<X> javaType, BigDecimal value, WrapperOptions options) {
		return javaType.wrap(value, options);
	}

	@Override
	protected void set(PreparedStatement statement, int index, BigDecimal value) throws SQLException {
		statement.setBigDecimal(index, value);
	}

	/**
	 * {@inheritDoc}
	 * <p>
	 * Only the exact digits of a double are used, because a node with only SQLite's
	 * functions calculates with doubles.
	 */
	@Override
	protected @Nullable BigDecimal get(ResultSet resultSet, int index, WrapperOptions options) throws SQLException {
		Number value = resultSet.getObject(index, Number.class);
		BigDecimal decimal = resultSet.getBigDecimal(index);
		if (value instanceof Double number && Double.isFinite(number)
				&& BigDecimal.valueOf(number).precision() > Decimals.DOUBLE_DIGITS) {
			decimal = decimal.round(new MathContext(Decimals.DOUBLE_DIGITS)).stripTrailingZeros();
		}
		boolean lostZeros = (value instanceof Long || value instanceof Double) && decimal.scale() < this.scale;
		return lostZeros ? decimal.setScale(this.scale, RoundingMode.UNNECESSARY) : decimal;
	}

	@Override
	public boolean equals(@Nullable Object other) {
		return other instanceof ExactDecimalJdbcType type && type.getJdbcTypeCode() == getJdbcTypeCode()
				&& type.storage == this.storage && type.scale == this.scale;
	}

	@Override
	public int hashCode() {
		return 31 * (31 * getJdbcTypeCode() + this.storage.hashCode()) + this.scale;
	}

}
