package io.github.dqlite4j.natives;

import java.nio.file.Path;

import io.github.dqlite4j.natives.Machine.Result;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

@Tag("slow")
class EngineBuildTests {

	private static final String SHOW = "sh build/show-engine.sh shown cache";

	private static final String MISSING = "target/classes/io/github/dqlite4j/native/missing.txt";

	private static final String LACKING = "target/lacking.txt";

	private static final String OWN = "DQLITE_ENGINE_ARCHITECTURES=own ";

	private Machine machine;

	@BeforeEach
	void createMachine(@TempDir Path directory) throws Exception {
		this.machine = new Machine(directory);
	}

	private static String build(String kind) {
		return "sh build/build-engine.sh " + kind + " \"$PWD/target\" cache";
	}

	@ParameterizedTest
	@ValueSource(strings = { "cp made/dqlite_* local", "cp made/dqlite_* mirror/pool/main/d/dqlite",
			"mkdir web/deb.debian.org; cp made/dqlite_* web/deb.debian.org",
			"mkdir web/launchpad.net; cp made/dqlite_* web/launchpad.net", "cp made/v1.tar.gz web",
			"cp made/v1.tar.gz local/dqlite-1.tar.gz", "cp made/*.orig.* web/kept-source" })
	void takesTheSourceFromAnyPlaceAndKeepsIt(String place) throws Exception {
		this.machine.prepare(place + "; " + SHOW);
		assertThat(this.machine.file("shown/edited/src/a.c")).hasContent("edited\ntwo\n");
		assertThat(this.machine.file("shown/edits.diff")).content().contains("-one\n+edited\n two\n", "dqlite4j/");
		this.machine.prepare("rm -rf local/* web mirror shown; " + SHOW);
		assertThat(this.machine.file("shown/edited/src/a.c")).hasContent("edited\ntwo\n");
	}

	@ParameterizedTest
	@ValueSource(strings = { "echo mine >>shown/edited/src/a.c", "git -C shown/edited branch mine" })
	void keepsARepositoryInWhichSomebodyHasWorked(String work) throws Exception {
		assumeTrue(this.machine.run("command -v git").status() == 0, "needs Git");
		this.machine.prepare("cp made/dqlite_* local; " + SHOW + "; " + SHOW + "; " + work);
		Result result = this.machine.run(SHOW);
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains("has your changes");
		this.machine.prepare("rm -rf shown/edited; " + SHOW);
	}

	@Test
	void takesAStringAsALiteralAnchor() throws Exception {
		this.machine.prepare("""
				mkdir edits
				echo 'call(*a);' >a.c
				echo literal >edits/series
				echo "change 'a.c', 'call(*', 'other(';" >edits/literal.pl
				perl build/edit.pl . edits
				""");
		assertThat(this.machine.file("a.c")).hasContent("other(a);");
	}

	@ParameterizedTest
	@ValueSource(strings = { "local/dqlite_1.orig.tar.gz", "mirror/pool/main/d/dqlite/dqlite_1.orig.tar.gz",
			"web/v1.tar.gz", "web/kept-source" })
	void refusesASourceWithOtherContent(String place) throws Exception {
		this.machine.prepare("echo >made/repacked/more; tar czf " + place + " -C made repacked");
		Result result = this.machine.run(SHOW);
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains("is not used: its SHA-256 is", "dqlite_1.orig.tar.gz (SHA-256 ");
	}

	@Test
	void showsEachEditAsACommitWithItsReasonAndTests() throws Exception {
		assumeTrue(this.machine.run("command -v git").status() == 0, "needs Git");
		this.machine.prepare("""
				cp made/dqlite_* local
				echo 'second  SomeTests#one SomeTests#two' >>build/edits/series
				sed -i '1i # It begins.' build/edits/first.pl
				cat >build/edits/second.pl <<'END'
				# It goes
				# on. That is new.
				#
				# Before, it stopped.
				needs 'first';
				change 'src/a.c', qr/edited/, 'again';
				END
				""" + SHOW);
		String git = "GIT_CONFIG_GLOBAL=/dev/null git --git-dir=shown/edited/.git ";
		assertThat(this.machine.run(git + "log --format=%s original..").output().lines())
			.containsExactly("second: It goes on", "first: It begins", "Add our own files, which the edits call");
		assertThat(this.machine.run(git + "show --format=%b").output())
			.startsWith("That is new.\n\nBefore, it stopped.\n\nTest: SomeTests#one\nTest: SomeTests#two\n")
			.endsWith("-edited\n+again\n two\n");
	}

