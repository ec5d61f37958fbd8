package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.FileStore;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures the time and the memory of operations on a whole database that is larger than
 * the memory of its nodes. PostgreSQL runs first and is then deleted, and each operation
 * that loads a database gets new nodes, so that the disk holds one cluster at a time.
 */
public final class LargeDatabaseCheck {

	private static final long READ_INTERVAL = TimeUnit.MILLISECONDS.toNanos(20);

	private final LargeOptions options;

	private final LargeTable table;

	private final Path directory;

	private final PrintStream out;

	private final FileStore disk;

	private final long freeAtStart;

	private final Map<LargeOperation, Double> postgresqlSeconds = new EnumMap<>(LargeOperation.class);

	private final List<String> failures = new ArrayList<>();

	private LargeDatabaseCheck(LargeOptions options, Path directory, PrintStream out) throws IOException {
		this.options = options;
		this.table = new LargeTable(options.megabytes());
		this.directory = directory;
		this.out = out;
		this.disk = Files.getFileStore(directory);
		this.freeAtStart = this.disk.getUsableSpace();
	}

	/**
	 * Run the check, and exit with 1 if an operation has failed.
	 * @param args the options
	 * @throws Exception if the disk is too small, or a server does not start or can't be
	 * filled
	 */
	public static void main(String[] args) throws Exception {
		LargeOptions options = Arguments.parseOrExit(LargeOptions.USAGE, List.of(args), LargeOptions::of);
		ChildProcess.stopAllAtExit();
		System.exit(run(options, System.out).isEmpty() ? 0 : 1);
	}

	/**
	 * Print the table, and return the failures.
	 */
	static List<String> run(LargeOptions options, PrintStream out) throws Exception {
		try (TemporaryDirectory place = TemporaryDirectory.create("large")) {
			LargeDatabaseCheck check = new LargeDatabaseCheck(options, place.path(), out);
			check.requireDiskSpace();
			check.measurePostgreSql();
			check.measureDqlite();
			check.failures.forEach(out::println);
			return check.failures;
		}
	}

	private void requireDiskSpace() throws IOException {
		if (this.options.diskSpace() > this.freeAtStart) {
			throw new IOException(String.format(Locale.ROOT,
					"This run needs about %,d MB of disk space, but %s has %,d MB."
							+ " Choose fewer megabytes or operations, --nodes 1, or --archive false.",
					this.options.diskSpace() >> 20, this.directory.getParent(), this.freeAtStart >> 20));
		}
	}

	private void measurePostgreSql() throws IOException {
		List<LargeOperation> shared = this.options.operations()
			.stream()
			.filter((operation) -> operation.sharedSql() != null)
			.toList();
		if (this.options.postgresql().isEmpty() || shared.isEmpty()) {
			return;
		}
		try (LargePostgreSql server = new LargePostgreSql(this.options); Connection connection = server.connect()) {
			this.table.fill(connection, Peer.POSTGRESQL);
			for (LargeOperation operation : shared) {
				// or the statement would pay for the work of the one before it
				Sql.execute(connection, "VACUUM ANALYZE item", "CHECKPOINT");
				long start = System.nanoTime();
				Sql.execute(connection, Objects.requireNonNull(operation.sharedSql()));
				this.postgresqlSeconds.put(operation, (System.nanoTime() - start) / 1e9);
			}
		}
		catch (SQLException ex) {
			this.failures.add("PostgreSQL failed: " + ex.getMessage());
		}
	}

