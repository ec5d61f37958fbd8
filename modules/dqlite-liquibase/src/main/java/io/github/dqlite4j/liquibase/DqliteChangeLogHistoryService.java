package io.github.dqlite4j.liquibase;

import liquibase.changelog.StandardChangeLogHistoryService;
import liquibase.database.Database;
import liquibase.exception.DatabaseException;
import liquibase.exception.LockException;
import liquibase.lockservice.LockService;
import liquibase.lockservice.LockServiceFactory;

/**
 * Creates the change log table while holding the lock. Liquibase creates it before it
 * acquires the lock, which fails if several instances start at the same time.
 */
public class DqliteChangeLogHistoryService extends StandardChangeLogHistoryService {

	@Override
	public int getPriority() {
		return PRIORITY_DATABASE;
	}

	@Override
	public boolean supports(Database database) {
		return database instanceof DqliteDatabase;
	}

	@Override
	public void init() throws DatabaseException {
		LockService lock = LockServiceFactory.getInstance().getLockService(getDatabase());
		if (lock.hasChangeLogLock() || hasDatabaseChangeLogTable()) {
			super.init();
			return;
		}
		try {
			lock.waitForLock();
			try {
				reset();
				super.init();
			}
			finally {
				lock.releaseLock();
			}
		}
		catch (LockException ex) {
			throw new DatabaseException(ex);
		}
	}

}
