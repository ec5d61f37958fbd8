package io.github.dqlite4j.jdbc.internal.translation.time;

import io.github.dqlite4j.jdbc.internal.functions.CalendarSql;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.translation.backend.TimeForm;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.model.Value.Form;

/**
 * Brings times into the form that {@link CalendarSql} calculates with, and back.
 */
public final class CalendarTimes {

	private CalendarTimes() {
	}

	/**
	 * Return the local time of a value.
	 */
	public static String wall(Context context, Value time) {
		if (time.is(Kind.TIME)) {
			return "('2000-01-01 ' || " + spelled(context, time.sql(), TimeForm.TIME) + ")";
		}
		return spelled(context, TimeSql.local(context, ClockSql.precise(context, time)), TimeForm.LOCAL);
	}

	/**
	 * Like {@link #wall}, in UTC.
	 */
	public static String utc(Context context, Value time) {
		return spelled(context, TimeSql.utc(context, time.is(Kind.MOMENT) ? time.derived(time.sql()) : time),
				TimeForm.UTC);
	}

	private static String spelled(Context context, String sql, TimeForm form) {
		if (sql.equals(ClockSql.now(context))) {
			return ClockSql.withoutZone(sql);
		}
		return context.hasFunctions()
				? "dqlite_convert(" + sql + ", '" + form.conversion() + "', -1, 'the calculation with times')"
				: TimeSql.spelled(context, "(" + sql + ")", form);
	}

	/**
	 * Return the instant of a local time.
	 * @param origin the value that the time was calculated from
	 */
	public static Value instant(Context context, String wall, Value origin) {
		String utc = origin.is(Form.SPELLED) ? wall : TimeSql.utc(context, Value.of(wall, Kind.TIMESTAMP));
		boolean local = !context.hasFunctions() && !context.isStored() && origin.sql().equals(ClockSql.now(context))
				&& !context.slots().isInUtc();
		return local ? Value.of(wall, Kind.TIMESTAMP)
				: Value.of(utc.equals(wall) ? "(" + wall + " || 'Z')" : utc, Kind.INSTANT);
	}

}
