package io.github.dqlite4j.hibernate.internal;

import java.net.Inet6Address;
import java.net.InetAddress;
import java.sql.Types;
import java.util.Comparator;
import java.util.regex.Pattern;

import io.github.dqlite4j.hibernate.type.DqliteJdbcType;
import org.hibernate.type.descriptor.WrapperOptions;
import org.hibernate.type.descriptor.java.JavaType;
import org.hibernate.type.descriptor.java.StringJavaType;
import org.hibernate.type.descriptor.jdbc.JdbcLiteralFormatter;
import org.hibernate.type.spi.TypeConfiguration;

/**
 * An IP address. A column that a script declares as {@code inet} holds PostgreSQL's text,
 * and one that Hibernate creates holds bytes. Both are read. A parameter does not know
 * its column, so {@link InetColumns} chooses one form for all that a session factory
 * writes.
 */
public final class InetJdbcType extends DqliteJdbcType<Object> {

	private static final long serialVersionUID = 1L;

	private static final Pattern ZEROS = Pattern.compile("(^|:)0(:0)+(:|$)");

	private volatile boolean text;

	/**
	 * Create the type for one session factory.
	 */
	public InetJdbcType() {
		super(Types.VARBINARY, Object.class);
	}

	void writeText() {
		this.text = true;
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
			Object stored = toJdbc(javaType, value, options);
			if (stored instanceof byte[] bytes) {
				dialect.appendBinaryLiteral(sql, bytes);
			}
			else {
				dialect.appendLiteral(sql, stored.toString());
			}
		};
	}

	@Override
	protected <X> Object toJdbc(JavaType<X> javaType, X value, WrapperOptions options) {
		if (!this.text) {
			return javaType.unwrap(value, byte[].class, options);
		}
		String address = javaType.unwrap(value, String.class, options);
		return (value instanceof Inet6Address) ? shortened(address) : address;
	}

	/**
	 * Leave out the longest run of zeros: {@code 1:0:0:2:0:0:0:3} is {@code 1:0:0:2::3}.
	 */
	private static String shortened(String address) {
		return ZEROS.matcher(address)
			.results()
			.max(Comparator.comparingInt((run) -> run.group().replace(":", "").length()))
			.map((run) -> address.substring(0, run.start()) + "::" + address.substring(run.end()))
			.orElse(address);
	}

	@Override
	protected <X> X fromJdbc(JavaType<X> javaType, Object value, WrapperOptions options) {
		boolean dropsMask = value instanceof String && javaType.getJavaTypeClass() == InetAddress.class;
		return javaType.wrap(dropsMask ? value.toString().replaceFirst("/.*", "") : value, options);
	}

}
