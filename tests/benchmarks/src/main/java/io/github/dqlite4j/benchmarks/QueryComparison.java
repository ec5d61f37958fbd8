package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TimeZone;

import io.github.dqlite4j.testing.Sql;

/**
 * Runs the queries of everyday reports on one embedded node and on PostgreSQL in turns,
 * and fails if their answers differ.
 */
public final class QueryComparison {

	private static final String USAGE = """
			Options:
			  --postgresql FILE  the script that starts PostgreSQL (build/run-postgresql.sh)
			  --kinds LIST       some of join, status, json, text, time, distinct, unicode, gin (all)
			  --seconds N        about how long each query is measured (1.5)
			""";

	/**
	 * Lets the node gather its statistics.
	 */
	private static final Duration PAUSE_AFTER_LOADING = Duration.ofSeconds(10);

	private static final int LEAST_TURNS = 3;

	private static final int MOST_TURNS = 500;

	private final String script;

	private final List<String> kinds;

	private final double seconds;

	private QueryComparison(Arguments arguments) {
		List<String> names = ShopQuery.ALL.stream().map(ShopQuery::kind).distinct().toList();
		this.script = arguments.last("--postgresql", "build/run-postgresql.sh");
		this.kinds = arguments.choices("--kinds", String.join(",", names), names);
		this.seconds = arguments.positive("--seconds", 1.5);
	}

	/**
	 * Run the comparison.
	 * @param args the options
	 * @throws IOException if a server does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the thread was interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		QueryComparison comparison = Arguments.parseOrExit(USAGE, List.of(args), QueryComparison::new);
		// in UTC, no time would have to be converted
		TimeZone.setDefault(TimeZone.getTimeZone("America/Chicago"));
		ChildProcess.stopAllAtExit();
		comparison.run(System.out);
	}

	private void run(PrintStream out) throws IOException, SQLException, InterruptedException {
		try (Servers node = start(Peer.JDBC);
				Servers postgresql = start(Peer.POSTGRESQL);
				Connection ours = Servers.connect(node.url(Route.DIRECT, 0));
				Connection theirs = inUtf8(postgresql.url(Route.DIRECT, 0))) {
			Shop.create(ours, Peer.JDBC);
			Shop.create(theirs, Peer.POSTGRESQL);
			Thread.sleep(PAUSE_AFTER_LOADING.toMillis());
			out.printf("| query | dqlite, ms | PostgreSQL, ms | dqlite ÷ PostgreSQL |%n|---|--:|--:|--:|%n");
			for (ShopQuery query : ShopQuery.ALL.stream().filter((each) -> this.kinds.contains(each.kind())).toList()) {
				if (query.kind().equals(ShopQuery.GIN)) {
					Sql.execute(theirs, "create index on orders using gin (doc)");
				}
				out.println(compare(query, ours, theirs));
			}
		}
	}

	private Servers start(Peer peer) throws IOException {
		return new Servers(peer, new Setup(true, true), Duration.ZERO, this.script, Map.of());
	}

	/**
	 * Connect to a new database, since the encoding of the first depends on the
	 * environment.
	 */
	private static Connection inUtf8(String url) throws SQLException {
		Sql.execute(url, "create database shop template template0 encoding 'UTF8' locale 'C.UTF-8'");
		return Servers.connect(url.replace("/" + Database.NAME, "/shop"));
	}

	private String compare(ShopQuery query, Connection ours, Connection theirs)
			throws SQLException, InterruptedException {
		Set<List<String>> answers = new HashSet<>();
		Turns turns = new Turns(List.of(Peer.JDBC, Peer.POSTGRESQL));
		Turns.Slice slice = (peer) -> measure(query, (peer == Peer.JDBC) ? ours : theirs, answers);
		long warmUp = turns.round(1, slice).values().stream().mapToLong(Measurement::nanos).sum();
		Map<Peer, Measurement> times = turns
			.round((int) Math.max(LEAST_TURNS, Math.min(MOST_TURNS, this.seconds * 1e9 / warmUp)), slice);
		if (answers.size() != 1) {
			throw new IllegalStateException("The answers to " + query.sql() + " differ: " + answers);
		}
		double own = Objects.requireNonNull(times.get(Peer.JDBC)).latencies().millis(50);
		double other = Objects.requireNonNull(times.get(Peer.POSTGRESQL)).latencies().millis(50);
		return String.format(Locale.ROOT, "| %s | %,.2f | %,.2f | %,.1f |", query.label(), own, other, own / other);
	}

	private static Measurement measure(ShopQuery query, Connection connection, Set<List<String>> answers)
			throws SQLException {
		List<String> values = new ArrayList<>();
		long start = System.nanoTime();
		try (PreparedStatement statement = connection.prepareStatement(query.sql())) {
			Shop.bind(statement, query.parameters());
			try (ResultSet rows = statement.executeQuery()) {
				int columns = rows.getMetaData().getColumnCount();
				while (rows.next()) {
					for (int i = 1; i <= columns; i++) {
						values.add(rows.getString(i));
					}
				}
			}
		}
		long nanos = System.nanoTime() - start;
		answers.add(values);
		return new Measurement(nanos, new Latencies(nanos));
	}

}
