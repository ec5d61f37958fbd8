package io.github.dqlite4j.benchmarks;

import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.Locale;
import java.util.stream.Stream;

import io.github.dqlite4j.testing.Sql;

/**
 * A workload of one of the benchmarks, prepared on a cluster so that it can be run in
 * rounds.
 *
 * @param round runs a round
 * @param resources what to close afterwards
 */
record Trial(Round round, List<AutoCloseable> resources) {

	private static final String BRANCH = "branch";

	private static final String LARGE_UPDATE = "large_update";

	/**
	 * The names of all workloads that need only the driver.
	 */
	static final List<String> NAMES = Stream
		.concat(Stream.<Enum<?>[]>of(Workload.values(), TransactionWorkload.values())
			.flatMap(Stream::of)
			.filter((workload) -> !(workload instanceof TransactionWorkload load && load.usesHibernate()))
			.map((workload) -> workload.name().toLowerCase(Locale.ROOT)), Stream.of(BRANCH, LARGE_UPDATE))
		.toList();

	private static final int PROCESSES = 3;

	private static final int VERSIONED_TABLES = 50;

	private static final int LARGE_MEGABYTES = 40;

	/**
	 * The part of a workload's statements after which the clock is read.
	 */
	private static final double STEP = 0.1;

	/**
	 * Create the tables and connections of a workload.
	 * @param name one of {@link #NAMES}
	 */
	static Trial prepare(String name, Servers servers) throws SQLException {
		String constant = name.toUpperCase(Locale.ROOT);
		if (name.equals(BRANCH)) {
			return branches(servers);
		}
		if (name.equals(LARGE_UPDATE)) {
			return largeUpdates(servers);
		}
		if (Stream.of(Workload.values()).anyMatch((workload) -> workload.name().equals(constant))) {
			return statements(Workload.valueOf(constant), servers);
		}
		return transactions(TransactionWorkload.valueOf(constant), servers);
	}

	private static Trial transactions(TransactionWorkload workload, Servers servers) throws SQLException {
		Load load = workload.open(servers, PROCESSES);
		return new Trial((duration) -> load.run(workload.clients(), duration), List.of(load));
	}

	private static Trial statements(Workload workload, Servers servers) throws SQLException {
		String url = servers.url(Route.DIRECT, 0);
		Sql.execute(url, "DROP TABLE IF EXISTS item", "DROP TABLE IF EXISTS sale");
		Database database = Database.create(url, Database.ROWS);
		JdbcContender contender = new JdbcContender(url, Database.ROWS);
		int operations = workload.operations((workload == Workload.BATCH_INSERT) ? 1 : STEP);
		return new Trial((duration) -> {
			long nanos = 0;
			long done = 0;
			while (nanos < duration.toNanos()) {
				if (workload.inserts()) {
					database.prepare();
				}
				Measurement measurement = contender.run(workload, operations);
				if (workload.inserts()) {
					database.verify(operations);
				}
				nanos += measurement.nanos();
				done += measurement.operations();
			}
			return new Measurement(done, nanos, 0);
		}, List.of(contender, database));
	}

	private static Trial branches(Servers servers) throws SQLException {
		Connection connection = Servers
			.connect(servers.url(Route.DIRECT, 0).replace(Database.NAME, "versioned") + "&versions=true");
		connection.setAutoCommit(false);
		for (int i = 0; i < VERSIONED_TABLES; i++) {
			Sql.execute(connection, "CREATE TABLE t" + i + " (id INTEGER PRIMARY KEY, name TEXT, price INT)");
		}
		connection.setAutoCommit(true);
		Sql.rows(connection, "CALL dolt_commit('-Am', 'tables')");
		return new Trial((duration) -> {
			long nanos = 0;
			long done = 0;
			for (long end = System.nanoTime() + duration.toNanos(); done == 0 || System.nanoTime() < end; done++) {
				long start = System.nanoTime();
				Sql.rows(connection, "CALL dolt_branch('b')");
				nanos += System.nanoTime() - start;
				Sql.rows(connection, "CALL dolt_branch('-D', 'b')");
			}
			return new Measurement(done, nanos, 0);
		}, List.of(connection));
	}

	/**
	 * A round is one statement, however long it takes.
	 */
	private static Trial largeUpdates(Servers servers) throws SQLException {
		Connection connection = Servers.connect(servers.url(Route.DIRECT, 0));
		Sql.execute(connection, "/* verbatim */ CREATE TABLE t (id INTEGER PRIMARY KEY, v TEXT)");
		for (int i = 0; i < LARGE_MEGABYTES; i++) {
			Sql.execute(connection, Database.MEGABYTE_OF_ROWS);
		}
		return new Trial((duration) -> {
			long start = System.nanoTime();
			Sql.execute(connection, "UPDATE t SET v = substr(v, 2) || substr(v, 1, 1)");
			return new Measurement(1, System.nanoTime() - start, 0);
		}, List.of(connection));
	}

	/**
	 * A round of a workload.
	 */
	@FunctionalInterface
	interface Round {

		Measurement run(Duration duration) throws SQLException, InterruptedException;

	}

}
