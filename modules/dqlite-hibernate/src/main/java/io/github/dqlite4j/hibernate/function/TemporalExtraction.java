package io.github.dqlite4j.hibernate.function;

import java.util.Locale;

import org.hibernate.query.common.TemporalUnit;

/**
 * {@code extract} as SQL patterns, whose results are integers except for seconds. Days of
 * the week are numbered from Sunday, which is 1. Week numbers follow ISO 8601.
 */
public final class TemporalExtraction {

	private TemporalExtraction() {
	}

	/**
	 * Return the pattern for a field.
	 * @param unit the field
	 * @param sql the SQL for a date, timestamp or instant
	 * @return the pattern
	 */
	public static String pattern(TemporalUnit unit, String sql) {
		return switch (unit) {
			case YEAR, QUARTER, MONTH, WEEK, DAY, HOUR, MINUTE -> field(unit.name().toLowerCase(Locale.ROOT), sql);
			case DAY_OF_MONTH -> field("day", sql);
			case DAY_OF_WEEK -> "(" + field("dow", sql) + "+1)";
			case DAY_OF_YEAR -> field("doy", sql);
			// date_part ends at microseconds
			case SECOND -> seconds(TemporalSql.withoutZone(sql) + "||' 00:00:00'");
			// with its fraction, the epoch of a late year has too many digits for a
			// double
			case EPOCH ->
				"cast(date_part('epoch'," + TemporalSql.timestamp(TemporalSql.wholeSeconds(sql)) + ") as bigint)";
			case TIMEZONE_HOUR -> "(" + offset(sql) + "/100)";
			case TIMEZONE_MINUTE -> "(" + offset(sql) + "%100)";
			default -> throw new UnsupportedOperationException("dqlite can't extract " + unit + " from a date or time");
		};
	}

	private static String field(String name, String sql) {
		return "cast(date_part('" + name + "'," + sql + ") as integer)";
	}

	private static String seconds(String text) {
		// unlike a cast, the addition ignores what follows the digits
		return "cast(substr(" + text + ",instr(" + text + ",':')+4)+0 as double precision)";
	}

	private static String offset(String sql) {
		return "cast(to_char(" + sql + ",'TZHTZM') as integer)";
	}

}
