package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Compares three dqlite nodes with PostgreSQL and two standbys. The same code runs
 * alternately on both. Each table is measured on new servers.
 */
public final class ReplicatedComparison {

	private final String script;

	private final ReplicatedOptions options;

	private final PrintStream out;

	ReplicatedComparison(String script, ReplicatedOptions options, PrintStream out) {
		this.script = script;
		this.options = options;
		this.out = out;
	}

	/**
	 * Run the comparison. Exits with status 2 if the arguments are invalid.
	 * @param args the script that starts PostgreSQL, and the options that
	 * {@link ReplicatedOptions#USAGE} describes
	 * @throws IOException if a server does not start
	 * @throws SQLException if a statement failed
	 * @throws InterruptedException if the main thread is interrupted
	 */
	public static void main(String[] args) throws IOException, SQLException, InterruptedException {
		ReplicatedOptions options = Arguments.parseOrExit(ReplicatedOptions.USAGE,
				List.of(args).subList(1, args.length), ReplicatedOptions::of);
		ChildProcess.stopAllAtExit();
		new ReplicatedComparison(args[0], options, System.out).run();
	}

	void run() throws IOException, SQLException, InterruptedException {
		if (!this.options.transactions().isEmpty()) {
			for (Duration betweenNodes : this.options.betweenNodes()) {
				transactions(betweenNodes);
			}
		}
		if (!this.options.stack().isEmpty()) {
			stack();
		}
		if (!this.options.statements().isEmpty()) {
			statements();
		}
		if (this.options.decimalSum()) {
			decimalSum();
		}
	}

	private Each<Servers> start(Duration betweenNodes) throws IOException, SQLException {
		return new Each<>(this.options.peers(),
				(peer) -> new Servers(peer, betweenNodes, this.script, this.options.nodeSettings()));
	}

	private void transactions(Duration betweenNodes) throws IOException, SQLException, InterruptedException {
		this.out.printf("%nTransactions. Round trip between the servers: %s. To a far client: %s.%n%n",
				betweenNodes.isZero() ? "no delay" : ping(betweenNodes), ping(Route.FAR.roundTrip()));
		this.out.print(Report.loadHeader());
		try (Each<Servers> servers = start(betweenNodes)) {
			Duration warmUp = this.options.duration().multipliedBy(2);
			boolean hibernateIsWarm = false;
			for (TransactionWorkload workload : this.options.transactions()) {
				if (workload.usesHibernate() && !hibernateIsWarm) {
					// one JVM, where the stack has three
					warmUp = this.options.warmUp().dividedBy(3);
					hibernateIsWarm = true;
				}
				try (Each<Load> loads = new Each<>(this.options.peers(),
						(peer) -> workload.open(servers.of(peer), this.options.processes()))) {
					measure(workload, loads, warmUp);
				}
				// from now on, most of the code is compiled
				warmUp = this.options.duration().dividedBy(2);
			}
		}
	}

	private void stack() throws IOException, SQLException, InterruptedException {
		this.out.printf("%nThree instances of a JPA application.%n%n%s", Report.loadHeader());
		try (Each<Applications> applications = new Each<>(this.options.peers(),
				(peer) -> new Applications(peer, this.script, this.options.nodeSettings()))) {
			Duration warmUp = this.options.warmUp();
			for (StackWorkload workload : this.options.stack()) {
				try (Each<Load> loads = new Each<>(this.options.peers(),
						(peer) -> new HttpLoad(workload, applications.of(peer)))) {
					measure(workload, loads, warmUp);
				}
				warmUp = warmUp.dividedBy(3);
			}
		}
	}

	private static String ping(Duration roundTrip) throws IOException {
		Path directory = Files.createTempDirectory("relay");
		try {
			return String.format(Locale.ROOT, "%.2f ms (measured without load: %.2f ms)", roundTrip.toNanos() / 1e6,
					RelayProcess.ping(directory, roundTrip).millis(50));
		}
		finally {
			TemporaryDirectory.remove(directory);
		}
	}

	/**
	 * Run a warm-up and all rounds of a load, and print its row.
	 */
	private void measure(Load.Shape shape, Each<Load> loads, Duration warmUp)
			throws SQLException, InterruptedException {
		Results<Load.Shape> results = new Results<>();
		for (int round = 0; round <= this.options.rounds(); round++) {
			for (Peer peer : this.options.order(round)) {
				Measurement measurement = loads.of(peer)
					.run(shape.clients(), (round > 0) ? this.options.duration() : warmUp);
				if (round > 0) {
					results.add(shape, peer, measurement);
				}
			}
		}
		this.out.print(Report.ofLoads(results));
	}

	private void statements() throws IOException, SQLException, InterruptedException {
		int rows = Workload.SCAN.operations(this.options.scale());
		List<Peer> peers = this.options.peers();
		Results<Workload> results = new Results<>();
		try (Each<Servers> servers = start(Duration.ZERO);
				Each<Database> databases = new Each<>(peers,
						(peer) -> Database.create(servers.of(peer).url(Route.DIRECT, 0), rows));
				Each<Contender> contenders = new Each<>(peers,
						(peer) -> new JdbcContender(peer, servers.of(peer).url(Route.DIRECT, 0), rows))) {
			for (Workload workload : this.options.statements()) {
				int operations = workload.operations(this.options.scale());
				for (int round = 0; round <= this.options.rounds(); round++) {
					for (Peer peer : this.options.order(round)) {
						databases.of(peer).prepare();
						Measurement measurement = contenders.of(peer).run(workload, operations);
						if (workload.inserts()) {
							databases.of(peer).verify(operations);
						}
						if (round > 0) {
							results.add(workload, peer, measurement);
						}
					}
				}
			}
		}
		this.out.printf("%nStatements.%n%n%s", Report.ofReplicated(results));
	}

	private void decimalSum() throws IOException, SQLException, InterruptedException {
		int rows = (int) Math.max(1, DecimalSum.ROWS * this.options.scale());
		this.out.printf("%nDecimals.%n%n%s", Report.loadHeader());
		try (Each<Servers> servers = start(Duration.ZERO);
				Each<Load> loads = new Each<>(this.options.peers(),
						(peer) -> new DecimalSum(peer, servers.of(peer).url(Route.DIRECT, 0), rows))) {
			measure(new DecimalSum.Size(rows), loads, this.options.duration());
		}
	}

	/**
	 * A resource for each of the databases.
	 */
	private static final class Each<T extends AutoCloseable> implements AutoCloseable {

		private final Map<Peer, T> resources = new EnumMap<>(Peer.class);

		Each(List<Peer> peers, Opener<T> opener) throws IOException, SQLException {
			try {
				for (Peer peer : peers) {
					this.resources.put(peer, opener.open(peer));
				}
			}
			catch (IOException | SQLException | RuntimeException ex) {
				close();
				throw ex;
			}
		}

		T of(Peer peer) {
			return Objects.requireNonNull(this.resources.get(peer));
		}

		@Override
		public void close() {
			for (T resource : this.resources.values()) {
				try {
					resource.close();
				}
				catch (Exception ex) {
					throw new IllegalStateException("Can't close " + resource, ex);
				}
			}
		}

	}

	@FunctionalInterface
	private interface Opener<T> {

		T open(Peer peer) throws IOException, SQLException;

	}

}
