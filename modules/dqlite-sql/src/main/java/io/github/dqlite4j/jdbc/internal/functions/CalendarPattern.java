package io.github.dqlite4j.jdbc.internal.functions;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.function.Supplier;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

import io.github.dqlite4j.jdbc.internal.text.Quoting;
import org.jspecify.annotations.Nullable;

/**
 * Formats a time as {@code to_char} does.
 * <p>
 * {@code 'DD.MM'} becomes {@code substr(…, 9, 2) || '.' || substr(…, 6, 2)}, behind an
 * empty part of the time, which makes the result NULL if the time is.
 */
public final class CalendarPattern {

	/**
	 * As in PostgreSQL, the longest field counts. {@code Y,YYY} is a field of its own
	 * there, and {@code FM} changes {@code OF}.
	 */
	private static final Pattern FIELD = Pattern.compile("(?<fill>FM|fm)?(?:"
			+ "(?<name>MON(?:TH)?|[Mm]on(?:th)?|DA?Y|[Dd]a?y)"
			+ "|(?<time>(?i:HH24|MI|SS(?!S)|MS|US)|HH(?:12)?|hh(?:12)?|S{4,5}|s{4,5}|(?:FF|ff)[1-6])"
			+ "|(?<date>(?i:YYYY)|YYY|yyy|(?i:YY|MM|DD(?!D)|Q)|Y(?!,YYY)|y(?!,yyy)|IDDD|iddd|DDD|ddd"
			+ "|I(?:Y{1,3}|[WD])?|i(?:y{1,3}|[wd])?|WW?|ww?|CC|cc|[DdJj])"
			+ "|(?<half>[AP](?:M|\\.M\\.)|[ap](?:m|\\.m\\.))|(?<era>AD|BC|A\\.D\\.|B\\.C\\.|ad|bc|a\\.d\\.|b\\.c\\.))"
			+ "|(?<offset>OF|of|TZ[HM]|tz[hm])|\"[^\"\\\\]*+\"|[^\\p{Alpha}\"\\\\]");

	private final String time;

	private final @Nullable Supplier<String> utc;

	/**
	 * Create the formatter of a time.
	 * @param time its local time, as {@link CalendarSql} takes it
	 * @param utc gives the same in UTC, or is {@code null} for a time of day, which has
	 * neither a date nor an offset
	 */
	public CalendarPattern(String time, @Nullable Supplier<String> utc) {
		this.time = time;
		this.utc = utc;
	}

	/**
	 * Return the SQL of the text, or {@code null} if the pattern has a field that is
	 * unknown, or that the time lacks.
	 */
	public @Nullable String format(String pattern) {
		List<String> parts = new ArrayList<>(List.of(part(1, 0)));
		Matcher matcher = FIELD.matcher(pattern);
		for (int at = 0; at < pattern.length(); at = matcher.end()) {
			String part = matcher.region(at, pattern.length()).lookingAt() ? matched(matcher) : null;
			if (part == null) {
				return null;
			}
			parts.add(part);
		}
		return "(" + String.join(" || ", parts) + ")";
	}

	private @Nullable String matched(Matcher matcher) {
		boolean padded = matcher.group("fill") == null;
		String field = matcher.group().substring(padded ? 0 : "FM".length());
		String upper = field.toUpperCase(Locale.ROOT);
		if (matcher.group("time") != null) {
			return ofTime(upper, padded);
		}
		if (matcher.group("half") != null) {
			return "CASE WHEN " + field("hour") + " < 12 THEN " + word("AM", field) + " ELSE " + word("PM", field)
					+ " END";
		}
		if (!field.matches("\\p{Alpha}.*")) {
			return Quoting.literal(field.replace("\"", ""));
		}
		if (this.utc == null) {
			return null;
		}
		if (matcher.group("offset") != null) {
			return offset(upper, this.utc.get());
		}
		if (matcher.group("name") != null) {
			return CalendarSql.name(this.time, field, padded);
		}
		return (matcher.group("era") != null) ? word("AD", field) : filled(ofDate(upper), padded);
	}

	/**
	 * Return a word of two letters with the case and the points of its field.
	 */
	private static String word(String word, String field) {
		String text = field.contains(".") ? word.replaceAll(".", "$0.") : word;
		return Quoting.literal(Character.isLowerCase(field.charAt(0)) ? text.toLowerCase(Locale.ROOT) : text);
	}

	private String ofTime(String field, boolean padded) {
		return switch (field) {
			case "HH24" -> filled(part(12, 2), padded);
			case "HH12", "HH" -> filled(digits("(" + field("hour") + " + 11) % 12 + 1", 2), padded);
			case "MI" -> filled(part(15, 2), padded);
			case "SS" -> filled(part(18, 2), padded);
			case "SSSS", "SSSSS" ->
				"(" + field("hour") + " * 3600 + " + field("minute") + " * 60 + " + part(18, 2) + ")";
			case "MS" -> part(21, 3);
			case "US" -> part(21, 6);
			default -> part(21, Integer.parseInt(field.substring("FF".length())));
		};
	}

	private String ofDate(String field) {
		return switch (field) {
			case "YYYY", "YYY", "YY", "Y" -> part(5 - field.length(), field.length());
			case "IYYY" -> digits(field("isoyear"), 4);
			case "IYY", "IY", "I" -> "substr(" + ofDate("IYYY") + ", -" + field.length() + ")";
			case "CC" -> digits("(" + field("year") + " + 99) / 100", 2);
			case "Q" -> field("quarter");
			case "MM" -> part(6, 2);
			case "IW" -> digits(field("week"), 2);
			case "WW" -> digits("(" + field("doy") + " + 6) / 7", 2);
			case "W" -> "((" + field("day") + " + 6) / 7)";
			case "DDD" -> digits(field("doy"), 3);
			case "IDDD" -> digits("(" + field("week") + " - 1) * 7 + " + field("isodow"), 3);
			case "DD" -> part(9, 2);
			case "D" -> "(" + field("dow") + " + 1)";
			case "ID" -> field("isodow");
			default -> CalendarSql.number("julianday(" + part(1, 10) + ") + 0.5");
		};
	}

	private String offset(String field, String utc) {
		String seconds = "(strftime('%s', " + part(1, 19) + ") - strftime('%s', " + CalendarSql.part(utc, 1, 19) + "))";
		String hours = "iif(" + seconds + " < 0, '-', '+') || " + digits("abs(" + seconds + ") / 3600", 2);
		String minutes = digits("abs(" + seconds + ") / 60 % 60", 2);
		return switch (field) {
			case "TZH" -> hours;
			case "TZM" -> minutes;
			default -> hours + " || replace(':' || " + minutes + ", ':00', '')";
		};
	}

	private static String filled(String digits, boolean padded) {
		return padded ? digits : CalendarSql.number(digits);
	}

	private static String digits(String number, int count) {
		return "printf('%0" + count + "d', " + number + ")";
	}

	private String field(String name) {
		return Objects.requireNonNull(CalendarSql.field(this.time, name));
	}

	private String part(int start, int length) {
		return CalendarSql.part(this.time, start, length);
	}

}
