package io.github.dqlite4j.chaos.fuzz;

import java.util.List;
import java.util.SplittableRandom;

/**
 * The random decisions of one seed.
 */
final class Dice {

	private final SplittableRandom random;

	Dice(long seed) {
		this.random = new SplittableRandom(seed);
	}

	boolean percent(int chance) {
		return this.random.nextInt(100) < chance;
	}

	int between(int least, int most) {
		return this.random.nextInt(least, most + 1);
	}

	<T> T oneOf(List<T> options) {
		return options.get(this.random.nextInt(options.size()));
	}

	String oneOf(String... options) {
		return oneOf(List.of(options));
	}

}
