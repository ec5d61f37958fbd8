package io.github.dqlite4j.tool.cluster;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.development.DevelopmentNode;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.internal.engine.EngineLoader;
import io.github.dqlite4j.node.internal.engine.NativeNode;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.EarlierEngineProxy;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.InProcessNode;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.tool.cli.ExitStatus;
import io.github.dqlite4j.tool.testing.Servers;
import io.github.dqlite4j.tool.testing.Tool;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;
import tools.jackson.databind.JsonNode;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the command {@code ready}, and for what {@code cluster} says about a member
 * that is not.
 */
class ReadyCommandTests {

	@RegisterExtension
	static final InProcessNode node = InProcessNode.ofEngine();

	@TempDir
	private Path directory;

	@Test
	void nodeWithALeaderIsReady() {
		assertThat(Tool.run("ready", node.address()).ok().out()).contains("is ready");
		assertThat(Tool.run("ready", node.address(), "--json").ok().json().get("leader").asString())
			.isEqualTo(node.address());
	}

	@Test
	void nodeThatIsDownIsNotReadyAlthoughThereIsALeader() throws IOException {
		String down = FreePort.address();
		Tool.run("ready", down, "--nodes", node.address() + "," + down)
			.failed(ExitStatus.UNREACHABLE, "The node " + down + " can't be reached");
	}

	@Test
	void addressMustBeValid() {
		Tool.run("ready", "127.0.0.1:port").failed(ExitStatus.USAGE, "127.0.0.1:port");
	}

	@Test
	void engineWithoutAStatusIsReadyAndCannotListConnections() throws Exception {
		try (EarlierEngineProxy earlier = new EarlierEngineProxy(node.address())) {
			Tool.run("ready", earlier.address()).ok();
			Tool.run("cluster", "--nodes", earlier.address()).ok();
			String refusal = earlier.address() + " can't list or end connections";
			Tool.run("disconnect", earlier.address(), "1").failed(ExitStatus.FAILED, refusal);
			Tool.run("connections", "--nodes", earlier.address()).failed(ExitStatus.FAILED, refusal);
		}
	}

	@Test
	void developmentNodeIsReadyAndHasNoRaft() throws Exception {
		try (DevelopmentNode development = DevelopmentNode.start(this.directory)) {
			Tool.run("ready", development.address()).ok();
			JsonNode member = Tool.run("cluster", "--nodes", development.address(), "--json").ok().json().get(0);
			assertThat(member.get("answers").asBoolean()).isTrue();
			assertThat(member.get("raft").isNull()).isTrue();
		}
	}

	@Test
	@Tag("slow")
	void nodeThatHangsOrHasNoLeaderIsNotReady() throws Exception {
		try (NodeProcess first = Servers.start(this.directory.resolve("a"));
				NodeProcess second = Servers.start(this.directory.resolve("b"), "--join", first.address());
				NodeProcess third = Servers.start(this.directory.resolve("c"), "--join", first.address())) {
			Awaiting.until("all vote",
					() -> member(first.address(), second.address()).get("role").asString().equals("voter")
							&& member(first.address(), third.address()).get("role").asString().equals("voter"));
			Tool.run("ready", third.address()).ok();
			first.pause();
			Tool.run("ready", first.address(), "--timeout", "1s").failed(ExitStatus.UNREACHABLE, "can't be reached");
			first.resume();
			first.kill();
			second.kill();
			Awaiting.until("there is no leader", () -> {
				Tool run = Tool.run("ready", third.address(), "--timeout", "1s");
				return run.status() == ExitStatus.UNREACHABLE && run.err().contains("leader");
			});
		}
	}

