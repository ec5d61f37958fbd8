package io.github.dqlite4j.jdbc.internal.transaction;

import java.sql.SQLException;
import java.util.List;
import java.util.OptionalLong;

import io.github.dqlite4j.client.net.Deadline;
import io.github.dqlite4j.jdbc.internal.replay.Bookkeeping;
import io.github.dqlite4j.jdbc.internal.replay.RepeatableAction;
import io.github.dqlite4j.jdbc.internal.replay.TrialWrite;
import io.github.dqlite4j.jdbc.internal.replay.failover.FailoverReplay;
import org.jspecify.annotations.Nullable;

/**
 * Places actions between the statements of the transaction of a connection. They run with
 * the write lock, but never take it: a transaction that writes nothing blocks nobody. For
 * the thread that uses the connection, while auto-commit is off.
 */
public interface TransactionActions {

	/**
	 * Run an action before the next write: now if the transaction has written or locked,
	 * and otherwise when it gets the write lock. Only the first action waits for that,
	 * because no write lies between it and the later ones.
	 * @param action the action
	 * @throws SQLException if it runs now and fails; the transaction must be rolled back
	 */
	void beforeNextWrite(RepeatableAction action) throws SQLException;

	/**
	 * Run an action now, if the transaction has written or locked.
	 * @param action the action
	 * @throws SQLException if it fails; the transaction must be rolled back
	 */
	void afterWrites(RepeatableAction action) throws SQLException;

	/**
	 * Run statements that look at the counter of a table, and may move it forward. Unlike
	 * other statements, they never keep a transaction from stepping aside: their queries
	 * are not compared, and their changes are {@link Bookkeeping committed} then. This
	 * works in auto-commit mode too.
	 * @param <T> the type of the result
	 * @param table the name of the table
	 * @param work runs the statements, which must change no row of the application
	 * @return its result
	 */
	<T extends @Nullable Object> T asBookkeeping(String table, Bookkeeping.Work<T> work) throws SQLException;

	/**
	 * Run a write and undo it, if the transaction has the write lock.
	 * @return what its query has found
	 * @throws SQLException if it can't be undone; the transaction has failed then
	 */
	List<String> tryOut(TrialWrite trial, Deadline deadline) throws SQLException;

	/**
	 * Forget an action if it still waits for the write lock.
	 * @param action the action
	 */
	void cancel(RepeatableAction action);

	/**
	 * Return the last key that the transaction has inserted into a table, if it has
	 * stepped aside or was replayed since.
	 */
	OptionalLong lastKeyBeforeAside(String table);

	/**
	 * Note that the application has asked for an earlier ID, which a replay must keep.
	 */
	void countersRead();

	/**
	 * Note that the last bookkeeping has taken IDs for the application.
	 */
	void idsTaken(long first, long last);

	/**
	 * Return whether the node of the open transaction remembers the IDs that it has
	 * given.
	 */
	boolean knowsGivenIds();

	/**
	 * Set who is told when a replay generates other IDs.
	 */
	void onMovedKeys(FailoverReplay.KeyListener listener);

}
