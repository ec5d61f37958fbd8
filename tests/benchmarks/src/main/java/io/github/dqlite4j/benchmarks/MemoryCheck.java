package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.Objects;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures the peak memory for each byte of data, on three nodes with a secret and an
 * archive. The resident memory of an empty node is subtracted. It includes the whole Java
 * heap, so that the garbage collector has no part in the result.
 */
public final class MemoryCheck {

	/**
	 * Four of these rows fill a page.
	 */
	private static final String MEGABYTE_OF_ROWS = """
			WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1024)
			INSERT INTO t (v) SELECT randomblob(1000) FROM n""";

	private static final String HEAP = "JDK_JAVA_OPTIONS=-Xms128m -Xmx128m -XX:+AlwaysPreTouch";

	private final PrintStream out = System.out;

	private final ClusterSecret secret = ClusterSecret.generate();

	private final Path directory;

	private final int megabytes;

	private final int budget;

	private final String url;

	private final Cluster cluster;

	private final ClusterAdministration administration;

	private final List<NodeProcess> nodes;

	private long emptyNode;

	private MemoryCheck(Path directory, int megabytes, int budget) throws IOException, SQLException {
		this.directory = directory;
		this.megabytes = megabytes;
		this.budget = budget;
		List<String> addresses = NodeProcess.addresses();
		this.url = "jdbc:dqlite://" + String.join(",", addresses) + "/app?readTimeout=5m&leaderTimeout=5m";
		this.cluster = new Cluster(DqliteUrl.parse(this.url).withSecret(this.secret));
		this.administration = new ClusterAdministration(this.cluster, Awaiting.DEADLINE);
		this.nodes = NodeProcess.startCluster(directory, addresses, addresses,
				List.of("env", "DQLITE_SECRET=" + this.secret.text(), HEAP), "--memory", budget + "MB", "--latency",
				"200", "--archive", "file:" + Files.createDirectory(directory.resolve("archive")));
	}

	/**
	 * Run the check.
	 * @param args the megabytes of data and of the memory budget, such as {@code 100:340}
	 * @throws Exception if a node does not start or ends, or a statement failed
	 */
	public static void main(String[] args) throws Exception {
		ChildProcess.stopAllAtExit();
		for (String size : args) {
			if (!size.matches("[1-9]\\d{0,4}:[1-9]\\d{1,5}")) {
				throw Arguments.invalid("The size", size, "the megabytes of data and of the budget, such as 100:340");
			}
			String[] parts = size.split(":");
			try (TemporaryDirectory place = TemporaryDirectory.create("memory")) {
				MemoryCheck check = new MemoryCheck(place.path(), Integer.parseInt(parts[0]),
						Integer.parseInt(parts[1]));
				try {
					check.measureAll();
				}
				finally {
					check.nodes.forEach(NodeProcess::close);
				}
			}
		}
	}

	private void measureAll() throws Exception {
		try (Connection connection = DriverManager.getConnection(this.url, "", this.secret.text())) {
			Sql.execute(connection, "CREATE TABLE t (id INTEGER PRIMARY KEY, v BLOB)");
			settle();
			for (NodeProcess node : this.nodes) {
				this.emptyNode += node.memory() / this.nodes.size();
			}
			this.out.printf("%n%d MB of data, a budget of %d MB, an empty node of %d MB%n%n", this.megabytes,
					this.budget, this.emptyNode >> 20);
			this.out.printf("| phase | leader | follower |%n|---|---:|---:|%n");
			measure("writing", follower(), (node) -> {
				for (int i = 0; i < this.megabytes; i++) {
					Sql.execute(connection, MEGABYTE_OF_ROWS);
				}
			});
			measure("snapshots during updates", follower(), (node) -> outrunTheLog(connection));
			measure("backup", follower(), (node) -> new DatabaseBackup(this.cluster, BackupListener.NONE)
				.run(this.directory.resolve("backup.db")));
			measure("start of the follower", killed(follower()), NodeProcess::restart);
			NodeProcess absent = killed(follower());
			outrunTheLog(connection);
			measure("catching up with an old copy", absent, NodeProcess::restart);
			TemporaryDirectory.remove(this.directory.resolve("node-" + this.nodes.indexOf(killed(absent))));
			measure("catching up from nothing", absent, NodeProcess::restart);
		}
	}

	/**
	 * Change three times {@code log-size}. That causes snapshots, and a node that is down
	 * needs one afterwards.
	 */
	private void outrunTheLog(Connection connection) throws SQLException {
		for (int i = 0; i < 3 * this.budget / 16; i++) {
			int before = i % this.megabytes * 1024;
			Sql.execute(connection,
					"UPDATE t SET v = randomblob(1000) WHERE id > " + before + " AND id <= " + (before + 1024));
		}
	}

	private void measure(String name, NodeProcess follower, Phase phase) throws Exception {
		NodeProcess leader = leader();
		leader.takePeakMemory();
		phase.run(follower);
		settle();
		String label = (leader() == leader) ? name : name + " (the leader has changed)";
		double data = Objects.requireNonNull(this.administration.leaderReport().orElseThrow().status().data()).size();
		this.out.printf(Locale.ROOT, "| %s | %.2f | %.2f |%n", label, (leader.takePeakMemory() - this.emptyNode) / data,
				(follower.takePeakMemory() - this.emptyNode) / data);
	}

	private void settle() throws Exception {
		long committed = this.administration.leaderReport().orElseThrow().status().committed();
		for (NodeProcess node : this.nodes) {
			Awaiting.until(node.address() + " has caught up",
					() -> this.administration.status(NodeAddress.parse(node.address()))
						.orElseThrow()
						.applied() >= committed);
		}
		NodeProcess.awaitQuiet(this.nodes, Duration.ofSeconds(1));
	}

	private NodeProcess leader() throws Exception {
		String address = this.administration.leader().toString();
		return this.nodes.stream().filter((node) -> node.address().equals(address)).findFirst().orElseThrow();
	}

	private NodeProcess follower() throws Exception {
		return this.nodes.get((this.nodes.indexOf(leader()) + 1) % this.nodes.size());
	}

	private static NodeProcess killed(NodeProcess node) {
		node.kill();
		node.close();
		return node;
	}

	private interface Phase {

		void run(NodeProcess follower) throws Exception;

	}

}
