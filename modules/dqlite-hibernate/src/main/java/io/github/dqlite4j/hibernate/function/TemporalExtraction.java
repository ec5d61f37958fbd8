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
	 * @return a pattern with the temporal value as {@code ?2}
	 */
	public static String pattern(TemporalUnit unit) {
		return switch (unit) {
			case YEAR -> integer("%Y");
			case MONTH -> integer("%m");
			case DAY, DAY_OF_MONTH -> integer("%d");
			case HOUR -> integer("%H");
			case MINUTE -> integer("%M");
			// strftime('%f') rounds to milliseconds,
			// so use the text after the second colon
			case SECOND -> "cast(substr(?2,instr(?2,':')+4) as real)";
			case QUARTER -> "((" + integer("%m") + "+2)/3)";
			case WEEK -> "((strftime('%j',date(" + TemporalSql.date("?2") + ",'-3 days','weekday 4'))-1)/7+1)";
			case DAY_OF_WEEK -> "(" + integer("%w") + "+1)";
			case DAY_OF_YEAR -> integer("%j");
			case EPOCH -> TemporalSql.epochSecond("?2");
			// values with a time zone are stored in UTC
			case TIMEZONE_HOUR, TIMEZONE_MINUTE -> "0";
			default -> throw new UnsupportedOperationException("dqlite can't extract " + unit + " from a date or time");
		};
	}

	private static String integer(String format) {
		return "cast(strftime('" + format + "'," + TemporalSql.wholeSeconds("?2") + ") as integer)";
	}

}
