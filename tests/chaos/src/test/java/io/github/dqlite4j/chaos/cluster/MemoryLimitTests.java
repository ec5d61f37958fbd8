package io.github.dqlite4j.chaos.cluster;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.testing.JavaProcess;
import io.github.dqlite4j.testing.MemoryLimit;
import io.github.dqlite4j.testing.NodeProcess;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

/**
 * Tests for {@link MemoryLimit}.
 */
@Tag("slow")
class MemoryLimitTests {

	@Test
	void processIsKilledAboveItsLimit() throws IOException {
		assumeTrue(MemoryLimit.ENFORCED);
		try (JavaProcess process = JavaProcess.start(GrowingMain.class)) {
			MemoryLimit limit = process.limitMemory(128);
			assertThat(limit.isExceeded()).isFalse();
			process.send("");
			process.awaitEnd();
			assertThat(process.exitStatus()).isEqualTo(137);
			assertThat(limit.isExceeded()).isTrue();
			assertThat(limit.peak()).isGreaterThan(128 << 20);
		}
	}

	@Test
	void nodeKeepsItsLimitAfterARestart(@TempDir Path directory) {
		try (NodeProcess node = NodeProcess.launch(NodeProcess.Program.NODE.limitedTo(512), directory.resolve("node"),
				List.of())) {
			node.awaitReady().kill();
			MemoryLimit first = node.memoryLimit();
			node.restart();
			assertThat(node.memoryLimit()).isNotSameAs(first);
			assertThat(node.memoryLimit().peak()).isGreaterThan(16 << 20);
			assertThat(ProcessHandle.of(node.pid()).orElseThrow().info().commandLine().orElseThrow())
				.contains("-XX:MaxRAM=512m");
		}
	}

	@Test
	void killByAFaultDoesNotHideTheKillAtTheLimit(@TempDir Path directory) {
		assumeTrue(MemoryLimit.ENFORCED);
		try (NodeProcess node = NodeProcess.launch(NodeProcess.Program.NODE.limitedTo(32), directory.resolve("node"),
				List.of())) {
			Member member = new Member(0, node, Setup.RECOMMENDED);
			node.awaitEnd();
			member.kill();
			assertThat(member.takeCrashes()).singleElement().asString().contains("killed at", "a limit of 32 MB");
		}
	}

	/**
	 * Takes 128 MB outside the heap for each byte of its input.
	 */
	static final class GrowingMain {

		public static void main(String[] args) throws IOException {
			List<ByteBuffer> buffers = new ArrayList<>();
			while (System.in.read() >= 0) {
				buffers.add(ByteBuffer.allocateDirect(128 << 20));
			}
		}

	}

}
