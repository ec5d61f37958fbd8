package io.github.dqlite4j.node.internal.archive;

import java.util.List;
import java.util.function.LongUnaryOperator;
import java.util.stream.LongStream;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link Catalog}.
 */
class CatalogTests {

	private static final long START = 1_000_000;

	@Test
	void overlappingLogsFormAChainUpToAHole() {
		Catalog catalog = new Catalog(List.of(), List.of(),
				List.of(log(1, 4), log(7, 8), log(3, 9), log(10, 10), log(12, 13)));
		assertThat(catalog.chain(2)).containsExactly(log(1, 4), log(3, 9), log(10, 10));
	}

	@Test
	void retentionKeepsTheBaseBeforeItsOldestMoment() {
		assertThat(oldestNeeded((entry) -> START + entry)).isEqualTo(60);
	}

	@ParameterizedTest
	@ValueSource(longs = { 20, -20, 900_000, -900_000 })
	void clockThatJumpsDeletesNothingWithinTheRetention(long error) {
		for (long from : LongStream.rangeClosed(1, 101).toArray()) {
			for (long length : new long[] { 1, 10, 200 }) {
				assertThat(
						oldestNeeded((entry) -> START + entry + ((entry >= from && entry < from + length) ? error : 0)))
					.as("wrong from %d for %d", from, length)
					.isLessThanOrEqualTo(60);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(longs = { 30, -30, 900_000, -900_000 })
	void clockThatIsWrongAgainAndAgainDeletesNothingWithinTheRetention(long error) {
		assertThat(oldestNeeded((entry) -> START + entry + ((entry % 10 == 1) ? error : 0))).isBetween(10L, 60L);
	}

	@Test
	void clockThatJumpsAheadTwiceDeletesNothingWithinTheRetention() {
		assertThat(oldestNeeded((entry) -> START + entry + Math.max(0, entry - 98) * 900_000)).isEqualTo(60);
	}

	/**
	 * A history has an entry at each of 100 ticks and a base at every tenth, and keeps
	 * 35.
	 */
	private static long oldestNeeded(LongUnaryOperator clock) {
		List<Item> logs = LongStream.rangeClosed(1, 100)
			.mapToObj((entry) -> Item.of(Item.Kind.LOG, entry, entry, clock.applyAsLong(entry)))
			.toList();
		List<Item> bases = logs.stream()
			.filter((log) -> log.last() % 10 == 0)
			.map((log) -> Item.of(Item.Kind.BASE, 0, log.last(), log.latest()))
			.toList();
		return new Catalog(bases, List.of(), logs).oldestNeeded(clock.applyAsLong(101), 35, 0)
			.map(Item::last)
			.orElse(0L);
	}

	private static Item log(long first, long last) {
		return Item.of(Item.Kind.LOG, first, last, START);
	}

}
