package io.github.dqlite4j.jdbc.internal.nesting;

import java.sql.SQLException;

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
	 * Forget an action if it still waits for the write lock.
	 * @param action the action
	 */
	void cancel(RepeatableAction action);

}
