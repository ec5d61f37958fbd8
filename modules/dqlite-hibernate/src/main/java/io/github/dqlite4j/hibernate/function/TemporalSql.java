package io.github.dqlite4j.hibernate.function;

/**
 * SQL on the ISO text in which dates and times are stored: {@code yyyy-MM-dd},
 * {@code HH:mm:ss.fffffffff} and {@code yyyy-MM-dd HH:mm:ss.fffffffff}. There are always
 * nine fractional digits, so that text and time have the same order. Instants are in UTC
 * and end with {@code Z}, which functions preserve.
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
	 * Return the date of a timestamp.
	 * @param sql a timestamp or date
	 * @return SQL for {@code yyyy-MM-dd}
	 */
	public static String date(String sql) {
		return "substr(" + sql + ",1,10)";
	}

	/**
	 * Return the part after the date.
	 * @param sql a timestamp
	 * @return SQL for the time of day with a leading space
	 */
	public static String spaceAndTime(String sql) {
		return "substr(" + sql + ",11)";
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
	 * Return the fraction of a timestamp.
	 * @param sql a timestamp
	 * @return SQL for the decimal point and the digits after it
	 */
	public static String pointAndFraction(String sql) {
		return "substr(" + sql + ",20)";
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
	 * Return the nanoseconds of a timestamp's second.
	 * @param sql a timestamp or date
	 * @return SQL for an integer
	 */
	public static String nanos(String sql) {
		return "cast(substr(substr(" + sql + ",21)||'000000000',1,9) as integer)";
	}

	/**
	 * Convert a time of day to a timestamp with a fixed date, for calculations.
	 * @param sql a time
	 * @return SQL for a timestamp
	 */
	public static String onSomeDay(String sql) {
		return "('2000-01-01 '||" + sql + ")";
	}

	/**
	 * Return the seconds since 1970.
	 * @param sql a timestamp or date
	 * @return SQL for an integer
	 */
	public static String epochSecond(String sql) {
		return "cast(strftime('%s'," + wholeSeconds(sql) + ") as integer)";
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
