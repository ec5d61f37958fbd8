package io.github.dqlite4j.node;

import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Collections;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.node.internal.raft.LogPosition;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code newest-snapshot}, with a directory as the recovery of an
 * earlier release leaves it: the last entry has the term 1, after later terms.
 */
class RecoveredSnapshotTests {

	private static final int ROWS = 20;

	@TempDir
	private Path directory;

	@Test
	void keepsAndLoadsASnapshotThatEndsWithTheRecovery(@TempDir Path other) throws Exception {
		// only an election raises the term
		try (DqliteNode first = DqliteNode.builder(other).start();
				DqliteNode second = DqliteNode.builder(this.directory).join(List.of(first.address())).start()) {
			Sql.execute(url(first), "CREATE TABLE t (x)");
			first.leave(Awaiting.DEADLINE);
			insert(second);
		}
		try (DqliteNode node = start()) {
			insert(node);
		}
		// the next snapshot is due at once
		try (DqliteNode node = DqliteNode.builder(this.directory).start()) {
			insert(node);
		}
		assertThat(StoppedNode.read(this.directory).state().snapshot().term()).isGreaterThan(1);
		LogPosition recovery = recoverAsEarlierReleases();
		assertThat(recovery.term()).isOne();
		try (DqliteNode node = start()) {
			Awaiting.until("the snapshot has replaced the oldest one", () -> {
				List<String> names = snapshots(node.dataDirectory());
				return names.size() == 2
						&& names.stream().anyMatch((name) -> name.startsWith("snapshot-1-" + recovery.index() + "-"));
			});
		}
		StoppedNode stopped = StoppedNode.read(this.directory);
		assertThat(stopped.state().problems()).isEmpty();
		assertThat(stopped.state().snapshot()).isEqualTo(recovery);
		try (DqliteNode node = start()) {
			assertThat(Sql.number(url(node), "SELECT count(*) FROM t")).isEqualTo(3 * ROWS);
		}
	}

	private DqliteNode start() throws Exception {
		return DqliteNode.builder(this.directory).snapshots(4, 4).start();
	}

	private LogPosition recoverAsEarlierReleases() throws Exception {
		NodeIdentity identity = StoppedNode.read(this.directory).identity();
		try (NativeNode node = NativeNode.create(EngineLoader.shared().load(null), identity.id(), identity.address(),
				this.directory)) {
			node.recoverAsOnlyMember(identity.id(), identity.address());
		}
		return StoppedNode.read(this.directory).last();
	}

	private static List<String> snapshots(Path directory) throws Exception {
		try (Stream<Path> files = Files.list(directory)) {
			return files.map((file) -> file.getFileName().toString())
				.filter((name) -> name.matches("snapshot-[\\d-]+"))
				.toList();
		}
	}

	private static void insert(DqliteNode node) throws Exception {
		Sql.execute(url(node), Collections.nCopies(ROWS, "INSERT INTO t VALUES (1)").toArray(String[]::new));
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

}
