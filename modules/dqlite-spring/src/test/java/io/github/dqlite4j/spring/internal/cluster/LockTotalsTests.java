package io.github.dqlite4j.spring.internal.cluster;

import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import java.util.Random;

import io.github.dqlite4j.client.internal.NodeReport.LockUse;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Compares {@link LockTotals} with a model of nodes that lead in turns, restart, and miss
 * checks.
 */
class LockTotalsTests {

	@ParameterizedTest
	@ValueSource(longs = { 1, 2, 3 })
	void everyUseIsCountedOnce(long seed) {
		Random random = new Random(seed);
		Map<Long, LockUse> nodes = new HashMap<>();
		LockTotals totals = LockTotals.NONE;
		for (long node = 0; node < 3; node++) {
			nodes.put(node, use(random));
			totals = totals.with(node, nodes.get(node));
		}
		assertThat(totals.total()).as("what happened before the first check").isEqualTo(LockUse.NONE);
		LockUse expected = LockUse.NONE;
		for (int step = 0; step < 1000; step++) {
			long node = random.nextInt(3);
			LockUse added = use(random);
			if (random.nextInt(10) == 0 && nodes.get(node).holds() > added.holds()) {
				totals = totals.with(node, nodes.get(node)).with(node, added);
				nodes.put(node, added);
			}
			else {
				nodes.merge(node, added, LockUse::plus);
			}
			expected = expected.plus(added);
			if (random.nextBoolean()) {
				for (long asked = 0; asked < 3; asked++) {
					totals = totals.with(asked, nodes.get(asked));
				}
				assertThat(totals.total()).as("step %d", step).isEqualTo(expected);
			}
		}
	}

	private static LockUse use(Random random) {
		return new LockUse(random.nextInt(3), Duration.ofMillis(random.nextInt(100)), random.nextInt(2),
				1 + random.nextInt(9), Duration.ofMillis(random.nextInt(100)));
	}

}
