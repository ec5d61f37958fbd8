package io.github.dqlite4j.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.stream.Collectors;

/**
 * Formats the results as Markdown tables.
 */
final class Report {

	private final Results<Workload> results;

	private final StringBuilder text = new StringBuilder();

	private Report(Results<Workload> results) {
		this.results = results;
	}

	static String of(Results<Workload> results) {
		Report report = new Report(results);
		report.separate();
		report.inProcess();
		report.nodeShare();
		report.busy();
		return report.text.toString();
	}

	static String ofReplicated(Results<Workload> results) {
		Report report = new Report(results);
		report.row("", "dqlite /s", "PostgreSQL /s", "dqlite ÷ PostgreSQL");
		report.row("---", "---:", "---:", "---:");
		for (Workload workload : results.workloads()) {
			report.row(workload.title(), speed(results, workload, Peer.JDBC), speed(results, workload, Peer.POSTGRESQL),
					ratio(results, workload, Peer.JDBC, Peer.POSTGRESQL));
		}
		return report.text.toString();
	}

	static String loadHeader(List<Meter> meters, List<Peer> peers) {
		List<String> cells = new ArrayList<>(
				List.of("work", "clients", "dqlite /s", "PostgreSQL /s", "dqlite ÷ PostgreSQL", "dqlite median ms",
						"dqlite 99 % ms", "PostgreSQL median ms", "PostgreSQL 99 % ms"));
		for (Peer peer : peers) {
			meters
				.forEach((meter) -> cells.add(((peer == Peer.POSTGRESQL) ? "PostgreSQL " : "dqlite ") + meter.title()));
		}
		return line(cells.toArray(String[]::new)) + "|---" + "|---:".repeat(cells.size() - 1) + "|\n";
	}

	/**
	 * Return a row below {@link #loadHeader}.
	 */
	static String ofLoad(Results<Load.Shape> results, Load.Shape load, List<String> metered) {
		List<String> cells = new ArrayList<>(
				List.of(load.title(), Integer.toString(load.clients()), speed(results, load, Peer.JDBC),
						speed(results, load, Peer.POSTGRESQL), ratio(results, load, Peer.JDBC, Peer.POSTGRESQL),
						millis(results, load, Peer.JDBC, 50), millis(results, load, Peer.JDBC, 99),
						millis(results, load, Peer.POSTGRESQL, 50), millis(results, load, Peer.POSTGRESQL, 99)));
		cells.addAll(metered);
		return line(cells.toArray(String[]::new));
	}

	/**
	 * Add the results of the node in a separate process.
	 */
	private void separate() {
		row("node in a separate process", "wire limit /s", "driver /s", "go-dqlite /s", "driver ÷ wire limit",
				"driver ÷ go-dqlite", "target");
		row("---", "---:", "---:", "---:", "---:", "---:", "---");
		for (Workload workload : this.results.workloads()) {
			row(workload.title(), speed(this.results, workload, Peer.WIRE), speed(this.results, workload, Peer.JDBC),
					speed(this.results, workload, Peer.GO), ratio(this.results, workload, Peer.JDBC, Peer.WIRE),
					ratio(this.results, workload, Peer.JDBC, Peer.GO), targets(workload));
		}
		this.text.append('\n');
	}

	private void inProcess() {
		row("node in the driver's process", "wire limit /s", "driver /s", "driver ÷ wire limit",
				"driver ÷ driver with separate node");
		row("---", "---:", "---:", "---:", "---:");
		for (Workload workload : this.results.workloads()) {
			row(workload.title(), speed(this.results, workload, Peer.WIRE_IN_PROCESS),
					speed(this.results, workload, Peer.JDBC_IN_PROCESS),
					ratio(this.results, workload, Peer.JDBC_IN_PROCESS, Peer.WIRE_IN_PROCESS),
					ratio(this.results, workload, Peer.JDBC_IN_PROCESS, Peer.JDBC));
		}
		this.text.append('\n');
	}

	/**
	 * Add the CPU usage of the node. It handles a connection in one thread: if this
	 * thread is always busy, no client can be faster.
	 */
	private void nodeShare() {
		row("CPU usage of the separate node, in processors", "wire limit", "driver", "go-dqlite");
		row("---", "---:", "---:", "---:");
		for (Workload workload : this.results.workloads()) {
			row(workload.title(), nodeShare(workload, Peer.WIRE), nodeShare(workload, Peer.JDBC),
					nodeShare(workload, Peer.GO));
		}
		this.text.append('\n');
	}

	private String nodeShare(Workload workload, Peer peer) {
		if (!this.results.has(workload, peer)) {
			return "–";
		}
		double share = this.results.median(workload, peer, Measurement::nodeShare);
		return Double.isNaN(share) ? "–" : String.format(Locale.ROOT, "%.2f", share);
	}

	private void busy() {
		Workload workload = Workload.CONCURRENT_WRITERS;
		for (Peer peer : new Peer[] { Peer.JDBC, Peer.GO, Peer.JDBC_IN_PROCESS }) {
			if (this.results.has(workload, peer)) {
				this.text
					.append(String.format(Locale.ROOT, "BUSY errors that reached the caller, %s: %.0f in %.0f writes%n",
							peer.title(), this.results.median(workload, peer, Measurement::busy),
							this.results.median(workload, peer, Measurement::operations)));
			}
		}
	}

	private static <W> String speed(Results<W> results, W workload, Peer peer) {
		if (!results.has(workload, peer)) {
			return "–";
		}
		return String.format(Locale.ROOT, "%,.0f", results.median(workload, peer, Measurement::perSecond));
	}

	private static <W> String millis(Results<W> results, W workload, Peer peer, int percent) {
		if (!results.has(workload, peer)) {
			return "–";
		}
		return String.format(Locale.ROOT, "%.2f", results.latencies(workload, peer).millis(percent));
	}

	private static <W> String ratio(Results<W> results, W workload, Peer dividend, Peer divisor) {
		if (!results.has(workload, dividend) || !results.has(workload, divisor)) {
			return "–";
		}
		Results.Ratio ratio = results.ratio(workload, dividend, divisor);
		return String.format(Locale.ROOT, "%.2f (%.2f … %.2f)", ratio.median(), ratio.min(), ratio.max());
	}

	private String targets(Workload workload) {
		return workload.targets().stream().map((target) -> target(workload, target)).collect(Collectors.joining("; "));
	}

	private String target(Workload workload, Workload.Target target) {
		String wanted = "≥ " + target.ratio() + " × " + target.peer().title();
		if (!this.results.has(workload, target.peer())) {
			return wanted + ": not measured";
		}
		double median = this.results.ratio(workload, Peer.JDBC, target.peer()).median();
		if (median >= target.ratio()) {
			return wanted + ": reached";
		}
		// two decimals would show a narrow miss as reached
		boolean close = Math.round(median * 100) >= target.ratio() * 100;
		return wanted + ": missed" + (close ? String.format(Locale.ROOT, " (%.4f)", median) : "");
	}

	private void row(String... cells) {
		this.text.append(line(cells));
	}

	static String line(String... cells) {
		return "| " + String.join(" | ", cells) + " |\n";
	}

}
