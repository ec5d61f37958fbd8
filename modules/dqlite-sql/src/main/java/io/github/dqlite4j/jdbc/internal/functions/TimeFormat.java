package io.github.dqlite4j.jdbc.internal.functions;

import java.sql.SQLException;
import java.util.List;
import java.util.Locale;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Collectors;

import io.github.dqlite4j.jdbc.internal.SqlErrors;
import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * A format of {@code to_date} and {@code to_timestamp} that has only numbers with
 * punctuation between them, or none between any of them.
 *
 * @param text the format in upper case
 * @param fields its fields in their order
 */
public record TimeFormat(String text, List<String> fields) {

	private static final List<String> FIELDS = List.of("YYYY", "MM", "DD", "HH24", "MI", "SS");

	private static final Pattern FIELD = Pattern.compile(String.join("|", FIELDS));

	private static final String ISO = "YYYY-MM-DD HH24:MI:SS";

	/**
	 * Read a format.
	 * @return the format, or {@code null} if it has anything else, or lacks the year or
	 * the month
	 */
	public static @Nullable TimeFormat of(String format) {
		String text = format.toUpperCase(Locale.ROOT);
		List<String> fields = FIELD.matcher(text).results().map((match) -> match.group()).toList();
		boolean known = FIELD.matcher(text).replaceAll("").matches("[-/.:, ]*+") && fields.size() >= 2
				&& fields.size() <= FIELDS.size() && fields.containsAll(FIELDS.subList(0, fields.size()));
		return known ? new TimeFormat(text, fields) : null;
	}

	/**
	 * Like {@link #of}, for a format such as {@code %Y-%m-%d}.
	 */
	public static @Nullable TimeFormat ofMySql(String format) {
		return of(format, List.of("%Y", "%m", "%d", "%H", "%i", "%s"));
	}

	/**
	 * Like {@link #of}, for a format such as {@code yyyy-MM-dd}.
	 */
	public static @Nullable TimeFormat ofJava(String format) {
		return of(format, List.of("yyyy", "MM", "dd", "HH", "mm", "ss"));
	}

	private static @Nullable TimeFormat of(String format, List<String> names) {
		Matcher field = Pattern.compile(String.join("|", names)).matcher(format);
		// MySQL does not take a missing day for the first
		return format.contains(names.get(FIELDS.indexOf("DD"))) && field.replaceAll("").matches("\\P{Alpha}*+")
				? of(field.replaceAll((match) -> FIELDS.get(names.indexOf(match.group())))) : null;
	}

	/**
	 * Return whether a cast reads texts of this format.
	 */
	public boolean isIso() {
		return ISO.startsWith(this.text);
	}

	/**
	 * Return whether it has a day. Otherwise it means the first of the month.
	 */
	public boolean hasDay() {
		return this.fields.contains("DD");
	}

	/**
	 * Return the unit of the smallest field.
	 */
	public String smallestUnit() {
		return List.of("month", "day", "hour", "minute", "second").get(this.fields.size() - 2);
	}

	/**
	 * Return a text in the form that a cast reads.
	 * @throws SQLException if it does not have this format (22007)
	 */
	public String read(String value) throws SQLException {
		String pattern = this.fields.stream()
			.map((field) -> field.equals("YYYY") ? "(\\d{4})" : "(\\d\\d?+)")
			.collect(Collectors.joining("[-/.:, T]*+", " *+", hasDay() ? "(?:[. T].*+)?" : "(?:[-/. T].*+)?"));
		Matcher numbers = Pattern.compile(pattern).matcher(value);
		if (!numbers.matches()) {
			throw SqlErrors.data("The text '" + SqlErrors.shorten(value) + "' does not have the format " + this.text
					+ ". Correct one of them", SqlState.INVALID_DATETIME_FORMAT);
		}
		return FIELD.matcher(ISO)
			.replaceAll((field) -> this.fields.contains(field.group())
					? numbers.group(this.fields.indexOf(field.group()) + 1) : field.group().equals("DD") ? "01" : "00");
	}

}
