package io.github.dqlite4j.jdbc.internal.translation.time;

import java.time.DateTimeException;
import java.time.LocalDate;
import java.time.LocalDateTime;
import java.time.Month;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.jdbc.internal.schema.TimeValue;
import io.github.dqlite4j.jdbc.internal.translation.model.SqlLiterals;
import io.github.dqlite4j.jdbc.internal.translation.model.Value;
import io.github.dqlite4j.jdbc.internal.values.Zones;
import org.jspecify.annotations.Nullable;

/**
 * Reads the spellings of dates and times that PostgreSQL accepts in a literal. The month
 * comes first, unless the year does or the month has a name.
 * <p>
 * {@code DATE 'March 9, 2024'} becomes {@code '2024-03-09'}.
 */
public final class TimeLiterals {

	private static final String TIME = "(?<hour>\\d\\d?):(?<minute>\\d\\d?)(?::(?<second>\\d\\d?)(?<fraction>\\.\\d{1,9})?)? ?(?<half>[AP]M)? ?(?<zone>Z|UTC|GMT|[-+]\\d\\d?(?::?\\d\\d)?|[A-Z]++/[A-Z_/]++)?";

	private static final Pattern TIME_ALONE = Pattern.compile(TIME, Pattern.CASE_INSENSITIVE);

	private static final List<Pattern> DATES = Stream
		.of("(?<year>\\d{4})([-./])(?<month>\\d\\d?|[A-Z]{3,9})\\2(?<day>\\d\\d?)",
				"(?<year>\\d{4})(?<month>\\d\\d)(?<day>\\d\\d)",
				"(?<month>\\d\\d?)([-./])(?<day>\\d\\d?)\\2(?<year>\\d{4})",
				"(?<month>[A-Z]{3,9})[- ](?<day>\\d\\d?),?[- ](?<year>\\d{4})",
				"(?<day>\\d\\d?)[-/ ](?<month>[A-Z]{3,9}),?[-/ ](?<year>\\d{4})")
		.map((date) -> Pattern.compile(date + "(?:[ T]" + TIME + ")?", Pattern.CASE_INSENSITIVE))
		.toList();

	private TimeLiterals() {
	}

	/**
	 * Return a literal in the spelling of ISO 8601 if it is a time, and any other value
	 * as it is.
	 */
	public static Value standard(Value value) {
		String text = value.text();
		if (text == null || isReadable(text)) {
			return value;
		}
		try {
			String standard = standard(text.strip().replaceAll("\\s++", " "));
			return isReadable(standard) ? SqlLiterals.text(standard) : value;
		}
		catch (DateTimeException ex) {
			return value;
		}
	}

	public static boolean isReadable(String text) {
		return TimeValue.parse(new TimeValue(text).value()) != null;
	}

	private static String standard(String text) {
		if (text.equalsIgnoreCase("epoch")) {
			return "1970-01-01T00:00:00+00:00";
		}
		for (Pattern spelling : DATES) {
			Matcher parts = spelling.matcher(text);
			if (parts.matches()) {
				String date = LocalDate.of(number(parts, "year"), month(parts.group("month")), number(parts, "day"))
					.toString();
				return (parts.group("hour") != null) ? withZone(date + "T" + time(parts), parts.group("zone")) : date;
			}
		}
		Matcher parts = TIME_ALONE.matcher(text);
		return (parts.matches() && parts.group("zone") == null) ? time(parts) : text;
	}

	private static int number(Matcher parts, String name) {
		return Integer.parseInt(Objects.requireNonNullElse(parts.group(name), "0"));
	}

	private static int month(String text) {
		for (Month month : Month.values()) {
			if (text.equalsIgnoreCase(month.name()) || text.equalsIgnoreCase(month.name().substring(0, 3))) {
				return month.getValue();
			}
		}
		return (text.length() > 2) ? 0 : Integer.parseInt(text);
	}

	private static String time(Matcher parts) {
		int hour = number(parts, "hour");
		String half = parts.group("half");
		if (half != null) {
			hour = (hour > 12) ? -1 : hour % 12 + (half.equalsIgnoreCase("PM") ? 12 : 0);
		}
		return String.format(Locale.ROOT, "%02d:%02d:%02d%s", hour, number(parts, "minute"), number(parts, "second"),
				Objects.requireNonNullElse(parts.group("fraction"), ""));
	}

	private static String withZone(String time, @Nullable String zone) {
		if (zone == null) {
			return time;
		}
		ZoneId id = ZoneId
			.of(zone.contains("/") ? zone : zone.toUpperCase(Locale.ROOT).replaceFirst("^([-+])(\\d:)", "$10$2"));
		LocalDateTime local = LocalDateTime.parse(time);
		long seconds = local.toEpochSecond(ZoneOffset.UTC) - Zones.instant(local, id).getEpochSecond();
		// a Z would be kept in a column without a zone
		return time + ZoneOffset.ofTotalSeconds((int) seconds).getId().replace("Z", "+00:00");
	}

}
