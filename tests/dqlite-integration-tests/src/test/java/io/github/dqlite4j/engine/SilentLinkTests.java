package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.ResultSet;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.client.tls.TlsOptions;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClosedNode;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.PowerLoss;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests that encrypted links end, with their threads, when the other side takes nothing.
 */
@Tag("slow")
class SilentLinkTests {

	private final ClusterSecret secret = ClusterSecret.generate();

	@TempDir
	private Path directory;

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void leaderReplacesALinkWhoseDataIsNotAcknowledged(boolean relayed) throws Exception {
		try (ClosedNode leader = start(builder("leader"), relayed);
				ClosedNode follower = start(builder("follower").join(List.of(leader.node().address())), relayed)) {
			NodeAddress address = NodeAddress.parse(follower.node().address());
			ClusterAdministration cluster = leader.administration();
			Awaiting.until("the follower gets the log",
					() -> cluster.members().stream().noneMatch((member) -> member.role() == NodeRole.SPARE));
			int threads = relayed ? 2 : 0;
			Awaiting.until("the leader has a link", () -> threadsOf(address.toString()).size() == threads);
			List<Thread> link = threadsOf(address.toString());
			PowerLoss loss = PowerLoss.ofClientsOf(address.port());
			try (loss) {
				Awaiting.until("the link ends", () -> link.stream().noneMatch(Thread::isAlive));
				leader.execute("app", "CREATE TABLE t (a)");
				long committed = cluster.status(cluster.leader()).orElseThrow().committed();
				Awaiting.until("the follower catches up",
						() -> cluster.status(address).orElseThrow().applied() >= committed);
				assertThat(threadsOf(address.toString())).hasSize(threads).noneMatch(link::contains);
			}
		}
	}

	@Test
	void disconnectFreesTheThreadsOfAClientThatDoesNotRead() throws Exception {
		try (ClosedNode node = start(builder("node"), true);
				Connection connection = node.connect("app", this.secret.text())) {
			ResultSet rows = connection.createStatement()
				.executeQuery(
						"WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n) SELECT zeroblob(100000) FROM n");
			assertThat(rows.next()).isTrue();
			ClusterAdministration operator = node.administration();
			Awaiting.until("all buffers are full", () -> clientOf(operator).stateAge().toSeconds() >= 2);
			OpenConnection client = clientOf(operator);
			List<Thread> link = threadsOf(Integer.toString(NodeAddress.parse(client.address()).port()));
			operator.endConnection(operator.leader(), client.id());
			Awaiting.until("the link ends", () -> link.stream().filter((thread) -> !thread.isAlive()).count() >= 2);
		}
	}

	/**
	 * With an application's context, all connections are relayed, also those of this
	 * process.
	 */
	private ClosedNode start(DqliteNode.Builder builder, boolean relayed) throws Exception {
		TlsOptions own = this.secret.forNode(null);
		TlsOptions tls = relayed ? TlsOptions.of(own.sslContext().get()) : own;
		return new ClosedNode(builder.diskReserve(0).tls(tls).start(), this.secret);
	}

	private static OpenConnection clientOf(ClusterAdministration operator) throws Exception {
		return operator.connections().stream().filter((open) -> open.database().equals("app")).findAny().orElseThrow();
	}

	private static List<Thread> threadsOf(String peer) {
		List<String> names = List.of("dqlite-tls-from-" + peer, "dqlite-tls-to-" + peer);
		return Thread.getAllStackTraces()
			.keySet()
			.stream()
			.filter((thread) -> names.contains(thread.getName()))
			.toList();
	}

	private DqliteNode.Builder builder(String name) throws Exception {
		// the accepting end must not be the one that ends the link
		return DqliteNode.builder(this.directory.resolve(name))
			.address("127.0.0.1:" + FreePort.next())
			.voters(1)
			.setting(NodeKey.KEEPALIVE, "0");
	}

}
