package io.github.dqlite4j.spring.internal.cache;

import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import com.github.benmanes.caffeine.cache.Caffeine;
import org.junit.jupiter.api.Test;

import org.springframework.cache.caffeine.CaffeineCache;
import org.springframework.cache.concurrent.ConcurrentMapCache;
import org.springframework.cache.interceptor.SimpleKey;

import static org.assertj.core.api.Assertions.assertThat;

class CacheKeyTests {

	private static Slots slots(Object key) {
		return Slots.of("prices", key);
	}

	/**
	 * The numbers come from another JVM, and instances of other releases rely on them.
	 */
	@Test
	void slotsAreTheSameOnEveryJvm() {
		assertThat(Stream
			.of("tea", 7L, TimeUnit.DAYS, new Pair(TimeUnit.DAYS, new Object()),
					new SimpleKey(TimeUnit.DAYS, new int[] { 1 }, null, String.class), new Object())
			.map((key) -> slots(key).key())).containsExactly(32449, 27457, 10194, 25136, 58571, 48673);
		assertThat(Slots.of("prices").cache()).isEqualTo(66663);
	}

	@Test
	void equalKeysMeet() {
		assertThat(slots(new Name("Tea"))).isEqualTo(slots(new Name("TEA")));
		assertThat(slots(List.of(1, 2))).isEqualTo(slots(new ArrayList<>(List.of(1, 2))));
		assertThat(slots(new LinkedHashSet<>(List.of(2, 1)))).isEqualTo(slots(new TreeSet<>(List.of(1, 2))));
		assertThat(slots(new java.util.Date(5))).isEqualTo(slots(new java.sql.Date(5)));
	}

	@Test
	void knownPartsTellKeysApart() {
		assertThat(IntStream.range(0, 1000)
			.mapToObj((i) -> slots(new SimpleKey(new Pair(i / 30, new Object()), new long[] { i % 30 })))
			.distinct()
			.count()).isGreaterThan(950);
	}

	@Test
	void stampsFollowTheSizeOfTheCache() {
		Invalidations invalidations = new Invalidations(Duration.ofMinutes(1), () -> false);
		Stamps stamps = new Stamps(invalidations);
		Store bounded = new Store.OfCaffeine(
				new CaffeineCache("prices", Caffeine.newBuilder().maximumSize(10).executor(Runnable::run).build()));
		IntStream.range(0, 10_000).forEach((key) -> stamps.put(bounded, key, key, slots(key), invalidations.now()));
		assertThat(stamps.size()).isLessThan(300);
	}

	@Test
	void invalidatedValuesLeaveACacheWithoutALimit() {
		Invalidations invalidations = new Invalidations(Duration.ofMinutes(1), () -> false);
		Stamps stamps = new Stamps(invalidations);
		ConcurrentMapCache cache = new ConcurrentMapCache("prices");
		for (int key = 0; key < 10_000; key++) {
			stamps.put(new Store.OfMap(cache), key, key, slots(key), invalidations.now());
			invalidations.invalidate(Set.of(slots(key).key()));
		}
		assertThat(cache.getNativeCache()).hasSizeLessThan(300);
	}

	private record Pair(Object first, Object second) {
	}

	private record Name(String text) {

		@Override
		public boolean equals(Object other) {
			return other instanceof Name name && name.text.equalsIgnoreCase(this.text);
		}

		@Override
		public int hashCode() {
			return this.text.length();
		}

	}

}
