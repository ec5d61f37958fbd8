package io.github.dqlite4j.chaos.check;

import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Checks that the final state of an outbox has each write that a client was shown.
 */
public final class OutboxChecker {

	private OutboxChecker() {
	}

	/**
	 * Check what the clients were shown.
	 * @param sightings the answers, in any order
	 * @param waiting the messages that are left
	 * @param workers the worker that has taken each of the others. Workers are numbered
	 * as they begin
	 * @return the violations
	 */
	public static List<Violation> check(List<Sighting> sightings, Set<Long> waiting, Map<Long, Long> workers) {
		return sightings.stream()
			.filter((seen) -> !isTrue(seen, waiting, workers))
			.map((seen) -> new Violation(Anomaly.READ_BUT_LOST,
					seen.client() + " got " + seen.answer() + " for message " + seen.message() + ", but its "
							+ (seen.isGone() ? "delete" : "insert") + " is lost"))
			.toList();
	}

	/**
	 * If a delete is lost, a later worker may take the message again.
	 */
	private static boolean isTrue(Sighting seen, Set<Long> waiting, Map<Long, Long> workers) {
		Long worker = workers.get(seen.message());
		if (seen.isGone()) {
			return worker != null && worker <= seen.lastWorker();
		}
		return worker != null || waiting.contains(seen.message());
	}

}
