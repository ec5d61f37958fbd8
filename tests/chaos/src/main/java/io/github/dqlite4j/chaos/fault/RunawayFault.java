package io.github.dqlite4j.chaos.fault;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.concurrent.CompletableFuture;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Member;
import io.github.dqlite4j.chaos.cluster.NodeProbe;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.workload.ExceptionTable;
import io.github.dqlite4j.testing.Awaiting;
import org.jspecify.annotations.Nullable;
import org.slf4j.Logger;
import org.slf4j.LoggerFactory;

/**
 * Runs many statements at once that never end, or that need more memory than a node
 * allows. Commits must go on beside the queries. A timeout, {@code cancel()} or a dropped
 * connection must end each statement on the node, and none may be applied.
 */
final class RunawayFault implements Fault {

	private static final Logger logger = LoggerFactory.getLogger(RunawayFault.class);

	/** The name by which the statements are found on a node. */
	private static final String NAME = "runaway";

	private static final String ENDLESS = "WITH RECURSIVE " + NAME + " (i) AS (SELECT 1 UNION ALL SELECT i + 1 FROM "
			+ NAME + ") SELECT count(*) FROM " + NAME;

	/**
	 * They take about 400 MB, so that a node without limits does not fill the machine.
	 */
	private static final List<String> HOGS = List.of(
			"SELECT a.content || b.id AS " + NAME + " FROM cargo a, cargo b WHERE b.id <= 80 ORDER BY 1",
			"SELECT length(group_concat(a.content)) AS " + NAME + " FROM cargo a, cargo b WHERE b.id <= 80",
			"/* verbatim */ INSERT INTO cargo SELECT NULL AS " + NAME
					+ ", -1, a.content FROM cargo a, cargo b WHERE b.id <= 80");

	private static final int MOST_STATEMENTS = 24;

	private static final int MOST_HOGS = 3;

	private static final int LONGEST_SECONDS = 3;

	private static final Duration PATIENCE = Duration.ofSeconds(30);

	@Override
	public void run(ChaosCluster cluster, Random random) throws IOException, InterruptedException {
		Cargo cargo = new Cargo(cluster);
		List<Runaway> runaways = new ArrayList<>();
		try {
			if (random.nextInt(3) == 0) {
				for (int i = random.nextInt(MOST_HOGS); i >= 0; i--) {
					runaways.add(new Runaway(cluster, cargo, HOGS.get(random.nextInt(HOGS.size())), Ending.LIMIT, 0)
						.start());
				}
			}
			else {
				runEndless(cluster, cargo, runaways, random);
			}
			awaitEnd(cluster, runaways);
		}
		finally {
			runaways.forEach(Runaway::drop);
		}
		cargo.check(Outcome.FAILED, "a runaway write");
	}

	private static void runEndless(ChaosCluster cluster, Cargo cargo, List<Runaway> runaways, Random random)
			throws IOException, InterruptedException {
		for (int i = random.nextBoolean() ? MOST_STATEMENTS : 1 + random.nextInt(MOST_STATEMENTS); i > 0; i--) {
			runaways.add(endless(cluster, cargo, ENDLESS, random));
		}
		// beside running queries, so many TLS handshakes would take minutes
		runaways.forEach(Runaway::start);
		Victim.last(random, LONGEST_SECONDS * 1000);
		cluster.write(cargo.database());
		// half of the rows are changed when it gets stuck
		String write = Cargo.update(cargo.ticket()) + " AND (id < " + Cargo.ROWS / 2 + " OR (" + ENDLESS + ") > 0)";
		for (int i = random.nextInt(MOST_HOGS + 1); i > 0; i--) {
			runaways.add(endless(cluster, cargo, write, random).start());
		}
		Victim.last(random, LONGEST_SECONDS * 1000);
	}

	private static Runaway endless(ChaosCluster cluster, Cargo cargo, String sql, Random random) {
		Ending ending = List.of(Ending.TIMEOUT, Ending.CANCEL, Ending.DROP).get(random.nextInt(3));
		return new Runaway(cluster, cargo, sql, ending,
				(ending == Ending.TIMEOUT) ? 1 + random.nextInt(LONGEST_SECONDS) : 0);
	}

