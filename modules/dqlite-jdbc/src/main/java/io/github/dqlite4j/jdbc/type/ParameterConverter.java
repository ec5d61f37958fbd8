package io.github.dqlite4j.jdbc.type;

import java.io.IOException;
import java.io.InputStream;
import java.io.Reader;
import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.sql.Blob;
import java.sql.Clob;
import java.sql.SQLException;
import java.sql.Types;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.ZoneId;
import java.time.temporal.TemporalAccessor;
import java.util.Calendar;
import java.util.Locale;
import java.util.UUID;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.internal.text.PgObject;
import org.jspecify.annotations.Nullable;

/**
 * Converts parameter values to the types of the engine: integers, floating-point numbers,
 * text and bytes. Values that can't be stored exactly are errors.
 */
public final class ParameterConverter {

	private static final BigInteger MIN = BigInteger.valueOf(Long.MIN_VALUE);

	private static final BigInteger MAX = BigInteger.valueOf(Long.MAX_VALUE);

	private static final int MAX_SCALE = 1000;

	private ParameterConverter() {
	}

	/**
	 * Convert a value by its Java type.
	 * @param value the value
	 * @return the value to send
	 * @throws SQLException if the engine can't store the value or its type
	 */
	public static @Nullable Object convert(@Nullable Object value) throws SQLException {
		if (value == null || value instanceof String || value instanceof byte[] || value instanceof Long) {
			return value;
		}
		if (value instanceof Number number) {
			return convertNumber(number);
		}
		if (value instanceof Boolean bool) {
			return bool ? 1L : 0L;
		}
		if (value instanceof Character || value instanceof UUID || value instanceof CharSequence) {
			return value.toString();
		}
		if (value instanceof Enum<?> constant) {
			return constant.name();
		}
		if (value instanceof java.util.Date date) {
			return convertDate(date, null);
		}
		if (value instanceof Calendar calendar) {
			return TemporalText.of(LocalDateTime.ofInstant(calendar.toInstant(), ZoneId.systemDefault()));
		}
		if (value instanceof TemporalAccessor temporal) {
			try {
				return TemporalText.of(temporal);
			}
			catch (DateTimeException ex) {
				throw SqlExceptions.data("The time " + value + " is out of range", SqlState.DATETIME_FIELD_OVERFLOW);
			}
		}
		return convertLarge(value);
	}

