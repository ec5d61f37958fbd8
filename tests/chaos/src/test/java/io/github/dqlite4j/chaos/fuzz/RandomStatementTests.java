package io.github.dqlite4j.chaos.fuzz;

import java.io.IOException;
import java.nio.file.Path;

import io.github.dqlite4j.chaos.fuzz.Sample.Purpose;
import io.github.dqlite4j.testing.RestoresTimeZone;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A short run of random statements, with fixed seeds and on the usual engine.
 */
@Tag("slow")
@Tag("cost")
@RestoresTimeZone
class RandomStatementTests {

	private static final int SEEDS = 6;

	@Test
	void nodeAndDriverSurvive(@TempDir Path directory) throws IOException {
		Tally tally = new Tally();
		try (Target target = new Target(directory, null)) {
			for (int seed = 1; seed <= SEEDS; seed++) {
				Trial trial = new Trial(seed, target, tally);
				assertThat(trial.run()).as("seed %d, after%n%s", seed, String.join("\n", trial.journal())).isNull();
			}
		}
		// statements that fail early test little
		assertThat(tally.successPercent(Purpose.QUERY)).as(tally.commonFailures()).isGreaterThan(60);
		assertThat(tally.successPercent(Purpose.WRITE)).as(tally.commonFailures()).isGreaterThan(40);
	}

}
