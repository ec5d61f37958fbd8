package io.github.dqlite4j.node.internal.address;

import java.io.IOException;
import java.net.InetAddress;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.WireProbe;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.transport.NodeClient;
import io.github.dqlite4j.node.internal.transport.PortReservation;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assumptions.assumeThat;

/**
 * Tests for host names, IPv6 and bind addresses.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("slow")
class AdvertisedAddressTests {

	@TempDir
	private Path directory;

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	@AfterEach
	void stopNodes() {
		Collections.reverse(this.nodes);
		this.nodes.close();
	}

	@Test
	void keepsHostNamesInAddresses() throws Exception {
		List<String> addresses = List.of(name(), name(), name());
		for (String address : addresses) {
			start(address, null, addresses.subList(0, this.nodes.size()));
		}
		assertThat(this.nodes.get(2).members()).extracting(NodeInfo::address)
			.containsExactlyInAnyOrderElementsOf(addresses);
		this.nodes.forEach(AdvertisedAddressTests::assertVotes);
		this.nodes.get(0).close();
		write(this.nodes.get(1).address());
		DqliteNode again = DqliteNode.builder(this.nodes.get(0).dataDirectory()).address(addresses.get(0)).start();
		this.nodes.add(again);
		assertThat(again.address()).isEqualTo(addresses.get(0));
		Awaiting.until("the node follows", () -> addresses.contains(WireProbe.leaderAt(again.address())));
	}

	/**
	 * The configured address may be written differently after a restart.
	 */
	@Test
	void acceptsTheIpAddressOfItsName() throws Exception {
		String name = name();
		start(name, null, List.of()).close();
		DqliteNode again = DqliteNode.builder(this.nodes.get(0).dataDirectory())
			.address(name.replace("localhost", "127.0.0.1"))
			.start();
		this.nodes.add(again);
		assertThat(again.address()).isEqualTo(name);
	}

	@Test
	void listensAtItsBindAddress() throws Exception {
		int free = FreePort.next();
		DqliteNode founder = start("localhost:" + free, "127.0.0.1:" + free, List.of());
		DqliteNode second = start(name(), null, List.of(founder.address()));
		assertThat(founder.address()).isEqualTo("localhost:" + free);
		assertThat(WireProbe.leaderAt("127.0.0.1:" + free)).isEqualTo(founder.address());
		assertVotes(second);
		DqliteNode elsewhere = start(name(), "127.0.0.2:" + free, List.of());
		assertThat(WireProbe.leaderAt("127.0.0.2:" + free)).isEqualTo(elsewhere.address());
	}

	@Test
	void canAdvertiseAnUnknownHostNameWithABindAddress() throws Exception {
		TcpAddress free = TcpAddress.resolve(FreePort.address());
		DqliteNode node = start("app-0.example.invalid:" + free.port(), free.toString(), List.of());
		assertThat(WireProbe.leaderAt(free.toString())).isEqualTo(node.address())
			.isEqualTo("app-0.example.invalid:" + free.port());
	}

	@Test
	void refusesAnUnknownHostName() {
		assertThatExceptionOfType(NodeStartException.class)
			.isThrownBy(() -> start("app-0.example.invalid:9001", null, List.of()))
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(Reason.ADDRESS_NOT_USABLE);
				assertThat(ex.problem()).contains("app-0.example.invalid:9001", "cannot be resolved");
				assertThat(ex.remedy()).contains("'bind'");
			});
	}

	@Test
	void bindNeedsAnAddress() {
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> start(null, "0.0.0.0:9001", List.of()))
			.satisfies((ex) -> assertThat(ex.problem()).contains("0.0.0.0:9001, but has no address"));
	}

	@Test
	void listensOnIpv6() throws Exception {
		assumeThat(canListenOnIpv6()).as("this machine has IPv6").isTrue();
		String first = "[::1]:" + FreePort.next();
		String second = "[::1]:" + FreePort.next();
		DqliteNode founder = start(first, null, List.of());
		DqliteNode member = start(second, null, List.of(first));
		assertThat(founder.address()).isEqualTo(first);
		assertVotes(member);
		write(second);
	}

	@Test
	void membersCanUseBothProtocols() throws Exception {
		assumeThat(canListenOnIpv6()).as("this machine has IPv6").isTrue();
		DqliteNode founder = start(name(), null, List.of());
		DqliteNode member = start("[::1]:" + FreePort.next(), null, List.of(founder.address()));
		assertVotes(member);
	}

	private static boolean canListenOnIpv6() {
		try (PortReservation port = PortReservation.of(new TcpAddress(InetAddress.getByName("::1"), 0))) {
			return port.address().port() > 0;
		}
		catch (Exception ex) {
			return false;
		}
	}

	private static String name() throws IOException {
		return "localhost:" + FreePort.next();
	}

	private DqliteNode start(String address, String bind, List<String> join) throws NodeStartException {
		return this.nodes.keep(DqliteNode.builder(this.directory.resolve("node-" + this.nodes.size()))
			.address(address)
			.bind(bind)
			.join(join)
			.start());
	}

	/**
	 * The leader must reach a node before it becomes a voter.
	 */
	private static void assertVotes(DqliteNode node) {
		try {
			Awaiting.until(node + " votes",
					() -> new NodeClient(TcpAddress.of(NodeAddress.parse(node.address())), Duration.ofSeconds(10))
						.members()
						.stream()
						.anyMatch((member) -> member.id() == node.id() && member.role() == NodeRole.VOTER));
		}
		catch (Exception ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static void write(String address) throws Exception {
		Sql.execute("jdbc:dqlite://" + address + "/names",
				"CREATE TABLE IF NOT EXISTS entry (id INTEGER PRIMARY KEY AUTOINCREMENT)",
				"INSERT INTO entry DEFAULT VALUES");
	}

}
