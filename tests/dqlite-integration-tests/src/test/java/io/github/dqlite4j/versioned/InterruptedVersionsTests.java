package io.github.dqlite4j.versioned;

import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.testing.ClusterProcesses;
import io.github.dqlite4j.testing.CuttingProxy;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.ProxiedCluster;
import io.github.dqlite4j.versions.Author;
import io.github.dqlite4j.versions.MergeOptions;
import io.github.dqlite4j.versions.Versions;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

import static io.github.dqlite4j.testing.Sql.execute;
import static io.github.dqlite4j.testing.Sql.rows;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatExceptionOfType;

/**
 * Commits, merges and branches that are interrupted exist once or not at all.
 */
@Tag("slow")
class InterruptedVersionsTests {

	private static final Author AUTHOR = new Author("Ada", "");

	/**
	 * The distance between the steps that are interrupted.
	 */
	private static final int STRIDE = Integer.getInteger("dqlite.test.stride", 11);

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@AfterEach
	void stopObserving() {
		WatchedExtension.observe((sql) -> {
		});
	}

	private static Connection connect(String url) throws SQLException {
		Connection connection = DriverManager.getConnection(url + "?versions=true");
		execute(connection, "CREATE TABLE item (id INTEGER PRIMARY KEY, price INTEGER)",
				"INSERT INTO item VALUES (0, 0), (1, 0)", "CALL dolt_commit('-Am', 'begin')");
		return connection;
	}

	@Test
	void mergesOnceDespiteTransfersOfLeadership() throws SQLException {
		ClusterProcesses cluster = this.nodes.cluster();
		try (Connection main = connect(cluster.url("db"))) {
			Versions versions = main.unwrap(Versions.class);
			versions.createBranch("other", "HEAD");
			try (Connection other = versions.connect("other", null)) {
				int round = 0;
				for (boolean interrupted = true; interrupted; round++) {
					execute(other, "UPDATE item SET price = price + 1 WHERE id = 0");
					other.unwrap(Versions.class).commit(AUTHOR, "other");
					execute(main, "UPDATE item SET price = price + 1 WHERE id = 1");
					versions.commit(AUTHOR, "main");
					int last = round * STRIDE;
					AtomicInteger steps = new AtomicInteger();
					WatchedExtension.observe((sql) -> {
						if (steps.getAndIncrement() == last) {
							cluster.transferLeadershipTo(cluster.others(cluster.leader()).get(0));
						}
					});
					versions.merge("other", MergeOptions.DEFAULT.withAuthor(AUTHOR).withMessage("merge " + round));
					stopObserving();
					interrupted = steps.get() > last;
				}
				assertThat(round).isGreaterThan(3);
				assertThat(rows(main, "SELECT price FROM item ORDER BY id")).containsExactly("" + round, "" + round);
				assertThat(rows(main, "SELECT count(*) FROM dolt_log WHERE message LIKE 'merge %'"))
					.containsExactly("" + round);
				assertThat(rows(main, "SELECT * FROM dolt_status")).isEmpty();
			}
		}
	}

	/**
	 * The first steps read all branches, in a transaction of their registry.
	 */
	@Test
	void createsABranchDespiteATransferOfLeadership() throws SQLException {
		ClusterProcesses cluster = this.nodes.cluster();
		try (Connection main = connect(cluster.url("db"))) {
			Versions versions = main.unwrap(Versions.class);
			versions.createBranch("first", "HEAD");
			for (int step = 0; step < 16; step++) {
				int last = step;
				AtomicInteger steps = new AtomicInteger();
				WatchedExtension.observe((sql) -> {
					boolean begun = steps.get() > 0 || sql.equals("BEGIN IMMEDIATE");
					if (begun && steps.getAndIncrement() == last) {
						cluster.transferLeadershipTo(cluster.others(cluster.leader()).get(0));
					}
				});
				versions.createBranch("next" + step, "HEAD");
				stopObserving();
				assertThat(steps).hasValueGreaterThan(last);
			}
			assertThat(versions.branches()).hasSize(2 + 16);
		}
	}

	@Test
	void mergesOnceIfTheLeaderIsKilledAtTheCommit() throws SQLException {
		ClusterProcesses cluster = this.nodes.cluster();
		try (Connection main = connect(cluster.url("db"))) {
			Versions versions = main.unwrap(Versions.class);
			versions.createBranch("other", "HEAD");
			try (Connection other = versions.connect("other", null)) {
				execute(other, "UPDATE item SET price = 1 WHERE id = 0");
				other.unwrap(Versions.class).commit(AUTHOR, "other");
			}
			execute(main, "UPDATE item SET price = 1 WHERE id = 1");
			versions.commit(AUTHOR, "main");
			AtomicInteger commits = new AtomicInteger();
			WatchedExtension.observe((sql) -> {
				if (sql.equals("COMMIT") && commits.getAndIncrement() == 0) {
					cluster.leader().kill();
				}
			});
			versions.merge("other", MergeOptions.DEFAULT.withAuthor(AUTHOR).withMessage("merge"));
			stopObserving();
			assertThat(commits).hasValueGreaterThan(1);
			assertThat(rows(main, "SELECT price FROM item")).containsExactly("1", "1");
			assertThat(rows(main, "SELECT count(*) FROM dolt_log WHERE message = 'merge'")).containsExactly("1");
		}
	}

	@Test
	void commitsOnceIfTheResponseIsLost() throws Exception {
		try (ProxiedCluster node = new ProxiedCluster(this.nodes, 1);
				Connection connection = connect(node.cluster().url("db"))) {
			CuttingProxy proxy = node.proxyOf(node.cluster().nodes().get(0));
			execute(connection, "UPDATE item SET price = 1");
			AtomicInteger commits = new AtomicInteger();
			WatchedExtension.observe((sql) -> {
				if (sql.equals("COMMIT") && commits.getAndIncrement() == 0) {
					proxy.loseResponses();
					CompletableFuture.runAsync(() -> {
						proxy.awaitLoss();
						proxy.heal();
					});
				}
			});
			assertThat(connection.unwrap(Versions.class).commit(AUTHOR, "in doubt")).isPresent();
			assertThat(commits).hasValue(1);
			assertThat(rows(connection, "SELECT message FROM dolt_log LIMIT 2")).containsExactly("in doubt", "begin");
		}
	}

	@Test
	void incompleteBranchDoesNotExist() throws SQLException {
		try (Connection connection = connect("jdbc:dqlite://" + this.nodes.single().address() + "/db")) {
			Versions versions = connection.unwrap(Versions.class);
			execute(connection, "INSERT INTO item VALUES (2, 0)");
			WatchedExtension.observe((sql) -> {
				if (sql.equals("PRAGMA foreign_keys=OFF")) {
					throw new SQLException("The application has ended");
				}
			});
			assertThatExceptionOfType(SQLException.class).isThrownBy(() -> versions.createBranch("other", "HEAD"))
				.withMessage("The application has ended");
			stopObserving();
			assertThat(versions.branches()).hasSize(1);
			versions.createBranch("other", "HEAD");
			try (Connection other = versions.connect("other", null)) {
				assertThat(rows(other, "SELECT count(*) FROM item")).containsExactly("2");
			}
		}
	}

}
