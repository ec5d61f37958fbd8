package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.directory.IdentityFile;
import io.github.dqlite4j.node.internal.directory.MembersFile;
import io.github.dqlite4j.node.internal.directory.NodeIdentity;
import io.github.dqlite4j.node.internal.raft.RaftDirectory;
import io.github.dqlite4j.node.internal.repair.Rejoin;
import io.github.dqlite4j.node.internal.repair.StoppedNode;
import io.github.dqlite4j.node.internal.supervisor.SupervisedNode;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.node.DirectoryImage.CLOSED;
import static io.github.dqlite4j.node.DirectoryImage.SNAPSHOT;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for members whose files are damaged. Restarts have no addresses to join.
 */
@Timeout(value = 5, unit = TimeUnit.MINUTES)
class DamagedMemberTests {

	private static final int PAYMENTS = 20;

	@TempDir
	private Path directory;

	private final Map<String, DqliteNode> nodes = new TreeMap<>();

	private final Map<String, String> addresses = new TreeMap<>();

	@AfterEach
	void stopNodes() {
		this.nodes.values().forEach(DqliteNode::close);
	}

	/**
	 * The founder is the one that the engine would let found a second cluster.
	 */
	@Test
	void founderGetsItsDataFromTheLeader() throws Exception {
		form("a", "b", "c");
		DirectoryImage image = stop("a");
		String closed = image.newest(CLOSED);
		// only the entries behind the damage name the other members
		image.flip(closed, 20, 0).delete(MembersFile.NAME).writeTo(path("a"));
		assertThat(assertRejoins("a").id()).isNotEqualTo(NodeIdentity.FOUNDER);
		DirectoryImage after = DirectoryImage.of(path("a"));
		assertThat(after.bytes(after.names("set-aside/.*/" + closed).get(0))).isEqualTo(image.bytes(closed));
		assertThat(after.names(Rejoin.MARKER)).isEmpty();
	}

	@Test
	@Tag("slow")
	void doesNotVoteForAMemberThatLacksItsEntries() throws Exception {
		form("a", "b", "c");
		stop("c");
		Ledger.pay(all(), 100);
		DirectoryImage b = killAll().get("b");
		b.flip(b.openSegment(), b.batchFromEnd(b.openSegment(), 50) + 100, 0).writeTo(path("b"));
		start("c");
		DqliteNode damaged = start("b");
		assertThat(damaged.isRunning()).isFalse();
		assertThat(damaged.problem()).contains(b.openSegment(), this.addresses.get("a"), "have no leader");
		assertThat(DirectoryImage.of(path("b")).files()).isEqualTo(b.files());
		long announced = damaged.id();
		start("a");
		assertHasAllData(damaged, PAYMENTS + 100);
		assertThat(damaged.id()).isEqualTo(announced);
	}

	@Test
	@Tag("slow")
	void waitingMemberReturnsWhenItsFilesDo() throws Exception {
		form("a", "b", "c");
		long id = this.nodes.get("b").id();
		DirectoryImage b = killAll().get("b");
		String segment = b.openSegment();
		byte[] sound = b.bytes(segment).clone();
		b.flip(segment, b.batchFromEnd(segment, 5) + 100, 0).writeTo(path("b"));
		start("c");
		DqliteNode waiting = start("b");
		assertThat(waiting.problem()).contains("have no leader");
		Files.write(path("b").resolve(segment), sound);
		Awaiting.until("it runs", waiting::isRunning);
		assertThat(waiting.id()).isEqualTo(id);
		assertThat(Ledger.payments(all())).isEqualTo(PAYMENTS);
	}

