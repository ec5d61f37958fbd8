package io.github.dqlite4j.jdbc.internal.text;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

import org.jspecify.annotations.Nullable;

/**
 * The text of the CHECK that stops the engine's counter at the end of a key's type. The
 * engine repeats it when it is violated.
 */
public final class EndOfType {

	private static final String MARK = "/* end of its type */";

	private static final Pattern CONDITION = Pattern.compile(Pattern.quote(MARK) + " (.+) <= '?(\\d+)");

	private EndOfType() {
	}

	/**
	 * Return the clause for a column.
	 * <p>
	 * It must be the first clause and have no name, because SQLite reports a check under
	 * the last name before it. The limit is in quotes, because earlier drivers leave no
	 * gap of IDs after a change of leader if a check compares the key with a number.
	 */
	public static String check(String column, long largest) {
		return "CHECK (" + MARK + " " + Quoting.identifier(column) + " <= '" + largest + "')";
	}

	/**
	 * Return whether the text of a CHECK is such a one.
	 */
	public static boolean isCheck(String clause) {
		return clause.contains("(" + MARK);
	}

	/**
	 * Explain a violation.
	 * @param message that of the engine
	 * @return {@code null} if it is about another check
	 */
	public static @Nullable String explain(String message) {
		Matcher check = CONDITION.matcher(message);
		return !check.find() ? null
				: "The generated key " + check.group(1) + " has reached the end of its type, which is " + check.group(2)
						+ ". Widen it: ALTER TABLE … ALTER COLUMN " + check.group(1) + " TYPE bigint";
	}

}
