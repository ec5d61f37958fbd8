package io.github.dqlite4j.flyway;

import java.sql.Connection;
import java.sql.SQLException;
import java.util.concurrent.Callable;
import java.util.function.Supplier;

import io.github.dqlite4j.flyway.internal.NotAppliedNote;
import org.flywaydb.core.internal.jdbc.ExecutionTemplate;
import org.flywaydb.core.internal.sqlscript.SqlScript;
import org.jspecify.annotations.Nullable;

/**
 * Intercepts transactions on the connection of Flyway. A transaction acquires the write
 * lock before its first statement. When a migration leaves the transaction while the
 * schema history is locked, a lease replaces the lock. A migration may compute between
 * its statements, so the node does not take its transactions for idle.
 * <p>
 * Flyway's own queries, as for the validation, and scripts that only read need no lock. A
 * Java callback does, because what it writes may depend on what it has read.
 */
final class MigrationConnection implements SharedConnection.Interceptor {

	private final Connection target;

	private final WriteLock writeLock;

	private @Nullable MigrationLease lease;

	private boolean mayIdle;

	private @Nullable Pragmas pragmas;

	private boolean hasLockedHistory;

	private boolean hasCommittedPart;

	/**
	 * Whether the statements are those of a transaction of Flyway itself.
	 */
	private boolean runsOwnWork;

	private boolean runsReadOnlyScript;

	private boolean isTrying;

	MigrationConnection(Connection target, LockRetries retries) {
		this.target = target;
		this.writeLock = new WriteLock(target, retries);
	}

	/**
	 * Set the lease to insert when the transaction is left.
	 * @param lease the lease, or {@code null} for none
	 */
	void lease(@Nullable MigrationLease lease) {
		this.lease = lease;
	}

	/**
	 * Record that a step begins with the lock of the history, such as a migration.
	 */
	void beginStep() {
		this.hasLockedHistory = true;
		this.hasCommittedPart = false;
	}

	/**
	 * Return whether a migration has committed by itself, and has not reached its end.
	 */
	boolean hasCommittedPart() {
		return this.hasCommittedPart;
	}

	/**
	 * Run a step without the lock, as long as it only reads the history.
	 * @throws LockNeededException if it wants to do more; it has done nothing then
	 */
	<T> T tryWithoutLock(Callable<T> step) throws Exception {
		this.isTrying = true;
		try {
			return step.call();
		}
		finally {
			this.isTrying = false;
		}
	}

	/**
	 * Record that more than Flyway's own queries follows, such as a migration or a
	 * callback.
	 */
	void requireLock() {
		if (this.isTrying) {
			throw new LockNeededException();
		}
		this.runsOwnWork = false;
	}

	/**
	 * Run a script in a transaction. Outside a migration, it only takes the lock if it
	 * writes.
	 */
	<T> T runScript(SqlScript script, Supplier<T> execution) {
		this.runsReadOnlyScript = this.lease == null && ReadOnlySql.matches(script);
		try {
			return execution.get();
		}
		finally {
			this.runsReadOnlyScript = false;
		}
	}

	/**
	 * Follow a transaction that Flyway begins and commits. One before the first
	 * migration, such as the validation, tells when it was not applied.
	 * {@link MigrationLock} does so for migrations. What comes after them are callbacks,
	 * which a second run may skip.
	 */
	ExecutionTemplate watch(ExecutionTemplate transaction) {
		return new ExecutionTemplate() {

			@Override
			public <T> T execute(Callable<T> work) {
				requireLock();
				MigrationConnection.this.runsOwnWork = MigrationConnection.this.lease == null;
				try {
					T result = transaction.execute(work);
					MigrationConnection.this.hasCommittedPart = false;
					return result;
				}
				catch (RuntimeException ex) {
					if (!MigrationConnection.this.hasLockedHistory) {
						NotAppliedNote.addTo(ex);
					}
					throw ex;
				}
				finally {
					MigrationConnection.this.runsOwnWork = false;
				}
			}

		};
	}

	@Override
	public boolean intercept(String method, Object @Nullable [] arguments) throws SQLException {
		switch (method) {
			case "createStatement", "prepareStatement", "prepareCall" -> {
				if (this.pragmas == null) {
					this.pragmas = new Pragmas(this.target);
				}
				mayIdle(true);
				if (!needsNoLock(arguments)) {
					requireLock();
					this.writeLock.acquire();
				}
			}
			case "close" -> {
				if (this.pragmas != null) {
					this.pragmas.restore();
				}
				mayIdle(false);
			}
			case "commit" -> {
				this.writeLock.released();
				this.target.commit();
				this.hasCommittedPart = true;
				return true;
			}
			case "rollback" -> {
				if (arguments == null) {
					this.writeLock.released();
				}
			}
			case "setAutoCommit" -> {
				if (arguments != null) {
					setAutoCommit((Boolean) arguments[0]);
				}
				return true;
			}
			default -> {
			}
		}
		return false;
	}

	private boolean needsNoLock(Object @Nullable [] arguments) {
		return this.runsReadOnlyScript || (this.runsOwnWork || this.isTrying) && arguments != null
				&& arguments[0] instanceof String sql && ReadOnlySql.matches(sql);
	}

	private void mayIdle(boolean mayIdle) throws SQLException {
		if (mayIdle != this.mayIdle && !this.target.isClosed()) {
			this.target.setClientInfo(io.github.dqlite4j.jdbc.DqliteConnection.MAY_IDLE, mayIdle ? "true" : null);
			this.mayIdle = mayIdle;
		}
	}

	/**
	 * Insert or delete the lease. Flyway leaves the transaction for a migration that
	 * can't run in one, and begins another transaction to write the history.
	 */
	private void setAutoCommit(boolean autoCommit) throws SQLException {
		MigrationLease current = (autoCommit != this.target.getAutoCommit()) ? this.lease : null;
		if (current != null && autoCommit) {
			current.insert();
		}
		this.target.setAutoCommit(autoCommit);
		this.writeLock.released();
		if (current != null && !autoCommit) {
			current.delete();
		}
	}

	/**
	 * Ends a step that was tried without the lock. It is no {@code FlywayException},
	 * which Flyway would report to callbacks.
	 */
	static final class LockNeededException extends RuntimeException {

		private static final long serialVersionUID = 1L;

	}

}
