package io.github.dqlite4j.tool;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import picocli.CommandLine;

import static org.assertj.core.api.Assertions.assertThatNoException;

/**
 * Tests that the tool accepts the command lines that its releases accepted.
 */
@Execution(ExecutionMode.SAME_THREAD)
class ReleasedCommandsTests {

	private static final List<String> CLUSTERS = List.of(
			"--nodes db1:9001,db2:9001 --database app --option readTimeout=1m --timeout 10s --json",
			"-n db1:9001 -d app -o readTimeout=1m", "--url jdbc:dqlite://db1:9001/app",
			"-u jdbc:dqlite://db1:9001/app");

	private static final CommandLine tool = DqliteTool.commandLine();

	@ParameterizedTest
	@MethodSource
	void commandLineIsAccepted(String line) {
		assertThatNoException().isThrownBy(() -> tool.parseArgs(line.split(" ")));
	}

	static Stream<String> commandLineIsAccepted() throws IOException {
		return Files.readAllLines(Path.of("src/test/resources/released/commands.txt"))
			.stream()
			.filter((line) -> !line.isEmpty() && !line.startsWith("#"))
			.flatMap((line) -> CLUSTERS.stream().map((cluster) -> line.replace("...", cluster)))
			.distinct();
	}

}
