package io.github.dqlite4j.jdbc.internal.translation.time;

import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.SqlType.Kind;
import io.github.dqlite4j.jdbc.internal.translation.model.Context;
import io.github.dqlite4j.jdbc.internal.translation.model.Shortcuts;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.text.Quoting;

/**
 * The {@link Shortcuts} for times. Each method takes the general SQL, and returns it as
 * it is where there is no shortcut.
 */
public final class TimeShortcuts {

	private TimeShortcuts() {
	}

	/**
	 * Shorten {@code extract}. Its seconds have a fraction, and its epoch is one call
	 * already.
	 */
	public static String field(Context context, Value time, String field, String general) {
		return (field.equals("second") || field.equals("epoch")) ? general
				: shortened(context, time, time.is(Kind.INSTANT), "field", List.of(field), general);
	}

	/**
	 * Shorten {@code to_char}.
	 */
	public static String format(Context context, Value time, String pattern, String general) {
		return shortened(context, time, time.is(Kind.INSTANT), "format", List.of(pattern), general);
	}

	/**
	 * Shorten {@code date_trunc}.
	 */
	public static String truncated(Context context, Value time, String unit, String general) {
		return shortened(context, time, !time.is(Kind.TIMESTAMP), "truncate",
				List.of(unit, time.kind().name().toLowerCase(Locale.ROOT)), general);
	}

	/**
	 * Shorten the cast of an instant to a date. Any other time needs one call anyway.
	 */
	public static String date(Context context, Value time, String general) {
		return time.is(Kind.INSTANT) ? shortened(context, time, true, "date", List.of(), general) : general;
	}

	/**
	 * Shorten the difference of two dates, of which one may be a constant.
	 */
	public static String days(Context context, Value later, Value earlier, String general) {
		List<Value> dates = List.of(later, earlier);
		boolean applies = dates.stream().anyMatch((date) -> Shortcuts.apply(context, date, general))
				&& dates.stream().allMatch((date) -> date.is(Kind.DATE) && Shortcuts.mayRepeat(date));
		return applies ? Shortcuts.before("days", List.of(later.sql(), earlier.sql()), general) : general;
	}

	/**
	 * Shorten a test that tells the stored form of an instant from that of a local time.
	 * @param ofInstant its answer for the first
	 */
	public static String zoneTest(Context context, Value column, boolean ofInstant, String general) {
		if (!Shortcuts.apply(context, column, general)) {
			return general;
		}
		List<String> arguments = List.of(column.sql());
		return ofInstant ? Shortcuts.before("has_zone", arguments, general)
				: "NOT " + Shortcuts.before("has_zone", arguments, "NOT " + general);
	}

	private static String shortened(Context context, Value time, boolean needsZone, String name, List<String> options,
			String general) {
		if (!TimeSql.isPlain(time) || !Shortcuts.apply(context, time, general)) {
			return general;
		}
		String zone = (needsZone && !context.slots().isInUtc()) ? context.slots().zoneRules() : "NULL";
		List<String> arguments = Stream.concat(Stream.of(time.sql(), zone), options.stream().map(Quoting::literal))
			.toList();
		return Shortcuts.before(name, arguments, general);
	}

}
