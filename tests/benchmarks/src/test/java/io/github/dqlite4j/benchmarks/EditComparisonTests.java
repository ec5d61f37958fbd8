package io.github.dqlite4j.benchmarks;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link EditComparison}.
 */
class EditComparisonTests {

	@Test
	void comparesTheEnginesRoundByRound() {
		double[] with = { 10, 20, 40, 10, 10 };
		double[] without = { 90, 30, 48, 5, 20 };
		assertThat(EditComparison.cells(with, without)).isEqualTo(" | 10.00 | 30.00 | 1.50 (1.20 … 2.00) |");
	}

	@Test
	void refusesToMeasureAnEngineThatWasNotBuilt(@TempDir Path engines) {
		Arguments arguments = new Arguments(EditComparison.USAGE, List.of("--edits", "quick-rows"));
		assertThatIllegalArgumentException().isThrownBy(() -> new EditComparison(engines, arguments))
			.withMessageContaining("without-quick-rows.so is missing");
	}

}
