package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.atomic.AtomicInteger;

import io.github.dqlite4j.benchmarks.CommittingLoad.Work;
import io.github.dqlite4j.testing.Sql;

/**
 * Measures how long one long transaction holds up short writers of another table, on
 * three nodes and on PostgreSQL with two standbys.
 */
public final class LongWorkCheck {

	private static final String USAGE = """
			Options:
			  --megabytes LIST  the sizes of the table that the long work uses (100,1024)
			""";

	private static final int ROWS_PER_MEGABYTE = 4500;

	private static final int BATCH = 5000;

	private static final int WRITERS = 4;

	private static final Duration BETWEEN_WRITES = Duration.ofMillis(50);

	/**
	 * Longer than the default busy timeout.
	 */
	private static final Duration PAUSE = Duration.ofSeconds(6);

	private static final String FIRST_WRITE = "UPDATE big SET amount = amount + 1 WHERE id = 1";

	private static final PrintStream OUT = System.out;

	private final AtomicInteger ids = new AtomicInteger();

	private final int rows;

	private LongWorkCheck(double megabytes) {
		this.rows = (int) (megabytes * ROWS_PER_MEGABYTE);
	}

	/**
	 * Run the check.
	 * @param args the script that starts PostgreSQL, and options
	 * @throws IOException if a server does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		List<Double> sizes = Arguments.parseOrExit(USAGE, List.of(args).subList(1, args.length),
				(arguments) -> arguments.numbers("--megabytes", "100,1024"));
		ChildProcess.stopAllAtExit();
		for (double size : sizes) {
			try (Servers dqlite = new Servers(Peer.JDBC, Setup.PRODUCTION, Duration.ZERO, args[0], Map.of());
					Servers postgresql = new Servers(Peer.POSTGRESQL, Setup.PRODUCTION, Duration.ZERO, args[0],
							Map.of())) {
				OUT.printf("%n%s", Report.line("%.0f MB".formatted(size), "dqlite s", "longest wait s", "failed",
						"PostgreSQL s", "longest wait s", "failed"));
				new LongWorkCheck(size).print(Locking.ROW_LOCKS.url(dqlite, postgresql, Route.DIRECT, 0),
						Locking.POSTGRESQL.url(dqlite, postgresql, Route.DIRECT, 0));
			}
		}
	}

	private void print(String ours, String theirs) throws SQLException, InterruptedException {
		for (String url : List.of(ours, theirs)) {
			try (Connection connection = Servers.connect(url)) {
				Sql.execute(connection, "CREATE TABLE note (id int PRIMARY KEY)",
						"CREATE TABLE document (id int PRIMARY KEY, edits int, body text)",
						"INSERT INTO document VALUES (1, 0, repeat('text ', 20000))",
						"CREATE TABLE big (id int PRIMARY KEY, amount int, code text, old int, filler text)");
			}
			measure(url, new Kind("warm-up", statements("SELECT 1"), Duration.ofSeconds(3)));
		}
		for (Kind kind : kinds()) {
			OUT.printf("| %s | %s | %s |%n", kind.title(), measure(ours, kind), measure(theirs, kind));
		}
		printVersion(ours + "&versions=true");
	}

	/**
	 * This comes last, because all tables have versions from then on, also that of the
	 * short writers. PostgreSQL has nothing to compare.
	 */
	private void printVersion(String url) throws SQLException, InterruptedException {
		try (Connection connection = Servers.connect(url)) {
			Sql.execute(connection, "CALL dolt_commit('-Am', 'first')", "UPDATE big SET amount = amount + 1");
		}
		Kind kind = new Kind("a version of all rows", (connection) -> {
			connection.setAutoCommit(true);
			try {
				Sql.execute(connection, "CALL dolt_commit('-am', 'all rows')");
			}
			finally {
				connection.setAutoCommit(false);
			}
		});
		OUT.printf("| %s | %s | | | |%n", kind.title(), measure(url, kind));
	}

