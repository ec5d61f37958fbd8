package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.SQLException;

import io.github.dqlite4j.jdbc.FailureOutcome;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import org.flywaydb.core.api.logging.Log;
import org.flywaydb.core.api.logging.LogFactory;

/**
 * The lock of the definitions, acquired before the first statement of a transaction. The
 * driver's busy timeout may be too short for a long migration of another instance, so
 * this class waits as long as Flyway is configured to wait for locks.
 */
final class WriteLock {

	private static final Log LOG = LogFactory.getLog(WriteLock.class);

	private final Connection connection;

	private final LockRetries retries;

	private boolean held;

	private boolean waiting;

	WriteLock(Connection connection, LockRetries retries) {
		this.retries = retries;
		this.connection = connection;
	}

	/**
	 * Acquire the lock if the connection is in a transaction without it.
	 * @throws SQLException if this fails for another reason than a lock held by others
	 */
	void acquire() throws SQLException {
		if (this.held || this.connection.getAutoCommit()) {
			return;
		}
		this.waiting = false;
		this.retries.run(this::tryAcquire,
				() -> this.connection.unwrap(HookableConnection.class).otherClients().isWriterWorking(),
				"Interrupted while waiting for the write lock of " + this.connection.getMetaData().getURL(),
				"Another connection is still holding the write lock of " + this.connection.getMetaData().getURL()
						+ ". Check whether another instance is still migrating. To wait longer, increase "
						+ "flyway.lockRetryCount (in Spring Boot spring.flyway.lock-retry-count).");
		this.held = true;
	}

	private boolean tryAcquire() throws SQLException {
		try {
			this.connection.unwrap(HookableConnection.class).lockForMigration();
			return true;
		}
		catch (SQLException ex) {
			if (FailureOutcome.of(ex) != FailureOutcome.ROLLED_BACK) {
				throw ex;
			}
			this.connection.rollback();
			if (!this.waiting) {
				this.waiting = true;
				LOG.info("Waiting for the write lock of " + this.connection.getMetaData().getURL()
						+ ": another instance is migrating or writing. Flyway keeps trying beyond the busy timeout ("
						+ ex.getMessage() + ")");
			}
			return false;
		}
	}

	/**
	 * Record that the transaction has ended.
	 */
	void released() {
		this.held = false;
	}

}
