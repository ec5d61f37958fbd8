package io.github.dqlite4j.jdbc.internal.syntax;

/**
 * A part of an SQL text.
 *
 * @param sql the whole text
 * @param start the index of the first character
 * @param end the index after the last character
 */
public record Place(String sql, int start, int end) {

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

	@Override
	public String toString() {
		return text();
	}

}