	private static void awaitEnd(ChaosCluster cluster, List<Runaway> runaways) {
		if (!Awaiting.holdsWithin(cluster.setup().deadline(PATIENCE),
				() -> runaways.stream().filter(Runaway::end).count() == runaways.size())) {
			throw new ViolationException(Anomaly.NOT_ENDED, "clients still wait for "
					+ runaways.stream().filter((runaway) -> !runaway.failure.isDone()).toList());
		}
		Map<String, Integer> ends = new TreeMap<>();
		runaways.forEach((runaway) -> ends.merge(runaway.ending + " " + runaway.state(), 1, Integer::sum));
		logger.info("{}", ends);
		for (Member member : cluster.members()) {
			if (!Awaiting.holdsWithin(cluster.setup().deadline(PATIENCE), () -> isFree(cluster, member))) {
				throw new ViolationException(Anomaly.NOT_ENDED,
						member + " still runs a statement whose client has given up, or does not answer");
			}
		}
	}

	private static boolean isFree(ChaosCluster cluster, Member member) throws Exception {
		try (NodeProbe probe = new NodeProbe(member.address(), cluster.setup().tls())) {
			return probe.activeStatements()
				.stream()
				.noneMatch((sql) -> sql.contains(NAME) || sql.contains("UPDATE cargo"));
		}
	}

	private enum Ending {

		TIMEOUT, CANCEL, DROP, LIMIT

	}

	/**
	 * A statement with its own connection and thread.
	 */
	private static final class Runaway {

		private final String sql;

		private final Ending ending;

		private final Connection connection;

		private final Statement statement;

		private final CompletableFuture<@Nullable Exception> failure = new CompletableFuture<>();

		Runaway(ChaosCluster cluster, Cargo cargo, String sql, Ending ending, int timeout) {
			this.sql = sql;
			this.ending = ending;
			try {
				this.connection = DriverManager.getConnection(cluster.url(cargo.database()) + "&readTimeout=0", "",
						cluster.setup().password());
				this.statement = this.connection.createStatement();
				this.statement.setQueryTimeout(timeout);
			}
			catch (SQLException ex) {
				throw new ViolationException(Anomaly.HANG, "there is no connection beside runaway statements", ex);
			}
		}

		Runaway start() {
			Thread thread = new Thread(this::execute, NAME);
			thread.setDaemon(true);
			thread.start();
			return this;
		}

		private void execute() {
			try {
				this.statement.execute(this.sql);
				this.failure.complete(null);
			}
			catch (SQLException | RuntimeException ex) {
				this.failure.complete(ex);
			}
		}

		/**
		 * End the statement, which may not have begun yet.
		 * @return whether it has ended
		 */
		boolean end() {
			if (this.ending == Ending.DROP) {
				drop();
			}
			else if (this.ending == Ending.CANCEL && !this.failure.isDone()) {
				try {
					this.statement.cancel();
				}
				catch (SQLException ex) {
					// the statement has ended meanwhile, or it is found to be still
					// running
				}
			}
			return this.failure.isDone();
		}

		void drop() {
			try {
				this.connection.abort(Runnable::run);
			}
			catch (SQLException ex) {
				throw new ViolationException(Anomaly.UNEXPECTED_EXCEPTION, "abort", ex);
			}
		}

		String state() {
			Exception ex = this.failure.join();
			if (ex == null) {
				throw new ViolationException(Anomaly.NOT_ENDED, this + " has succeeded");
			}
			if (ex instanceof SQLException failed
					&& (this.ending == Ending.DROP || ExceptionTable.outcome(failed, false) != null)) {
				return String.valueOf(failed.getSQLState());
			}
			throw new ViolationException(Anomaly.UNEXPECTED_EXCEPTION, toString(), ex);
		}

		@Override
		public String toString() {
			return this.sql + " (" + this.ending + ")";
		}

	}

}
