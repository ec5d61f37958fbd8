package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.testing.Sql;

/**
 * Scans a table that is larger than the cache, on three nodes and on PostgreSQL with two
 * standbys in turns. A cold scan finds nothing in the system's cache either.
 */
public final class ScanComparison {

	private static final String USAGE = """
			Options:
			  --postgresql FILE  the script that starts PostgreSQL (build/run-postgresql.sh)
			  --megabytes N      the size of the table (1000)
			  --rounds N         how often each scan is measured (5)
			  --node KEY=VALUE   a setting of the nodes, such as library=FILE; can be repeated
			""";

	/**
	 * Gives a node a cache of about the 256 MB that PostgreSQL has as shared buffers.
	 */
	private static final String MEMORY = "700MB";

	private final String script;

	private final LargeTable table;

	private final int rounds;

	private final Map<String, String> settings = new HashMap<>(Map.of("memory", MEMORY));

	private ScanComparison(Arguments arguments) {
		this.script = arguments.last("--postgresql", "build/run-postgresql.sh");
		this.table = new LargeTable(arguments.count("--megabytes", 1000));
		this.rounds = arguments.count("--rounds", 5);
		this.settings.putAll(arguments.settings("--node"));
	}

	/**
	 * Run the comparison.
	 * @param args the options
	 * @throws IOException if a server does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the thread was interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		ScanComparison comparison = Arguments.parseOrExit(USAGE, List.of(args), ScanComparison::new);
		ChildProcess.stopAllAtExit();
		comparison.run(System.out);
	}

	private void run(PrintStream out) throws IOException, SQLException, InterruptedException {
		try (Servers nodes = start(Peer.JDBC);
				Servers postgresql = start(Peer.POSTGRESQL);
				Connection ours = Servers.connect(nodes.url(Route.DIRECT, 0));
				Connection theirs = Servers.connect(postgresql.url(Route.DIRECT, 0))) {
			this.table.fill(ours, Peer.JDBC);
			this.table.fill(theirs, Peer.POSTGRESQL);
			// or its first scans would write the hint bits of all rows
			Sql.execute(theirs, "VACUUM ANALYZE item", "CHECKPOINT");
			nodes.awaitQuiet();
			out.print(Report.line("work", "dqlite, s", "PostgreSQL, s", "time ÷ PostgreSQL's"));
			out.print(Report.line("---", "---:", "---:", "---:"));
			for (Scan scan : Scan.values()) {
				Results<Scan> results = new Results<>();
				List<Peer> peers = List.of(Peer.JDBC, Peer.POSTGRESQL);
				for (int round = 0; round < this.rounds; round++) {
					for (Peer peer : peers) {
						results.add(scan, peer,
								(peer == Peer.JDBC) ? measure(scan, nodes, ours) : measure(scan, postgresql, theirs));
					}
				}
				Results.Ratio ratio = results.ratio(scan, Peer.POSTGRESQL, Peer.JDBC);
				out.printf(Locale.ROOT, "| %s | %.2f | %.2f | %.2f (%.2f … %.2f) |%n", scan.title,
						results.median(scan, Peer.JDBC, Measurement::nanos) / 1e9,
						results.median(scan, Peer.POSTGRESQL, Measurement::nanos) / 1e9, ratio.median(), ratio.min(),
						ratio.max());
			}
			nodes.checkSetup();
			postgresql.checkSetup();
		}
	}

	private Servers start(Peer peer) throws IOException {
		return new Servers(peer, Setup.PRODUCTION, Duration.ZERO, this.script, this.settings);
	}

	private Measurement measure(Scan scan, Servers servers, Connection connection)
			throws IOException, SQLException, InterruptedException {
		if (scan != Scan.WARM) {
			servers.emptySystemCache();
		}
		long start = System.nanoTime();
		if (scan == Scan.CHECK) {
			Sql.execute(connection, "ALTER TABLE item ADD CONSTRAINT in_stock CHECK (stock > 0)");
		}
		else {
			LargeTable.require(connection, "stock = 1000", this.table.rows());
		}
		long nanos = System.nanoTime() - start;
		if (scan == Scan.CHECK) {
			Sql.execute(connection, "ALTER TABLE item DROP CONSTRAINT in_stock");
		}
		return new Measurement(nanos, new Latencies(nanos));
	}

	private enum Scan {

		COLD("a cold scan"), WARM("a scan from the system's cache"), CHECK("adding a check, cold");

		private final String title;

		Scan(String title) {
			this.title = title;
		}

	}

}
