package io.github.dqlite4j.engine;

import java.io.IOException;
import java.nio.file.Path;
import java.sql.BatchUpdateException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.sql.Statement;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.internal.DataUsage;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.SimulatedDisk;
import io.github.dqlite4j.testing.SimulatedDisk.Trait;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.engine.Orders.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

/**
 * Tests for the edit {@code data-quota}, on tmpfs, where the quota follows the memory.
 */
@Tag("slow")
class DataQuotaTests {

	private static final long QUOTA = 12 << 20;

	private static final String FULL = "the database is full";

	private static final DatabaseName APP = new DatabaseName("app");

	private static Program onTmpfs;

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@BeforeAll
	static void simulateTmpfs(@TempDir Path directory) throws IOException {
		onTmpfs = new SimulatedDisk(directory.resolve("disk")).set(Trait.TMPFS, true).program();
	}

	@Test
	void smallDatabasesDoNotPassTheQuota() throws Exception {
		NodeProcess node = small();
		assertRefused(FULL, () -> {
			for (int i = 0; i < 130; i++) {
				try (Connection connection = connect(node, "small" + i)) {
					Sql.execute(connection, "CREATE TABLE t (v)", "INSERT INTO t VALUES (zeroblob(110000))");
				}
			}
		});
	}

	@Test
	void warnsThenRefusesAndResumesAfterEachWayOfDeleting() throws Exception {
		NodeProcess node = small();
		try (Connection connection = connect(node, "app")) {
			Orders.create(connection);
			while (usage(node).problem(APP) == null) {
				Orders.add(connection, 1);
			}
			assertThat(usage(node).used()).isBetween(QUOTA * 4 / 5, QUOTA * 9 / 10);
			for (String deleted : List.of("id % 10 > 0", "id > 0")) {
				long rows = Orders.count(connection) + Orders.fill(connection);
				assertRefused("quota of 12.0 MB", () -> Sql.execute(connection, Orders.ADD + " RETURNING id"));
				assertThat(Orders.count(connection)).isEqualTo(rows);
				assertThat(usage(node).size()).isBetween(QUOTA * 9 / 10, QUOTA);
				assertRefused("in several transactions",
						() -> Sql.execute(connection, "UPDATE orders SET note = upper(note)"));
				long last = Sql.number(connection, "SELECT max(id) FROM orders");
				for (int fifths = 1; fifths <= 5; fifths++) {
					Sql.execute(connection, "DELETE FROM orders WHERE " + deleted + " AND id <= " + last * fifths / 5);
				}
				assertThat(usage(node).problem(APP)).isNull();
			}
			for (String deletion : List.of("TRUNCATE orders", "DROP TABLE orders")) {
				assertThat(Orders.fill(connection)).isPositive();
				Sql.execute(connection, deletion);
				assertThat(usage(node).room(APP)).isGreaterThan(QUOTA * 9 / 10);
			}
		}
	}

	@Test
	void batchThatReachesTheQuotaReportsNoRowAsApplied() throws Exception {
		try (Connection connection = connect(small(), "app")) {
			Sql.execute(connection, "CREATE TABLE files (content BLOB)");
			Orders.create(connection);
			Orders.fill(connection);
			connection.setAutoCommit(false);
			try (PreparedStatement insert = connection.prepareStatement("INSERT INTO files VALUES (randomblob(?))")) {
				for (int i = 0; i < 100; i++) {
					insert.setInt(1, (i < 10) ? 1 : 50_000);
					insert.addBatch();
				}
				assertThatThrownBy(insert::executeBatch).hasMessageContaining("quota")
					.isInstanceOfSatisfying(BatchUpdateException.class,
							(ex) -> assertThat(ex.getUpdateCounts()).hasSize(100)
								.containsOnly(Statement.EXECUTE_FAILED));
			}
			connection.rollback();
			assertThat(Sql.number(connection, "SELECT count(*) FROM files")).isZero();
		}
	}

	@Test
	void vacuumOfAFullDatabaseNamesARemedyThatWorks() throws Exception {
		NodeProcess node = small();
		try (Connection connection = connect(node, "app")) {
			Orders.create(connection);
			long rows = Orders.fill(connection);
			assertRefused("Delete more rows first", () -> Sql.execute(connection, "VACUUM"));
			Sql.execute(connection, "DELETE FROM orders WHERE id <= " + rows / 4,
					"DELETE FROM orders WHERE id <= " + rows / 2, "VACUUM");
			assertThat(usage(node).size()).isLessThan(QUOTA * 6 / 10);
		}
	}

	@Test
	void oneTransactionChangesEverythingAtFiveSixthsOfTheQuota() throws Exception {
		NodeProcess node = small();
		try (Connection connection = connect(node, "app")) {
			Orders.create(connection);
			while (usage(node).size() < QUOTA * 5 / 6 - 250_000) {
				Orders.add(connection, 1);
			}
			long rows = Orders.count(connection);
			Sql.execute(connection, "VACUUM", "UPDATE orders SET note = upper(note)",
					"DELETE FROM orders WHERE id % 10 > 0");
			assertThat(Orders.count(connection)).isEqualTo(rows / 10);
		}
	}

