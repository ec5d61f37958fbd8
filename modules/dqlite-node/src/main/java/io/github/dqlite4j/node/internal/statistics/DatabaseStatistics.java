package io.github.dqlite4j.node.internal.statistics;

import java.io.IOException;
import java.time.Duration;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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

	/**
	 * A table that has grown by this factor is measured without a rest, and its summaries
	 * are written without a pause. That can't happen often.
	 */
	private static final double GROWTH = 4.0 / 3;

	/**
	 * The rows that a table must gain beyond that.
	 */
	private static final int SLIGHT_GROWTH = 100;

	/**
	 * The values of a queue change all the time. So each write that has no other reason
	 * doubles the pause before the next, from this one up to {@link #LONGEST_IDLE_REST}.
	 */
	private static final Duration FIRST_DRIFT_PAUSE = Duration.ofSeconds(10);

	/**
	 * Selects the name and the definitions of each table, and whether its columns are
	 * sampled. The queries of our own tables are written for SQLite's assumptions.
	 */
	private static final String TABLES = """
			WITH plain AS MATERIALIZED (SELECT name, wr FROM pragma_table_list WHERE type = 'table' AND name NOT GLOB 'sqlite_*')
			SELECT tbl_name, group_concat(sql), iif(tbl_name GLOB 'vc_*' OR tbl_name GLOB 'dqlite_*'
			OR tbl_name IN (SELECT name FROM plain WHERE wr), 'no', 'yes')
			FROM sqlite_schema WHERE type IN ('table', 'index') AND tbl_name IN (SELECT name FROM plain)
			GROUP BY tbl_name""";

	private final DatabaseName name;

	private final LongSupplier nanoClock;

	private final Map<String, Measured> tables = new HashMap<>();

	private long updatedAtIndex = -1;

	private int attempts;

	private long driftPause;

	private long driftWrittenAt;

	private boolean driftWaits;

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
		if (!areWanted(stored) || replace(session, stored)) {
			this.updatedAtIndex = logIndex;
			this.attempts = 0;
		}
	}

	/**
	 * Write what must be written now, and return whether nothing has prevented that.
	 */
	private boolean replace(NodeSession session, StoredStatistics stored) throws IOException {
		Map<String, TableStatistics> changes = changes(stored);
		Map<String, Map<String, ColumnSummary>> summaries = new HashMap<>();
		changes.keySet().forEach((table) -> summaries.put(table, columnsOf(table)));
		this.tables.forEach((table, measured) -> {
			if (hasGrown(measured.columns, stored.columnsOf(table))) {
				summaries.put(table, measured.columns);
			}
		});
		boolean isOnlyDrift = summaries.isEmpty();
		Stream.concat(this.tables.keySet().stream(), stored.columns().keySet().stream())
			.filter((table) -> differ(columnsOf(table), stored.columnsOf(table)))
			.forEach((table) -> summaries.put(table, columnsOf(table)));
		this.driftWaits = isOnlyDrift && !summaries.isEmpty() && !mayWriteDrift();
		if (summaries.isEmpty() || this.driftWaits) {
			return true;
		}
		boolean isWritten = write(session, stored, stored.replacing(changes, summaries));
		if (isWritten && isOnlyDrift) {
			this.driftPause = Math.clamp(2 * this.driftPause, FIRST_DRIFT_PAUSE.toNanos(), LONGEST_IDLE_REST.toNanos());
			this.driftWrittenAt = this.nanoClock.getAsLong();
		}
		return isWritten;
	}

	private boolean mayWriteDrift() {
		return this.driftPause == 0 || this.nanoClock.getAsLong() - this.driftWrittenAt >= this.driftPause;
	}

	private Map<String, ColumnSummary> columnsOf(String table) {
		Measured measured = this.tables.get(table);
		return (measured != null) ? measured.columns : Map.of();
	}

	private static boolean hasGrown(Map<String, ColumnSummary> columns, Map<String, ColumnSummary> earlier) {
		return columns.entrySet().stream().anyMatch((column) -> {
			ColumnSummary old = earlier.get(column.getKey());
			return old == null || column.getValue().rows() > GROWTH * old.rows() + SLIGHT_GROWTH;
		});
	}

	private static boolean differ(Map<String, ColumnSummary> columns, Map<String, ColumnSummary> earlier) {
		return columns.size() != earlier.size() || columns.entrySet().stream().anyMatch((column) -> {
			ColumnSummary old = earlier.get(column.getKey());
			return old == null || column.getValue().differsFrom(old);
		});
	}

	boolean isDue(long logIndex) {
		return logIndex != this.updatedAtIndex || this.attempts > 0 || this.driftWaits && mayWriteDrift()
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
			TableMeasurement measurement = new TableMeasurement(session, row.get(0));
			boolean isSampled = row.get(2).equals("yes");
			long idSpan = isSampled ? measurement.idSpan() : 0;
			if (table == null || !table.definitions.equals(row.get(1)) || isDue(table, logIndex)
					|| idSpan > GROWTH * table.idSpan + SLIGHT_GROWTH) {
				long start = this.nanoClock.getAsLong();
				long rows = measurement.count();
				TableStatistics statistics = measurement.run(rows);
				Map<String, ColumnSummary> columns = isSampled ? new ColumnSample(session, row.get(0)).summaries(rows)
						: Map.of();
				long rest = (this.nanoClock.getAsLong() - start) * REST_FACTOR;
				if (table != null && table.statistics.equals(statistics) && !differ(columns, table.columns)) {
					long longest = Math.min(rest * IDLE_FACTOR, LONGEST_IDLE_REST.toNanos());
					rest = Math.max(rest, Math.min(2 * (start - table.start), longest));
				}
				this.tables.put(row.get(0),
						new Measured(statistics, columns, row.get(1), idSpan, logIndex, start, start + rest));
			}
		}
	}

	/**
	 * SQLite takes a table without statistics for one of a million rows. So all tables
	 * get them, or none.
	 */
	private boolean areWanted(StoredStatistics stored) {
		return this.tables.values().stream().anyMatch((table) -> table.statistics.isLarge())
				|| !stored.columns().isEmpty()
				|| stored.tables().values().stream().anyMatch(TableStatistics::isAutomatic);
	}

	private Map<String, TableStatistics> changes(StoredStatistics stored) {
		Map<String, TableStatistics> changes = new HashMap<>();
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

	private boolean write(NodeSession session, StoredStatistics stored, List<String> statements) throws IOException {
		this.attempts++;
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

	private record Measured(TableStatistics statistics, Map<String, ColumnSummary> columns, String definitions,
			long idSpan, long logIndex, long start, long restsUntil) {

	}

}
