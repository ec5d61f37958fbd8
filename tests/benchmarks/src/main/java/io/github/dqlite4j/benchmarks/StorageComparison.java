package io.github.dqlite4j.benchmarks;

import java.io.File;
import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.FutureTask;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.locks.LockSupport;
import java.util.stream.DoubleStream;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.FreePort;
import io.github.dqlite4j.testing.NodeProcess;
import io.github.dqlite4j.testing.NodeProcess.Program;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Compares three nodes that have the budget of an application in 512 MB with three of the
 * previous release, which get the memory for all data. The clusters take turns. They have
 * no secret, because TLS would hide a part of the difference. Above 1 GB, the previous
 * release is left out.
 */
public final class StorageComparison {

	private static final int ROUNDS = Integer.getInteger("storage.rounds", 3);

	private static final long SECOND = 1_000_000_000L;

	private static final int ROWS_PER_MEGABYTE = 2560;

	private static final int ROWS_IN_USE = 5 * ROWS_PER_MEGABYTE;

	private static final int BUDGET = 128;

	/**
	 * A command that runs its arguments in 512 MB. Without it, the system's cache has no
	 * limit.
	 */
	static final String CONTAINER = System.getenv().getOrDefault("STORAGE_CONTAINER", "");

	private static final String READ = "SELECT v FROM t WHERE id = ?";

	private static final String UPDATE = "UPDATE t SET n = n + 1 WHERE id = ?";

	private static final String SCAN = "SELECT sum(n) FROM (SELECT n FROM t WHERE id >= ? LIMIT " + ROWS_IN_USE + ")";

	private static final PrintStream OUT = System.out;

	private final List<NodeProcess> nodes = new ArrayList<>();

	private final List<Connection> clients = new ArrayList<>();

	private StorageComparison() {
	}

	/**
	 * Run the comparison.
	 * @param args the directory with the jars of the previous release, and the megabytes
	 * of data
	 * @throws Exception if a node does not start or ends, or a statement failed
	 */
	public static void main(String[] args) throws Exception {
		for (String size : Arrays.copyOfRange(args, 1, args.length)) {
			if (!size.matches("[1-9]\\d{1,4}")) {
				throw Arguments.invalid("The size", size, "the megabytes of data, from 10");
			}
			try (TemporaryDirectory place = TemporaryDirectory.create("storage")) {
				compare(place.path(), args[0], Integer.parseInt(size));
			}
		}
	}

	private static void compare(Path place, String previous, int megabytes) throws Exception {
		List<StorageComparison> clusters = Stream.generate(StorageComparison::new)
			.limit((megabytes <= 1024) ? 2 : 1)
			.toList();
		try {
			String classPath = Program.NODE.classPath();
			clusters.get(0).start(place.resolve("now"), classPath, BUDGET, megabytes);
			if (clusters.size() > 1) {
				clusters.get(1)
					.start(place.resolve("before"), previous + "/*:" + classPath, Math.max(BUDGET, 4 * megabytes),
							megabytes);
			}
			OUT.printf("%n| %d MB | per second | KB on disk for each | KB before | now / before |%n", megabytes);
			int rows = megabytes * ROWS_PER_MEGABYTE;
			for (Job job : List.of(new Job("read in use", READ, ROWS_IN_USE, 1),
					new Job("update in use", UPDATE, ROWS_IN_USE, 1), new Job("update in use", UPDATE, ROWS_IN_USE, 16),
					new Job("read anywhere", READ, rows, 1), new Job("scan of 5 MB", SCAN, rows - ROWS_IN_USE, 1),
					new Job("update anywhere", UPDATE, rows, 1), new Job("update anywhere", UPDATE, rows, 16),
					new Job("cold read", READ, rows, 1), new Job("cold scan", SCAN, rows - ROWS_IN_USE, 1),
					new Job("cold update", UPDATE, rows, 1))) {
				if (job.name().matches(System.getProperty("storage.jobs", ".*"))) {
					measure(clusters, job, job.seconds((clusters.size() > 1) ? megabytes : 0));
				}
			}
			for (StorageComparison cluster : clusters) {
				cluster.reportMemoryAndStart();
			}
		}
		finally {
			clusters.forEach((cluster) -> cluster.nodes.forEach(NodeProcess::close));
		}
	}

	private void start(Path place, String classPath, int budget, int megabytes) throws Exception {
		String addresses = String.join(",", FreePort.address(), FreePort.address(), FreePort.address());
		String wrapper = "env _JAVA_OPTIONS=-Xmx128m " + ((budget == BUDGET) ? CONTAINER : "");
		Program program = new Program(List.of(wrapper.split(" +")), classPath, Program.NODE.main(), budget + 384);
		for (String address : addresses.split(",")) {
			this.nodes.add(NodeProcess.launch(program, place.resolve("node" + this.nodes.size()),
					List.of("--address", address, "--join", addresses, "--memory", budget + "MB", "--latency", "200")));
		}
		this.nodes.forEach(NodeProcess::awaitReady);
		while (this.clients.size() < 16) {
			this.clients.add(DriverManager.getConnection("jdbc:dqlite://" + addresses + "/app"));
		}
		Sql.execute(this.clients.get(0), "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, n INTEGER, v BLOB)");
		for (int i = 0; i < megabytes; i++) {
			Sql.execute(this.clients.get(0), "WITH RECURSIVE r (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM r LIMIT "
					+ ROWS_PER_MEGABYTE + ") INSERT INTO t (n, v) SELECT 1000, randomblob(390) FROM r");
		}
	}

