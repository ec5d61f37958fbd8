package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Instant;
import java.util.List;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.node.internal.archive.TestArchive.url;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests the archive of three voters, whose entries have only the changed bytes.
 */
@Tag("slow")
class ChangesArchiveTests {

	private static final String ROWS = "SELECT rowid, length(a), hex(substr(a, length(a) - 299)) FROM t";

	private static final String INSERT = "INSERT INTO t VALUES (randomblob(200))";

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	private final Path directory;

	private final TestArchive test;

	ChangesArchiveTests(@TempDir Path directory) {
		this.directory = directory;
		this.test = new TestArchive(directory);
	}

	@AfterEach
	void stopNodes() {
		this.nodes.close();
	}

	@Test
	void logsRestoreWhatTheClusterHad() throws Exception {
		DqliteNode node = startCluster("1h");
		String app = url(node, "app");
		Instant early = this.test.commit(node, INSERT);
		List<String> earlyRows = Sql.rows(app, ROWS);
		for (int round = 0; round < 3; round++) {
			Sql.execute(app, LargeDataArchiveTests.insert(3, "randomblob"), INSERT,
					"DELETE FROM t WHERE length(a) > 1000", "INSERT INTO t VALUES (randomblob(30000))", "VACUUM");
			// SQLite does not write the pages that a transaction adds and frees
			Sql.execute(app, "BEGIN", "INSERT INTO t VALUES (randomblob(90000))",
					"DELETE FROM t WHERE length(a) = 90000", "COMMIT");
			TestArchive.copy(app, "app", "copy");
			for (int i = 0; i < 10; i++) {
				Sql.execute(url(node, (i % 2 == 0) ? "app" : "copy"), "INSERT INTO t VALUES (randomblob(25000))",
						"UPDATE t SET a = randomblob(100) WHERE rowid % 10 = " + i);
			}
		}
		Sql.execute(url(node, "created"), "CREATE TABLE t (a)", INSERT);
		this.test.commit(node, INSERT);
		assertRestores(node, "app", "copy", "created");
		assertThat(this.test.rows(Moment.at(early), ROWS)).isEqualTo(earlyRows);
		assertThat(this.test.root.resolve("histories")).isDirectoryContaining("glob:**.archive-4");
		stopNodes();
		assertThat(RaftDirectory.allDatabases(this.directory.resolve("node0"))).contains(new DatabaseName("created"));
	}

	@Test
	void incrementIsSmallAndRestoresWhatTheClusterHad() throws Exception {
		DqliteNode node = startCluster("4s");
		this.test.commit(node, LargeDataArchiveTests.insert(5, "randomblob"));
		// the first may have all of the page, which the engine sends once
		Awaiting.until("there is a second increment", () -> {
			this.test.commit(node, "UPDATE t SET a = randomblob(200) WHERE rowid = 1");
			return this.test.history().catalog().lineage(newestBase()).size() > 2;
		});
		assertThat(newestBase().size()).isLessThan(1000);
		this.test.commit(node, INSERT);
		assertRestores(node, "app");
	}

	private DqliteNode startCluster(String retention) throws Exception {
		for (int i = 0; i < 3; i++) {
			this.nodes.add(this.test.node("node" + i)
				.address(FreePort.address())
				.join(this.nodes.addresses())
				.setting(NodeKey.ROLES_INTERVAL, "200ms")
				.setting(NodeKey.LOG_SIZE, "2MB")
				.setting(NodeKey.ARCHIVE_RETENTION, retention)
				.start());
		}
		DqliteNode node = this.nodes.get(0);
		this.test.commit(node, "CREATE TABLE t (a)");
		Awaiting.until("an entry has changes", () -> {
			this.test.commit(node, INSERT);
			List<Item> logs = this.test.history().catalog().logs();
			return this.test.history()
				.commits(logs.get(logs.size() - 1), this.directory)
				.stream()
				.anyMatch((entry) -> entry.kind() == Entry.Kind.CHANGES);
		});
		return node;
	}

	private Item newestBase() throws IOException {
		return this.test.history().tail().baseFor(Long.MAX_VALUE).orElseThrow();
	}

	private void assertRestores(DqliteNode node, String... databases) throws Exception {
		Replayed replayed = this.test.replay(Moment.LATEST);
		assertThat(replayed.warnings()).isEmpty();
		assertThat(replayed.databases()).containsOnlyKeys(databases);
		try (DqliteNode restored = this.test.seeded(replayed).start()) {
			for (String name : databases) {
				assertThat(Sql.rows(url(restored, name), "PRAGMA integrity_check")).containsExactly("ok");
				assertThat(Sql.rows(url(restored, name), ROWS)).isEqualTo(Sql.rows(url(node, name), ROWS));
				assertThat(replayed.databases().get(name))
					.hasSize(Entry.PAGE_SIZE * Sql.number(url(node, name), "PRAGMA page_count"));
			}
		}
		assertThat(this.test.verify()).isEmpty();
	}

}
