package io.github.dqlite4j.jdbc.internal.values;

import java.sql.SQLException;

import io.github.dqlite4j.jdbc.internal.SqlState;
import org.jspecify.annotations.Nullable;

/**
 * Turns patterns of LIKE into those of GLOB, which respects case.
 */
public final class LikePatterns {

	private static final Refusal LONG_ESCAPE = new Refusal(SqlState.INVALID_ESCAPE_SEQUENCE,
			"is not an escape character: give one character or none");

	private static final Refusal OPEN_ESCAPE = new Refusal(SqlState.INVALID_ESCAPE_SEQUENCE,
			"is a LIKE pattern that ends with its escape character: double that character or remove it");

	private LikePatterns() {
	}

	/**
	 * Return whether a pattern of LIKE or GLOB is empty, or may begin with a wildcard.
	 */
	public static boolean lacksPrefix(@Nullable Object pattern) {
		return pattern instanceof String text && (text.isEmpty() || "%_*?[".indexOf(text.charAt(0)) >= 0);
	}

	/**
	 * Return a text with which all matches of a GLOB pattern begin.
	 */
	public static String prefix(String glob) {
		int end = 0;
		while (end < glob.length() && "*?[".indexOf(glob.charAt(end)) < 0) {
			end++;
		}
		return glob.substring(0, end);
	}

	/**
	 * Return the GLOB pattern for a LIKE pattern and its escape character, which is empty
	 * if there is none.
	 */
	public static String glob(String pattern, String escape) throws SQLException {
		if (escape.codePointCount(0, escape.length()) > 1) {
			throw LONG_ESCAPE.of(escape, null);
		}
		StringBuilder glob = new StringBuilder();
		boolean escaped = false;
		for (int point : pattern.codePoints().toArray()) {
			if (!escaped && !escape.isEmpty() && point == escape.codePointAt(0)) {
				escaped = true;
				continue;
			}
			if (!escaped && (point == '%' || point == '_')) {
				glob.append((point == '%') ? '*' : '?');
			}
			else if (point == '*' || point == '?' || point == '[') {
				glob.append('[').appendCodePoint(point).append(']');
			}
			else {
				glob.appendCodePoint(point);
			}
			escaped = false;
		}
		if (escaped) {
			throw OPEN_ESCAPE.of(pattern, null);
		}
		return glob.toString();
	}

}
