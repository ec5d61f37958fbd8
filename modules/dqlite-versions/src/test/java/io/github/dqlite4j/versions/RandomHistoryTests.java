package io.github.dqlite4j.versions;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/**
 * Tests for random histories on several branches. Each merge and each earlier state is
 * compared with the expected rows.
 */
@Tag("slow")
class RandomHistoryTests {

	@RegisterExtension
	static final TestNode node = new TestNode();

	@Test
	void mergesAndEarlierStatesHaveTheExpectedRows() {
		runHistories(3);
	}

	@Test
	void mergesAndEarlierStatesHaveTheExpectedRowsInMoreHistories() {
		runHistories(10);
	}

	private void runHistories(int count) {
		node.repeat(count,
				(random) -> new RandomHistory(random, (branch) -> node.connect("?branch=" + branch), node.connect())
					.run());
	}

}
