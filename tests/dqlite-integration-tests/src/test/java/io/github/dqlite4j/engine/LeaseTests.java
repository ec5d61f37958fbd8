package io.github.dqlite4j.engine;

import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.util.List;
import java.util.concurrent.FutureTask;

import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.ProxiedCluster;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.DisabledIfSystemProperty;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code leases}. Clients still reach a leader that is cut off from
 * the other nodes.
 */
@DisabledIfSystemProperty(named = "dqlite.test.node", matches = "development", disabledReason = "about the engine")
@Tag("slow")
class LeaseTests {

	private static final int TRANSFER = 17;

	private static final String ROWS = "type 7";

	private static final String RESULT = "type 6";

	private static final String NOT_LEADER = "failure 10250 not leader";

	private static final String READ = "SELECT v FROM t";

	@RegisterExtension
	final Nodes nodes = new Nodes();

	private ProxiedCluster proxied;

	private ClusterProcesses cluster;

	private NodeProcess leader;

	private List<NodeProcess> followers;

	private void start(int latency) throws Exception {
		this.proxied = new ProxiedCluster(this.nodes.latency(latency), 3);
		use(this.proxied.cluster());
	}

	private void use(ClusterProcesses started) throws Exception {
		this.cluster = started;
		Sql.execute(this.cluster.url("app"), "CREATE TABLE t (v UNIQUE)", "INSERT INTO t VALUES (1)");
		this.leader = this.cluster.leader();
		this.followers = this.cluster.others(this.leader);
	}

	@AfterEach
	void closeProxies() throws IOException {
		if (this.proxied != null) {
			this.proxied.close();
		}
	}

	/**
	 * The followers answer while the leader is paused, so it finds their answers when it
	 * goes on.
	 */
	@Test
	void pausedLeaderAnswersNothingThatItsSuccessorHasChanged() throws Exception {
		start(50);
		try (RawClient reader = client(this.leader);
				RawClient updater = client(this.leader);
				RawClient inserter = client(this.leader);
				RawClient transaction = client(this.leader);
				RawClient writer = new RawClient(this.leader.address()).open("other")) {
			transaction.exec("BEGIN IMMEDIATE");
			this.followers.forEach(NodeProcess::pause);
			writer.sendExec("CREATE TABLE t (v)");
			Awaiting.until("an entry is on its way", () -> !RaftView.status(this.leader).lag().containsValue(0L));
			this.leader.pause();
			this.followers.forEach(NodeProcess::resume);
			this.followers.forEach(LeaseTests::awaitAnswer);
			this.proxied.proxyOf(this.leader).cutFrom((peer) -> peer != 0);
			awaitChangeByAnotherLeader();
			reader.sendQuery(READ);
			transaction.sendQuery(READ);
			transaction.sendExec("COMMIT");
			updater.sendExec("UPDATE t SET v = 3 WHERE v = 2");
			inserter.sendExec("INSERT INTO t VALUES (1)");
			this.leader.resume();
			assertThat(List.of(reader.receive(), transaction.receive(), transaction.receive(), updater.receive(),
					inserter.receive()))
				.containsOnly(NOT_LEADER);
		}
	}

	/**
	 * The successor is elected although the followers have promised not to vote.
	 */
	@Test
	void leaderThatHasAskedForAnElectionNeedsAMajorityForEachRead() throws Exception {
		start(100);
		NodeProcess successor = this.followers.get(0);
		NodeClient node = new NodeClient(TcpAddress.resolve(this.leader.address()), Awaiting.DEADLINE);
		assertThat(node.leader().isKnown()).isTrue();
		try (RawClient reader = client(this.leader); RawClient operator = new RawClient(this.leader.address())) {
			RaftView.awaitFollowersOf(this.leader);
			assertThat(reader.query(READ)).isEqualTo(ROWS);
			this.proxied.proxyOf(this.leader).cutFrom((peer) -> peer != 0);
			operator.send(TRANSFER, RawClient.words(id(successor)));
			Awaiting.until("the transfer has begun", () -> !node.leader().isKnown());
			assertThat(reader.query(READ)).isEqualTo(NOT_LEADER);
			awaitChangeByAnotherLeader();
		}
	}

