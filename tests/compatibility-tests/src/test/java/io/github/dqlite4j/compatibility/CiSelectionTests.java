package io.github.dqlite4j.compatibility;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Tests which jobs {@code .ci/run} and {@code build/test-change.sh} choose, in a clone of
 * a repository that has only its scripts.
 */
class CiSelectionTests {

	private static final List<String> CONDITIONAL = List.of("engine-suite", "sanitized-tests", "sanitized-chaos",
			"boot-4.0", "browser", "s3", "tutorial", "upgrade");

	private static final String FUNCTIONS = """
			write() { mkdir -p "$(dirname "$1")"; echo text >>"$1"; }
			commit() { write "$1"; git add -A; git -c user.name=test -c user.email=test@example.com commit -qm change; }
			list() { bash .ci/run --list "$@"; }
			""";

	@TempDir
	private Path directory;

	@BeforeEach
	void createClone() throws Exception {
		assumeFalse(run("command -v git || :").isEmpty(), "needs Git");
		run("""
				git init -q origin
				cd origin
				mkdir build
				cp -R "$PROJECT/.ci" .
				cp "$PROJECT"/build/*.sh build
				commit modules/dqlite-s3/Store.java
				git clone -q . ../clone
				""");
	}

	@ParameterizedTest
	@ValueSource(strings = { "list", "write README.md; list", "list --since=HEAD",
			"commit README.md; git checkout -q --detach; list", "commit README.md; list --since=unknown",
			"commit README.md; list --all", "commit modules/new/A.java; list", "commit tests/oracle/pom.xml; list",
			"commit build/new.sh; list" })
	void runsEverythingUnlessItKnowsWhatIsUnaffected(String commands) throws Exception {
		assertThat(conditionalJobs(commands)).containsExactlyInAnyOrderElementsOf(CONDITIONAL);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			docs/backup.md, ''
			docs/tutorial.md, tutorial
			modules/dqlite-native/src/build/c/pulse.c, engine-suite s3 sanitized-chaos sanitized-tests tutorial upgrade
			modules/dqlite-native/src/test/suite/left-out, engine-suite
			modules/dqlite-jdbc/src/main/java/io/github/dqlite4j/jdbc/sql/A.java, boot-4.0 tutorial upgrade
			modules/dqlite-node/src/main/java/A.java, browser s3 tutorial upgrade
			dqlite-spring-boot-autoconfigure/src/main/java/A.java, boot-4.0 browser s3 tutorial
			sample-app/src/main/resources/static/index.html, browser
			""")
	void runsTheJobsWhoseInputsHaveChanged(String path, String jobs) throws Exception {
		assertThat(String.join(" ", conditionalJobs("commit " + path + "; commit README.md; list"))).isEqualTo(jobs);
	}

	@ParameterizedTest
	@ValueSource(strings = { "mian", "--help", "build missing.txt" })
	void testOfAChangeRefusesAnUnknownArgument(String arguments) throws Exception {
		assertThat(run("cd clone; write new.txt; bash build/test-change.sh --list " + arguments + " || echo status $?"))
			.anyMatch((line) -> line.startsWith("There is no path or commit"))
			.endsWith("status 2");
	}

	@Test
	void seesMovedAndUntrackedFiles() throws Exception {
		assertThat(conditionalJobs("git mv modules/dqlite-s3 docs; write sample-app/A.java; list --since=HEAD"))
			.containsExactly("browser", "s3");
	}

	@Test
	void takesJobsByTheirNames() throws Exception {
		assertThat(run("cd clone; list s3 node")).containsExactly("s3", "node");
		assertThat(String.join(" ", run("cd clone; list nod || echo $?"))).startsWith("There is no job or option nod.")
			.endsWith(" 2");
	}

	private List<String> conditionalJobs(String commands) throws Exception {
		List<String> lines = run("cd clone; " + commands);
		assertThat(lines).contains("integration", "readme", "statements").endsWith("alone");
		return lines.stream().filter(CONDITIONAL::contains).sorted().toList();
	}

	private List<String> run(String commands) throws Exception {
		return Bash.run(this.directory, FUNCTIONS + commands);
	}

}
