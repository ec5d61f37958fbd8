package io.github.dqlite4j.compatibility;

import java.nio.file.Path;
import java.util.List;

import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeFalse;

/**
 * Tests which jobs {@code .ci/run} and {@code build/test-change.sh} choose, in a
 * repository that has only the POMs and these scripts. Maven and the scripts of the jobs
 * do nothing. Each test begins after a run in which all jobs have passed.
 */
@Tag("slow")
class CiSelectionTests {

	private static final String FUNCTIONS = """
			export HOME=$PWD/home PATH=$PWD/bin:$PATH JOBS=4
			write() { mkdir -p "$(dirname "$1")"; echo "${2:-# text}" >>"$1"; }
			commit() { git add -A; git -c user.name=test -c user.email=test@example.com commit -qm change; }
			list() { bash .ci/run --list "$@" 2>/dev/null; }
			""";

	@TempDir
	private static Path directory;

	private static List<String> allJobs;

	@BeforeAll
	static void passAllJobs() throws Exception {
		assumeFalse(Bash.run(directory, "command -v git || :").isEmpty(), "needs Git");
		allJobs = Bash.run(directory, FUNCTIONS
				+ """
						mkdir bin home project
						stub() { for file; do write "$file" '#!/bin/sh'; chmod +x "$file"; done; }
						stub bin/{mvn,apt-get,sudo,promtool}
						write bin/mvn 'case $* in *" -pl :$FAILING "*) exit 1 ;; *" -pl :$EDITING "*) echo >>docs/tool.md ;; esac'
						(cd "$PROJECT" && cp --parents pom.xml */pom.xml {modules,tests}/*/pom.xml .ci/* .gitignore \\
							build/{jobs,local-repository,test-change,test-times}.sh "$OLDPWD/project")
						cd project
						stub build/{sample-check,tutorial-check,previous-release,earlier-driver,with-s3,with-libc}.sh \\
							modules/dqlite-native/src/build/build-engine.sh
						write modules/dqlite-tool/src/test/java/PageTests.java '"docs/tool.md" "deploy"'
						write modules/dqlite-flyway/src/test/java/SlowTests.java '@Tag("slow")'
						write modules/dqlite-s3/src/main/Store.java
						git init -q
						commit
						git tag passed
						list
						bash .ci/run >../first.log 2>&1 || { cat ../first.log; exit 1; }
						cp -R ../home ../remembered
						""");
		assertThat(allJobs).contains("integration", "flyway", "readme").endsWith("alone");
	}

	@Test
	void secondRunOnlyRunsTheTestCommandAndSaysWhy() throws Exception {
		List<String> output = run("bash .ci/run");
		assertThat(output).filteredOn((line) -> line.contains(" is skipped: it passed on the same inputs ("))
			.hasSameSizeAs(allJobs);
		assertThat(output).anyMatch((line) -> line.startsWith("Lint and mvn verify have passed"))
			.noneMatch((line) -> line.contains(" passed in "));
	}

	@Test
	void failedJobIsTheOnlyOneThatRunsAgain() throws Exception {
		assertThat(run("FAILING=dqlite-jdbc bash .ci/run --all >../failed.log 2>&1 || echo status $?; list"))
			.containsExactly("status 1", "driver");
	}

	@Test
	void jobIsNotRememberedIfItsInputsChangeWhileItRuns() throws Exception {
		assertThat(run("""
				rm "$HOME"/.cache/dqlite4j/passed/{tool,node}-*
				mkdir docs
				EDITING=dqlite-tool bash .ci/run >../edited.log 2>&1
				rm -r docs
				list
				""")).containsExactly("tool");
	}

	@ParameterizedTest
	@ValueSource(strings = { "list --all", "rm -r \"$HOME\"/.cache; list", "write new.txt; commit; list",
			"write modules/new/src/main/A.java; commit; list", "write tests/oracle/pom.xml; commit; list",
			"write build/new.sh; commit; list", "DQLITE_ENGINE_ARCHITECTURES=all list" })
	void runsEverythingUnlessItKnowsWhatIsUnaffected(String commands) throws Exception {
		assertThat(run(commands)).isEqualTo(allJobs);
	}

