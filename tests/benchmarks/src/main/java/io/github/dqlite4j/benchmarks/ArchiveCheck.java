package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.PreparedStatement;
import java.sql.SQLException;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.IntStream;
import java.util.stream.Stream;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.node.DqliteNode;
import io.github.dqlite4j.node.NodeKey;
import io.github.dqlite4j.node.archive.ArchiveStore;
import io.github.dqlite4j.node.internal.archive.Archive;
import io.github.dqlite4j.node.internal.archive.History;
import io.github.dqlite4j.node.internal.archive.Moment;
import io.github.dqlite4j.node.internal.archive.Replayed;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sql;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures what an archive costs the writers of three nodes, and the time and memory of a
 * restore.
 */
public final class ArchiveCheck {

	private static final String USAGE = """
			Options:
			  --parts LIST      writers,restore
			  --rounds N        rounds of the writers (5)
			  --seconds S       length of a round (8)
			  --megabytes LIST  sizes of the restores (100,1000)
			""";

	private static final int WRITERS = 16;

	private static final long PROBE_NANOS = 200_000_000;

	private final Path directory;

	private final String url;

	private final Archive archive;

	private final PrintStream out = System.out;

	private ArchiveCheck(Path directory) throws IOException {
		this.directory = directory;
		this.url = "file:" + Files.createDirectories(directory.resolve("archive"));
		this.archive = new Archive(ArchiveStore.open(this.url, Map.of()));
	}

	/**
	 * Run the benchmark.
	 * @param args the options
	 */
	public static void main(String[] args) throws Exception {
		Options options = Arguments.parseOrExit(USAGE, List.of(args),
				(given) -> new Options(given.choices("--parts", "writers,restore", List.of("writers", "restore")),
						given.count("--rounds", 5), Duration.ofMillis((long) (1000 * given.positive("--seconds", 8))),
						given.numbers("--megabytes", "100,1000")));
		ChildProcess.stopAllAtExit();
		if (options.parts().contains("writers")) {
			try (TemporaryDirectory place = TemporaryDirectory.create("archive")) {
				new ArchiveCheck(place.path()).compareWriters(options);
			}
		}
		if (options.parts().contains("restore")) {
			PrintStream out = System.out;
			out.println("| database MB | read from | read MB | time s | peak memory MB |");
			out.println("|---:|---|---:|---:|---:|");
			for (double megabytes : options.megabytes()) {
				try (TemporaryDirectory place = TemporaryDirectory.create("archive")) {
					new ArchiveCheck(place.path()).measureRestores((int) megabytes);
				}
			}
		}
	}

	private void compareWriters(Options options) throws Exception {
		List<NodeProcess> all = new ArrayList<>(NodeProcess.startWithSecret(this.directory.resolve("plain"), Map.of()));
		try {
			all.addAll(NodeProcess.startWithSecret(this.directory.resolve("archived"), Map.of("archive", this.url)));
			List<NodeProcess> plain = all.subList(0, 3);
			List<NodeProcess> archived = all.subList(3, 6);
			List<Round> without = new ArrayList<>();
			List<Round> with = new ArrayList<>();
			// the first round warms up
			for (int i = 0; i <= options.rounds(); i++) {
				Duration length = options.round().multipliedBy((i == 0) ? 2 : 1);
				without.add(write(plain, length));
				with.add(write(archived, length));
				NodeProcess.awaitQuiet(all, Duration.ofSeconds(2));
			}
			archived.forEach(NodeProcess::close);
			report(without.subList(1, without.size()), with.subList(1, with.size()),
					with.stream().mapToLong(Round::commits).sum());
		}
		finally {
			all.forEach(NodeProcess::close);
		}
	}

	private void report(List<Round> without, List<Round> with, long commits) throws IOException {
		double[] ratios = IntStream.range(0, with.size())
			.mapToDouble((i) -> with.get(i).rate() / without.get(i).rate())
			.sorted()
			.toArray();
		History history = this.archive.histories().get(0);
		this.out.println("| without /s | with /s | with ÷ without | longest lag s | gaps | bytes a commit |");
		this.out.println("|---:|---:|---:|---:|---:|---:|");
		this.out.printf(Locale.ROOT, "| %,.0f | %,.0f | %.2f (%.2f … %.2f) | %.1f | %d | %,d |%n%n", median(without),
				median(with), ratios[ratios.length / 2], ratios[0], ratios[ratios.length - 1],
				with.stream().mapToLong(Round::lagMillis).max().orElseThrow() / 1e3, history.gaps(),
				history.bytes() / commits);
	}

	private static double median(List<Round> rounds) {
		return rounds.stream().mapToDouble(Round::rate).sorted().toArray()[rounds.size() / 2];
	}

