package io.github.dqlite4j.node;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Relay;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for members that get the data slowly, as when there is much of it.
 */
@Tag("slow")
class SlowMemberTests {

	@TempDir
	private Path directory;

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	private volatile Duration delay = Duration.ZERO;

	@AfterEach
	void stopNodes() {
		this.delay = Duration.ZERO;
		this.nodes.close();
	}

	/**
	 * Longer than the election timeout, and longer than the leader waits at a time.
	 */
	@ParameterizedTest
	@ValueSource(ints = { 500, 6000 })
	void standbyThatStaysBehindReplacesADeadVoter(int millis) throws Exception {
		String dying = FreePort.address();
		String slow = FreePort.address();
		try (CuttingProxy toDying = new CuttingProxy(dying); Relay<SlowLink> toSlow = Relay.to(slow, SlowLink::new)) {
			DqliteNode leader = start(builder());
			start(builder());
			start(builder().address(toDying.address()).bind(dying));
			DqliteNode standby = start(builder().address(toSlow.address()).bind(slow));
			NodeClient client = new NodeClient(TcpAddress.resolve(leader.address()), Awaiting.DEADLINE);
			try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + leader.address() + "/app")) {
				Sql.execute(connection, "CREATE TABLE t (n INTEGER)");
				this.delay = Duration.ofMillis(millis);
				toDying.cut();
				Awaiting.until("the standby votes", () -> {
					Sql.execute(connection, "INSERT INTO t VALUES (1)");
					return client.members().contains(new NodeInfo(standby.id(), standby.address(), NodeRole.VOTER));
				});
			}
			this.delay = Duration.ZERO;
			toDying.heal();
			stopNodes();
		}
	}

	@Test
	void leaderHandsOverAlthoughNoReplacementGetsTheData() throws Exception {
		DqliteNode leader = start(withoutElections());
		DqliteNode next = start(withoutElections());
		DqliteNode third = start(withoutElections());
		List<String> listen = List.of(FreePort.address(), FreePort.address());
		try (CuttingProxy first = new CuttingProxy(listen.get(0));
				CuttingProxy second = new CuttingProxy(listen.get(1))) {
			for (CuttingProxy link : List.of(first, second)) {
				link.cutFrom(leader.id());
				start(withoutElections().address(link.address()).bind(listen.get((link == first) ? 0 : 1)));
			}
			leader.close();
			assertThat(WireProbe.leaderAt(next.address())).isIn(next.address(), third.address());
			first.heal();
			second.heal();
			stopNodes();
		}
	}

	private DqliteNode.Builder withoutElections() {
		return builder().standbys(0).networkLatency(Duration.ofSeconds(1));
	}

	private DqliteNode.Builder builder() {
		return DqliteNode.builder(this.directory.resolve("node-" + this.nodes.size()))
			.join(this.nodes.addresses())
			.rolesInterval(Duration.ofMillis(200))
			.diskReserve(0);
	}

	private DqliteNode start(DqliteNode.Builder builder) throws IOException {
		return this.nodes.keep(builder.start());
	}

	/**
	 * Delays the messages of Raft, and no others.
	 */
	private final class SlowLink implements Relay.Link {

		private static final int OPENING = 16;

		private static final int TYPE = 12;

		private static final int CONNECT = 11;

		@Override
		public void forwardRequests(InputStream client, OutputStream node) throws IOException {
			byte[] opening = client.readNBytes(OPENING);
			node.write(opening);
			for (int first = client.read(); first >= 0; first = client.read()) {
				byte[] rest = client.readNBytes(client.available());
				if (opening[TYPE] == CONNECT) {
					LockSupport.parkNanos(SlowMemberTests.this.delay.toNanos());
				}
				node.write(first);
				node.write(rest);
			}
		}

	}

}
