package io.github.dqlite4j.jdbc.internal.running;

import java.sql.SQLException;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.execution.StatementExecutor;
import io.github.dqlite4j.jdbc.sql.SqlStatement;

/**
 * Runs an action in the current transaction, or in a new one in auto-commit mode.
 */
final class Atomically {

	private Atomically() {
	}

	/**
	 * Return whether an action would get a transaction of its own.
	 */
	static boolean isAlone(StatementExecutor executor) {
		return executor.isAutoCommit() && !executor.transaction().isActive();
	}

	/**
	 * Return whether the failure of an action undoes its earlier statements. It does if
	 * it has ended the transaction, as at the quota, or if the action's own is still
	 * open.
	 * @param alone what {@link #isAlone} returned before the action
	 */
	static boolean isUndone(StatementExecutor executor, boolean alone) {
		return !executor.transaction().isUsable() || alone && executor.transaction().isActive();
	}

	static <T> T run(StatementExecutor executor, Deadline deadline, Action<T> action) throws SQLException {
		if (!isAlone(executor)) {
			return action.run();
		}
		executor.lock(deadline);
		boolean done = false;
		try {
			T result = action.run();
			done = true;
			executor.commit(deadline);
			return result;
		}
		finally {
			if (!done) {
				executor.rollback(Deadline.NEVER);
			}
		}
	}

	/**
	 * Take the write lock for a statement first, so that what the action reads can't
	 * change before it writes.
	 */
	static <T> T writing(StatementExecutor executor, SqlStatement statement, Deadline deadline, Action<T> action)
			throws SQLException {
		executor.requireWritable(statement);
		return run(executor, deadline, () -> {
			executor.prepareContext(statement, deadline);
			return action.run();
		});
	}

}
