package io.github.dqlite4j.jdbc.internal.functions;

import java.time.DayOfWeek;
import java.time.Month;
import java.util.Locale;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Calculates with times in the form {@code 2026-11-21 14:30:00.000000000}. SQLite's
 * functions would round them to milliseconds, so they only get the whole seconds.
 */
public final class CalendarSql {

	private static final String MIDNIGHT = " 00:00:00.000000000";

	private CalendarSql() {
	}

	static String part(String time, int start, int length) {
		return "substr(" + time + ", " + start + ", " + length + ")";
	}

	private static String date(String time) {
		return part(time, 1, 10);
	}

	private static String modifier(String amount, String unit) {
		return Interval.isConstant(amount) ? "'" + amount + " " + unit + "'" : amount + " || ' " + unit + "'";
	}

	/**
	 * Add the months and days of an interval.
	 */
	public static String plusDate(String time, Interval interval) {
		String date = date(time);
		if (interval.hasMonths()) {
			// SQLite goes on from February 28 to March 3
			String months = modifier(interval.months(), "months");
			date = "min(date(" + date + ", " + months + "), date(" + date + ", 'start of month', " + months
					+ ", '1 months', '-1 days'))";
		}
		if (!Interval.isNone(interval.days())) {
			date = "date(" + date + ", " + modifier(interval.days(), "days") + ")";
		}
		return interval.hasDate() ? "(" + date + " || " + part(time, 11, 19) + ")" : time;
	}

	/**
	 * Add the microseconds of an interval.
	 */
	public static String plusTime(String time, Interval interval) {
		String amount = interval.microseconds();
		if (Interval.isNone(amount)) {
			return time;
		}
		if (Interval.isConstant(amount) && Long.parseLong(amount) % Interval.SECOND == 0) {
			String seconds = Long.toString(Long.parseLong(amount) / Interval.SECOND);
			return "(datetime(" + part(time, 1, 19) + ", " + modifier(seconds, "seconds") + ") || " + part(time, 20, 10)
					+ ")";
		}
		// a second is borrowed, so that the fraction is never negative
		String fraction = "(" + part(time, 21, 9) + " + " + amount + " % 1000000 * 1000 + 1000000000)";
		return "(datetime(" + part(time, 1, 19) + ", "
				+ modifier("(" + amount + " / 1000000 + " + fraction + " / 1000000000 - 1)", "seconds")
				+ ") || printf('.%09d', " + fraction + " % 1000000000))";
	}

	/**
	 * Return the whole months from one time to another, and the days and the time that
	 * remain. An incomplete month has as many days as that of the earlier time.
	 */
	public static Interval age(String from, String to) {
		String months = "(%2$s - %1$s) * 12 + %4$s - %3$s".formatted(part(from, 1, 4), part(to, 1, 4), part(from, 6, 2),
				part(to, 6, 2));
		String borrowed = "CASE WHEN %s >= %s THEN -(%3$s < %4$s) ELSE %3$s > %4$s END".formatted(to, from,
				part(to, 9, 21), part(from, 9, 21));
		String days = "strftime('%d', " + date("min(" + from + ", " + to + ")")
				+ ", 'start of month', '1 months', '-1 days')";
		Interval rest = Interval.ofLength("(" + sinceStartOfMonth(to) + " - " + sinceStartOfMonth(from) + " - "
				+ borrowed + " * " + days + " * " + Interval.DAY + ")");
		return new Interval("(" + months + " + " + borrowed + ")", rest.days(), rest.microseconds());
	}

	private static String sinceStartOfMonth(String time) {
		return microseconds("'1970-01' || " + part(time, 8, 22));
	}

	/**
	 * Return the microseconds since 1970.
	 */
	static String microseconds(String time) {
		return "(strftime('%s', " + part(time, 1, 19) + ") * 1000000 + " + part(time, 21, 6) + ")";
	}

	/**
	 * Return the time of a number of seconds since 1970.
	 */
	public static String ofEpoch(String seconds) {
		return plusTime("'1970-01-01" + MIDNIGHT + "'",
				new Interval("0", "0", "CAST(round((" + seconds + ") * 1000000) AS INTEGER)"));
	}

	/**
	 * Return the beginning of the unit that has a time, or {@code null} for an unknown
	 * unit.
	 */
	public static @Nullable String truncated(String time, String unit) {
		return switch (unit) {
			case "year" -> kept(time, 4);
			case "quarter" -> "(" + part(time, 1, 5) + " || printf('%02d', (" + part(time, 6, 2)
					+ " - 1) / 3 * 3 + 1) || '-01" + MIDNIGHT + "')";
			case "month" -> kept(time, 7);
			case "week" -> "(date(" + date(time) + ", '-6 days', 'weekday 1') || '" + MIDNIGHT + "')";
			case "day" -> kept(time, 10);
			case "hour" -> kept(time, 13);
			case "minute" -> kept(time, 16);
			case "second" -> kept(time, 19);
			case "millisecond" -> kept(time, 23);
			case "microsecond" -> kept(time, 26);
			default -> null;
		};
	}

	private static String kept(String time, int length) {
		return "(" + part(time, 1, length) + " || '" + ("0000-01-01" + MIDNIGHT).substring(length) + "')";
	}

	/**
	 * Return a field for {@code extract}, or {@code null} if it is unknown.
	 */
	public static @Nullable String field(String time, String name) {
		String thursday = "date(" + date(time) + ", '-3 days', 'weekday 4')";
		return switch (name) {
			case "year" -> number(part(time, 1, 4));
			case "quarter" -> "((" + part(time, 6, 2) + " + 2) / 3)";
			case "month" -> number(part(time, 6, 2));
			case "day" -> number(part(time, 9, 2));
			case "hour" -> number(part(time, 12, 2));
			case "minute" -> number(part(time, 15, 2));
			case "second" -> "CAST(" + part(time, 18, 9) + " AS REAL)";
			case "dow" -> number("strftime('%w', " + date(time) + ")");
			case "isodow" -> "((strftime('%w', " + date(time) + ") + 6) % 7 + 1)";
			case "doy" -> number("strftime('%j', " + date(time) + ")");
			case "week" -> "((strftime('%j', " + thursday + ") + 6) / 7)";
			case "isoyear" -> number(part(thursday, 1, 4));
			case "epoch" -> "(" + microseconds(time) + " / 1e6)";
			default -> null;
		};
	}

	static String number(String text) {
		return "CAST(" + text + " AS INTEGER)";
	}

	/**
	 * Return the English name of the month or weekday.
	 * @param pattern {@code Month}, {@code Mon}, {@code Day} or {@code Dy}, whose case
	 * the name takes
	 * @param padded whether a full name is filled up to the length of the longest
	 */
	static String name(String time, String pattern, boolean padded) {
		String upper = pattern.toUpperCase(Locale.ROOT);
		boolean month = upper.startsWith("M");
		String shape = (upper.equals("MON") || upper.equals("DY")) ? "%.3s" : padded ? "%-9s" : "%s";
		StringBuilder sql = new StringBuilder("(CASE " + field(time, month ? "month" : "isodow"));
		for (Enum<?> each : month ? Month.values() : DayOfWeek.values()) {
			String name = shape.formatted(each.name());
			int capitals = pattern.equals(upper) ? name.length() : Character.isUpperCase(pattern.charAt(0)) ? 1 : 0;
			sql.append(" WHEN " + (each.ordinal() + 1) + " THEN "
					+ Quoting.literal(name.substring(0, capitals) + name.substring(capitals).toLowerCase(Locale.ROOT)));
		}
		return sql.append(" END)").toString();
	}

}
