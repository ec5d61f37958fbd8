package io.github.dqlite4j.jdbc.internal.definitions.clauses;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.functions.SystemValue;
import io.github.dqlite4j.jdbc.internal.schema.CatalogType;
import io.github.dqlite4j.jdbc.internal.syntax.DialectExpression;
import io.github.dqlite4j.jdbc.internal.syntax.Expression;
import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * An expression for the current time, such as {@code now()}, perhaps in UTC or moved by
 * an interval.
 * <p>
 * For a {@code TIMESTAMP} column, a trigger stores {@code now()} as
 * {@code strftime('%Y-%m-%d %H:%M:%f000000', 'now', 'localtime')}.
 *
 * @param reading what it tells
 * @param digits the digits after the seconds, or -1 for all
 * @param shift an interval such as {@code +7 days}, or an empty text
 */
public record CurrentTime(SystemValue reading, int digits, String shift) {

	private static final int MICROSECONDS = 6;

	private static final int MILLISECONDS = 3;

	private static final Set<String> UTC = Set.of("UTC", "GMT", "ETC/UTC", "Z");

	private static final Pattern INTERVAL = Pattern
		.compile("\\s*+(\\d{1,9})\\s*+(second|minute|hour|day|week|month|year)s?+\\s*+", Pattern.CASE_INSENSITIVE);

	/**
	 * Return the clock that an expression reads, or {@code null} if it is something else.
	 */
	public static @Nullable CurrentTime of(Expression written) {
		Expression expression = written.bare();
		if (expression instanceof DialectExpression.Typed typed) {
			return cast(typed);
		}
		if (expression instanceof DialectExpression.InZone zoned) {
			return in(zoned.time(), zoned.zone());
		}
		if (expression instanceof Expression.Binary sum && (sum.operator().equals("+") || sum.operator().equals("-"))) {
			CurrentTime clock = of(sum.left());
			String interval = interval(sum.right());
			return (clock != null && clock.shift.isEmpty() && interval != null)
					? new CurrentTime(clock.reading, clock.digits, sum.operator() + interval) : null;
		}
		Defaults.Use use = Defaults.Use.of(expression);
		if (use == null) {
			return null;
		}
		List<Expression> arguments = use.arguments();
		if (use.name().equals("TIMEZONE") && arguments.size() == 2) {
			return in(arguments.get(1), arguments.get(0));
		}
		SystemValue reading = use.value();
		String digit = arguments.isEmpty() ? "9" : arguments.get(0).place().text();
		if (reading == null || !reading.isClock() || arguments.size() > 1 || !digit.matches("\\d")) {
			return null;
		}
		return new CurrentTime(reading, (Integer.parseInt(digit) < MICROSECONDS) ? Integer.parseInt(digit) : -1, "");
	}

	/**
	 * Old dumps have {@code 'now'::text}. Only as a text is it read again for each row.
	 */
	private static @Nullable CurrentTime cast(DialectExpression.Typed typed) {
		if (typed.operand() instanceof Expression.Literal literal) {
			return (literal.value().equalsIgnoreCase("now") && Collations.isText(typed.type()))
					? new CurrentTime(SystemValue.INSTANT, -1, "") : null;
		}
		CurrentTime clock = of(typed.operand());
		return (clock != null) ? clock.as(CatalogType.named(typed.type().name())) : null;
	}

	private static @Nullable String interval(Expression written) {
		Expression expression = Defaults.withoutCasts(written);
		String text = (expression instanceof Expression.Literal literal) ? literal.value()
				: (expression instanceof DialectExpression.Interval interval && !interval.negative())
						? interval.amount().name() + " " + Objects.requireNonNullElse(interval.unit(), "") : "";
		Matcher parts = INTERVAL.matcher(text);
		if (!parts.matches()) {
			return null;
		}
		long amount = Long.parseLong(parts.group(1));
		String unit = parts.group(2).toLowerCase(Locale.ROOT);
		return unit.equals("week") ? (amount * 7) + " days" : amount + " " + unit + "s";
	}

	private static @Nullable CurrentTime in(Expression time, Expression zone) {
		CurrentTime clock = of(time);
		String name = Defaults.text(zone);
		return (clock != null && clock.reading == SystemValue.INSTANT && name != null
				&& UTC.contains(name.toUpperCase(Locale.ROOT)))
						? new CurrentTime(SystemValue.UTC, clock.digits, clock.shift) : null;
	}

	private @Nullable CurrentTime as(@Nullable CatalogType listed) {
		if (listed == null || !this.shift.isEmpty()
				|| this.reading != SystemValue.INSTANT && this.reading != SystemValue.LOCAL) {
			return null;
		}
		return switch (listed) {
			case TIMESTAMP -> new CurrentTime(SystemValue.LOCAL, this.digits, "");
			case TIMESTAMP_WITH_TIMEZONE -> new CurrentTime(SystemValue.INSTANT, this.digits, "");
			case DATE -> new CurrentTime(SystemValue.DATE, -1, "");
			case TIME -> new CurrentTime(SystemValue.TIME, this.digits, "");
			default -> null;
		};
	}

	/**
	 * Return the expression as PostgreSQL writes it.
	 */
	public String original() {
		String precision = (this.digits >= 0) ? "(" + this.digits + ")" : "";
		String instant = (this.digits >= 0) ? "current_timestamp" + precision : "now()";
		String time = switch (this.reading) {

			case LOCAL -> "localtimestamp" + precision;
			case UTC -> "(" + instant + " AT TIME ZONE 'UTC')";
			case DATE -> "CAST(localtimestamp AS date)";
			case TIME -> "localtime" + precision;
			default -> instant;
		};
		return this.shift.isEmpty() ? time
				: time + " " + this.shift.charAt(0) + " interval '" + this.shift.substring(1) + "'";
	}

	/**
	 * Return the time in the functions of SQLite, and in the form in which the driver
	 * stores it in a column. A local time is that of the process which runs SQLite.
	 */
	public String portable(@Nullable CatalogType column) {
		String seconds = (this.digits >= 0 && this.digits < MILLISECONDS) ? "%S.000000000" : "%f000000";
		String format = (column == CatalogType.DATE) ? "%Y-%m-%d"
				: (column == CatalogType.TIME || this.reading == SystemValue.TIME) ? "%H:%M:" + seconds
						: "%Y-%m-%d %H:%M:" + seconds;
		boolean instant = column == CatalogType.TIMESTAMP_WITH_TIMEZONE;
		List<String> modifiers = new ArrayList<>(List.of(instant ? format + "Z" : format, "now"));
		if (this.reading == SystemValue.DATE) {
			modifiers
				.addAll(instant ? List.of("localtime", "start of day", "utc") : List.of("localtime", "start of day"));
		}
		else if (!instant && this.reading != SystemValue.UTC) {
			modifiers.add("localtime");
		}
		if (!this.shift.isEmpty()) {
			modifiers.add(this.shift);
		}
		return modifiers.stream().map(Quoting::literal).collect(Collectors.joining(", ", "strftime(", ")"));
	}

}
