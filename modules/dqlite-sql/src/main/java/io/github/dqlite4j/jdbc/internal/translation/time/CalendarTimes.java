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
			return "('2000-01-01 ' || " + context.backend().checkedTime(time.sql(), TimeForm.TIME) + ")";
		}
		Value precise = ClockSql.precise(context, time);
		return spelled(context, precise.withSql(TimeSql.local(context, precise)), TimeForm.LOCAL);
	}

	/**
	 * Like {@link #wall}, in UTC.
	 */
	public static String utc(Context context, Value time) {
		Value precise = time.is(Kind.MOMENT) ? time.derived(time.sql()) : ClockSql.precise(context, time);
		return spelled(context, precise.withSql(TimeSql.utc(context, precise)), TimeForm.UTC);
	}

	private static String spelled(Context context, Value time, TimeForm form) {
		return time.isClock() ? ClockSql.withoutZone(time.sql()) : context.backend().checkedTime(time.sql(), form);
	}

	/**
	 * Return the instant of a local time.
	 * @param origin the value that the time was calculated from
	 */
	public static Value instant(Context context, String wall, Value origin) {
		String utc = origin.is(Form.SPELLED) ? wall : TimeSql.utc(context, Value.of(wall, Kind.TIMESTAMP));
		boolean local = origin.isClock() && !context.backend().convertsTimes() && !context.isStored()
				&& !context.slots().isInUtc();
		return local ? Value.of(wall, Kind.TIMESTAMP)
				: Value.of(utc.equals(wall) ? "(" + wall + " || 'Z')" : utc, Kind.INSTANT);
	}

}
