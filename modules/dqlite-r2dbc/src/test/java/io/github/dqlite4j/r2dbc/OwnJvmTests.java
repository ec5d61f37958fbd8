package io.github.dqlite4j.r2dbc;

import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.SharedNode;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that need a JVM with options of their own.
 */
@Tag("slow")
class OwnJvmTests {

	@AutoClose
	private final Database database = new Database();

	@Test
	void nothingBlocksAnEventLoop() throws IOException {
		assertThat(run("-XX:+AllowRedefinitionToAddDeleteMethods", "-Djdk.attach.allowAttachSelf",
				"-Dreactor.blockhound.shaded.net.bytebuddy.experimental=true", EventLoopMain.class.getName(),
				this.database.url()))
			.contains("blocking calls: []", "noticed a blocking call: true");
	}

	@Test
	void fiveMillionRowsPassThroughASmallHeap() throws IOException {
		assertThat(run("-Xmx64m", "-XX:+ExitOnOutOfMemoryError", ManyRowsMain.class.getName(), this.database.url(),
				"5000000"))
			.contains("rows and sum: [5000000, 12500002500000]");
	}

	private static String run(String... program) throws IOException {
		Path log = SharedNode.createDirectory().resolve("output.log");
		try (JavaProcess process = JavaProcess.start(log, List.of(),
				Stream.concat(Stream.of("-cp", System.getProperty("java.class.path")), Stream.of(program)).toList())) {
			return process.awaitEnd();
		}
	}

}
