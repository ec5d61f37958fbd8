package io.github.dqlite4j.spring.internal.cache;

import java.util.Set;
import java.util.stream.Collectors;

/**
 * The two numbers by which an entry can be invalidated. They are all that instances tell
 * each other, so <b>their computation must stay the same in all releases</b>. Keys that
 * share a slot are evicted together, which costs a miss.
 *
 * @param cache the slot that a clear invalidates
 * @param key the slot that an eviction or a put invalidates
 */
public record Slots(int cache, int key) {

	private static final int KEYS = 1 << 16;

	private static final int CACHES = 1 << 12;

	/** The slot that invalidates all caches. */
	public static final int ALL = KEYS + CACHES;

	/** With more keys than this, the other instances clear the caches instead. */
	private static final int MAX_KEYS = 2000;

	static Set<Integer> numbers(Set<Slots> changed) {
		return changed.stream()
			.map((changed.size() > MAX_KEYS) ? Slots::cache : Slots::key)
			.collect(Collectors.toSet());
	}

	/**
	 * Return the slots of an entry.
	 */
	public static Slots of(String cache, Object key) {
		return new Slots(of(cache).cache, Math.floorMod(KeyHash.of(cache, key), KEYS));
	}

	static Slots of(String cache) {
		int slot = KEYS + Math.floorMod(KeyHash.of(cache, null), CACHES);
		return new Slots(slot, slot);
	}

}
