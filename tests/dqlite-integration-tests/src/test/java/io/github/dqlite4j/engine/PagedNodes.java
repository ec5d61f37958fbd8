package io.github.dqlite4j.engine;

import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.internal.LogFormat;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.RaftView;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.SimulatedDisk;
import org.slf4j.LoggerFactory;

/**
 * Nodes on simulated disks, with a cache of 9.6 MB and a snapshot after each 2 MB of log.
 */
final class PagedNodes implements AutoCloseable {

	final ClusterProcesses all = new ClusterProcesses();

	private final List<SimulatedDisk> disks = new ArrayList<>();

	private final Path directory;

	PagedNodes(Path directory) {
		this.directory = directory;
	}

	/**
	 * Start a cluster whose database {@code app} has so many {@link Sheets}.
	 * @return its leader
	 */
	NodeProcess start(int size, int megabytes, String... settings) throws Exception {
		while (this.all.size() < size) {
			add(settings);
		}
		try (Connection connection = connect("app")) {
			Sheets.create(connection, megabytes);
		}
		awaitCaughtUp();
		return leader();
	}

	/**
	 * Do the same, but write only when all vote and the log has the newest format.
	 */
	NodeProcess startVoters(int size, int megabytes) throws Exception {
		NodeProcess leader = start(size, 0);
		Awaiting.until("the log has the newest format",
				() -> RaftView.status(leader).format().current() == LogFormat.BUNDLED);
		Awaiting.until("all vote",
				() -> administration().members().stream().allMatch((member) -> member.role() == NodeRole.VOTER));
		return start(size, megabytes);
	}

	void add(String... settings) throws Exception {
		Path data = this.directory.resolve("node" + this.all.size());
		List<String> arguments = new ArrayList<>(List.of("--memory", "32MB", "--latency", "100"));
		arguments.addAll(List.of(settings));
		SimulatedDisk disk = new SimulatedDisk(data);
		this.disks.add(disk);
		this.all.launch(disk.program(), data, arguments.toArray(String[]::new)).awaitReady();
	}

	void awaitCaughtUp() throws Exception {
		long committed = RaftView.status(leader()).committed();
		for (NodeProcess node : this.all) {
			Awaiting.until(node + " has caught up", () -> RaftView.status(node).applied() >= committed);
		}
	}

	SimulatedDisk disk(NodeProcess node) {
		return this.disks.get(this.all.indexOf(node));
	}

	Connection connect(String database) throws SQLException {
		return DriverManager.getConnection(this.all.url(database) + "?leaderTimeout=60s");
	}

	ClusterAdministration administration() {
		return new ClusterAdministration(NodeAddress.parseList(this.all.addressList()), Awaiting.DEADLINE);
	}

	NodeProcess leader() {
		return this.all.leader();
	}

	void lead(NodeProcess node) {
		this.all.transferLeadershipTo(node);
	}

	NodeProcess follower() {
		return this.all.get((this.all.indexOf(leader()) + 1) % this.all.size());
	}

	DataUsage usage() throws Exception {
		return RaftView.status(leader()).data();
	}

	@Override
	public void close() {
		for (NodeProcess node : this.all) {
			LoggerFactory.getLogger(getClass()).info("{}", node.log());
			node.close();
		}
	}

}
