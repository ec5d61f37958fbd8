package io.github.dqlite4j.compatibility;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;

import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests what the build prints of the logs of tests.
 */
@Tag("slow")
class TestLogsTests {

	@TempDir
	private static Path directory;

	private static String console;

	@BeforeAll
	static void runFailingTests() throws IOException {
		// the script takes the place of java, which is $0
		List<String> wrapper = List.of("sh", "-c", "JAVA_HOME=${0%/bin/java} ../../build/test-jvm/bin/java \"$@\"");
		try (JavaProcess tests = JavaProcess.start(directory.resolve("console"), wrapper,
				List.of("-Ddqlite.test.logs=" + directory, "-cp", System.getProperty("java.class.path"),
						FailingTestsMain.class.getName()))) {
			console = tests.awaitEnd();
			assertThat(tests.exitStatus()).as(console).isEqualTo(134);
		}
	}

	@Test
	void passingTestLogsOnlyToItsFile() {
		assertThat(console).contains("[TIME]").doesNotContain("from a passing test");
		assertThat(logOf(FailingTestsMain.InMethod.class)).content().contains("from a passing test");
	}

	@Test
	void failureShowsWhatAllThreadsHaveLogged() {
		assertThat(console).containsSubsequence("fails()", "wrong answer",
				logOf(FailingTestsMain.InMethod.class).toString(), "[FAILED] from another thread");
	}

	@Test
	void failedSetUpShowsOnlyTheEndOfALongLog() {
		assertThat(console).containsSubsequence("no node", "[FAILED] attempt 999").doesNotContain("attempt 900");
		assertThat(logOf(FailingTestsMain.InSetUp.class)).content().contains("attempt 0", "no node");
	}

	@Test
	void crashShowsTheTestThatWasRunning() {
		assertThat(console).containsSubsequence("status 134", logOf(FailingTestsMain.InCrash.class).toString(),
				"crashes()", "[FAILED] before the crash");
	}

	private static Path logOf(Class<?> tests) {
		return directory.resolve(tests.getName() + ".log");
	}

}
