package io.github.dqlite4j.chaos.cluster;

import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for {@link NodeCrash}, which begins with the reason of the crash.
 */
class NodeCrashTests {

	@ParameterizedTest
	@CsvSource(delimiter = ';', quoteCharacter = '"', textBlock = """
			134 ; java: src/vfs.c:2041: vfsHeader: Assertion `rv == 0' failed.
			134 ; double free or corruption (!prev)
			134 ; #  SIGSEGV (0xb) at pc=0x00007f2c1c5f2a10, pid=4711, tid=4735
			""")
	void reasonIsTheMessageOfTheProcess(int status, String line) {
		assertThat(new NodeCrash("node 0", status, "ready\n" + line + "\nmore"))
			.hasToString("node 0 crashed: " + line + "\nThe last lines of its log:\nready\n" + line + "\nmore");
	}

	@ParameterizedTest
	@CsvSource({ "139, signal 11", "1, exit status 1" })
	void reasonIsTheExitStatusWithoutAMessage(int status, String reason) {
		assertThat(new NodeCrash("node 0", status, "ready")).asString().startsWith("node 0 crashed: " + reason + "\n");
	}

}
