package io.github.dqlite4j.jdbc.type;

import java.sql.Date;
import java.sql.SQLException;
import java.sql.Time;
import java.sql.Timestamp;
import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.OffsetTime;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.function.Function;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.protocol.ValueType;
import org.jspecify.annotations.Nullable;

/**
 * Reads a value of the current row as a date or time. Text without an offset is a local
 * time. Text with an offset is an instant, as are the seconds that the engine sends for
 * integers in a column declared as DATE, DATETIME or TIMESTAMP.
 */
public final class TemporalReader {

	private TemporalReader() {
	}

	/**
	 * Read a value from its parts.
	 * @param type what it is read as, for errors
	 */
	public static <T> @Nullable T read(RowBatch row, int column, String type, Function<TemporalText.Parts, T> function)
			throws SQLException {
		if (ColumnReader.isNull(row, column)) {
			return null;
		}
		try {
			return switch (row.type(column)) {
				case TEXT, ISO8601 -> function.apply(TemporalText.parse(row.getText(column)));
				case UNIXTIME -> {
					OffsetDateTime moment = Instant.ofEpochSecond(row.getLong(column)).atOffset(ZoneOffset.UTC);
					yield function
						.apply(new TemporalText.Parts(moment.toLocalDate(), moment.toLocalTime(), moment.getOffset()));
				}
				default -> throw ColumnReader.mismatch(row, column, type);
			};
		}
		catch (DateTimeException ex) {
			String value = (row.type(column) == ValueType.UNIXTIME) ? Long.toString(row.getLong(column))
					: SqlErrors.shorten(row.getText(column));
			throw SqlExceptions.data("The value '" + value + "' of the column " + row.columnNames().get(column)
					+ " can't be read as " + type + ": " + ex.getMessage(), SqlState.INVALID_DATETIME_FORMAT);
		}
	}

	static @Nullable LocalDate getLocalDate(RowBatch row, int column) throws SQLException {
		return read(row, column, "a date", TemporalText.Parts::requireDate);
	}

	static @Nullable LocalTime getLocalTime(RowBatch row, int column) throws SQLException {
		return read(row, column, "a time", TemporalText.Parts::requireTime);
	}

	static @Nullable LocalDateTime getLocalDateTime(RowBatch row, int column) throws SQLException {
		return read(row, column, "a date and time", TemporalText.Parts::dateTime);
	}

	static @Nullable OffsetDateTime getOffsetDateTime(RowBatch row, int column) throws SQLException {
		return read(row, column, "a date and time with offset", TemporalText.Parts::offsetDateTime);
	}

	static @Nullable OffsetTime getOffsetTime(RowBatch row, int column) throws SQLException {
		return read(row, column, "a time with offset", (parts) -> {
			ZoneOffset offset = parts.offset();
			return parts.requireTime().atOffset((offset != null) ? offset : ZoneOffset.UTC);
		});
	}

	static @Nullable Instant getInstant(RowBatch row, int column) throws SQLException {
		OffsetDateTime moment = getOffsetDateTime(row, column);
		return (moment != null) ? moment.toInstant() : null;
	}

	/**
	 * Read a {@link Timestamp}.
	 * @param calendar the calendar with the time zone of local times, or {@code null} for
	 * that of the JVM
	 */
	public static @Nullable Timestamp getTimestamp(RowBatch row, int column, @Nullable Calendar calendar)
			throws SQLException {
		return read(row, column, "a timestamp", (parts) -> {
			if (parts.offset() != null) {
				return Timestamp.from(parts.offsetDateTime().toInstant());
			}
			if (calendar == null) {
				return Timestamp.valueOf(parts.dateTime());
			}
			return Timestamp.from(parts.dateTime().atZone(calendar.getTimeZone().toZoneId()).toInstant());
		});
	}

	public static @Nullable Date getDate(RowBatch row, int column, @Nullable Calendar calendar) throws SQLException {
		LocalDate date = getLocalDate(row, column);
		if (date == null) {
			return null;
		}
		return (calendar != null)
				? new Date(date.atStartOfDay(calendar.getTimeZone().toZoneId()).toInstant().toEpochMilli())
				: Date.valueOf(date);
	}

	public static @Nullable Time getTime(RowBatch row, int column, @Nullable Calendar calendar) throws SQLException {
		LocalTime time = getLocalTime(row, column);
		if (time == null) {
			return null;
		}
		ZoneId zone = (calendar != null) ? calendar.getTimeZone().toZoneId() : ZoneId.systemDefault();
		return new Time(LocalDate.EPOCH.atTime(time).atZone(zone).toInstant().toEpochMilli());
	}

	/**
	 * Read the text of a column declared as DATE or TIMESTAMP.
	 * @param date whether a text without a time is a {@link Date}
	 * @return a {@link Date} or {@link Timestamp}, or the text itself if it is not a date
	 * or time, or if it may be in UTC because the driver did not write it, as with
	 * {@code CURRENT_TIMESTAMP}
	 */
	public static Object getDeclared(RowBatch row, int column, boolean date) {
		String text = row.getText(column);
		try {
			TemporalText.Parts parts = TemporalText.parse(text);
			if (date && parts.time() == null) {
				return Date.valueOf(parts.requireDate());
			}
			if (parts.offset() != null) {
				return Timestamp.from(parts.offsetDateTime().toInstant());
			}
			LocalDateTime stored = parts.dateTime();
			if (!text.equals(TemporalText.of(stored))) {
				return text;
			}
			Timestamp local = Timestamp.valueOf(stored);
			return local.toLocalDateTime().equals(stored) ? local : new SkippedTimestamp(stored);
		}
		catch (DateTimeException ex) {
			// the engine stores any text in any column
			return text;
		}
	}

}
