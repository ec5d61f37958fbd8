package io.github.dqlite4j.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.ConnectionOptions;
import io.github.dqlite4j.client.backup.BackupListener;
import io.github.dqlite4j.client.backup.DatabaseBackup;
import io.github.dqlite4j.client.internal.NodeReport;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.MemoryLimit;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.slf4j.LoggerFactory;

import static io.github.dqlite4j.engine.Orders.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for nodes with a secret, an archive and no setting for memory, which are killed
 * above 512 MB. Their whole heap is resident. Also tests the edit
 * {@code paged-snapshots}.
 */
@Tag("slow")
@Tag("cost")
@Timeout(600)
class SmallContainerTests {

	private final ClusterSecret secret = ClusterSecret.generate();

	private final Program roomy = Program.NODE.wrappedBy(List.of("env", "DQLITE_SECRET=" + this.secret.text()));

	private final Program small = Program.NODE.wrappedBy(List.of("env", "DQLITE_SECRET=" + this.secret.text(),
			"_JAVA_OPTIONS=-Xms128m -XX:+AlwaysPreTouch -XX:TieredStopAtLevel=4"))
		.limitedTo(512);

	private final List<NodeProcess> nodes = new ArrayList<>();

	private final List<MemoryLimit> limits = new ArrayList<>();

	@TempDir
	private Path directory;

	private String addresses;

	@AfterEach
	void noProcessWasKilled() {
		LoggerFactory.getLogger(getClass()).info("Memory of the nodes: {}", this.limits);
		List<MemoryLimit> exceeded = this.limits.stream().filter(MemoryLimit::isExceeded).toList();
		this.nodes.forEach(NodeProcess::close);
		assertThat(exceeded).isEmpty();
	}

	@Test
	void clusterWithAFullCacheRestartsAndCatchesUp() throws Exception {
		startCluster();
		try (Connection connection = connect()) {
			Orders.create(connection);
			Orders.add(connection, 1);
			assertRefused("statement-memory", () -> Sql.number(connection, Orders.RUNAWAY));
			Orders.add(connection, 359);
			long rows = 360 * Orders.BATCH;
			assertRefused("statement-memory", () -> Sql.number(connection, Orders.RUNAWAY));

			String leader = administration().leader().toString();
			NodeProcess follower = this.nodes.get(this.nodes.get(0).address().equals(leader) ? 1 : 0);
			follower.kill();
			Sql.execute(connection, "UPDATE orders SET note = upper(note)");
			restart(List.of(follower));
			Path backup = this.directory.resolve("backup.db");
			new DatabaseBackup(cluster(), BackupListener.NONE).run(backup);
			assertThat(Files.size(backup)).isGreaterThan(72 << 20);
			long committed = administration().leaderReport().orElseThrow().status().committed();
			Awaiting.until("the follower has caught up", () -> status(follower).applied() >= committed);

			this.nodes.forEach(NodeProcess::kill);
			restart(this.nodes);
			assertThat(Orders.count(connection)).isEqualTo(rows);
			assertThat(Sql.number(connection, "SELECT count(*) FROM orders WHERE note LIKE 'DELIVER%'"))
				.isEqualTo(rows);
			Sql.execute(connection, "DELETE FROM orders WHERE id % 4 > 0");
			Orders.add(connection, 20);
			Sql.execute(connection, "VACUUM");
			assertThat(Orders.count(connection)).isEqualTo(rows / 4 + 20 * Orders.BATCH);
		}
	}

	@Test
	void largeRowsThatChangeOftenDoNotFillTheLog() throws Exception {
		startCluster();
		try (Connection connection = connect()) {
			Orders.create(connection);
			Sql.execute(connection, "INSERT INTO orders (customer) VALUES (0)");
			for (int i = 0; i < 200; i++) {
				Sql.execute(connection,
						"UPDATE orders SET customer = customer + 1, note = hex(zeroblob(" + (1_000_000 + i) + "))");
			}
			assertThat(Sql.number(connection, "SELECT customer FROM orders")).isEqualTo(200);
		}
	}

