package io.github.dqlite4j.hibernate.internal;

import java.net.InetAddress;
import java.sql.Types;

import org.hibernate.type.SqlTypes;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.StringJavaType;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.spi.TypeConfiguration;

import io.github.dqlite4j.hibernate.type.DqliteJdbcType;
import io.github.dqlite4j.jdbc.internal.values.IpAddresses;

/**
 * An IP address. It is bound as bytes, which an older column stores as they are. For a
 * new {@code inet}, the driver makes the address's text of them. Both forms are read.
 */
public final class InetJdbcType extends DqliteJdbcType<Object> {

	/**
	 * The type of attributes.
	 */
	public static final InetJdbcType INSTANCE = new InetJdbcType(false);

	/**
	 * The type of a column in a native query, which does not know the class that wrote
	 * it.
	 */
	public static final InetJdbcType AS_TEXT = new InetJdbcType(true);

	private static final long serialVersionUID = 1L;

	private final boolean readsText;

	private InetJdbcType(boolean readsText) {
		super(Types.VARBINARY, Object.class);
		this.readsText = readsText;
	}

	@Override
	public int getDdlTypeCode() {
		return SqlTypes.INET;
	}

	/**
	 * A native query returns the text.
	 */
	@Override
	public JavaType<?> getRecommendedJavaType(Integer precision, Integer scale, TypeConfiguration types) {
		return StringJavaType.INSTANCE;
	}

	@Override
	public <T> JdbcLiteralFormatter<T> getJdbcLiteralFormatter(JavaType<T> javaType) {
		return (sql, value, dialect, options) -> {
			if (toJdbc(javaType, value, options) instanceof byte[] bytes) {
				dialect.appendBinaryLiteral(sql, bytes);
			}
			else {
				dialect.appendLiteral(sql, value.toString());
			}
		};
	}

	@Override
	protected <X> Object toJdbc(JavaType<X> javaType, X value, WrapperOptions options) {
		return (value instanceof String text) ? IpAddresses.utf8(text) : javaType.unwrap(value, byte[].class, options);
	}

	@Override
	protected <X> X fromJdbc(JavaType<X> javaType, Object value, WrapperOptions options) {
		if (this.readsText && javaType.getJavaTypeClass() == String.class) {
			return javaType.wrap(IpAddresses.text(value), options);
		}
		boolean dropsMask = value instanceof String && javaType.getJavaTypeClass() == InetAddress.class;
		return javaType.wrap(dropsMask ? value.toString().replaceFirst("/.*", "") : value, options);
	}

}
