package io.github.dqlite4j.jdbc.internal.execution;

import java.sql.SQLException;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.sql.SqlParser;
import io.github.dqlite4j.jdbc.sql.SqlStatement;
import io.github.dqlite4j.protocol.Parameters;
import org.jspecify.annotations.Nullable;

/**
 * Runs an action in the current transaction, or in a new one in auto-commit mode.
 */
public final class Atomically {

	private static final SqlStatement SAVEPOINT = SqlParser.parse("SAVEPOINT dqlite4j_action").get(0);

	private static final SqlStatement RELEASE = SqlParser.parse("RELEASE dqlite4j_action").get(0);

	private static final SqlStatement UNDO = SqlParser.parse("ROLLBACK TO dqlite4j_action").get(0);

	private Atomically() {
	}

	/**
	 * Return whether an action would get a transaction of its own.
	 */
	public static boolean isAlone(StatementExecutor executor) {
		return executor.isAutoCommit() && !executor.transaction().isActive();
	}

	/**
	 * Return whether the failure of an action undoes its earlier statements. It does if
	 * it has ended the transaction, as at the quota, or if the action's own is still
	 * open.
	 * @param alone what {@link #isAlone} returned before the action
	 */
	public static boolean isUndone(StatementExecutor executor, boolean alone) {
		return !executor.transaction().isUsable() || alone && executor.transaction().isActive();
	}

	public static <T> T run(StatementExecutor executor, Deadline deadline, Action<T> action) throws SQLException {
		return run(executor, false, deadline, action);
	}

	/**
	 * Like {@link #run(StatementExecutor, Deadline, Action)}.
	 * @param defines whether a new transaction begins with the lock of the definitions.
	 * One that asks for it later can deadlock
	 */
	public static <T> T run(StatementExecutor executor, boolean defines, Deadline deadline, Action<T> action)
			throws SQLException {
		return run(executor, null, defines, deadline, action);
	}

	private static <T> T run(StatementExecutor executor, @Nullable SqlStatement first, boolean defines,
			Deadline deadline, Action<T> action) throws SQLException {
		if (!isAlone(executor)) {
			return action.run();
		}
		executor.lock(first, defines, deadline);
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
	 * Like {@link #run}, but a failure also undoes the action inside a transaction, which
	 * can then go on.
	 */
	public static <T> T runOrUndo(StatementExecutor executor, Deadline deadline, Action<T> action) throws SQLException {
		if (isAlone(executor)) {
			return run(executor, deadline, action);
		}
		executor.execute(SAVEPOINT, Parameters.NONE, deadline);
		try {
			T result = action.run();
			executor.execute(RELEASE, Parameters.NONE, deadline);
			return result;
		}
		catch (SQLException | RuntimeException ex) {
			undo(executor, ex);
			throw ex;
		}
	}

	/**
	 * Half an action must never be committed, so the transaction ends if this fails.
	 */
	private static void undo(StatementExecutor executor, Exception failure) {
		try {
			if (executor.transaction().isActive() && executor.transaction().isUsable()) {
				executor.execute(UNDO, Parameters.NONE, Deadline.NEVER);
				executor.execute(RELEASE, Parameters.NONE, Deadline.NEVER);
			}
		}
		catch (SQLException ex) {
			failure.addSuppressed(ex);
			executor.transaction().broken(ex);
		}
	}

	/**
	 * Become a writer for a statement first. Without row locks, what the action reads
	 * can't change before it writes.
	 * @param defines whether that must also hold with row locks, as for a definition
	 */
	public static <T> T writing(StatementExecutor executor, SqlStatement statement, boolean defines, Deadline deadline,
			Action<T> action) throws SQLException {
		executor.requireWritable(statement);
		return run(executor, statement, defines, deadline, () -> {
			executor.prepareContext(statement, defines, deadline);
			return action.run();
		});
	}

}
