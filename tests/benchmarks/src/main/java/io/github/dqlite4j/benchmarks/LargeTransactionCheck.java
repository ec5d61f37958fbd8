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
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.Collectors;

import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures single statements that change a whole table, on three nodes with default
 * settings. It fails if one of them causes an election.
 */
public final class LargeTransactionCheck {

	static final String MEGABYTE_OF_ROWS = """
			WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT 1000)
			INSERT INTO t (v) SELECT hex(randomblob(490)) FROM n""";

	private static final List<String> STATEMENTS = List.of("UPDATE t SET v = 'x' || substr(v, 2)",
			"CREATE INDEX by_v ON t (v)", "DELETE FROM t WHERE id % 2 = 0");

	private static final long PROBE_INTERVAL_NANOS = TimeUnit.MILLISECONDS.toNanos(20);

	private final List<NodeProcess> nodes;

	private final PrintStream out;

	private LargeTransactionCheck(List<NodeProcess> nodes, PrintStream out) {
		this.nodes = nodes;
		this.out = out;
	}

	/**
	 * Run the check.
	 * @param args the sizes of the table in megabytes; {@code 50:25MB} also sets
	 * {@code log-size}
	 * @throws IOException if a node does not start or ends
	 * @throws SQLException if a statement failed
	 */
	public static void main(String[] args) throws IOException, SQLException {
		run(args, System.out);
	}

	private static void run(String[] sizes, PrintStream out) throws IOException, SQLException {
		out.println("| table MB | statement | time s | CPU time s | peak memory MB | longest read s |");
		out.println("|---:|---|---:|---:|---:|---:|");
		for (String size : sizes) {
			String[] parts = size.split(":");
			Path directory = Files.createTempDirectory("dqlite-large");
			List<NodeProcess> nodes = (parts.length == 1) ? NodeProcess.startCluster(directory)
					: NodeProcess.startCluster(directory, "--log-size", parts[1]);
			try {
				new LargeTransactionCheck(nodes, out).measureAll(Integer.parseInt(parts[0]));
			}
			finally {
				nodes.forEach(NodeProcess::close);
				TemporaryDirectory.remove(directory);
			}
		}
	}

	private void measureAll(int megabytes) throws IOException, SQLException {
		try (Connection writer = connect("large"); Connection reader = connect("other")) {
			Sql.execute(writer, "CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)");
			for (int i = 0; i < megabytes; i++) {
				Sql.execute(writer, MEGABYTE_OF_ROWS);
			}
			// it is lost with the leader, which makes the next statement fail
			Sql.execute(reader, "CREATE TEMP TABLE same_leader (a)");
			NodeProcess.awaitQuiet(this.nodes, Duration.ofSeconds(1));
			for (String sql : STATEMENTS) {
				measure(megabytes, sql, writer, reader);
			}
		}
	}

	private void measure(int megabytes, String sql, Connection writer, Connection reader)
			throws IOException, SQLException {
		takePeakMemory();
		double cpuBefore = NodeProcess.cpuNanos(this.nodes);
		CompletableFuture<Long> time = CompletableFuture.supplyAsync(() -> time(writer, sql));
		long longestRead = 0;
		while (!time.isDone()) {
			longestRead = Math.max(longestRead, time(reader, "SELECT * FROM same_leader"));
			LockSupport.parkNanos(PROBE_INTERVAL_NANOS);
		}
		NodeProcess.awaitQuiet(this.nodes, Duration.ofSeconds(1));
		Sql.execute(reader, "SELECT * FROM same_leader");
		this.out.printf(Locale.ROOT, "| %d | `%s` | %.1f | %.1f | %,d | %.2f |%n", megabytes,
				sql.replaceFirst("^(CREATE INDEX|\\w+).*", "$1"), time.join() / 1e9,
				(NodeProcess.cpuNanos(this.nodes) - cpuBefore) / 1e9, takePeakMemory() / 1_000_000, longestRead / 1e9);
	}

	private static long time(Connection connection, String sql) {
		long start = System.nanoTime();
		try {
			Sql.execute(connection, sql);
		}
		catch (SQLException ex) {
			throw new IllegalStateException(sql + " failed", ex);
		}
		return System.nanoTime() - start;
	}

	private long takePeakMemory() throws IOException {
		long peak = 0;
		for (NodeProcess node : this.nodes) {
			peak = Math.max(peak, node.takePeakMemory());
		}
		return peak;
	}

	private Connection connect(String database) throws SQLException {
		return DriverManager.getConnection(this.nodes.stream()
			.map(NodeProcess::address)
			.collect(Collectors.joining(",", "jdbc:dqlite://", "/" + database + "?readTimeout=5m")));
	}

}
