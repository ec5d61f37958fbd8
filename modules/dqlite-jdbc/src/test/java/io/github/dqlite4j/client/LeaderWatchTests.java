package io.github.dqlite4j.client;

import java.io.IOException;
import java.net.SocketException;
import java.time.Duration;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Response;
import io.github.dqlite4j.testing.Awaiting;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for requests to a node that does not respond.
 */
@Timeout(60)
@Tag("slow")
class LeaderWatchTests {

	private static final String WRITE = "INSERT INTO t VALUES (1)";

	private final ExecutorService executor = Executors.newSingleThreadExecutor();

	private ScriptedServer leader;

	private ScriptedServer second;

	private ScriptedServer third;

	private Cluster cluster;

	private Session session;

	@BeforeEach
	void open() throws IOException {
		this.leader = ScriptedServer.start();
		this.second = ScriptedServer.start();
		this.third = ScriptedServer.start();
		this.leader.always("CLUSTER", Answer.of(Reply.nodes(this.leader.address().toString(),
				this.second.address().toString(), this.third.address().toString())));
		this.cluster = TestClusters.of(this.leader);
		this.session = this.cluster.openSession(TestClusters.ample());
	}

	@AfterEach
	void close() throws IOException {
		this.session.close();
		this.executor.shutdownNow();
		this.leader.close();
		this.second.close();
		this.third.close();
	}

	private void names(ScriptedServer node, int id, ScriptedServer named) {
		node.always("LEADER", Answer.of(Reply.leader(id, named.address().toString())));
	}

	private Future<Response.Result> write() {
		return this.executor.submit(() -> this.session.execute(WRITE, Parameters.NONE, TestClusters.ample()));
	}

	private void awaitPolls(int polls) {
		Awaiting.until("the voters are asked", () -> this.second.count("LEADER") >= polls);
	}

	@Test
	void exchangeEndsWhenMostVotersNameAnotherLeader() throws IOException {
		Session idle = this.cluster.openSession(TestClusters.ample());
		assertThat(idle.isSuperseded()).isFalse();
		long start = System.nanoTime();
		this.leader.always("INSERT", Answer.stall());
		this.leader.always("LEADER", Answer.stall());
		names(this.second, 2, this.second);
		names(this.third, 2, this.second);
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(() -> write().get())
			.havingCause()
			.isInstanceOf(IOException.class)
			.withMessage("The request to %s was abandoned: there was no response, and %s is now the leader",
					this.leader.address(), this.second.address());
		assertThat(this.session.isClosed()).isTrue();
		assertThat(this.cluster.lastLeader()).isEqualTo(this.second.address());
		assertThat(this.cluster.isSuspectedSince(start)).isTrue();
		assertThat(idle.isClosed()).isFalse();
		assertThat(idle.isSuperseded()).isTrue();
		idle.close();
	}

	@Test
	void exchangeContinuesWhileVotersNameTheSameLeader() throws Exception {
		CountDownLatch gate = new CountDownLatch(1);
		this.leader.always("INSERT", Answer.result(7, 1).after(gate));
		names(this.second, 1, this.leader);
		names(this.third, 1, this.leader);
		Future<Response.Result> write = write();
		awaitPolls(3);
		assertThat(this.session.isClosed()).isFalse();
		gate.countDown();
		assertThat(write.get().lastInsertId()).isEqualTo(7);
	}

	@Test
	void votersAreAskedAgainWithoutWaitingForTheSilentNode() {
		this.leader.always("INSERT", Answer.stall());
		this.leader.always("LEADER", Answer.stall());
		this.second.follow("");
		this.third.follow("");
		assertThat(this.cluster.leaderWatch().majority(this.cluster.voters(), Deadline.NEVER)).isNull();
		write();
		awaitPolls(4);
	}

	@Test
	void questionsToAVoterShareAConnectionThatEndsWithTheWait() throws Exception {
		CountDownLatch gate = new CountDownLatch(1);
		this.leader.always("INSERT", Answer.result(7, 1).after(gate));
		names(this.second, 1, this.leader);
		this.third.always("LEADER", Answer.stall());
		Future<Response.Result> write = write();
		awaitPolls(12);
		// a pause of this process can end a connection
		assertThat(this.second.accepted()).isLessThan(6);
		assertThat(this.third.accepted()).isLessThan(6);
		gate.countDown();
		write.get();
		Awaiting.until("the connection is closed", Awaiting.SOON, () -> this.second.openConnections() == 0);
	}

	@Test
	void voterWhoseConnectionBreaksIsAskedOnAnother() throws IOException {
		this.leader.always("INSERT", Answer.stall());
		names(this.second, 1, this.leader);
		names(this.third, 3, this.third);
		Future<Response.Result> write = write();
		awaitPolls(2);
		this.second.cutAll();
		this.second.reset();
		names(this.second, 3, this.third);
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(write::get)
			.withMessageContaining("is now the leader");
	}

	@Test
	void exchangeContinuesWhileVotersDisagree() throws Exception {
		this.leader.always("INSERT", Answer.stall());
		names(this.second, 2, this.second);
		names(this.third, 3, this.third);
		Future<Response.Result> write = write();
		awaitPolls(3);
		assertThat(write.isDone()).isFalse();
		this.session.close();
		assertThatExceptionOfType(ExecutionException.class).isThrownBy(write::get)
			.withCauseInstanceOf(SocketException.class);
	}

	@Test
	void exchangeContinuesWhileVotersAreUnreachable() throws Exception {
		CountDownLatch gate = new CountDownLatch(1);
		this.leader.always("INSERT", Answer.result(7, 1).after(gate));
		this.second.always("LEADER", Answer.cut());
		this.third.always("LEADER", Answer.stall());
		Future<Response.Result> write = write();
		awaitPolls(3);
		gate.countDown();
		assertThat(write.get().lastInsertId()).isEqualTo(7);
	}

	@Test
	void dumpRequiresALeaderThatMostVotersConfirm() throws IOException {
		DatabaseDump.open(this.cluster, true, TestClusters.ample()).close();
		names(this.second, 3, this.third);
		names(this.third, 3, this.third);
		assertThatExceptionOfType(IOException.class)
			.isThrownBy(() -> DatabaseDump.open(this.cluster, true, Deadline.after(Duration.ofSeconds(2))))
			.withMessageContaining("claims to be the leader, but not more than half of the voters confirm it");
	}

}
