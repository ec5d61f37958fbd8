package io.github.dqlite4j.chaos.fault;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.testing.Sql;

/**
 * A table beside those of a workload that shows whether a write is applied whole or not
 * at all. A write gives all rows a new generation. It only does so while that is the
 * number in the table {@code ticket}, so it can't be applied after it was checked.
 */
final class Cargo {

	/**
	 * With 1 KB each, enough for a checkpoint. A node in 512 MB can still change and copy
	 * them in one transaction.
	 */
	static final int ROWS = 5_000;

	static final String COLUMNS = "(id INTEGER PRIMARY KEY, generation INTEGER NOT NULL, content TEXT NOT NULL)";

	private final ChaosCluster cluster;

	private final String database;

	private long generation;

	private long ticket;

	/**
	 * Create the table if it is missing.
	 */
	Cargo(ChaosCluster cluster) {
		this.cluster = cluster;
		this.database = cluster.databases().get(0);
		cluster.repeat(this.database, (connection) -> {
			Sql.execute(connection, "CREATE TABLE IF NOT EXISTS ticket AS SELECT 0 AS number",
					"CREATE TABLE IF NOT EXISTS cargo " + COLUMNS,
					numbers(ROWS) + " INSERT OR IGNORE INTO cargo SELECT i, 0, " + content("0") + " FROM n");
			return true;
		});
		inspect();
	}

	/**
	 * Return the beginning of a statement that has the table {@code n} with the numbers
	 * {@code i} from 1.
	 * @param count how many; -1 for no end
	 */
	static String numbers(int count) {
		return "WITH RECURSIVE n (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM n LIMIT " + count + ")";
	}

	static String content(String generation) {
		return "printf('%01000d', " + generation + ")";
	}

	/**
	 * Return the statement that writes a generation. It ends with a condition.
	 */
	static String update(long generation) {
		return "UPDATE cargo SET generation = " + generation + ", content = " + content(Long.toString(generation))
				+ " WHERE (SELECT number FROM ticket) = " + generation;
	}

	String database() {
		return this.database;
	}

	/**
	 * Return the generation that the next write must use.
	 */
	long ticket() {
		return this.ticket;
	}

	/**
	 * Take the write lock, check the last write, and issue a new ticket.
	 * @param outcome what is known about that write
	 * @param what a description of it
	 * @return whether it was applied
	 */
	boolean check(Outcome outcome, String what) {
		long before = this.generation;
		long written = this.ticket;
		inspect();
		boolean applied = this.generation == written;
		if (!applied && (this.generation != before || outcome.isRequired())) {
			throw new ViolationException(Anomaly.LOST, what + " (" + outcome + ") has changed generation " + before
					+ " to " + written + ", but the table has " + this.generation);
		}
		if (applied && !outcome.isAllowed()) {
			throw new ViolationException(Anomaly.FAILED_BUT_APPLIED, what + " was not committed, but is applied");
		}
		return applied;
	}

	private void inspect() {
		this.cluster.repeat(this.database, (connection) -> {
			connection.setAutoCommit(false);
			Sql.execute(connection, "UPDATE ticket SET number = number + 1");
			this.ticket = Sql.number(connection, "SELECT number FROM ticket");
			this.generation = onlyGeneration(connection);
			connection.commit();
			return true;
		});
	}

	private static long onlyGeneration(Connection connection) throws SQLException {
		List<String> found = Sql.rows(connection, "SELECT generation, count(*), count(*) FILTER (WHERE content = "
				+ content("generation") + ") FROM cargo GROUP BY 1");
		List<String> tables = Sql.rows(connection,
				"SELECT name FROM sqlite_schema WHERE type = 'table' AND name LIKE 'cargo%'");
		List<String> integrity = Sql.rows(connection, "PRAGMA integrity_check");
		if (found.size() != 1 || !found.get(0).endsWith("|" + ROWS + "|" + ROWS) || tables.size() != 1
				|| !integrity.equals(List.of("ok"))) {
			throw new ViolationException(Anomaly.TORN, "the tables " + tables + " have these generations, rows and"
					+ " right rows: " + found + "; integrity: " + integrity);
		}
		return Long.parseLong(found.get(0).split("\\|")[0]);
	}

}
