package io.github.dqlite4j.r2dbc;

import java.io.ByteArrayOutputStream;
import java.io.InputStream;
import java.io.Reader;
import java.lang.reflect.Array;
import java.nio.ByteBuffer;
import java.sql.JDBCType;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;

import io.github.dqlite4j.jdbc.internal.schema.ElementType;
import io.github.dqlite4j.jdbc.type.ParameterConverter;
import io.r2dbc.spi.Blob;
import io.r2dbc.spi.Clob;
import io.r2dbc.spi.Parameter;
import io.r2dbc.spi.R2dbcType;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Flux;
import reactor.core.publisher.Mono;

/**
 * The value of a parameter.
 *
 * @param value the value; for a large object, the object until it is read
 * @param type the SQL type to convert it to, if any
 */
record Argument(@Nullable Object value, @Nullable JDBCType type) {

	static final Argument NULL = new Argument(null, null);

	/**
	 * Accept what an application binds.
	 * @throws IllegalArgumentException if the JDBC driver does not know its class
	 */
	static Argument of(Object value) {
		if (!(value instanceof Parameter parameter)) {
			return new Argument(checked(value), null);
		}
		if (parameter instanceof Parameter.Out) {
			throw new IllegalArgumentException("dqlite has no OUT parameters: read the rows of the statement");
		}
		Object content = parameter.getValue();
		if (content == null) {
			return NULL;
		}
		JDBCType type = (parameter.getType() instanceof R2dbcType declared
				&& !declared.getJavaType().isInstance(content)) ? Column.jdbcType(declared) : null;
		return new Argument(checked(content), type);
	}

	private static Object checked(Object value) {
		if (value instanceof ByteBuffer buffer) {
			return bytes(buffer);
		}
		if (value instanceof Blob || value instanceof Clob || value instanceof InputStream || value instanceof Reader
				|| value instanceof java.sql.Blob || value instanceof java.sql.Clob) {
			return value;
		}
		if (value.getClass().isArray() && ElementType.of(value.getClass().getComponentType()) != null) {
			return copy(value);
		}
		try {
			ParameterConverter.convert(value);
		}
		catch (SQLException ex) {
			if (ex instanceof SQLFeatureNotSupportedException) {
				throw new IllegalArgumentException(ex.getMessage(), ex);
			}
			// a value that can't be stored is reported by the execution
		}
		return value;
	}

	/**
	 * The statement runs later, when the caller may have changed its array.
	 */
	private static Object copy(Object array) {
		int length = Array.getLength(array);
		Object copy = Array.newInstance(array.getClass().getComponentType(), length);
		System.arraycopy(array, 0, copy, 0, length);
		return copy;
	}

	private static byte[] bytes(ByteBuffer buffer) {
		byte[] bytes = new byte[buffer.remaining()];
		buffer.duplicate().get(bytes);
		return bytes;
	}

	boolean isStreamed() {
		return this.value instanceof Blob || this.value instanceof Clob;
	}

	/**
	 * Return the argument with the content of its large object.
	 */
	Mono<Argument> read() {
		if (this.value instanceof Blob blob) {
			return Flux.from(blob.stream())
				.collect(ByteArrayOutputStream::new, (all, part) -> all.writeBytes(bytes(part)))
				.map((all) -> new Argument(all.toByteArray(), null));
		}
		if (this.value instanceof Clob clob) {
			return Flux.from(clob.stream())
				.collect(StringBuilder::new, StringBuilder::append)
				.map((all) -> new Argument(all.toString(), null));
		}
		return Mono.just(this);
	}

	void setOn(PreparedStatement statement, int number) throws SQLException {
		if (this.type != null) {
			statement.setObject(number, this.value, this.type);
		}
		else {
			statement.setObject(number, this.value);
		}
	}

}
