package io.github.dqlite4j.jdbc.internal.schema;

import java.time.DateTimeException;
import java.time.Instant;
import java.time.LocalDateTime;
import java.time.ZoneOffset;
import java.util.Calendar;
import java.util.GregorianCalendar;
import java.util.TimeZone;

import io.github.dqlite4j.jdbc.internal.values.Zones;

/**
 * Converts between the instant of a {@link java.sql.Timestamp} and its local time, as
 * PostgreSQL's driver does with a {@link GregorianCalendar}. That differs from
 * {@code java.time} before 1900, where it gives a zone its present standard offset, and
 * before October 1582, where it counts Julian days.
 */
public final class CalendarTime {

	/**
	 * The zone in which Hibernate sends and reads an instant. It must not be changed.
	 */
	public static final TimeZone UTC = TimeZone.getTimeZone(ZoneOffset.UTC);

	private static final Instant YEAR_0 = Instant.parse("0000-01-01T00:00:00Z");

	private static final Instant AFTER_1900 = Instant.parse("1901-01-01T00:00:00Z");

	private CalendarTime() {
	}

	/**
	 * Return whether the calendars may differ at an instant.
	 */
	public static boolean isEarly(Instant instant) {
		return instant.isBefore(AFTER_1900) && instant.isAfter(YEAR_0);
	}

	/**
	 * Return the local time of an instant.
	 */
	public static LocalDateTime local(Instant instant, TimeZone zone) {
		if (!isEarly(instant)) {
			return LocalDateTime.ofInstant(instant, zone.toZoneId());
		}
		Calendar fields = new GregorianCalendar(zone);
		fields.setTimeInMillis(instant.toEpochMilli());
		int year = fields.get(Calendar.YEAR);
		try {
			return LocalDateTime.of((fields.get(Calendar.ERA) == GregorianCalendar.BC) ? 1 - year : year,
					fields.get(Calendar.MONTH) + 1, fields.get(Calendar.DAY_OF_MONTH), fields.get(Calendar.HOUR_OF_DAY),
					fields.get(Calendar.MINUTE), fields.get(Calendar.SECOND), instant.getNano());
		}
		catch (DateTimeException _) {
			// a leap day that only the Julian calendar has
			return local(instant.plusSeconds(24 * 60 * 60), zone);
		}
	}

	/**
	 * Return the instant of a local time. Of an hour that the clocks repeat, it is the
	 * second.
	 */
	public static Instant instant(LocalDateTime local, TimeZone zone) {
		if (local.getYear() > 1900) {
			return Zones.instant(local, zone.toZoneId());
		}
		Calendar fields = new GregorianCalendar(zone);
		fields.clear();
		fields.set(local.getYear(), local.getMonthValue() - 1, local.getDayOfMonth(), local.getHour(),
				local.getMinute(), local.getSecond());
		return fields.toInstant().plusNanos(local.getNano());
	}

	/**
	 * Return what PostgreSQL stores for the instant of a {@code Timestamp}. It takes a
	 * Julian date for a Gregorian one.
	 */
	public static Instant sent(Instant instant) {
		return isEarly(instant) ? local(instant, UTC).toInstant(ZoneOffset.UTC) : instant;
	}

	/**
	 * Return the instant of the {@code Timestamp} for a stored one.
	 */
	public static Instant received(Instant stored) {
		return isEarly(stored) ? instant(LocalDateTime.ofInstant(stored, ZoneOffset.UTC), UTC) : stored;
	}

}
