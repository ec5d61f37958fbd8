package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Locale;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.NodeAddress;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures on three nodes how clients affect each other: with pauses inside their
 * transactions, and during a slow query of another client.
 */
public final class ConcurrencyCheck {

	private static final int ITEMS = 1_000;

	private static final int TRANSACTIONS = 800;

	private static final long PAUSE_NANOS = TimeUnit.MILLISECONDS.toNanos(5);

	private static final Duration TIMEOUT = Duration.ofSeconds(10);

	private static final String SLOW = "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 20000000)"
			+ " SELECT count(*) FROM n";

	private final String url;

	private final PrintStream out;

	private ConcurrencyCheck(String url, PrintStream out) {
		this.url = url;
		this.out = out;
	}

	/**
	 * Run the check.
	 * @param args none
	 * @throws IOException if a node does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		Path directory = Files.createTempDirectory("dqlite-concurrency");
		List<NodeProcess> nodes = NodeProcess.startCluster(directory);
		List<NodeAddress> addresses = nodes.stream().map((node) -> NodeAddress.parse(node.address())).toList();
		String url = Database.url(addresses.stream().map(NodeAddress::toString).collect(Collectors.joining(",")));
		ClusterAdministration cluster = new ClusterAdministration(addresses, TIMEOUT);
		try (Database database = Database.create(url, ITEMS)) {
			ConcurrencyCheck check = new ConcurrencyCheck(url, System.out);
			check.runWithPauses(Connection.TRANSACTION_SERIALIZABLE, "SERIALIZABLE");
			check.runWithPauses(Connection.TRANSACTION_READ_COMMITTED, "READ COMMITTED");
			NodeAddress leader = cluster.leader();
			check.runDuringSlowQuery();
			check.out.println("the leader " + (cluster.leader().equals(leader) ? "has not changed" : "HAS CHANGED"));
		}
		finally {
			nodes.forEach(NodeProcess::close);
			TemporaryDirectory.remove(directory);
		}
	}

	private void runWithPauses(int isolation, String name) throws SQLException, InterruptedException {
		List<Connection> connections = new ArrayList<>();
		for (int i = 0; i < Workload.THREADS; i++) {
			Connection connection = DriverManager.getConnection(this.url);
			connection.setTransactionIsolation(isolation);
			connection.setAutoCommit(false);
			connections.add(connection);
		}
		Measurement measurement = Writers.run(TRANSACTIONS, (thread, operation) -> {
			Connection connection = connections.get(thread);
			try (PreparedStatement select = connection.prepareStatement(Database.SELECT);
					PreparedStatement update = connection
						.prepareStatement("UPDATE item SET stock = stock - 1 WHERE id = ?")) {
				read(select, operation);
				LockSupport.parkNanos(PAUSE_NANOS);
				update.setLong(1, Database.key(operation, ITEMS));
				update.executeUpdate();
				connection.commit();
			}
		});
		for (Connection connection : connections) {
			connection.close();
		}
		this.out.printf(Locale.ROOT, "%d threads that read, pause for 5 ms and write, %s: %.0f transactions/s%n",
				Workload.THREADS, name, measurement.perSecond());
	}

	private static void read(PreparedStatement select, int operation) throws SQLException {
		select.setLong(1, Database.key(operation, ITEMS));
		try (ResultSet item = select.executeQuery()) {
			item.next();
		}
	}

	private void runDuringSlowQuery() throws SQLException {
		List<Long> reads = new ArrayList<>();
		List<Long> writes = new ArrayList<>();
		try (Connection connection = DriverManager.getConnection(this.url);
				PreparedStatement select = connection.prepareStatement(Database.SELECT);
				PreparedStatement insert = connection
					.prepareStatement("/* verbatim */ INSERT INTO sale (item, name, price) VALUES (1, 'x', 0)")) {
			CompletableFuture<Long> slow = CompletableFuture.supplyAsync(this::runSlowQuery);
			for (int i = 0; !slow.isDone(); i++) {
				long start = System.nanoTime();
				read(select, i);
				long read = System.nanoTime();
				insert.executeUpdate();
				reads.add(read - start);
				writes.add(System.nanoTime() - read);
			}
			this.out.printf(Locale.ROOT, "while a query of another client ran for %.1f s:%n", slow.join() / 1e9);
		}
		print("point selects", reads);
		print("committed inserts", writes);
	}

	private long runSlowQuery() {
		long start = System.nanoTime();
		try (Connection connection = DriverManager.getConnection(this.url);
				Statement statement = connection.createStatement();
				ResultSet count = statement.executeQuery(SLOW)) {
			count.next();
			return System.nanoTime() - start;
		}
		catch (SQLException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private void print(String what, List<Long> nanos) {
		Collections.sort(nanos);
		this.out.printf(Locale.ROOT, "  %,d %s: median %.2f ms, maximum %.1f ms%n", nanos.size(), what,
				nanos.get(nanos.size() / 2) / 1e6, nanos.get(nanos.size() - 1) / 1e6);
	}

}
