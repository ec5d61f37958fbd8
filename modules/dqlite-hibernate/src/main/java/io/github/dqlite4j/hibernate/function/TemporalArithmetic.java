package io.github.dqlite4j.hibernate.function;

import jakarta.persistence.TemporalType;
import org.hibernate.query.common.TemporalUnit;

/**
 * {@code timestampadd} and {@code timestampdiff} as SQL patterns over
 * {@linkplain TemporalSql ISO text}: without loss of precision, with the last day of the
 * month kept within its month, and with differences in complete units.
 */
// Hibernate's SPI still uses jakarta.persistence.TemporalType
@SuppressWarnings("deprecation")
public final class TemporalArithmetic {

	private static final String NANOS_PER_SECOND = "1000000000";

	private TemporalArithmetic() {
	}

	/**
	 * Return the pattern that adds an amount to a temporal value.
	 * @param unit the unit of the amount
	 * @param type the type of the temporal value
	 * @return a pattern with the amount as {@code ?2} and the temporal value as
	 * {@code ?3}
	 */
	public static String add(TemporalUnit unit, TemporalType type) {
		String sum = addToTimestamp(unit, TemporalSql.asTimestamp("?3", type));
		return switch (type) {
			case DATE -> "date(" + TemporalSql.date(sum) + ")";
			case TIME -> "substr(" + sum + ",12)";
			case TIMESTAMP -> TemporalSql.timestamp(sum);
		};
	}

	/**
	 * Return the pattern that adds an amount to an instant. Days and months are those of
	 * the JVM's time zone, so a day may have 23 hours.
	 */
	static String addToInstant(TemporalUnit unit, String instant) {
		return switch (unit) {
			case YEAR, QUARTER, MONTH, WEEK, DAY ->
				TemporalSql.toInstant(addToTimestamp(unit, TemporalSql.toLocal(instant)));
			default -> TemporalSql.withZ(addToTimestamp(unit, TemporalSql.utc(instant)));
		};
	}

	private static String addToTimestamp(TemporalUnit unit, String to) {
		return switch (unit) {
			case YEAR -> addMonths("((?2)*12)", to);
			case QUARTER -> addMonths("((?2)*3)", to);
			case MONTH -> addMonths("(?2)", to);
			case WEEK -> addDays("((?2)*7)", to);
			case DAY -> addDays("(?2)", to);
			case HOUR -> addSeconds("(?2)*3600", to);
			case MINUTE -> addSeconds("(?2)*60", to);
			case SECOND -> addNanos("(cast(?2 as bigint)*" + NANOS_PER_SECOND + "+cast(round((?2-cast(?2 as bigint))*"
					+ NANOS_PER_SECOND + ") as bigint))", to);
			case NANOSECOND, NATIVE -> addNanos("cast(?2 as bigint)", to);
			default -> throw new UnsupportedOperationException("dqlite can't add " + unit + " to a date or time");
		};
	}

	/**
	 * SQLite adds one month to 31 January and returns 3 March, but the result must be the
	 * last day of February.
	 */
	private static String addMonths(String months, String to) {
		String date = TemporalSql.date(to);
		return "(min(date(" + date + "," + months + "||' months'),date(" + date + ",'start of month',(" + months
				+ "+1)||' months','-1 days'))||" + TemporalSql.spaceAndTime(to) + ")";
	}

	private static String addDays(String days, String to) {
		return "(date(" + TemporalSql.date(to) + "," + days + "||' days')||" + TemporalSql.spaceAndTime(to) + ")";
	}

	private static String addSeconds(String seconds, String to) {
		return "(datetime(" + TemporalSql.wholeSeconds(to) + ",cast(" + seconds + " as bigint)||' seconds')||"
				+ TemporalSql.pointAndFraction(to) + ")";
	}

	private static String addNanos(String nanos, String to) {
		String sum = "(" + TemporalSql.nanos(to) + "+" + nanos + ")";
		String fraction = "((" + sum + "%" + NANOS_PER_SECOND + "+" + NANOS_PER_SECOND + ")%" + NANOS_PER_SECOND + ")";
		return "(datetime(" + TemporalSql.wholeSeconds(to) + ",((" + sum + "-" + fraction + ")/" + NANOS_PER_SECOND
				+ ")||' seconds')||printf('.%09d'," + fraction + ")||" + TemporalSql.zone(to) + ")";
	}

	/**
	 * Return the pattern for the difference between two temporal values, in complete
	 * units, except for seconds, which have a fraction.
	 * @param unit the unit of the result
	 * @param from the SQL for the first timestamp
	 * @param to the SQL for the second timestamp
	 * @return the pattern
	 */
	public static String difference(TemporalUnit unit, String from, String to) {
		return switch (unit) {
			case YEAR -> "(" + months(from, to) + "/12)";
			case QUARTER -> "(" + months(from, to) + "/3)";
			case MONTH -> months(from, to);
			case WEEK -> "(" + nanos(from, to) + "/604800000000000)";
			case DAY -> "(" + nanos(from, to) + "/86400000000000)";
			case HOUR -> "(" + nanos(from, to) + "/3600000000000)";
			case MINUTE -> "(" + nanos(from, to) + "/60000000000)";
			case SECOND -> "(" + nanos(from, to) + "/1e9)";
			case NANOSECOND, NATIVE -> nanos(from, to);
			default -> throw new UnsupportedOperationException("dqlite can't return a time difference in " + unit);
		};
	}

	private static String nanos(String from, String to) {
		return "((" + TemporalSql.epochSecond(to) + "-" + TemporalSql.epochSecond(from) + ")*" + NANOS_PER_SECOND + "+"
				+ TemporalSql.nanos(to) + "-" + TemporalSql.nanos(from) + ")";
	}

	private static String months(String from, String to) {
		String difference = "(12*(substr(" + to + ",1,4)-substr(" + from + ",1,4))+substr(" + to + ",6,2)-substr("
				+ from + ",6,2))";
		String dayFrom = "substr(" + from + ",9)";
		String dayTo = "substr(" + to + ",9)";
		return "(" + difference + "-(" + difference + ">0 and " + dayTo + "<" + dayFrom + ")+(" + difference + "<0 and "
				+ dayTo + ">" + dayFrom + "))";
	}

}
