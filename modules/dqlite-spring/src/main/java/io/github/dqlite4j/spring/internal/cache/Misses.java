package io.github.dqlite4j.spring.internal.cache;

import java.util.HashMap;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLongArray;

/**
 * Remembers the misses of code that uses a cache by hand. A put after a miss may carry a
 * value that was loaded in between, so it gets the time of the miss.
 */
final class Misses {

	private static final int PER_THREAD = 1000;

	/**
	 * The first miss of each slot since its last put, which may come from another thread.
	 */
	private final AtomicLongArray first = new AtomicLongArray(Slots.ALL);

	private final ThreadLocal<Map<Integer, Long>> own = ThreadLocal.withInitial(HashMap::new);

	void add(Slots slots, long now) {
		this.first.compareAndSet(slots.key(), 0, now);
		Map<Integer, Long> misses = this.own.get();
		if (misses.size() >= PER_THREAD) {
			misses.clear();
		}
		misses.put(slots.key(), now);
	}

	long takeEarliest(Slots slots) {
		long ofAny = this.first.getAndSet(slots.key(), 0);
		Long ofThread = this.own.get().remove(slots.key());
		return Math.min((ofAny != 0) ? ofAny : Long.MAX_VALUE, (ofThread != null) ? ofThread : Long.MAX_VALUE);
	}

}
