package io.github.dqlite4j.node.internal.archive;

import java.io.IOException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.concurrent.Callable;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.archive.ArchiveStatus;
import io.github.dqlite4j.node.internal.spool.Spool;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.node.internal.archive.TestArchive.url;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for the archive of a single node, and for the edit {@code entry-times}.
 */
class ArchiveTests {

	private static final String COUNT = "SELECT count(*) FROM t";

	private static final String CREATE = "CREATE TABLE t (a)";

	private static final String INSERT = "INSERT INTO t VALUES (1)";

	private final Path directory;

	private final TestArchive test;

	ArchiveTests(@TempDir Path directory) {
		this.directory = directory;
		this.test = new TestArchive(directory);
	}

	@Test
	void momentsAreExactThoughTheLogIsReadLater() throws Exception {
		List<Moment> moments = new ArrayList<>();
		try (DqliteNode node = this.test.node("a").archiveStore(null).start()) {
			Sql.execute(url(node, "app"), CREATE, INSERT);
			moments.add(Moment.at(Instant.now()));
			TestArchive.copy(url(node, "app"), "app", "copy");
			moments.add(Moment.at(Instant.now()));
			Sql.execute(url(node, "app"), "DELETE FROM t");
		}
		this.test.node("a").start().close();
		assertThat(this.test.replay(moments.get(0)).databases()).containsOnlyKeys("app");
		assertThat(this.test.replay(moments.get(1)).databases()).containsOnlyKeys("app", "copy");
		assertThat(this.test.replay(moments.get(1)).warnings()).isEmpty();
		assertThat(this.test.rows(moments.get(1), COUNT)).containsExactly("1");
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("0");
		assertThatExceptionOfType(UnreachableMomentException.class)
			.isThrownBy(() -> this.test.replay(Moment.at(Instant.EPOCH)))
			.withMessageContaining("The first later moment");
	}

	@Test
	void cleanStopLosesNothingOfAWriterThatGoesOn() throws Exception {
		AtomicLong acknowledged = new AtomicLong();
		CompletableFuture<SQLException> writer;
		try (DqliteNode node = this.test.node("a").setting(NodeKey.ARCHIVE_INTERVAL, "1h").start()) {
			Sql.execute(url(node, "app"), CREATE, "CREATE SEQUENCE s", "SELECT nextval('s')");
			writer = CompletableFuture.supplyAsync(() -> {
				try (Connection connection = DriverManager.getConnection(url(node, "app") + "?leaderTimeout=1s")) {
					while (true) {
						Sql.execute(connection, INSERT);
						acknowledged.incrementAndGet();
					}
				}
				catch (SQLException ex) {
					return ex;
				}
			});
			Awaiting.until("rows are written", () -> acknowledged.get() > 20 || writer.isDone());
		}
		writer.get();
		assertThat(acknowledged).hasValueGreaterThan(20);
		assertThat(this.test.rows(Moment.LATEST, "SELECT count(*) - " + acknowledged + " FROM t")).containsAnyOf("0",
				"1");
		assertThat(this.test.rows(Moment.LATEST, "SELECT nextval('s')")).doesNotContain("1");
	}

	@Test
	void nodeThatOnlyReadsOnlyListsTheHistoriesBetweenItsChecks() throws Exception {
		try (DqliteNode node = this.test.node("a").start()) {
			this.test.commit(node, CREATE);
			awaitQuiet(node);
		}
	}

	private void awaitQuiet(DqliteNode node) {
		Awaiting.until("there is no lag", () -> node.archiveStatus().lag().isZero());
		// one check of the history follows the last commit
		Awaiting.until("two seconds pass without a call", () -> {
			long calls = this.test.store.calls.get();
			return !Awaiting.holdsWithin(Duration.ofSeconds(2),
					() -> Sql.number(url(node, "app"), COUNT) < 0 || this.test.store.calls.get() > calls);
		});
	}

