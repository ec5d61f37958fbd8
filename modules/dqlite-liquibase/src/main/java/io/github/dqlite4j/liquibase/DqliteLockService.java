package io.github.dqlite4j.liquibase;

import java.sql.ResultSet;
import java.sql.SQLException;
import java.sql.Statement;
import java.time.Duration;
import java.time.Instant;
import java.util.ArrayList;
import java.util.Date;
import java.util.List;

import io.github.dqlite4j.jdbc.internal.hook.HookableConnection;
import liquibase.GlobalConfiguration;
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

	/**
	 * The attribute of a database with a {@link Runnable} that needs the write lock.
	 */
	public static final String WHEN_LOCKED = "dqlite.whenLocked";

	private boolean hasOwnWaitTime;

	/**
	 * Whether the last attempt has not got the write lock. If it has only found the row
	 * of a crashed process, the work of other writers is no reason to wait.
	 */
	private boolean wasWriteLocked;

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
	public void setChangeLogLockWaitTime(long minutes) {
		super.setChangeLogLockWaitTime(minutes);
		this.hasOwnWaitTime = true;
	}

	/**
	 * Wait for the lock. Unless the time was set, it starts again while the holder works,
	 * because a change of a large table takes longer than the default.
	 */
	@Override
	public void waitForLock() throws LockException {
		long nanos = Duration.ofMinutes(getChangeLogLockWaitTime()).toNanos();
		long end = System.nanoTime() + nanos;
		boolean waiting = false;
		while (!acquireLock()) {
			if (waitsForWorkingHolder()) {
				end = System.nanoTime() + nanos;
			}
			else if (System.nanoTime() - end > 0) {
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

	private boolean waitsForWorkingHolder() throws LockException {
		try {
			return this.wasWriteLocked && !this.hasOwnWaitTime
					&& GlobalConfiguration.CHANGELOGLOCK_WAIT_TIME.getCurrentConfiguredValue().wasDefaultValueUsed()
					&& dqlite().connection().unwrap(HookableConnection.class).otherClients().isWriterWorking();
		}
		catch (SQLException | DatabaseException ex) {
			throw new LockException(ex);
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
			this.wasWriteLocked = !dqlite().lock();
			if (this.wasWriteLocked) {
				return false;
			}
			try {
				// before versions begin to record the statements of change sets
				if (dqlite().get(WHEN_LOCKED) instanceof Runnable action) {
					action.run();
				}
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
