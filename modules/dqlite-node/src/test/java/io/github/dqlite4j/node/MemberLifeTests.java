package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.regex.Pattern;
import java.util.stream.Stream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for members that were down.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
class MemberLifeTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	private static final int ROWS = 600;

	private static final Pattern FIRST_ENTRY = Pattern.compile("0{15}1-\\d{16}");

	@TempDir
	private Path directory;

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	@AfterEach
	void stopNodes() {
		this.nodes.close();
	}

	/**
	 * The other nodes no longer have the missing entries, so the member gets a snapshot.
	 */
	@Test
	void memberCatchesUpWithASnapshot() throws Exception {
		DqliteNode founder = start("a");
		start("b");
		DqliteNode third = start("c");
		Sql.execute(url(founder), "CREATE TABLE entry (id INTEGER PRIMARY KEY AUTOINCREMENT, text TEXT)");
		third.close();
		assertThat(names(third.dataDirectory())).noneMatch((name) -> name.startsWith("snapshot-"));
		insert(founder, ROWS);
		Awaiting.until("the first entries are gone",
				() -> names(founder.dataDirectory()).stream().noneMatch(FIRST_ENTRY.asMatchPredicate()));
		DqliteNode again = this.nodes.keep(builder("c").start());
		Awaiting.until("the member has a snapshot",
				() -> names(again.dataDirectory()).stream().anyMatch((name) -> name.startsWith("snapshot-")));
		Awaiting.until("the member leads", () -> leadsAfterTransfer(again));
		assertThat(Sql.number(url(again), "SELECT count(*) FROM entry")).isEqualTo(ROWS);
	}

	/**
	 * The engine rejects the transfer while the node is behind, and responds before the
	 * node leads.
	 */
	private boolean leadsAfterTransfer(DqliteNode node) throws Exception {
		try {
			administration().transferLeadership(node.id());
		}
		catch (EngineException ex) {
			return false;
		}
		return Awaiting.holdsWithin(Duration.ofSeconds(2),
				() -> WireProbe.leaderAt(node.address()).equals(node.address()));
	}

	@Test
	void knowsItsMembersAfterARestart() throws Exception {
		DqliteNode founder = start("a");
		DqliteNode second = start("b");
		List<NodeInfo> members = second.members();
		assertThat(members).extracting(NodeInfo::address)
			.containsExactlyInAnyOrder(founder.address(), second.address());
		second.close();
		founder.close();
		DqliteNode again = this.nodes.keep(builder("b").start());
		assertThat(again.members()).extracting(NodeInfo::id).containsExactlyInAnyOrder(founder.id(), second.id());
	}

	@Test
	void refusesANodeThatWasRemovedWhileItWasDown() throws Exception {
		DqliteNode founder = start("a");
		start("b");
		DqliteNode third = start("c");
		third.close();
		administration().remove(third.id());
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> builder("c").start()).satisfies((ex) -> {
			assertThat(ex.reason()).isEqualTo(Reason.NO_MEMBER);
			assertThat(ex.problem()).contains("was removed from its cluster", third.address(), founder.address());
			assertThat(ex.remedy()).contains("empty the directory");
		});
		assertThat(administration().members()).hasSize(2);
	}

	/**
	 * The founders of both clusters have the same id.
	 */
	@Test
	void refusesTheFounderOfAnotherCluster() throws Exception {
		DqliteNode founder = start("a");
		DqliteNode other = DqliteNode.builder(this.directory.resolve("other")).start();
		other.close();
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(
					() -> DqliteNode.builder(this.directory.resolve("other")).join(List.of(founder.address())).start())
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(Reason.NO_MEMBER);
				assertThat(ex.problem()).contains(other.address(), founder.address());
				assertThat(ex.remedy()).contains("belong to another cluster, correct the addresses to join");
			});
		assertThat(administration().members()).extracting(NodeInfo::address).containsExactly(founder.address());
		// it still runs alone
		DqliteNode.builder(this.directory.resolve("other")).start().close();
	}

	@Test
	void startsWithoutALeaderBesideAFormerMemberThatRunsAlone() throws Exception {
		DqliteNode founder = start("a");
		DqliteNode second = start("b");
		second.close();
		founder.close();
		DqliteNode former = this.nodes.keep(DqliteNode.builder(this.directory.resolve("former")).start());
		DqliteNode again = this.nodes.keep(builder("b").join(List.of(founder.address(), former.address())).start());
		assertThat(again.members()).extracting(NodeInfo::address)
			.containsExactlyInAnyOrder(founder.address(), second.address());
	}

	private DqliteNode start(String name) throws IOException {
		return this.nodes.keep(builder(name).address(FreePort.address()).join(this.nodes.addresses()).start());
	}

	private DqliteNode.Builder builder(String name) {
		return DqliteNode.builder(this.directory.resolve(name)).snapshots(64, 128);
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(NodeAddress.parseList(this.nodes.addressList()), TIMEOUT);
	}

	private static List<String> names(Path directory) throws IOException {
		try (Stream<Path> files = Files.list(directory)) {
			return files.map((file) -> file.getFileName().toString()).sorted().toList();
		}
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/life";
	}

	private static void insert(DqliteNode node, int rows) throws Exception {
		try (Connection connection = DriverManager.getConnection(url(node));
				PreparedStatement insert = connection.prepareStatement("INSERT INTO entry (text) VALUES ('x')")) {
			for (int i = 0; i < rows; i++) {
				insert.executeUpdate();
			}
		}
	}

}
