package io.github.dqlite4j.benchmarks;

import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/**
 * Formats the results as Markdown tables.
 */
final class Report {

	private Report() {
	}

	static String ofReplicated(Results<Workload> results) {
		StringBuilder text = new StringBuilder(line("", "dqlite /s", "PostgreSQL /s", "dqlite ÷ PostgreSQL"));
		text.append(line("---", "---:", "---:", "---:"));
		for (Workload workload : results.workloads()) {
			text.append(line(workload.title(), speed(results, workload, Peer.JDBC),
					speed(results, workload, Peer.POSTGRESQL), ratio(results, workload, Peer.JDBC, Peer.POSTGRESQL)));
		}
		return text.toString();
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

	static String line(String... cells) {
		return "| " + String.join(" | ", cells) + " |\n";
	}

}
