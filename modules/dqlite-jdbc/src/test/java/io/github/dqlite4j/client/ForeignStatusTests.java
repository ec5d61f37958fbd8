package io.github.dqlite4j.client;

import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;

import io.github.dqlite4j.client.internal.NodeReport;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the status of a node whose engine, unlike ours, does not know that request.
 */
class ForeignStatusTests {

	private ScriptedServer leader;

	private ScriptedServer node;

	@BeforeEach
	void startCluster() throws IOException {
		this.leader = ScriptedServer.start();
		this.node = ScriptedServer.start();
		this.leader.always("CLUSTER",
				Answer.of(Reply.nodes(this.leader.address().toString(), this.node.address().toString())));
	}

	@AfterEach
	void stopCluster() throws IOException {
		this.leader.close();
		this.node.close();
	}

	@Test
	void voterThatDoesNotKnowItsLeaderHasStopped() throws Exception {
		this.node.follow("");
		assertThat(status()).map(NodeReport::raft).contains(NodeReport.Raft.STOPPED);
	}

	@Test
	void followerHasNoStatus() throws Exception {
		this.node.follow(this.leader.address().toString());
		assertThat(status()).isEmpty();
	}

	@Test
	void voterMayLearnOfItsLeaderMeanwhile() throws Exception {
		this.node.on("LEADER", Answer.of(Reply.leader(0, ""))).follow(this.leader.address().toString());
		assertThat(status()).isEmpty();
	}

	@Test
	void nodeWithoutAVoteNeedNotKnowTheLeader() throws Exception {
		this.leader.reset();
		this.node.follow("");
		assertThat(status()).isEmpty();
	}

	@Test
	void voterHasNotStoppedWhileThereIsNoLeader() throws Exception {
		this.leader.follow("");
		this.node.follow("");
		assertThat(status()).isEmpty();
	}

	private Optional<NodeReport> status() throws Exception {
		return new ClusterAdministration(List.of(this.leader.address()), Duration.ofSeconds(30))
			.status(this.node.address());
	}

}
