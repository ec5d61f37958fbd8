package io.github.dqlite4j.engine;

import java.io.IOException;
import java.io.OutputStream;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;

import io.github.dqlite4j.client.Cluster;
import io.github.dqlite4j.client.DatabaseDump;
import io.github.dqlite4j.client.internal.ReaderId;
import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.client.tls.ClusterSecret;
import io.github.dqlite4j.jdbc.DqliteUrl;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.ClosedNode;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.Nodes;
import io.github.dqlite4j.testing.Sql;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.api.io.TempDir;

import static io.github.dqlite4j.engine.Orders.assertRefused;
import static org.assertj.core.api.Assertions.assertThat;

/**
 * Tests for the edit {@code memory-budget}.
 */
@Tag("slow")
class MemoryLimitTests {

	/**
	 * Sorts about 0.4 MB for each of so many rows.
	 */
	private static final String SORT = "SELECT a.note || b.note FROM orders a, orders b WHERE a.id <= %d"
			+ " ORDER BY a.id * b.id";

	/**
	 * Keeps so many megabytes in memory while its result is open.
	 */
	private static final String HOLD = "/* verbatim */ SELECT a.note FROM orders a, orders b"
			+ " WHERE length((SELECT randomblob(%d000000))) > a.id";

	@RegisterExtension
	final Nodes nodes = new Nodes();

	@Test
	void statementsFollowTheBudgetUnlessTheirLimitIsSet() throws Exception {
		String query = "SELECT length(randomblob(24000000))";
		try (Connection connection = withOrders(this.nodes.launch("--memory", "32MB"))) {
			assertRefused("more than 16 MB", () -> Sql.number(connection, query));
		}
		try (Connection connection = withOrders(this.nodes.launch("--memory", "32MB", "--statement-memory", "64MB"))) {
			assertThat(Sql.number(connection, query)).isEqualTo(24_000_000);
		}
	}

	@Test
	void temporaryTablesOfAllConnectionsShareAnEighthOfTheWorkspace() throws Exception {
		String nineMegabytes = "CREATE TEMP TABLE report AS SELECT zeroblob(4500) AS v FROM orders";
		NodeProcess node = this.nodes.launch("--memory", "32MB");
		try (Connection first = withOrders(node); Connection second = connect(node); Connection third = connect(node)) {
			Sql.execute(first, nineMegabytes);
			Sql.execute(second, nineMegabytes);
			Sql.execute(third, nineMegabytes);
			assertThat(WatchedNode.status(node, "temporary_bytes")).isBetween(21L << 20, 26L << 20);
		}
	}

	@Test
	void requestThatDoesNotFitFailsWithItsTransaction() throws Exception {
		try (Connection connection = withOrders(this.nodes.launch("--memory", "32MB"));
				PreparedStatement insert = connection.prepareStatement("INSERT INTO orders (note) VALUES (?)")) {
			insert.setString(1, "x".repeat(20 << 20));
			assertRefused("has 20 MB with its values", insert::executeUpdate);
			connection.setAutoCommit(false);
			assertRefused("has 20 MB with its values", insert::executeUpdate);
			connection.rollback();
			Orders.add(connection, 1);
			assertRefused("has 20 MB with its values", insert::executeUpdate);
			connection.rollback();
			insert.setString(1, "x".repeat(4 << 20));
			insert.executeUpdate();
			connection.commit();
			assertThat(Orders.count(connection)).isEqualTo(Orders.BATCH + 1);
		}
	}

	@Test
	@Tag("cost")
	void idleConnectionsKeepNeitherPagesNorResults() throws Exception {
		NodeProcess node = this.nodes.launch("--memory", "160MB");
		List<Connection> pool = new ArrayList<>(List.of(withOrders(node)));
		try {
			Orders.add(pool.get(0), 15);
			long before = ResidentMemory.of(node).now();
			for (int i = 0; i < 30; i++) {
				pool.add(0, connect(node));
				assertThat(Sql.rows(pool.get(0), "SELECT group_concat(note) FROM orders").get(0).length())
					.isGreaterThan(2 << 20);
			}
			assertThat(ResidentMemory.of(node).now() - before).isLessThan(30 << 20);
		}
		finally {
			for (Connection connection : pool) {
				connection.close();
			}
		}
	}

	@Test
	@Tag("cost")
	void largeTransactionsInARowStayWithinTheBudget() throws Exception {
		NodeProcess node = this.nodes.launch("--memory", "160MB");
		try (Connection connection = withOrders(node)) {
			long before = ResidentMemory.of(node).now();
			Sql.execute(connection, "INSERT INTO orders (note) SELECT hex(randomblob(9500)) FROM orders");
			for (int i = 0; i < 2; i++) {
				Sql.execute(connection, "UPDATE orders SET note = lower(note)", "UPDATE orders SET note = upper(note)");
			}
			Sql.execute(connection, "VACUUM", "VACUUM");
			assertThat(ResidentMemory.of(node).peak() - before).isLessThan(150 << 20);
		}
	}

	@Test
	@Tag("cost")
	void backupsTakeNoCopyEach() throws Exception {
		NodeProcess node = this.nodes.launch("--memory", "160MB");
		try (Connection connection = withOrders(node)) {
			Sql.execute(connection, "INSERT INTO orders (note) SELECT hex(zeroblob(9500)) FROM orders");
		}
		Cluster cluster = new Cluster(DqliteUrl.parse("jdbc:dqlite://" + node.address() + "/app"));
		long before = ResidentMemory.of(node).peak();
		dumpAtOnce(cluster, 10);
		assertThat(ResidentMemory.of(node).peak() - before).isLessThan(100 << 20);
	}

	private static void dumpAtOnce(Cluster cluster, int count) throws IOException {
		try (DatabaseDump dump = DatabaseDump.open(cluster, false, Deadline.after(Awaiting.DEADLINE))) {
			dump.copy(cluster.options().database(), (name, length) -> {
				if (count > 1 && length > 0) {
					dumpAtOnce(cluster, count - 1);
				}
				return OutputStream.nullOutputStream();
			});
		}
	}

	@Test
	void readerIsStoppedBeforeTheApplication(@TempDir Path directory) throws Exception {
		DqliteNode.Builder builder = DqliteNode.builder(directory).setting(NodeKey.STATEMENT_MEMORY, "100MB");
		try (ClosedNode node = ClosedNode.start(builder, ClusterSecret.generate());
				Connection owner = node.connect("app", node.secret().text());
				Connection reader = node.connect("app", node.token(ReaderId.random("reports")))) {
			Orders.create(owner);
			Orders.add(owner, 1);
			assertRefused("more than 50 MB", () -> Sql.rows(reader, SORT.formatted(200)));
			ResultSet report = reader.createStatement().executeQuery(HOLD.formatted(44));
			assertThat(report.next()).isTrue();
			try (ResultSet own = owner.createStatement().executeQuery(HOLD.formatted(88))) {
				assertThat(own.next()).isTrue();
				Awaiting.until("the reader is ended",
						() -> node.administration()
							.connections()
							.stream()
							.noneMatch((connection) -> connection.client().contains("reports")));
			}
		}
	}

	private static Connection withOrders(NodeProcess node) throws SQLException {
		Connection connection = connect(node.awaitReady());
		Orders.create(connection);
		Orders.add(connection, 1);
		return connection;
	}

	private static Connection connect(NodeProcess node) throws SQLException {
		return DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app");
	}

}
