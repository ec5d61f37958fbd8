package io.github.dqlite4j.hibernate.function;

import jakarta.persistence.TemporalType;

/**
 * SQL on the ISO text in which dates and times are stored: {@code yyyy-MM-dd},
 * {@code HH:mm:ss.fffffffff} and {@code yyyy-MM-dd HH:mm:ss.fffffffff}. Instants are in
 * UTC and end with {@code Z}. The driver translates casts to these types: they complete a
 * shorter spelling, such as that of a default, and apply the JVM's time zone.
 * <p>
 * SQLite's own functions calculate in milliseconds and round. The fraction is therefore
 * removed before a calculation and appended afterwards.
 */
public final class TemporalSql {

	/** The fraction of a full second. */
	public static final String NO_FRACTION = ".000000000";

	/** Midnight, as it follows a date. */
	public static final String MIDNIGHT = " 00:00:00.000000000";

	private TemporalSql() {
	}

	/**
	 * Return a value as a timestamp with all its digits.
	 * @param sql a date, time or timestamp
	 * @param type which of them it is
	 * @return SQL for a timestamp
	 */
	// Hibernate's SPI still uses jakarta.persistence.TemporalType
	@SuppressWarnings("deprecation")
	public static String asTimestamp(String sql, TemporalType type) {
		return switch (type) {
			case DATE -> "(" + date(sql) + "||'" + MIDNIGHT + "')";
			case TIME -> onSomeDay("cast(" + sql + " as time)");
			case TIMESTAMP -> timestamp(sql);
		};
	}

	static String timestamp(String sql) {
		return "cast(" + sql + " as timestamp)";
	}

	/**
	 * Return an instant as a plain text. The driver would otherwise apply a time zone if
	 * it is read from or written to a column that is declared as {@code timestamp}.
	 * @param sql an instant
	 * @return SQL for the same text
	 */
	public static String withoutZone(String sql) {
		return "trim(" + sql + ")";
	}

	/**
	 * Return an instant with all its digits.
	 */
	static String utc(String instant) {
		return "cast(" + withoutZone(instant) + " as timestamp with time zone)";
	}

	/**
	 * Return the local time of an instant.
	 * @param instant an instant
	 * @return SQL for a timestamp in the JVM's time zone
	 */
	public static String toLocal(String instant) {
		return withoutZ(timestamp(utc(instant)));
	}

	/**
	 * Return the instant of a local time.
	 * @param local a timestamp in the JVM's time zone, or one that ends with {@code Z}
	 * @return SQL for an instant, as a {@linkplain #withoutZone plain text}
	 */
	public static String toInstant(String local) {
		return withZ("cast(" + timestamp(local) + " as timestamp with time zone)");
	}

	/**
	 * Return the date and time that are written in a text, even if it is an instant.
	 */
	static String withoutZ(String time) {
		return timestamp("rtrim(" + time + ",'Z')");
	}

	static String withZ(String utc) {
		return "(rtrim(" + utc + ",'Z')||'Z')";
	}

	/**
	 * Return the date of a timestamp.
	 * @param sql a timestamp or date
	 * @return SQL for {@code yyyy-MM-dd}
	 */
	public static String date(String sql) {
		return "substr(" + sql + ",1,10)";
	}

	/**
	 * Return a timestamp without its fraction.
	 * @param sql a timestamp or date
	 * @return SQL for {@code yyyy-MM-dd HH:mm:ss}
	 */
	public static String wholeSeconds(String sql) {
		return "substr(" + sql + ",1,19)";
	}

	/**
	 * Return the part after the fraction.
	 * @param sql a timestamp
	 * @return SQL for the {@code Z} of an instant, or an empty text
	 */
	public static String zone(String sql) {
		return "substr(" + sql + ",30)";
	}

	/**
	 * Return what the driver has calculated from a timestamp, with the {@code Z} of that
	 * one. Earlier releases have stored generated local times as instants.
	 */
	static String inZoneOf(String result, String timestamp) {
		return "(rtrim(" + result + ",'Z')||" + zone(timestamp) + ")";
	}

	/**
	 * Return the nanoseconds of a timestamp's second.
	 * @param sql a timestamp or date
	 * @return SQL for an integer
	 */
	public static String nanos(String sql) {
		return "cast(substr(substr(" + sql + ",21)||'000000000',1,9) as integer)";
	}

	/**
	 * Convert a time of day to a timestamp on the first day of 1970, for calculations.
	 * @param sql a time
	 * @return SQL for a timestamp
	 */
	public static String onSomeDay(String sql) {
		return "('1970-01-01 '||trim(" + sql + "))";
	}

	/**
	 * Return the seconds since 1970.
	 * @param sql a timestamp or date
	 * @return SQL for an integer
	 */
	public static String epochSecond(String sql) {
		return "cast(strftime('%s'," + wholeSeconds(sql) + ") as bigint)";
	}

	/**
	 * Complete a timestamp of another client to the stored format.
	 * @param sql ISO text with at least a date, and a space or {@code T} before the time
	 * @return SQL for a timestamp
	 */
	public static String completedTimestamp(String sql) {
		return completed("replace(" + sql + ",'T',' ')", "0000-01-01" + MIDNIGHT);
	}

	/**
	 * Complete a time of day of another client to the stored format.
	 * @param sql ISO text with at least an hour
	 * @return SQL for a time
	 */
	public static String completedTime(String sql) {
		return completed(sql, "00:00:00" + NO_FRACTION);
	}

	private static String completed(String sql, String template) {
		return "substr(" + sql + "||substr('" + template + "',length(" + sql + ")+1),1," + template.length() + ")";
	}

}
