package io.github.dqlite4j.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.io.InputStream;
import java.io.RandomAccessFile;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.function.Predicate;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.internal.NodeReport.Raft;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.engine.ScriptedPeer.Ballot;
import io.github.dqlite4j.engine.ScriptedPeer.Entry;
import io.github.dqlite4j.engine.ScriptedPeer.Message;
import io.github.dqlite4j.engine.ScriptedPeer.Position;
import io.github.dqlite4j.engine.ScriptedPeer.Role;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.MemoryLimit;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.engine.ScriptedCluster.member;
import static io.github.dqlite4j.testing.RawClient.text;
import static io.github.dqlite4j.testing.RawClient.words;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edits {@code kept-segments}, {@code late-snapshots},
 * {@code older-followers}, {@code deleted-databases}, {@code streamed-snapshots} and
 * {@code received-snapshots}, with a forced order of messages.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class CatchUpTests {

	private static final int DUMP = 15;

	/**
	 * Much more than the buffers of two sockets hold.
	 */
	private static final int LARGE = 32 << 20;

	private static final Position LATER = new Position(1000, 4);

	/**
	 * One instruction of SQLite that takes some seconds.
	 */
	private static final String UNINTERRUPTIBLE = "SELECT printf('%.*c', 150000, v) LIKE '%' || printf('%.*c', 10000, v)"
			+ " || 'b' FROM t";

	@TempDir
	private Path directory;

	private ScriptedCluster cluster;

	@AfterEach
	void stop() throws IOException {
		this.cluster.close();
	}

	/**
	 * The leader takes further snapshots while the follower receives the snapshot, and
	 * again while it receives the entries after it.
	 */
	@Test
	void followerOnASlowLinkNeedsOneSnapshot() throws Exception {
		ScriptedPeer follower = leadAloneWithAStandby();
		Message snapshot = awaitSnapshot(follower);
		writePastSnapshots(100);
		follower.confirm(snapshot.term(), snapshot.lastIndex());
		Message entries = answerUntil(follower, snapshot.lastIndex(), CatchUpTests::hasData);
		assertThat(entries.type()).isEqualTo(ScriptedPeer.APPEND);
		assertThat(entries.previous()).isEqualTo(snapshot.lastIndex());
		writePastSnapshots(100);
		follower.confirm(entries.term(), entries.lastIndex());
		Message rest = follower.await((message) -> hasData(message) && message.previous() != snapshot.lastIndex());
		assertThat(rest.type()).isEqualTo(ScriptedPeer.APPEND);
		assertThat(rest.previous()).isEqualTo(entries.lastIndex());
	}

	@Test
	void leaderWarnsOfAFollowerThatHasLostConfirmedEntries() throws Exception {
		ScriptedPeer follower = leadAloneWithAStandby();
		Message entries = follower.await(Message::hasEntries);
		follower.confirm(entries.term(), entries.lastIndex());
		follower.reject(follower.await((message) -> message.previous() == entries.lastIndex()), 1);
		assertThat(follower.await((message) -> message.previous() == 1).hasEntries()).isTrue();
		this.cluster.node.awaitLog("The dqlite node at " + follower.address()
				+ " has lost entries that it had confirmed: its log ends at entry 1 instead of " + entries.lastIndex());
	}

	private static boolean hasData(Message message) {
		return message.hasEntries() || message.type() == ScriptedPeer.SNAPSHOT;
	}

	private ScriptedPeer leadAloneWithAStandby() throws Exception {
		this.cluster = new ScriptedCluster(this.directory, 50, "--snapshot-threshold", "8", "--snapshot-trailing", "8",
				"--log-size", "2MB");
		lead();
		return this.cluster.a;
	}

	/**
	 * The node commits by itself, as the only voter.
	 */
	private Entry lead() throws Exception {
		return lead(Entry.membership(1, this.cluster.self(Role.VOTER), member(this.cluster.a, Role.STANDBY)));
	}

	private Entry lead(Entry membership) throws Exception {
		this.cluster.follow(membership);
		this.cluster.a.send(ScriptedPeer.TAKE_OVER, 2, 2, 2);
		return membership;
	}

	private Message awaitSnapshot(ScriptedPeer follower) throws Exception {
		Sql.execute(url("app"), "CREATE TABLE t (v)", "INSERT INTO t VALUES (0)");
		writePastSnapshots(100);
		return answerUntil(follower, 0, (message) -> message.type() == ScriptedPeer.SNAPSHOT);
	}

	/**
	 * The leader sends a snapshot only to a follower that has just answered.
	 */
	private static Message answerUntil(ScriptedPeer follower, long lastIndex, Predicate<Message> kind)
			throws Exception {
		while (true) {
			Message message = follower.await((any) -> true);
			if (kind.test(message)) {
				return message;
			}
			follower.reject(message, lastIndex);
		}
	}

	/**
	 * Commit 20 values of a size, and go on until the leader has taken three snapshots.
	 */
	private void writePastSnapshots(int size) throws Exception {
		try (RawClient client = this.cluster.client().open("app")) {
			for (int i = 0; i < 20; i++) {
				assertThat(client.exec("UPDATE t SET v = randomblob(" + size + ")")).isEqualTo(WatchedNode.DONE);
			}
			for (int i = 0; i < 3; i++) {
				long before = newestSnapshot();
				Awaiting.until("there is a newer snapshot",
						() -> client.exec("UPDATE t SET v = random()").equals(WatchedNode.DONE)
								&& newestSnapshot() > before);
			}
		}
	}

	private long newestSnapshot() throws IOException {
		try (Stream<Path> files = Files.list(this.cluster.node.directory())) {
			return files.map((file) -> file.getFileName().toString())
				.filter((name) -> name.matches("snapshot-[\\d-]+"))
				.mapToLong((name) -> Long.parseLong(name.split("-")[2]))
				.max()
				.orElse(0);
		}
	}

	@Test
	void snapshotThatMeetsAStatementIsLoadedAfterIt() throws Exception {
		this.cluster = new ScriptedCluster(this.directory, ScriptedCluster.PATIENT);
		ScriptedPeer peer = this.cluster.a;
		Entry membership = lead();
		Sql.execute(url("app"), "CREATE TABLE t (v)", "INSERT INTO t VALUES ('a')");
		Sql.execute(url("later"), "CREATE TABLE t (v)", "INSERT INTO t VALUES ('from the snapshot')");
		byte[] snapshot = snapshotOf("app", dump("later"));
		try (RawClient reader = this.cluster.client().open("app")) {
			long idle = this.cluster.node.cpuTicks();
			reader.sendQuery(UNINTERRUPTIBLE);
			Awaiting.until("the statement runs", () -> this.cluster.node.cpuTicks() > idle + 30);
			peer.sendSnapshot(4, new Position(100, 4), membership, snapshot);
			assertThat(peer.awaitAnswerToSnapshot().confirmed()).isEqualTo(100);
			assertThat(peer.append(4, new Position(100, 4), 101, Entry.empty(4)).confirmed()).isEqualTo(101);
			assertThat(peer.ask(Ballot.AFTER_HANDOVER, 5, new Position(101, 4)).grantsVote()).isTrue();
			Awaiting.until("the node reports that it is behind",
					() -> !RaftView.status(this.cluster.node).stalled().isZero());
			this.cluster.node.awaitLog("loads the leader's snapshot later");
		}
		Awaiting.until("the node leads", () -> {
			if (peer.append(5, new Position(101, 4), 101).term() == 5) {
				peer.send(ScriptedPeer.TAKE_OVER, 5, 101, 4);
			}
			return RaftView.status(this.cluster.node).raft() == Raft.LEADER;
		});
		assertThat(Sql.rows(url("app"), "SELECT v FROM t")).containsExactly("from the snapshot");
	}

	@Test
	void snapshotThatCannotBeLoadedStopsTheNodeWithAnError() throws Exception {
		this.cluster = new ScriptedCluster(this.directory, ScriptedCluster.PATIENT);
		Entry membership = lead();
		Sql.execute(url("app"), "CREATE TABLE t (v)", "INSERT INTO t VALUES ('a')");
		byte[] pages = dump("app");
		Arrays.fill(pages, 4096, 4200, (byte) 7);
		this.cluster.a.sendSnapshot(4, new Position(100, 4), membership, snapshotOf("app", pages));
		this.cluster.node.awaitLog("The database app of the snapshot can't be loaded");
		assertThat(RaftView.status(this.cluster.node).raft()).isEqualTo(Raft.STOPPED);
		this.cluster.node.awaitLog("the leader's snapshot up to entry 100 could not be loaded");
		try (Socket backup = requestDump("app")) {
			assertThat(new String(backup.getInputStream().readNBytes(64), StandardCharsets.US_ASCII))
				.contains("only a part of a snapshot");
		}
	}

	/**
	 * The leader has deleted two databases, and a client still has one of them open.
	 */
	@Test
	void snapshotRemovesTheDatabasesThatItLacks() throws Exception {
		this.cluster = new ScriptedCluster(this.directory, ScriptedCluster.PATIENT);
		ScriptedPeer peer = this.cluster.a;
		Entry membership = lead();
		for (String database : List.of("gone", "app", "used")) {
			Sql.execute(url(database), "CREATE TABLE t (v)", "INSERT INTO t VALUES ('a')");
		}
		try (RawClient client = this.cluster.client().open("used")) {
			assertThat(client.exec("UPDATE t SET v = 'b'")).isEqualTo(WatchedNode.DONE);
			peer.sendSnapshot(4, new Position(100, 4), membership, snapshotOf("app", dump("app")));
			assertThat(peer.awaitAnswerToSnapshot().confirmed()).isEqualTo(100);
			peer.send(ScriptedPeer.TAKE_OVER, 4, 100, 4);
			Awaiting.until("the node leads", () -> RaftView.status(this.cluster.node).raft() == Raft.LEADER);
			assertThat(Sql.rows(url("used"), "SELECT name FROM sqlite_schema")).isEmpty();
		}
		try (DatabaseDump all = DatabaseDump.open(new Cluster(DqliteUrl.parse(url("app"))), true,
				Deadline.after(Awaiting.DEADLINE))) {
			assertThat(all.databases().orElseThrow()).contains("app").doesNotContain("gone");
		}
		assertThat(Sql.rows(url("app"), "SELECT v FROM t")).containsExactly("a");
		for (String database : List.of("gone", "used")) {
			Sql.execute(url(database), "CREATE TABLE t (v)", "INSERT INTO t VALUES ('new')");
			assertThat(Sql.rows(url(database), "SELECT v FROM t")).containsExactly("new");
			assertThat(Sql.rows(url(database), "PRAGMA integrity_check")).containsExactly("ok");
		}
	}

	@Test
	void leaderSendsADeletedSnapshotToTwoFollowersWithoutACopy() throws Exception {
		leadWithALargeDatabase(50);
		byte[] expected = snapshotOf("app", dump("app"));
		long before = settledMemory();
		List<SlowReceiver> receivers = List.of(stall(this.cluster.a), stall(this.cluster.b));
		assertNoCopy(before);
		for (int i = 0; i < 3; i++) {
			changeAllRows();
		}
		for (SlowReceiver receiver : receivers) {
			assertThat(Arrays.mismatch(receiver.finish(), expected)).isEqualTo(-1);
		}
		this.cluster.a.await(ScriptedPeer.SNAPSHOT);
		assertThat(this.cluster.a.await((any) -> true).type()).isEqualTo(ScriptedPeer.APPEND);
		awaitOneCopyOnDisk();
	}

	@Test
	void leaderRepeatsASnapshotAfterABrokenLinkAndStopsInTheMiddle() throws Exception {
		leadWithALargeDatabase(50);
		stall(this.cluster.a);
		this.cluster.a.disconnect();
		stall(this.cluster.a);
		this.cluster.node.stop();
		assertThat(this.cluster.node.exitStatus()).as("the status after SIGTERM").isEqualTo(143);
	}

	@Test
	void leaderDoesNotCompleteASnapshotThatIsDamagedMeanwhile() throws Exception {
		leadWithALargeDatabase(50);
		// this pushes the first pages out of the cache
		try (Connection connection = DriverManager.getConnection(url("app"))) {
			Sheets.create(connection, 100);
		}
		awaitOwnSnapshot();
		SlowReceiver receiver = stall(this.cluster.a);
		try (RandomAccessFile file = new RandomAccessFile(pageFile().toFile(), "rw")) {
			file.seek(LARGE - (2 << 20));
			file.writeLong(1);
		}
		assertThat((long) receiver.finish().length).isLessThan(receiver.size.join());
	}

	@Test
	void followerReplacesItsDataWithoutACopy() throws Exception {
		leadWithALargeDatabase(ScriptedCluster.PATIENT);
		byte[] pages = dump("app");
		changeAllRows();
		long before = settledMemory();
		for (int repetition = 0; repetition < 2; repetition++) {
			install(pages);
		}
		assertNoCopy(before);
		awaitOneCopyOnDisk();
		assertThat(Arrays.mismatch(dump("app"), pages)).isEqualTo(-1);
		this.cluster.node.kill();
		this.cluster.node.restart();
		assertThat(Arrays.mismatch(dump("app"), pages)).isEqualTo(-1);
	}

	@Test
	void halfOfASnapshotChangesNothing() throws Exception {
		leadWithALargeDatabase(ScriptedCluster.PATIENT);
		byte[] pages = dump("app");
		this.cluster.a.beginSnapshot(4, LATER, this.cluster.voters(1, this.cluster.a), snapshotOf("app", pages),
				2 * LARGE);
		Awaiting.until("it is on the disk", () -> pagesOnDisk() > LARGE * 3 / 2);
		this.cluster.a.disconnect();
		awaitOneCopyOnDisk();
		assertThat(Arrays.mismatch(dump("app"), pages)).isEqualTo(-1);
		this.cluster.a.beginSnapshot(4, LATER, this.cluster.voters(1, this.cluster.a), snapshotOf("app", pages),
				2 * LARGE);
		this.cluster.node.stop();
		assertThat(this.cluster.node.exitStatus()).as("the status after SIGTERM").isEqualTo(143);
	}

	@Test
	void backupOutlastsASnapshotThatReplacesItsPages() throws Exception {
		leadWithALargeDatabase(ScriptedCluster.PATIENT);
		byte[] pages = dump("app");
		changeAllRows();
		Sql.execute(url("app"), "CREATE TABLE more AS SELECT zeroblob(" + LARGE / 3 + ")");
		try (Socket backup = requestDump("app")) {
			backup.getInputStream().skipNBytes(8);
			install(pages);
			Awaiting.until("the snapshot is loaded", () -> {
				this.cluster.a.append(4, LATER, LATER.index());
				return RaftView.status(this.cluster.node).applied() == LATER.index();
			});
			assertThat(backup.getInputStream().readNBytes(LARGE * 5 / 4).length).isEqualTo(LARGE * 5 / 4);
		}
		assertThat(Arrays.mismatch(dump("app"), pages)).isEqualTo(-1);
	}

	/**
	 * The newest snapshot has the last commit.
	 */
	private void leadWithALargeDatabase(int latency) throws Exception {
		this.cluster = new ScriptedCluster(this.directory, latency, "--memory", "160MB", "--log-size", "2MB");
		// a follower that answers would get a snapshot before the test is ready for it
		this.cluster.a.ignorePulses();
		this.cluster.b.ignorePulses();
		lead(Entry.membership(1, this.cluster.self(Role.VOTER), member(this.cluster.a, Role.STANDBY),
				member(this.cluster.b, Role.STANDBY)));
		Sql.execute(url("app"),
				"CREATE TABLE t AS WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT "
						+ LARGE / 4096 + ") SELECT randomblob(4000) AS v FROM n");
		awaitOwnSnapshot();
	}

	private void changeAllRows() throws Exception {
		Sql.execute(url("app"), "UPDATE t SET v = randomblob(4000)");
		awaitOwnSnapshot();
	}

	/**
	 * The next writer waits until the snapshot after a large commit has ended.
	 */
	private void awaitOwnSnapshot() throws Exception {
		Sql.execute(url("app"), "DELETE FROM t WHERE rowid = 0");
	}

	/**
	 * A node drops a snapshot while it writes its own, so a leader repeats it.
	 */
	private void install(byte[] pages) throws Exception {
		Awaiting.until("the snapshot is stored", () -> {
			this.cluster.a.sendSnapshot(4, LATER, this.cluster.voters(1, this.cluster.a), snapshotOf("app", pages));
			return Awaiting.holdsWithin(Duration.ofSeconds(5),
					() -> RaftView.status(this.cluster.node).committed() == LATER.index());
		});
	}

	private long settledMemory() throws Exception {
		awaitOwnSnapshot();
		return ResidentMemory.resetPeak(this.cluster.node);
	}

	private void assertNoCopy(long before) throws IOException {
		if (MemoryLimit.ENFORCED) {
			assertThat(ResidentMemory.of(this.cluster.node).peak() - before).isLessThan(LARGE / 2);
		}
	}

	private Path pageFile() {
		return this.cluster.node.directory().resolve("pages");
	}

	private long pagesOnDisk() throws Exception {
		return RaftView.status(this.cluster.node).data().pages().onDisk();
	}

	private void awaitOneCopyOnDisk() {
		Awaiting.until("the other pages are freed", () -> pagesOnDisk() < LARGE * 3 / 2);
	}

	/**
	 * Let a follower ask for a snapshot, and hardly read on after its header.
	 */
	private static SlowReceiver stall(ScriptedPeer follower) {
		SlowReceiver receiver = new SlowReceiver();
		follower.onSnapshot(receiver);
		Awaiting.until("a snapshot begins", () -> {
			follower.confirm(3, 0);
			return receiver.size.isDone();
		});
		return receiver;
	}

	private static byte[] snapshotOf(String database, byte[] pages) {
		ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
		Stream.of(words(1, 1), text(database), words(pages.length, 0), pages).forEach(snapshot::writeBytes);
		return snapshot.toByteArray();
	}

	/**
	 * Return the pages of a database whose name fits into one word.
	 */
	private byte[] dump(String database) throws IOException {
		try (Socket socket = requestDump(database)) {
			ByteBuffer start = ByteBuffer.wrap(socket.getInputStream().readNBytes(32)).order(ByteOrder.LITTLE_ENDIAN);
			return socket.getInputStream().readNBytes(start.getInt(24));
		}
	}

	private Socket requestDump(String database) throws IOException {
		NodeAddress address = NodeAddress.parse(this.cluster.node.address());
		Socket socket = new Socket(address.host(), address.port());
		socket.getOutputStream().write(words(1, 1 | (long) DUMP << 32));
		socket.getOutputStream().write(text(database));
		return socket;
	}

	private String url(String database) {
		return "jdbc:dqlite://" + this.cluster.node.address() + "/" + database;
	}

	private static final class SlowReceiver implements ScriptedPeer.SnapshotReceiver {

		private final CompletableFuture<Long> size = new CompletableFuture<>();

		private final CompletableFuture<Boolean> resumed = new CompletableFuture<>();

		private final CompletableFuture<byte[]> content = new CompletableFuture<>();

		@Override
		public void receive(InputStream in, long size) throws IOException {
			this.size.complete(size);
			ByteArrayOutputStream received = new ByteArrayOutputStream();
			// a node gives up a link on which nothing moves for ten seconds
			while (!Awaiting.holdsWithin(Duration.ofSeconds(2), this.resumed::isDone) && received.size() < size / 2) {
				byte[] piece = in.readNBytes(512 << 10);
				if (piece.length == 0) {
					break;
				}
				received.writeBytes(piece);
			}
			this.resumed.join();
			received.writeBytes(in.readNBytes((int) size - received.size()));
			this.content.complete(received.toByteArray());
		}

		byte[] finish() {
			this.resumed.complete(true);
			Awaiting.until("the snapshot has ended", this.content::isDone);
			return this.content.join();
		}

	}

}
