package io.github.dqlite4j.r2dbc;

import java.nio.ByteBuffer;
import java.sql.Array;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.SQLFeatureNotSupportedException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.ZonedDateTime;
import java.time.temporal.Temporal;

import io.r2dbc.spi.Blob;
import io.r2dbc.spi.Clob;
import io.r2dbc.spi.Result;
import io.r2dbc.spi.Row;
import io.r2dbc.spi.RowMetadata;
import org.jspecify.annotations.Nullable;
import reactor.core.publisher.Mono;

import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * The current row of a cursor, while it is mapped. The JDBC driver converts the values.
 */
final class DqliteRow implements Row, Result.RowSegment {

	private final ResultSet rows;

	private final DqliteRowMetadata metadata;

	private final String sql;

	/**
	 * The only thread that may read the row. For other threads, any value is wrong.
	 */
	private @Nullable Thread reader = Thread.currentThread();

	DqliteRow(ResultSet rows, DqliteRowMetadata metadata, String sql) {
		this.rows = rows;
		this.metadata = metadata;
		this.sql = sql;
	}

	void invalidate() {
		this.reader = null;
	}

	@Override
	public Row row() {
		return this;
	}

	@Override
	public RowMetadata getMetadata() {
		return this.metadata;
	}

	@Override
	public <T> @Nullable T get(String name, Class<T> type) {
		return get(this.metadata.index(name), type);
	}

	@Override
	@SuppressWarnings("unchecked")
	public <T> @Nullable T get(int index, Class<T> type) {
		Errors.required(type, "type");
		Column column = this.metadata.getColumnMetadata(index);
		if (this.reader != Thread.currentThread()) {
			throw new IllegalStateException("A row is only valid in its mapping function: read its values there");
		}
		try {
			// Class.cast does not support primitive types
			return (T) read(index + 1, column, type);
		}
		catch (SQLException ex) {
			throw Errors.of(ex, this.sql);
		}
	}

	private @Nullable Object read(int number, Column column, Class<?> type) throws SQLException {
		if (type == Object.class) {
			return natural(number, column);
		}
		if (type == ByteBuffer.class || type == Blob.class) {
			byte[] bytes = this.rows.getBytes(number);
			if (bytes == null) {
				return null;
			}
			return (type == Blob.class) ? Blob.from(Mono.just(ByteBuffer.wrap(bytes))) : ByteBuffer.wrap(bytes);
		}
		if (type == Clob.class) {
			String text = this.rows.getString(number);
			return (text != null) ? Clob.from(Mono.just(text)) : null;
		}
		if (type == OffsetDateTime.class) {
			// JDBC would take a local time for UTC, also where it was stored for this
			// zone
			ZonedDateTime time = this.rows.getObject(number, ZonedDateTime.class);
			return (time != null) ? time.toOffsetDateTime() : null;
		}
		try {
			return this.rows.getObject(number, type);
		}
		catch (SQLFeatureNotSupportedException ex) {
			Object value = natural(number, column);
			if (value != null && !type.isInstance(value)) {
				throw new IllegalArgumentException("The column " + column.name() + " can't be read as " + type.getName()
						+ ": read it as " + value.getClass().getName(), ex);
			}
			return value;
		}
	}

	/**
	 * Read a value with the class that R2DBC defines for its type.
	 */
	private @Nullable Object natural(int number, Column column) throws SQLException {
		Object value = this.rows.getObject(number);
		Class<?> declared = column.getJavaType();
		if (value instanceof Array) {
			return this.rows.getObject(number, declared);
		}
		if (value instanceof byte[] bytes) {
			return ByteBuffer.wrap(bytes);
		}
		if (value instanceof java.sql.Date) {
			return this.rows.getObject(number, LocalDate.class);
		}
		if (value instanceof Time time) {
			return time.toLocalTime();
		}
		if (value instanceof Timestamp time) {
			boolean instant = declared == OffsetDateTime.class
					|| TemporalText.parse(this.rows.getString(number)).offset() != null;
			return instant ? time.toInstant().atOffset(ZoneOffset.UTC)
					: this.rows.getObject(number, LocalDateTime.class);
		}
		boolean time = value instanceof String && Temporal.class.isAssignableFrom(declared);
		boolean small = value instanceof Integer && (declared == Short.class || declared == Byte.class);
		return (time || small) ? converted(number, declared, value) : value;
	}

	private Object converted(int number, Class<?> type, Object stored) {
		try {
			return this.rows.getObject(number, type);
		}
		catch (SQLException ex) {
			// the engine stores any value in any column
			return stored;
		}
	}

}
