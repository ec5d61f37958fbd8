package io.github.dqlite4j.benchmarks;

import java.io.PrintStream;
import java.sql.Connection;
import java.sql.SQLException;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.concurrent.locks.LockSupport;

/**
 * Clients that pause before their commits. A transaction that fails is counted, and not
 * repeated.
 */
final class CommittingLoad implements Load {

	private static final PrintStream ERRORS = System.err;

	private final Work work;

	private final Duration pause;

	private final List<Connection> connections;

	private final AtomicInteger failures = new AtomicInteger();

	/**
	 * Create the clients.
	 * @param connections one for each client, without auto-commit
	 */
	CommittingLoad(Work work, Duration pause, List<Connection> connections) {
		this.work = work;
		this.pause = pause;
		this.connections = connections;
	}

	/**
	 * Wait until a value of {@link System#nanoTime()}.
	 */
	static void pauseUntil(long end) {
		for (long left = end - System.nanoTime(); left > 0; left = end - System.nanoTime()) {
			LockSupport.parkNanos(left);
		}
	}

	@Override
	public void operate(int client) throws SQLException {
		Connection connection = this.connections.get(client);
		try {
			this.work.execute(connection);
			pauseUntil(System.nanoTime() + this.pause.toNanos());
			connection.commit();
		}
		catch (SQLException ex) {
			if (this.failures.getAndIncrement() == 0) {
				ERRORS.println("The first failure of a load: " + ex);
			}
			connection.rollback();
		}
	}

	int failures() {
		return this.failures.get();
	}

	/**
	 * Check that no transaction has failed. The loads share their tables, and each
	 * statement has checked its count.
	 */
	@Override
	public void verify() {
		if (failures() > 0) {
			throw new IllegalStateException(failures() + " transactions have failed");
		}
	}

	@Override
	public void close() throws SQLException {
		for (Connection connection : this.connections) {
			connection.close();
		}
	}

	/**
	 * The statements of a transaction.
	 */
	@FunctionalInterface
	interface Work {

		void execute(Connection connection) throws SQLException;

	}

}
