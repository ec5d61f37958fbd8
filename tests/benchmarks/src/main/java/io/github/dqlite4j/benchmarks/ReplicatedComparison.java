package io.github.dqlite4j.benchmarks;

import java.io.IOException;
import java.io.PrintStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.sql.SQLException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;

import io.github.dqlite4j.testing.TemporaryDirectory;

/**
 * Compares dqlite with PostgreSQL in each {@link Setup}. The same code runs alternately
 * on both. Each table is measured on new servers.
 */
public final class ReplicatedComparison {

	private static final int STATEMENT_SLICES = 10;

	private static final int CALM_ROUNDS = 2;

	private static final double CALM_PERCENT = 5;

	private final String script;

	private final Turns turns;

	private final ReplicatedOptions options;

	private final PrintStream out;

	ReplicatedComparison(String script, ReplicatedOptions options, PrintStream out) {
		this.script = script;
		this.options = options;
		this.out = out;
		this.turns = new Turns(options.peers());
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
		for (Setup setup : this.options.setups()) {
			this.out.printf("%n## %s%n", setup.title());
			run(setup);
		}
	}

	private void run(Setup setup) throws IOException, SQLException, InterruptedException {
		// nothing lies between a single embedded node and its clients
		List<TransactionWorkload> workloads = this.options.transactions()
			.stream()
			.filter((workload) -> !setup.single() || workload.route() == Route.DIRECT)
			.toList();
		if (!workloads.isEmpty()) {
			for (Duration betweenNodes : setup.single() ? List.of(Duration.ZERO) : this.options.betweenNodes()) {
				transactions(setup, workloads, betweenNodes);
			}
		}
		if (!this.options.stack().isEmpty()) {
			stack(setup);
		}
		if (!this.options.statements().isEmpty()) {
			statements(setup);
		}
	}

	private Each<Servers> start(Setup setup, Duration betweenNodes) throws IOException, SQLException {
		return new Each<>(this.options.peers(),
				(peer) -> new Servers(peer, setup, betweenNodes, this.script, this.options.nodeSettings()));
	}

	/**
	 * Check the setup after a table, when a lost standby or a gap in the archive shows
	 * too.
	 */
	private void check(Setup setup, Each<? extends Deployment> deployments) throws IOException, SQLException {
		if (!setup.recommended()) {
			return;
		}
		this.out.println();
		for (Peer peer : this.options.peers()) {
			deployments.of(peer).checkSetup();
			this.out.println((peer != Peer.POSTGRESQL) ? "Checked on dqlite: secret, archive."
					: "Checked on PostgreSQL: TLS, " + (setup.single() ? "" : "quorum commit, ") + "archive.");
		}
	}

	private void transactions(Setup setup, List<TransactionWorkload> workloads, Duration betweenNodes)
			throws IOException, SQLException, InterruptedException {
		this.out.printf("%nTransactions.");
		if (!setup.single()) {
			this.out.printf(" Round trip between the servers: %s. To a far client: %s.",
					betweenNodes.isZero() ? "no delay" : ping(betweenNodes), ping(Route.FAR.roundTrip()));
		}
		try (Each<Servers> servers = start(setup, betweenNodes)) {
			// behind a relay, the sockets of servers look like those of clients
			List<Meter> meters = (setup.single() || !betweenNodes.isZero()) ? List.of()
					: List.of(Meter.ofBytes("KB to disk, at most", (peer) -> servers.of(peer).counters().bytesToDisk()),
							Meter.ofBytes("KB between servers", (peer) -> servers.of(peer).counters().bytesBetween()));
			this.out.printf("%n%n%s", Report.loadHeader(meters, this.options.peers()));
			for (TransactionWorkload workload : workloads) {
				try (Each<Load> loads = open(workload, setup, servers)) {
					warmUp(workload, loads);
					measure(workload, loads, meters);
				}
			}
			check(setup, servers);
		}
	}

	/**
	 * Run a load until the JVMs of its clients and nodes have nearly stopped compiling.
	 * On few cores, their compilers would slow down only dqlite, and differently in each
	 * run.
	 */
	private void warmUp(Load.Shape shape, Each<Load> loads) throws IOException, SQLException, InterruptedException {
		ProcessCounters jvms = new ProcessCounters(List.of(ProcessHandle.current().pid()));
		Meter compilers = Meter.ofCpu("compilers", (peer) -> jvms.compilerNanos());
		Peer peer = this.options.peers().get(0);
		long end = System.nanoTime() + this.options.warmUp().toNanos();
		for (int calmRounds = 0; calmRounds < CALM_ROUNDS && System.nanoTime() < end;) {
			Meter.Reading reading = compilers.start(peer);
			double percent = reading.value(round(shape, loads, this.options.duration()));
			calmRounds += (percent < CALM_PERCENT) ? 1 : 0;
		}
	}

