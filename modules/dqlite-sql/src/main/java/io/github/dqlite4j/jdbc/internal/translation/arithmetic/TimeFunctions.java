package io.github.dqlite4j.jdbc.internal.translation.arithmetic;

import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.functions.CalendarSql;
import io.github.dqlite4j.jdbc.internal.functions.Interval;
import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.translation.time.CalendarTimes;
import io.github.dqlite4j.jdbc.internal.translation.time.TimeSql;
import org.jspecify.annotations.Nullable;

/**
 * Calculates with times by functions of the engine that read each text once, where
 * SQLite's own need several calls for each row.
 * <p>
 * {@code made + interval '2 days'} becomes
 * {@code dqlite_add_interval(made, 'timestamp', 0, 2, 0, NULL)}.
 */
public final class TimeFunctions {

	private TimeFunctions() {
	}

	/**
	 * Add an interval, or return {@code null} if that is left to SQLite's functions.
	 */
	static @Nullable Value add(Context context, Value time, Interval interval) {
		if (!context.backend().convertsTimes() || !TimeSql.isPlain(time)
				|| !interval.hasDate() && !interval.hasTime()) {
			return null;
		}
		boolean instant = time.is(Kind.INSTANT);
		// Hibernate keeps instants in columns without a zone too
		String type = instant ? "instant" : (time.is(Kind.TIMESTAMP) && time.column() != null) ? "timestamp" : "wall";
		String zone = (instant && interval.hasDate() && !context.slots().isInUtc()) ? context.slots().zoneRules()
				: "NULL";
		return Value.of("dqlite_add_interval(%s, '%s', %s, %s, %s, %s)".formatted(time.sql(), type, interval.months(),
				interval.days(), interval.microseconds(), zone), instant ? Kind.INSTANT : Kind.TIMESTAMP);
	}

	/**
	 * Return the interval from one time to another.
	 * @param instants whether they are taken in UTC, or else as local times
	 */
	static Interval between(Context context, Value from, Value to, boolean instants) {
		if (!context.backend().convertsTimes()) {
			return Interval.between(spelled(context, from, instants), spelled(context, to, instants));
		}
		return Interval
			.ofTotal("(" + microseconds(context, to, instants) + " - " + microseconds(context, from, instants) + ")");
	}

	/**
	 * Return the seconds of a time since 1970.
	 */
	public static String epoch(Context context, Value time) {
		boolean instant = time.is(Kind.INSTANT);
		return (context.backend().convertsTimes() && TimeSql.isPlain(time))
				? "(" + microseconds(context, time, instant) + " / 1e6)"
				: Objects.requireNonNull(CalendarSql.field(spelled(context, time, instant), "epoch"));
	}

	private static String microseconds(Context context, Value time, boolean instants) {
		String sql = (TimeSql.isPlain(time) && time.is(Kind.INSTANT) == instants) ? time.sql()
				: spelled(context, time, instants);
		return "dqlite_microseconds(" + sql + (instants ? ", 'instant')" : ", 'wall')");
	}

	private static String spelled(Context context, Value time, boolean instants) {
		return instants ? CalendarTimes.utc(context, time) : CalendarTimes.wall(context, time);
	}

}
