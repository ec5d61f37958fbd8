package io.github.dqlite4j.jdbc.internal.functions;

import java.math.BigDecimal;
import java.math.BigInteger;
import java.math.RoundingMode;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.StringJoiner;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * An interval in PostgreSQL's three parts, each as the SQL of an integer.
 *
 * @param months keep the day of the month, as far as it exists
 * @param days keep the local time
 * @param microseconds the time that passes
 * @param total its {@link #length()}, if that is quicker to calculate than from the parts
 */
public record Interval(String months, String days, String microseconds, @Nullable String total) {

	static final long SECOND = 1_000_000;

	static final long DAY = 86_400 * SECOND;

	private static final int DAYS_OF_A_MONTH = 30;

	private static final String NONE = "0";

	private static final Pattern TYPE = Pattern.compile("interval(\\s++day\\s++to\\s++second)?",
			Pattern.CASE_INSENSITIVE);

	private static final Pattern CONSTANT = Pattern.compile("-?\\d{1,18}");

	private static final Pattern PART = Pattern.compile(
			"\\s*+(?:([-+]?)(\\d{1,9}):(\\d\\d?)(?::(\\d\\d?(?:\\.\\d{1,9})?))?|([-+]?\\s?\\d{1,15}(?:\\.\\d{1,9})?)\\s*+([a-z]++)),?\\s*+");

	/**
	 * The number before a time of day, as in {@code 1 02:03:04}.
	 */
	private static final Pattern DAYS = Pattern.compile("^[-+]?\\d++(?=\\s++[-+]?\\d++:)");

	private static final Pattern SELECTED = Pattern
		.compile("(-?\\d{1,18}) mons (-?\\d{1,18}) days (-?\\d{1,18}) microseconds");

	private static final Pattern ISO = Pattern
		.compile("p(?=.)(\\d++y)?(?:(\\d++)m)?((?:\\d++[wd]){0,2})(?:t((?:[\\d.]++[hms]){1,3}))?");

	/**
	 * Create an interval of its parts.
	 */
	public Interval(String months, String days, String microseconds) {
		this(months, days, microseconds, null);
	}

	/**
	 * Return whether a type is {@code interval}, or has fields that cut nothing off.
	 */
	public static boolean isType(String declared) {
		return TYPE.matcher(declared).matches();
	}

	/**
	 * Read a text such as {@code 1 year 2 days 03:00}, {@code 5 minutes ago} or
	 * {@code P1D}.
	 * @return the interval, or {@code null} for any other text
	 */
	public static @Nullable Interval parse(String given) {
		String text = DAYS.matcher(given.strip().toLowerCase(Locale.ROOT)).replaceFirst("$0 days");
		if (text.equals(NONE)) {
			return new Interval(NONE, NONE, NONE);
		}
		Matcher iso = ISO.matcher(text);
		if (iso.matches()) {
			text = Objects.toString(iso.group(1), "") + ((iso.group(2) != null) ? iso.group(2) + "mon" : "")
					+ iso.group(3) + Objects.toString(iso.group(4), "");
		}
		boolean ago = text.endsWith(" ago");
		Matcher part = PART.matcher(text).region(0, text.length() - (ago ? "ago".length() : 0));
		Interval sum = new Interval(NONE, NONE, NONE);
		do {
			Interval next = !part.lookingAt() ? null : (part.group(2) != null) ? ofClock(part)
					: of(new BigDecimal(part.group(5).replaceAll("\\s", "")), part.group(6));
			if (next == null) {
				return null;
			}
			sum = sum.plus(next);
			part.region(part.end(), part.regionEnd());
		}
		while (part.regionStart() < part.regionEnd());
		return !sum.isConstant() ? null : ago ? sum.times("-1") : sum;
	}

	private static @Nullable Interval ofClock(Matcher part) {
		BigDecimal seconds = new BigDecimal(Objects.toString(part.group(4), NONE))
			.add(BigDecimal.valueOf(Long.parseLong(part.group(2)) * 3600 + Long.parseLong(part.group(3)) * 60));
		return of(part.group(1).equals("-") ? seconds.negate() : seconds, "second");
	}

	/**
	 * Return a number of a unit, or {@code null} if the unit is unknown.
	 */
	public static @Nullable Interval of(BigDecimal amount, String unit) {
		return switch (unit) {
			case "decade", "decades" -> of(amount.movePointRight(1), "year");
			case "year", "years", "yr", "yrs", "y" ->
				of(times(amount, 12).setScale(0, RoundingMode.HALF_EVEN), "month");
			case "quarter" -> of(times(amount, 3), "month");
			case "month", "months", "mon", "mons" -> {
				Interval rest = Objects
					.requireNonNull(of(times(amount.remainder(BigDecimal.ONE), DAYS_OF_A_MONTH), "day"));
				yield new Interval(amount.toBigInteger().toString(), rest.days, rest.microseconds);
			}
			case "week", "weeks", "w" -> of(times(amount, 7), "day");
			case "day", "days", "d" -> new Interval(NONE, amount.toBigInteger().toString(),
					ofTime(amount.remainder(BigDecimal.ONE), DAY).microseconds);
			case "hour", "hours", "hr", "hrs", "h" -> ofTime(amount, 3600 * SECOND);
			case "minute", "minutes", "min", "mins", "m" -> ofTime(amount, 60 * SECOND);
			case "second", "seconds", "sec", "secs", "s" -> ofTime(amount, SECOND);
			case "millisecond", "milliseconds", "ms" -> ofTime(amount, 1000);
			case "microsecond", "microseconds", "us" -> ofTime(amount, 1);
			default -> null;
		};
	}

	private static Interval ofTime(BigDecimal amount, long unit) {
		return new Interval(NONE, NONE, times(amount, unit).setScale(0, RoundingMode.HALF_EVEN).toPlainString());
	}

	private static BigDecimal times(BigDecimal amount, long factor) {
		return amount.multiply(BigDecimal.valueOf(factor));
	}

	/**
	 * Return the days and the time from one {@link CalendarSql time} to another.
	 */
	public static Interval between(String from, String to) {
		return ofLength("(" + CalendarSql.microseconds(to) + " - " + CalendarSql.microseconds(from) + ")");
	}

	/**
	 * Return the days and the time in a number of microseconds.
	 */
	public static Interval ofLength(String total) {
		return new Interval(NONE, "(" + total + " / " + DAY + ")", "(" + total + " % " + DAY + ")");
	}

	/**
	 * Like {@link #ofLength}, but keep the total. Stored SQL adds the parts up again.
	 */
	public static Interval ofTotal(String total) {
		Interval parts = ofLength(total);
		return new Interval(NONE, parts.days, parts.microseconds, total);
	}

	/**
	 * Return whether all parts are literals.
	 */
	public boolean isConstant() {
		return isConstant(this.months) && isConstant(this.days) && isConstant(this.microseconds);
	}

	static boolean isConstant(String part) {
		return CONSTANT.matcher(part).matches();
	}

	static boolean isNone(String part) {
		return part.equals(NONE);
	}

	/**
	 * Return whether it may have months.
	 */
	public boolean hasMonths() {
		return !isNone(this.months);
	}

	/**
	 * Return whether it may have months or days, which depend on the zone.
	 */
	public boolean hasDate() {
		return hasMonths() || !isNone(this.days);
	}

	/**
	 * Return whether it may have hours or less.
	 */
	public boolean hasTime() {
		return !isNone(this.microseconds);
	}

	/**
	 * Add another interval.
	 */
	public Interval plus(Interval other) {
		return new Interval(sum(this.months, other.months), sum(this.days, other.days),
				sum(this.microseconds, other.microseconds));
	}

	/**
	 * Multiply with an integer.
	 */
	public Interval times(String factor) {
		return new Interval(product(this.months, factor), product(this.days, factor),
				product(this.microseconds, factor));
	}

	/**
	 * Multiply an interval without months with any number. A part of a day becomes time.
	 */
	public Interval scaled(String factor) {
		String ofDays = rounded(product(this.days, Long.toString(DAY)), factor);
		Interval time = new Interval(NONE, NONE, rounded(this.microseconds, factor));
		return isNone(ofDays) ? time
				: time.plus(new Interval(NONE, "(" + ofDays + " / " + DAY + ")", "(" + ofDays + " % " + DAY + ")"));
	}

	private static String rounded(String part, String factor) {
		return isNone(part) ? NONE : "CAST(round(" + part + " * (" + factor + ")) AS INTEGER)";
	}

	private static String sum(String left, String right) {
		if (isConstant(left) && isConstant(right)) {
			return Long.toString(Long.parseLong(left) + Long.parseLong(right));
		}
		return isNone(left) ? right : isNone(right) ? left : "(" + left + " + " + right + ")";
	}

	static String product(String part, String factor) {
		if (isConstant(part) && isConstant(factor)) {
			return new BigInteger(part).multiply(new BigInteger(factor)).toString();
		}
		return isNone(part) ? NONE : "(" + part + " * (" + factor + "))";
	}

	/**
	 * Return the microseconds by which intervals are compared.
	 */
	public String length() {
		if (this.total != null) {
			return this.total;
		}
		return "(" + sum(
				product(sum(product(this.months, Integer.toString(DAYS_OF_A_MONTH)), this.days), Long.toString(DAY)),
				this.microseconds) + ")";
	}

	/**
	 * Return a field for {@code extract}, or {@code null} if it is unknown.
	 */
	public @Nullable String field(String name) {
		return switch (name) {
			// a year has 365.25 days here
			case "epoch" -> "((" + length() + " + " + this.months + " / 12 * " + DAY * 21 / 4 + ") / 1e6)";
			case "year" -> "(" + this.months + " / 12)";
			case "month" -> "(" + this.months + " % 12)";
			case "day" -> "(" + this.days + " + 0)";
			case "hour" -> "(" + this.microseconds + " / " + 3600 * SECOND + ")";
			case "minute" -> "(" + this.microseconds + " / " + 60 * SECOND + " % 60)";
			case "second" -> "(" + this.microseconds + " % " + 60 * SECOND + " / 1e6)";
			default -> null;
		};
	}

	/**
	 * Divide an interval without months by an integer. A part of a day becomes time.
	 */
	public Interval dividedBy(String count) {
		return new Interval(NONE, "(" + this.days + " / " + count + ")", "CAST(round((" + this.days + " % " + count
				+ " * " + DAY + " + " + this.microseconds + ") * 1.0 / " + count + ") AS INTEGER)");
	}

	/**
	 * Return the SQL of a text that calculates each part once, for {@link #shown}.
	 */
	public String text() {
		return "(%s) || ' mons ' || (%s) || ' days ' || (%s) || ' microseconds'".formatted(this.months, this.days,
				this.microseconds);
	}

	/**
	 * Return such a text as PostgreSQL writes it, like {@code -1 days +02:00:00.5}, and
	 * any other text as it is.
	 */
	public static String shown(String text) {
		Matcher parts = SELECTED.matcher(text);
		if (!parts.matches()) {
			return text;
		}
		long months = Long.parseLong(parts.group(1));
		long[] amounts = { months / 12, months % 12, Long.parseLong(parts.group(2)) };
		List<String> units = List.of(" year", " mon", " day");
		StringJoiner shown = new StringJoiner(" ");
		String plus = "";
		for (int i = 0; i < amounts.length; i++) {
			if (amounts[i] != 0) {
				shown.add(((amounts[i] > 0) ? plus : "") + amounts[i] + units.get(i) + ((amounts[i] != 1) ? "s" : ""));
				plus = (amounts[i] < 0) ? "+" : "";
			}
		}
		long time = Long.parseLong(parts.group(3));
		if (time != 0 || shown.length() == 0) {
			long seconds = Math.abs(time) / SECOND;
			shown.add(
					String
						.format(Locale.ROOT, "%s%02d:%02d:%02d.%06d", (time < 0) ? "-" : plus, seconds / 3600,
								seconds / 60 % 60, seconds % 60, Math.abs(time) % SECOND)
						.replaceFirst("\\.?0*$", ""));
		}
		return shown.toString();
	}

}
