package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.testing.Sql;

/**
 * Measures each kind of definition on a {@link LargeTable}, on three nodes and on
 * PostgreSQL with two standbys, while another client writes to another table.
 *
 * @param megabytes the size of the table
 * @param postgresql the script that starts PostgreSQL
 */
record DefinitionCosts(int megabytes, String postgresql) {

	private static final String OTHER_TABLES = """
			CREATE TYPE grade AS ENUM ('a', 'b');
			CREATE TABLE shelf (id INTEGER PRIMARY KEY);
			INSERT INTO shelf VALUES (1000), (2000);
			CREATE TABLE visit (n INTEGER)""";

	/**
	 * In the order in which they run.
	 */
	private static final List<List<String>> KINDS = List.of(
			List.of("a longer `VARCHAR`", "ALTER TABLE item ALTER code TYPE VARCHAR(64)"),
			List.of("a default", "ALTER TABLE item ALTER stock SET DEFAULT 1"),
			List.of("`INTEGER` to `BIGINT`", "ALTER TABLE item ALTER stock TYPE BIGINT"),
			List.of("a foreign key", "ALTER TABLE item ADD FOREIGN KEY (stock) REFERENCES shelf"),
			List.of("renaming its column", "ALTER TABLE item RENAME stock TO shelf"),
			List.of("dropping it", "ALTER TABLE item DROP CONSTRAINT item_stock_fkey"),
			List.of("a check", "ALTER TABLE item ADD CHECK (shelf > 0)"),
			List.of("a column with a default", "ALTER TABLE item ADD grade grade DEFAULT 'a'"),
			List.of("another default for it", "ALTER TABLE item ALTER grade SET DEFAULT 'b'"),
			List.of("a third one", "ALTER TABLE item ALTER grade SET DEFAULT 'a'"),
			List.of("a label of its enum", "ALTER TYPE grade ADD VALUE 'c'"),
			List.of("dropping the column", "ALTER TABLE item DROP grade"),
			List.of("an index", "CREATE INDEX item_code ON item (code)"),
			List.of("a rebuild", "ALTER TABLE item ALTER shelf TYPE INTEGER USING shelf * 2"));

	private static final long WRITE_INTERVAL = TimeUnit.MILLISECONDS.toNanos(50);

	void print(PrintStream out) throws IOException, SQLException {
		List<Cost> theirs = onPostgreSql();
		List<Cost> ours = onDqlite();
		out.printf("%n| %d MB | s | PostgreSQL | MB written | PostgreSQL | longest wait, s | PostgreSQL |%n",
				this.megabytes);
		out.println("|---|---:|---:|---:|---:|---:|---:|");
		for (int i = 0; i < KINDS.size(); i++) {
			Cost own = ours.get(i);
			Cost other = theirs.get(i);
			out.printf(Locale.ROOT, "| %s | %.2f | %.2f | %,d | %,d | %.2f | %.2f |%n", KINDS.get(i).get(0),
					own.seconds(), other.seconds(), own.bytes() >> 20, other.bytes() >> 20, own.longestWait(),
					other.longestWait());
		}
	}

	private List<Cost> onPostgreSql() throws IOException, SQLException {
		try (LargePostgreSql server = new LargePostgreSql(options());
				Connection connection = server.connect();
				Connection writer = server.connect()) {
			new LargeTable(this.megabytes).fill(connection, Peer.POSTGRESQL);
			Sql.execute(connection, "VACUUM ANALYZE item");
			return measure(connection, writer, new ProcessCounters(server.pids()),
					() -> Sql.execute(connection, "CHECKPOINT"));
		}
	}

	private List<Cost> onDqlite() throws IOException, SQLException {
		// a name of its own gives the writer the place of another instance
		try (LargeCluster cluster = new LargeCluster(options());
				Connection connection = cluster.connect("");
				Connection writer = cluster.connect("writer", "1h", "")) {
			new LargeTable(this.megabytes).fill(connection, Peer.JDBC);
			return measure(connection, writer, new ProcessCounters(cluster.pids()), cluster::takeNodeMemory);
		}
	}

	private LargeOptions options() {
		return new LargeOptions(this.megabytes, List.of(), 3, true, "", this.postgresql, Map.of());
	}

	/**
	 * Run the statements.
	 * @param settle waits for the writes that a statement has left for later
	 */
	private List<Cost> measure(Connection connection, Connection writer, ProcessCounters counters, Step settle)
			throws IOException, SQLException {
		Sql.execute(connection, OTHER_TABLES);
		Sql.execute(writer, "INSERT INTO visit VALUES (0)");
		settle.run();
		List<Cost> costs = new ArrayList<>();
		for (List<String> kind : KINDS) {
			long written = written(counters);
			AtomicBoolean done = new AtomicBoolean();
			CompletableFuture<Long> longest = CompletableFuture.supplyAsync(() -> longestWrite(writer, done),
					(task) -> new Thread(task).start());
			long start = System.nanoTime();
			try {
				Sql.execute(connection, kind.get(1));
			}
			finally {
				done.set(true);
			}
			double seconds = (System.nanoTime() - start) / 1e9;
			double wait = longest.join() / 1e9;
			settle.run();
			costs.add(new Cost(seconds, written(counters) - written, wait));
		}
		LargeTable.require(connection, "shelf = 2000", new LargeTable(this.megabytes).rows());
		return costs;
	}

	private static long written(ProcessCounters counters) throws IOException {
		return Objects.requireNonNull(counters.bytesToDisk().get("all"));
	}

	private static long longestWrite(Connection writer, AtomicBoolean done) {
		long longest = 0;
		do {
			long start = System.nanoTime();
			try {
				Sql.execute(writer, "INSERT INTO visit VALUES (1)");
			}
			catch (SQLException ex) {
				throw new IllegalStateException("The other writer has failed", ex);
			}
			longest = Math.max(longest, System.nanoTime() - start);
			LockSupport.parkNanos(WRITE_INTERVAL);
		}
		while (!done.get());
		return longest;
	}

	private interface Step {

		void run() throws IOException, SQLException;

	}

	/**
	 * What a statement has cost.
	 *
	 * @param seconds its time
	 * @param bytes what all servers have written to the disk
	 * @param longestWait the seconds of the slowest write to the other table
	 */
	private record Cost(double seconds, long bytes, double longestWait) {
	}

}
