package io.github.dqlite4j.failover;

import java.io.ByteArrayOutputStream;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.List;
import java.util.concurrent.atomic.AtomicBoolean;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.Session;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * The leader transfers leadership after the driver has found it, before the driver opens
 * the database.
 */
@Tag("slow")
class LeaderLostWhileConnectingTests {

	private static final DatabaseName DATABASE = new DatabaseName("app");

	@RegisterExtension
	static final Nodes nodes = new Nodes();

	private static ClusterProcesses processes;

	private final AtomicBoolean transferred = new AtomicBoolean();

	@BeforeAll
	static void start() throws SQLException {
		processes = nodes.cluster();
		try (Connection connection = DriverManager.getConnection(processes.url(DATABASE.value()));
				Statement statement = connection.createStatement()) {
			statement.execute("CREATE TABLE t (a)");
		}
	}

	/**
	 * Return a cluster whose leader transfers leadership as soon as the driver has found
	 * it.
	 */
	private Cluster cluster() {
		List<NodeAddress> addresses = processes.nodes()
			.stream()
			.map(NodeProcess::address)
			.map(NodeAddress::parse)
			.toList();
		Cluster cluster = new Cluster(ConnectionOptions.builder().nodes(addresses).database(DATABASE.value()).build());
		cluster.addLeaderListener((leader) -> {
			if (this.transferred.compareAndSet(false, true)) {
				processes.transferLeadershipTo(processes.others(processes.leader()).get(0));
			}
		});
		return cluster;
	}

	@Test
	void dumpComesFromTheNewLeader() throws IOException {
		ByteArrayOutputStream bytes = new ByteArrayOutputStream();
		try (DatabaseDump dump = DatabaseDump.open(cluster(), true, Deadline.NEVER)) {
			assertThat(this.transferred).isTrue();
			assertThat(dump.node()).hasToString(processes.leader().address());
			assertThat(dump.copy(DATABASE, (name, length) -> bytes)).isTrue();
		}
		assertThat(bytes.toString(StandardCharsets.ISO_8859_1)).contains("CREATE TABLE t (a)");
	}

	@Test
	void sessionIsOpenedOnTheNewLeader() throws IOException {
		try (Session session = cluster().openSession(Deadline.NEVER)) {
			assertThat(this.transferred).isTrue();
			assertThat(session.node()).hasToString(processes.leader().address());
		}
	}

}
