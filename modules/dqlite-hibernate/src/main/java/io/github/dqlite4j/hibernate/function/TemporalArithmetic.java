package io.github.dqlite4j.hibernate.function;

import java.util.Locale;

import jakarta.persistence.TemporalType;
import org.hibernate.query.common.TemporalUnit;

/**
 * {@code timestampadd} and {@code timestampdiff} as SQL patterns. The driver adds minutes
 * and larger units. Seconds and differences are calculated on {@linkplain TemporalSql ISO
 * text}, because its intervals end at microseconds, and HQL has nanoseconds.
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
	 * @param whole whether the amount is known to be an integer
	 * @return a pattern with the amount as {@code ?2} and the temporal value as
	 * {@code ?3}
	 */
	public static String add(TemporalUnit unit, TemporalType type, boolean whole) {
		String to = TemporalSql.asTimestamp("?3", type);
		String sum = hasNanos(unit) ? addNanos(nanos(unit), to)
				: TemporalSql.inZoneOf(addUnits(unit, whole, TemporalSql.withoutZ(to)), to);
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
	static String addToInstant(TemporalUnit unit, String instant, boolean whole) {
		// other engines can't complete a short spelling that ends with Z
		String to = TemporalSql.utc("rtrim(" + instant + ",'Z')");
		return TemporalSql.withZ(hasNanos(unit) ? addNanos(nanos(unit), to) : addUnits(unit, whole, to));
	}

	private static String addUnits(TemporalUnit unit, boolean whole, String to) {
		return switch (unit) {
			case YEAR -> addMonths("((?2)*12)", whole, to);
			case QUARTER -> addMonths("((?2)*3)", whole, to);
			case MONTH -> addMonths("(?2)", whole, to);
			case WEEK -> timestampadd("day", "((?2)*7)", to);
			case DAY, HOUR, MINUTE -> timestampadd(unit.name().toLowerCase(Locale.ROOT), "(?2)", to);
			default -> throw new UnsupportedOperationException("dqlite can't add " + unit + " to a date or time");
		};
	}

	/**
	 * The driver only adds whole months. As in PostgreSQL, the rest counts with 30 days.
	 */
	private static String addMonths(String months, boolean whole, String to) {
		String count = whole ? months : "trunc(" + months + ")";
		String sum = timestampadd("month", "cast(" + count + " as bigint)", to);
		return whole ? sum : timestampadd("day", "((" + months + "-" + count + ")*30)", sum);
	}

	private static String timestampadd(String unit, String amount, String to) {
		return "timestampadd('" + unit + "'," + amount + "," + to + ")";
	}

	private static boolean hasNanos(TemporalUnit unit) {
		return unit == TemporalUnit.SECOND || unit == TemporalUnit.NANOSECOND || unit == TemporalUnit.NATIVE;
	}

	private static String nanos(TemporalUnit unit) {
		return (unit != TemporalUnit.SECOND) ? "cast(?2 as bigint)" : "(cast(?2 as bigint)*" + NANOS_PER_SECOND
				+ "+cast(round((?2-cast(?2 as bigint))*" + NANOS_PER_SECOND + ") as bigint))";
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
