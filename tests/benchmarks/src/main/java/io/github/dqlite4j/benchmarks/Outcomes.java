package io.github.dqlite4j.benchmarks;

import java.util.Collection;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;

/**
 * What clients were told about the rows that they saved, by ID.
 */
final class Outcomes {

	private final Set<Integer> acknowledged = ConcurrentHashMap.newKeySet();

	private final Set<Integer> inDoubt = ConcurrentHashMap.newKeySet();

	private final Set<Integer> failed = ConcurrentHashMap.newKeySet();

	void acknowledged(int id) {
		this.acknowledged.add(id);
	}

	void inDoubt(int id) {
		this.inDoubt.add(id);
	}

	void failed(int id) {
		this.failed.add(id);
	}

	/**
	 * Check the rows of the database.
	 * @throws IllegalStateException if an acknowledged row is missing, or one is there
	 * that was neither acknowledged nor in doubt
	 */
	void verify(Collection<Integer> stored) {
		Set<Integer> present = new HashSet<>(stored);
		List<Integer> lost = this.acknowledged.stream().filter((id) -> !present.contains(id)).toList();
		List<Integer> unexpected = stored.stream()
			.filter((id) -> !this.acknowledged.contains(id) && !this.inDoubt.contains(id))
			.toList();
		if (!lost.isEmpty() || !unexpected.isEmpty()) {
			throw new IllegalStateException(
					"Acknowledged, but lost: " + lost + ". Reported as failed, but stored: " + unexpected);
		}
	}

	@Override
	public String toString() {
		return String.format(Locale.ROOT, "%,d acknowledged, %,d in doubt, %,d failed", this.acknowledged.size(),
				this.inDoubt.size(), this.failed.size());
	}

}
