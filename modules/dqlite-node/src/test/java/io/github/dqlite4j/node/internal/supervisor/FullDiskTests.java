package io.github.dqlite4j.node.internal.supervisor;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.RefusedIo;
import io.github.dqlite4j.testing.WritePath;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests with a full disk: a file system in memory, which an application mounts in its own
 * user namespace. They are skipped where this is not allowed.
 */
@Tag("slow")
class FullDiskTests {

	private static final long SECONDS = 120;

	private static final String MOUNT = "mount -t tmpfs -o size=96m disk \"$1\" && shift && exec \"$@\"";

	@TempDir
	private Path disk;

	@TempDir
	private Path logs;

	@ParameterizedTest
	@CsvSource({ "thread, USUAL", "process, USUAL", "thread, NO_AIO", "thread, NO_DIRECT_IO" })
	void nodeStopsUntilSpaceIsFree(String isolation, WritePath path) throws Exception {
		assumeNamespaces();
		List<String> command = new ArrayList<>(path.wrapper(this.logs));
		command.addAll(JavaProcess.command("-cp", System.getProperty("java.class.path"), FullDiskMain.class.getName(),
				this.disk.toString(), isolation));
		String output = run(command);
		assertThat(output).contains("full No space left on device")
			.containsPattern("problem stopped because only \\d+ MB were left on the disk of its data directory;"
					+ " restarts by itself when 64 MB are free")
			.contains("entries 2");
		if (path != WritePath.USUAL) {
			assertThat(output).contains(RefusedIo.NOTICE);
		}
		if (isolation.equals("process")) {
			assertThat(output).contains("restarts 0");
		}
	}

	@Test
	void reportsATooSmallDisk() throws Exception {
		assumeNamespaces();
		String output = run(JavaProcess.command("-cp", System.getProperty("java.class.path"),
				"io.github.dqlite4j.node.DqliteNodeMain", "--data-dir", this.disk.resolve("data").toString()));
		assertThat(output).containsPattern("The disk of the data directory \\S+/data has 9[56] MB left, and the dqlite"
				+ " node there does not start with less than 128 MB: ");
	}

	private void assumeNamespaces() throws Exception {
		assumeThat(run(List.of("true"))).as("file systems can be mounted in user namespaces").isEmpty();
	}

	private String run(List<String> program) throws Exception {
		List<String> command = new ArrayList<>(List.of("unshare", "--user", "--map-root-user", "--mount", "sh", "-c",
				MOUNT, "sh", this.disk.toString()));
		command.addAll(program);
		Path output = this.logs.resolve("output");
		Process process;
		try {
			process = new ProcessBuilder(command).redirectErrorStream(true).redirectOutput(output.toFile()).start();
		}
		catch (IOException ex) {
			return "There is no unshare: " + ex.getMessage();
		}
		try {
			boolean ended = process.waitFor(SECONDS, TimeUnit.SECONDS);
			assertThat(ended).as(Files.readString(output)).isTrue();
			return Files.readString(output);
		}
		finally {
			process.destroyForcibly();
		}
	}

}
