package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.spool.LocalLog;
import io.github.dqlite4j.node.internal.spool.Spool;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests when {@link BaseKeeper} asks the engine for a snapshot. A base is due after half
 * a second, and the commits are too few for the engine to take a snapshot by itself.
 */
@Tag("slow")
class SnapshotRequestTests {

	private static final String INSERT = "INSERT INTO t VALUES (1)";

	private final TestArchive test;

	private final LocalLog log;

	SnapshotRequestTests(@TempDir Path directory) throws IOException {
		this.test = new TestArchive(directory);
		this.log = new LocalLog(directory.resolve("a"), new Spool(directory, "unused", 0, 0));
	}

	@Test
	void fewCommitsGetABaseAndAnIdleClusterGetsNone() throws Exception {
		try (DqliteNode node = start()) {
			Awaiting.until("there is a new base", () -> {
				this.test.commit(node, INSERT);
				return newestBase() > 0;
			});
			assertThat(newestBase()).isLessThan(100);
			List<String> uploads = new CopyOnWriteArrayList<>();
			this.test.store.refuses = (name) -> !uploads.add(name);
			Awaiting.until("nothing is written for four periods", () -> {
				uploads.clear();
				long snapshot = this.log.snapshotIndex();
				return !Awaiting.holdsWithin(Duration.ofSeconds(2),
						() -> !uploads.isEmpty() || this.log.snapshotIndex() != snapshot);
			});
		}
	}

	@Test
	void storeThatRefusesTheBaseCausesOneSnapshot() throws Exception {
		try (DqliteNode node = start()) {
			List<String> refused = new CopyOnWriteArrayList<>();
			this.test.store.refuses = (name) -> name.contains("/base/") && refused.add(name);
			Awaiting.until("the base was refused four times", () -> {
				this.test.commit(node, INSERT);
				return refused.size() >= 4;
			});
			// the name of a base has the entry of its snapshot
			assertThat(List.copyOf(refused).subList(1, 4)).containsOnly(refused.get(1));
		}
	}

	private DqliteNode start() throws Exception {
		DqliteNode node = this.test.node("a").setting(NodeKey.ARCHIVE_RETENTION, "2s").start();
		this.test.commit(node, "CREATE TABLE t (a)");
		return node;
	}

	private long newestBase() throws IOException {
		return this.test.history().tail().baseFor(Long.MAX_VALUE).orElseThrow().last();
	}

}
