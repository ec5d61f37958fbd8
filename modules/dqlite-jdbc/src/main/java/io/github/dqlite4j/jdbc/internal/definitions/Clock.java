package io.github.dqlite4j.jdbc.internal.definitions;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import io.github.dqlite4j.jdbc.metadata.CatalogType;
import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;
import org.jspecify.annotations.Nullable;

/**
 * An expression for the current time, such as {@code now()}, perhaps in UTC or moved by
 * an interval.
 *
 * @param reading what it tells
 * @param digits the digits after the seconds, or -1 for all
 * @param shift an interval such as {@code +7 days}, or an empty text
 */
record Clock(Reading reading, int digits, String shift) {

	private static final int MICROSECONDS = 6;

	private static final int MILLISECONDS = 3;

	private static final Set<String> UTC = Set.of("UTC", "GMT", "ETC/UTC", "Z");

	private static final Pattern INTERVAL = Pattern
		.compile("\\s*+(\\d{1,9})\\s*+(second|minute|hour|day|week|month|year)s?+\\s*+", Pattern.CASE_INSENSITIVE);

	/**
	 * Read an expression.
	 * @return the clock, or {@code null} if it is another expression
	 */
	static @Nullable Clock of(String expression) {
		SqlTokens tokens = new SqlTokens(expression);
		Clock clock = take(tokens, 0);
		return tokens.isAtEnd() ? clock : null;
	}

	private static @Nullable Clock take(SqlTokens tokens, int depth) {
		Clock clock = (depth < MICROSECONDS) ? takeOperand(tokens, depth) : null;
		for (ColumnType type : Casts.skip(tokens)) {
			clock = (clock != null) ? clock.as(type) : null;
		}
		if (clock != null && tokens.skip("AT", "TIME", "ZONE")) {
			int start = tokens.start();
			tokens.skipOne();
			Casts.skip(tokens);
			clock = clock.in(tokens.since(start));
		}
		boolean later = tokens.is('+');
		if (clock != null && clock.shift.isEmpty() && (tokens.skip('+') || tokens.skip('-'))) {
			String interval = takeInterval(tokens);
			return (interval != null) ? new Clock(clock.reading, clock.digits, (later ? "+" : "-") + interval) : null;
		}
		return clock;
	}

	private static @Nullable Clock takeOperand(SqlTokens tokens, int depth) {
		if (tokens.skip('(')) {
			Clock inner = take(tokens, depth + 1);
			return tokens.skip(')') ? inner : null;
		}
		if (tokens.text().equalsIgnoreCase("'now'")) {
			// only as a text is it read again for each row
			tokens.next();
			List<ColumnType> casts = Casts.skip(tokens);
			return (casts.isEmpty() || !casts.get(0).isText()) ? null : (casts.size() == 1)
					? new Clock(Reading.TEXT, -1, "") : new Clock(Reading.INSTANT, -1, "").as(casts.get(1));
		}
		if (tokens.type() != SqlToken.Type.WORD) {
			return null;
		}
		String name = tokens.takeQualifiedName().toUpperCase(Locale.ROOT);
		boolean called = tokens.is('(');
		List<String> arguments = tokens.takeItems();
		if (name.equals("TIMEZONE") && arguments.size() == 2) {
			SqlTokens inner = new SqlTokens(arguments.get(1));
			Clock clock = take(inner, depth + 1);
			return (clock != null && inner.isAtEnd()) ? clock.in(arguments.get(0)) : null;
		}
		Reading reading = Reading.named(name, called);
		if (reading == null || arguments.size() > 1 || !arguments.stream().allMatch((each) -> each.matches("\\d"))) {
			return null;
		}
		int digits = arguments.isEmpty() ? -1 : Integer.parseInt(arguments.get(0));
		return new Clock(reading, (digits < MICROSECONDS) ? digits : -1, "");
	}

	private static @Nullable String takeInterval(SqlTokens tokens) {
		boolean keyword = tokens.skip("INTERVAL");
		String text = (tokens.type() == SqlToken.Type.LITERAL) ? new SqlTokens(tokens.text()).takeName()
				: tokens.text();
		tokens.next();
		if (keyword && tokens.type() == SqlToken.Type.WORD) {
			text += " " + tokens.takeName();
		}
		Casts.skip(tokens);
		Matcher interval = INTERVAL.matcher(text);
		if (!interval.matches()) {
			return null;
		}
		long amount = Long.parseLong(interval.group(1));
		String unit = interval.group(2).toLowerCase(Locale.ROOT);
		return unit.equals("week") ? (amount * 7) + " days" : amount + " " + unit + "s";
	}

