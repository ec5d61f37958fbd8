package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for members that start with an empty directory at their old address.
 */
@Tag("slow")
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class NewDiskTests {

	@TempDir
	private Path directory;

	private final List<String> addresses = new ArrayList<>();

	private final DqliteNode[] nodes = new DqliteNode[3];

	@BeforeEach
	void form() throws Exception {
		for (int i = 0; i < this.nodes.length; i++) {
			this.addresses.add(FreePort.address());
		}
		this.addresses.sort(Comparator.comparing((address) -> NodeAddress.parse(address).port()));
		this.nodes[0] = builder(0, "old").join(List.of()).start();
		start(1, "old");
		start(2, "old");
		awaitVoters();
		Ledger.create(all());
		Ledger.pay(all(), 5);
	}

	@AfterEach
	void stop() {
		Stream.of(this.nodes).filter(Objects::nonNull).forEach(DqliteNode::close);
	}

	@Test
	void eachMemberJoinsAgainWithAnotherId() throws Exception {
		Optional<String> cluster = administration().identity();
		for (int i = 0; i < this.nodes.length; i++) {
			long old = this.nodes[i].id();
			this.nodes[i].close();
			Ledger.pay(all(), 1);
			assertThat(start(i, "new").id()).isNotEqualTo(old);
			awaitVoters();
		}
		assertThat(Ledger.payments(all())).isEqualTo(8);
		assertThat(administration().identity()).isEqualTo(cluster);
	}

	@Test
	void volumeThatComesBackIsSetAside() throws Exception {
		this.nodes[0].close();
		long second = start(0, "new").id();
		awaitVoters();
		Ledger.pay(all(), 1);
		this.nodes[0].close();
		assertThat(start(0, "old").id()).isNotIn(NodeIdentity.FOUNDER, second);
		awaitVoters();
		assertThat(path(0, "old").resolve("set-aside")).isNotEmptyDirectory();
		this.nodes[1].close();
		Ledger.pay(all(), 1);
		assertThat(Ledger.payments(all())).isEqualTo(7);
	}

	/**
	 * The remaining member lacks commits, and would lead if a new disk could vote.
	 */
	@Test
	void twoNewDisksNeitherElectNorFound() throws Exception {
		this.nodes[2].close();
		Ledger.pay(all(), 1);
		stop();
		start(2, "old");
		CompletableFuture<Void> other = CompletableFuture.runAsync(() -> assertNeedsRecovery(1));
		assertNeedsRecovery(0);
		other.get(1, TimeUnit.MINUTES);
		start(0, "old");
		start(1, "old");
		assertThat(Ledger.payments(all())).isEqualTo(6);
	}

	private void assertNeedsRecovery(int node) {
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(() -> builder(node, "new").joinTimeout(Duration.ofSeconds(4)).start())
			.withMessageContaining("dqlite recover");
		assertThat(path(node, "new")).doesNotExist();
	}

	@Test
	void copiedAddressRemovesNoMember() throws Exception {
		assertCopyIsRefused();
		this.nodes[1].close();
		assertCopyIsRefused();
	}

	private void assertCopyIsRefused() throws Exception {
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(() -> builder(1, "copy").bind(FreePort.address()).joinTimeout(Duration.ofSeconds(3)).start())
			.withMessageContainingAll("does not lead to this node", "dqlite remove");
		assertThat(administration().members()).extracting(NodeInfo::id).contains(this.nodes[1].id());
	}

	private void awaitVoters() {
		Set<Long> ids = Stream.of(this.nodes).map(DqliteNode::id).collect(Collectors.toSet());
		Awaiting.until("the running nodes are the members, and vote", () -> {
			List<NodeInfo> members = administration().members();
			return members.size() == ids.size() && members.stream()
				.allMatch((member) -> member.role() == NodeRole.VOTER && ids.contains(member.id()));
		});
	}

	private DqliteNode start(int node, String disk) throws IOException {
		this.nodes[node] = builder(node, disk).start();
		return this.nodes[node];
	}

	private DqliteNode.Builder builder(int node, String disk) {
		return DqliteNode.builder(path(node, disk))
			.address(this.addresses.get(node))
			.join(this.addresses)
			.diskReserve(0)
			.networkLatency(Duration.ofMillis(60));
	}

	private Path path(int node, String disk) {
		return this.directory.resolve(disk + node);
	}

	private String all() {
		return String.join(",", this.addresses);
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(this.addresses.stream().map(NodeAddress::parse).toList(),
				Duration.ofSeconds(30));
	}

}
