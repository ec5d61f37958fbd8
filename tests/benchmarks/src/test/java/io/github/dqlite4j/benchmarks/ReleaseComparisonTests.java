package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIllegalArgumentException;

/**
 * Tests for {@link ReleaseComparison}.
 */
class ReleaseComparisonTests {

	@Test
	void releaseReplacesOurModulesAndKeepsTheLibraries(@TempDir Path release) throws IOException {
		List<String> expected = new ArrayList<>(List.of("/p/benchmarks/target/classes", "/r/HikariCP.jar"));
		String ours = String.join(":", expected) + ":/p/dqlite-jdbc/target/classes"
				+ ":/p/dqlite-native/target/dqlite-native-1.jar:/r/dqlite-hibernate/1/dqlite-hibernate-1.jar";
		for (String module : ReleaseComparison.MODULES) {
			expected.add(Files.createFile(release.resolve(module + ".jar")).toString());
		}
		assertThat(ReleaseComparison.withRelease(ours, release).split(":"))
			.containsExactlyInAnyOrderElementsOf(expected);
	}

	@Test
	void comparesTheSidesRoundByRound() {
		double[] release = { 10, 20, 40, 10, 10 };
		double[] build = { 90, 30, 48, 5, 20 };
		assertThat(ReleaseComparison.cells(release, build)).isEqualTo(" | 10.00 | 30.00 | 1.50 (1.20 … 2.00) |");
	}

	@Test
	void refusesToMeasureWithoutTheRelease(@TempDir Path release) {
		Arguments arguments = new Arguments(ReleaseComparison.USAGE, List.of());
		assertThatIllegalArgumentException().isThrownBy(() -> new ReleaseComparison(release, arguments))
			.withMessageContaining("dqlite-jdbc.jar is missing");
	}

}
