package io.github.dqlite4j.client;

/**
 * When a transaction takes the write lock. All modes but {@link #ISOLATION} make every
 * transaction serializable, whatever isolation level is requested. Read-only transactions
 * never take the lock.
 */
public enum TransactionMode {

	/**
	 * With the first statement, so that nothing that was read can change before it is
	 * written.
	 */
	IMMEDIATE,

	/**
	 * With the first write, which fails if another transaction has written since the
	 * first read. The whole transaction must then be repeated.
	 */
	DEFERRED,

	/**
	 * The same as {@link #IMMEDIATE}.
	 */
	EXCLUSIVE,

	/**
	 * As the isolation level of the transaction requires. This is the default.
	 */
	ISOLATION

}
