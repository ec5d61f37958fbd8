package io.github.dqlite4j.chaos;

import java.io.IOException;
import java.sql.Connection;
import java.sql.DriverManager;
import java.sql.SQLException;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.check.ViolationException;
import io.github.dqlite4j.chaos.cluster.ChaosCluster;
import io.github.dqlite4j.chaos.cluster.Replicas;
import io.github.dqlite4j.chaos.setup.Setup;
import io.github.dqlite4j.chaos.workload.ExceptionTable;
import io.github.dqlite4j.testing.Awaiting;
import io.github.dqlite4j.testing.Sheets;
import io.github.dqlite4j.testing.Sql;

/**
 * A database of ten times the nodes' cache. A client changes and reads rows all over it,
 * which also pushes the pages of the workloads out of the cache.
 */
final class Ballast implements AutoCloseable {

	private static final String DATABASE = "ballast";

	private static final int WRITTEN_ROWS = 64;

	private static final int READ_ROWS = 1000;

	private static final long PAUSE_MILLIS = 200;

	private final ChaosCluster cluster;

	private final Setup setup;

	private final Random random;

	/**
	 * For each row, the last version that was acknowledged, and the last that was sent.
	 */
	private final int[] acknowledged;

	private final int[] sent;

	private final ScheduledExecutorService client = Executors.newSingleThreadScheduledExecutor();

	private final Future<?> work;

	private int version;

	Ballast(ChaosCluster cluster, Setup setup, long seed) {
		this.cluster = cluster;
		this.setup = setup;
		this.random = new Random(seed);
		this.acknowledged = new int[setup.dataMegabytes() * Sheets.PER_MEGABYTE];
		this.sent = this.acknowledged.clone();
		cluster.repeat(DATABASE, (connection) -> {
			Sheets.create(connection, setup.dataMegabytes());
			return true;
		});
		this.work = this.client.scheduleWithFixedDelay(this::step, 0, PAUSE_MILLIS, TimeUnit.MILLISECONDS);
	}

	private void step() {
		int distance = this.sent.length / WRITTEN_ROWS;
		int first = this.random.nextInt(distance);
		int next = ++this.version;
		try (Connection connection = DriverManager.getConnection(this.setup.url(this.cluster.addresses(), DATABASE), "",
				this.setup.password())) {
			IntStream.range(0, WRITTEN_ROWS).forEach((i) -> this.sent[first + i * distance] = next);
			// a write that was given up must not overtake a later one
			Sql.execute(connection, Sheets.write(first, WRITTEN_ROWS, distance, next) + " WHERE version < " + next);
			IntStream.range(0, WRITTEN_ROWS).forEach((i) -> this.acknowledged[first + i * distance] = next);
			check(connection, this.random.nextInt(this.sent.length - READ_ROWS), READ_ROWS);
		}
		catch (SQLException ex) {
			// the workloads judge which other errors a fault may cause
			if ("XX001".equals(ex.getSQLState()) && ExceptionTable.outcome(ex, false) == null) {
				throw new ViolationException(Anomaly.TORN, "the ballast is damaged: " + ex);
			}
		}
	}

	private void check(Connection connection, int first, int count) throws SQLException {
		List<String> rows = Sheets.read(connection, "id >= " + first + " AND id < " + (first + count));
		if (rows.size() != count) {
			throw new ViolationException(Anomaly.TORN, rows.size() + " of " + count + " rows of the ballast are right");
		}
		for (int id = first; id < first + count; id++) {
			int found = Integer.parseInt(rows.get(id - first).split("\\|")[1]);
			if (found < this.acknowledged[id] || found > this.sent[id]) {
				throw new ViolationException(Anomaly.LOST,
						"row " + id + " of the ballast has version " + found + ", not " + this.acknowledged[id]);
			}
		}
	}

	/**
	 * Stop the client, and check all rows and all members.
	 */
	void verify() throws IOException, InterruptedException {
		this.client.shutdown();
		Awaiting.until("the client of the ballast has stopped", this.client::isTerminated);
		try {
			if (!this.work.isCancelled()) {
				this.work.get();
			}
		}
		catch (ExecutionException ex) {
			throw (ex.getCause() instanceof ViolationException violation) ? violation : new IllegalStateException(ex);
		}
		this.cluster.repeat(DATABASE, (connection) -> {
			check(connection, 0, this.sent.length);
			return true;
		});
		new Replicas(this.cluster.addresses(), this.setup.tls()).awaitEqual(DATABASE, Awaiting.DEADLINE);
	}

	@Override
	public void close() {
		this.client.shutdownNow();
	}

}
