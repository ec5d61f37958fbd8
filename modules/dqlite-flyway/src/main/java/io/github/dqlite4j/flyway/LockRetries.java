package io.github.dqlite4j.flyway;

import java.sql.SQLException;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

import org.flywaydb.core.internal.strategy.RetryStrategy;
import org.flywaydb.core.internal.util.SqlCallable;

/**
 * Repeats the attempts to get a lock. Flyway's default number of them is over after a few
 * minutes, and a migration of a large table takes longer. So with that default, attempts
 * do not count while the holder works.
 *
 * @param count the setting {@code lockRetryCount}
 */
record LockRetries(int count) {

	private static final int DEFAULT = 50;

	private static final long PAUSE_NANOS = TimeUnit.SECONDS.toNanos(1);

	/**
	 * Get the lock.
	 * @param attempt tries it once
	 * @param holderWorks tells after a failed attempt whether the holder works
	 * @param interrupted the message for an interrupt
	 * @param exceeded the message if no attempt is left
	 */
	void run(SqlCallable<Boolean> attempt, SqlCallable<Boolean> holderWorks, String interrupted, String exceeded)
			throws SQLException {
		new RetryStrategy().doWithRetries(() -> {
			while (!attempt.call()) {
				if (this.count != DEFAULT || Thread.currentThread().isInterrupted() || !holderWorks.call()) {
					return false;
				}
				LockSupport.parkNanos(PAUSE_NANOS);
			}
			return true;
		}, interrupted, exceeded);
	}

}
