package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;

import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.PreloadedLibrary;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the edit {@code system-calls} of the engine.
 */
@Tag("slow")
class SystemCallTests {

	private static final int STATEMENTS = 500;

	@Test
	void statementsDoNotAskForTheIdsOfProcessAndThread(@TempDir Path directory) throws Exception {
		Path counts = Files.write(directory.resolve("counts"), new byte[2 * Long.BYTES]);
		List<String> wrapper = List.of("env", "COUNTED_IDS=" + counts, "sh", "-c",
				"LD_PRELOAD=\"${LD_PRELOAD:+$LD_PRELOAD:}$0\" exec \"$@\"",
				PreloadedLibrary.compile("counted-ids", directory).toString());
		try (NodeProcess node = NodeProcess.launch(Program.NODE.wrappedBy(wrapper), directory.resolve("node"),
				List.of());
				Connection connection = DriverManager
					.getConnection("jdbc:dqlite://" + node.awaitReady().address() + "/test")) {
			long[] before = read(counts);
			assertThat(before).as("the calls of the start are counted").doesNotContain(0);
			for (int i = 0; i < STATEMENTS; i++) {
				Sql.number(connection, "SELECT 1");
			}
			long[] after = read(counts);
			assertThat(after[0] - before[0]).as("calls of getpid").isLessThan(STATEMENTS / 2);
			assertThat(after[1] - before[1]).as("calls of gettid").isLessThan(STATEMENTS / 2);
		}
	}

	private static long[] read(Path counts) throws IOException {
		ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(counts)).order(ByteOrder.nativeOrder());
		return new long[] { bytes.getLong(), bytes.getLong() };
	}

}
