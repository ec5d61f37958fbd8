package io.github.dqlite4j.jdbc.type;

import java.io.InputStream;
import java.lang.invoke.MethodType;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.nio.ByteBuffer;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.Date;
import java.sql.NClob;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.MonthDay;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.Year;
import java.time.YearMonth;
import java.time.ZonedDateTime;
import java.util.Arrays;
import java.util.Calendar;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Reads a value of the current row as the requested Java type.
 */
public final class ObjectReader {

	private static final int UUID_LENGTH = 16;

	private static final Map<Class<?>, Reader> READERS = new HashMap<>();

	static {
		READERS.put(Object.class, (results, row, column) -> results.getObject(column));
		READERS.put(String.class, (results, row, column) -> results.getString(column));
		READERS.put(Boolean.class, (results, row, column) -> results.getBoolean(column));
		READERS.put(Byte.class, (results, row, column) -> results.getByte(column));
		READERS.put(Short.class, (results, row, column) -> results.getShort(column));
		READERS.put(Integer.class, (results, row, column) -> results.getInt(column));
		READERS.put(Long.class, (results, row, column) -> results.getLong(column));
		READERS.put(Float.class, (results, row, column) -> results.getFloat(column));
		READERS.put(Double.class, (results, row, column) -> results.getDouble(column));
		READERS.put(BigDecimal.class, (results, row, column) -> results.getBigDecimal(column));
		READERS.put(BigInteger.class, (results, row, column) -> ColumnReader.getBigInteger(row, column - 1));
		READERS.put(byte[].class, (results, row, column) -> results.getBytes(column));
		READERS.put(Blob.class, (results, row, column) -> results.getBlob(column));
		READERS.put(Clob.class, (results, row, column) -> results.getClob(column));
		READERS.put(Date.class, (results, row, column) -> results.getDate(column));
		READERS.put(Time.class, (results, row, column) -> results.getTime(column));
		READERS.put(Timestamp.class, (results, row, column) -> results.getTimestamp(column));
		READERS.put(java.util.Date.class, (results, row, column) -> results.getTimestamp(column));
		READERS.put(LocalDate.class, (results, row, column) -> TemporalReader.getLocalDate(row, column - 1));
		READERS.put(LocalTime.class, (results, row, column) -> TemporalReader.getLocalTime(row, column - 1));
		READERS.put(LocalDateTime.class, (results, row, column) -> TemporalReader.getLocalDateTime(row, column - 1));
		READERS.put(OffsetDateTime.class, (results, row, column) -> TemporalReader.getOffsetDateTime(row, column - 1));
		READERS.put(OffsetTime.class, (results, row, column) -> TemporalReader.getOffsetTime(row, column - 1));
		READERS.put(Instant.class, (results, row, column) -> TemporalReader.getInstant(row, column - 1));
		READERS.put(ZonedDateTime.class, (results, row, column) -> {
			OffsetDateTime moment = TemporalReader.getOffsetDateTime(row, column - 1);
			return (moment != null) ? moment.toZonedDateTime() : null;
		});
		READERS.put(Number.class, (results, row, column) -> number(row, column - 1));
		READERS.put(NClob.class, (results, row, column) -> results.getNClob(column));
		READERS.put(InputStream.class, (results, row, column) -> results.getBinaryStream(column));
		READERS.put(java.io.Reader.class, (results, row, column) -> results.getCharacterStream(column));
		READERS.put(UUID.class, (results, row, column) -> uuid(row, column - 1));
		READERS.put(CharSequence.class, (results, row, column) -> results.getString(column));
		READERS.put(Character.class, (results, row, column) -> character(results.getString(column)));
		READERS.put(Calendar.class, (results, row, column) -> calendar(results.getTimestamp(column)));
		READERS.put(Year.class, (results, row, column) -> year(row, column - 1));
		READERS.put(YearMonth.class, (results, row, column) -> parse(results.getString(column), ObjectReader::yearMonth,
				"a month such as 2026-11"));
		READERS.put(MonthDay.class,
				(results, row, column) -> parse(results.getString(column), MonthDay::parse, "a day such as --11-21"));
	}

