package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.extension.TestExecutionExceptionHandler;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edits {@code pulses} and {@code large-messages}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class LargeTransactionTests {

	private static final int MEGABYTE = 1 << 20;

	private final SlowLinkCluster cluster = new SlowLinkCluster();

	@RegisterExtension
	final TestExecutionExceptionHandler logs = (context, failure) -> {
		failure.addSuppressed(new Exception(this.cluster.logs()));
		throw failure;
	};

	@TempDir
	private Path directory;

	@AfterEach
	void stopCluster() throws IOException {
		this.cluster.close();
	}

	@Test
	void keepsTheLeaderWhileAnEntryIsSentForLongerThanAnElectionTakes() throws Exception {
		this.cluster.start(this.directory, "--latency", "50");
		String url = this.cluster.url("app");
		Sql.execute(url, "CREATE TABLE t (v)");
		long term = this.cluster.term();
		this.cluster.limitLinksTo(10 * MEGABYTE);
		Sql.execute(url, "INSERT INTO t VALUES (zeroblob(18000000))");
		assertThat(this.cluster.term()).isEqualTo(term);
		assertThat(Sql.number(url, "SELECT length(v) FROM t")).isEqualTo(18_000_000);
	}

	/**
	 * The index has 700 MB, because each of these keys needs a page of its own.
	 */
	@Test
	@Tag("slow")
	@Tag("cost")
	@Tag("alone")
	void keepsTheLeaderWhileItChanges150Megabytes() throws Exception {
		this.cluster.start(this.directory);
		String url = this.cluster.url("app");
		Sql.execute(url, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)");
		for (int i = 0; i < 75; i++) {
			Sql.execute(url, insertOf(2000));
		}
		long term = this.cluster.term();
		Sql.execute(url, "UPDATE t SET v = 'x' || substr(v, 2)", "CREATE INDEX by_v ON t (v)",
				"DELETE FROM t WHERE id % 10 > 0");
		assertThat(this.cluster.term()).isEqualTo(term);
		for (NodeProcess follower : this.cluster.followers()) {
			this.cluster.transferLeadershipTo(follower);
			assertThat(Sql.number(url, "SELECT count(*) FROM t INDEXED BY by_v WHERE v > 'x'")).isEqualTo(15_000);
		}
	}

	/**
	 * The leader works on one entry while it has sent a part of the other.
	 */
	@Test
	@Tag("slow")
	void keepsTheLeaderWhileTwoDatabasesChangeAtOnce() throws Exception {
		this.cluster.start(this.directory);
		List<String> urls = List.of(this.cluster.url("one"), this.cluster.url("two"));
		long term = this.cluster.term();
		this.cluster.limitLinksTo(100 * MEGABYTE);
		urls.stream()
			.map((url) -> CompletableFuture.runAsync(() -> fill(url), (task) -> new Thread(task).start()))
			.toList()
			.forEach(CompletableFuture::join);
		assertThat(this.cluster.term()).isEqualTo(term);
		String content = "SELECT count(*), sum(unicode(v)), (SELECT * FROM pragma_integrity_check) FROM t";
		List<String> expected = Sql.rows(urls.get(1), content);
		assertThat(expected.get(0)).startsWith("100000|").endsWith("|ok");
		for (NodeProcess follower : this.cluster.followers()) {
			this.cluster.transferLeadershipTo(follower);
			assertThat(Sql.rows(urls.get(1), content)).isEqualTo(expected);
		}
	}

	private static void fill(String url) {
		try {
			Sql.execute(url, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)", insertOf(100_000));
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	/**
	 * With the smaller log, the follower gets a snapshot that no entry follows.
	 */
	@ParameterizedTest
	@ValueSource(strings = { "256MB", "8MB" })
	@Tag("slow")
	@Tag("cost")
	void sendsWhatAFollowerHasMissedOnce(String logSize) throws Exception {
		this.cluster.start(this.directory, "--latency", "50", "--log-size", logSize);
		this.cluster.switchPartsOff();
		String url = this.cluster.url("app");
		Sql.execute(url, "CREATE TABLE t (v)");
		NodeProcess follower = this.cluster.followers().get(0);
		follower.kill();
		Sql.execute(url, "INSERT INTO t VALUES (zeroblob(30000000))");
		Awaiting.until("a snapshot is due or written", () -> logSize.equals("256MB") || snapshots() == 2);
		long before = this.cluster.bytesReceived();
		this.cluster.limitLinksTo(20 * MEGABYTE);
		follower.restart();
		this.cluster.transferLeadershipTo(follower);
		assertThat(Sql.number(url, "SELECT length(v) FROM t")).isEqualTo(30_000_000);
		assertThat(this.cluster.bytesReceived() - before).isBetween(30_000_000L, 50_000_000L);
	}

	private long snapshots() throws IOException {
		try (Stream<Path> files = Files.walk(this.directory)) {
			return files.filter((file) -> file.getFileName().toString().matches("snapshot-[\\d-]+")).count();
		}
	}

	private static String insertOf(int rows) {
		return "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + rows
				+ ") INSERT INTO t (v) SELECT hex(randomblob(500)) FROM n";
	}

}