	@Test
	void nodeStartsWithNearlyHalfOfItsContainerInData() throws Exception {
		this.addresses = FreePort.address();
		Path data = this.directory.resolve("node");
		List<String> flags = List.of("--address", this.addresses);
		try (NodeProcess node = NodeProcess
			.launch(this.roomy, data, List.of("--address", this.addresses, "--log-size", "8MB"))
			.awaitReady(); Connection connection = connect()) {
			Orders.create(connection);
			Orders.add(connection, 100);
			for (int i = 0; i < 9; i++) {
				Sql.execute(connection,
						"INSERT INTO orders (customer, note) SELECT customer, note FROM orders LIMIT 200000");
			}
			assertThat(status(node).data().size()).isGreaterThan(200 << 20);
		}
		this.nodes.add(NodeProcess.launch(this.small, data, flags));
		await(this.nodes);
		try (Connection connection = connect()) {
			assertThat(Orders.count(connection)).isEqualTo(1000 * Orders.BATCH);
			Orders.add(connection, 1);
			Sql.execute(connection, "DELETE FROM orders WHERE id > 1");
			assertThat(Orders.count(connection)).isEqualTo(1);
		}
	}

	/**
	 * The heap stands for the classes and compiled code of a large application.
	 */
	@Test
	void cacheGivesWayWhenJavaTakesMoreThanPlanned() throws Exception {
		this.addresses = FreePort.address();
		Program large = Program.NODE
			.wrappedBy(List.of("env", "DQLITE_SECRET=" + this.secret.text(),
					"_JAVA_OPTIONS=-Xms340m -Xmx340m -XX:+AlwaysPreTouch"))
			.limitedTo(512);
		NodeProcess node = NodeProcess.launch(large, this.directory.resolve("node"),
				List.of("--address", this.addresses, "--memory", "128MB"));
		this.nodes.add(node);
		await(this.nodes);
		try (Connection connection = connect()) {
			Sql.execute(connection, "CREATE TABLE sheet (content BLOB)");
			for (int i = 0; i < 60; i++) {
				addSheets(connection, 256);
			}
			String read = "SELECT count(*) FROM sheet WHERE length(hex(content)) = 8000";
			assertThat(Sql.number(connection, read)).isEqualTo(60 * 256);
			Awaiting.until("the cache has less than 30 of its 38 MB",
					() -> status(node).data().pages().cached() < 30 << 20);
			addSheets(connection, 7000);
			assertThat(Sql.number(connection, read)).isEqualTo(60 * 256 + 7000);
		}
	}

	private static void addSheets(Connection connection, int pages) throws SQLException {
		Sql.execute(connection, "WITH RECURSIVE n(i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < " + pages
				+ ") INSERT INTO sheet SELECT randomblob(4000) FROM n");
	}

	private void startCluster() throws Exception {
		this.addresses = String.join(",", FreePort.address(), FreePort.address(), FreePort.address());
		String archive = "file:" + Files.createDirectory(this.directory.resolve("archive"));
		for (String address : this.addresses.split(",")) {
			this.nodes.add(NodeProcess.launch(this.small, this.directory.resolve("node" + this.nodes.size()),
					List.of("--address", address, "--join", this.addresses, "--archive", archive, "--latency", "200")));
		}
		await(this.nodes);
	}

	private void restart(List<NodeProcess> killed) {
		killed.forEach(NodeProcess::relaunch);
		await(killed);
	}

	private void await(List<NodeProcess> launched) {
		launched.forEach((node) -> this.limits.add(node.memoryLimit()));
		launched.forEach(NodeProcess::awaitReady);
	}

	private Connection connect() throws SQLException {
		return DriverManager.getConnection(
				"jdbc:dqlite://" + this.addresses + "/app?readTimeout=120s&leaderTimeout=120s", "", this.secret.text());
	}

	private Cluster cluster() {
		return new Cluster(ConnectionOptions.builder()
			.nodes(NodeAddress.parseList(this.addresses))
			.database("app")
			.build()
			.withSecret(this.secret));
	}

	private ClusterAdministration administration() {
		return new ClusterAdministration(cluster(), Awaiting.DEADLINE);
	}

	private NodeReport status(NodeProcess node) throws Exception {
		return administration().status(NodeAddress.parse(node.address())).orElseThrow();
	}

}
