package io.github.dqlite4j.compatibility;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.concurrent.TimeUnit;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Runs commands for the tests of the project's scripts.
 */
final class Bash {

	private Bash() {
	}

	/**
	 * Returns the output of commands that must succeed. In them, {@code $PROJECT} is the
	 * root of the project.
	 */
	static List<String> run(Path directory, String commands) throws Exception {
		Path log = directory.resolve("log");
		ProcessBuilder builder = new ProcessBuilder("bash", "-ec", commands).directory(directory.toFile())
			.redirectErrorStream(true)
			.redirectOutput(log.toFile());
		// in a hook of Git, these name the project's repository
		builder.environment().keySet().removeIf((name) -> name.startsWith("GIT_"));
		builder.environment()
			.putAll(Map.of("PROJECT", Path.of("../..").toRealPath().toString(), "GIT_CONFIG_GLOBAL", "/dev/null"));
		Process process = builder.start();
		try {
			assertThat(process.waitFor(2, TimeUnit.MINUTES)).as("%s has ended", commands).isTrue();
			assertThat(process.exitValue()).as(Files.readString(log)).isZero();
			return Files.readAllLines(log);
		}
		finally {
			process.destroyForcibly();
		}
	}

}
