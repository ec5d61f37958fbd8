package io.github.dqlite4j.chaos.workload;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/**
 * The IDs that committed transactions have got from one table, also for rows that were
 * deleted since. Thread-safe.
 */
final class GivenIds {

	/** A bit for each ID, because imports take millions of them. */
	private final Map<Long, Long> words = new HashMap<>();

	private final List<Long> repeated = new ArrayList<>();

	synchronized void addAll(List<Long> ids) {
		for (long id : ids) {
			long bit = 1L << (id % Long.SIZE);
			long word = this.words.getOrDefault(id / Long.SIZE, 0L);
			if ((word & bit) != 0) {
				this.repeated.add(id);
			}
			this.words.put(id / Long.SIZE, word | bit);
		}
	}

	/**
	 * Return those that were given again.
	 */
	synchronized List<Long> repeated() {
		return List.copyOf(this.repeated);
	}

}
