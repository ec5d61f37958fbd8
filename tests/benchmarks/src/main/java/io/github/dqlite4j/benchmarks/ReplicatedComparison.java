package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;

import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Compares three dqlite nodes with PostgreSQL and two standbys. The same JDBC code runs
 * alternately on both.
 */
public final class ReplicatedComparison {

	private static final Duration START_TIMEOUT = Duration.ofMinutes(2);

	private ReplicatedComparison() {
	}

	/**
	 * Run the comparison.
	 * @param args the script that starts PostgreSQL, and the options of
	 * {@link Comparison}
	 * @throws IOException if a server does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		List<String> words = List.of(args);
		ComparisonOptions options = ComparisonOptions.parse(words.subList(1, words.size()).toArray(String[]::new));
		int rows = Workload.SCAN.operations(options.scale());
		PrintStream out = System.out;
		Path directory = Files.createTempDirectory("replicated-comparison");
		List<NodeProcess> nodes = NodeProcess.startCluster(directory);
		try (ChildProcess postgresql = new ChildProcess(List.of("sh", args[0]))) {
			String addresses = nodes.stream().map(NodeProcess::address).collect(Collectors.joining(","));
			String port = postgresql.await("ready ", START_TIMEOUT);
			String url = "jdbc:postgresql://127.0.0.1:" + port + "/" + Database.NAME
					+ "?user=benchmark&reWriteBatchedInserts=true";
			out.print(Report.ofReplicated(compare(options, rows, Database.url(addresses), url)));
		}
		finally {
			nodes.forEach(NodeProcess::close);
			TemporaryDirectory.remove(directory);
		}
	}

	private static Results compare(ComparisonOptions options, int rows, String dqlite, String postgresql)
			throws SQLException, InterruptedException {
		Results results = new Results();
		try (Database first = Database.create(dqlite, rows);
				Database second = Database.create(postgresql, rows);
				JdbcContender driver = new JdbcContender(Peer.JDBC, dqlite, rows);
				JdbcContender peer = new JdbcContender(Peer.POSTGRESQL, postgresql, rows)) {
			Map<JdbcContender, Database> databases = Map.of(driver, first, peer, second);
			for (Workload workload : options.workloads()) {
				for (int round = 0; round <= options.rounds(); round++) {
					List<JdbcContender> order = new ArrayList<>(List.of(driver, peer));
					if (round % 2 == 0) {
						Collections.reverse(order);
					}
					for (JdbcContender contender : order) {
						int operations = workload.operations(options.scale());
						databases.get(contender).prepare();
						Measurement measurement = contender.run(workload, operations);
						if (workload.inserts()) {
							databases.get(contender).verify(operations);
						}
						if (round > 0) {
							results.add(workload, contender.peer(), measurement);
						}
					}
				}
			}
		}
		return results;
	}

}
