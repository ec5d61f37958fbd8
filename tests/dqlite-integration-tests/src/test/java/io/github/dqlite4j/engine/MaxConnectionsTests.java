package io.github.dqlite4j.engine;

import java.net.Socket;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.internal.membership.WriteFence;
import io.github.dqlite4j.node.internal.transport.TcpAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClosedNode;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Tests for a node whose clients leak connections.
 */
@Timeout(300)
@Tag("slow")
class MaxConnectionsTests {

	private final ClusterSecret secret = ClusterSecret.generate();

	private final List<Connection> connections = new ArrayList<>();

	private final List<Socket> sockets = new ArrayList<>();

	@TempDir
	private Path directory;

	@AfterEach
	void closeClients() throws Exception {
		for (Connection connection : this.connections) {
			connection.close();
		}
		for (Socket socket : this.sockets) {
			socket.close();
		}
	}

	@Test
	void operatorMakesRoomOnAFullNode() throws Exception {
		try (ClosedNode node = ClosedNode.start(builder("node", 3), this.secret)) {
			assertThat(fill(node.url("app"), this.secret.text()))
				.hasMessageContaining("3 are open, and max-connections is 3");
			ClusterAdministration operator = node.administration();
			assertThat(operator.leaderReport()).isPresent();
			assertThat(node.token(ReaderId.random("ann"))).isNotEmpty();
			long id = operator.connections()
				.stream()
				.filter((open) -> open.database().equals("app"))
				.findAny()
				.orElseThrow()
				.id();
			assertThat(operator.endConnection(operator.leader(), id)).isTrue();
			node.execute("app", "CREATE TABLE t (a)");
		}
	}

	@ParameterizedTest
	@ValueSource(ints = { 1, 5 })
	void readersAreRefusedFirst(int ofApplication) throws Exception {
		try (ClosedNode node = ClosedNode.start(builder("node", 8), this.secret)) {
			for (int i = 0; i < ofApplication; i++) {
				this.connections.add(node.connect("app", this.secret.text()));
			}
			assertThat(fill(node.url("app"), node.token(ReaderId.random("ann"))))
				.hasMessageContaining("Readers get at most 2");
			assertThat(this.connections).hasSize(Math.min(ofApplication + 2, 6));
			fill(node.url("app"), this.secret.text());
			assertThat(this.connections).hasSize(8);
		}
	}

	@Test
	void handoverHoldsBackTheWritersOfAFullNode() throws Exception {
		try (DqliteNode node = builder("node", 1).start()) {
			fill("jdbc:dqlite://" + node.address() + "/app?busyTimeout=10", "");
			WriteFence fence = new WriteFence(TcpAddress.of(NodeAddress.parse(node.address())),
					List.of(new DatabaseName("app")), Awaiting.DEADLINE);
			try (fence) {
				assertThatExceptionOfType(SQLException.class)
					.isThrownBy(() -> Sql.execute(this.connections.get(0), "CREATE TABLE t (a)"))
					.withMessageContaining("locked");
			}
		}
	}

	@Test
	void memberJoinsAFullNode() throws Exception {
		try (ClosedNode first = ClosedNode.start(builder("first", 1), this.secret)) {
			fill(first.url("app"), this.secret.text());
			try (ClosedNode second = ClosedNode.start(builder("second", 1).join(List.of(first.node().address())),
					this.secret)) {
				assertThat(second.administration().members()).hasSize(2);
			}
		}
	}

	@ParameterizedTest
	@ValueSource(booleans = { false, true })
	void defaultLeavesDescriptorsForTheLog(boolean encrypted) throws Exception {
		String password = encrypted ? this.secret.text() : "";
		String script = (encrypted ? "export DQLITE_SECRET=" + password : "unset DQLITE_SECRET")
				+ "; ulimit -n 256; exec \"$@\"";
		Program program = Program.NODE.wrappedBy(List.of("sh", "-c", script, "sh"));
		try (NodeProcess node = NodeProcess.launch(program, this.directory.resolve("node"), List.of()).awaitReady()) {
			String url = "jdbc:dqlite://" + node.address() + "/app";
			fill(url, password);
			NodeAddress address = NodeAddress.parse(node.address());
			for (int i = 0; i < 300; i++) {
				this.sockets.add(new Socket(address.host(), address.port()));
			}
			fill(url, password);
			Sql.execute(this.connections.get(0), "CREATE TABLE t (a)", "INSERT INTO t VALUES (zeroblob(10000000))",
					"INSERT INTO t VALUES (zeroblob(10000000))");
			assertThat(Sql.number(this.connections.get(1), "SELECT count(*) FROM t")).isEqualTo(2);
			Awaiting.until("the refusal is logged", () -> node.log().contains("too many connections"));
			assertThat(node.log()).doesNotContainIgnoringCase("too many open files");
		}
	}

	private DqliteNode.Builder builder(String name, int limit) throws Exception {
		return DqliteNode.builder(this.directory.resolve(name))
			.address("127.0.0.1:" + FreePort.next())
			.diskReserve(0)
			.setting(NodeKey.MAX_CONNECTIONS, Integer.toString(limit));
	}

	/**
	 * Open connections until one is refused, and return the refusal.
	 */
	private Exception fill(String url, String password) {
		SQLException refusal = assertThatExceptionOfType(SQLException.class).isThrownBy(() -> {
			for (int i = 0; i < 130; i++) {
				this.connections.add(DriverManager.getConnection(url, "", password));
			}
		}).withMessageContaining("raise the node's max-connections").actual();
		assertThat(refusal.getSQLState()).isEqualTo("53300");
		assertThat(FailureOutcome.of(refusal)).isEqualTo(FailureOutcome.DISCONNECTED);
		return refusal;
	}

}
