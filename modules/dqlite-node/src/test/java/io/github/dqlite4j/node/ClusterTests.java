package io.github.dqlite4j.node;

import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.DataDirectory;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

class ClusterTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	@TempDir
	private Path directory;

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	@AfterEach
	void stopNodes() {
		Collections.reverse(this.nodes);
		this.nodes.close();
	}

	@Test
	void firstThreeNodesAreVotersAndTheFourthIsAStandby() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = start();
		DqliteNode third = start();
		DqliteNode fourth = start();
		assertThat(administration().members()).containsExactlyInAnyOrder(voter(founder), voter(second), voter(third),
				new NodeInfo(fourth.id(), fourth.address(), NodeRole.STANDBY));
		assertThat(administration().leader()).hasToString(founder.address());
		assertThat(List.of(founder.id(), second.id(), third.id(), fourth.id())).doesNotHaveDuplicates();
	}

	@Test
	void nodesCanJoinAtTheSameTime() throws Exception {
		DqliteNode founder = start();
		ExecutorService executor = Executors.newFixedThreadPool(2);
		try {
			List<Future<DqliteNode>> joins = Stream.of("b", "c")
				.map((name) -> executor.submit(() -> DqliteNode.builder(this.directory.resolve(name))
					.join(List.of(founder.address()))
					.start()))
				.toList();
			DqliteNode second = this.nodes.keep(joins.get(0).get());
			DqliteNode third = this.nodes.keep(joins.get(1).get());
			assertThat(administration().members()).containsExactlyInAnyOrder(voter(founder), voter(second),
					voter(third));
		}
		finally {
			executor.shutdown();
		}
	}

	@Test
	void lastNodeStopsWithoutAHandover() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = start();
		second.close();
		founder.close();
		assertThat(founder.isRunning()).isFalse();
	}

	@Test
	void memberRestartsWhileTheOthersAreDown() throws Exception {
		DqliteNode founder = start();
		start();
		DqliteNode third = start();
		this.nodes.close();
		DqliteNode again = this.nodes.keep(DqliteNode.builder(third.dataDirectory()).start());
		assertThat(again.id()).isEqualTo(third.id());
		assertThat(again.address()).isEqualTo(third.address());
		DqliteNode founderAgain = this.nodes.keep(DqliteNode.builder(founder.dataDirectory()).start());
		Awaiting.until("two of three elect a leader", () -> !WireProbe.leaderAt(founderAgain.address()).isEmpty());
	}

	@Test
	void founderCanBeInTheListOfNodes() throws Exception {
		String first = FreePort.address();
		DqliteNode founder = this.nodes.keep(DqliteNode.builder(this.directory.resolve("a"))
			.address(first)
			.join(List.of(first.replace("127.0.0.1", "localhost")))
			.start());
		DqliteNode second = this.nodes
			.keep(DqliteNode.builder(this.directory.resolve("b")).join(List.of(first)).start());
		assertThat(founder.id()).isEqualTo(1);
		assertThat(administration().members()).containsExactlyInAnyOrder(voter(founder), voter(second));
	}

	@Test
	void createsNoFilesWithoutAClusterToJoin() throws Exception {
		String nobody = FreePort.address();
		Path data = this.directory.resolve("data");
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(
					() -> DqliteNode.builder(data).join(List.of(nobody)).joinTimeout(Duration.ofMillis(300)).start())
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(Reason.JOIN_FAILED);
				assertThat(ex.problem()).contains(nobody, "No leader was found");
				assertThat(ex.remedy()).contains("founds the cluster");
			});
		assertThat(data).doesNotExist();
	}

	@Test
	void resumesAnInterruptedJoin() throws Exception {
		DqliteNode founder = start();
		Path data = this.directory.resolve("late");
		TcpAddress old = TcpAddress.resolve(FreePort.address());
		try (DataDirectory prepared = DataDirectory.open(data)) {
			prepared.writeIdentity(new NodeIdentity(4711, old.toString(), true, NodeIdentity.State.CREATED));
		}
		administration().add(4711, NodeAddress.parse(old.toString()));
		try (ServerSocket taken = new ServerSocket(old.port(), 1, old.host())) {
			DqliteNode node = this.nodes.keep(DqliteNode.builder(data).join(List.of(founder.address())).start());
			assertThat(taken.isBound()).isTrue();
			assertThat(node.address()).isNotEqualTo(old.toString());
			assertThat(administration().members()).containsExactlyInAnyOrder(voter(founder), voter(node));
		}
	}

	@Test
	void replacesTheMemberThatHadItsAddress() throws Exception {
		DqliteNode founder = start();
		String address = FreePort.address();
		administration().add(4711, NodeAddress.parse(address));
		DqliteNode node = this.nodes.keep(DqliteNode.builder(this.directory.resolve("late"))
			.address(address)
			.join(List.of(founder.address()))
			.start());
		assertThat(administration().members()).containsExactlyInAnyOrder(voter(founder), voter(node));
	}

	@Test
	void memberOfAClusterDoesNotChangeItsPort() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = this.nodes
			.keep(DqliteNode.builder(this.directory.resolve("second")).join(List.of(founder.address())).start());
		second.close();
		TcpAddress endpoint = TcpAddress.resolve(second.address());
		try (ServerSocket taken = new ServerSocket(endpoint.port(), 1, InetAddress.getByName("127.0.0.1"))) {
			assertThat(taken.isBound()).isTrue();
			assertThatExceptionOfType(NodeStartException.class)
				.isThrownBy(() -> DqliteNode.builder(second.dataDirectory()).start())
				.satisfies((ex) -> {
					assertThat(ex.reason()).isEqualTo(Reason.ADDRESS_CHANGED);
					assertThat(ex.problem()).contains(second.address(), "a cluster of 2 nodes");
				});
		}
		this.nodes.keep(DqliteNode.builder(second.dataDirectory()).address(second.address()).start());
		assertThat(administration().members()).hasSize(2);
	}

	private DqliteNode start() throws IOException {
		return this.nodes.keep(DqliteNode.builder(this.directory.resolve("node-" + this.nodes.size()))
			.address(FreePort.address())
			.join(this.nodes.addresses())
			.start());
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(NodeAddress.parseList(this.nodes.addressList()), TIMEOUT);
	}

	private static NodeInfo voter(DqliteNode node) {
		return new NodeInfo(node.id(), node.address(), NodeRole.VOTER);
	}

}
