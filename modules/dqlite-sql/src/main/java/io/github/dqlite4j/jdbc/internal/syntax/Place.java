package io.github.dqlite4j.jdbc.internal.syntax;

import java.util.List;

import io.github.dqlite4j.jdbc.sql.SqlToken;
import io.github.dqlite4j.jdbc.sql.SqlTokens;

/**
 * A part of an SQL text.
 *
 * @param sql the whole text
 * @param start the index of the first character
 * @param end the index after the last character
 */
public record Place(String sql, int start, int end) {

	private static final int SHOWN = 60;

	/**
	 * Return the part.
	 * @return its text
	 */
	public String text() {
		return this.sql.substring(this.start, this.end);
	}

	/**
	 * Return the empty place behind this one.
	 * @return the place
	 */
	public Place behind() {
		return new Place(this.sql, this.end, this.end);
	}

	/**
	 * Return another part of the same text.
	 */
	public Place part(int from, int to) {
		return new Place(this.sql, from, to);
	}

	/**
	 * Return whether the part has no characters.
	 */
	public boolean isEmpty() {
		return this.start == this.end;
	}

	@Override
	public String toString() {
		return text();
	}

	/**
	 * Return the beginning of a text on one line and in quotes, for a message.
	 */
	public static String shown(String text) {
		String line = text.strip().replaceAll("\\s+", " ");
		return "'" + ((line.length() > SHOWN) ? line.substring(0, SHOWN) + "…" : line) + "'";
	}

	/**
	 * Return the text with {@code live} for {@code item.live}, so that the condition of
	 * an index also fits where its table has an alias.
	 */
	public String withoutQualifiers() {
		List<SqlToken> tokens = SqlTokens.all(text());
		StringBuilder text = new StringBuilder(text());
		for (int i = tokens.size() - 1; i > 0; i--) {
			if (tokens.get(i).is('.')) {
				text.delete(tokens.get(i - 1).start(), tokens.get(i).end());
			}
		}
		return text.toString();
	}

}
