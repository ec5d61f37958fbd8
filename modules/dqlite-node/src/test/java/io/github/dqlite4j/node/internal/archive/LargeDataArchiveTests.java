package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.client.internal.CheckedFile;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.raft.Entry;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.protocol.RowBatch;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.node.internal.archive.TestArchive.url;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests large transactions and incremental bases with the engine.
 */
class LargeDataArchiveTests {

	private static final String CREATE = "CREATE TABLE t (a)";

	private static final String COUNT = "SELECT count(*) FROM t";

	private final Path directory;

	private final TestArchive test;

	LargeDataArchiveTests(@TempDir Path directory) {
		this.directory = directory;
		this.test = new TestArchive(directory);
	}

	@Test
	void restoreHasAllOfALargeTransactionOrNothing() throws Exception {
		try (DqliteNode node = start(this.test.node("a").setting(NodeKey.LOG_SIZE, "1MB"))) {
			this.test.commit(node, CREATE);
			assertThat(formats()).containsExactly("1");
			this.test.commit(node, insert(4, "randomblob"));
			assertThat(formats()).containsExactly("1", "3");
			Sql.execute(url(node, "created"), "BEGIN", CREATE, insert(2, "zeroblob"), "COMMIT");
			assertThat(RaftDirectory.allDatabases(this.directory.resolve("a"))).extracting(DatabaseName::value)
				.containsExactlyInAnyOrder("app", "created");
		}
		List<Entry> parts = parts("app");
		Entry last = parts.get(parts.size() - 1);
		assertThat(parts).hasSizeGreaterThan(3).filteredOn(Entry::hasData).containsExactly(last);
		Instant committed = Micros.instant(last.time());
		assertThat(this.test.rows(Moment.entry(last.index() - 1), COUNT)).containsExactly("0");
		assertThat(this.test.rows(Moment.at(committed.minusNanos(1000)), COUNT)).containsExactly("0");
		assertThat(this.test.rows(Moment.at(committed), COUNT)).containsExactly("4");
		assertThat(this.test.replay(Moment.LATEST).databases()).containsOnlyKeys("app", "created");
		assertThat(this.test.verify()).isEmpty();
	}

	@Test
	@Tag("slow")
	void largeTransactionWaitsForASlowStoreButNotForOneThatFails() throws Exception {
		try (DqliteNode node = start(
				this.test.node("a").setting(NodeKey.LOG_SIZE, "1MB").setting(NodeKey.ARCHIVE_SPOOL, "40MB"))) {
			this.test.commit(node, CREATE);
			String patient = url(node, "app?readTimeout=0");
			this.test.store.hangs = (name) -> true;
			FutureTask<Instant> large = new FutureTask<>(() -> {
				Sql.execute(patient, insert(56, "zeroblob"));
				return this.test.commit(node, "INSERT INTO t VALUES (1)");
			});
			new Thread(large).start();
			Awaiting.until("the spool fills", () -> node.archiveStatus().spoolBytes() > 20 << 20);
			Sql.execute(url(node, "other"), CREATE);
			Awaiting.until("the log stands still", () -> {
				long before = lastEntry(node);
				return !Awaiting.holdsWithin(Duration.ofSeconds(1), () -> lastEntry(node) != before);
			});
			assertThat(Sql.number(url(node, "app"), COUNT)).isZero();
			this.test.store.hangs = (name) -> false;
			large.get();
			assertThat(this.test.archive.histories().get(0).spans()).hasSize(1);
			this.test.store.fails = () -> true;
			Instant begun = Instant.now();
			Sql.execute(patient, insert(56, "zeroblob"));
			this.test.store.fails = () -> false;
			this.test.commit(node, "INSERT INTO t VALUES (1)");
			assertThat(this.test.archive.histories().get(0).spans()).hasSize(2)
				.satisfiesOnlyOnce((span) -> assertThat(span.from()).isAfter(begun));
		}
		assertThat(this.test.replay(Moment.LATEST).databases()).containsOnlyKeys("app", "other");
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("114");
	}

	@Test
	@Tag("slow")
	void incrementsGoOnAfterARestartAndExpireWithTheirWholeBase() throws Exception {
		DqliteNode.Builder builder = this.test.node("a").snapshots(4, 64).setting(NodeKey.ARCHIVE_RETENTION, "2s");
		long rows;
		Item first;
		try (DqliteNode node = start(builder)) {
			Sql.execute(url(node, "app"), CREATE, insert(5, "randomblob"));
			first = commitUntilIncrementAfter(node, 0);
		}
		Path whole = this.test.file(this.test.history().catalog().lineage(first).get(0));
		assertThat(first.size()).isLessThan(Files.size(whole) / 20);
		try (DqliteNode node = builder.start()) {
			Item next = commitUntilIncrementAfter(node, this.test.history().catalog().end());
			assertThat(this.test.history().catalog().lineage(next)).contains(first);
			Awaiting.until("the increment has expired", () -> {
				commitEnoughForASnapshot(node);
				return !Files.exists(this.test.file(first));
			});
			commitUntilIncrementAfter(node, this.test.history().catalog().bases().get(0).last());
			rows = Sql.number(url(node, "app"), COUNT);
		}
		assertThat(whole).doesNotExist();
		assertThat(this.test.verify()).isEmpty();
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly(Long.toString(rows));
	}

	private static long lastEntry(DqliteNode node) throws IOException {
		try (NodeSession session = new NodeSession(TcpAddress.resolve(node.address()), Awaiting.DEADLINE)) {
			return NodeReport.read(session.ask(Request.status(), RowBatch.class)).committed();
		}
	}

	private Item commitUntilIncrementAfter(DqliteNode node, long entry) {
		List<Item> found = new ArrayList<>();
		Awaiting.until("there is an increment", () -> {
			commitEnoughForASnapshot(node);
			return found.addAll(
					this.test.history().list(Item.Kind.BASE, entry + 1).stream().filter(Item::isIncrement).toList());
		});
		return found.get(0);
	}

	private void commitEnoughForASnapshot(DqliteNode node) throws SQLException {
		Sql.execute(url(node, "app"), "INSERT INTO t VALUES (zeroblob(900000))",
				"DELETE FROM t WHERE length(a) = 900000");
		this.test.commit(node, "INSERT INTO t VALUES (1)");
	}

	static DqliteNode start(DqliteNode.Builder builder) throws IOException, SQLException {
		DqliteNode node = builder.start();
		Sql.execute(url(node, "app"), "SELECT 1");
		try (NodeSession session = new NodeSession(TcpAddress.resolve(node.address()), Awaiting.DEADLINE)) {
			session.ask(Request.openClusterDatabase(), Response.Empty.class);
			session.ask(Request.execute("PRAGMA user_version = 2", Parameters.NONE), Response.Result.class);
		}
		return node;
	}

	static String insert(int megabytes, String function) {
		return "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + megabytes
				+ ") INSERT INTO t SELECT " + function + "(1048576) FROM n";
	}

	private List<Entry> parts(String database) throws IOException {
		List<Entry> entries = new ArrayList<>();
		for (Item log : this.test.history().catalog().logs()) {
			LogReader.read(log, CheckedFile.of(this.test.file(log)), 0, (entry, pages) -> entries.add(entry));
		}
		return entries.stream().filter((entry) -> entry.part() != null && entry.database().equals(database)).toList();
	}

	private List<String> formats() throws IOException {
		List<String> formats = new ArrayList<>();
		this.test.store.list("histories", "", (name, size) -> formats.add(name.replaceFirst(".*archive-", "")));
		return formats.stream().sorted().toList();
	}

}