	@ParameterizedTest
	@ValueSource(booleans = { true, false })
	void badObjectGivesTheLastMomentBeforeIt(boolean isMissing) throws Exception {
		Item bad;
		Instant lost;
		try (DqliteNode node = this.test.node("a").start()) {
			this.test.commit(node, "CREATE TABLE t AS SELECT 1 AS a");
			lost = this.test.commit(node, INSERT);
			List<Item> logs = this.test.history().catalog().logs();
			bad = logs.get(logs.size() - 1);
			this.test.commit(node, INSERT);
		}
		assertThat(this.test.verify()).isEmpty();
		if (isMissing) {
			Files.delete(this.test.file(bad));
		}
		else {
			damage(bad);
		}
		assertThat(this.test.verify()).singleElement().asString().contains(isMissing ? "missing" : "damaged");
		assertThat(this.test.archive.histories().get(0).faults()).hasSize(isMissing ? 1 : 0);
		Moment before = Moment.at(this.test.replay(Moment.entry(bad.first() - 1)).reached());
		for (Moment moment : List.of(Moment.LATEST, Moment.at(lost), Moment.at(Instant.now()))) {
			assertThatExceptionOfType(UnreachableMomentException.class).isThrownBy(() -> this.test.replay(moment))
				.withMessageContaining("reached before that is " + before)
				.satisfies((ex) -> assertThat(ex.lastReachable()).isEqualTo(before.time()));
		}
		assertThat(this.test.rows(before, COUNT)).containsExactly("1");
	}

	@Test
	@Tag("slow")
	void spoolBridgesAnOutageAndARestart() throws Exception {
		Instant during;
		Duration lag;
		try (DqliteNode node = this.test.node("a").snapshots(4, 16).start()) {
			this.test.commit(node, CREATE);
			this.test.store.fails = () -> true;
			Sql.execute(url(node, "app"), INSERT);
			during = Instant.now();
			for (int i = 0; i < 10; i++) {
				long spooled = node.archiveStatus().spoolBytes();
				Sql.execute(url(node, "app"), INSERT, INSERT, INSERT, INSERT);
				Awaiting.holdsWithin(Duration.ofSeconds(1), () -> node.archiveStatus().spoolBytes() > spooled);
			}
			Awaiting.until("the lag shows", () -> node.archiveStatus().lag().toSeconds() >= 2);
			assertThat(node.archiveStatus().problem()).contains(this.test.root.toString(), "the store is down");
			lag = node.archiveStatus().lag();
		}
		try (DqliteNode node = this.test.node("a").start()) {
			Awaiting.until("the store has failed", () -> node.archiveStatus().problem() != null);
			assertThat(node.archiveStatus().lag()).isGreaterThan(lag);
			this.test.store.fails = () -> false;
			Awaiting.until("all is well", () -> node.archiveStatus().lag().isZero()
					&& node.archiveStatus().spoolBytes() == 0 && node.archiveStatus().problem() == null);
			assertThat(node.archiveStatus()).isEqualTo(new ArchiveStatus(Duration.ZERO, 0, 0, null));
		}
		assertThat(this.test.rows(Moment.at(during), COUNT)).containsExactly("1");
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("41");
		this.test.node("a").archiveStore(null).start().close();
		assertThat(this.directory.resolve("a").resolve(Spool.NAME)).doesNotExist();
	}

	@Test
	@Tag("slow")
	void hangingStoreHoldsNoWriterAndItsGapIsMended() throws Exception {
		List<Instant> times = new ArrayList<>();
		try (DqliteNode node = this.test.node("a").snapshots(4, 4).setting(NodeKey.ARCHIVE_SPOOL, "1MB").start()) {
			this.test.commit(node, "CREATE TABLE t AS SELECT 0 AS n, x'00' AS a");
			this.test.store.hangs = (name) -> true;
			for (int i = 0; i < 200; i++) {
				Sql.execute(url(node, "app"), "UPDATE t SET n = n + 1, a = randomblob(100000)");
				times.add(Instant.now());
				assertThat(node.archiveStatus().spoolBytes()).isLessThanOrEqualTo(1 << 20);
			}
			assertThat(node.archiveStatus().lag()).isPositive();
			this.test.store.hangs = (name) -> false;
			Awaiting.until("there is no lag", () -> node.archiveStatus().lag().isZero());
			assertThat(node.archiveStatus().gaps()).isPositive();
		}
		assertThat(this.test.verify()).isEmpty();
		assertThat(this.test.archive.histories().get(0).gaps()).isPositive();
		assertThat(this.test.rows(Moment.LATEST, "SELECT n FROM t")).containsExactly("200");
		assertThatExceptionOfType(UnreachableMomentException.class)
			.isThrownBy(() -> this.test.replay(Moment.at(times.get(150))))
			.withMessageContainingAll("has a gap", "The last moment", "The first later moment");
	}

