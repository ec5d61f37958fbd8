package io.github.dqlite4j.chaos.workload;

import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * Shows that transactions are parked. It counts those that had written before another one
 * asked to commit, and had not asked to end when that commit was acknowledged. With one
 * lock, only a lost connection or a suspended transaction makes that possible.
 * Thread-safe.
 */
final class OpenWriters {

	private final Set<Long> open = ConcurrentHashMap.newKeySet();

	private final Map<Integer, Long> overlaps = new ConcurrentHashMap<>();

	void hasWritten(long transaction) {
		this.open.add(transaction);
	}

	/**
	 * Note that a transaction is about to end.
	 * @return the others that are open
	 */
	Set<Long> ends(long transaction) {
		this.open.remove(transaction);
		return Set.copyOf(this.open);
	}

	/**
	 * Count an acknowledged commit.
	 * @param others the result of {@link #ends}
	 */
	void committed(Set<Long> others) {
		this.overlaps.merge((int) others.stream().filter(this.open::contains).count(), 1L, Long::sum);
	}

	/**
	 * Return the number of commits by the number of other writers that stayed open.
	 */
	Map<Integer, Long> overlaps() {
		return Map.copyOf(this.overlaps);
	}

}
