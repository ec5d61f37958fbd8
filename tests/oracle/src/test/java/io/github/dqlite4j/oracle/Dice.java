package io.github.dqlite4j.oracle;

import java.util.List;
import java.util.Random;

/**
 * Seeded choices, which are the same on every JDK.
 */
final class Dice {

	private final Random random;

	Dice(long seed) {
		this.random = new Random(seed);
	}

	int below(int bound) {
		return this.random.nextInt(bound);
	}

	boolean oneIn(int times) {
		return below(times) == 0;
	}

	<T> T among(List<T> choices) {
		return choices.get(below(choices.size()));
	}

	String of(String... choices) {
		return choices[below(choices.length)];
	}

	String digits(int count) {
		StringBuilder digits = new StringBuilder();
		while (digits.length() < count) {
			digits.append(below(10));
		}
		return digits.toString();
	}

}