	@Test
	void readsGoOnAfterATransferHasFailed() throws Exception {
		start(100);
		NodeProcess successor = this.followers.get(0);
		try (RawClient reader = client(this.leader); RawClient operator = new RawClient(this.leader.address())) {
			RaftView.awaitFollowersOf(this.leader);
			this.proxied.proxyOf(successor).cut();
			operator.send(TRANSFER, RawClient.words(id(successor)));
			this.proxied.proxyOf(successor).awaitLoss();
			assertThat(reader.query(READ)).isEqualTo(ROWS);
			assertThat(operator.receive()).endsWith("leadership transfer failed");
			assertThat(reader.query(READ)).isEqualTo(ROWS);
			assertThat(reader.exec("UPDATE t SET v = 2")).isEqualTo(RESULT);
			assertThat(reader.query(READ)).isEqualTo(ROWS);
		}
	}

	@Test
	void statementWaitsForSlowFollowersUnlessItIsCancelled() throws Exception {
		use(this.nodes.latency(300).cluster());
		try (RawClient reader = client(this.leader); RawClient impatient = client(this.leader)) {
			this.followers.forEach(NodeProcess::pause);
			do {
				reader.sendQuery(READ);
			}
			while (isAnswered(reader));
			impatient.sendExec("UPDATE t SET v = 2");
			impatient.hangUp();
			assertThat(impatient.receive()).startsWith("failure 26633 the statement was cancelled");
			this.followers.forEach(NodeProcess::resume);
			assertThat(reader.timeout(60_000).receive()).isEqualTo(ROWS);
			assertThat(Sql.number(this.cluster.url("app"), READ)).isOne();
		}
	}

	private static boolean isAnswered(RawClient client) throws IOException {
		try {
			assertThat(client.timeout(500).receive()).isEqualTo(ROWS);
			return true;
		}
		catch (SocketTimeoutException ex) {
			return false;
		}
	}

	@Test
	@Tag("cost")
	void readsGoOnWhileTheLeadersPulsesWaitBehindALargeEntry(@TempDir Path directory) throws Exception {
		try (SlowLinkCluster slow = new SlowLinkCluster()) {
			slow.start(directory, "--latency", "50");
			Sql.execute(slow.url("large"), "CREATE TABLE t (v)");
			try (Connection reader = DriverManager.getConnection(slow.url("app"))) {
				Sql.execute(reader, "CREATE TABLE t (v)", "INSERT INTO t VALUES (1)");
				slow.limitLinksTo(20_000_000);
				long before = slow.bytesReceived();
				FutureTask<Void> write = new FutureTask<>(() -> {
					Sql.execute(slow.url("large"), "INSERT INTO t VALUES (zeroblob(50000000))");
					return null;
				});
				new Thread(write).start();
				Awaiting.until("a part is sent", () -> slow.bytesReceived() - before > 15_000_000);
				assertThat(Sql.number(reader, READ)).isOne();
				assertThat(slow.bytesReceived() - before).isLessThan(80_000_000);
				write.get();
			}
		}
	}

	private long id(NodeProcess node) {
		return this.cluster.nodes().indexOf(node) + 1L;
	}

	private static RawClient client(NodeProcess node) throws IOException {
		return new RawClient(node.address()).open("app");
	}

	private static void awaitAnswer(NodeProcess node) {
		Awaiting.until(node + " answers", () -> {
			client(node).close();
			return true;
		});
	}

	private void awaitChangeByAnotherLeader() {
		Awaiting.until("another node has committed", () -> this.followers.stream().anyMatch(LeaseTests::changes));
	}

	private static boolean changes(NodeProcess node) {
		try (RawClient client = client(node)) {
			return client.exec("UPDATE t SET v = 2").equals(RESULT);
		}
		catch (IOException ex) {
			return false;
		}
	}

}