	@Test
	@Tag("slow")
	void nodeWhoseRaftHasStoppedIsShownAndNotReady() throws Exception {
		String third = FreePort.address();
		Path files = Files.createDirectory(this.directory.resolve("c"));
		try (DqliteNode first = DqliteNode.builder(this.directory.resolve("a")).start();
				DqliteNode second = join("b", first);
				// the engine alone, because a node would start it again
				NativeNode engine = NativeNode.create(EngineLoader.shared().load(null), 3, third, files)) {
			engine.bind(third);
			engine.start();
			new ClusterAdministration(NodeAddress.parseList(first.address()), Awaiting.DEADLINE).add(3,
					NodeAddress.parse(third));
			Awaiting.until("all vote",
					() -> member(first.address(), second.address()).get("role").asString().equals("voter")
							&& member(first.address(), third).get("role").asString().equals("voter"));
			Tool.run("transfer", first.address(), "--nodes", first.address()).ok();
			assertThat(member(first.address(), first.address()).get("raft").asString()).isEqualTo("leader");
			assertThat(member(first.address(), third).get("raft").asString()).isEqualTo("follower");
			for (String name : List.of("metadata1", "metadata2")) {
				// the node can't store the next term
				Files.deleteIfExists(files.resolve(name));
				Files.createDirectory(files.resolve(name));
			}
			Tool.run("transfer", second.address(), "--nodes", first.address()).ok();
			Sql.execute("jdbc:dqlite://" + first.address() + "/app", "CREATE TABLE note (text TEXT)");
			Awaiting.until("its Raft has stopped",
					() -> member(first.address(), third).get("raft").asString().equals("stopped"));
			JsonNode stopped = member(first.address(), third);
			assertThat(stopped.get("answers").asBoolean()).isTrue();
			assertThat(stopped.get("lag").asLong()).isPositive();
			Awaiting.until("the others have everything",
					() -> member(first.address(), first.address()).get("lag").asLong() == 0);
			Tool.run("ready", third, "--nodes", first.address() + "," + third)
				.failed(ExitStatus.FAILED, "The Raft of the node " + third + " has stopped");
			Tool.run("ready", first.address()).ok();
		}
	}

	@Test
	@Tag("slow")
	void voterThatIsFarBehindIsShownAndNotReady() throws Exception {
		String listen = FreePort.address();
		try (CuttingProxy link = new CuttingProxy(listen);
				DqliteNode first = DqliteNode.builder(this.directory.resolve("a")).start();
				DqliteNode second = join("b", first);
				DqliteNode third = DqliteNode.builder(this.directory.resolve("c"))
					.address(link.address())
					.bind(listen)
					.join(List.of(first.address()))
					.start()) {
			String nodes = first.address() + "," + second.address();
			Awaiting.until("all vote", () -> member(nodes, second.address()).get("role").asString().equals("voter")
					&& member(nodes, third.address()).get("role").asString().equals("voter"));
			link.cutFrom((peer) -> peer != 0);
			Awaiting.until("it misses the leader", () -> state(nodes, third).equals("isolated"));
			Sql.execute("jdbc:dqlite://" + nodes + "/other", "create table missed (n integer)");
			Tool.run("ready", third.address(), "--nodes", nodes, "--timeout", "5s")
				.failed(ExitStatus.FAILED, " is behind");
			commitMany(nodes);
			for (String address : List.of(third.address(), listen)) {
				Tool.run("ready", address, "--nodes", nodes).failed(ExitStatus.FAILED, address + " is far behind");
			}
			Tool.run("ready", first.address()).ok();
			Tool.run("ready", second.address()).ok();
			assertThat(Tool.run("cluster", "--nodes", nodes).ok().err()).contains("The next failure stops",
					third.address() + " is behind");
			link.heal();
			Awaiting.until("it has caught up", () -> state(nodes, third).equals("ok"));
			Tool.run("ready", third.address(), "--nodes", nodes).ok();
			assertThat(Tool.run("cluster", "--nodes", nodes).ok().err()).isEmpty();
			link.close();
			assertThat(state(nodes, third)).isEqualTo("gone");
		}
	}

	@Test
	@Tag("slow")
	void spareIsReadyWithoutTheData() throws Exception {
		try (DqliteNode first = DqliteNode.builder(this.directory.resolve("a")).voters(1).standbys(0).start();
				DqliteNode spare = DqliteNode.builder(this.directory.resolve("b"))
					.voters(1)
					.standbys(0)
					.join(List.of(first.address()))
					.start()) {
			commitMany(first.address());
			assertThat(member(first.address(), spare.address()).get("role").asString()).isEqualTo("spare");
			assertThat(state(first.address(), spare)).isEqualTo("ok");
			Tool.run("ready", spare.address(), "--nodes", first.address()).ok();
			assertThat(Tool.run("cluster", "--nodes", first.address()).ok().err()).isEmpty();
		}
	}

