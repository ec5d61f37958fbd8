package io.github.dqlite4j.jdbc.internal.values;

import java.util.HexFormat;

/**
 * The collation {@code dqlite_unicode}, like the engine's {@code collation.c}. As in the
 * Unicode Collation Algorithm, all letters of two texts are compared first, then all
 * accents, then the case: {@code cote < Cote < coté < côte < cotes}. Code points decide
 * last, so that only the same texts are equal.
 */
public final class UnicodeCollation {

	private static final int POINT_BITS = 21;

	private UnicodeCollation() {
	}

	/**
	 * Compare two texts.
	 */
	public static int compare(String first, String second) {
		if (first.equals(second)) {
			return 0;
		}
		for (Level level : Level.values()) {
			Weights left = new Weights(first, level);
			Weights right = new Weights(second, level);
			int weight;
			do {
				weight = left.next();
				int order = weight - right.next();
				if (order != 0) {
					return order;
				}
			}
			while (weight != 0);
		}
		return 0;
	}

	/**
	 * Compare two texts, which are equal if they are for SQLite's {@code NOCASE}.
	 */
	public static int compareIgnoringCase(String first, String second) {
		return compare(folded(first), folded(second));
	}

	/**
	 * Return hexadecimal digits whose binary order is that of the text. No key begins
	 * with another one.
	 */
	public static String key(String text) {
		StringBuilder key = new StringBuilder();
		for (Level level : Level.values()) {
			Weights weights = new Weights(text, level);
			int weight;
			do {
				weight = weights.next();
				key.append(HexFormat.of().toHexDigits(weight));
			}
			while (weight != 0);
		}
		return key.toString();
	}

	private static String folded(String text) {
		char[] letters = text.toCharArray();
		for (int i = 0; i < letters.length; i++) {
			letters[i] = (letters[i] < 0x80) ? Character.toLowerCase(letters[i]) : letters[i];
		}
		return new String(letters);
	}

	private enum Level {

		LETTERS, ACCENTS, VARIANTS, CODE_POINTS

	}

	/**
	 * Reads the weights of a text on one level.
	 */
	private static final class Weights {

		private final String text;

		private final Level level;

		private int position;

		private int point;

		private int[] elements = {};

		private int taken;

		Weights(String text, Level level) {
			this.text = text;
			this.level = level;
		}

		/**
		 * Return the next weight, or 0 at the end.
		 */
		int next() {
			if (this.level == Level.CODE_POINTS) {
				return (this.position < this.text.length()) ? 1 + takePoint() : 0;
			}
			int weight = 0;
			while (weight == 0) {
				if (this.taken < this.elements.length) {
					weight = weight(this.elements[this.taken++]);
				}
				else if (this.position < this.text.length()) {
					this.point = takeContracted();
					this.elements = CollationElements.of(this.point);
					this.taken = 0;
				}
				else {
					break;
				}
			}
			return weight;
		}

		private int takePoint() {
			int found = this.text.codePointAt(this.position);
			this.position += Character.charCount(found);
			return found;
		}

		/**
		 * A Cyrillic i with a breve and a Catalan l with a middle dot count as one
		 * character.
		 */
		private int takeContracted() {
			int first = takePoint();
			char second = (this.position < this.text.length()) ? this.text.charAt(this.position) : 0;
			int index = (second == '\u0306') ? "иИ".indexOf(first) : (second == '·') ? "lL".indexOf(first) : -1;
			if (index < 0) {
				return first;
			}
			this.position++;
			return ((second == '·') ? "ŀĿ" : "йЙ").charAt(index);
		}

		private int weight(int element) {
			int rank = element >> CollationElements.VARIANT_BITS;
			boolean accent = rank < CollationElements.FIRST_BASE;
			boolean unlisted = rank == CollationElements.OTHER_SYMBOL || rank == CollationElements.OTHER_LETTER;
			return switch (this.level) {
				case LETTERS -> accent ? 0 : rank << POINT_BITS | (unlisted ? this.point : 0);
				case ACCENTS -> accent ? 1 + rank : 1;
				default -> 1 + element % (1 << CollationElements.VARIANT_BITS);
			};
		}

	}

}
