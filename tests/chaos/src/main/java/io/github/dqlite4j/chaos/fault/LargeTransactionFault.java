package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.sql.Connection;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.testing.Sql;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Inserts, updates, indexes and deletes many megabytes, each in one transaction.
 * Sometimes one node or all are killed during one of these. Each must be applied whole or
 * not at all, and succeed in the end. A transaction above the limit that the nodes were
 * given must be refused.
 */
final class LargeTransactionFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(LargeTransactionFault.class);

	private static final int MOST_ROWS = 40_000;

	private static final int TOO_MANY_ROWS = 100_000;

	private static final int LONGEST_MILLIS = 2_000;

	/** The number of rows, and the number of those that are updated. */
	private static final String STATE = "SELECT count(*), count(*) FILTER (WHERE content GLOB '*1') FROM freight";

	private final boolean mayKill;

	LargeTransactionFault(boolean mayKill) {
		this.mayKill = mayKill;
	}

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException {
		String database = cluster.databases().get(0);
		int rows = random.nextInt(MOST_ROWS / 4, MOST_ROWS);
		Member leader = cluster.leader();
		cluster.repeat(database, (connection) -> execute(connection, "DROP TABLE IF EXISTS freight",
				"CREATE TABLE freight (id INTEGER PRIMARY KEY, content TEXT NOT NULL)"));
		List<Runnable> changes = List.of(() -> change(cluster, insert(rows), "0|0", rows + "|0"),
				() -> change(cluster, "UPDATE freight SET content = " + Cargo.content("id * 10 + 1"), rows + "|0",
						rows + "|" + rows),
				() -> change(cluster, "CREATE INDEX IF NOT EXISTS freight_content ON freight (substr(content, 500))",
						rows + "|" + rows, rows + "|" + rows),
				() -> change(cluster, "VACUUM", rows + "|" + rows, rows + "|" + rows),
				() -> change(cluster, "DELETE FROM freight WHERE id > 0", rows + "|" + rows, "0|0"));
		int killedIn = (this.mayKill && random.nextInt(4) > 0) ? random.nextInt(changes.size()) : -1;
		for (int i = 0; i < changes.size(); i++) {
			CompletableFuture<Void> restart = (i == killedIn) ? killSoon(cluster, random)
					: CompletableFuture.completedFuture(null);
			try {
				changes.get(i).run();
			}
			finally {
				restart.join();
			}
		}
		cluster.repeat(database, LargeTransactionFault::exceedLimit);
		cluster.repeat(database, (connection) -> execute(connection, "DROP TABLE IF EXISTS freight", "VACUUM"));
		logger.info("{} rows, {}, {}", rows,
				(killedIn >= 0) ? "with a kill in step " + (killedIn + 1) : "without a kill",
				(cluster.leader() == leader) ? "same leader" : "another leader");
	}

	private static CompletableFuture<Void> killSoon(ChaosCluster cluster, Random random) throws IOException {
		List<Member> victims = (random.nextInt(4) == 0) ? cluster.members() : List.of(Victim.choose(cluster, random));
		return CompletableFuture.runAsync(() -> {
			victims.forEach(Member::kill);
			victims.forEach(Member::start);
		}, CompletableFuture.delayedExecutor(random.nextInt(LONGEST_MILLIS), TimeUnit.MILLISECONDS));
	}

	private static String insert(int rows) {
		return Cargo.numbers(rows) + " INSERT OR REPLACE INTO freight SELECT i, " + Cargo.content("i * 10") + " FROM n";
	}

	/**
	 * Run a statement that may be repeated, until it is acknowledged.
	 */
	private static void change(ChaosCluster cluster, String sql, String before, String after) {
		String database = cluster.databases().get(0);
		cluster.repeat(database, (connection) -> {
			requireState(connection, Anomaly.TORN, "before " + sql, List.of(before, after));
			return execute(connection, sql);
		});
		cluster.repeat(database,
				(connection) -> requireState(connection, Anomaly.LOST, "after " + sql, List.of(after)));
	}

	/**
	 * Read in a transaction that writes, since an isolated leader may have old data.
	 */
	private static boolean requireState(Connection connection, Anomaly anomaly, String when, List<String> allowed)
			throws SQLException {
		connection.setAutoCommit(false);
		Sql.execute(connection, "UPDATE fence SET passed = passed + 1");
		String state = Sql.rows(connection, STATE).get(0);
		connection.setAutoCommit(true);
		if (!allowed.contains(state)) {
			throw new ViolationException(anomaly,
					when + ", the numbers of rows and updated rows are " + state + " instead of " + allowed);
		}
		return true;
	}

	private static boolean exceedLimit(Connection connection) throws SQLException {
		try {
			Sql.execute(connection, insert(TOO_MANY_ROWS));
		}
		catch (SQLException ex) {
			if (!"53100".equals(ex.getSQLState())) {
				throw ex;
			}
			return requireState(connection, Anomaly.FAILED_BUT_APPLIED, "after a refusal", List.of("0|0"));
		}
		throw new ViolationException(Anomaly.NOT_ENDED, "a transaction of " + TOO_MANY_ROWS + " KB was not refused");
	}

	private static boolean execute(Connection connection, String... statements) throws SQLException {
		Sql.execute(connection, statements);
		return true;
	}

}
