package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.sql.SQLTransactionRollbackException;
import java.util.concurrent.Callable;

import io.github.dqlite4j.flyway.internal.NotAppliedNote;
import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import org.flywaydb.core.api.FlywayException;
import org.flywaydb.core.api.logging.Log;
import org.flywaydb.core.api.logging.LogFactory;
import org.flywaydb.core.internal.exception.FlywaySqlException;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that only one instance migrates at a time, with the write lock of the database.
 * The lock is acquired before the schema history is read, so that the history can't
 * change until the transaction commits. A migration and its entry in the history are
 * committed together or not at all.
 * <p>
 * A migration that can't run in a transaction has to leave it. During this time, a
 * {@linkplain MigrationLease row in the history} keeps other instances out.
 * <p>
 * Flyway asks for the lock before it knows whether anything is pending. So a step is
 * first tried without it. If it finds work, it ends before that begins, and runs again
 * with the lock, which reads the history again.
 */
final class MigrationLock {

	private static final Log LOG = LogFactory.getLog(MigrationLock.class);

	private final DqliteDatabase database;

	private final Connection connection;

	private final MigrationConnection transactions;

	/**
	 * Whether a step has needed the lock. Later ones are not tried without it, which
	 * would double Flyway's work for each script.
	 */
	private boolean hasFoundWork;

	/**
	 * Who had the lease at the last attempt.
	 */
	private MigrationLease.@Nullable Holder holder;

	/**
	 * Create the lock.
	 * @param connection the connection
	 * @param transactions intercepts its transactions
	 */
	MigrationLock(DqliteDatabase database, Connection connection, MigrationConnection transactions) {
		this.database = database;
		this.connection = connection;
		this.transactions = transactions;
	}

	/**
	 * Run code with the lock. Within a transaction, the lock is already held or will be
	 * acquired by the first statement.
	 */
	<T> T execute(DqliteTable history, Callable<T> callable) {
		try {
			if (!this.connection.getAutoCommit()) {
				return callable.call();
			}
			MigrationLease lease = new MigrationLease(this.connection, this.database, history);
			this.transactions.beginStep();
			try {
				if (!this.hasFoundWork && history.exists()) {
					try {
						return this.transactions.tryWithoutLock(callable);
					}
					catch (MigrationConnection.LockNeededException ex) {
						LOG.debug("Taking the lock of the schema history table " + history);
					}
				}
				this.hasFoundWork = true;
				acquire(history, lease);
				return executeLocked(callable, lease);
			}
			catch (SQLException | RuntimeException ex) {
				if (!lease.wasTaken() && !this.transactions.hasCommittedPart()) {
					NotAppliedNote.addTo(ex);
				}
				throw ex;
			}
		}
		catch (SQLException ex) {
			throw new FlywaySqlException("Unable to run with the lock of the schema history table " + history, ex);
		}
		catch (RuntimeException ex) {
			throw ex;
		}
		catch (Exception ex) {
			// a callable can throw any checked exception, which Flyway does not expect
			throw new FlywayException(ex);
		}
	}

	/**
	 * Record that a migration or a callback follows.
	 */
	void require() {
		this.transactions.requireLock();
	}

	private void acquire(DqliteTable history, MigrationLease lease) throws SQLException {
		this.holder = null;
		this.database.lockRetries()
			.run(() -> tryAcquire(history, lease), () -> this.holder != null && this.holder.isWorking(),
					"Interrupted while waiting for another instance to finish its migrations of " + history,
					"Another instance is still running a migration outside of a transaction. Check whether it is still "
							+ "active. To wait longer, increase flyway.lockRetryCount (in Spring Boot "
							+ "spring.flyway.lock-retry-count).");
	}

	private boolean tryAcquire(DqliteTable history, MigrationLease lease) throws SQLException {
		this.connection.setAutoCommit(false);
		boolean isFirst = this.holder == null;
		try {
			this.holder = lease.findHolder();
		}
		catch (SQLException | RuntimeException ex) {
			// Flyway may wrap the exception of a statement
			undo(ex, lease);
			throw ex;
		}
		if (this.holder == null) {
			return true;
		}
		if (isFirst) {
			LOG.info("Waiting for the lock of the schema history table " + history + ": " + this.holder.description());
		}
		discardTransaction(this.connection);
		return false;
	}

	private <T> T executeLocked(Callable<T> callable, MigrationLease lease) throws Exception {
		HookableConnection driver = this.connection.unwrap(HookableConnection.class);
		this.transactions.lease(lease);
		T result;
		try {
			driver.migrating(true);
			result = callable.call();
			this.connection.commit();
		}
		catch (Exception | Error ex) {
			// even an Error in a Java migration must
			// not leave the lock to a pooled connection
			undo(ex, lease);
			throw ex;
		}
		finally {
			driver.migrating(false);
		}
		this.transactions.lease(null);
		this.connection.setAutoCommit(true);
		return result;
	}

	/**
	 * Roll back a transaction whose reads do not matter, and return to auto-commit.
	 */
	static void discardTransaction(Connection connection) throws SQLException {
		try {
			connection.rollback();
		}
		catch (SQLTransactionRollbackException ex) {
			// it has lost the leader, and has ended all the same
		}
		connection.setAutoCommit(true);
	}

	private void undo(Throwable cause, MigrationLease lease) {
		this.transactions.lease(null);
		try {
			if (!this.connection.getAutoCommit()) {
				discardTransaction(this.connection);
			}
			if (lease.wasTaken()) {
				lease.delete();
			}
		}
		catch (SQLException ex) {
			cause.addSuppressed(ex);
		}
	}

}
