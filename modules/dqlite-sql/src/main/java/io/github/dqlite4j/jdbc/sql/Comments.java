package io.github.dqlite4j.jdbc.sql;

import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Finds the ends of comments, on which databases disagree.
 */
final class Comments {

	private static final Pattern CONDITIONAL = Pattern
		.compile("/\\*!(?:\\d{5,6}\\s*+(?=\\p{Alpha})|\\s*+(?=(?:CREATE|ALTER|DROP|INSERT|UPDATE|DELETE)\\s+[A-Z`]))");

	/**
	 * What the dumps of MySQL do to their own session and to the server.
	 */
	private static final Pattern WITHOUT_EFFECT = Pattern
		.compile("SET\\s|DROP DATABASE\\s|ALTER TABLE \\S+ (?:DIS|EN)ABLE KEYS\\s*\\*/", Pattern.CASE_INSENSITIVE);

	private Comments() {
	}

	/**
	 * Return the position of the next line break, or the length of the text.
	 */
	static int endOfLine(String sql, int start) {
		int end = start;
		while (end < sql.length() && sql.charAt(end) != '\n' && sql.charAt(end) != '\r') {
			end++;
		}
		return end;
	}

	/**
	 * Return the end of a block comment in which each inner comment needs its own end, as
	 * in standard SQL.
	 * @return the position after the comment; -1 if the text ends first
	 */
	static int endOfNested(String sql, int start) {
		int depth = 1;
		int position = start + 2;
		while (depth > 0) {
			int star = sql.indexOf('*', position);
			if (star < 0) {
				return -1;
			}
			boolean opens = star > position && sql.charAt(star - 1) == '/';
			boolean closes = !opens && sql.startsWith("/", star + 1);
			depth += opens ? 1 : closes ? -1 : 0;
			position = star + (closes ? 2 : 1);
		}
		return position;
	}

	/**
	 * Return whether SQLite, which does not nest comments, would find a syntax error at
	 * the end of a nested one. If not, that end is in a string or in another comment, and
	 * the text means what it means to SQLite.
	 * @param firstEnd the position after the first end of a comment
	 * @param nestedEnd the result of {@link #endOfNested}
	 */
	static boolean isStray(String sql, int firstEnd, int nestedEnd) {
		int position = firstEnd;
		while (position < nestedEnd - 2) {
			char c = sql.charAt(position);
			char before = sql.charAt(position - 1);
			// the apostrophe in "don't" opens no string
			boolean opens = c == '"' || c == '\'' && !Character.isLetter(before) || sql.startsWith("$$", position);
			if (opens) {
				String quote = (c == '$') ? "$$" : String.valueOf(c);
				int end = sql.indexOf(quote, position + quote.length());
				position = (end < 0) ? nestedEnd : end + quote.length();
			}
			else if (sql.startsWith("--", position) || c == '#' && (before == '\n' || before == '\r')) {
				position = endOfLine(sql, position);
			}
			else {
				position++;
			}
		}
		return position <= nestedEnd - 2;
	}

	/**
	 * Return where the SQL begins in a comment that MySQL executes.
	 * @param first whether the comment would begin a statement
	 * @return the position; -1 for an ordinary comment, or a statement without effect
	 */
	static int startOfCode(String sql, int start, boolean first) {
		Matcher opening = CONDITIONAL.matcher(sql).region(start, sql.length());
		if (!opening.lookingAt()) {
			return -1;
		}
		boolean ignored = first && WITHOUT_EFFECT.matcher(sql).region(opening.end(), sql.length()).lookingAt();
		return ignored ? -1 : opening.end();
	}

}