	@Test
	@Tag("slow")
	void rejoinsAfterEachKindOfLoss() throws Exception {
		form("a", "b", "c");
		DirectoryImage image = kill("b");
		image.delete(image.openSegment()).writeTo(path("b"));
		assertRejoins("b");
		image = stop("b");
		image.delete(image.newest(CLOSED)).writeTo(path("b"));
		assertRejoins("b");
		image = stop("b");
		for (String name : image.names("metadata.")) {
			image.cut(name, 0);
		}
		image.writeTo(path("b"));
		assertRejoins("b");
		image = stop("b");
		for (String name : image.names("metadata.")) {
			image.flip(name, 24, 1);
		}
		image.writeTo(path("b"));
		assertRejoins("b");
		stop("b").delete(CLOSED + "|metadata.|" + RaftDirectory.PROGRESS).writeTo(path("b"));
		assertRejoins("b");
	}

	@Test
	@Tag("slow")
	void keepsItsIdIfOnlyTheIdentityIsLost() throws Exception {
		form("a", "b", "c");
		long id = this.nodes.get("b").id();
		stop("b").delete(IdentityFile.NAME).writeTo(path("b"));
		assertThat(start("b").id()).isEqualTo(id);
		// an earlier release has not recorded the id
		stop("b").delete(IdentityFile.NAME).delete(RaftDirectory.PROGRESS).writeTo(path("b"));
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> start("b"))
			.withMessageContainingAll("Configure the address", this.addresses.get("b"));
		this.nodes.put("b", builder("b").address(this.addresses.get("b")).start());
		assertThat(this.nodes.get("b").id()).isEqualTo(id);
		assertHasAllData(this.nodes.get("b"), PAYMENTS);
	}

	/**
	 * Each round leaves what a crash after one more step would leave.
	 */
	@Test
	@Tag("slow")
	void continuesAfterACrashAtEachStep() throws Exception {
		form("a", "b", "c");
		for (int steps = 0; steps <= 4; steps++) {
			long oldId = this.nodes.get("a").id();
			long newId = 1000 + steps;
			DirectoryImage image = stop("a");
			image.flip(image.newest(CLOSED))
				.put(Rejoin.MARKER, ("old=" + oldId + "\nnew=" + newId + "\n").getBytes(StandardCharsets.UTF_8));
			if (steps >= 1) {
				administration().remove(oldId);
			}
			if (steps >= 2) {
				image.delete(CLOSED);
			}
			if (steps >= 3) {
				image.delete("metadata.|snapshot.*|" + RaftDirectory.PROGRESS);
			}
			image.writeTo(path("a"));
			if (steps >= 4) {
				new IdentityFile(path("a"))
					.write(new NodeIdentity(newId, this.addresses.get("a"), false, NodeIdentity.State.CREATED));
			}
			assertThat(assertRejoins("a").id()).isEqualTo(newId);
		}
	}

	@Test
	@Tag("slow")
	void doesNotReturnToAClusterThatHasRemovedIt() throws Exception {
		form("a", "b", "c");
		long id = this.nodes.get("c").id();
		DirectoryImage image = stop("c");
		administration().remove(id);
		image.flip(image.newest(CLOSED)).writeTo(path("c"));
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> start("c"))
			.satisfies((ex) -> assertThat(ex.reason()).isEqualTo(Reason.NO_MEMBER));
		assertThat(DirectoryImage.of(path("c")).files()).isEqualTo(image.files());
	}

	@Test
	@Tag("slow")
	void damagedMajorityIsLeftForARecovery() throws Exception {
		form("a", "b", "c");
		stop("c");
		Ledger.pay(all(), 10);
		Map<String, DirectoryImage> images = killAll();
		for (Map.Entry<String, Integer> lost : Map.of("a", 7, "b", 4).entrySet()) {
			DirectoryImage image = images.get(lost.getKey());
			image.flip(image.openSegment(), image.batchFromEnd(image.openSegment(), lost.getValue()) + 20, 0)
				.writeTo(path(lost.getKey()));
		}
		start("c");
		assertThat(start("b").problem()).contains("dqlite recover");
		stopNodes();
		try (ClusterRecovery recovery = ClusterRecovery.of(StoppedNode.find(this.directory))) {
			assertThat(recovery.survivor().directory()).isEqualTo(path("b"));
			assertThat(recovery.mayLoseData()).isTrue();
			recovery.run(null);
		}
		assertThat(Ledger.payments(start("b").address())).isBetween(PAYMENTS + 6L, PAYMENTS + 9L);
	}

	@Test
	@Tag("slow")
	void pairIsRecoveredFromItsSoundMember() throws Exception {
		form("a", "b");
		DirectoryImage image = killAll().get("a");
		image.flip(image.openSegment()).writeTo(path("a"));
		try (ClusterRecovery recovery = ClusterRecovery.of(StoppedNode.find(this.directory))) {
			assertThat(recovery.mayLoseData()).isFalse();
			recovery.run(null);
		}
		assertThat(Ledger.payments(start("b").address())).isEqualTo(PAYMENTS);
	}

	/**
	 * The open segment of such a follower continues no other segment.
	 */
	@Test
	@Tag("slow")
	void installedSnapshotIsNoDamage() throws Exception {
		form("a", "b", "c");
		DirectoryImage before = stop("c");
		for (String name : List.of("a", "b")) {
			stop(name);
			this.nodes.put(name, builder(name).snapshots(32, 32).start());
		}
		for (int i = 0; i < 15; i++) {
			Ledger.fillLog(all());
			Ledger.pay(all(), 10);
		}
		DqliteNode follower = start("c");
		Awaiting.until("the snapshot is installed", () -> !DirectoryImage.of(path("c")).names(SNAPSHOT).isEmpty());
		Ledger.pay(all(), 5);
		assertHasAllData(follower, PAYMENTS + 155);
		DirectoryImage image = kill("c");
		assertThat(image.names(CLOSED)).isEmpty();
		assertThat(StoppedNode.read(path("c")).problems()).isEmpty();
		// as if it had been killed before it removed its old segments
		before.names(CLOSED).forEach((name) -> image.put(name, before.bytes(name)));
		image.writeTo(path("c"));
		assertThat(start("c").id()).isEqualTo(follower.id());
		assertHasAllData(this.nodes.get("c"), PAYMENTS + 155);
		stop("c").flip(image.newest(SNAPSHOT)).writeTo(path("c"));
		assertThat(start("c").id()).isNotEqualTo(follower.id());
		assertHasAllData(this.nodes.get("c"), PAYMENTS + 155);
	}

	/**
	 * The leader has heard from this follower that it has later entries, and nothing more
	 * is written.
	 */
	@Test
	@Tag("slow")
	void followerWithAnOlderCopyOfItsDirectoryCatchesUp() throws Exception {
		form("a", "b", "c");
		transferTo(this.nodes.get("a"));
		DirectoryImage older = whileIdle("c");
		Ledger.pay(all(), 5);
		long last = RaftDirectory.read(path("a")).last().index();
		Awaiting.until("the entries have arrived", () -> RaftDirectory.read(path("c")).last().index() >= last);
		stop("c");
		older.writeTo(path("c"));
		assertHasAllData(start("c"), PAYMENTS + 5);
	}

	/**
	 * The old leader has more entries than the new one, none of which the others have.
	 */
	@Test
	@Tag("slow")
	void removedEntriesAreNoDamage() throws Exception {
		form("a", "b", "c");
		transferTo(this.nodes.get("a"));
		Ledger.pay(all(), 1);
		DirectoryImage b = whileIdle("b");
		DirectoryImage c = whileIdle("c");
		Ledger.pay(all(), 30);
		killAll();
		b.writeTo(path("b"));
		c.writeTo(path("c"));
		long longer = RaftDirectory.read(path("a")).last().index();
		start("b");
		start("c");
		Ledger.pay(all(), 1);
		long id = start("a").id();
		Awaiting.until("the entries are removed", () -> RaftDirectory.read(path("a")).last().index() < longer);
		assertHasAllData(this.nodes.get("a"), PAYMENTS + 2);
		kill("a");
		assertThat(StoppedNode.read(path("a")).problems()).isEmpty();
		assertThat(start("a").id()).isEqualTo(id);
	}

	@Test
	@Tag("slow")
	void supervisedNodeReportsItsNewId() throws Exception {
		form("a", "b", "c");
		stop("c");
		try (SupervisedNode node = SupervisedNode.builder(path("c")).diskReserve(0).start()) {
			long oldId = node.id();
			Files.write(path("c").resolve(DirectoryImage.of(path("c")).newest(CLOSED)), new byte[0]);
			ProcessHandle.of(node.state().pid()).orElseThrow().destroyForcibly();
			Awaiting.until("the node is restarted", () -> node.state().restarts() == 1 && node.state().running());
			assertThat(administration().members()).extracting(NodeInfo::id).contains(node.id()).doesNotContain(oldId);
		}
	}

	private void form(String... names) throws Exception {
		for (String name : names) {
			DqliteNode node = builder(name).address(FreePort.address())
				.join(new ArrayList<>(this.addresses.values()))
				.start();
			this.nodes.put(name, node);
			this.addresses.put(name, node.address());
		}
		awaitVoters();
		Ledger.create(all());
		Ledger.pay(all(), PAYMENTS);
	}

	private void awaitVoters() {
		Awaiting.until("all members vote",
				() -> administration().members()
					.stream()
					.filter((member) -> member.role() == NodeRole.VOTER)
					.count() == this.addresses.size());
	}

	private DqliteNode assertRejoins(String name) throws Exception {
		long oldId = this.nodes.get(name).id();
		DqliteNode node = start(name);
		assertThat(node.id()).isNotEqualTo(oldId);
		assertHasAllData(node, PAYMENTS);
		return node;
	}

	private void assertHasAllData(DqliteNode node, long payments) throws Exception {
		Awaiting.until("the node runs", node::isRunning);
		awaitVoters();
		assertThat(administration().members()).extracting(NodeInfo::address)
			.containsExactlyInAnyOrderElementsOf(this.addresses.values());
		transferTo(node);
		assertThat(Ledger.payments(node.address())).isEqualTo(payments);
	}

	private void transferTo(DqliteNode node) {
		Awaiting.until("the node leads", () -> {
			if (!administration().leader().toString().equals(node.address())) {
				administration().transferLeadership(node.id());
				return false;
			}
			return true;
		});
	}

	private DqliteNode start(String name) throws IOException {
		DqliteNode node = builder(name).start();
		this.nodes.put(name, node);
		return node;
	}

	private DirectoryImage stop(String name) throws IOException {
		this.nodes.get(name).close();
		return DirectoryImage.of(path(name));
	}

	/**
	 * Stop a node, and leave the files that a kill of the idle node would have left.
	 */
	private DirectoryImage kill(String name) throws IOException {
		DirectoryImage image = whileIdle(name);
		stop(name);
		image.writeTo(path(name));
		return image;
	}

	private Map<String, DirectoryImage> killAll() throws IOException {
		Map<String, DirectoryImage> images = new TreeMap<>();
		for (String name : this.nodes.keySet()) {
			images.put(name, whileIdle(name));
		}
		stopNodes();
		for (String name : this.nodes.keySet()) {
			images.get(name).writeTo(path(name));
		}
		return images;
	}

	private DirectoryImage whileIdle(String name) throws IOException {
		DirectoryImage image = DirectoryImage.of(path(name));
		DirectoryImage again = DirectoryImage.of(path(name));
		return image.files().equals(again.files()) ? image : whileIdle(name);
	}

	private DqliteNode.Builder builder(String name) {
		return DqliteNode.builder(path(name)).diskReserve(0).networkLatency(Duration.ofMillis(60));
	}

	private Path path(String name) {
		return this.directory.resolve(name);
	}

	private String all() {
		return String.join(",", this.addresses.values());
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(this.addresses.values().stream().map(NodeAddress::parse).toList(),
				Duration.ofSeconds(30));
	}

}
