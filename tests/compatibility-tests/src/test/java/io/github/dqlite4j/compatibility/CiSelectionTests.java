package io.github.dqlite4j.compatibility;

import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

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

	private static final String FRESH_CLONE = """
			rm -rf "$HOME"/.cache ../clone
			git clone -q . ../clone
			cd ../clone
			""";

	/**
	 * These only exist on x86-64.
	 */
	private static final List<String> OTHER_JOBS = List.of("musl", "old-glibc");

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
						stub bin/{mvn,apt-get,sudo,promtool,actionlint}
						write bin/mvn 'case $* in *" -pl :$FAILING "*) exit 1 ;; *" -pl :$EDITING "*) echo >>docs/tool.md ;; esac'
						(cd "$PROJECT" && cp --parents pom.xml */pom.xml {modules,tests}/*/pom.xml .ci/* .gitignore \\
							build/{jobs,local-repository,test-change,test-times}.sh "$OLDPWD/project")
						cd project
						stub build/{sample-check,tutorial-check,previous-release,with-s3,with-libc}.sh \\
							modules/dqlite-native/src/{build/build-engine,test/c/run-tests,test/sqlite-suite/run-suite,test/unedited/build-server}.sh
						write modules/dqlite-tool/src/test/java/PageTests.java '"docs/tool.md" "deploy"'
						for module in $(cd "$PROJECT" && grep -rl '@Tag("slow")' {.,modules,tests}/*/src/test | sed 's|/src/.*||' | uniq); do
							write "$module/src/test/java/SlowTests.java" '@Tag("slow")'
						done
						write modules/dqlite-s3/src/main/Store.java
						git init -q -b main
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

	@Test
	void jobPassesAlthoughGitCannotReadTheWorkTreeAtItsEnd() throws Exception {
		assertThat(
				run("""
						rm "$HOME"/.cache/dqlite4j/passed/tool-*
						mkdir -p ../failing
						printf '#!/bin/sh\\n[ "$1" = add ] && [ -d target/jobs ] && exit 128\\nexec %s "$@"' "$(command -v git)" >../failing/git
						chmod +x ../failing/git
						rm -rf target
						PATH=$PWD/../failing:$PATH bash .ci/run >../unread.log 2>&1 || echo status $?
						list
						"""))
			.containsExactly("tool");
	}

	@ParameterizedTest
	@ValueSource(strings = { "list --all", "write new.txt; commit; list",
			"write modules/new/src/main/A.java; commit; list", "write pom.xml; commit; list",
			"write build/jobs.sh; commit; list", "DQLITE_ENGINE_ARCHITECTURES=all list" })
	void runsEverythingUnlessItKnowsWhatIsUnaffected(String commands) throws Exception {
		assertThat(run(commands)).isEqualTo(allJobs);
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			docs/backup.md, ''
			docs/tutorial.md, tutorial
			deploy/Dockerfile, tool alerts
			build/sample-check.sh, readme
			build/new.sh, compatibility-tests
			.github/workflows/ci.yml, workflows
			tests/oracle/pom.xml, oracle-tests postgresql
			modules/dqlite-native/src/test/suite/left-out, engine-suite
			modules/dqlite-native/src/test/c/support/disk.c, engine-units
			modules/dqlite-jdbc/src/test/java/ATests.java, driver api-calls
			modules/dqlite-flyway/src/main/A.java, spring autoconfigure boot-4.0 flyway unedited-engine api-calls
			modules/dqlite-native/src/test/unedited/server.c, unedited-engine
			tests/library-tests/src/test/java/io/unedited/ACheck.java, unedited-engine api-calls
			sample-app/src/main/resources/static/index.html, readme sample browser alerts tutorial
			tests/dqlite-integration-tests/src/test/resources/answers/a.sql, integration-sql
			tests/dqlite-integration-tests/src/test/java/io/failover/ATests.java, integration api-calls
			""")
	void runsTheJobsOfTheSubjectThatHasChanged(String path, String jobs) throws Exception {
		assertThat(String.join(" ", run("write " + path + "; commit; list")).split(" "))
			.containsExactlyInAnyOrder(jobs.split(" "));
	}

	@Test
	void libraryForSpringIsAlsoTestedInApplications() throws Exception {
		assertThat(run("write modules/dqlite-spring/pom.xml; commit; list")).containsExactlyInAnyOrder("spring",
				"autoconfigure", "boot-4.0", "library-tests", "reactive-tests", "sample", "alerts", "tutorial",
				"unedited-engine");
		assertThat(run("write modules/dqlite-spring/pom.xml; bash build/test-change.sh --list"))
			.containsExactlyInAnyOrder("dqlite-spring quick", "dqlite-spring-boot-autoconfigure quick");
	}

	@ParameterizedTest
	@ValueSource(strings = { "", FRESH_CLONE })
	void compilerNeedsNoSanitizerAndEngineNoBrowser(String machine) throws Exception {
		assertThat(run(machine + "write modules/dqlite-sql/src/main/A.java; commit; list"))
			.contains("sql", "integration-sql", "postgresql", "liquibase")
			.doesNotContain("sanitized-tests", "sanitized-chaos", "statements", "musl", "s3");
		assertThat(run(machine + "write modules/dqlite-native/src/main/c/hooks/members/pulse.c; commit; list"))
			.contains("engine-units", "engine-suite", "integration-engine", "sanitized-tests", "sanitized-chaos")
			.contains("upgrade")
			.doesNotContain("browser", "liquibase", "library-tests");
	}

	@ParameterizedTest
	@CsvSource(textBlock = """
			modules/dqlite-jdbc/src/main/java/io/github/dqlite4j/protocol/A.java, true
			modules/dqlite-jdbc/src/main/java/io/github/dqlite4j/jdbc/A.java, true
			modules/dqlite-jdbc/src/main/java/io/github/dqlite4j/jdbc/internal/session/A.java, true
			modules/dqlite-sql/src/main/A.java, true
			modules/dqlite-hibernate/src/main/A.java, true
			modules/dqlite-native/src/build/sources.properties, true
			modules/dqlite-native/src/build/edits/leases.pl, false
			modules/dqlite-native/src/main/c/rows/a.c, false
			modules/dqlite-node/src/main/A.java, false
			""")
	void uneditedEngineIsTestedWhenTheDriverOrThePinsChange(String path, boolean isChosen) throws Exception {
		assertThat(run("write " + path + "; commit; list").contains("unedited-engine")).isEqualTo(isChosen);
	}

	@Test
	void eachJobHasASubjectAndEachSubjectNamesRealJobs() throws Exception {
		List<String> named = run("""
				. .ci/map.sh
				read_pages
				(cd "$PROJECT" && find . -name target -prune -o -name .git -prune -o -type f -printf '%P\\n') |
					while read -r path; do map "$path"; printf '%s\\n' $affected; done | sort -u | grep -vx -e all -e ''
				""");
		assertThat(named).containsAll(allJobs)
			.isSubsetOf(Stream.concat(allJobs.stream(), OTHER_JOBS.stream()).toList());
	}

	@Test
	void withNothingRememberedItTakesTheLastHoursAndNamesWhatItLeaves() throws Exception {
		List<String> output = run("""
				write build/with-s3.sh
				GIT_COMMITTER_DATE="$(($(date +%s) + 7 * 3600)) +0000" commit
				""" + FRESH_CLONE + "bash .ci/run");
		assertThat(output).filteredOn((line) -> line.contains(" passed in "))
			.singleElement()
			.asString()
			.startsWith("s3 ");
		assertThat(output).anyMatch((line) -> line.startsWith("Lint and mvn verify have passed"))
			.anyMatch((line) -> line.matches("Left to .ci/run --all, because their subjects .* browser .*alone"));
	}

	@ParameterizedTest
	@ValueSource(strings = { "git checkout -qb work; write docs/tutorial.md; commit; git push -qu origin work",
			"git checkout -q --detach; write docs/tutorial.md; commit",
			"git remote remove origin; git checkout -qb work; write docs/tutorial.md; commit" })
	void branchIsComparedWithMain(String branch) throws Exception {
		assertThat(run(FRESH_CLONE + branch + " >/dev/null; write docs/backup.md; list")).containsExactly("tutorial");
	}

	@Test
	void takesTheBaseThatIsGiven() throws Exception {
		assertThat(run("rm -r \"$HOME\"/.cache; write docs/tutorial.md; commit; list --since=passed"))
			.containsExactly("tutorial");
		assertThat(String.join(" ", run("bash .ci/run --since=mian || echo $?")))
			.startsWith("There is no commit 'mian'.")
			.endsWith(" 2");
	}

	/**
	 * Bash takes the start of its clock from the variable {@code SECONDS}.
	 */
	@Test
	void lateJobsAreLeftToTheNextRunUnlessAllAreAskedFor() throws Exception {
		String late = FRESH_CLONE + "write docs/tutorial.md; commit; SECONDS=3000 bash .ci/run ";
		assertThat(run(late + "; list --since=HEAD")).noneMatch((line) -> line.contains(" passed in "))
			.anyMatch((line) -> line.endsWith("because no job begins after 50 minutes: tutorial"))
			.endsWith("tutorial");
		assertThat(run(late + "--all")).filteredOn((line) -> line.contains(" passed in ")).hasSameSizeAs(allJobs);
	}

	@Test
	void jobThatRunsTooLongIsStoppedAndStaysDue() throws Exception {
		assertThat(run(endlessTutorial("all is well")))
			.anyMatch((line) -> line.endsWith("stopped after 75 minutes, with no failure so far: tutorial"))
			.endsWith("status 0", "tutorial");
	}

	@Test
	void stoppedJobFailsTheRunIfOneOfItsTestsHasFailed() throws Exception {
		assertThat(run(endlessTutorial("[FAILED] wrong row"))).contains("[FAILED] wrong row")
			.endsWith("status 1", "tutorial");
	}

	/**
	 * The job prints a line, and then lets the clock of the run jump to its end.
	 */
	private static String endlessTutorial(String line) {
		return """
				write build/tutorial-check.sh 'echo "%s"; kill -USR1 $RUN; sleep 200'
				echo 'export RUN=$$; unset BASH_ENV; trap SECONDS=4500 USR1' >../clock.sh
				BASH_ENV=../clock.sh bash .ci/run && echo status 0 || echo status $?
				list
				""".formatted(line);
	}

	@Test
	void runWithOtherPropertiesIsNotRemembered() throws Exception {
		assertThat(run("write docs/tutorial.md; bash .ci/run --all -Dseed=2 >../seeded.log 2>&1; list"))
			.containsExactly("tutorial");
	}

	@Test
	void seesMovedAndUntrackedFilesUnlessAJobTestsAClone() throws Exception {
		assertThat(run("mv modules/dqlite-s3/src/main/{Store,Other}.java; list")).containsExactly("s3", "api-calls");
		assertThat(run("write sample-app/src/A.java; list")).containsExactly("sample", "browser", "alerts", "tutorial",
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
				""")).containsExactly("flyway", "tutorial");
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
