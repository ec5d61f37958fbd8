package io.github.dqlite4j.chaos.check;

import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

import io.github.dqlite4j.chaos.check.Hold.Use;

/**
 * Checks that a lock never lets two in. Of two transactions whose times inside a lock
 * overlap, at most one commits, unless both share it. So those times also give the order
 * of the commits.
 */
public final class LockChecker {

	private LockChecker() {
	}

	/**
	 * Find the holders that were inside together.
	 * @param committed the holds of committed transactions, in any order
	 * @return the violations
	 */
	public static List<Violation> checkExclusion(List<Hold> committed) {
		List<Violation> violations = new ArrayList<>();
		Map<String, List<Hold>> insideByLock = new HashMap<>();
		for (Hold hold : inOrder(committed)) {
			List<Hold> inside = insideByLock.computeIfAbsent(hold.lock(), (lock) -> new ArrayList<>());
			inside.removeIf((other) -> other.to() <= hold.from());
			inside.stream()
				.filter((other) -> other.use() != Use.SHARES || hold.use() != Use.SHARES)
				.forEach((other) -> violations
					.add(new Violation(Anomaly.TWO_HOLDERS, other + " and " + hold + " have both committed")));
			inside.add(hold);
		}
		return violations;
	}

	/**
	 * Check that each holder has seen all earlier increments, and that none is lost.
	 * @param committed the holds of committed transactions, in any order
	 * @param counters the final counters by their locks, which have begun at 0
	 * @return the violations
	 */
	public static List<Violation> checkCounters(List<Hold> committed, Map<String, Long> counters) {
		List<Violation> violations = new ArrayList<>();
		Map<String, Long> increments = new HashMap<>();
		Map<String, Long> written = new HashMap<>();
		for (Hold hold : inOrder(committed)) {
			long last = written.getOrDefault(hold.lock(), 0L);
			if (hold.seen() != last) {
				violations.add(new Violation((hold.seen() < last) ? Anomaly.STALE_READ : Anomaly.WRONG_RESULT,
						hold + " came after a holder that wrote " + last));
			}
			if (hold.use() == Use.WRITES) {
				increments.merge(hold.lock(), 1L, Long::sum);
				written.put(hold.lock(), hold.seen() + 1);
			}
		}
		counters.forEach((lock, value) -> {
			long expected = increments.getOrDefault(lock, 0L);
			if (value != expected) {
				violations.add(new Violation((value < expected) ? Anomaly.LOST : Anomaly.DOUBLED,
						"the counter of " + lock + " is " + value + " after " + expected + " increments"));
			}
		});
		return violations;
	}

	/**
	 * Check that nobody was shown an increment that is lost. A later holder may write the
	 * same value again, so only earlier ones count.
	 * @param all the holds of all transactions, however they have ended, in any order
	 * @param committed those of committed transactions
	 * @return the violations
	 */
	public static List<Violation> checkSeenValues(List<Hold> all, List<Hold> committed) {
		List<Violation> violations = new ArrayList<>();
		Set<Hold> applied = Set.copyOf(committed);
		Map<String, Long> written = new HashMap<>();
		for (Hold hold : inOrder(all)) {
			long last = written.getOrDefault(hold.lock(), 0L);
			if (hold.seen() > last) {
				violations
					.add(new Violation(Anomaly.READ_BUT_LOST, hold + " came when only " + last + " was committed"));
			}
			if (hold.use() == Use.WRITES && applied.contains(hold)) {
				written.merge(hold.lock(), hold.seen() + 1, Math::max);
			}
		}
		return violations;
	}

	private static List<Hold> inOrder(List<Hold> holds) {
		return holds.stream().sorted(Comparator.comparingLong(Hold::from)).toList();
	}

}
