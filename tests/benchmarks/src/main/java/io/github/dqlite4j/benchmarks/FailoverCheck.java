package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.stream.IntStream;

import io.github.dqlite4j.client.ClusterAdministration;
import io.github.dqlite4j.client.net.EngineException;
import io.github.dqlite4j.protocol.NodeRole;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Measures how long clients can't commit when the leader of three nodes is killed or
 * stopped, and checks that no acknowledged commit is lost. The nodes have the recommended
 * {@link Setup}.
 */
public final class FailoverCheck {

	static final String USAGE = """
			usage: FailoverCheck [options]
			  --signals A,B       how the leader is ended: kill, term (default: both)
			  --rounds NUMBER     how often for each signal (default: 20)
			  --clients NUMBER    number of clients (default: 16)
			  --processes NUMBER  number of processes that the clients stand for (default: 3)
			  --node KEY=VALUE    setting of the nodes, such as library=FILE; can be repeated
			""";

	private static final Duration TIMEOUT = Duration.ofMinutes(1);

	/**
	 * The number of commits before the signal, and after the end of the leader's process.
	 */
	private static final int COMMITS = 100;

	/**
	 * The signal comes after a further random time up to this, so that it has no fixed
	 * distance from the timers of the nodes.
	 */
	private static final int JITTER_MILLIS = 300;

	private final List<NodeProcess> nodes;

	private final ClusterAdministration cluster;

	private final FailoverLoad load;

	private final Map<String, List<Latencies>> times = new LinkedHashMap<>();

	private final List<Latencies> ordinaryGaps = new ArrayList<>();

	private FailoverCheck(List<NodeProcess> nodes, FailoverLoad load) throws IOException {
		this.nodes = nodes;
		this.cluster = NodeProcess.administration(nodes);
		this.load = load;
	}

	/**
	 * Run the check. Exits with status 2 if the arguments are invalid.
	 * @param args the options, which are described by {@link #USAGE}
	 * @throws IOException if a node does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		Options options = Arguments.parseOrExit(USAGE, List.of(args), Options::of);
		ChildProcess.stopAllAtExit();
		run(options, System.out);
	}

	static void run(Options options, PrintStream out) throws IOException, SQLException, InterruptedException {
		Path directory = Files.createTempDirectory("failover");
		Map<String, String> settings = Setup.PRODUCTION.nodeSettings(options.nodeSettings(), directory);
		// as the starter does for the database of the application
		settings.putIfAbsent("database", Database.NAME);
		List<NodeProcess> nodes = NodeProcess.startWithSecret(directory, settings);
		List<String> urls = IntStream.range(0, options.clients())
			.mapToObj((client) -> Database.url(NodeProcess.hosts(nodes), client % options.processes())
					+ Setup.PRODUCTION.urlKeys())
			.toList();
		try (FailoverLoad load = new FailoverLoad(urls)) {
			new FailoverCheck(nodes, load).measure(options, out);
		}
		finally {
			nodes.forEach(NodeProcess::kill);
			nodes.forEach(NodeProcess::close);
			TemporaryDirectory.remove(directory);
		}
	}

	private void measure(Options options, PrintStream out) throws IOException, SQLException, InterruptedException {
		for (int round = 1; round <= options.rounds(); round++) {
			for (Signal signal : options.signals()) {
				Awaiting.until("three voters have all data", this::isComplete);
				NodeProcess leader = NodeProcess.leader(this.nodes);
				Latencies time = new Latencies(underLoad(options.clients(), signal, leader));
				this.times.computeIfAbsent(signal.title, (key) -> new ArrayList<>()).add(time);
				out.printf(Locale.ROOT, "%2d. %s: %.0f ms%n", round, signal.title, time.millis(100));
				leader.restart();
			}
		}
		Outcomes outcomes = this.load.verify();
		this.times.put("longest gap between commits before the signal", this.ordinaryGaps);
		out.print("\n| | times | minimum ms | median ms | maximum ms |\n|---|---:|---:|---:|---:|\n");
		this.times.forEach((title, parts) -> {
			Latencies all = Latencies.join(parts);
			out.printf(Locale.ROOT, "| %s | %d | %,.0f | %,.0f | %,.0f |%n", title, all.count(), all.millis(0),
					all.millis(50), all.millis(100));
		});
		out.printf("%nTransactions: %s. No acknowledged one is lost, and no failed one is stored.%n", outcomes);
	}

	private boolean isComplete() throws IOException, EngineException {
		return this.cluster.members().stream().filter((member) -> member.role() == NodeRole.VOTER).count() == 3
				&& this.cluster.status(this.cluster.leader())
					.map((report) -> report.lag().values().stream().allMatch((entries) -> entries == 0))
					.orElse(true);
	}

	/**
	 * End the leader while the clients save.
	 * @return the time that the signal is measured by
	 */
	private long underLoad(int clients, Signal signal, NodeProcess leader) throws InterruptedException {
		this.load.forgetCommits();
		AtomicBoolean over = new AtomicBoolean();
		return Writers.<Long>inThreads(clients + 1, (index) -> () -> {
			try {
				if (index == clients) {
					return end(signal, leader);
				}
				while (!over.get()) {
					this.load.save(index);
				}
				return 0L;
			}
			finally {
				over.set(true);
			}
		}).get(clients);
	}

	private long end(Signal signal, NodeProcess leader) throws InterruptedException {
		long start = System.nanoTime();
		awaitCommitsAfter(start);
		Thread.sleep(ThreadLocalRandom.current().nextInt(JITTER_MILLIS));
		long signalled = System.nanoTime();
		if (signal == Signal.KILL) {
			leader.kill();
		}
		long killed = System.nanoTime();
		leader.close();
		awaitCommitsAfter(System.nanoTime());
		Commits commits = this.load.commits();
		this.ordinaryGaps.add(new Latencies(commits.longestGap(start, signalled)));
		return (signal == Signal.KILL) ? commits.firstCalledAfter(killed) - signalled
				: commits.longestGap(signalled, System.nanoTime());
	}

	private void awaitCommitsAfter(long time) {
		if (!Awaiting.holdsWithin(TIMEOUT, () -> this.load.commits().countCalledAfter(time) >= COMMITS)) {
			throw new IllegalStateException(
					"The clients have not committed " + COMMITS + " times within " + TIMEOUT.toSeconds() + " s");
		}
	}

	/**
	 * The ways to end the leader.
	 */
	enum Signal {

		KILL("from SIGKILL of the leader to the next commit"),

		TERM("longest gap between commits after SIGTERM of the leader");

		private final String title;

		Signal(String title) {
			this.title = title;
		}

	}

	/**
	 * The options that {@link #USAGE} describes.
	 */
	record Options(List<Signal> signals, int rounds, int clients, int processes, Map<String, String> nodeSettings) {

		static Options of(Arguments arguments) {
			List<Signal> signals = arguments.choices("--signals", "kill,term", List.of("kill", "term"))
				.stream()
				.map((name) -> Signal.valueOf(name.toUpperCase(Locale.ROOT)))
				.toList();
			return new Options(signals, arguments.count("--rounds", 20), arguments.count("--clients", 16),
					arguments.count("--processes", 3), arguments.settings("--node"));
		}

	}

}
