package io.github.dqlite4j.node;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.atomic.AtomicReference;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.node.transport.TcpAddress;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.JavaProcess;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * A process can exit without stopping its node. Threads of the engine that call Java must
 * not prevent it.
 */
@Timeout(value = 3, unit = TimeUnit.MINUTES)
@Tag("slow")
class ProcessExitTests {

	private static final int MEMBERS = 3;

	private static final Duration CONNECT_DEADLINE = Duration.ofSeconds(60);

	@TempDir
	private Path directory;

	private final List<JavaProcess> processes = new ArrayList<>();

	private final List<String> addresses = new ArrayList<>();

	private final AtomicInteger written = new AtomicInteger();

	private final AtomicBoolean done = new AtomicBoolean();

	private Thread writer;

	@BeforeEach
	void useACluster() throws Exception {
		for (int i = 0; i < MEMBERS; i++) {
			List<String> arguments = new ArrayList<>(List.of(this.directory.resolve("node-" + i).toString()));
			arguments.addAll(this.addresses);
			JavaProcess process = JavaProcess.start(NegligentMain.class, arguments.toArray(String[]::new));
			this.processes.add(process);
			this.addresses.add(process.awaitLine("ready "));
		}
		this.writer = new Thread(this::write, "writer");
		this.writer.start();
		awaitProgress();
	}

	@AfterEach
	void stop() throws Exception {
		this.done.set(true);
		this.writer.join();
		this.processes.forEach(JavaProcess::close);
	}

	@ParameterizedTest
	@CsvSource({ "0, exit", "2, end", "0, term" })
	void exitsWhileTheClusterIsInUse(int index, String how) throws Exception {
		end(this.processes.get(index), how);
		awaitProgress();
	}

	@Test
	void exitsWhileConnectingToALostNode() throws Exception {
		endWhileConnectingToALostNode("exit");
	}

	@Test
	void endsWhileConnectingToALostNode() throws Exception {
		endWhileConnectingToALostNode("end");
	}

	/**
	 * The thread that connects to the lost node runs Java code for seconds.
	 */
	private void endWhileConnectingToALostNode(String how) throws Exception {
		awaitVoters();
		JavaProcess lost = this.processes.get(2);
		lost.kill();
		lost.awaitEnd();
		try (BlackHole hole = new BlackHole(TcpAddress.resolve(this.addresses.get(2)))) {
			AtomicReference<JavaProcess> connecting = new AtomicReference<>();
			boolean connected = Awaiting.holdsWithin(CONNECT_DEADLINE, () -> {
				connecting.set(connecting(hole));
				return connecting.get() != null;
			});
			assertThat(connected).as("the leader connects to the lost node").isTrue();
			end(connecting.get(), how);
		}
	}

	/**
	 * The engine does not connect to a spare.
	 */
	private void awaitVoters() {
		ClusterAdministration cluster = new ClusterAdministration(
				this.addresses.stream().map(NodeAddress::parse).toList(), CONNECT_DEADLINE);
		Awaiting.until("all nodes vote",
				() -> cluster.members()
					.stream()
					.filter((member) -> member.role() == NodeRole.VOTER)
					.count() == MEMBERS);
	}

	private JavaProcess connecting(BlackHole hole) throws IOException {
		for (JavaProcess process : this.processes) {
			if (process.isAlive() && hole.isContactedBy(process.pid())) {
				return process;
			}
		}
		return null;
	}

	private static void end(JavaProcess process, String how) throws Exception {
		if (how.equals("term")) {
			process.terminate();
		}
		else {
			process.send(how);
		}
		assertThat(process.awaitEnd()).doesNotContain("SIG");
		assertThat(process.exitStatus()).isEqualTo(switch (how) {
			case "exit" -> 7;
			case "term" -> 128 + 15;
			default -> 0;
		});
	}

	private void awaitProgress() throws Exception {
		int before = this.written.get();
		Awaiting.until("the cluster is written to", () -> this.written.get() > before + 20);
	}

	private void write() {
		while (!this.done.get()) {
			try (Connection connection = DriverManager
				.getConnection("jdbc:dqlite://" + String.join(",", this.addresses) + "/exit");
					Statement statement = connection.createStatement()) {
				statement.execute("CREATE TABLE IF NOT EXISTS entry (id INTEGER PRIMARY KEY)");
				while (!this.done.get()) {
					statement.executeUpdate("INSERT INTO entry DEFAULT VALUES");
					this.written.incrementAndGet();
				}
			}
			catch (SQLException ex) {
				// the next attempt finds the new leader
				assertThat(ex.getSQLState()).startsWith("08");
			}
		}
	}

}
