package io.github.dqlite4j.hibernate;

import java.sql.Connection;

import jakarta.persistence.Timeout;
import org.hibernate.dialect.lock.PessimisticLockStyle;
import org.hibernate.dialect.lock.internal.Helper;
import org.hibernate.dialect.lock.internal.LockingSupportSimple;
import org.hibernate.dialect.lock.spi.ConnectionLockTimeoutStrategy;
import org.hibernate.dialect.lock.spi.LockTimeoutType;
import org.hibernate.dialect.lock.spi.OuterJoinLockingType;
import org.hibernate.engine.spi.SessionFactoryImplementor;

/**
 * Pessimistic locks. Their timeout becomes the busy timeout of the connection while the
 * query runs. {@code NOWAIT} and {@code SKIP LOCKED} wait as usual, because the lock is
 * that of the whole database: they would fail whenever anybody writes any row.
 */
final class DqliteLockingSupport extends LockingSupportSimple {

	/**
	 * The driver reads up to nine digits.
	 */
	private static final int MAX_MILLIS = 999_999_999;

	DqliteLockingSupport() {
		super(PessimisticLockStyle.CLAUSE, LockTimeoutType.NONE, OuterJoinLockingType.FULL, new BusyTimeout());
	}

	@Override
	public LockTimeoutType getLockTimeoutType(Timeout timeout) {
		return (timeout.milliseconds() > 0) ? LockTimeoutType.CONNECTION : LockTimeoutType.NONE;
	}

	private static final class BusyTimeout implements ConnectionLockTimeoutStrategy {

		@Override
		public Level getSupportedLevel() {
			return Level.EXTENDED;
		}

		@Override
		public Timeout getLockTimeout(Connection connection, SessionFactoryImplementor factory) {
			return Helper.getLockTimeout("pragma busy_timeout",
					(row) -> Timeout.milliseconds((int) Math.min(row.getLong(1), MAX_MILLIS)), connection, factory);
		}

		@Override
		public void setLockTimeout(Timeout timeout, Connection connection, SessionFactoryImplementor factory) {
			int millis = (timeout.milliseconds() < 0) ? MAX_MILLIS : Math.min(timeout.milliseconds(), MAX_MILLIS);
			Helper.setLockTimeout("pragma busy_timeout = " + millis, connection, factory);
		}

	}

}