	private ObjectReader() {
	}

	/**
	 * Read a value.
	 * @param results the result set
	 * @param row the batch with the current row
	 * @param column the column index, starting at 1
	 * @param type the Java type
	 * @return the value, or {@code null} for NULL, even if the type is primitive
	 * @throws SQLException if the value can't be read as the type
	 */
	@SuppressWarnings("unchecked")
	public static <T> @Nullable T read(ResultSet results, RowBatch row, int column, Class<T> type) throws SQLException {
		Reader reader = READERS.get(type.isPrimitive() ? MethodType.methodType(type).wrap().returnType() : type);
		if (reader == null && !type.isEnum()) {
			throw SqlExceptions.unsupported("Reading a value as " + type.getName());
		}
		if (ColumnReader.isNull(row, column - 1)) {
			return null;
		}
		if (reader == null) {
			return constant(results.getString(column), type);
		}
		// Class.cast does not support primitive types
		return (T) reader.read(results, row, column);
	}

	private static Object number(RowBatch row, int column) throws SQLException {
		return switch (row.type(column)) {
			case INTEGER -> row.getLong(column);
			case FLOAT -> row.getDouble(column);
			default -> Objects.requireNonNull(ColumnReader.getBigDecimal(row, column));
		};
	}

	private static UUID uuid(RowBatch row, int column) throws SQLException {
		if (row.type(column) == ValueType.BLOB && row.getLength(column) == UUID_LENGTH) {
			ByteBuffer bytes = ByteBuffer.wrap(row.getBytes(column));
			return new UUID(bytes.getLong(), bytes.getLong());
		}
		String text = String.valueOf(ColumnReader.getString(row, column));
		try {
			return UUID.fromString(text);
		}
		catch (IllegalArgumentException ex) {
			throw SqlExceptions.data("The text '" + SqlErrors.shorten(text) + "' is not a UUID",
					SqlState.INVALID_CHARACTER_VALUE_FOR_CAST);
		}
	}

	private static <T> T constant(String name, Class<T> type) throws SQLException {
		T[] constants = type.getEnumConstants();
		for (T constant : constants) {
			if (((Enum<?>) constant).name().equals(name)) {
				return constant;
			}
		}
		List<String> names = Arrays.stream(constants).map((constant) -> ((Enum<?>) constant).name()).toList();
		throw SqlExceptions.data("The text '" + SqlErrors.shorten(name) + "' is not a constant of " + type.getName()
				+ ", which has " + names, SqlState.INVALID_CHARACTER_VALUE_FOR_CAST);
	}

	private static char character(String text) throws SQLException {
		if (text.length() != 1) {
			throw SqlExceptions.data(
					"The text '" + SqlErrors.shorten(text) + "' is not one character: read it as a String",
					SqlState.INVALID_CHARACTER_VALUE_FOR_CAST);
		}
		return text.charAt(0);
	}

	private static Calendar calendar(Timestamp time) {
		Calendar calendar = Calendar.getInstance();
		calendar.setTime(time);
		return calendar;
	}

	private static Year year(RowBatch row, int column) throws SQLException {
		return Year.of((int) ColumnReader.getInteger(row, column, Year.MIN_VALUE, Year.MAX_VALUE, "a year"));
	}

	/**
	 * Parse a month. A year after 9999 is written without the sign that the parser wants.
	 */
	private static YearMonth yearMonth(String text) {
		boolean needsSign = text.indexOf('-') > 4 && !text.startsWith("+");
		return YearMonth.parse(needsSign ? "+" + text : text);
	}

	private static Object parse(String text, Function<String, Object> parser, String expected) throws SQLException {
		try {
			return parser.apply(text);
		}
		catch (DateTimeException ex) {
			throw SqlExceptions.data("The text '" + SqlErrors.shorten(text) + "' is not " + expected,
					SqlState.INVALID_DATETIME_FORMAT);
		}
	}

	@FunctionalInterface
	private interface Reader {

		@Nullable Object read(ResultSet results, RowBatch row, int column) throws SQLException;

	}

}
