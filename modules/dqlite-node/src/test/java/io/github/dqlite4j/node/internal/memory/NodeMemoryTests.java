package io.github.dqlite4j.node.internal.memory;

import java.nio.file.Files;
import java.nio.file.Path;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

class NodeMemoryTests {

	@TempDir
	private Path directory;

	@Test
	void warnsAboutLargeDatabases() {
		assertThat(new NodeMemory(2L << 30, 8L << 30).problem()).isNull();
		assertThat(new NodeMemory(3L << 30, 8L << 30).problem()).contains("3072 MiB of 8192 MiB", "more memory",
				"VACUUM");
	}

	@Test
	void countsASnapshotWithItsPages() throws Exception {
		try (DqliteNode node = DqliteNode.builder(this.directory).setting(NodeKey.LOG_SIZE, "1MB").start()) {
			Sql.execute("jdbc:dqlite://" + node.address() + "/app", "CREATE TABLE t AS SELECT zeroblob(5000000) AS v");
			Awaiting.until("a snapshot is written", () -> NodeMemory.snapshotOnDisk(this.directory) > 0);
			assertThat(NodeMemory.snapshotOnDisk(this.directory)).isBetween(5_000_000L, 5_100_000L);
			assertThat(NodeMemory.of(this.directory).databases()).isBetween(5_000_000L, 5_100_000L);
		}
	}

	@Test
	void readsTheSizeOfTheDatabasesFromTheLastSnapshot() throws Exception {
		assertThat(NodeMemory.of(this.directory).databases()).isZero();
		Files.write(this.directory.resolve("snapshot-1-512-1234"), new byte[4096]);
		Files.write(this.directory.resolve("snapshot-1-1024-5678"), new byte[8192]);
		Files.write(this.directory.resolve("snapshot-1-1024-5678.meta"), new byte[10_000]);
		NodeMemory memory = NodeMemory.of(this.directory);
		assertThat(memory.databases()).isEqualTo(8192);
		assertThat(memory.machine()).isGreaterThan(1L << 28);
	}

}