	private static void measure(List<StorageComparison> clusters, Job job, int seconds) throws Exception {
		double[][] rates = new double[clusters.size()][ROUNDS];
		double[] kilobytes = new double[clusters.size()];
		// the first warm-up of one cluster may still wait for the disk while the other
		// writes
		for (int i = 0; i < 2 * clusters.size(); i++) {
			clusters.get(i % clusters.size()).run(job, 1);
		}
		for (int round = 0; round < ROUNDS; round++) {
			for (int i = 0; i < clusters.size(); i++) {
				long before = kilobytesWritten();
				rates[i][round] = clusters.get(i).run(job, seconds);
				kilobytes[i] += kilobytesWritten() - before;
			}
		}
		double[] sums = Stream.of(rates).mapToDouble((turns) -> DoubleStream.of(turns).sum()).toArray();
		int peer = clusters.size() - 1;
		double[] ratios = IntStream.range(0, ROUNDS)
			.mapToDouble((i) -> rates[0][i] / rates[peer][i])
			.sorted()
			.toArray();
		OUT.printf(Locale.ROOT, "| %s, %d | %.0f | %.0f |", job.name(), job.clients(), sums[0] / ROUNDS / seconds,
				kilobytes[0] / sums[0] / 3);
		OUT.printf(Locale.ROOT, (peer > 0) ? " %.0f | %.2f (%.2f to %.2f) |%n" : " | |%n",
				kilobytes[peer] / sums[peer] / 3, sums[0] / sums[peer], ratios[0], ratios[ROUNDS - 1]);
	}

	/**
	 * Return the number of operations in a turn, when the disk is quiet again. A cold job
	 * has the system's cache emptied ten times a second.
	 */
	private long run(Job job, int seconds) throws Exception {
		if (job.isCold()) {
			evict();
		}
		long end = System.nanoTime() + seconds * SECOND;
		List<FutureTask<Long>> tasks = this.clients.stream()
			.limit(job.clients())
			.map((client) -> new FutureTask<>(() -> repeat(client, job, end)))
			.toList();
		tasks.forEach((task) -> new Thread(task).start());
		while (job.isCold() && System.nanoTime() < end) {
			LockSupport.parkNanos(SECOND / 10);
			evict();
		}
		long count = 0;
		for (FutureTask<Long> task : tasks) {
			count += task.get();
		}
		Awaiting.until("the snapshots are written",
				() -> this.nodes.stream()
					.flatMap((node) -> Stream.of(Objects.requireNonNull(node.directory().toFile().listFiles())))
					.allMatch((file) -> new File(file.getPath().replace(".meta", "")).exists()));
		return count;
	}

	private static long repeat(Connection client, Job job, long end) throws SQLException {
		long count = 0;
		try (PreparedStatement statement = client.prepareStatement(job.sql())) {
			for (; System.nanoTime() < end; count++) {
				statement.setInt(1, 1 + ThreadLocalRandom.current().nextInt(job.rows()));
				if (statement.execute() ? !statement.getResultSet().next() : statement.getUpdateCount() != 1) {
					throw new SQLException("A row is missing for " + job.sql());
				}
			}
		}
		return count;
	}

	/**
	 * The previous release has no such file, and gets the same load of processes.
	 */
	private void evict() throws IOException, InterruptedException {
		for (NodeProcess node : this.nodes) {
			new ProcessBuilder("dd", "if=" + node.directory().resolve("pages"), "iflag=nocache", "count=0")
				.redirectError(ProcessBuilder.Redirect.DISCARD)
				.start()
				.waitFor();
		}
	}

	/**
	 * What has reached the devices. The count of a process has all of a large page of the
	 * system's cache for each block that it changes.
	 */
	private static long kilobytesWritten() throws IOException {
		return Long.parseLong(Files.readString(Path.of("/proc/vmstat")).replaceFirst("(?s).*pgpgout (\\d+).*", "$1"));
	}

	private void reportMemoryAndStart() throws Exception {
		long peak = this.nodes.stream().mapToLong((node) -> node.memoryLimit().peak()).max().orElseThrow();
		this.nodes.get(2).kill();
		evict();
		long began = System.nanoTime();
		this.nodes.get(2).restart();
		OUT.printf(Locale.ROOT, "Peak memory of a node: %d MB. Start after a kill: %.1f s%n", peak >> 20,
				(System.nanoTime() - began) / 1e9);
	}

	private record Job(String name, String sql, int rows, int clients) {

		/**
		 * A short turn would leave the snapshots of the previous release to its pauses.
		 * With 1 GB, one takes about ten seconds.
		 * @param megabytes the data of that release
		 */
		int seconds(int megabytes) {
			return !this.sql.equals(UPDATE) ? 2 : (this.rows == ROWS_IN_USE) ? Math.max(8, megabytes / 32) : 8;
		}

		boolean isCold() {
			return this.name.startsWith("cold");
		}

	}

}