	/**
	 * The archive is listed in the rounds of both clusters, so that both bear that cost.
	 */
	private Round write(List<NodeProcess> nodes, Duration length) throws Exception {
		String database = Database.url(NodeProcess.hosts(nodes)) + Setup.PRODUCTION.urlKeys();
		try (Connection connection = Servers.connect(database)) {
			Sql.execute(connection, "CREATE TABLE IF NOT EXISTS person (id BIGSERIAL PRIMARY KEY, name TEXT UNIQUE)");
		}
		ExecutorService threads = Executors.newFixedThreadPool(WRITERS);
		Instant start = Instant.now();
		Deadline end = Deadline.within(length);
		List<Future<Long>> writers = IntStream.range(0, WRITERS)
			.mapToObj((i) -> threads.submit(() -> insert(database, end)))
			.toList();
		threads.shutdown();
		long lag = 0;
		while (!threads.awaitTermination(PROBE_NANOS, TimeUnit.NANOSECONDS)) {
			Instant reached = this.archive.histories()
				.stream()
				.flatMap((history) -> history.spans().stream())
				.map(History.Span::to)
				.reduce(start, (one, other) -> one.isAfter(other) ? one : other);
			lag = Math.max(lag, Duration.between(reached, Instant.now()).toMillis());
		}
		long commits = 0;
		for (Future<Long> writer : writers) {
			commits += writer.get();
		}
		return new Round(commits, commits * 1e3 / Duration.between(start, Instant.now()).toMillis(), lag);
	}

	private static long insert(String database, Deadline end) throws SQLException {
		try (Connection connection = Servers.connect(database);
				PreparedStatement insert = connection.prepareStatement("INSERT INTO person (name) VALUES (?)")) {
			connection.setAutoCommit(false);
			long commits = 0;
			for (; !end.isOver(); commits++) {
				insert.setString(1, UUID.randomUUID().toString());
				insert.executeUpdate();
				connection.commit();
			}
			return commits;
		}
	}

	/**
	 * Restore a database from an archive that has seen it grow, and from one that was
	 * begun afterwards.
	 */
	private void measureRestores(int megabytes) throws Exception {
		DqliteNode.Builder builder = DqliteNode.builder(this.directory.resolve("node"))
			.setting(NodeKey.ARCHIVE_SPOOL, "100GB")
			.snapshots(8, 32);
		try (DqliteNode node = builder.setting(NodeKey.ARCHIVE, this.url).start();
				Connection connection = DriverManager.getConnection("jdbc:dqlite://" + node.address() + "/app")) {
			Sql.execute(connection, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)");
			awaitArchived(node);
			for (int i = 0; i < megabytes; i++) {
				Sql.execute(connection, Database.MEGABYTE_OF_ROWS);
			}
			awaitArchived(node);
		}
		History history = this.archive.histories().get(0);
		if (history.gaps() == 0) {
			keepFirstBase(history);
		}
		restore((history.gaps() == 0) ? "the log" : "a base after a gap");
		TemporaryDirectory.remove(this.directory.resolve("archive"));
		Files.createDirectory(this.directory.resolve("archive"));
		try (DqliteNode node = builder.start()) {
			awaitArchived(node);
		}
		restore("a recent base");
	}

	private void keepFirstBase(History history) throws IOException {
		try (Stream<Path> bases = Files.list(this.directory.resolve("archive/" + history.id() + "/base"))) {
			for (Path later : bases.sorted().skip(1).toList()) {
				Files.delete(later);
			}
		}
	}

	private void awaitArchived(DqliteNode node) {
		Awaiting.until("all is archived", () -> !this.archive.historyIds().isEmpty()
				&& Objects.requireNonNull(node.archiveStatus()).lag().isZero());
	}

	private void restore(String source) throws IOException {
		try (TemporaryDirectory files = TemporaryDirectory.create("restored")) {
			List<String> command = ChildProcess.java(Restore.class, "-Xmx64m");
			command.addAll(List.of(this.url, files.path().toString(), source));
			try (ChildProcess process = new ChildProcess(command)) {
				this.out.println(process.await("restored", Duration.ofMinutes(10)));
			}
		}
	}

	private record Options(List<String> parts, int rounds, Duration round, List<Double> megabytes) {
	}

	private record Round(long commits, double rate, long lagMillis) {
	}

	/**
	 * Restores in a process of its own, whose memory can be measured.
	 */
	public static final class Restore {

		private Restore() {
		}

		/**
		 * Restore, and print a row of the table.
		 * @param args the URL, the directory for the files, and the title of the row
		 */
		public static void main(String[] args) throws IOException {
			long start = System.nanoTime();
			AtomicLong read = new AtomicLong();
			Replayed replayed = new Archive(ArchiveStore.open(args[0], Map.of())).replay(null, Moment.LATEST,
					Path.of(args[1]), (done, total) -> read.set(done));
			double seconds = (System.nanoTime() - start) / 1e9;
			String kilobytes = Files.readString(Path.of("/proc/self/status"))
				.replaceFirst("(?s).*VmHWM:\\s*(\\d+).*", "$1");
			PrintStream out = System.out;
			out.printf(Locale.ROOT, "restored | %,.0f | %s | %,.0f | %.1f | %,.0f |%n",
					Files.size(Objects.requireNonNull(replayed.databases().get("app"))) / 1e6, args[2],
					read.get() / 1e6, seconds, Long.parseLong(kilobytes) * 1024 / 1e6);
		}

	}

}
