package io.github.dqlite4j.chaos.check;

import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;

import io.github.dqlite4j.chaos.history.Operation;

/**
 * Compares unique inserts with the final content: acknowledged elements exist, failed
 * ones do not, and nothing is duplicated, incomplete or unknown.
 */
public final class SetChecker {

	private SetChecker() {
	}

	/**
	 * Check a history.
	 * @param history the inserts, which have no element in common
	 * @param content the final content in any order
	 * @return the violations
	 */
	public static List<Violation> check(List<Operation<SetInsert>> history, List<Long> content) {
		Map<Long, Integer> counts = new HashMap<>();
		content.forEach((element) -> counts.merge(element, 1, Integer::sum));
		List<Violation> violations = new ArrayList<>();
		counts.forEach((element, count) -> {
			if (count > 1) {
				violations.add(new Violation(Anomaly.DOUBLED, "element " + element + " exists " + count + " times"));
			}
		});
		for (Operation<SetInsert> insert : history) {
			check(insert, counts::containsKey, violations);
			insert.value().elements().forEach(counts::remove);
		}
		counts.keySet()
			.forEach((element) -> violations.add(new Violation(Anomaly.OUT_OF_THIN_AIR, "unknown element " + element)));
		return violations;
	}

	private static void check(Operation<SetInsert> insert, Predicate<Long> isThere, List<Violation> violations) {
		List<Long> elements = insert.value().elements();
		long present = elements.stream().filter(isThere).count();
		if (present == elements.size()) {
			if (!insert.outcome().isAllowed()) {
				violations.add(new Violation(Anomaly.FAILED_BUT_APPLIED, insert + " exists"));
			}
		}
		else if (present > 0) {
			violations.add(new Violation(Anomaly.TORN, "only " + present + " elements of " + insert + " exist"));
		}
		else if (insert.outcome().isRequired()) {
			violations.add(new Violation(Anomaly.LOST, insert + " does not exist"));
		}
	}

}
