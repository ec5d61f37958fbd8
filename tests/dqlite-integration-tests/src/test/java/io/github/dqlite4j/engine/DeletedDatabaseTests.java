package io.github.dqlite4j.engine;

import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.stream.Stream;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.RawClient;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code kept-follower} with {@code PRAGMA delete_database}, which
 * other clients may send. The engine frees a deleted database with its last connection.
 */
@Tag("slow")
class DeletedDatabaseTests {

	@TempDir
	private Path directory;

	@Test
	void followerInstallsASnapshotWithADatabaseThatItHasDeleted() throws Exception {
		try (DqliteNode leader = builder("leader").snapshots(8, 8).start();
				DqliteNode follower = builder("follower").join(List.of(leader.address())).start()) {
			ClusterAdministration cluster = new ClusterAdministration(List.of(NodeAddress.parse(leader.address())),
					Awaiting.DEADLINE);
			assign(cluster, follower, NodeRole.VOTER);
			try (RawClient client = new RawClient(leader.address()).open("app")) {
				for (String sql : List.of("CREATE TABLE old (a)", "BEGIN IMMEDIATE", "PRAGMA delete_database",
						"COMMIT")) {
					assertThat(client.exec(sql)).as(sql).isEqualTo("type 6");
				}
			}
			// later entries tell the follower to apply these
			Sql.execute("jdbc:dqlite://" + leader.address() + "/other", "CREATE TABLE a (a)", "CREATE TABLE b (a)");
			// a spare receives no entries
			assign(cluster, follower, NodeRole.SPARE);
			for (int i = 0; i < 40; i++) {
				Sql.execute(url(leader), "CREATE TABLE t" + i + " (a)");
			}
			Awaiting.until("no file of the leader has the missed entries", () -> {
				Sql.execute(url(leader), "INSERT INTO t0 VALUES (1)");
				return Stream.of(this.directory.resolve("leader").toFile().list())
					.noneMatch((name) -> name.matches("(tmp-kept-)?0{14}[0-3]\\d-\\d+")) && snapshots(leader) > 1;
			});
			assign(cluster, follower, NodeRole.VOTER);
			assertThat(snapshots(follower)).isPositive();
			Awaiting.until("the follower leads", () -> {
				assign(cluster, follower, NodeRole.VOTER);
				cluster.transferLeadership(follower.id());
				return cluster.leader().toString().equals(follower.address());
			});
			assertThat(Sql.rows(url(follower), "SELECT name FROM sqlite_schema")).hasSize(40).doesNotContain("old");
		}
	}

	@Test
	void followerRemovesADeletedDatabase() throws Exception {
		try (DqliteNode leader = builder("leader").start();
				DqliteNode follower = builder("follower").join(List.of(leader.address())).start()) {
			ClusterAdministration cluster = new ClusterAdministration(List.of(NodeAddress.parse(leader.address())),
					Awaiting.DEADLINE);
			assign(cluster, follower, NodeRole.VOTER);
			try (RawClient client = new RawClient(leader.address()).open("deleted")) {
				for (String sql : List.of("CREATE TABLE old (a)", "BEGIN IMMEDIATE", "PRAGMA delete_database",
						"COMMIT")) {
					assertThat(client.exec(sql)).as(sql).isEqualTo("type 6");
				}
			}
			Awaiting.until("the follower leads", () -> {
				assign(cluster, follower, NodeRole.VOTER);
				cluster.transferLeadership(follower.id());
				return cluster.leader().toString().equals(follower.address());
			});
			Sql.execute(url(follower), "CREATE TABLE item (a)");
			try (DatabaseDump dump = DatabaseDump.open(new Cluster(DqliteUrl.parse(url(follower))), true,
					Deadline.after(Awaiting.DEADLINE))) {
				assertThat(dump.databases().orElseThrow()).contains("app").doesNotContain("deleted");
			}
		}
	}

	/**
	 * The leader adjusts the roles once after a node has joined, at a moment of its own.
	 */
	private static void assign(ClusterAdministration cluster, DqliteNode node, NodeRole role) {
		Awaiting.until(node.address() + " is a " + role, () -> {
			if (cluster.members().stream().noneMatch((member) -> member.id() == node.id() && member.role() == role)) {
				cluster.assign(node.id(), role);
			}
			return true;
		});
	}

	private DqliteNode.Builder builder(String name) {
		return DqliteNode.builder(this.directory.resolve(name))
			.voters(1)
			.standbys(0)
			.rolesInterval(Duration.ofHours(1));
	}

	private static long snapshots(DqliteNode node) throws Exception {
		try (Stream<Path> files = Files.list(node.dataDirectory())) {
			return files.filter((file) -> file.getFileName().toString().matches("snapshot-[\\d-]+")).count();
		}
	}

	private static String url(DqliteNode node) {
		return "jdbc:dqlite://" + node.address() + "/app";
	}

}