	private List<Kind> kinds() {
		return List.of(new Kind("an import in batches", this::importRows),
				new Kind("`SERIALIZABLE` reads, and pauses", (connection) -> {
					connection.setTransactionIsolation(Connection.TRANSACTION_SERIALIZABLE);
					statements("SELECT amount FROM big WHERE id = 1").execute(connection);
				}, PAUSE), new Kind("`REPEATABLE_READ` writes, and pauses", (connection) -> {
					connection.setTransactionIsolation(Connection.TRANSACTION_REPEATABLE_READ);
					statements(FIRST_WRITE).execute(connection);
				}, PAUSE), new Kind("`LOCK TABLE`, and a pause", statements("LOCK TABLE big"), PAUSE),
				new Kind("a report after a write", statements(FIRST_WRITE, """
						SELECT count(*), sum(total) FROM (SELECT a.code, sum(a.amount + b.amount) AS total
						FROM big a JOIN big b ON b.id = a.amount + 1 GROUP BY a.code) AS sums""")),
				new Kind("reading all rows after a write", statements(FIRST_WRITE, "SELECT * FROM big")),
				new Kind("600 updates of a row of 100 KB", (connection) -> {
					for (int i = 0; i < 600; i++) {
						Sql.execute(connection, "UPDATE document SET edits = edits + 1 WHERE id = 1");
					}
				}), new Kind("`UPDATE` of all rows", statements("UPDATE big SET amount = amount + 1")),
				new Kind("`CREATE INDEX`", statements("CREATE INDEX big_code ON big (code)")),
				new Kind("a new column with `now()`", statements("ALTER TABLE big ADD made timestamptz DEFAULT now()")),
				new Kind("`DROP COLUMN`", statements("ALTER TABLE big DROP COLUMN old")));
	}

	private static Work statements(String... texts) {
		return (connection) -> {
			try (Statement statement = connection.createStatement()) {
				statement.setFetchSize(BATCH);
				for (String sql : texts) {
					try (ResultSet result = statement.execute(sql) ? statement.getResultSet() : null) {
						while (result != null && result.next()) {
							result.getString(1);
						}
					}
				}
			}
		};
	}

	private void importRows(Connection connection) throws SQLException {
		String filler = "filler ".repeat(25);
		try (PreparedStatement insert = connection.prepareStatement("INSERT INTO big VALUES (?, ?, ?, 0, ?)")) {
			for (int id = 1; id <= this.rows; id++) {
				insert.setInt(1, id);
				insert.setInt(2, (int) Database.key(id, this.rows) - 1);
				insert.setString(3, Integer.toHexString(id * 0x9e3779b9));
				insert.setString(4, filler);
				insert.addBatch();
				if (id % BATCH == 0 || id == this.rows) {
					insert.executeBatch();
				}
			}
		}
	}

	private String measure(String url, Kind kind) throws SQLException, InterruptedException {
		Work write = (connection) -> Sql.execute(connection,
				"INSERT INTO note VALUES (" + this.ids.incrementAndGet() + ")");
		try (CommittingLoad large = new CommittingLoad(kind.work(), kind.pause(), connect(url, 1));
				CommittingLoad small = new CommittingLoad(write, Duration.ZERO, connect(url, WRITERS))) {
			Measurement measurement = RowLockCheck.beside(large, small, WRITERS, BETWEEN_WRITES);
			return String.format(Locale.ROOT, "%.1f | %.2f | %d", measurement.nanos() / 1e9,
					measurement.latencies().millis(100) / 1000, small.failures() + large.failures());
		}
	}

	private static List<Connection> connect(String url, int clients) throws SQLException {
		List<Connection> connections = new ArrayList<>();
		while (connections.size() < clients) {
			connections.add(Servers.connect(url));
			connections.getLast().setAutoCommit(false);
		}
		return connections;
	}

	/**
	 * A long transaction.
	 *
	 * @param pause that before its commit
	 */
	private record Kind(String title, Work work, Duration pause) {

		Kind(String title, Work work) {
			this(title, work, Duration.ZERO);
		}

	}

}
