package io.github.dqlite4j.engine;

import java.io.IOException;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.internal.NodeReport.Raft;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.ProxiedCluster;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edits {@code early-elections} and {@code vote-links}. The election
 * timeout is so long that a busy machine does not matter.
 */
@Tag("slow")
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
class ElectionTests {

	private static final int LATENCY = 600;

	/**
	 * The shortest election timeout, less a heartbeat.
	 */
	private static final Duration BEFORE_ANY_TIMEOUT = Duration.ofMillis(LATENCY * 27 / 2);

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private ProxiedCluster proxied;

	private ClusterProcesses cluster;

	private NodeProcess leader;

	private NodeProcess first;

	private NodeProcess second;

	private void start(int latency) throws Exception {
		this.proxied = new ProxiedCluster(this.nodes.latency(latency), 3);
		this.cluster = this.proxied.cluster();
		this.leader = this.cluster.leader();
		this.first = this.cluster.others(this.leader).get(0);
		this.second = this.cluster.others(this.leader).get(1);
		RaftView.awaitFollowersOf(this.leader);
	}

	@AfterEach
	void closeProxies() throws IOException {
		this.proxied.close();
	}

	/**
	 * Only the first follower has the last entry, and its first request is lost.
	 */
	@Test
	void killedLeaderIsReplacedWithoutATimeout() throws Exception {
		start(LATENCY);
		this.proxied.proxyOf(this.second).cutFrom((peer) -> peer != 0);
		Sql.execute("jdbc:dqlite://" + this.leader.address() + "/app", "CREATE TABLE t (v)");
		this.leader.kill();
		assertThat(becomes(this.first, Raft.CANDIDATE)).isTrue();
		assertThat(becomes(this.second, Raft.CANDIDATE)).isTrue();
		this.proxied.heal();
		assertThat(becomes(this.first, Raft.LEADER)).isTrue();
	}

	private static boolean becomes(NodeProcess node, Raft state) {
		return Awaiting.holdsWithin(BEFORE_ANY_TIMEOUT, () -> RaftView.status(node).raft() == state);
	}

	@Test
	void leaderThatLivesOutlastsTheEndOfItsConnections() throws Exception {
		start(200);
		long term = RaftView.vote(this.leader.directory()).term();
		List<NodeProcess> followers = List.of(this.first, this.second);
		followers.forEach((node) -> this.proxied.proxyOf(node).cut());
		followers.forEach((node) -> this.proxied.proxyOf(node).awaitLoss());
		this.proxied.heal();
		assertThat(
				Awaiting.holdsWithin(Duration.ofSeconds(3), () -> RaftView.vote(this.first.directory()).term() > term))
			.isFalse();
	}

	/**
	 * A transfer asks for each vote once, and succeeds without that of the third node.
	 */
	@Test
	void restartedNodeGetsTheFirstRequestForItsVote() throws Exception {
		start(200);
		this.cluster.transferLeadershipTo(this.first);
		this.cluster.transferLeadershipTo(this.leader);
		this.second.kill();
		this.second.restart();
		Sql.execute(this.cluster.url("app"), "CREATE TABLE t (v)");
		RaftView.awaitFollowersOf(this.leader);
		this.cluster.transferLeadershipTo(this.first);
		RaftView.Vote own = RaftView.vote(this.first.directory());
		RaftView.awaitFollowersOf(this.first);
		assertThat(RaftView.vote(this.second.directory())).isEqualTo(own);
	}

}
