package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

import io.github.dqlite4j.chaos.check.Anomaly;
import io.github.dqlite4j.chaos.history.Outcome;
import io.github.dqlite4j.chaos.setup.Setup;

/**
 * A client with connections from a pool. It retries transactions as the documentation of
 * the driver recommends. Used by one thread.
 */
public final class Client {

	/**
	 * The time limit for an operation with retries.
	 */
	static final Duration PATIENCE = Duration.ofSeconds(90);

	/**
	 * The time limit for a single transaction: a connection of the pool (30 s), a leader
	 * (15 s) and responses (30 s).
	 */
	private static final Duration LIMIT = Duration.ofSeconds(120);

	private static final int REPETITIONS = 10;

	private static final int PAUSE_MILLIS = 20;

	private final String name;

	private final Pool pool;

	private final Incidents incidents;

	private final Setup setup;

	private final AtomicLong successes = new AtomicLong();

	/**
	 * Create a client.
	 * @param name the name in histories
	 * @param pool the connection pool
	 * @param incidents records violations
	 * @param setup the configuration of clients
	 */
	Client(String name, Pool pool, Incidents incidents, Setup setup) {
		this.setup = setup;
		this.name = name;
		this.pool = pool;
		this.incidents = incidents;
	}

	/**
	 * Return whether a failed statement aborts its transaction.
	 */
	boolean abortsOnError() {
		return this.setup.strict();
	}

	/**
	 * Run a transaction once.
	 * @param mode the transaction mode
	 * @param work the content of the transaction
	 */
	<T> Attempt<T> attempt(Mode mode, Work<T> work) {
		return attempt(mode, work, true);
	}

	/**
	 * Run a transaction once, and roll it back.
	 * @param mode the transaction mode, other than auto-commit
	 * @param work the content of the transaction
	 */
	<T> Attempt<T> attemptAndRollBack(Mode mode, Work<T> work) {
		Attempt<T> attempt = attempt(mode, work, false);
		Outcome outcome = (attempt.outcome() == Outcome.OK) ? Outcome.ROLLED_BACK : Outcome.FAILED;
		return new Attempt<>(attempt.start(), attempt.end(), outcome, attempt.value(), attempt.failure());
	}

	private <T> Attempt<T> attempt(Mode mode, Work<T> work, boolean commits) {
		long start = System.nanoTime();
		Attempt<T> attempt;
		try {
			T value = run(mode, work, commits);
			this.successes.incrementAndGet();
			attempt = new Attempt<>(start, System.nanoTime(), Outcome.OK, value, null);
		}
		catch (SQLException ex) {
			attempt = new Attempt<>(start, System.nanoTime(), outcome(mode, ex), null, ex);
		}
		long nanos = attempt.end() - start;
		this.incidents.duration(nanos);
		if (nanos > this.setup.deadline(LIMIT).toNanos()) {
			this.incidents.violation(Anomaly.HANG, this + " waited " + TimeUnit.NANOSECONDS.toSeconds(nanos)
					+ " s for a transaction that ended with " + attempt);
		}
		return attempt;
	}

	private <T> T run(Mode mode, Work<T> work, boolean commits) throws SQLException {
		Connection connection = this.pool.getConnection();
		try {
			if (mode == Mode.AUTOCOMMIT) {
				return work.run(connection);
			}
			connection.setReadOnly(mode == Mode.READ_ONLY);
			connection.setTransactionIsolation(mode.isolation());
			connection.setAutoCommit(false);
			try {
				T value = work.run(connection);
				if (commits) {
					connection.commit();
				}
				else {
					connection.rollback();
				}
				return value;
			}
			catch (SQLException ex) {
				rollback(connection, ex);
				throw ex;
			}
		}
		finally {
			close(connection);
		}
	}

	private static void rollback(Connection connection, SQLException cause) {
		try {
			connection.rollback();
		}
		catch (SQLException ex) {
			// the first exception determines the outcome
			cause.addSuppressed(ex);
		}
	}

	/**
	 * Return a connection to the pool. Like in frameworks, a failure here has no
	 * influence on the outcome of the transaction.
	 */
	private void close(Connection connection) {
		try {
			connection.close();
		}
		catch (SQLException ex) {
			this.incidents.exception("when a connection was closed: " + describe(ex));
		}
	}

	private Outcome outcome(Mode mode, SQLException ex) {
		if (Thread.currentThread().isInterrupted()) {
			// the round has ended, and the pool is closed
			return Outcome.UNKNOWN;
		}
		Outcome outcome = ExceptionTable.outcome(ex, mode == Mode.READ_ONLY);
		if (outcome == null) {
			this.incidents.violation(Anomaly.UNEXPECTED_EXCEPTION, this + ", " + mode, ex);
			return Outcome.UNKNOWN;
		}
		this.incidents.exception(describe(ex));
		return outcome;
	}

	private static String describe(SQLException ex) {
		return ex.getClass().getSimpleName() + " " + ex.getSQLState();
	}

	/**
	 * Run a transaction and retry it when the driver allows it.
	 * @param mode the transaction mode
	 * @param work the content of the transaction
	 * @return the last attempt, with the start of the first one
	 */
	<T> Attempt<T> repeat(Mode mode, Work<T> work) {
		long start = System.nanoTime();
		Attempt<T> attempt = attempt(mode, work);
		for (int i = 0; i < REPETITIONS && attempt.isToBeRepeated(); i++) {
			pause();
			attempt = attempt(mode, work);
		}
		return new Attempt<>(start, attempt.end(), attempt.outcome(), attempt.value(), attempt.failure());
	}

	/**
	 * Run a query in a transaction that also writes. After its commit, no earlier request
	 * can still be applied.
	 * @param work the query, which may run several times
	 * @return the last attempt, which is successful unless there was no service for a
	 * long time
	 */
	<T> Attempt<T> lookUp(Work<T> work) {
		long end = System.nanoTime() + this.setup.deadline(PATIENCE).toNanos();
		while (true) {
			Attempt<T> attempt = attempt(Mode.READ_COMMITTED, (connection) -> {
				try (Statement statement = connection.createStatement()) {
					statement.executeUpdate("UPDATE fence SET passed = passed + 1");
				}
				return work.run(connection);
			});
			if (attempt.outcome() == Outcome.OK || System.nanoTime() > end || Thread.currentThread().isInterrupted()) {
				return attempt;
			}
			pause();
		}
	}

	/**
	 * Run statements that may be repeated.
	 * @param statements the statements
	 */
	void prepare(String... statements) {
		for (String sql : statements) {
			long end = System.nanoTime() + this.setup.deadline(PATIENCE).toNanos();
			Attempt<Integer> attempt;
			do {
				attempt = repeat(Mode.AUTOCOMMIT, (connection) -> {
					try (Statement statement = connection.createStatement()) {
						return statement.executeUpdate(sql);
					}
				});
			}
			while (attempt.outcome() != Outcome.OK && System.nanoTime() < end);
			attempt.require();
		}
	}

	private static void pause() {
		try {
			TimeUnit.MILLISECONDS.sleep(PAUSE_MILLIS);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
		}
	}

	/**
	 * Return the number of successful transactions.
	 */
	long successes() {
		return this.successes.get();
	}

	@Override
	public String toString() {
		return this.name;
	}

}
