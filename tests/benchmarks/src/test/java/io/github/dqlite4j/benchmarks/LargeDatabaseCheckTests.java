package io.github.dqlite4j.benchmarks;

import java.io.ByteArrayOutputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

/**
 * Tests that {@link LargeDatabaseCheck} works, not how fast anything is. They need no
 * PostgreSQL, and the slow ones need the jar of the tool.
 */
class LargeDatabaseCheckTests {

	private final ByteArrayOutputStream table = new ByteArrayOutputStream();

	private List<String> run(String tool, String line) throws Exception {
		List<String> words = new ArrayList<>(List.of(line.split(" ")));
		words.addAll(List.of("--tool", tool));
		return LargeDatabaseCheck.run(LargeOptions.of(new Arguments(LargeOptions.USAGE, words)),
				new PrintStream(this.table, true, StandardCharsets.UTF_8));
	}

	@Test
	@Tag("slow")
	void measuresEachOperationOnATableThatIsLargerThanATransactionInMemory() throws Exception {
		String tool = Objects.requireNonNull(System.getProperty("benchmarks.tool"));
		assertThat(run(tool, "--megabytes 2 --nodes 1 --node log-size=1MB")).isEmpty();
		for (LargeOperation operation : LargeOperation.values()) {
			assertThat(this.table.toString(StandardCharsets.UTF_8)).containsPattern(
					"\\| " + operation.label() + " \\| [\\d.]+ \\|  \\|  \\| \\d+ \\| \\d* \\| [\\d,]+ \\| [\\d.]+ \\| "
							+ ((operation == LargeOperation.RESTART) ? "(yes|no)" : "no") + " \\|");
		}
	}

	@Test
	@Tag("slow")
	void goesOnAfterAnOperationThatFails() throws Exception {
		assertThat(run("missing.jar", "--megabytes 1 --nodes 1 --archive false --operations check,index"))
			.containsExactly("check failed: java.io.IOException: the tool exited with 1");
		assertThat(this.table.toString(StandardCharsets.UTF_8)).contains("| check | failed after ")
			.containsPattern("\\| index \\| \\d");
	}

	@Test
	void refusesToStartIfTheDiskIsTooSmall() {
		assertThatIOException().isThrownBy(() -> run("unused.jar", "--megabytes 999999"))
			.withMessageContaining("24,999,975 MB of disk space");
	}

}
