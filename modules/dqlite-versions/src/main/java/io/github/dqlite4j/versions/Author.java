package io.github.dqlite4j.versions;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * The author of a commit.
 *
 * @param name the name
 * @param email the email address, which may be empty
 */
public record Author(String name, String email) {

	private static final Pattern FORM = Pattern.compile("\\s*(.*?)\\s*<(.*)>\\s*");

	/**
	 * Parse a text such as {@code Ada Lovelace <ada@example.com>}.
	 * @param text the name, optionally followed by the address in angle brackets
	 * @return the author
	 */
	public static Author parse(String text) {
		Matcher matcher = FORM.matcher(text);
		return matcher.matches() ? new Author(matcher.group(1), matcher.group(2)) : new Author(text.trim(), "");
	}

}
