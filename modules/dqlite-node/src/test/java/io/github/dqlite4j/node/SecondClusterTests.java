package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests that a node whose settings name no other node founds no second cluster.
 */
@Tag("slow")
@Timeout(300)
class SecondClusterTests {

	private final ClusterSecret secret = ClusterSecret.generate();

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	@TempDir
	private Path directory;

	private List<String> addresses = List.of();

	private boolean hasSecret;

	@BeforeEach
	void chooseAddresses() throws IOException {
		this.addresses = List.of(FreePort.address(), FreePort.address(), FreePort.address());
	}

	@AfterEach
	void stop() {
		this.nodes.close();
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void emptyNodeThatItsClusterCallsIsRefusedUntilItHasJoin(boolean hasSecret) throws Exception {
		this.hasSecret = hasSecret;
		formAroundFirst().close();
		for (List<String> join : List.of(List.<String>of(), this.addresses.subList(0, 1))) {
			assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> start(node(0, "new").join(join)))
				.satisfies((ex) -> {
					assertThat(ex.problem()).contains("still calls it as a member");
					assertThat(ex.remedy()).contains("set 'join' to").contains(this.addresses);
				});
			assertThat(this.directory.resolve("new0")).doesNotExist();
		}
		assertThat(start(node(0, "new").join(this.addresses)).members()).hasSize(3)
			.extracting(NodeInfo::id)
			.doesNotContain(NodeIdentity.FOUNDER);
	}

	@Test
	void successorOfAKilledLeaderCallsToo() throws Exception {
		try (ClusterProcesses processes = new ClusterProcesses()) {
			processes.start(3, this.directory);
			processes.awaitVoters();
			NodeProcess first = processes.get(0);
			first.kill();
			processes.awaitOtherLeader(first);
			assertThatExceptionOfType(NodeStartException.class)
				.isThrownBy(() -> start(node(0, "new").address(first.address())))
				.withMessageContaining("still calls it as a member");
		}
	}

	@Test
	void addressOfARemovedMemberIsFree() throws Exception {
		formAroundFirst().close();
		ClusterAdministration others = new ClusterAdministration(
				this.addresses.stream().skip(1).map(NodeAddress::parse).toList(), Awaiting.DEADLINE);
		others.remove(NodeIdentity.FOUNDER);
		assertThat(start(node(0, "new")).id()).isEqualTo(NodeIdentity.FOUNDER);
	}

	@Test
	void nodeThatWaitsToJoinIsNoCluster() throws Exception {
		this.hasSecret = true;
		ExecutorService executor = Executors.newSingleThreadExecutor();
		try {
			DqliteNode.Builder waiting = node(1, "old").join(this.addresses.subList(0, 1));
			Future<DqliteNode> second = executor.submit(() -> waiting.start());
			start(node(0, "old"));
			assertThat(this.nodes.keep(second.get()).members()).hasSize(2);
		}
		finally {
			executor.shutdown();
		}
	}

	@Test
	void nodeBeyondLoopbackStaysAloneUntilItHasJoin() throws Exception {
		this.hasSecret = true;
		DqliteNode first = start(beyondLoopback(node(0, "old")));
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(() -> start(node(1, "old").join(this.addresses.subList(0, 2))))
			.withMessageContainingAll("does not let " + this.addresses.get(1) + " join",
					"Restart " + this.addresses.get(0));
		assertThat(this.directory.resolve("old1")).doesNotExist();
		assertThat(first.diskWarning()).isNull();
		first.close();
		start(beyondLoopback(node(0, "old")).join(this.addresses));
		assertThat(start(node(1, "old").join(this.addresses)).members()).hasSize(2);
	}

	@Test
	void clusterThatExistsGoesOnWithAWarning() throws Exception {
		this.hasSecret = true;
		DqliteNode first = start(node(0, "old"));
		DqliteNode second = start(node(1, "old").join(List.of(first.address())));
		// it gives up its vote, so that the first node leads nothing but a spare
		second.close();
		first.close();
		DqliteNode again = start(beyondLoopback(node(0, "old")));
		assertThat(again.diskWarning()).contains("could found a second cluster", second.address());
		assertThat(start(node(1, "old").join(List.of(first.address()))).id()).isEqualTo(second.id());
		assertThat(start(node(2, "old").join(this.addresses)).members()).hasSize(3);
	}

	private DqliteNode formAroundFirst() throws NodeStartException {
		DqliteNode first = start(node(0, "old"));
		start(node(1, "old").join(List.of(first.address())));
		start(node(2, "old").join(List.of(first.address())));
		if (this.hasSecret) {
			this.nodes.useSecret(this.secret.text());
		}
		this.nodes.awaitVoters();
		return first;
	}

	private DqliteNode.Builder beyondLoopback(DqliteNode.Builder first) {
		return first.bind("0.0.0.0:" + NodeAddress.parse(this.addresses.get(0)).port())
			.setting(NodeKey.DISPOSABLE, "true");
	}

	private DqliteNode.Builder node(int number, String disk) {
		return DqliteNode.builder(this.directory.resolve(disk + number))
			.address(this.addresses.get(number))
			.tls(this.hasSecret ? this.secret.forNode(null) : null)
			.joinTimeout(Awaiting.DEADLINE)
			.networkLatency(Duration.ofMillis(60))
			.diskReserve(0);
	}

	private DqliteNode start(DqliteNode.Builder builder) throws NodeStartException {
		return this.nodes.keep(builder.start());
	}

}
