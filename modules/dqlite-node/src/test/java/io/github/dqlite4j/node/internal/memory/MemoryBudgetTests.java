package io.github.dqlite4j.node.internal.memory;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static io.github.dqlite4j.node.internal.memory.MemoryBudget.MEGABYTE;
import static org.assertj.core.api.Assertions.assertThat;

class MemoryBudgetTests {

	/**
	 * The rows of the manual's table of sizes.
	 */
	@ParameterizedTest
	@CsvSource({ "EMBEDDED, 512, 128, 128, 32, 8", "STAND_ALONE, 512, 128, 252, 63, 15",
			"EMBEDDED, 1024, 256, 508, 127, 31", "EMBEDDED, 2048, 512, 1268, 317, 79",
			"EMBEDDED, 8192, 2048, 5828, 1601, 256" })
	void followsTheContainerLessTheJvm(Hosting hosting, long container, long heap, long bytes, long data, long log) {
		MemoryBudget budget = hosting.budget(container * MEGABYTE, heap * MEGABYTE);
		assertThat(budget.bytes()).isEqualTo(bytes * MEGABYTE);
		assertThat(budget.workspace() / 3 / MEGABYTE).isEqualTo(data);
		assertThat(budget.logSize()).isEqualTo(log * MEGABYTE);
	}

	@Test
	void heapThatMayTakeEverythingLeavesAQuarter() {
		assertThat(Hosting.EMBEDDED.budget(4096 * MEGABYTE, 4096 * MEGABYTE).bytes()).isEqualTo(1024 * MEGABYTE);
	}

	@ParameterizedTest
	@CsvSource({ "0", "4096", "1000000" })
	void largeMachinesKeepTheLargestLimits(long megabytes) {
		MemoryBudget budget = new MemoryBudget(megabytes * MEGABYTE);
		assertThat(budget.logSize()).isEqualTo(256 * MEGABYTE);
		assertThat(budget.readerBacklog()).isEqualTo(256 * MEGABYTE);
	}

}