	private void measureDqlite() throws Exception {
		this.out.printf("%d MB in %,d rows on %d nodes, %s an archive%n%n", this.options.megabytes(), this.table.rows(),
				this.options.nodes(), this.options.archive() ? "with" : "without");
		this.out.println("| operation | time s | PostgreSQL s | dqlite ÷ PostgreSQL | peak memory of each node, MB"
				+ " | of the tool, MB | peak disk space, MB | slowest read s | new term |");
		this.out.println("|---|---:|---:|---:|---:|---:|---:|---:|---|");
		List<LargeOperation> operations = this.options.operations();
		if (!operations.equals(List.of(LargeOperation.IMPORT))) {
			try (LargeCluster cluster = new LargeCluster(this.options)) {
				fill(cluster);
				operations.stream()
					.filter((operation) -> !operation.loads())
					.forEach((operation) -> attempt(operation, cluster));
				if (operations.contains(LargeOperation.RESTORE) && !operations.contains(LargeOperation.BACKUP)) {
					attempt(LargeOperation.BACKUP, cluster);
				}
			}
		}
		for (LargeOperation operation : operations) {
			if (operation.loads()) {
				try (LargeCluster cluster = new LargeCluster(this.options)) {
					attempt(operation, cluster);
				}
			}
		}
	}

	private void fill(LargeCluster cluster) throws IOException, SQLException {
		try (Connection connection = cluster.connect("")) {
			long term = cluster.term();
			long start = System.nanoTime();
			this.table.fill(connection, Peer.JDBC);
			double seconds = (System.nanoTime() - start) / 1e9;
			long bytes = Sql.number(connection, "PRAGMA page_count") * Sql.number(connection, "PRAGMA page_size");
			this.out.printf(Locale.ROOT, "| fill to %,d MB | %.1f | | | %s | | %,d | | %s |%n", bytes >> 20, seconds,
					cluster.takeNodeMemory(), (this.freeAtStart - this.disk.getUsableSpace()) >> 20,
					(cluster.term() != term) ? "yes" : "no");
		}
	}

	private void attempt(LargeOperation operation, LargeCluster cluster) {
		try {
			run(operation, cluster);
		}
		catch (IOException | SQLException | RuntimeException ex) {
			this.failures.add("The preparation or the check of " + operation.label() + " failed: " + ex);
			this.out.println("| " + operation.label() + " | failed: " + ex + " |");
		}
	}

	private void run(LargeOperation operation, LargeCluster cluster) throws IOException, SQLException {
		Path backup = this.directory.resolve("backup.db");
		Path script = this.directory.resolve("script.sql");
		try (Connection connection = cluster.connect((operation == LargeOperation.MERGE) ? "&versions=true" : "")) {
			Work work = switch (operation) {
				case RESTART -> cluster::restartLeader;
				case BACKUP -> () -> cluster.tool("backup", backup.toString());
				case CHECK -> () -> cluster.tool("check");
				case EXPORT -> () -> cluster.tool("export", script.toString());
				case INDEX, UPDATE, ALTER ->
					() -> Sql.execute(connection, Objects.requireNonNull(operation.sharedSql()));
				case VACUUM -> () -> Sql.execute(connection, "VACUUM");
				case MERGE -> {
					changeBranch(connection, cluster);
					yield () -> Sql.execute(connection, "CALL dolt_merge('tenth')");
				}
				case RESTORE -> () -> cluster.tool("restore", backup.toString());
				case IMPORT -> {
					this.table.dump(script);
					yield () -> cluster.tool("import", script.toString());
				}
			};
			if (measure(operation, cluster, work)) {
				switch (operation) {
					case UPDATE -> LargeTable.require(connection, "stock = 1001", this.table.rows());
					case MERGE -> LargeTable.require(connection, "stock = 0", this.table.rows() / 10);
					case RESTART, ALTER, VACUUM, RESTORE, IMPORT ->
						LargeTable.require(connection, "id > 0", this.table.rows());
					default -> {
						// the rows are not written
					}
				}
			}
		}
		finally {
			Files.deleteIfExists(script);
			if (operation.loads() || !this.options.operations().contains(LargeOperation.RESTORE)) {
				Files.deleteIfExists(backup);
			}
		}
	}

