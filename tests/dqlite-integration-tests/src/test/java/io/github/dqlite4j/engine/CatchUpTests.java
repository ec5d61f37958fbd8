package io.github.dqlite4j.engine;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.net.Socket;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.List;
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
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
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
 * Tests for the edits {@code needed-entries}, {@code late-snapshots},
 * {@code older-followers} and {@code deleted-databases}, with a forced order of messages.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class CatchUpTests {

	private static final int DUMP = 15;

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
	void leaderKeepsNoMoreThanTheLogSizeForAFollower() throws Exception {
		ScriptedPeer follower = leadAloneWithAStandby();
		Message snapshot = awaitSnapshot(follower);
		writePastSnapshots(200_000);
		follower.confirm(snapshot.term(), snapshot.lastIndex());
		assertThat(answerUntil(follower, snapshot.lastIndex(), CatchUpTests::hasData).type())
			.isEqualTo(ScriptedPeer.SNAPSHOT);
	}

	@Test
	void leaderWarnsOfAFollowerThatHasLostConfirmedEntries() throws Exception {
		ScriptedPeer follower = leadAloneWithAStandby();
		Message entries = follower.await(Message::hasEntries);
		follower.confirm(entries.term(), entries.lastIndex());
		follower.reject(follower.await((message) -> message.previous() == entries.lastIndex()), 1);
		assertThat(follower.await((message) -> message.previous() == 1).hasEntries()).isTrue();
		this.cluster.awaitLog("The dqlite node at " + follower.address()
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
		Entry membership = Entry.membership(1, this.cluster.self(Role.VOTER), member(this.cluster.a, Role.STANDBY));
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
	@Tag("slow")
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
			assertThat(peer.await(ScriptedPeer.APPENDED).confirmed()).isEqualTo(100);
			assertThat(peer.append(4, new Position(100, 4), 101, Entry.empty(4)).confirmed()).isEqualTo(101);
			assertThat(peer.ask(Ballot.AFTER_HANDOVER, 5, new Position(101, 4)).grantsVote()).isTrue();
			Awaiting.until("the node reports that it is behind",
					() -> !RaftView.status(this.cluster.node).stalled().isZero());
			this.cluster.awaitLog("loads the leader's snapshot later");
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
		this.cluster.awaitLog("The database app of the snapshot can't be loaded");
		assertThat(RaftView.status(this.cluster.node).raft()).isEqualTo(Raft.STOPPED);
		this.cluster.awaitLog("the leader's snapshot up to entry 100 could not be loaded");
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
			assertThat(peer.await(ScriptedPeer.APPENDED).confirmed()).isEqualTo(100);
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

	private static byte[] snapshotOf(String database, byte[] pages) {
		ByteArrayOutputStream snapshot = new ByteArrayOutputStream();
		Stream.of(words(1, 1), text(database), words(pages.length, 0), pages).forEach(snapshot::writeBytes);
		return snapshot.toByteArray();
	}

	/**
	 * Return the pages of a database whose name fits into one word.
	 */
	private byte[] dump(String database) throws IOException {
		NodeAddress address = NodeAddress.parse(this.cluster.node.address());
		try (Socket socket = new Socket(address.host(), address.port())) {
			socket.getOutputStream().write(words(1, 1 | (long) DUMP << 32));
			socket.getOutputStream().write(text(database));
			ByteBuffer start = ByteBuffer.wrap(socket.getInputStream().readNBytes(32)).order(ByteOrder.LITTLE_ENDIAN);
			return socket.getInputStream().readNBytes(start.getInt(24));
		}
	}

	private String url(String database) {
		return "jdbc:dqlite://" + this.cluster.node.address() + "/" + database;
	}

}