	@ParameterizedTest
	@ValueSource(strings = { "io.github.dqlite4j.node.DqliteNodeMain", "io.github.dqlite4j.tool.DqliteTool server" })
	@Tag("slow")
	void newMemberIsReadyOnlyWithTheData(String main) throws Exception {
		String listen = FreePort.address();
		try (CuttingProxy link = new CuttingProxy(listen);
				DqliteNode first = DqliteNode.builder(this.directory.resolve("a")).start()) {
			String nodes = first.address();
			link.cutFrom((peer) -> peer != 0);
			try (NodeProcess second = NodeProcess.launch(NodeProcess.Program.of(main.split(" ")),
					this.directory.resolve("b"),
					List.of("--address", link.address(), "--bind", listen, "--join", nodes))) {
				Awaiting.until("it has started",
						() -> second.log().contains("does not have the data") || second.log().contains("\nready "));
				assertThat(member(nodes, link.address()).get("state").asString()).isEqualTo("behind");
				Tool.run("ready", link.address(), "--nodes", nodes, "--timeout", "3s")
					.failed(ExitStatus.FAILED, "is behind: it has applied 0 of");
				assertThat(second.log()).doesNotContain("\nready ");
				link.heal();
				second.awaitReady();
				Tool.run("ready", link.address(), "--nodes", nodes).ok();
				assertThat(member(nodes, link.address()).get("state").asString()).isEqualTo("ok");
			}
		}
	}

	@Test
	@Tag("slow")
	void spareBesideTwoVotersIsNotReady() throws Exception {
		try (DqliteNode first = DqliteNode.builder(this.directory.resolve("a"))
			.voters(1)
			.standbys(0)
			.rolesInterval(Duration.ofHours(1))
			.start(); DqliteNode second = spare("b", first).start(); DqliteNode third = spare("c", first).start()) {
			// as if the leader did not reach the third node, or ran an earlier release
			Awaiting.until("the second node votes", () -> {
				Tool.run("assign", second.address(), "voter", "--nodes", first.address());
				return state(first.address(), third).equals("behind")
						&& Tool.run("ready", third.address(), "--nodes", first.address(), "--timeout", "3s")
							.err()
							.contains("is behind: it has applied 0 of");
			});
			assertThat(member(first.address(), third.address()).get("role").asString()).isEqualTo("spare");
		}
	}

	@Test
	@Tag("slow")
	void nodeOfAnotherClusterAtTheAddressOfAVoterIsGoneAndIsReplaced() throws Exception {
		try (DqliteNode first = DqliteNode.builder(this.directory.resolve("a")).start();
				DqliteNode second = join("b", first);
				NodeProcess third = Servers.start(this.directory.resolve("c"), "--join", first.address())) {
			String nodes = first.address() + "," + second.address();
			Awaiting.until("all vote", () -> member(nodes, second.address()).get("role").asString().equals("voter")
					&& member(nodes, third.address()).get("role").asString().equals("voter"));
			third.kill();
			// an empty node would refuse that address, but one with data can move there
			DqliteNode.builder(this.directory.resolve("d")).start().close();
			try (DqliteNode stranger = DqliteNode.builder(this.directory.resolve("d"))
				.address(third.address())
				.start()) {
				assertThat(state(nodes, stranger)).isEqualTo("gone");
				assertThat(Tool.run("cluster", "--nodes", nodes).ok().err()).contains("The next failure stops");
				Tool.run("ready", stranger.address(), "--nodes", nodes)
					.failed(ExitStatus.UNREACHABLE, "belongs to another cluster");
				try (DqliteNode fourth = join("e", first)) {
					Awaiting.until("the new node has the vote",
							() -> member(nodes, fourth.address()).get("role").asString().equals("voter"));
				}
			}
		}
	}

	private static void commitMany(String nodes) throws SQLException {
		try (Connection connection = DriverManager.getConnection("jdbc:dqlite://" + nodes + "/app")) {
			Sql.execute(connection, "CREATE TABLE note (number INTEGER)");
			for (int i = 0; i < 1010; i++) {
				Sql.execute(connection, "INSERT INTO note VALUES (1)");
			}
		}
	}

	private static String state(String nodes, DqliteNode node) {
		return member(nodes, node.address()).get("state").asString();
	}

	private DqliteNode join(String name, DqliteNode member) throws IOException {
		return DqliteNode.builder(this.directory.resolve(name)).join(List.of(member.address())).start();
	}

	private DqliteNode.Builder spare(String name, DqliteNode member) {
		return DqliteNode.builder(this.directory.resolve(name)).voters(1).standbys(0).join(List.of(member.address()));
	}

	private static JsonNode member(String nodes, String address) {
		return Tool.run("cluster", "--nodes", nodes, "--json")
			.ok()
			.json()
			.valueStream()
			.filter((member) -> member.get("address").asString().equals(address))
			.findFirst()
			.orElseThrow();
	}

}
