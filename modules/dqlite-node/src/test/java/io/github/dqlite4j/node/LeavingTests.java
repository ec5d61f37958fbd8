package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;

import ch.qos.logback.classic.Logger;
import ch.qos.logback.classic.spi.ILoggingEvent;
import ch.qos.logback.core.read.ListAppender;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.failure.NodeStartException;
import io.github.dqlite4j.node.failure.NodeStartException.Reason;
import io.github.dqlite4j.node.internal.membership.NodeAgent;
import io.github.dqlite4j.protocol.NodeInfo;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TestCluster;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;
import static org.assertj.core.api.Assertions.assertThatIllegalStateException;

/**
 * Tests for nodes that stop or leave their cluster.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("slow")
class LeavingTests {

	private static final Duration TIMEOUT = Duration.ofSeconds(30);

	@TempDir
	private Path directory;

	private final TestCluster<DqliteNode> nodes = new TestCluster<>(DqliteNode::address);

	private final Logger logger = (Logger) LoggerFactory.getLogger(NodeAgent.class);

	private final ListAppender<ILoggingEvent> events = new ListAppender<>();

	@BeforeEach
	void captureLog() {
		this.events.start();
		this.logger.addAppender(this.events);
	}

	@AfterEach
	void stopNodes() {
		this.logger.detachAppender(this.events);
		this.nodes.close();
	}

	@Test
	void stoppingVoterIsReplacedByAStandby() throws Exception {
		DqliteNode founder = start();
		start();
		DqliteNode third = start();
		DqliteNode fourth = start();
		assertThat(role(fourth)).isEqualTo(NodeRole.STANDBY);
		third.close();
		assertThat(role(fourth)).isEqualTo(NodeRole.VOTER);
		assertThat(role(third)).isEqualTo(NodeRole.SPARE);
		DqliteNode again = this.nodes.keep(builder(third.dataDirectory()).start());
		Awaiting.until("the node is a standby", () -> role(again) == NodeRole.STANDBY);
		write(founder);
	}

	@Test
	void stoppingLeaderHandsOverLeadershipAndVote() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = start();
		DqliteNode third = start();
		DqliteNode fourth = start();
		founder.close();
		// the new leader knows at once, the others after its first heartbeat
		assertThat(List.of(second, third, fourth))
			.anySatisfy((node) -> assertThat(WireProbe.leaderAt(node.address())).isEqualTo(node.address()));
		assertThat(role(founder)).isEqualTo(NodeRole.SPARE);
		for (DqliteNode voter : List.of(second, third, fourth)) {
			assertThat(role(voter)).isEqualTo(NodeRole.VOTER);
		}
		write(second);
	}

	/**
	 * With three nodes, no other node can take the vote.
	 */
	@Test
	void voterWithoutReplacementKeepsItsVote() throws Exception {
		start();
		start();
		DqliteNode third = start();
		third.close();
		assertThat(role(third)).isEqualTo(NodeRole.VOTER);
	}

	@Test
	void remainingNodeOfAPairContinues() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = start();
		founder.close();
		write(second);
		assertThat(role(founder)).isEqualTo(NodeRole.SPARE);
		DqliteNode again = this.nodes.keep(builder(founder.dataDirectory()).start());
		Awaiting.until("both vote again", () -> role(again) == NodeRole.VOTER);
		second.close();
		write(again);
	}

	@Test
	void warnsOnceAboutAClusterOfTwo() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = start();
		Awaiting.until("the warning is logged", () -> !warnings().isEmpty());
		write(founder);
		assertThat(warnings()).singleElement()
			.asString()
			.contains(founder.address(), second.address(), "does not tolerate failures", "Add a third node");
	}

	@Test
	void doesNotWarnWhileTheThirdNodeJoins() throws Exception {
		DqliteNode founder = this.nodes.keep(builder(this.directory.resolve("founder")).address(FreePort.address())
			.rolesInterval(Duration.ofMinutes(3))
			.start());
		start();
		assertThat(role(start())).isEqualTo(NodeRole.VOTER);
		assertThat(warnings()).noneMatch((warning) -> warning.contains(founder.address()));
	}

	private List<String> warnings() {
		return List.copyOf(this.events.list)
			.stream()
			.map(ILoggingEvent::getFormattedMessage)
			.filter((message) -> message.contains("tolerate"))
			.toList();
	}

	@Test
	void leaderCanLeaveTheCluster() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = start();
		DqliteNode third = start();
		founder.leave(TIMEOUT);
		assertThat(founder.isRunning()).isFalse();
		assertThat(administration().members()).extracting(NodeInfo::address)
			.containsExactlyInAnyOrder(second.address(), third.address());
		write(second);
		assertThatExceptionOfType(NodeStartException.class).isThrownBy(() -> builder(founder.dataDirectory()).start())
			.satisfies((ex) -> {
				assertThat(ex.reason()).isEqualTo(Reason.NO_MEMBER);
				assertThat(ex.problem()).contains(founder.dataDirectory().toString(), founder.address(),
						"has permanently left its cluster");
				assertThat(ex.remedy()).contains("empty the directory");
			});
		assertThatIllegalStateException().isThrownBy(() -> founder.leave(TIMEOUT));
	}

	@Test
	void newNodeCanUseTheAddressOfANodeThatLeft() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = start();
		second.leave(TIMEOUT);
		DqliteNode successor = this.nodes.keep(DqliteNode.builder(this.directory.resolve("successor"))
			.address(second.address())
			.join(List.of(founder.address()))
			.start());
		assertThat(administration().members()).extracting(NodeInfo::id)
			.containsExactlyInAnyOrder(founder.id(), successor.id());
	}

	@Test
	void theOnlyMemberCannotLeave() throws Exception {
		DqliteNode founder = start();
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> founder.leave(TIMEOUT))
			.withMessageContaining("could not leave its cluster: it is the only member")
			.withMessageContaining(founder.address());
		write(this.nodes.keep(builder(founder.dataDirectory()).start()));
	}

	@Test
	void nodeCannotLeaveIfTheOthersWouldHaveNoQuorum() throws Exception {
		DqliteNode founder = start();
		DqliteNode second = start();
		DqliteNode third = start();
		second.close();
		assertThatExceptionOfType(IOException.class).isThrownBy(() -> third.leave(TIMEOUT))
			.withMessageContaining("no quorum without it: 1 of the 2 remaining voters");
		DqliteNode again = this.nodes.keep(builder(third.dataDirectory()).start());
		Awaiting.until("one of the two is the leader", () -> !WireProbe.leaderAt(again.address()).isEmpty());
		write(founder);
		assertThat(administration().members()).hasSize(3);
	}

	private DqliteNode start() throws IOException {
		return this.nodes.keep(builder(this.directory.resolve("node-" + this.nodes.size())).address(FreePort.address())
			.join(this.nodes.addresses())
			.start());
	}

	private static DqliteNode.Builder builder(Path directory) {
		return DqliteNode.builder(directory).rolesInterval(Duration.ofMillis(200));
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(NodeAddress.parseList(this.nodes.addressList()), TIMEOUT);
	}

	private NodeRole role(DqliteNode node) throws Exception {
		return administration().members()
			.stream()
			.filter((member) -> member.id() == node.id())
			.map(NodeInfo::role)
			.findFirst()
			.orElseThrow();
	}

	private static void write(DqliteNode node) throws Exception {
		Sql.execute("jdbc:dqlite://" + node.address() + "/leaving",
				"CREATE TABLE IF NOT EXISTS entry (id INTEGER PRIMARY KEY AUTOINCREMENT)",
				"INSERT INTO entry DEFAULT VALUES");
	}

}
