package io.github.dqlite4j.engine;

import java.io.File;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.stream.Stream;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code log-size}.
 */
class LogSizeTests {

	private static final int MEGABYTE = 1 << 20;

	private static final String REWRITE = "UPDATE t SET n = n + 1, v = randomblob(1000000)";

	@TempDir
	private Path directory;

	@Test
	void deletesLargeEntriesAndStartsWithoutThem() throws Exception {
		try (DqliteNode node = start("4MB"); Connection connection = DriverManager.getConnection(url(node))) {
			Sql.execute(connection, "CREATE TABLE t (n, v)", "INSERT INTO t VALUES (0, NULL)");
			for (int i = 0; i < 20; i++) {
				Sql.execute(connection, REWRITE);
			}
			// a snapshot that is due while another is written follows the next commit
			Awaiting.until("the log is short", () -> {
				Sql.execute(connection, "UPDATE t SET n = n", "CREATE TABLE u (a)", "DROP TABLE u");
				return bytesOfFullFiles() <= 2 * MEGABYTE;
			});
			assertThat(files("snapshot-[\\d-]+")).isNotEmpty();
		}
		try (DqliteNode node = start("4MB")) {
			// the stop has closed the open file, and may have cancelled a snapshot
			Awaiting.until("the whole log is short", () -> bytesOfFullFiles() < 7 * MEGABYTE);
			assertThat(Sql.number(url(node), "SELECT n FROM t")).isEqualTo(20);
		}
	}

	@Test
	void startsFromASnapshotThatHasReplacedAllEntries() throws Exception {
		try (DqliteNode node = start("4MB")) {
			// each row is one entry, too large to stay, and the last makes a snapshot due
			Sql.execute(url(node), "CREATE TABLE t (n integer, v)", "INSERT INTO t VALUES (20, randomblob(3000000))",
					"INSERT INTO t VALUES (1, randomblob(3000000))");
			Awaiting.until("the snapshot has replaced all entries",
					() -> files("snapshot-[\\d-]+").length > 0 && bytesOfFullFiles() == 0);
		}
		assertThat(bytesOfFullFiles()).isZero();
		try (DqliteNode node = start("4MB")) {
			Sql.execute(url(node), "UPDATE t SET n = n + 1 WHERE n = 20");
		}
		try (DqliteNode node = start("4MB")) {
			assertThat(Sql.number(url(node), "SELECT sum(n) FROM t")).isEqualTo(22);
		}
	}

	@Test
	@Tag("slow")
	@Tag("cost")
	void keepsAllEntriesWithoutALimit() throws Exception {
		try (DqliteNode node = start("0")) {
			Sql.execute(url(node) + "?readTimeout=5m", "CREATE TABLE t (v)",
					"INSERT INTO t VALUES (zeroblob(280000000))", "DELETE FROM t");
		}
		assertThat(files("snapshot-.*")).isEmpty();
		assertThat(bytesOfFullFiles()).isGreaterThan(280_000_000);
	}

	@Test
	@Tag("slow")
	@Tag("cost")
	void keepsMemoryLowAlsoAfterARestart() throws Exception {
		try (NodeProcess node = NodeProcess.launch(this.directory.resolve("node"), "--log-size", "16MB").awaitReady()) {
			String url = "jdbc:dqlite://" + node.address() + "/app";
			Sql.execute(url, "CREATE TABLE t (n, v)", "INSERT INTO t VALUES (0, NULL)");
			long before = ResidentMemory.of(node).peak();
			try (Connection connection = DriverManager.getConnection(url)) {
				for (int i = 0; i < 400; i++) {
					Sql.execute(connection, REWRITE);
				}
			}
			assertThat(ResidentMemory.of(node).peak() - before).isLessThan(200 * MEGABYTE);
			node.kill();
			node.restart();
			assertThat(Sql.number(url, "SELECT n FROM t")).isEqualTo(400);
			assertThat(ResidentMemory.of(node).peak() - before).isLessThan(200 * MEGABYTE);
		}
	}

	private DqliteNode start(String logSize) throws Exception {
		// without a snapshot for the number of entries
		return DqliteNode.builder(this.directory)
			.snapshots(1_000_000, 1_000_000)
			.setting(NodeKey.LOG_SIZE, logSize)
			.start();
	}

	private long bytesOfFullFiles() {
		return Stream.of(files("\\d+-\\d+")).mapToLong(File::length).sum();
	}

	private File[] files(String pattern) {
		return this.directory.toFile().listFiles((parent, name) -> name.matches(pattern));
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

}
