package io.github.dqlite4j.liquibase;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;

import liquibase.Scope;
import liquibase.database.Database;
import liquibase.exception.DatabaseException;
import liquibase.exception.LockException;
import liquibase.exception.UnexpectedLiquibaseException;
import liquibase.lockservice.DatabaseChangeLogLock;
import liquibase.lockservice.StandardLockService;

/**
 * Ensures that only one instance updates a database at a time, with the write lock of the
 * database. The lock is released when its holder crashes. Liquibase's lock table is only
 * relevant for change sets that run outside of a transaction.
 */
public class DqliteLockService extends StandardLockService {

	@Override
	public int getPriority() {
		return PRIORITY_DATABASE;
	}

	@Override
	public boolean supports(Database database) {
		return database instanceof DqliteDatabase;
	}

	private DqliteDatabase dqlite() {
		return (DqliteDatabase) this.database;
	}

	/**
	 * Ask the database. Any update that ends in this JVM discards all lock services, and
	 * Liquibase would not release a lock that the next service knows nothing of.
	 */
	@Override
	public boolean hasChangeLogLock() {
		return dqlite().ownsChangeLog();
	}

	@Override
	public void waitForLock() throws LockException {
		long end = System.nanoTime() + Duration.ofMinutes(getChangeLogLockWaitTime()).toNanos();
		boolean waiting = false;
		while (!acquireLock()) {
			if (System.nanoTime() - end > 0) {
				throw new LockException("The change log is still locked: " + holder()
						+ ". To wait longer, increase liquibase.changelogLockWaitTimeInMinutes");
			}
			if (!waiting) {
				waiting = true;
				Scope.getCurrentScope().getLog(getClass()).info("Waiting for the change log lock: " + holder());
			}
			pause();
		}
	}

	/**
	 * Wait briefly. Most of the time is spent in the queue for the write lock.
	 */
	private void pause() throws LockException {
		try {
			Thread.sleep(200);
		}
		catch (InterruptedException ex) {
			Thread.currentThread().interrupt();
			throw new LockException("Interrupted while waiting for the change log lock", ex);
		}
	}

	private String holder() throws LockException {
		DatabaseChangeLogLock[] locks = listLocks();
		return (locks.length == 0) ? "another connection holds the write lock of the database"
				: locks[0].getLockedBy() + " has been running a change set outside of a transaction since "
						+ locks[0].getLockGranted().toInstant() + ". If that process has crashed, run UPDATE "
						+ lockTable() + " SET LOCKED = 0";
	}

	private String lockTable() {
		return this.database.escapeTableName(null, null, this.database.getDatabaseChangeLogLockTableName());
	}

	@Override
	public DatabaseChangeLogLock[] listLocks() throws LockException {
		List<DatabaseChangeLogLock> locks = new ArrayList<>();
		if (isDatabaseChangeLogLockTableCreated(true)) {
			try (Statement statement = dqlite().connection().createStatement();
					ResultSet result = statement.executeQuery(
							"SELECT ID, LOCKGRANTED, LOCKEDBY FROM " + lockTable() + " WHERE LOCKED = TRUE")) {
				while (result.next()) {
					locks.add(new DatabaseChangeLogLock(result.getInt(1), Date.from(result.getObject(2, Instant.class)),
							result.getString(3)));
				}
			}
			catch (SQLException | DatabaseException ex) {
				throw new LockException(ex);
			}
		}
		return locks.toArray(DatabaseChangeLogLock[]::new);
	}

	@Override
	public boolean acquireLock() throws LockException {
		if (hasChangeLogLock()) {
			return true;
		}
		this.hasChangeLogLock = false;
		try {
			if (!dqlite().lock()) {
				return false;
			}
			try {
				dqlite().mayIdle(true);
				return super.acquireLock();
			}
			finally {
				dqlite().ownsChangeLog(this.hasChangeLogLock);
				if (!this.hasChangeLogLock) {
					dqlite().mayIdle(false);
					dqlite().unlock();
					this.database.rollback();
				}
			}
		}
		catch (DatabaseException ex) {
			throw new LockException(ex);
		}
	}

	/**
	 * Release the lock and commit the changes. Liquibase only logs a
	 * {@link LockException} at this point, but an update that was not committed has
	 * failed.
	 */
	@Override
	public void releaseLock() throws LockException {
		try {
			commitAndRelease();
		}
		finally {
			dqlite().ownsChangeLog(false);
			endIdling();
		}
	}

	private void endIdling() {
		try {
			dqlite().mayIdle(false);
		}
		catch (DatabaseException ex) {
			Scope.getCurrentScope().getLog(getClass()).fine("The connection was closed during the update", ex);
		}
	}

	private void commitAndRelease() throws LockException {
		if (!dqlite().isLocked()) {
			super.releaseLock();
			return;
		}
		try {
			super.releaseLock();
			dqlite().unlock();
			this.database.commit();
		}
		catch (LockException | DatabaseException ex) {
			throw new UnexpectedLiquibaseException("The update could not be committed", ex);
		}
	}

}
