package io.github.dqlite4j.jdbc.sql;

import java.util.Objects;

import io.github.dqlite4j.jdbc.internal.text.Strings;

/**
 * A token of SQL text.
 *
 * @param sql the text
 * @param type the type
 * @param start the start position in the text
 * @param end the end position, exclusive
 */
public record SqlToken(String sql, Type type, int start, int end) {

	/**
	 * The type of a token. Whitespace and comments are not tokens.
	 */
	public enum Type {

		/**
		 * A keyword or an unquoted name.
		 */
		WORD,

		/**
		 * A quoted name.
		 */
		QUOTED_NAME,

		/**
		 * A string or BLOB literal. After {@link SqlParser#parse}, every string has the
		 * form {@code '…'}.
		 */
		LITERAL,

		/**
		 * A number.
		 */
		NUMBER,

		/**
		 * {@code ?}, {@code ?1}, {@code :name}, {@code @name} or {@code $name}.
		 */
		PARAMETER,

		/**
		 * Any other character, or PostgreSQL's {@code ARRAY[}.
		 */
		SYMBOL

	}

	/**
	 * Return whether this token is the given word.
	 * @param word the word, in any case
	 */
	public boolean is(String word) {
		return this.type == Type.WORD && this.end - this.start == word.length()
				&& this.sql.regionMatches(true, this.start, word, 0, word.length());
	}

	/**
	 * Return whether this token is the given symbol.
	 * @param symbol the character
	 */
	public boolean is(char symbol) {
		return this.type == Type.SYMBOL && this.sql.charAt(this.start) == symbol;
	}

	/**
	 * Return the text of this token.
	 * @return the text of the token
	 */
	public String text() {
		return this.sql.substring(this.start, this.end);
	}

	/**
	 * Return the name in this token, without quotes.
	 * @return the name
	 */
	public String name() {
		String text = text();
		if (this.type != Type.QUOTED_NAME && this.type != Type.LITERAL || text.length() < 2) {
			return text;
		}
		if (this.type == Type.LITERAL && Strings.isForeign(text)) {
			return Objects.requireNonNullElse(Strings.value(text), text);
		}
		String quote = text.substring(text.length() - 1);
		String content = text.substring(1, text.length() - 1);
		return quote.equals("]") ? content : content.replace(quote + quote, quote);
	}

}
