package io.github.dqlite4j.hibernate.function;

import org.hibernate.query.common.TemporalUnit;

/**
 * {@code extract} as SQL patterns for {@linkplain TemporalSql ISO text}. Days of the week
 * are numbered from Sunday, which is 1. Week numbers follow ISO 8601.
 */
public final class TemporalExtraction {

	private TemporalExtraction() {
	}

	/**
	 * Return the pattern for a field.
	 * @param unit the field
	 * @param sql the SQL for the temporal value
	 * @return the pattern
	 */
	public static String pattern(TemporalUnit unit, String sql) {
		return switch (unit) {
			case YEAR -> integer("%Y", sql);
			case MONTH -> integer("%m", sql);
			case DAY, DAY_OF_MONTH -> integer("%d", sql);
			case HOUR -> integer("%H", sql);
			case MINUTE -> integer("%M", sql);
			// strftime('%f') rounds to milliseconds,
			// so use the text after the second colon
			case SECOND -> "cast(substr(" + sql + ",instr(" + sql + ",':')+4) as real)";
			case QUARTER -> "((" + integer("%m", sql) + "+2)/3)";
			case WEEK -> "((strftime('%j',date(" + TemporalSql.date(sql) + ",'-3 days','weekday 4'))-1)/7+1)";
			case DAY_OF_WEEK -> "(" + integer("%w", sql) + "+1)";
			case DAY_OF_YEAR -> integer("%j", sql);
			case EPOCH -> TemporalSql.epochSecond(sql);
			// values with a time zone are stored in UTC
			case TIMEZONE_HOUR, TIMEZONE_MINUTE -> "0";
			default -> throw new UnsupportedOperationException("dqlite can't extract " + unit + " from a date or time");
		};
	}

	private static String integer(String format, String sql) {
		return "cast(strftime('" + format + "'," + TemporalSql.wholeSeconds(sql) + ") as integer)";
	}

}