	@Test
	@Tag("slow")
	void emptiedStoreIsFilledAgain() throws Exception {
		try (DqliteNode node = this.test.node("a").start()) {
			this.test.commit(node, CREATE);
			Awaiting.until("there is no lag", () -> node.archiveStatus().lag().isZero());
			TemporaryDirectory.remove(this.test.root);
			Files.createDirectory(this.test.root);
			Sql.execute(url(node, "app"), INSERT);
		}
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("1");
	}

	@ParameterizedTest
	@ValueSource(ints = { 4, 1024 })
	@Tag("slow")
	void archiveThatVanishesWhileNobodyWritesGetsANewBase(int snapshotThreshold) throws Exception {
		assertMendedWithoutCommits(this.test.node("a").snapshots(snapshotThreshold, 1024), () -> this.test.root);
	}

	@Test
	@Tag("slow")
	void historyThatVanishesButKeepsItsNameGetsANewBase() throws Exception {
		assertMendedWithoutCommits(this.test.node("a"), () -> this.test.root.resolve(this.test.history().id()));
	}

	@Test
	@Tag("slow")
	void archiveIsNotCalledWholeWhileItsLogIsSentAgain() throws Exception {
		try (DqliteNode node = this.test.node("a").start()) {
			this.test.commit(node, CREATE);
			this.test.commit(node, INSERT);
			awaitQuiet(node);
			String history = this.test.history().id();
			this.test.store.hangs = (name) -> name.startsWith(Item.Kind.LOG.folder(history));
			try {
				Files.move(this.test.root.resolve(history), this.directory.resolve("gone"));
				Awaiting.until("there is an empty base",
						() -> String.valueOf(node.archiveStatus().problem()).matches(".*(lacks entry|has a new).*"));
				assertThat(node.archiveStatus().problem()).contains("lacks entry 1,");
			}
			finally {
				this.test.store.hangs = (name) -> false;
			}
			Awaiting.until("the log is sent",
					() -> String.valueOf(node.archiveStatus().problem()).contains("has a new base"));
			assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("1");
		}
	}

	@Test
	@Tag("slow")
	void damagedSnapshotIsReplacedForANewBase() throws Exception {
		assertMendedWithoutCommits(this.test.node("a").snapshots(4, 1024), () -> {
			try (DirectoryStream<Path> snapshots = Files.newDirectoryStream(this.directory.resolve("a"),
					"snapshot*[0-9]")) {
				for (Path snapshot : snapshots) {
					byte[] bytes = Files.readAllBytes(snapshot);
					bytes[bytes.length - 1] ^= 1;
					Files.write(snapshot, bytes);
				}
			}
			return this.test.root;
		});
	}

	private void assertMendedWithoutCommits(DqliteNode.Builder builder, Callable<Path> vanishing) throws Exception {
		try (DqliteNode node = builder.start()) {
			Sql.execute(url(node, "app"), CREATE, INSERT, INSERT, INSERT, INSERT, INSERT);
			this.test.commit(node, INSERT);
			awaitQuiet(node);
			Files.move(vanishing.call(), this.directory.resolve("gone"));
			Files.createDirectories(this.test.root);
			Awaiting.until("the node warns, and has mended the archive",
					() -> String.valueOf(node.archiveStatus().problem())
						.matches(".*has lost its base.*has a new base.*"));
			assertThat(node.archiveStatus().gaps()).isOne();
			assertThat(this.test.verify()).isEmpty();
			assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("6");
		}
	}

