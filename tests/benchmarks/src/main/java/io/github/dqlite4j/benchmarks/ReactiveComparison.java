package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.SQLException;
import java.time.Duration;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Map;

import io.github.dqlite4j.testing.Sql;

/**
 * Measures R2DBC beside JDBC, on three dqlite nodes and on PostgreSQL with two standbys.
 * The four drivers take turns, and the median of the rounds counts.
 */
public final class ReactiveComparison {

	private static final String USAGE = """
			Usage: ReactiveComparison SCRIPT [options]
			  --seconds N     the length of a round (1)
			  --rounds N      the rounds after a warm-up (3)
			  --rows N        the rows of the table (100000)
			  --clients N     the clients of the concurrent workloads (16)
			""";

	private final Options options;

	private final PrintStream out;

	private ReactiveComparison(Options options, PrintStream out) {
		this.options = options;
		this.out = out;
	}

	/**
	 * Run the comparison.
	 * @param args the script that starts PostgreSQL, and options
	 * @throws Exception if a server does not start, or an answer is wrong
	 */
	public static void main(String[] args) throws Exception {
		Options options = Arguments.parseOrExit(USAGE, List.of(args).subList(1, args.length), Options::of);
		ChildProcess.stopAllAtExit();
		new ReactiveComparison(options, System.out).run(args[0]);
	}

	private void run(String script) throws IOException, SQLException, InterruptedException {
		try (Servers dqlite = new Servers(Peer.JDBC, Duration.ZERO, script, Map.of());
				Servers postgresql = new Servers(Peer.POSTGRESQL, Duration.ZERO, script, Map.of())) {
			List<String> urls = List.of(dqlite.url(Route.DIRECT, 0), postgresql.url(Route.DIRECT, 0));
			for (String url : urls) {
				Database.create(url, this.options.rows()).close();
				Sql.execute(url, "CREATE TABLE note (id BIGSERIAL PRIMARY KEY, name TEXT NOT NULL)");
			}
			this.out.printf("| per second | clients | dqlite-jdbc | dqlite-r2dbc | pgjdbc | r2dbc-postgresql "
					+ "| JDBC: dqlite / PostgreSQL | R2DBC: dqlite / PostgreSQL |%n|---|---|---|---|---|---|---|---|%n");
			for (DriverLoad.Operation operation : DriverLoad.Operation.values()) {
				measure(urls, operation, 1);
				if (operation != DriverLoad.Operation.SCAN) {
					measure(urls, operation, this.options.clients());
				}
			}
		}
	}

	private void measure(List<String> urls, DriverLoad.Operation operation, int clients)
			throws SQLException, InterruptedException {
		double[][] rates = new double[4][this.options.rounds()];
		for (int round = -1; round < this.options.rounds(); round++) {
			for (int turn = 0; turn < rates.length; turn++) {
				int driver = Math.floorMod(turn + round, rates.length);
				DriverLoad load = new DriverLoad(urls.get(driver / 2), operation, this.options.rows());
				// the warm-up is longer
				Duration time = this.options.duration().multipliedBy((round < 0) ? 2 : 1);
				double rate = (driver % 2 == 0) ? load.withJdbc(clients, time) : load.withR2dbc(clients, time);
				rates[driver][Math.max(round, 0)] = rate;
			}
		}
		double[] medians = Arrays.stream(rates).mapToDouble(ReactiveComparison::median).toArray();
		this.out.printf(Locale.ROOT, "| %s | %d | %,.0f | %,.0f | %,.0f | %,.0f | %.2f | %.2f |%n", operation.title(),
				clients, medians[0], medians[1], medians[2], medians[3], medians[0] / medians[2],
				medians[1] / medians[3]);
	}

	private static double median(double[] values) {
		return Arrays.stream(values).sorted().toArray()[values.length / 2];
	}

	private record Options(Duration duration, int rounds, int rows, int clients) {

		static Options of(Arguments arguments) {
			return new Options(Duration.ofMillis((long) (arguments.positive("--seconds", 1) * 1000)),
					arguments.count("--rounds", 3), arguments.count("--rows", 100_000),
					arguments.count("--clients", 16));
		}

	}

}