	@Test
	void refusedTransactionsLeaveNothingAndOthersEverything() throws Exception {
		NodeProcess node = small();
		Random random = new Random(Long.getLong("dqlite.test.seed", 1));
		long rows = 0;
		int refusals = 0;
		try (Connection connection = connect(node, "app")) {
			Orders.create(connection);
			connection.setAutoCommit(false);
			for (int step = 0; step < Integer.getInteger("dqlite.test.cases", 40); step++) {
				long deleted = (random.nextInt(4) == 0) ? random.nextLong(rows / 5 + 1) : 0;
				int batches = random.nextInt(15);
				try {
					Sql.execute(connection,
							"DELETE FROM orders WHERE id IN (SELECT id FROM orders ORDER BY id LIMIT " + deleted + ")");
					Orders.add(connection, batches);
					connection.commit();
					rows += batches * Orders.BATCH - deleted;
				}
				catch (SQLException ex) {
					assertThat(ex.getMessage()).contains(FULL);
					connection.rollback();
					refusals++;
				}
				assertThat(Orders.count(connection)).isEqualTo(rows);
				assertThat(usage(node).size()).isLessThanOrEqualTo(QUOTA);
			}
			assertThat(refusals).isPositive();
			assertThat(Sql.rows(connection, "PRAGMA integrity_check")).containsExactly("ok");
		}
	}

	@Test
	void databasesAndTheirOpenTransactionsShareTheQuota() throws Exception {
		NodeProcess node = small();
		DatabaseName copy = new DatabaseName("copy");
		try (Connection first = connect(node, "app"); Connection second = connect(node, "other")) {
			Orders.create(first);
			Orders.create(second);
			first.setAutoCommit(false);
			Sql.execute(first, "SELECT 1 FOR UPDATE");
			Orders.add(first, 30);
			assertThat(Orders.fill(second)).isLessThan(30 * Orders.BATCH);
			first.rollback();
			first.setAutoCommit(true);
			Orders.add(first, 22);
			assertThatThrownBy(() -> administration(node).copy(APP, copy)).hasMessageContaining(FULL);
			Sql.execute(second, "DELETE FROM orders", "VACUUM");
			administration(node).copy(APP, copy);
			assertThat(usage(node).size()).isBetween(QUOTA / 2, QUOTA);
		}
	}

	@Test
	void ownerOfTablesIsCountedAtItsCommit() throws Exception {
		NodeProcess node = small();
		try (Connection first = connect(node, "app"); Connection second = connect(node, "other")) {
			Orders.create(first);
			Orders.create(second);
			first.setAutoCommit(false);
			Orders.add(first, 30);
			Orders.fill(second);
			assertRefused(FULL, first::commit);
			assertThat(Sql.number(first, "SELECT count(*) FROM orders")).isZero();
			assertThat(usage(node).size()).isLessThanOrEqualTo(QUOTA);
		}
	}

	@Test
	void deleteMayNeedNewPages() throws Exception {
		try (Connection connection = connect(small(), "app")) {
			Orders.create(connection);
			Sql.execute(connection, "CREATE TABLE bin (note TEXT)",
					"CREATE TRIGGER keep AFTER DELETE ON orders BEGIN INSERT INTO bin VALUES (old.note); END");
			Orders.fill(connection);
			Sql.execute(connection, "DELETE FROM orders WHERE id % 5 = 0 AND id <= 30000");
			assertThat(Sql.number(connection, "SELECT count(*) FROM bin")).isEqualTo(6000);
			assertRefused(FULL, () -> Orders.add(connection, 1));
		}
	}

	@Test
	void fullDatabaseWithVersionsShrinks() throws Exception {
		try (Connection connection = connect(small(), "app?versions=true")) {
			Orders.create(connection);
			Orders.add(connection, 36);
			Sql.execute(connection, "CALL dolt_commit('-Am', 'first')");
			long rows = Orders.count(connection) + Orders.fill(connection);
			connection.setAutoCommit(false);
			assertRefused(FULL, () -> {
				Orders.add(connection, 1);
				Sql.execute(connection, "CALL dolt_commit('-Am', 'more')");
				connection.commit();
			});
			connection.rollback();
			connection.setAutoCommit(true);
			for (int tenths = 1; tenths <= 5; tenths++) {
				Sql.execute(connection, "DELETE FROM orders WHERE id <= " + rows / 10 * tenths,
						"CALL dolt_commit('-Am', 'less')", "CALL dolt_gc('2999-01-01')");
			}
			Orders.add(connection, 1);
			assertThat(Orders.count(connection)).isEqualTo(rows / 2 + Orders.BATCH);
		}
	}

