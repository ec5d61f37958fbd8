package io.github.dqlite4j.jdbc.sql;

import org.jspecify.annotations.Nullable;

/**
 * Translates {@code LIKE} patterns to SQLite's {@code GLOB}, which is always
 * case-sensitive, unlike {@code LIKE}.
 */
public final class GlobPattern {

	private GlobPattern() {
	}

	/**
	 * Translate a pattern.
	 * @param like the {@code LIKE} pattern
	 * @param escape the escape character, or {@code null} if there is none
	 * @return the equivalent {@code GLOB} pattern
	 */
	public static String of(String like, @Nullable Character escape) {
		StringBuilder glob = new StringBuilder(like.length() + 8);
		for (int i = 0; i < like.length(); i++) {
			char c = like.charAt(i);
			boolean escaped = escape != null && c == escape && i + 1 < like.length();
			c = escaped ? like.charAt(++i) : c;
			if (!escaped && (c == '%' || c == '_')) {
				glob.append((c == '%') ? '*' : '?');
			}
			else if (c == '*' || c == '?' || c == '[') {
				glob.append('[').append(c).append(']');
			}
			else {
				glob.append(c);
			}
		}
		return glob.toString();
	}

}
