package io.github.dqlite4j.benchmarks;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Options of the comparison with PostgreSQL.
 *
 * @param statements the workloads of single statements to run
 * @param transactions the workloads of transactions to run
 * @param stack the workloads of the whole stack to run
 * @param peers the databases to measure
 * @param rounds the number of rounds
 * @param scale the fraction of the default number of single statements
 * @param duration how long transactions or requests run in a round
 * @param warmUp how long the applications get requests before the first round
 * @param betweenNodes the round trips between the servers, for transactions
 * @param processes the number of processes that the clients of transactions stand for
 * @param nodeSettings the settings of the dqlite nodes
 * @param setups the setups, each of which gets its own tables
 * @param slice the longest turn of a database at transactions or requests
 * @param jitLevel the highest tier of the JIT compiler in the applications
 */
record ReplicatedOptions(List<Workload> statements, List<TransactionWorkload> transactions, List<StackWorkload> stack,
		List<Peer> peers, int rounds, double scale, Duration duration, Duration warmUp, List<Duration> betweenNodes,
		int processes, Map<String, String> nodeSettings, List<Setup> setups, Duration slice, int jitLevel) {

	static final String USAGE = """
			usage: ReplicatedComparison SCRIPT [options]
			  --workloads A,B        workloads to run, or groups of them (default: all)
			                         transactions: save_1, save_16, identity_16, tpcb_16, save_far, tpcb_far, save_relay,
			                           flush_16, flush_far, identity_1, select_1, select_16, text_batch_insert, text_batch_update,
			                           save_distant, tpcb_distant, hot_16, hot_far
			                         stack: http_mixed, http_save
			                         statements: point_select, read_only_transaction, range_select, autocommit_insert,
			                           row_insert, batch_insert, scan, concurrent_writers, concurrent_readers
			  --databases A,B        dqlite, postgresql (default: both)
			  --topologies A,B       cluster: three servers; single: one, with dqlite embedded (default: both)
			  --configurations A,B   recommended (default): secret or TLS, and archive; plain: neither
			  --slice SECONDS        longest turn of a database within a round (default: 0.25)
			  --jit-level NUMBER     TieredStopAtLevel of the applications, 1 or 4 (default: 4)
			  --rounds NUMBER        number of rounds (default: 3)
			  --seconds NUMBER       duration of a round of transactions or requests (default: 2)
			  --warm-up SECONDS      warm-up of the stack, and the longest one of each other load (default: 75)
			  --scale FRACTION       fraction of the default number of statements, at most 1 (default: 1)
			  --between-nodes MS,MS  round trips between the servers, for transactions (default: 0,2)
			  --processes NUMBER     number of processes that the clients of transactions stand for (default: 3)
			  --node KEY=VALUE       setting of the dqlite nodes, such as library=FILE; can be repeated
			""";

	/**
	 * Read the options.
	 * @throws IllegalArgumentException if an argument is invalid
	 */
	static ReplicatedOptions of(Arguments arguments) {
		List<String> known = new ArrayList<>(List.of("statements", "transactions", "stack"));
		Stream.<Enum<?>[]>of(Workload.values(), TransactionWorkload.values(), StackWorkload.values())
			.flatMap(Stream::of)
			.forEach((workload) -> known.add(name(workload)));
		List<String> names = arguments.choices("--workloads", "statements,transactions,stack", known);
		List<Peer> peers = arguments.choices("--databases", "dqlite,postgresql", List.of("dqlite", "postgresql"))
			.stream()
			.distinct()
			.map((name) -> name.equals("dqlite") ? Peer.JDBC : Peer.POSTGRESQL)
			.toList();
		double scale = arguments.positive("--scale", 1);
		if (scale > 1) {
			throw Arguments.invalid("--scale", scale, "at most 1");
		}
		int jitLevel = arguments.count("--jit-level", 4);
		if (jitLevel != 1 && jitLevel != 4) {
			throw Arguments.invalid("--jit-level", jitLevel, "1 or 4");
		}
		return new ReplicatedOptions(chosen(Workload.values(), "statements", names),
				chosen(TransactionWorkload.values(), "transactions", names),
				chosen(StackWorkload.values(), "stack", names), peers, arguments.count("--rounds", 3), scale,
				millis(1000 * arguments.positive("--seconds", 2)), millis(1000 * arguments.positive("--warm-up", 75)),
				arguments.numbers("--between-nodes", "0,2").stream().map(ReplicatedOptions::millis).toList(),
				arguments.count("--processes", 3), arguments.settings("--node"), setups(arguments),
				millis(1000 * arguments.positive("--slice", 0.25)), jitLevel);
	}

	private static List<Setup> setups(Arguments arguments) {
		List<Setup> setups = new ArrayList<>();
		for (String configuration : arguments.choices("--configurations", "recommended",
				List.of("recommended", "plain"))) {
			for (String topology : arguments.choices("--topologies", "cluster,single", List.of("cluster", "single"))) {
				setups.add(new Setup(topology.equals("single"), configuration.equals("recommended")));
			}
		}
		return setups;
	}

	private static <W extends Enum<W>> List<W> chosen(W[] workloads, String group, List<String> names) {
		return Stream.of(workloads)
			.filter((workload) -> names.contains(group) || names.contains(name(workload)))
			.toList();
	}

	private static String name(Enum<?> workload) {
		return workload.name().toLowerCase(Locale.ROOT);
	}

	private static Duration millis(double millis) {
		return Duration.ofNanos(Math.round(millis * 1e6));
	}

	/**
	 * Return into how many slices a time is cut.
	 */
	int slices(Duration time) {
		return (int) Math.max(1, Math.ceil((double) time.toNanos() / this.slice.toNanos()));
	}

}
