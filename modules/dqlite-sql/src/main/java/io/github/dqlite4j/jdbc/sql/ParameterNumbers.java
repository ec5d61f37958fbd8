package io.github.dqlite4j.jdbc.sql;

import java.util.HashMap;
import java.util.Map;

/**
 * Numbers the parameters of a statement like the engine: {@code ?} is one more than the
 * highest number so far, {@code ?5} is 5, and a repeated name keeps its number.
 */
public final class ParameterNumbers {

	private static final int MAX_LENGTH = 7;

	private final Map<String, Integer> named = new HashMap<>();

	private int highest;

	/**
	 * Return the number of the next parameter.
	 * @param text the parameter as written in the statement
	 * @return the number, or 0 if it exceeds the limit
	 */
	public int next(String text) {
		int number;
		if (text.equals("?")) {
			number = this.highest + 1;
		}
		else if (text.charAt(0) == '?') {
			number = (text.length() <= MAX_LENGTH) ? Integer.parseInt(text.substring(1)) : 0;
		}
		else {
			number = this.named.computeIfAbsent(text, (key) -> this.highest + 1);
		}
		this.highest = Math.max(this.highest, number);
		return number;
	}

	/**
	 * Return the highest number so far, which is the number of values that the statement
	 * needs.
	 */
	public int highest() {
		return this.highest;
	}

}
