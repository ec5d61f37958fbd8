package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import java.util.stream.LongStream;

import io.github.dqlite4j.benchmarks.CommittingLoad.Work;
import io.github.dqlite4j.testing.Sql;

/**
 * Measures what {@code rowLocks} gains and costs: three nodes in the recommended
 * {@link Setup} take turns with and without it, and with PostgreSQL.
 */
public final class RowLockCheck {

	private static final List<String> TABLES = List.of("costs", "waits", "imports");

	private static final int PROCESSES = 3;

	private static final int CLIENTS = 16;

	private static final int WORKERS = 4;

	private static final int ROUNDS = 9;

	private static final Duration SLICE = Duration.ofMillis(250);

	/**
	 * Longer than the default busy timeout.
	 */
	private static final Duration LONG_TRANSACTION = Duration.ofSeconds(7);

	private static final Duration BETWEEN_SHORT_WRITES = Duration.ofMillis(100);

	private static final int IMPORTED_ROWS = 20_000;

	private static final String JOBS = """
			DROP TABLE IF EXISTS job;
			CREATE TABLE job (id INTEGER PRIMARY KEY, runs INTEGER NOT NULL);
			CREATE INDEX job_open ON job (runs, id);
			INSERT INTO job WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n WHERE i < 2000)
				SELECT i, 0 FROM n""";

	private final AtomicInteger ids = new AtomicInteger();

	private final Servers dqlite;

	private final Servers postgresql;

	private final PrintStream out = System.out;

	private RowLockCheck(Servers dqlite, Servers postgresql) {
		this.dqlite = dqlite;
		this.postgresql = postgresql;
	}

