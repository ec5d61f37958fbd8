package io.github.dqlite4j.jdbc.internal.values;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.LocalTime;
import java.time.ZoneOffset;
import java.time.format.DateTimeParseException;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.SqlState;
import io.github.dqlite4j.jdbc.type.TemporalText;

/**
 * The stored forms of dates and times. They only sort in the years 0 to 9999.
 */
final class Times {

	private static final Refusal NO_TIME = new Refusal(SqlState.INVALID_DATETIME_FORMAT,
			"is not a date or time of this type: write it like 2026-11-21, 14:30:00 or 2026-11-21 14:30:00+01:00");

	private static final Refusal OUT_OF_RANGE = new Refusal(SqlState.DATETIME_FIELD_OVERFLOW,
			"has a field that is out of range: give a date and time that exist, in the years 0000 to 9999");

	private static final Pattern STORED = Pattern.compile("(\\d{4}-\\d\\d-\\d\\d )?\\d\\d:\\d\\d:\\d\\d\\.\\d{9}");

	private static final int TIME_LENGTH = 18;

	private Times() {
	}

	/**
	 * Return the stored form, or a {@link Refusal}.
	 */
	static Object convert(Object value, String type, int digits) {
		if (!(value instanceof String text)) {
			return NO_TIME;
		}
		try {
			TemporalText.Parts parts = TemporalText.parse(text);
			if (parts.date() != null) {
				return convert(text, inRange(parts.dateTime()), parts, type, digits);
			}
			if (!type.equals("time")) {
				return NO_TIME;
			}
			return (parts.offset() != null) ? text : time(parts.requireTime(), digits);
		}
		catch (DateTimeParseException ex) {
			return NO_TIME;
		}
		catch (DateTimeException ex) {
			return OUT_OF_RANGE;
		}
	}

	private static String convert(String text, LocalDateTime wall, TemporalText.Parts parts, String type, int digits) {
		ZoneOffset offset = parts.offset();
		LocalDateTime utc = (offset != null) ? wall.minusSeconds(offset.getTotalSeconds()) : wall;
		return switch (type) {
			case "date" -> TemporalText.of(wall.toLocalDate());
			case "time" -> time(wall.toLocalTime(), digits);
			case "timestamp" ->
				timestamp(wall, digits) + ((text.indexOf('Z') >= 0 || text.indexOf('z') >= 0) ? "Z" : "");
			case "wall" -> timestamp(wall, digits);
			case "instant" -> timestamp(utc, digits) + "Z";
			default -> timestamp(utc, digits);
		};
	}

	private static String timestamp(LocalDateTime time, int digits) {
		return TemporalText.of(inRange(round(time, digits)));
	}

	/**
	 * There is no 24:00, so the end of the day is rounded down.
	 */
	private static String time(LocalTime time, int digits) {
		LocalDateTime rounded = round(time.atDate(LocalDate.EPOCH), digits);
		return TemporalText
			.of(((rounded.getDayOfMonth() == 1) ? rounded : rounded.minusNanos(unit(digits))).toLocalTime());
	}

	private static LocalDateTime round(LocalDateTime time, int digits) {
		long unit = unit(digits);
		return (unit == 1) ? time : time.withNano(0).plusNanos((time.getNano() + unit / 2) / unit * unit);
	}

	private static long unit(int digits) {
		return (digits >= 0 && digits < 9) ? (long) Math.pow(10, 9 - digits) : 1;
	}

	static LocalDateTime inRange(LocalDateTime time) {
		if (time.getYear() < 0 || time.getYear() > 9999) {
			throw new DateTimeException("The year " + time.getYear() + " is out of range");
		}
		return time;
	}

	/**
	 * Return a text that sorts at or before every spelling of a stored time, and after
	 * all earlier times. That of a time of day keeps its colon, or it would be a number.
	 */
	static Object first(Object value) {
		if (!(value instanceof String text) || !STORED.matcher(text).matches()) {
			return value;
		}
		int least = (text.length() == TIME_LENGTH) ? 5 : 0;
		int end = text.length();
		while (end > least && "0:. ".indexOf(text.charAt(end - 1)) >= 0) {
			end--;
		}
		return text.substring(0, end);
	}

	/**
	 * Return a text that sorts at or after every spelling of a stored time.
	 */
	static Object last(Object value) {
		return (value instanceof String text && STORED.matcher(text).matches()) ? text + "Z" : value;
	}

}
