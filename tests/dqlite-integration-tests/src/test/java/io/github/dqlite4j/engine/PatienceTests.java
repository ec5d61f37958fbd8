package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;

import io.github.dqlite4j.client.internal.NodeReport.Raft;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RaftView;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code patience}. A slow machine only makes the node wait longer.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class PatienceTests {

	/** Without the edit, a node then gives the others up after three seconds at most. */
	private static final int LATENCY = 100;

	private static final Duration LEAST_WAIT = Duration.ofSeconds(5);

	private static final long STAMP = 1L << 63;

	private static final long MARK = 1L << 62;

	private static final long IS_SHORT = 1 << 3;

	@TempDir
	private Path directory;

	private ScriptedCluster cluster;

	@AfterEach
	void stop() throws IOException {
		this.cluster.close();
	}

	@Test
	void followerWaitsForALeaderThatIsShortOfCpuTime() throws Exception {
		follow(LATENCY);
		Deadline least = Deadline.within(LEAST_WAIT);
		this.cluster.a.send(ScriptedPeer.APPEND, 2, STAMP | MARK | 1, 0, 0, 0);
		Awaiting.until("the node gives its leader up", () -> state() != Raft.FOLLOWER);
		assertThat(least.isOver()).as("it has waited longer").isTrue();
	}

	@Test
	void leaderWaitsForAFollowerThatIsShortOfCpuTime() throws Exception {
		follow(LATENCY);
		this.cluster.elect(this.cluster.a);
		Deadline least = Deadline.within(LEAST_WAIT);
		this.cluster.a.send(ScriptedPeer.APPENDED, 3, 0, 3, IS_SHORT);
		this.cluster.a.ignorePulses();
		this.cluster.b.ignorePulses();
		Awaiting.until("the node steps down", () -> state() != Raft.LEADER);
		assertThat(least.isOver()).as("it has waited longer").isTrue();
	}

	@Test
	void throttledNodeSaysSo() throws Exception {
		this.cluster = new ScriptedCluster(this.directory, 30);
		this.cluster.node.throttle(10);
		Awaiting.until("the node warns", () -> this.cluster.node.log().contains("is short of CPU time"));
		assertThat(this.cluster.node.log()).contains("Raise the CPU limit of this process");
		this.cluster.follow(this.cluster.voters(1, this.cluster.a, this.cluster.b));
		this.cluster.elect(this.cluster.a);
		Awaiting.until("its pulses have the mark", () -> (this.cluster.a.lastPulse() & MARK) != 0);
	}

	private void follow(int latency) throws Exception {
		this.cluster = new ScriptedCluster(this.directory, latency);
		this.cluster.follow(this.cluster.voters(1, this.cluster.a, this.cluster.b));
	}

	private Raft state() throws Exception {
		return RaftView.status(this.cluster.node).raft();
	}

}
