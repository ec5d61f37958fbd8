package io.github.dqlite4j.chaos.workload;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.util.Random;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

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

	private static final double LONGEST_THOUGHT_MILLIS = 200;

	private final String name;

	private final Pool pool;

	private final Incidents incidents;

	private final Setup setup;

	private final boolean mayDeadlock;

	private final AtomicLong successes = new AtomicLong();

	/**
	 * Create a client.
	 * @param name the name in histories
	 * @param pool the connection pool
	 * @param incidents records violations
	 * @param setup the configuration of its application
	 * @param mayDeadlock whether its transactions lock in different orders
	 */
	Client(String name, Pool pool, Incidents incidents, Setup setup, boolean mayDeadlock) {
		this.mayDeadlock = mayDeadlock;
		this.setup = setup;
		this.name = name;
		this.pool = pool;
		this.incidents = incidents;
	}

	/**
	 * Return whether others can write while one of its transactions is open.
	 */
	boolean locksRows(Mode mode) {
		return this.setup.rowLocks() && (mode == Mode.READ_COMMITTED || mode == Mode.AUTOCOMMIT);
	}

	/**
	 * With row locks, pause inside a transaction in half of the calls, for 1 to 200 ms.
	 * Each order of magnitude is equally likely, so that contended rows still see many
	 * commits.
	 */
	void think(Random random) {
		if (this.setup.rowLocks() && random.nextBoolean()) {
			double millis = Math.pow(LONGEST_THOUGHT_MILLIS, random.nextDouble());
			LockSupport.parkNanos((long) (millis * TimeUnit.MILLISECONDS.toNanos(1)));
		}
	}

	/**
	 * Run a transaction once.
	 * @param mode the transaction mode
	 * @param work the content of the transaction
	 */
	<T> Attempt<T> attempt(Mode mode, Work<T> work) {
		return attempt(mode, work, true, false);
	}

	/**
	 * Run a transaction once, inside one that locks rows. It borrows from the spare pool,
	 * because outer transactions may have all other connections.
	 * @param work the content of the transaction
	 * @param commits whether to commit it, or to roll it back
	 */
	<T> Attempt<T> attemptInside(Work<T> work, boolean commits) {
		Attempt<T> attempt = attempt(Mode.READ_COMMITTED, work, commits, this.setup.rowLocks());
		return commits ? attempt : rolledBack(attempt);
	}

	/**
	 * Run a transaction once, and roll it back.
	 * @param mode the transaction mode, other than auto-commit
	 * @param work the content of the transaction
	 */
	<T> Attempt<T> attemptAndRollBack(Mode mode, Work<T> work) {
		return rolledBack(attempt(mode, work, false, false));
	}

	private static <T> Attempt<T> rolledBack(Attempt<T> attempt) {
		Outcome outcome = (attempt.outcome() == Outcome.OK) ? Outcome.ROLLED_BACK : Outcome.FAILED;
		return new Attempt<>(attempt.start(), attempt.end(), outcome, attempt.value(), attempt.failure());
	}

	private <T> Attempt<T> attempt(Mode mode, Work<T> work, boolean commits, boolean isSpare) {
		long start = System.nanoTime();
		Attempt<T> attempt;
		try {
			T value = run(mode, work, commits, isSpare);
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

	private <T> T run(Mode mode, Work<T> work, boolean commits, boolean isSpare) throws SQLException {
		Connection connection = this.pool.getConnection(isSpare);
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
		boolean deadlocked = this.mayDeadlock && locksRows(mode) && ExceptionTable.isDeadlock(ex);
		Outcome outcome = deadlocked ? Outcome.FAILED : ExceptionTable.outcome(ex, mode == Mode.READ_ONLY);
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
	 * can still be applied. That takes the whole lock, which waits for parked
	 * transactions.
	 * @param work the query, which may run several times
	 * @return the last attempt, which is successful unless there was no service for a
	 * long time
	 */
	<T> Attempt<T> lookUp(Work<T> work) {
		long end = System.nanoTime() + this.setup.deadline(PATIENCE).toNanos();
		Mode mode = this.setup.rowLocks() ? Mode.SERIALIZABLE : Mode.READ_COMMITTED;
		while (true) {
			Attempt<T> attempt = attempt(mode, (connection) -> {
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