	private Each<Load> open(TransactionWorkload workload, Setup setup, Each<Servers> servers)
			throws IOException, SQLException {
		int processes = setup.single() ? 1 : this.options.processes();
		return new Each<>(this.options.peers(), (peer) -> workload.open(servers.of(peer), processes));
	}

	private void stack(Setup setup) throws IOException, SQLException, InterruptedException {
		try (Each<Applications> applications = new Each<>(this.options.peers(),
				(peer) -> new Applications(peer, setup, this.script, this.options))) {
			List<Meter> meters = List
				.of(Meter.ofCpu("compilers, % of CPU", (peer) -> applications.of(peer).counters().compilerNanos()));
			this.out.printf("%n%s of a JPA application.%n%n%s", setup.single() ? "One instance" : "Three instances",
					Report.loadHeader(meters, this.options.peers()));
			// twice, because a new kind of request makes a JVM discard compiled code
			Duration warmUp = this.options.warmUp().dividedBy(2L * this.options.stack().size());
			for (int pass = 0; pass < 2; pass++) {
				for (StackWorkload workload : this.options.stack()) {
					try (Each<Load> loads = open(workload, applications)) {
						round(workload, loads, warmUp);
					}
				}
			}
			for (StackWorkload workload : this.options.stack()) {
				try (Each<Load> loads = open(workload, applications)) {
					round(workload, loads, this.options.duration());
					measure(workload, loads, meters);
				}
			}
			check(setup, applications);
		}
	}

	private Each<Load> open(StackWorkload workload, Each<Applications> applications) throws IOException, SQLException {
		return new Each<>(this.options.peers(), (peer) -> new HttpLoad(workload, applications.of(peer)));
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
	 * Run all rounds of a load, and print its row.
	 */
	private void measure(Load.Shape shape, Each<Load> loads, List<Meter> meters)
			throws IOException, SQLException, InterruptedException {
		List<Meter.Reading> readings = new ArrayList<>();
		for (Peer peer : this.options.peers()) {
			for (Meter meter : meters) {
				readings.add(meter.start(peer));
			}
		}
		Results<Load.Shape> results = new Results<>();
		Map<Peer, Measurement> totals = new EnumMap<>(Peer.class);
		for (int round = 0; round < this.options.rounds(); round++) {
			round(shape, loads, this.options.duration()).forEach((peer, sum) -> {
				results.add(shape, peer, sum);
				totals.merge(peer, sum, Measurement::plus);
			});
		}
		List<String> metered = new ArrayList<>();
		for (Meter.Reading reading : readings) {
			metered.add(String.format(Locale.ROOT, "%,.1f", reading.value(totals)));
		}
		this.out.print(Report.ofLoad(results, shape, metered));
	}

	private Map<Peer, Measurement> round(Load.Shape shape, Each<Load> loads, Duration duration)
			throws SQLException, InterruptedException {
		int slices = this.options.slices(duration);
		Map<Peer, Measurement> sums = this.turns.round(slices,
				(peer) -> loads.of(peer).slice(shape.clients(), duration.dividedBy(slices)));
		for (Peer peer : this.options.peers()) {
			loads.of(peer).verify();
		}
		return sums;
	}

	private void statements(Setup setup) throws IOException, SQLException, InterruptedException {
		int rows = Workload.SCAN.operations(this.options.scale());
		List<Peer> peers = this.options.peers();
		Results<Workload> results = new Results<>();
		try (Each<Servers> servers = start(setup, Duration.ZERO);
				Each<Database> databases = new Each<>(peers,
						(peer) -> Database.create(servers.of(peer).url(Route.DIRECT, 0), rows));
				Each<JdbcContender> contenders = new Each<>(peers,
						(peer) -> new JdbcContender(servers.of(peer).url(Route.DIRECT, 0), rows))) {
			for (Workload workload : this.options.statements()) {
				Turns.Slice slice = (peer) -> slice(workload, contenders.of(peer), databases.of(peer));
				this.turns.round(STATEMENT_SLICES, slice);
				for (int round = 0; round < this.options.rounds(); round++) {
					this.turns.round(STATEMENT_SLICES, slice).forEach((peer, sum) -> results.add(workload, peer, sum));
				}
			}
			this.out.printf("%nStatements.%n%n%s", Report.ofReplicated(results));
			check(setup, servers);
		}
	}

	private Measurement slice(Workload workload, JdbcContender contender, Database database)
			throws SQLException, InterruptedException {
		int operations = workload.operations(this.options.scale() / STATEMENT_SLICES);
		Measurement measurement = contender.run(workload, operations);
		if (workload.inserts()) {
			database.verify(operations);
			database.prepare();
		}
		return measurement;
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