	@ParameterizedTest
	@CsvSource(
			textBlock = """
					docs/backup.md, ''
					docs/tutorial.md, tutorial
					deploy/Dockerfile, tool s3 musl old-glibc tutorial api-calls
					build/sample-check.sh, readme
					modules/dqlite-native/src/test/suite/left-out, engine-suite api-calls
					modules/dqlite-jdbc/src/test/java/ATests.java, driver api-calls
					modules/dqlite-flyway/src/main/A.java, boot-4.0 autoconfigure flyway readme sample browser alerts s3 tutorial api-calls
					sample-app/src/main/resources/static/index.html, readme sample browser alerts api-calls
					""")
	void runsTheJobsWhoseInputsHaveChanged(String path, String jobs) throws Exception {
		assertThat(String.join(" ", run("write " + path + "; commit; list"))).isEqualTo(jobs);
	}

	@Test
	void engineAndDriverAreInputsOfAllThatUseThem() throws Exception {
		assertThat(run("write modules/dqlite-native/src/build/c/pulse.c; commit; list"))
			.isEqualTo(allJobs.stream().filter((job) -> !job.matches("driver|sql")).toList());
		assertThat(run("write modules/dqlite-jdbc/src/main/A.java; commit; list"))
			.isEqualTo(allJobs.stream().filter((job) -> !job.matches("engine-suite|sql")).toList());
		assertThat(run("write modules/dqlite-sql/src/main/A.java; commit; list"))
			.isEqualTo(allJobs.stream().filter((job) -> !job.equals("engine-suite")).toList());
	}

	@Test
	void seesMovedAndUntrackedFilesUnlessAJobTestsAClone() throws Exception {
		assertThat(run("mv modules/dqlite-s3/src/main/{Store,Other}.java; list")).contains("s3", "sample")
			.doesNotContain("readme", "node");
		assertThat(run("write sample-app/src/A.java; list")).containsExactly("sample", "browser", "alerts",
				"api-calls");
	}

	@Test
	void tutorialIsAlsoAnInputOfTestsThatNameIt() throws Exception {
		assertThat(run("""
				page=docs/tutorial.md
				write modules/dqlite-flyway/src/test/java/GuideTests.java '"'$page'"'
				bash .ci/run >../named.log 2>&1
				write $page
				list
				""")).containsExactly("boot-4.0", "flyway", "tutorial", "api-calls");
	}

	@ParameterizedTest
	@ValueSource(strings = { "abc", "0", "-1", "1.5" })
	void refusesAnInvalidNumberOfJobs(String number) throws Exception {
		assertThat(String.join(" ", run("JOBS=" + number + " bash .ci/run --list || echo $?")))
			.startsWith("JOBS is '" + number + "'.")
			.endsWith(" 2");
	}

	@Test
	void takesJobsByTheirNames() throws Exception {
		assertThat(run("list s3 node")).containsExactly("s3", "node");
		assertThat(String.join(" ", run("bash .ci/run nod || echo $?"))).startsWith("There is no job or option nod.")
			.endsWith(" 2");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			modules/dqlite-node/src/main/A.java, dqlite-node all
			modules/dqlite-s3/pom.xml, dqlite-s3 quick
			dqlite-spring-boot-starter/pom.xml, sample-app quick
			modules/dqlite-s3/src/test/java/ATests.java, dqlite-s3 all ATests
			deploy/Dockerfile, dqlite-tool all PageTests
			""")
	void testOfAChangeTakesItsSubjectFromTheSameMap(String path, String tests) throws Exception {
		assertThat(run("write " + path + "; bash build/test-change.sh --list")).containsExactly(tests);
	}

	@ParameterizedTest
	@ValueSource(strings = { "mian", "--help", "build missing.txt" })
	void testOfAChangeRefusesAnUnknownArgument(String arguments) throws Exception {
		assertThat(run("write new.txt; bash build/test-change.sh --list " + arguments + " || echo status $?"))
			.anyMatch((line) -> line.startsWith("There is no path or commit"))
			.endsWith("status 2");
	}

	private static List<String> run(String commands) throws Exception {
		return Bash.run(directory, FUNCTIONS + """
				rm -r home
				cp -R remembered home
				cd project
				git reset -q --hard passed
				git clean -qfd
				""" + commands);
	}

}