	@Test
	void newerSourceServesALocalBuildIfAllEditsFit() throws Exception {
		offerNewerSource("");
		Result result = this.machine.run(SHOW);
		assertThat(result.status()).as(result.output()).isZero();
		assertThat(result.output()).contains("WARNING: dqlite 1 was found nowhere. This build uses Debian's 2,");

		offerNewerSource("echo one >>made/dqlite-1/src/a.c");
		result = this.machine.run(SHOW);
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains("The edit first does not fit: src/a.c has 2 places like");
	}

	@Test
	void releaseRefusesANewerSource() throws Exception {
		offerNewerSource("");
		Result result = this.machine.run(build("release"));
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains("The engine can't be built. dqlite_1.orig.tar.gz");
	}

	private void offerNewerSource(String change) throws Exception {
		assumeTrue(this.machine.run("command -v dpkg").status() == 0, "only Debian's tools fetch a newer source");
		this.machine.prepare(change + """

				mkdir -p newer
				echo 'Version: 2-1' >newer/dqlite_2-1.dsc
				tar czf newer/dqlite_2.orig.tar.gz -C made dqlite-1
				""");
		this.machine.install("apt-get",
				"case $* in *--download-only*) cp '%s'/* . ;; esac".formatted(this.machine.file("newer")));
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`',
			textBlock = """
					first second | change 'src/a.c', qr/one/, '';   | The edit second does not fit: src/a.c has 0 places
					first second | change 'src/b.c', qr/one/, '';   | src/b.c can't be read
					first second | change 'src/dqlite4j/hooks/members/pulse.c', qr/^/, ' '; | An edit changes one of our own files
					second first | needs 'first';                   | it needs the edit first
					first        | 1;                               | The edit second is not in the series
					""")
	void editThatDoesNotFitIsAnError(String series, String edit, String message) throws Exception {
		provideAllSources();
		this.machine.prepare(
				"printf '%%s\\n' %s >build/edits/series; echo \"%s\" >build/edits/second.pl".formatted(series, edit));
		Result result = this.machine.run(build("local"));
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains(message);
		assertThat(this.machine.file(MISSING)).doesNotExist();
	}

	@Test
	void releaseNeedsBothArchitectures() throws Exception {
		provideAllSources();
		Result result = this.machine.run(build("release"));
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains("A release needs the library for");
	}

	@Test
	void otherArchitectureIsOnlyLeftOutOfALocalBuildThatAsksForIt() throws Exception {
		provideCrossCompiler("exit 0");
		assertThat(architecturesAfter(OWN + build("local"))).hasSize(2);
		assertThat(this.machine.file(LACKING)).content().hasLineCount(2).contains("=own leaves it out");
		assertThat(architecturesAfter(build("local"))).hasSize(4);
		assertThat(this.machine.file(LACKING)).isEmptyFile();
		assertThat(architecturesAfter(OWN + build("release"))).hasSize(4);
		Result result = this.machine.run("DQLITE_ENGINE_ARCHITECTURES=arm " + build("local"));
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains("is arm, and must be all or own");
	}

	@Test
	void firstCommandBuildsOneEngineAndAJarAddsTheOthers() throws Exception {
		provideCrossCompiler("exit 0");
		assertThat(architecturesAfter(build("own"))).hasSize(1);
		assertThat(architecturesAfter(build("local"))).hasSize(4);
		assertThat(architecturesAfter(build("own"))).hasSize(4);
		assertThat(this.machine.file("cache/compiled")).content().hasLineCount(4);
	}

	@Test
	void buildForTestsMakesOneEngineUnlessItIsAskedForMore() throws Exception {
		provideCrossCompiler("exit 0");
		assertThat(architecturesAfter(build("tested"))).hasSize(1);
		assertThat(this.machine.file(LACKING)).content().hasLineCount(3).contains("mvn install adds it");
		assertThat(architecturesAfter(OWN + build("tested"))).hasSize(2);
		assertThat(architecturesAfter("DQLITE_ENGINE_ARCHITECTURES=all " + build("tested"))).hasSize(4);
		assertThat(this.machine.file("cache/compiled")).content().hasLineCount(4);
	}

	@Test
	void releaseNeedsOnlyTheArchivesOfTheMakers() throws Exception {
		provideCrossCompiler("exit 0");
		this.machine.prepare("rm local/*; cp made/v1.tar.gz web");
		Result result = this.machine.run(build("release"));
		assertThat(result.status()).as(result.output()).isZero();
		assertThat(result.output()).contains("downloading the source of lz4 1", "compiling dqlite 1")
			.doesNotContain("WARNING");
		assertThat(this.machine.file(MISSING).resolveSibling("lz4.copyright")).content()
			.contains("Use it freely.", "/* By others,\n * also free. */")
			.doesNotContain("int code");
	}

	@Test
	void releaseAddsToTheEnginesOfALocalBuild() throws Exception {
		provideCrossCompiler("exit 0");
		assertThat(architecturesAfter(OWN + build("local"))).hasSize(2);
		assertThat(architecturesAfter(OWN + build("release"))).hasSize(4);
		assertThat(this.machine.file("cache/compiled")).content().hasLineCount(4);
	}

	@Test
	void namesThePlatformsWithoutACompilerUntilThereIsOne() throws Exception {
		provideCrossCompiler("exit 1");
		assertThat(architecturesAfter(build("local"))).hasSize(2);
		assertThat(this.machine.file(LACKING)).content()
			.hasLineCount(2)
			.contains("with glibc: This machine has no compiler", "with musl (Alpine): This machine has no compiler");
		this.machine.prepare("for name in aarch64 x86_64; do cp bin/musl-gcc bin/$name-linux-gnu-gcc; done");
		assertThat(architecturesAfter(build("local"))).hasSize(4);
	}

	@Test
	void keepsItsOwnEngineIfTheSourcesForTheOthersAreGone() throws Exception {
		provideCrossCompiler("exit 0");
		assertThat(architecturesAfter(build("own") + "; rm -r local/* cache/sources; " + build("local"))).hasSize(1);
		assertThat(this.machine.file(MISSING)).doesNotExist();
		assertThat(this.machine.file(LACKING)).content().hasLineCount(3).contains("could not be downloaded");
	}

	@Test
	void engineThatNeedsANewerGlibcIsNamedAndIsNoRelease() throws Exception {
		provideCrossCompiler("exit 0");
		this.machine.prepare("NEEDED=2.38 " + build("local"));
		assertThat(this.machine.file(LACKING)).content().hasLineCount(2).contains("x86-64 with glibc before 2.38");
		Result result = this.machine.run("NEEDED=2.38 " + build("release"));
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains("This release would not run on:", "ARM64 with glibc before 2.38");
	}

	@Test
	void editMustCompileForTheArchitectureThatIsLeftOut() throws Exception {
		provideCrossCompiler("case $* in *src/a.c) exit 1 ;; esac");
		Result result = this.machine.run(OWN + build("local"));
		assertThat(result.status()).isOne();
		assertThat(result.output()).contains("src/a.c does not compile for");
	}

	/**
	 * The tiny sources can't be compiled, so the steps that would do that write a text.
	 */
	private void provideCrossCompiler(String script) throws Exception {
		provideAllSources();
		this.machine.install("aarch64-linux-gnu-gcc", script);
		this.machine.install("x86_64-linux-gnu-gcc", script);
		for (String compiler : Machine.MUSL_COMPILERS) {
			this.machine.install(compiler, "exit 0");
		}
		this.machine.install("readelf",
				"case $PWD in *-musl) ;; *) printf 'Name: GLIBC_%s\\n' 2.3 $NEEDED 2.9 ;; esac");
		this.machine.prepare("""
				cat >>build/compile.sh <<'END'
				prepare_libraries() { mkdir -p "$work/libraries/include" "$work/dqlite/include"; }
				compile_libraries() { :; }
				compile_dqlite() { :; }
				link_engine() {
					mkdir -p "$work/objects/$platform"
					cd "$work/objects/$platform"
					echo "$platform" | tee libdqlite.so.0 libdqlite.so.0.debug >>"$cache/compiled"
					needed_c_library >needs.txt
				}
				END
				""");
	}

	private String[] architecturesAfter(String command) throws Exception {
		this.machine.prepare(command);
		return this.machine.file(MISSING).getParent().toFile().list((parent, name) -> name.startsWith("linux-"));
	}

	private void provideAllSources() throws Exception {
		this.machine.prepare("""
				cp made/dqlite_* local
				for part in sqlite3 libuv1 lz4; do
					sed -n "s/^dqlite\\././p" build/sources.properties | sed "s/^/$part/" >more
					cat more >>build/sources.properties
				done
				""");
	}

	@Test
	void localBuildRecordsWhatIsMissing() throws Exception {
		this.machine.prepare("CC=false " + build("local"));
		assertThat(this.machine.file(MISSING)).content().contains("This machine lacks a C compiler (false)");
		this.machine.prepare(build("local"));
		assertThat(this.machine.file(MISSING)).content().contains("dqlite_1.orig.tar.gz", "DQLITE_ENGINE_SOURCES");
		assertThat(this.machine.file("target/other-platform")).doesNotExist();
		this.machine.install("uname", "echo Darwin");
		this.machine.prepare(build("local"));
		assertThat(this.machine.file(MISSING)).content().contains("only runs on Linux", "This is Darwin");
		assertThat(this.machine.file(LACKING)).content().contains("not even a Linux server");
		assertThat(this.machine.file("target/other-platform")).exists();
		assertThat(this.machine.run(build("release")).status()).isOne();
	}

}
