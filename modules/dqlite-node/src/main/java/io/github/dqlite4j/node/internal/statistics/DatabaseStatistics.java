package io.github.dqlite4j.node.internal.statistics;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;

import io.github.dqlite4j.client.internal.OpenConnection;
import io.github.dqlite4j.node.internal.transport.NodeSession;
import io.github.dqlite4j.protocol.DatabaseName;
import io.github.dqlite4j.protocol.Parameters;
import io.github.dqlite4j.protocol.Request;
import io.github.dqlite4j.protocol.Response;

/**
 * Decides when the tables of one database are measured, and when the result is written.
 */
final class DatabaseStatistics {

	/**
	 * A table is left alone for this many times as long as its measurement took.
	 */
	private static final int REST_FACTOR = 500;

	/**
	 * Each measurement that finds no change doubles the rest, up to this many times the
	 * usual one, or up to {@link #LONGEST_IDLE_REST}.
	 */
	private static final int IDLE_FACTOR = 64;

	private static final Duration LONGEST_IDLE_REST = Duration.ofMinutes(10);

	/**
	 * How often a write gives way to any transaction. A busy database always has one, so
	 * the write then only gives way to long ones.
	 */
	private static final int PATIENT_ATTEMPTS = 6;

	private static final Duration LONG_TRANSACTION = Duration.ofMillis(500);

	private static final String TABLES = """
			SELECT tbl_name, group_concat(sql) FROM sqlite_schema WHERE type IN ('table', 'index')
			AND tbl_name IN (SELECT name FROM pragma_table_list WHERE type = 'table' AND name NOT GLOB 'sqlite_*')
			GROUP BY tbl_name""";

	private final DatabaseName name;

	private final LongSupplier nanoClock;

	private final Map<String, Measured> tables = new HashMap<>();

	private long updatedAtIndex = -1;

	private int attempts;

	DatabaseStatistics(DatabaseName name, LongSupplier nanoClock) {
		this.name = name;
		this.nanoClock = nanoClock;
	}

	/**
	 * Bring the statistics up to date, or leave that to a later call.
	 * @param session has no database yet. The caller closes it, which also ends a
	 * transaction that has failed
	 * @param logIndex the last entry that the node has applied
	 */
	void update(NodeSession session, long logIndex) throws IOException {
		session.open(this.name, LONG_TRANSACTION);
		StoredStatistics stored = StoredStatistics.read(session);
		measure(session, logIndex);
		Map<String, TableStatistics> changes = changes(stored);
		if (changes.isEmpty() || write(session, stored, changes)) {
			this.updatedAtIndex = logIndex;
			this.attempts = 0;
		}
	}

	boolean isDue(long logIndex) {
		return logIndex != this.updatedAtIndex || this.attempts > 0
				|| this.tables.values().stream().anyMatch((table) -> isDue(table, logIndex));
	}

	private boolean isDue(Measured table, long logIndex) {
		return logIndex != table.logIndex && this.nanoClock.getAsLong() - table.restsUntil >= 0;
	}

	private void measure(NodeSession session, long logIndex) throws IOException {
		List<List<String>> existing = session.rows(TABLES, Parameters.NONE);
		this.tables.keySet().retainAll(existing.stream().map((row) -> row.get(0)).collect(Collectors.toSet()));
		for (List<String> row : existing) {
			Measured table = this.tables.get(row.get(0));
			if (table == null || !table.definitions.equals(row.get(1)) || isDue(table, logIndex)) {
				long start = this.nanoClock.getAsLong();
				TableStatistics statistics = new TableMeasurement(session, row.get(0)).run();
				long rest = (this.nanoClock.getAsLong() - start) * REST_FACTOR;
				if (table != null && table.statistics.equals(statistics)) {
					long longest = Math.min(rest * IDLE_FACTOR, LONGEST_IDLE_REST.toNanos());
					rest = Math.max(rest, Math.min(2 * (start - table.start), longest));
				}
				this.tables.put(row.get(0), new Measured(statistics, row.get(1), logIndex, start, start + rest));
			}
		}
	}

	/**
	 * SQLite takes a table without statistics for one of a million rows. So all tables
	 * get them, or none.
	 */
	private Map<String, TableStatistics> changes(StoredStatistics stored) {
		Map<String, TableStatistics> changes = new HashMap<>();
		if (this.tables.values().stream().noneMatch((table) -> table.statistics.isLarge())
				&& stored.tables().values().stream().noneMatch(TableStatistics::isAutomatic)) {
			return changes;
		}
		this.tables.forEach((table, measured) -> {
			if (measured.statistics.replaces(stored.of(table))) {
				changes.put(table, measured.statistics);
			}
		});
		// a renamed table leaves its rows behind
		stored.tables().forEach((table, statistics) -> {
			if (statistics.isAutomatic() && !this.tables.containsKey(table)) {
				changes.put(table, TableStatistics.NONE);
			}
		});
		return changes;
	}

	private boolean write(NodeSession session, StoredStatistics stored, Map<String, TableStatistics> changes)
			throws IOException {
		this.attempts++;
		List<String> statements = stored.replacing(changes);
		if (mustGiveWay(session)) {
			return false;
		}
		execute(session, "BEGIN IMMEDIATE");
		boolean unchanged = StoredStatistics.read(session).equals(stored);
		if (unchanged) {
			for (String statement : statements) {
				execute(session, statement);
			}
		}
		boolean commits = unchanged && !mustGiveWay(session);
		execute(session, commits ? "COMMIT" : "ROLLBACK");
		return commits;
	}

	/**
	 * A commit keeps older snapshots from writing, and a waiting writer makes the node
	 * end a transaction that idles with the lock.
	 */
	private boolean mustGiveWay(NodeSession session) throws IOException {
		Duration tolerated = (this.attempts > PATIENT_ATTEMPTS) ? LONG_TRANSACTION : Duration.ZERO;
		return session.clients()
			.stream()
			.filter((client) -> client.database().equals(this.name.value()) && !client.lock().equals("none"))
			.map(OpenConnection::lockAge)
			.anyMatch((age) -> age.compareTo(tolerated) >= 0);
	}

	private static void execute(NodeSession session, String sql) throws IOException {
		session.ask(Request.execute(sql, Parameters.NONE), Response.Result.class);
	}

	private record Measured(TableStatistics statistics, String definitions, long logIndex, long start,
			long restsUntil) {

	}

}