	/**
	 * Run the check.
	 * @param args the script that starts PostgreSQL, and optionally some of the tables
	 * {@code costs}, {@code waits} and {@code imports}
	 * @throws IOException if a server does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		List<String> tables = (args.length > 1) ? List.of(args).subList(1, args.length) : TABLES;
		if (!TABLES.containsAll(tables)) {
			throw new IllegalArgumentException("The tables are " + TABLES + ", and not " + tables);
		}
		ChildProcess.stopAllAtExit();
		Setup setup = Setup.PRODUCTION;
		try (Servers dqlite = new Servers(Peer.JDBC, setup, Duration.ZERO, args[0], Map.of());
				Servers postgresql = new Servers(Peer.POSTGRESQL, setup, Duration.ZERO, args[0], Map.of())) {
			RowLockCheck check = new RowLockCheck(dqlite, postgresql);
			check.takeTurns(Route.DIRECT, check.prepare(Transaction.TPC_B), CLIENTS, Duration.ZERO, ROUNDS);
			for (String table : tables) {
				switch (table) {
					case "costs" -> check.printCosts();
					case "waits" -> check.printWaits();
					default -> check.printImports();
				}
			}
			dqlite.checkSetup();
			postgresql.checkSetup();
		}
	}

	private void printCosts() throws SQLException, InterruptedException {
		this.out.printf("%n%s", Report.line("work", "clients", "one lock /s", "row locks /s", "PostgreSQL /s",
				"row locks ÷ one lock", "row locks ÷ PostgreSQL"));
		printCost("save", Transaction.SAVE, 1, Route.DIRECT);
		printCost("save", Transaction.SAVE, CLIENTS, Route.DIRECT);
		printCost("TPC-B-like", Transaction.TPC_B, CLIENTS, Route.DIRECT);
		printCost("TPC-B-like, far", Transaction.TPC_B, CLIENTS, Route.FAR);
		printCost("one hot row", Transaction.HOT_ROW, CLIENTS, Route.DIRECT);
		printCost("one hot row, far", Transaction.HOT_ROW, CLIENTS, Route.FAR);
	}

	private void printCost(String title, Transaction transaction, int clients, Route route)
			throws SQLException, InterruptedException {
		List<Score> scores = takeTurns(route, prepare(transaction), clients, Duration.ZERO, ROUNDS);
		if (scores.stream().anyMatch((score) -> score.failures() > 0)) {
			throw new IllegalStateException("Transactions of '" + title + "' have failed: " + scores);
		}
		this.out.printf(Locale.ROOT, "| %s | %d | %,.0f | %,.0f | %,.0f | %s | %s |%n", title, clients,
				scores.get(0).perSecond(), scores.get(1).perSecond(), scores.get(2).perSecond(),
				scores.get(1).dividedBy(scores.get(0)), scores.get(1).dividedBy(scores.get(2)));
	}

	private void printWaits() throws SQLException, InterruptedException {
		this.out.printf("%n%s",
				Report.line("work", "clients", "one lock", "row locks", "PostgreSQL", "row locks ÷ PostgreSQL"));
		printWait("save, pause 20 ms, commit", CLIENTS,
				takeTurns(Route.DIRECT, prepare(Transaction.SAVE), CLIENTS, Duration.ofMillis(20), 3));
		Work save = prepare(Transaction.SAVE);
		printWait("save, pause 200 ms, commit", CLIENTS,
				takeTurns(Route.DIRECT, save, CLIENTS, Duration.ofMillis(200), 1));
		printWait("a queue with `SKIP LOCKED`, jobs of 100 ms", WORKERS, workOffJobs());
		printWait("short writers beside an import", WORKERS, besideLongTransaction(save, IMPORTED_ROWS));
		printWait("short writers beside a stuck transaction", WORKERS, besideLongTransaction(save, 1));
	}

	private void printWait(String title, int clients, List<Score> scores) {
		this.out.printf(Locale.ROOT, "| %s | %d | %s | %s | %s | %s |%n", title, clients, scores.get(0), scores.get(1),
				scores.get(2), scores.get(1).dividedBy(scores.get(2)));
	}

	private List<Score> workOffJobs() throws SQLException, InterruptedException {
		List<String> urls = List.of(url(Locking.ONE_LOCK), url(Locking.POSTGRESQL));
		for (String url : urls) {
			try (Connection connection = Servers.connect(url)) {
				Sql.execute(connection, JOBS);
			}
		}
		List<Score> scores = takeTurns(Route.DIRECT, RowLockCheck::takeJob, WORKERS, Duration.ofMillis(100), 2);
		for (String url : urls) {
			try (Connection connection = Servers.connect(url)) {
				if (Sql.number(connection, "SELECT max(runs) FROM job") != 1) {
					throw new IllegalStateException("A job has run twice, or none at all");
				}
			}
		}
		return scores;
	}

	private static void takeJob(Connection connection) throws SQLException {
		try (PreparedStatement next = connection
			.prepareStatement("SELECT id FROM job WHERE runs = 0 ORDER BY id LIMIT 1 FOR UPDATE SKIP LOCKED");
				PreparedStatement done = connection.prepareStatement("UPDATE job SET runs = runs + 1 WHERE id = ?")) {
			try (ResultSet job = next.executeQuery()) {
				if (!job.next()) {
					throw new IllegalStateException("A worker has found none of the open jobs");
				}
				done.setInt(1, job.getInt(1));
			}
			done.executeUpdate();
		}
	}

	/**
	 * Return a score for each {@link Locking}.
	 */
	private List<Score> takeTurns(Route route, Work work, int clients, Duration pause, int rounds)
			throws SQLException, InterruptedException {
		try (CommittingLoad whole = load(Locking.ONE_LOCK, route, work, clients, pause);
				CommittingLoad rows = load(Locking.ROW_LOCKS, route, work, clients, pause);
				CommittingLoad theirs = load(Locking.POSTGRESQL, route, work, clients, pause)) {
			List<CommittingLoad> loads = List.of(whole, rows, theirs);
			Duration slice = SLICE.plus(pause.multipliedBy(10));
			double[][] speeds = new double[loads.size()][rounds];
			List<List<Latencies>> times = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());
			for (int round = 0; round < rounds; round++) {
				for (int turn : new int[] { 0, 1, 2, 2, 1, 0 }) {
					CommittingLoad load = loads.get(turn);
					int earlierFailures = load.failures();
					Measurement measurement = load.slice(clients, slice);
					speeds[turn][round] += commitsPerSecond(measurement, load.failures() - earlierFailures) / 2;
					times.get(turn).add(measurement.latencies());
				}
			}
			return IntStream.range(0, loads.size())
				.mapToObj((i) -> new Score(speeds[i], loads.get(i).failures(), Latencies.join(times.get(i))))
				.toList();
		}
	}

	private static double commitsPerSecond(Measurement measurement, int failures) {
		return (measurement.operations() - failures) * 1e9 / measurement.nanos();
	}

	/**
	 * Return the scores of short writers, while another transaction spreads its saves
	 * over its time.
	 */
	private List<Score> besideLongTransaction(Work save, int saves) throws SQLException, InterruptedException {
		Work slowly = (connection) -> {
			long start = System.nanoTime();
			for (int i = 1; i <= saves; i++) {
				save.execute(connection);
				CommittingLoad.pauseUntil(start + LONG_TRANSACTION.toNanos() * i / saves);
			}
		};
		List<Score> scores = new ArrayList<>();
		for (Locking locking : Locking.values()) {
			try (CommittingLoad large = load(locking, slowly, 1); CommittingLoad small = load(locking, save, WORKERS)) {
				Measurement measurement = beside(large, small, WORKERS, BETWEEN_SHORT_WRITES);
				scores.add(new Score(new double[] { commitsPerSecond(measurement, small.failures()) },
						small.failures() + large.failures(), measurement.latencies()));
			}
		}
		return scores;
	}

	private void printImports() throws SQLException, InterruptedException {
		this.out.printf("%n%s", Report.line("saves in one transaction", "alone s", "beside a writer s",
				"that writer /s", "its longest wait ms"));
		for (int saves = 20_000; saves <= 80_000; saves *= 2) {
			Measurement alone = importRows(saves, 0);
			Measurement writer = importRows(saves, 1);
			this.out.printf(Locale.ROOT, "| %,d | %.1f | %.1f | %.0f | %.0f |%n", saves, alone.nanos() / 1e9,
					writer.nanos() / 1e9, writer.perSecond(), writer.latencies().millis(100));
		}
	}

	private Measurement importRows(int saves, int writers) throws SQLException, InterruptedException {
		Work save = prepare(Transaction.SAVE);
		Work all = (connection) -> {
			for (int i = 0; i < saves; i++) {
				save.execute(connection);
			}
		};
		try (CommittingLoad large = load(Locking.ROW_LOCKS, all, 1);
				CommittingLoad small = load(Locking.ROW_LOCKS, save, writers)) {
			Measurement measurement = beside(large, small, writers, Duration.ZERO);
			large.verify();
			small.verify();
			return measurement;
		}
	}

	/**
	 * Measure clients for as long as one large transaction takes.
	 * @param interval the least time between the beginnings of a client's transactions
	 */
	static Measurement beside(Load large, Load small, int clients, Duration interval) throws InterruptedException {
		CountDownLatch ended = new CountDownLatch(1);
		long start = System.nanoTime();
		List<Latencies> times = Writers.inThreads(clients + 1, (client) -> () -> {
			if (client == clients) {
				try {
					large.operate(0);
					return Latencies.NONE;
				}
				finally {
					ended.countDown();
				}
			}
			LongStream.Builder nanos = LongStream.builder();
			CommittingLoad.pauseUntil(start + interval.toNanos() * client / clients);
			while (ended.getCount() > 0) {
				long begin = System.nanoTime();
				small.operate(client);
				nanos.add(System.nanoTime() - begin);
				CommittingLoad.pauseUntil(begin + interval.toNanos());
			}
			return new Latencies(nanos.build().toArray());
		});
		return new Measurement(System.nanoTime() - start, Latencies.join(times));
	}

	/**
	 * Create the tables of a transaction, and return its statements.
	 */
	private Work prepare(Transaction transaction) throws SQLException {
		for (Locking locking : List.of(Locking.ONE_LOCK, Locking.POSTGRESQL)) {
			try (Connection connection = Servers.connect(url(locking))) {
				transaction.createTables(connection);
			}
		}
		return (connection) -> transaction.execute(connection, this.ids.incrementAndGet());
	}

	private CommittingLoad load(Locking locking, Work work, int clients) throws SQLException {
		return load(locking, Route.DIRECT, work, clients, Duration.ZERO);
	}

	private CommittingLoad load(Locking locking, Route route, Work work, int clients, Duration pause)
			throws SQLException {
		List<Connection> connections = new ArrayList<>();
		for (int client = 0; client < clients; client++) {
			Connection connection = Servers
				.connect(locking.url(this.dqlite, this.postgresql, route, client % PROCESSES));
			connection.setAutoCommit(false);
			connections.add(connection);
		}
		return new CommittingLoad(work, pause, connections);
	}

	private String url(Locking locking) {
		return locking.url(this.dqlite, this.postgresql, Route.DIRECT, 0);
	}

	/**
	 * The result of a contender.
	 *
	 * @param speeds the commits a second in each round
	 * @param latencies the times of all transactions, also of those that failed
	 */
	private record Score(double[] speeds, int failures, Latencies latencies) {

		double perSecond() {
			return Results.Ratio.of(this.speeds).median();
		}

		String dividedBy(Score other) {
			Results.Ratio ratio = Results.Ratio.of(IntStream.range(0, this.speeds.length)
				.mapToDouble((i) -> this.speeds[i] / other.speeds[i])
				.toArray());
			return String.format(Locale.ROOT, (this.speeds.length > 1) ? "%.2f (%.2f … %.2f)" : "%.2f", ratio.median(),
					ratio.min(), ratio.max());
		}

		@Override
		public String toString() {
			return String.format(Locale.ROOT, "%,.1f /s, %d failed, %,.0f ms", perSecond(), this.failures,
					this.latencies.millis(99));
		}

	}

}