	/**
	 * The main branch changes too, or the merge would only be a fast-forward.
	 */
	private static void changeBranch(Connection main, LargeCluster cluster) throws SQLException {
		Sql.execute(main, "CALL dolt_commit('-Am', 'all')", "CALL dolt_branch('tenth')",
				"UPDATE item SET stock = 1 WHERE id = 1", "CALL dolt_commit('-Am', 'one row')");
		try (Connection branch = cluster.connect("&versions=true&branch=tenth")) {
			Sql.execute(branch, "UPDATE item SET stock = 0 WHERE id % 10 = 0", "CALL dolt_commit('-Am', 'a tenth')");
		}
	}

	/**
	 * Run the work beside a reader, print its row, and return whether it has succeeded.
	 */
	private boolean measure(LargeOperation operation, LargeCluster cluster, Work work)
			throws IOException, SQLException {
		try (Connection reader = cluster.connect("")) {
			read(reader, operation);
			cluster.takeNodeMemory();
			long term = cluster.term();
			long[] nanos = { System.nanoTime() };
			FutureTask<Boolean> task = new FutureTask<>(() -> {
				try {
					work.run();
					return true;
				}
				finally {
					nanos[0] = System.nanoTime() - nanos[0];
				}
			});
			new Thread(task, operation.label()).start();
			Observations seen = observe(task, reader, operation);
			boolean succeeded = succeeded(task, operation);
			double seconds = nanos[0] / 1e9;
			Double theirs = this.postgresqlSeconds.get(operation);
			this.out.printf(Locale.ROOT, "| %s | %s%.1f | %s | %s | %s | %s | %,d | %.2f%s | %s |%n", operation.label(),
					succeeded ? "" : "failed after ", seconds, (theirs != null) ? decimal(theirs) : "",
					(theirs != null && succeeded) ? decimal(seconds / theirs) : "", cluster.takeNodeMemory(),
					cluster.takeToolMemory(), seen.diskSpace() >> 20, seen.slowestRead() / 1e9,
					(seen.failedReads() > 0) ? ", " + seen.failedReads() + " failed" : "",
					(cluster.term() != term) ? "yes" : "no");
			return succeeded;
		}
	}

	private Observations observe(FutureTask<?> task, Connection reader, LargeOperation operation) throws IOException {
		long slowest = 0;
		long diskSpace = 0;
		int failed = 0;
		do {
			long start = System.nanoTime();
			try {
				read(reader, operation);
			}
			catch (SQLException ex) {
				if (failed++ == 0) {
					this.failures.add("A read beside " + operation.label() + " failed: " + ex.getMessage());
				}
			}
			slowest = Math.max(slowest, System.nanoTime() - start);
			diskSpace = Math.max(diskSpace, this.freeAtStart - this.disk.getUsableSpace());
			LockSupport.parkNanos(READ_INTERVAL);
		}
		while (!task.isDone());
		return new Observations(slowest, failed, diskSpace);
	}

	private void read(Connection reader, LargeOperation operation) throws SQLException {
		String sql = operation.loads() ? "SELECT count(*) FROM sqlite_schema WHERE rootpage = ?"
				: "SELECT stock FROM item WHERE id = ?";
		try (PreparedStatement query = reader.prepareStatement(sql)) {
			query.setLong(1, 1 + ThreadLocalRandom.current().nextLong(this.table.rows()));
			if (!query.executeQuery().next()) {
				throw new SQLException("A row is missing for " + sql);
			}
		}
	}

	private boolean succeeded(FutureTask<Boolean> task, LargeOperation operation) {
		try {
			return task.get();
		}
		catch (ExecutionException | InterruptedException ex) {
			this.failures.add(operation.label() + " failed: " + ex.getCause());
			return false;
		}
	}

	private static String decimal(double value) {
		return String.format(Locale.ROOT, "%.2f", value);
	}

	private interface Work {

		void run() throws IOException, SQLException, InterruptedException;

	}

	/**
	 * What was seen beside an operation.
	 *
	 * @param slowestRead the time in nanoseconds
	 * @param failedReads their number
	 * @param diskSpace the most bytes by which the free space was below that at the start
	 */
	private record Observations(long slowestRead, int failedReads, long diskSpace) {
	}

}
