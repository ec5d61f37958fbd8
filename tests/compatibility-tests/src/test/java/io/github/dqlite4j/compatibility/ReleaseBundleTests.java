package io.github.dqlite4j.compatibility;

import java.nio.file.Path;
import java.util.List;
import java.util.spi.ToolProvider;

import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests {@code build/release-bundle.sh} and {@link BundleCheckMain} on a tiny bundle with
 * our parent POM and one made-up module. {@code build/release-check.sh} tests the real
 * bundle.
 */
@Tag("slow")
class ReleaseBundleTests {

	private static final String FUNCTIONS = """
			export GNUPGHOME=$SHARED/gnupg
			group=io/github/dqlite4j
			parent=$group/dqlite4j/1.0/dqlite4j-1.0
			a=$group/a/1.0/a-1.0
			gpg() { command gpg --quiet --batch --yes --passphrase '' "$@"; }
			primary() { cat "$SHARED/fingerprint"; }
			seal() {
				for sum in md5 sha1; do ${sum}sum <$1 | cut -d ' ' -f 1 >$1.$sum; done
				gpg -abu "$(primary)!" $1
			}
			edit() { sed -i "$2" $1.pom; seal $1.pom; }
			add() { edit $a "s,</project>,$1&,"; }
			""";

	@TempDir
	private static Path shared;

	@TempDir
	private Path directory;

	@BeforeAll
	static void createKeysBundleAndCheckout() throws Exception {
		assumeTrue(Bash.run(shared, "command -v git gpg gpgv gpg-agent mvn || :").size() == 5,
				"needs Git, GnuPG and Maven");
		run(shared, """
				mkdir -m 700 gnupg
				gpg --quick-generate-key 'first key' ed25519 sign never
				gpg --with-colons --list-keys | awk -F : '$1 == "fpr" { print $10 }' >fingerprint
				gpg --quick-add-key $(primary) ed25519 sign never
				gpg --export >key.gpg
				gpg --quick-generate-key 'second key' ed25519 sign never
				gpg --faked-system-time 20200101T000000 --quick-generate-key expired ed25519 sign 1d

				git init -q checkout
				cd "$PROJECT"
				cp --parents .gitignore build/*.sh $(find tests/*/src -name BundleCheckMain.java) "$SHARED/checkout"
				cd "$SHARED"
				echo '<project/>' >checkout/pom.xml
				git -C checkout add -A
				git -C checkout -c user.name=test -c user.email=test@example.com commit -qm scripts

				mkdir bundle
				cd bundle
				mkdir -p $(dirname $parent $a)
				sed '0,/<version>[^<]*/s//<version>1.0/' "$PROJECT/pom.xml" >$parent.pom
				echo '<project>
					<parent>
						<groupId>io.github.dqlite4j</groupId><artifactId>dqlite4j</artifactId><version>1.0</version>
					</parent>
					<artifactId>a</artifactId>
					<name>A</name>
				</project>' >$a.pom
				for jar in $a{,-sources,-javadoc}.jar; do echo $jar >$jar; done
				for file in $parent* $a*; do seal $file; done
				""");
	}

	@AfterAll
	static void endAgent() throws Exception {
		run(shared, "[ ! -d gnupg ] || gpgconf --kill gpg-agent");
	}

