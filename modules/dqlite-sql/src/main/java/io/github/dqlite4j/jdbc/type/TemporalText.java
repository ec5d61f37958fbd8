package io.github.dqlite4j.jdbc.type;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.OffsetDateTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.time.format.DateTimeFormatterBuilder;
import java.time.temporal.ChronoField;
import java.time.temporal.TemporalAccessor;

import org.jspecify.annotations.Nullable;

/**
 * Formats and parses dates and times. Values are written with a fixed width, so that
 * texts sort like their values and equal values have equal texts: {@code 2026-11-21},
 * {@code 14:30:00.000000000}, {@code 2026-11-21 14:30:00.000000000}, and with a trailing
 * {@code Z} for an instant, which is always in UTC. The date and time functions of SQLite
 * support all of these. Parsing also accepts a {@code T} as the separator, missing
 * seconds, up to nine fractional digits, fields of one digit, blanks around the parts,
 * and offsets such as {@code +02}, {@code +0200}, {@code +02:00} and {@code UTC}. A date
 * that does not exist, such as February 30, is an error.
 */
public final class TemporalText {

	private static final DateTimeFormatter TIME = new DateTimeFormatterBuilder().appendPattern("HH:mm:ss")
		.appendFraction(ChronoField.NANO_OF_SECOND, 9, 9, true)
		.toFormatter();

	private static final DateTimeFormatter DATE_TIME = new DateTimeFormatterBuilder()
		.append(DateTimeFormatter.ISO_LOCAL_DATE)
		.appendLiteral(' ')
		.append(TIME)
		.toFormatter();

	private TemporalText() {
	}

	/**
	 * Format a date, a time, or both. Values with an offset are converted to UTC, except
	 * for a time without a date, which keeps its offset.
	 * @param value the value
	 * @return the text
	 * @throws DateTimeException if the value is out of range
	 */
	public static String of(TemporalAccessor value) {
		if (value.isSupported(ChronoField.INSTANT_SECONDS)) {
			return format(LocalDateTime.ofInstant(Instant.from(value), ZoneOffset.UTC), true);
		}
		boolean date = value.isSupported(ChronoField.EPOCH_DAY);
		if (!value.isSupported(ChronoField.NANO_OF_DAY)) {
			return date ? LocalDate.from(value).toString() : value.toString();
		}
		if (date) {
			return format(LocalDateTime.from(value), false);
		}
		return TIME.format(value) + (value.isSupported(ChronoField.OFFSET_SECONDS) ? ZoneOffset.from(value) : "");
	}

	private static String format(LocalDateTime time, boolean instant) {
		String stored = StoredTimestamps.format(time, instant);
		return (stored != null) ? stored : DATE_TIME.format(time) + (instant ? "Z" : "");
	}

	/**
	 * Parse a text.
	 * @param text the text
	 * @return its parts
	 * @throws DateTimeException if it is neither a date nor a time
	 */
	public static Parts parse(String text) {
		Parts stored = StoredTimestamps.parse(text);
		return (stored != null) ? stored : new TemporalScanner(text).scan();
	}

	/**
	 * The parts of a text.
	 *
	 * @param date the date, or {@code null} if there is none
	 * @param time the time, or {@code null} if there is none
	 * @param offset the offset from UTC, or {@code null} if there is none
	 */
	public record Parts(@Nullable LocalDate date, @Nullable LocalTime time, @Nullable ZoneOffset offset) {

		/**
		 * Return the date.
		 * @return the date
		 * @throws DateTimeException if there is none
		 */
		public LocalDate requireDate() {
			if (this.date == null) {
				throw new DateTimeException("it has no date");
			}
			return this.date;
		}

		/**
		 * Return the time.
		 * @return the time
		 * @throws DateTimeException if there is none
		 */
		public LocalTime requireTime() {
			if (this.time == null) {
				throw new DateTimeException("it has no time");
			}
			return this.time;
		}

		/**
		 * Return the date and time; midnight if there is only a date.
		 * @return date and time
		 * @throws DateTimeException if there is no date
		 */
		public LocalDateTime dateTime() {
			return requireDate().atTime((this.time != null) ? this.time : LocalTime.MIDNIGHT);
		}

		/**
		 * Return the date and time with the offset; UTC if there is none.
		 * @return the moment
		 * @throws DateTimeException if there is no date
		 */
		public OffsetDateTime offsetDateTime() {
			return dateTime().atOffset((this.offset != null) ? this.offset : ZoneOffset.UTC);
		}

	}

}
