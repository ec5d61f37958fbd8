package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.util.Collections;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.engine.ScriptedPeer.Entry;
import io.github.dqlite4j.engine.ScriptedPeer.Message;
import io.github.dqlite4j.engine.ScriptedPeer.Position;
import io.github.dqlite4j.engine.ScriptedPeer.Role;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static io.github.dqlite4j.engine.ScriptedCluster.member;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code send-window}.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class SendWindowTests {

	@TempDir
	private Path directory;

	/**
	 * Two entries fit into the window of 256 KB, and one more is always allowed. The
	 * leader takes snapshots meanwhile, and must keep what it has not sent.
	 */
	@Test
	void followerGetsMoreWhenItHasConfirmedAWindow() throws Exception {
		try (ScriptedCluster cluster = new ScriptedCluster(this.directory, 50, "--log-size", "2MB",
				"--snapshot-threshold", "4", "--snapshot-trailing", "4")) {
			ScriptedPeer follower = cluster.a;
			cluster.follow(Entry.membership(1, cluster.self(Role.VOTER), member(follower, Role.STANDBY)));
			follower.send(ScriptedPeer.TAKE_OVER, 2, 2, 2);
			Message first = follower.await(Message::hasEntries);
			follower.confirm(first.term(), first.lastIndex());
			follower.await((message) -> message.previous() == first.lastIndex());
			try (RawClient client = cluster.client().open("app")) {
				for (int i = 0; i < 15; i++) {
					assertThat(client.exec("CREATE TABLE t" + i + " AS SELECT randomblob(100000)"))
						.isEqualTo(WatchedNode.DONE);
				}
			}
			long last = RaftView.status(cluster.node).applied();
			for (long confirmed = first.lastIndex(); confirmed < last; confirmed += 3) {
				long end = confirmed + 3;
				assertThat(follower.await((message) -> message.lastIndex() >= end).lastIndex()).isEqualTo(end);
				Message heartbeat = follower.await((any) -> true);
				assertThat(heartbeat.type()).isEqualTo(ScriptedPeer.APPEND);
				assertThat(heartbeat.lastIndex()).isEqualTo(end);
				follower.confirm(first.term(), end);
			}
		}
	}

	@Test
	void largeEntryWaitsUntilASmallFollowerHasSettled() throws Exception {
		long fourMegabytes = 4 << 8;
		long settled = 1 << 7;
		try (ScriptedCluster cluster = new ScriptedCluster(this.directory, 50)) {
			ScriptedPeer follower = cluster.a;
			cluster.follow(Entry.membership(1, cluster.self(Role.VOTER), member(follower, Role.STANDBY)));
			follower.send(ScriptedPeer.TAKE_OVER, 2, 2, 2);
			Message first = follower.await(Message::hasEntries);
			follower.send(ScriptedPeer.APPENDED, first.term(), 0, first.lastIndex(), fourMegabytes);
			follower.await((message) -> message.previous() == first.lastIndex());
			try (RawClient client = cluster.client().open("app")) {
				assertThat(client.exec("CREATE TABLE t AS SELECT randomblob(800000)")).isEqualTo(WatchedNode.DONE);
			}
			for (int i = 0; i < 20; i++) {
				assertThat(follower.await(ScriptedPeer.APPEND).hasEntries()).isFalse();
			}
			follower.send(ScriptedPeer.APPENDED, first.term(), 0, first.lastIndex(), fourMegabytes | settled);
			assertThat(follower.await(Message::hasEntries).previous()).isEqualTo(first.lastIndex());
		}
	}

	/**
	 * Otherwise a follower would confirm what a deposed leader has left after them.
	 */
	@Test
	void messageDoesNotEndAmongEntriesOfEarlierTerms() throws Exception {
		try (ScriptedCluster cluster = new ScriptedCluster(this.directory, ScriptedCluster.PATIENT, "--log-size",
				"2MB")) {
			ScriptedPeer follower = cluster.a;
			cluster.follow(cluster.voters(1, follower));
			Entry large = new Entry(2, Entry.empty(2).type(), new byte[200_000]);
			if (follower.append(2, new Position(2, 2), 2, large, large, large, large).confirmed() != 6) {
				// that was a heartbeat for a part of the message
				follower.await((answer) -> answer.confirmed() == 6);
			}
			follower.send(ScriptedPeer.TAKE_OVER, 2, 6, 2);
			follower.vote();
			follower.reject(follower.await(Message::hasEntries), 2);
			assertThat(follower.await((message) -> message.previous() == 2).entries()).containsExactly(2L, 2L, 2L, 2L,
					3L);
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	@Tag("cost")
	void leaderDoesNotGrowForASlowFollowerWhichThenCatchesUp(boolean hasSecret) throws Exception {
		try (SlowLinkCluster cluster = new SlowLinkCluster()) {
			if (hasSecret) {
				cluster.useSecret();
			}
			cluster.start(this.directory, "--log-size", "4MB", "--latency", "500");
			try (Connection connection = cluster.connect()) {
				Sql.execute(connection, "CREATE TABLE t (n INTEGER, v)", "INSERT INTO t VALUES (0, NULL)");
			}
			rewrite(cluster, 40);
			NodeProcess leader = cluster.leader();
			NodeProcess follower = cluster.followers().get(0);
			cluster.limitLinksOf(follower, 125_000);
			long before = ResidentMemory.of(leader).peak();
			rewrite(cluster, 200);
			long growth = ResidentMemory.of(leader).peak() - before;
			assertThat(growth).as("growth for 100 MB of writes").isLessThan(50_000_000);
			cluster.limitLinksTo(Long.MAX_VALUE);
			Awaiting.until("the follower has caught up",
					() -> cluster.administration()
						.status(NodeAddress.parse(leader.address()))
						.orElseThrow()
						.lag()
						.values()
						.stream()
						.allMatch((lag) -> lag == 0));
			cluster.transferLeadershipTo(follower);
			try (Connection connection = cluster.connect()) {
				assertThat(Sql.number(connection, "SELECT n FROM t")).isEqualTo(240);
			}
		}
	}

	private static void rewrite(SlowLinkCluster cluster, int times) throws Exception {
		try (Connection connection = cluster.connect()) {
			Sql.execute(connection, Collections.nCopies(times, "UPDATE t SET n = n + 1, v = randomblob(500000)")
				.toArray(String[]::new));
		}
	}

}