	@Test
	void historyOfAFullDatabaseCanBeGivenUp() throws Exception {
		// the default falls to this limit only a moment after the data has grown
		NodeProcess node = this.nodes.launch(onTmpfs, "--memory", "38MB", "--transaction-size", "7MB").awaitReady();
		try (Connection connection = connect(node, "app?versions=true")) {
			Orders.create(connection);
			Orders.add(connection, 10);
			Sql.execute(connection, "CALL dolt_commit('-Am', 'first')");
			long rows = Orders.count(connection) + Orders.fill(connection);
			Sql.execute(connection, "DELETE FROM orders WHERE id <= " + rows / 10, "CALL dolt_commit('-Am', 'less')");
			Sql.execute(connection, "CALL dolt_rm('--cached', 'orders')", "DELETE FROM orders WHERE id <= " + rows / 4);
			Orders.add(connection, 1);
			assertThat(usage(node).problem(APP)).isNull();
			assertThat(Orders.count(connection)).isEqualTo(rows - rows / 4 + Orders.BATCH);
		}
	}

	@Test
	void tablesWithVersionsAreDroppedFromAFullDatabase() throws Exception {
		try (Connection connection = connect(small(), "app?versions=true")) {
			Orders.create(connection);
			Orders.add(connection, 8);
			Sql.execute(connection, "CREATE TABLE earlier AS SELECT * FROM orders", "CALL dolt_commit('-Am', 'first')");
			Orders.fill(connection);
			Sql.execute(connection, "CALL dolt_commit('-Am', 'full')");
			assertThatThrownBy(() -> Sql.execute(connection, "DROP TABLE orders"))
				.hasMessageContaining("CALL dolt_rm('--cached', 'orders')");
			Sql.execute(connection, "DROP TABLE earlier");
			assertThat(Sql.number(connection, "SELECT count(*) FROM earlier AS OF 'HEAD'")).isEqualTo(8 * Orders.BATCH);
			Sql.execute(connection, "CALL dolt_rm('--cached', 'orders')", "DROP TABLE orders");
			Orders.create(connection);
			Orders.add(connection, 1);
			assertThat(Orders.count(connection)).isEqualTo(Orders.BATCH);
		}
	}

	@Test
	void databaseAboveTheQuotaOpensAndShrinks(@TempDir Path parent) throws Exception {
		try (NodeProcess node = NodeProcess.launch(parent.resolve("node"), "--memory", "0").awaitReady();
				Connection connection = connect(node, "app")) {
			Orders.create(connection);
			Orders.add(connection, 62);
		}
		try (NodeProcess node = NodeProcess.launch(onTmpfs, parent.resolve("node"), List.of("--memory", "38MB"))
			.awaitReady(); Connection connection = connect(node, "app")) {
			assertThat(Orders.count(connection)).isEqualTo(62 * Orders.BATCH);
			assertThat(usage(node).problem(APP)).contains("allows 12.0 MB");
			assertRefused(FULL, () -> Orders.add(connection, 1));
			Sql.execute(connection, "DELETE FROM orders WHERE id <= 40000", "DELETE FROM orders WHERE id <= 80000",
					"DELETE FROM orders WHERE id <= 100000");
			Orders.add(connection, 1);
			Sql.execute(connection, "VACUUM");
			assertThat(usage(node).size()).isLessThan(QUOTA);
		}
	}

	@Test
	void smallestMemberCountsAlsoWhenItWasTheLeaderAndIsDown() throws Exception {
		NodeProcess small = small();
		List<NodeProcess> large = new ArrayList<>();
		for (int i = 0; i < 2; i++) {
			large.add(this.nodes.launch(onTmpfs, "--memory", "64MB", "--join", small.address()).awaitReady());
		}
		for (NodeProcess node : large) {
			Awaiting.until("a voter knows the quota", () -> usage(node).quota() == QUOTA);
		}
		small.kill();
		try (Connection connection = connect(large.get(0), "app")) {
			Orders.create(connection);
			Orders.fill(connection);
			assertThat(usage(large.get(0)).size()).isLessThanOrEqualTo(QUOTA);
			try (NodeProcess enlarged = NodeProcess.launch(onTmpfs, small.directory(),
					List.of("--address", small.address(), "--latency", "50", "--memory", "58MB"))) {
				enlarged.awaitReady();
				for (NodeProcess node : large) {
					Awaiting.until("the quota grows", () -> usage(node).quota() == QUOTA * 3 / 2);
				}
				assertThat(Orders.fill(connection)).isPositive();
			}
		}
	}

	private NodeProcess small() {
		return this.nodes.launch(onTmpfs, "--memory", "38MB").awaitReady();
	}

	private static Connection connect(NodeProcess node, String database) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/" + database);
	}

	private static ClusterAdministration administration(NodeProcess node) {
		return new ClusterAdministration(NodeAddress.parseList(node.address()), Awaiting.DEADLINE);
	}

	private static DataUsage usage(NodeProcess node) throws Exception {
		return administration(node).status(NodeAddress.parse(node.address())).orElseThrow().data();
	}

}