	private @Nullable Clock in(String zone) {
		String name = Casts.text(zone);
		return (this.reading == Reading.INSTANT && name != null && UTC.contains(name.toUpperCase(Locale.ROOT)))
				? new Clock(Reading.UTC, this.digits, this.shift) : null;
	}

	private @Nullable Clock as(ColumnType type) {
		CatalogType listed = type.listed();
		boolean now = this.reading == Reading.INSTANT || this.reading == Reading.TEXT;
		if (listed == null || !this.shift.isEmpty() || !now && this.reading != Reading.LOCAL) {
			return null;
		}
		return switch (listed) {
			case TIMESTAMP -> new Clock(Reading.LOCAL, this.digits, "");
			case TIMESTAMP_WITH_TIMEZONE -> new Clock(Reading.INSTANT, this.digits, "");
			case DATE -> new Clock(Reading.DATE, -1, "");
			case TIME -> new Clock(Reading.TIME, this.digits, "");
			default -> null;
		};
	}

	/**
	 * Return the expression as PostgreSQL writes it.
	 */
	String original() {
		String precision = (this.digits >= 0) ? "(" + this.digits + ")" : "";
		String instant = (this.digits >= 0) ? "current_timestamp" + precision : "now()";
		String time = switch (this.reading) {
			case INSTANT, TEXT -> instant;
			case LOCAL -> "localtimestamp" + precision;
			case UTC -> "(" + instant + " AT TIME ZONE 'UTC')";
			case DATE -> "CAST(localtimestamp AS date)";
			case TIME -> "localtime" + precision;
		};
		return this.shift.isEmpty() ? time
				: time + " " + this.shift.charAt(0) + " interval '" + this.shift.substring(1) + "'";
	}

	/**
	 * Return the time in the functions of SQLite, and in the form in which the driver
	 * stores it in a column. A local time is that of the process which runs SQLite.
	 */
	String portable(@Nullable CatalogType column) {
		String seconds = (this.digits >= 0 && this.digits < MILLISECONDS) ? "%S.000000000" : "%f000000";
		String format = (column == CatalogType.DATE) ? "%Y-%m-%d"
				: (column == CatalogType.TIME || this.reading == Reading.TIME) ? "%H:%M:" + seconds
						: "%Y-%m-%d %H:%M:" + seconds;
		boolean instant = column == CatalogType.TIMESTAMP_WITH_TIMEZONE;
		List<String> modifiers = new ArrayList<>(List.of(instant ? format + "Z" : format, "now"));
		if (this.reading == Reading.DATE) {
			modifiers
				.addAll(instant ? List.of("localtime", "start of day", "utc") : List.of("localtime", "start of day"));
		}
		else if (!instant && this.reading != Reading.UTC) {
			modifiers.add("localtime");
		}
		if (!this.shift.isEmpty()) {
			modifiers.add(this.shift);
		}
		return modifiers.stream().map(Quoting::literal).collect(Collectors.joining(", ", "strftime(", ")"));
	}

	/**
	 * What a clock tells. {@code TEXT} is {@code 'now'::text}, which old dumps cast to a
	 * time.
	 */
	enum Reading {

		INSTANT, LOCAL, UTC, DATE, TIME, TEXT;

		static @Nullable Reading named(String name, boolean called) {
			return switch (name) {
				case "CURRENT_TIMESTAMP", "SYSDATE", "SYSTIMESTAMP" -> INSTANT;
				case "NOW", "TRANSACTION_TIMESTAMP", "STATEMENT_TIMESTAMP", "CLOCK_TIMESTAMP", "GETDATE" ->
					called ? INSTANT : null;
				case "LOCALTIMESTAMP" -> LOCAL;
				case "UTC_TIMESTAMP" -> UTC;
				case "CURRENT_DATE" -> DATE;
				case "CURDATE" -> called ? DATE : null;
				case "CURRENT_TIME", "LOCALTIME" -> TIME;
				case "CURTIME" -> called ? TIME : null;
				default -> null;
			};
		}

	}

}