	@Test
	void acceptsACompleteBundle() throws Exception {
		assertThat(problemsAfter(":")).isEmpty();
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			rm -r io/*                             | The bundle is empty
			echo text >README                      | / is outside the namespace
			echo text >$group/a/maven-metadata.xml | dqlite4j/a has files, but no POM
			rm $a.pom*                             | a/1.0 has files, but no POM
			cp $a.jar ${a}1.jar; seal ${a}1.jar    | a-1.01.jar is not named after its artifact and version
			rm $a.jar*                             | a-1.0.jar is missing
			rm $a-sources.jar*                     | a-1.0-sources.jar is missing
			rm $a-javadoc.jar*                     | a-1.0-javadoc.jar is missing
			cp $a.jar.asc $a-other.jar.asc         | a-1.0-other.jar is missing
			rm $a.jar.md5                          | a-1.0.jar.md5 is missing
			rm $a.pom.sha1                         | a-1.0.pom.sha1 is missing
			cp $a.pom.md5 $a.jar.md5               | a-1.0.jar.md5 must be
			cp $a.pom.sha1 $a.jar.sha1             | a-1.0.jar.sha1 must be
			rm $a-sources.jar.asc                  | a-1.0-sources.jar.asc is missing
			cp $a.pom.asc $a.jar.asc               | a-1.0.jar.asc is not this key's signature
			gpg -abu second $a.jar                 | a-1.0.jar.asc is not this key's signature
			gpg -abu first $a.jar                  | a-1.0.jar.asc was made with a subkey
			gpg -bu $(primary)! -o $a.jar{.asc,}   | a-1.0.jar.asc is not in ASCII armor
			edit $a /name/d                        | a-1.0.pom lacks name
			add '<open>'                           | a-1.0.pom or its parent is not valid XML
			add '<version>2.0</version>'           | a-1.0.pom has the coordinates of /io/github/dqlite4j/a/2.0
			add '<properties><b>2-SNAPSHOT</b></properties>' | a-1.0.pom names the snapshot 2-SNAPSHOT
			edit $parent 's/.{jna.version}/2-SNAPSHOT/'      | dqlite4j-1.0.pom names the snapshot 2-SNAPSHOT
			""")
	void namesTheOneProblemOfABrokenBundle(String damage, String problem) throws Exception {
		assertThat(problemsAfter(damage)).singleElement().asString().contains(problem);
	}

	@ParameterizedTest
	@ValueSource(strings = { "description", "url", "licenses/license/name", "licenses/license/url",
			"developers/developer/name", "scm/connection", "scm/developerConnection", "scm/url" })
	void needsMetadataInAPomOrItsParent(String path) throws Exception {
		assertThat(problemsAfter("edit $parent '/<%s>/d'".formatted(Path.of(path).getFileName())))
			.contains("/io/github/dqlite4j/a/1.0/a-1.0.pom lacks " + path + ".");
	}

	@Test
	void needsTheParent() throws Exception {
		assertThat(problemsAfter("rm $parent*"))
			.contains("/io/github/dqlite4j/dqlite4j/1.0/dqlite4j-1.0.pom is missing.");
	}

	@ParameterizedTest
	@CsvSource({ "1GB, must be smaller than 1 GB", "100, is not a valid ZIP file" })
	void needsAZipFileWithinTheLimit(String size, String problem) throws Exception {
		run(this.directory, "truncate -s " + size + " bundle.zip");
		assertThat(problems()).singleElement().asString().contains(problem);
	}

	@ParameterizedTest
	@CsvSource(delimiter = '|', quoteCharacter = '`', textBlock = """
			:                    | 1.0.0                | Name a version and a key
			:                    | 1.0.0 ''             | Name a version and a key
			:                    | 1.0.0-SNAPSHOT first | 1.0.0-SNAPSHOT is a snapshot
			:                    | first 1.0.0          | 'first' is not a version
			:                    | 1.0.0 third          | no secret key 'third'
			:                    | 1.0.0 key            | several secret keys for 'key'
			:                    | 1.0.0 expired        | can't sign
			echo >>build/jobs.sh | 1.0.0 first          | M build/jobs.sh
			touch New.java       | 1.0.0 first          | ?? New.java
			rm -rf .git          | 1.0.0 first          | is not a checkout of Git
			""")
	void commandRefusesBeforeItBuilds(String change, String arguments, String message) throws Exception {
		assertThat(run(this.directory, """
				cp -R "$SHARED/checkout" .
				cd checkout
				%s
				sh build/release-bundle.sh %s || echo "status $?"
				""".formatted(change, arguments))).anyMatch((line) -> line.contains(message)).endsWith("status 2");
	}

	@Test
	void commandSignsWithThePrimaryKeyAndKeepsOnlyAValidBundle() throws Exception {
		run(this.directory, """
				cp -R "$SHARED/checkout" "$SHARED/bundle" .
				rm bundle/$group/*/*/*.asc
				touch bundle/$group/a/maven-metadata.xml{,.md5,.sha1}
				# this Maven deploys the tiny bundle to the URL in its last argument
				printf '#!/bin/sh\\nfor last; do :; done; cp -R "%s/bundle" "${last#*file:}"' "$PWD" >mvn
				chmod +x mvn
				""");
		String command = "PATH=$PWD:$PATH sh checkout/build/release-bundle.sh 1.0.0 first";
		Path bundle = this.directory.resolve("checkout/target/dqlite4j-1.0.0-bundle.zip");
		run(this.directory, command);
		assertThat(BundleCheckMain.problemsOf(bundle, shared.resolve("key.gpg"))).isEmpty();

		run(this.directory, """
				# the first signature after each build fails, as when the prompt for the passphrase times out
				printf '\\ntouch "%s/forgotten"' "$PWD" >>mvn
				printf '#!/bin/sh\\n! rm "%s/forgotten" 2>/dev/null && exec %s "$@"' "$PWD" "$(type -P gpg)" >gpg
				chmod +x gpg
				""");
		assertThat(run(this.directory, command + " </dev/null || echo status $?"))
			.anyMatch((line) -> line.contains("Nothing was signed"))
			.endsWith("status 2");
		assertThat(run(this.directory, "echo | " + command + "; rm gpg"))
			.anyMatch((line) -> line.contains("Press Enter"));
		assertThat(BundleCheckMain.problemsOf(bundle, shared.resolve("key.gpg"))).isEmpty();

		assertThat(run(this.directory, "rm bundle/$a-javadoc*; " + command + " || echo status $?"))
			.endsWith("  /io/github/dqlite4j/a/1.0/a-1.0-javadoc.jar is missing.", "status 1");
		assertThat(bundle).doesNotExist();
	}

	private List<String> problemsAfter(String damage) throws Exception {
		run(this.directory, "cp -R \"$SHARED/bundle\" .; cd bundle; " + damage);
		String bundle = this.directory.resolve("bundle").toString();
		ToolProvider jar = ToolProvider.findFirst("jar").orElseThrow();
		assertThat(jar.run(System.out, System.err, "-cMf", bundle + ".zip", "-C", bundle, ".")).isZero();
		return problems();
	}

	private List<String> problems() throws Exception {
		return BundleCheckMain.problemsOf(this.directory.resolve("bundle.zip"), shared.resolve("key.gpg"));
	}

	private static List<String> run(Path directory, String commands) throws Exception {
		return Bash.run(directory, "SHARED='" + shared + "'\n" + FUNCTIONS + commands);
	}

}
