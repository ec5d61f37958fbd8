package io.github.dqlite4j.jdbc.internal.translation.model;

/**
 * Writes the ranges by which an index is searched.
 */
public final class Ranges {

	private Ranges() {
	}

	/**
	 * Return a range with few rows. The engine would expect so many that it reads the
	 * table instead of a dozen such ranges. It still expects fewer of an equality, and
	 * prefers the index for that.
	 */
	public static String between(String term, String first, String last) {
		return "likelihood(" + term + " >= " + first + ", 0.008) AND likelihood(" + term + " <= " + last + ", 0.008)";
	}

	/**
	 * Return the range of all numbers, which sort before all texts.
	 */
	public static String numbers(String term) {
		return between(term, "-9e999", "9e999");
	}

	/**
	 * Return the part of a range that an operator needs.
	 */
	public static String of(String term, String operator, String first, String last) {
		return operator.equals("=") ? between(term, first, last)
				: term + (operator.startsWith(">") ? " >= " + first : " <= " + last);
	}

}