	@Test
	@Tag("slow")
	void restoredClusterPrunesOnlyItsOwnHistory() throws Exception {
		Instant first;
		try (DqliteNode node = this.test.node("a").start()) {
			first = this.test.commit(node, CREATE);
		}
		Catalog old = this.test.history().catalog();
		NavigableMap<Instant, String> counts = new TreeMap<>();
		HistoryStore own;
		try (DqliteNode node = this.test.seeded(this.test.replay(Moment.LATEST))
			.archiveStore(this.test.store)
			.snapshots(4, 64)
			.setting(NodeKey.ARCHIVE_INTERVAL, "100ms")
			.setting(NodeKey.ARCHIVE_RETENTION, "2s")
			.start()) {
			counts.put(this.test.commit(node, INSERT), "1");
			own = new HistoryStore(this.test.store, this.test.archive.historyIds().get(1));
			Item oldest = own.catalog().logs().get(0);
			Awaiting.until("a log has expired", () -> {
				counts.put(this.test.commit(node, INSERT), Integer.toString(counts.size() + 1));
				return !own.catalog().logs().contains(oldest);
			});
		}
		Map.Entry<Instant, String> within = counts.ceilingEntry(counts.lastKey().minusSeconds(2));
		assertThat(this.test.rows(Moment.at(within.getKey()), COUNT)).containsExactly(within.getValue());
		assertThat(this.test.archive.verify(own.id(), Archive.Progress.NONE)).isEmpty();
		assertThat(this.test.history().catalog()).isEqualTo(old);
		assertThat(this.test.rows(Moment.at(first), COUNT)).containsExactly("0");
		// an older base stands in for a damaged one
		Files.writeString(this.test.root.resolve(own.catalog().baseFor(Long.MAX_VALUE).orElseThrow().name(own.id())),
				"cut");
		assertThat(this.test.replay(Moment.LATEST).warnings()).singleElement().asString().contains("damaged");
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly(counts.lastEntry().getValue());
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("slow")
	void fullStoreIsPrunedAndArchivesAgain(boolean isFullAtStart) throws Exception {
		DqliteNode.Builder builder = this.test.node("a").snapshots(4, 1024).setting(NodeKey.ARCHIVE_RETENTION, "4s");
		long rows = 0;
		DqliteNode node = builder.start();
		try {
			this.test.commit(node, CREATE);
			Path oldest = this.test.file(this.test.history().catalog().bases().get(0));
			while (Files.exists(oldest) && this.test.history().catalog().bases().size() < 2) {
				this.test.commit(node, INSERT);
				rows++;
			}
			this.test.commit(node, INSERT);
			if (isFullAtStart) {
				node.close();
			}
			this.test.store.refuses = (name) -> Files.exists(oldest);
			if (isFullAtStart) {
				node = builder.setting(NodeKey.ARCHIVE_RETENTION, "1s").start();
			}
			this.test.commit(node, INSERT);
			assertThat(oldest).doesNotExist();
		}
		finally {
			node.close();
		}
		assertThat(this.test.verify()).isEmpty();
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly(Long.toString(rows + 2));
	}

	@ParameterizedTest
	@ValueSource(ints = { 0, 5 })
	@Tag("slow")
	void directoryThatWasSetBackDoesNotSpoilItsHistory(int otherCommits) throws Exception {
		try (DqliteNode node = this.test.node("a").start()) {
			this.test.commit(node, CREATE);
		}
		Path copy = Files.createDirectory(this.directory.resolve("b"));
		try (DirectoryStream<Path> files = Files.newDirectoryStream(this.directory.resolve("a"))) {
			for (Path file : files) {
				Files.copy(file, copy.resolve(file.getFileName()));
			}
		}
		try (DqliteNode node = this.test.node("a").start()) {
			Sql.execute(url(node, "app"), INSERT, INSERT, INSERT);
		}
		try (DqliteNode node = this.test.node("b").archiveStore(null).start()) {
			for (int i = 0; i < otherCommits; i++) {
				Sql.execute(url(node, "app"), "INSERT INTO t VALUES (2)");
			}
		}
		try (DqliteNode node = this.test.node("b").start()) {
			Awaiting.until("the node refuses", () -> node.archiveStatus().problem() != null);
			assertThat(node.archiveStatus().problem()).contains("copied or set back");
		}
		assertThat(this.test.rows(Moment.LATEST, "SELECT a FROM t")).containsExactly("1", "1", "1");
	}

	@Test
	@Tag("slow")
	void followerArchivesWhatItsLeaderDoesNot() throws Exception {
		try (DqliteNode leader = this.test.node("a").archiveStore(null).address(FreePort.address()).start();
				DqliteNode follower = this.test.node("b")
					.address(FreePort.address())
					.join(List.of(leader.address()))
					.start()) {
			this.test.commit(leader, "CREATE TABLE t AS SELECT 1 AS a");
			assertThat(follower.archiveStatus().problem()).isNull();
			assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("1");
		}
	}

	@Test
	void deletedDatabaseIsNotRestored() throws Exception {
		Instant before;
		try (DqliteNode node = this.test.node("a").start();
				NodeSession session = new NodeSession(TcpAddress.resolve(node.address()), Awaiting.DEADLINE)) {
			before = this.test.commit(node, CREATE);
			session.ask(Request.open(new DatabaseName("app")), Response.class);
			session.ask(Request.execute("BEGIN IMMEDIATE; PRAGMA delete_database; COMMIT", Parameters.NONE),
					Response.Result.class);
		}
		assertThat(this.test.replay(Moment.at(before)).databases()).containsOnlyKeys("app");
		assertThat(this.test.replay(Moment.LATEST).databases()).isEmpty();
	}

	@Test
	@Tag("slow")
	void transactionLargerThanTheHeapOfItsNodeIsArchivedAtTheStop() throws Exception {
		try (SupervisedNode node = SupervisedNode.builder(this.directory.resolve("a"))
			.setting(NodeKey.ARCHIVE, "file:" + this.test.root)
			.start()) {
			Sql.execute(url(node, "app") + "?readTimeout=4m", CREATE,
					"WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 140)"
							+ " INSERT INTO t SELECT zeroblob(1000000) FROM n");
		}
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("140");
	}

	@Test
	@Tag("slow")
	void newMemberOfARestoredClusterGetsItsData() throws Exception {
		try (DqliteNode node = this.test.node("a").start()) {
			Sql.execute(url(node, "app"), CREATE, INSERT);
		}
		try (DqliteNode founder = this.test.seeded(this.test.replay(Moment.LATEST)).start();
				DqliteNode member = this.test.node("b")
					.address(FreePort.address())
					.join(List.of(founder.address()))
					.start()) {
			founder.leave(Awaiting.DEADLINE);
			this.test.commit(member, INSERT);
		}
		assertThat(this.test.archive.historyIds()).hasSize(2);
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("2");
	}

	@ParameterizedTest
	@ValueSource(strings = { "BASE", "LOG" })
	@Tag("slow")
	void runningNodeSendsALostObjectAgain(Item.Kind kind) throws Exception {
		try (DqliteNode node = this.test.node("a").start()) {
			Instant created = this.test.commit(node, CREATE);
			this.test.commit(node, INSERT);
			Files.delete(this.test.file(this.test.history().list(kind, 0).get(0)));
			this.test.commit(node, INSERT);
			assertThat(this.test.verify()).isEmpty();
			assertThat(this.test.rows(Moment.at(created), COUNT)).containsExactly("0");
		}
	}

	@Test
	@Tag("slow")
	void historyWhoseNameIsLostIsNotPassedOver() throws Exception {
		try (DqliteNode node = this.test.node("a").start()) {
			Sql.execute(url(node, "app"), CREATE, INSERT);
		}
		TemporaryDirectory.remove(this.test.root.resolve("histories"));
		assertThat(this.test.verify()).singleElement().asString().contains("'histories'");
		try (DqliteNode node = this.test.node("b").setting(NodeKey.RESTORE, "latest").start()) {
			Sql.execute(url(node, "app"), INSERT);
		}
		assertThat(this.test.rows(Moment.LATEST, COUNT)).containsExactly("2");
		TemporaryDirectory.remove(this.test.root.resolve("histories"));
		assertThatExceptionOfType(UnreachableMomentException.class).isThrownBy(() -> this.test.replay(Moment.LATEST))
			.withMessageContaining("the order of the histories is unknown");
	}

	private void damage(Item item) throws IOException {
		byte[] bytes = Files.readAllBytes(this.test.file(item));
		bytes[bytes.length / 2] ^= 1;
		Files.write(this.test.file(item), bytes);
	}

}
