package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Measures what {@code rowLocks} gains and costs: three nodes in the recommended
 * {@link Setup} take turns with and without it, and with PostgreSQL.
 */
public final class RowLockCheck {

	private static final int PROCESSES = 3;

	private static final int CLIENTS = 16;

	private static final int ROUNDS = 9;

	private static final Duration SLICE = Duration.ofMillis(250);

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
	 * @param args the script that starts PostgreSQL
	 * @throws IOException if a server does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		ChildProcess.stopAllAtExit();
		Setup setup = new Setup(false, true);
		try (Servers dqlite = new Servers(Peer.JDBC, setup, Duration.ZERO, args[0], Map.of());
				Servers postgresql = new Servers(Peer.POSTGRESQL, setup, Duration.ZERO, args[0], Map.of())) {
			new RowLockCheck(dqlite, postgresql).run();
			dqlite.checkSetup();
			postgresql.checkSetup();
		}
	}

	private void run() throws SQLException, InterruptedException {
		this.out.print(Report.line("work", "clients", "one lock /s", "row locks /s", "PostgreSQL /s",
				"row locks ÷ one lock", "row locks ÷ PostgreSQL"));
		compare("warm-up", Transaction.TPC_B, CLIENTS, Duration.ZERO, ROUNDS);
		compare("save", Transaction.SAVE, 1, Duration.ZERO, ROUNDS);
		compare("save", Transaction.SAVE, CLIENTS, Duration.ZERO, ROUNDS);
		compare("save with an identity column", Transaction.SAVE_WITH_IDENTITY, CLIENTS, Duration.ZERO, ROUNDS);
		compare("TPC-B-like", Transaction.TPC_B, CLIENTS, Duration.ZERO, ROUNDS);
		compare("save, pause 20 ms, commit", Transaction.SAVE, CLIENTS, Duration.ofMillis(20), 3);
		compare("save, pause 200 ms, commit", Transaction.SAVE, CLIENTS, Duration.ofMillis(200), 1);
		this.out.printf("%n%s", Report.line("saves in one transaction", "alone s", "beside a writer s",
				"that writer /s", "its longest wait ms"));
		for (int saves = 20_000; saves <= 80_000; saves *= 2) {
			double alone = importRows(saves, false).get(0).nanos() / 1e9;
			List<Measurement> both = importRows(saves, true);
			this.out.printf(Locale.ROOT, "| %,d | %.1f | %.1f | %.0f | %.0f |%n", saves, alone,
					both.get(0).nanos() / 1e9, both.get(1).perSecond(), both.get(1).latencies().millis(100));
		}
	}

	private void compare(String title, Transaction transaction, int clients, Duration pause, int rounds)
			throws SQLException, InterruptedException {
		createTables(transaction);
		try (Load whole = new Clients(transaction, pause, connect(this.dqlite, "", clients));
				Load rows = new Clients(transaction, pause, connect(this.dqlite, "&rowLocks=true", clients));
				Load theirs = new Clients(transaction, pause, connect(this.postgresql, "", clients))) {
			List<Load> loads = List.of(whole, rows, theirs);
			Duration slice = SLICE.plus(pause.multipliedBy(10));
			double[][] speeds = new double[loads.size()][rounds];
			for (int round = 0; round < rounds; round++) {
				for (int turn : new int[] { 0, 1, 2, 2, 1, 0 }) {
					speeds[turn][round] += loads.get(turn).slice(clients, slice).perSecond() / 2;
				}
			}
			this.out.printf(Locale.ROOT, "| %s | %d | %,.1f | %,.1f | %,.1f | %s | %s |%n", title, clients,
					Results.Ratio.of(speeds[0]).median(), Results.Ratio.of(speeds[1]).median(),
					Results.Ratio.of(speeds[2]).median(), ratio(speeds[1], speeds[0]), ratio(speeds[1], speeds[2]));
		}
		catch (IOException ex) {
			throw new IllegalStateException(ex);
		}
	}

	private static String ratio(double[] dividends, double[] divisors) {
		double[] ratios = new double[dividends.length];
		for (int i = 0; i < ratios.length; i++) {
			ratios[i] = dividends[i] / divisors[i];
		}
		Results.Ratio ratio = Results.Ratio.of(ratios);
		return String.format(Locale.ROOT, "%.2f (%.2f … %.2f)", ratio.median(), ratio.min(), ratio.max());
	}

	/**
	 * Return the measurement of one large transaction, and that of the other writer.
	 */
	private List<Measurement> importRows(int saves, boolean hasWriter) throws SQLException, InterruptedException {
		createTables(Transaction.SAVE);
		AtomicBoolean isImporting = new AtomicBoolean(true);
		try (Clients clients = new Clients(Transaction.SAVE, Duration.ZERO,
				connect(this.dqlite, "&rowLocks=true", 2))) {
			return Writers.inThreads(hasWriter ? 2 : 1, (client) -> () -> {
				long start = System.nanoTime();
				if (client == 0) {
					try {
						clients.commit(0, saves);
					}
					finally {
						isImporting.set(false);
					}
					return new Measurement(saves, System.nanoTime() - start, 0);
				}
				List<Long> waits = new ArrayList<>();
				while (isImporting.get()) {
					long begin = System.nanoTime();
					clients.operate(1);
					waits.add(System.nanoTime() - begin);
				}
				return new Measurement(System.nanoTime() - start,
						new Latencies(waits.stream().mapToLong(Long::longValue).toArray()));
			});
		}
	}

	private void createTables(Transaction transaction) throws SQLException {
		for (Servers servers : List.of(this.dqlite, this.postgresql)) {
			try (Connection connection = Servers.connect(servers.url(Route.DIRECT, 0))) {
				transaction.createTables(connection);
			}
		}
	}

	private static List<Connection> connect(Servers servers, String keys, int clients) throws SQLException {
		List<Connection> connections = new ArrayList<>();
		for (int client = 0; client < clients; client++) {
			Connection connection = Servers.connect(servers.url(Route.DIRECT, client % PROCESSES) + keys);
			connection.setAutoCommit(false);
			connections.add(connection);
		}
		return connections;
	}

	/**
	 * Clients that pause before their commits.
	 */
	private final class Clients implements Load {

		private final Transaction transaction;

		private final Duration pause;

		private final List<Connection> connections;

		Clients(Transaction transaction, Duration pause, List<Connection> connections) {
			this.transaction = transaction;
			this.pause = pause;
			this.connections = connections;
		}

		@Override
		public void operate(int client) throws SQLException {
			commit(client, 1);
		}

		void commit(int client, int times) throws SQLException {
			Connection connection = this.connections.get(client);
			for (int i = 0; i < times; i++) {
				this.transaction.execute(connection, RowLockCheck.this.ids.incrementAndGet());
			}
			LockSupport.parkNanos(this.pause.toNanos());
			connection.commit();
		}

		/**
		 * The loads share their tables. Each statement has checked its count.
		 */
		@Override
		public void verify() {
		}

		@Override
		public void close() throws SQLException {
			for (Connection connection : this.connections) {
				connection.close();
			}
		}

	}

}