	private static Object convertNumber(Number number) throws SQLException {
		if (number instanceof Integer || number instanceof Short || number instanceof Byte
				|| number instanceof AtomicInteger || number instanceof AtomicLong) {
			return number.longValue();
		}
		if (number instanceof Double || number instanceof Float) {
			if (Double.isNaN(number.doubleValue())) {
				throw SqlExceptions.data("NaN can't be stored: the engine would store NULL",
						SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
			}
			return number.doubleValue();
		}
		if (number instanceof BigDecimal decimal) {
			return toText(decimal);
		}
		if (number instanceof BigInteger integer) {
			if (integer.compareTo(MIN) < 0 || integer.compareTo(MAX) > 0) {
				throw SqlExceptions.data("The number has more than 64 bits: bind it as a string",
						SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
			}
			return integer.longValue();
		}
		throw unsupported(number);
	}

	/**
	 * Convert a {@link java.util.Date} in the time zone of a calendar.
	 * @param date the date
	 * @param calendar the calendar, or {@code null} for the time zone of the JVM
	 * @return the text
	 */
	public static String convertDate(java.util.Date date, @Nullable Calendar calendar) {
		ZoneId zone = (calendar != null) ? calendar.getTimeZone().toZoneId() : ZoneId.systemDefault();
		if (date instanceof java.sql.Timestamp timestamp) {
			return TemporalText.of((calendar != null) ? LocalDateTime.ofInstant(timestamp.toInstant(), zone)
					: timestamp.toLocalDateTime());
		}
		LocalDateTime local = LocalDateTime.ofInstant(Instant.ofEpochMilli(date.getTime()), zone);
		if (date instanceof java.sql.Date sqlDate) {
			return TemporalText.of((calendar != null) ? local.toLocalDate() : sqlDate.toLocalDate());
		}
		return (date instanceof java.sql.Time) ? TemporalText.of(local.toLocalTime()) : TemporalText.of(local);
	}

	private static @Nullable Object convertLarge(Object value) throws SQLException {
		if (value instanceof Blob blob) {
			return (blob.length() != 0) ? blob.getBytes(1, Math.toIntExact(blob.length())) : new byte[0];
		}
		if (value instanceof Clob clob) {
			return (clob.length() != 0) ? clob.getSubString(1, Math.toIntExact(clob.length())) : "";
		}
		if (value instanceof InputStream stream) {
			return readBytes(stream, -1);
		}
		if (value instanceof Reader reader) {
			return readText(reader, -1);
		}
		PgObject object = PgObject.of(value);
		if (object == null) {
			throw unsupported(value);
		}
		return object.value();
	}

	private static SQLException unsupported(Object value) {
		return SqlExceptions.unsupported("Binding a " + value.getClass().getName()
				+ " (convert it to a string, number, byte array or a date and time of java.time)");
	}

	/**
	 * Convert a value to a JDBC type.
	 * @param value the value
	 * @param type one of {@link Types}
	 * @return the value to send
	 * @throws SQLException if the value can't be converted
	 */
	public static @Nullable Object convert(@Nullable Object value, int type) throws SQLException {
		if (value == null) {
			return null;
		}
		try {
			return switch (type) {
				case Types.BOOLEAN, Types.BIT -> toBoolean(value) ? 1L : 0L;
				case Types.TINYINT, Types.SMALLINT, Types.INTEGER, Types.BIGINT -> toInteger(value);
				case Types.REAL, Types.FLOAT, Types.DOUBLE -> convert(toDouble(value));
				case Types.DECIMAL, Types.NUMERIC -> toText(toDecimal(value));
				case Types.CHAR, Types.VARCHAR, Types.LONGVARCHAR, Types.NCHAR, Types.NVARCHAR, Types.LONGNVARCHAR ->
					toText(value);
				case Types.DATE, Types.TIME, Types.TIMESTAMP -> convert(toTemporal(value, type));
				default -> convert(value);
			};
		}
		catch (NumberFormatException ex) {
			throw SqlExceptions.data("The value '" + value + "' is not a number",
					SqlState.INVALID_CHARACTER_VALUE_FOR_CAST);
		}
		catch (ArithmeticException ex) {
			throw SqlExceptions.data("The number does not fit in 64 bits", SqlState.NUMERIC_VALUE_OUT_OF_RANGE);
		}
	}

	/**
	 * Reduce a date and time to the part that the type needs. Other values are returned
	 * unchanged.
	 */
	private static Object toTemporal(Object value, int type) {
		LocalDateTime dateTime;
		if (value instanceof LocalDateTime local) {
			dateTime = local;
		}
		else if (value instanceof LocalDate date) {
			dateTime = date.atStartOfDay();
		}
		else if (value instanceof java.util.Date date && !(date instanceof java.sql.Time)) {
			dateTime = LocalDateTime.ofInstant(Instant.ofEpochMilli(date.getTime()), ZoneId.systemDefault());
			dateTime = (date instanceof java.sql.Timestamp timestamp) ? timestamp.toLocalDateTime() : dateTime;
		}
		else {
			return value;
		}
		return switch (type) {
			case Types.DATE -> dateTime.toLocalDate();
			case Types.TIME -> (value instanceof LocalDate) ? value : dateTime.toLocalTime();
			default -> dateTime;
		};
	}

	/**
	 * Convert a value to a JDBC type with a scale or length.
	 * @param value the value
	 * @param type one of {@link Types}
	 * @param scaleOrLength the decimal digits of DECIMAL and NUMERIC, to which the value
	 * is rounded half up; the length of a stream in bytes or characters; otherwise
	 * ignored
	 * @return the value to send
	 * @throws SQLException if the value can't be converted
	 */
	public static @Nullable Object convert(@Nullable Object value, int type, int scaleOrLength) throws SQLException {
		if (value instanceof InputStream stream) {
			return readBytes(stream, scaleOrLength);
		}
		if (value instanceof Reader reader) {
			return readText(reader, scaleOrLength);
		}
		Object converted = convert(value, type);
		return ((type == Types.DECIMAL || type == Types.NUMERIC) && converted != null)
				? toText(new BigDecimal(converted.toString()).setScale(scaleOrLength, RoundingMode.HALF_UP))
				: converted;
	}

	private static boolean toBoolean(Object value) throws SQLException {
		if (value instanceof Boolean bool) {
			return bool;
		}
		if (value instanceof Number number) {
			return number.doubleValue() != 0;
		}
		return switch (value.toString().toLowerCase(Locale.ROOT)) {
			case "true", "1", "t", "yes", "on" -> true;
			case "false", "0", "f", "no", "off" -> false;
			default -> throw SqlExceptions.data("The value '" + value + "' is not a boolean",
					SqlState.INVALID_CHARACTER_VALUE_FOR_CAST);
		};
	}

	private static Long toInteger(Object value) {
		if (value instanceof Boolean bool) {
			return bool ? 1L : 0L;
		}
		return WholeNumbers.toLong(toDecimal(value));
	}

	private static Number toDouble(Object value) {
		return (value instanceof Double || value instanceof Float) ? (Number) value : toDecimal(value).doubleValue();
	}

	/**
	 * Format a decimal without an exponent, unless that would be mostly zeros.
	 */
	private static String toText(BigDecimal decimal) {
		return (Math.abs((long) decimal.scale()) <= MAX_SCALE) ? decimal.toPlainString() : decimal.toString();
	}

	private static BigDecimal toDecimal(Object value) {
		return (value instanceof BigDecimal decimal) ? decimal : new BigDecimal(value.toString().trim());
	}

	private static @Nullable Object toText(Object value) throws SQLException {
		Object converted = (value instanceof Boolean) ? value : convert(value);
		return (converted instanceof byte[] || converted == null) ? converted : converted.toString();
	}

	/**
	 * Read all or a given number of bytes.
	 * @param stream the stream
	 * @param length the number of bytes, or -1 for all
	 * @return the bytes
	 * @throws SQLException if the stream fails or has fewer bytes
	 */
	public static byte[] readBytes(InputStream stream, long length) throws SQLException {
		try {
			byte[] bytes = (length < 0) ? stream.readAllBytes() : stream.readNBytes(Math.toIntExact(length));
			requireLength(bytes.length, length);
			return bytes;
		}
		catch (IOException ex) {
			throw new SQLException("The stream could not be read: " + ex.getMessage(), SqlState.GENERAL_ERROR, ex);
		}
	}

	/**
	 * Read all or a given number of characters.
	 * @param reader the reader
	 * @param length the number of characters, or -1 for all
	 * @return the text
	 * @throws SQLException if the reader fails or has fewer characters
	 */
	public static String readText(Reader reader, long length) throws SQLException {
		try {
			long most = (length < 0) ? Long.MAX_VALUE : length;
			StringBuilder text = new StringBuilder();
			char[] buffer = new char[8192];
			for (int count = 0; count >= 0 && text.length() < most;) {
				count = reader.read(buffer, 0, (int) Math.min(buffer.length, most - text.length()));
				text.append(buffer, 0, Math.max(count, 0));
			}
			requireLength(text.length(), length);
			return text.toString();
		}
		catch (IOException ex) {
			throw new SQLException("The characters could not be read: " + ex.getMessage(), SqlState.GENERAL_ERROR, ex);
		}
	}

	private static void requireLength(long actual, long expected) throws SQLException {
		if (expected >= 0 && actual < expected) {
			throw SqlExceptions.data("The stream ended after " + actual + ", before the given length of " + expected,
					SqlState.STRING_DATA_LENGTH_MISMATCH);
		}
	}

}
