package io.github.dqlite4j.internal.errors;

import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Decides which errors may quote the value that they refuse. Applications log errors, and
 * a value may be a token or a person's data. As in PostgreSQL, only a text that can't be
 * read as its type is quoted, and not a value that is merely too long or too large.
 */
public final class QuotedValues {

	/**
	 * An invalid text of a type, an invalid time, and a field of a time out of range.
	 */
	private static final Set<String> OF_FAILED_CASTS = Set.of("22P02", "22007", "22008");

	/**
	 * The engine does not escape the quotes in a text, so that ends at the last one.
	 */
	private static final Pattern OF_ENGINE = Pattern.compile(
			"(\\[(\\w{5})] The value) (?:'.*'|-?(?:\\d[\\d.]*|Infinity)|\\(a blob of \\d+ bytes\\))(?= )",
			Pattern.DOTALL);

	private QuotedValues() {
	}

	/**
	 * Return whether an error with an SQLState may quote its value.
	 */
	public static boolean areAllowedIn(String state) {
		return OF_FAILED_CASTS.contains(state);
	}

	/**
	 * Return a message of the engine, whose functions quote every value that they refuse,
	 * without a value that is not allowed:
	 * {@code [22001] The value 'abcd' of t.a is longer…} becomes
	 * {@code [22001] The value of t.a is longer…}.
	 */
	public static String filter(String message) {
		Matcher refusal = OF_ENGINE.matcher(message);
		return (refusal.lookingAt() && !areAllowedIn(refusal.group(2)))
				? refusal.group(1) + message.substring(refusal.end()) : message;
	}

}
