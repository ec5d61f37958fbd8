package io.github.dqlite4j.jdbc.internal.values;

import java.util.Arrays;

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
		for (Level level : Level.values()) {
			int order = Arrays.compare(weights(first, level), weights(second, level));
			if (order != 0) {
				return order;
			}
		}
		return Arrays.compare(first.codePoints().toArray(), second.codePoints().toArray());
	}

	/**
	 * Compare two texts, which are equal if they are for SQLite's {@code NOCASE}.
	 */
	public static int compareIgnoringCase(String first, String second) {
		return compare(folded(first), folded(second));
	}

	private static String folded(String text) {
		int[] points = text.codePoints()
			.map((point) -> (point < 0x80) ? Character.toLowerCase(point) : point)
			.toArray();
		return new String(points, 0, points.length);
	}

	private static int[] weights(String text, Level level) {
		// these pairs count as one character
		return text.replace("и\u0306", "й")
			.replace("И\u0306", "Й")
			.replace("l·", "ŀ")
			.replace("L·", "Ŀ")
			.codePoints()
			.flatMap((point) -> CollationElements.of(point).map((element) -> weight(element, point, level)))
			.filter((weight) -> weight != 0)
			.toArray();
	}

	private static int weight(int element, int point, Level level) {
		int rank = element >> CollationElements.VARIANT_BITS;
		boolean accent = rank < CollationElements.FIRST_BASE;
		boolean unlisted = rank == CollationElements.OTHER_SYMBOL || rank == CollationElements.OTHER_LETTER;
		return switch (level) {
			case LETTERS -> accent ? 0 : rank << POINT_BITS | (unlisted ? point : 0);
			case ACCENTS -> accent ? 1 + rank : 1;
			case VARIANTS -> 1 + element % (1 << CollationElements.VARIANT_BITS);
		};
	}

	private enum Level {

		LETTERS, ACCENTS, VARIANTS

	}

}
